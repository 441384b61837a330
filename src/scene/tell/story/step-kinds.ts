// What a step is, where its beat doesn't say enough. The playback and the chapters decide by these
// kinds, and never by a step's id or words.

/** Each kind of step, with the kind of chapter that it opens. Published figures name the latter. */
const chapterKinds = {
  /** Where an input failed or was blocked. */
  stop: 'stop',
  rejection: 'stop',
  unschedulable: 'stop',
  'failing-pods': 'stop',
  /** It only prepares for a chapter, or has a countdown that says it. */
  minor: 'minor',
  /** A stage of a write that succeeded. Its beat says which. */
  trip: undefined,
  /** The scheduler's choice of a node, and the kubelet's notice of it. */
  scheduling: undefined,
  /** A container's exit, and a controller's change to the number of pods. A figure adds them to a caption. */
  exit: undefined,
  replicas: undefined,
  stream: 'stream',
  /** A round of an election, and its result. */
  vote: 'vote',
  victory: 'vote',
  quorum: 'quorum',
  takeover: 'takeover',
  endpoints: 'endpoints',
  /** An eviction that a budget had refused. */
  retry: 'eviction',
  /** A kubelet under pressure turns away a pod that was assigned to it. */
  refusal: 'refusal',
  hold: 'hold',
  unowned: 'unowned',
  daemons: 'daemons',
  probe: 'probe',
  'pod-autoscaler': 'pod-autoscaler',
  'node-autoscaler': 'node-autoscaler',
} as const;

export type StepKind = keyof typeof chapterKinds;

/** These beats continue another one. */
const mergedBeats: Readonly<Record<string, string>> = { rollout: 'controllers', ready: 'kubelet' };

/** The kind of chapter that a step belongs to. Without a finer one, that's its beat. */
export const chapterKindOf = (step: { kind?: StepKind | undefined; beat: string }): string =>
  (step.kind && chapterKinds[step.kind]) ?? mergedBeats[step.beat] ?? step.beat;
