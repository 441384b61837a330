// Chooses what slow motion plays of a story, and for how long. chapters.ts groups these hops.
import { justBeforeMs } from '../../record/series.ts';
import { chapterKindOf } from './step-kinds.ts';
import type { Arrow, Birth, BirthBeat, Burst, ElementId } from './story.ts';
import type { NumberedStep, StoryStep, Wave } from './story.ts';

/** A beat of a birth, with what decides how it's told. */
export type StagedBeat = BirthBeat & Pick<Birth, 'isRollout'> & { readonly isInFull: boolean };

/** One movement on the map. Its arrows travel together. */
export interface Hop {
  readonly beat: string;
  readonly arrows: readonly Arrow[];
  /** The components and pods that light up. */
  readonly acting: readonly ElementId[];
  /** When its step happened. */
  readonly stepMs: number;
  /** The moment that the map shows once the arrows have arrived. */
  readonly atMs: number;
  /** The steps that it stands for. */
  readonly steps: readonly NumberedStep[];
  /** Set if it plays a whole wave, or a whole trip to etcd. */
  readonly wave?: Wave;
  readonly isFlash?: true;
  /** Set if it plays a beat of a birth, or the watch event that leads to one. */
  readonly birth?: StagedBeat;
  /** The ids of the pods that get their node when its arrows arrive. */
  readonly places?: readonly string[] | undefined;
  /** A birth has shown its changes, so it's played only if one of its steps opens a chapter. */
  readonly isOptional?: boolean;
  /** Real time. A hop that takes none isn't played. */
  readonly durationMs: number;
  /** The part of its duration in which the arrows travel. Then its result appears. */
  readonly travelMs: number;
}

/** Consecutive hops of one beat. */
type Passage = readonly Hop[];

/**
 * How much is played. `changes` shows the trip through the API server and etcd as one flash, and
 * then what changes. `everything` follows each component.
 */
export type Detail = 'changes' | 'everything';

/** Real milliseconds. The hops of a passage share its time, but none gets less than the minimum. */
const passageMs = 1300;
const minHopMs = 650;
const travelShare = 0.75;
/** No result appears sooner than after 300 ms, which the map needs to change its focus. */
const flashTiming = { durationMs: 500, travelMs: 400 };
const waveTiming = { durationMs: 1000, travelMs: 300 };
const noticeTiming = { durationMs: 450, travelMs: 400 };
/** After the binding has arrived, the pods still have to fly. */
const birthTimings = {
  created: { durationMs: 650, travelMs: 300 },
  placed: { durationMs: 900, travelMs: 300 },
  started: { durationMs: 500, travelMs: 400 },
};

/** Virtual milliseconds. Steps this close together belong to one chain of requests. */
export const atOnceMs = 100;
/** A rollout goes on for a long time. After this many passages in a row, the map catches up. */
const maxPassagesInARow = 10;
/** After this many virtual milliseconds without a passage, the next one starts a new row. */
export const restMs = 8000;

/** These passages describe the command or its outcome. Nothing moves in them. */
const stillBeats = new Set(['command', 'result', 'problem', 'summary']);
/** These passages are how any change reaches its pods. A wave stands for all of them. */
const waveBeats = new Set([
  'controllers',
  'rollout',
  'scheduler',
  'kubelet',
  'ready',
  'service',
  'deletion',
]);

/** A step that only explains some text, such as a field of the manifest, has no actor either. */
const isStill = ({ beat, closeUp, arrows }: StoryStep): boolean =>
  stillBeats.has(beat) || (closeUp?.name === 'annotated' && arrows.length === 0);

const isTrip = ({ kind }: StoryStep): boolean => kind === 'trip';

/** A step whose stages are folded away plays as those stages. */
function unfold(step: NumberedStep): readonly NumberedStep[] {
  const { number, isRoutine } = step;
  const [first, ...stages] = step.details ?? [];
  if (first === undefined) return [step];

  // The first stage only repeats the request, which the step's own sentence says better.
  const request = { ...step, atMs: first.atMs, details: undefined };
  return [request, ...stages].map((each) => ({ ...each, number, isRoutine }));
}

function hopsOfPassage(steps: readonly NumberedStep[]): Passage {
  const moving = steps.filter(({ arrows }) => arrows.length > 0);
  const [first, ...others] = moving.length > 0 ? moving : steps;
  // A long passage plays how it begins, how it ends, and what a setting decided.
  const ends = [first, ...others.slice(-2)];
  const played = steps.filter((step) => ends.includes(step) || step.settings !== undefined);

  const hops = played.flatMap((step, at) => {
    const next = played[at + 1];
    const own = steps.slice(at === 0 ? 0 : steps.indexOf(step), next && steps.indexOf(next));

    const { beat, atMs, highlighted: acting } = step;
    const watches = step.arrows.filter(({ isWatch }) => isWatch === true);
    const writes = step.arrows.filter(({ isWatch }) => isWatch !== true);
    const hop = { beat, acting, stepMs: atMs, atMs, steps: own };
    if (watches.length === 0 || writes.length === 0) return [{ ...hop, arrows: step.arrows }];

    // Components don't hand work to each other: each is notified, and then writes back.
    const notified = { ...hop, arrows: watches, atMs: 0, steps: own.slice(0, 1) };
    return [notified, { ...hop, arrows: writes }];
  });

  // The passage's silent steps have happened too by the time that it ends.
  const endMs = Math.max(...steps.map(({ atMs }) => atMs));
  const durationMs = Math.max(minHopMs, passageMs / hops.length);
  return hops.map((hop) => ({
    ...hop,
    atMs: hop === hops.at(-1) ? endMs : hop.atMs,
    durationMs,
    travelMs: durationMs * travelShare,
  }));
}

/** One passage for each run of steps with the same beat. */
function inFull(steps: readonly NumberedStep[]): readonly Passage[] {
  const passages: NumberedStep[][] = [];
  for (const step of steps.flatMap(unfold)) {
    if (isStill(step)) continue;

    const passage = passages.at(-1);
    if (passage?.[0]?.beat === step.beat) passage.push(step);
    else passages.push([step]);
  }

  return passages.map(hopsOfPassage);
}

/** The whole trip as one hop, in which the API server and etcd light up together. */
function asFlash(trip: readonly NumberedStep[]): readonly Passage[] {
  const hops = inFull(trip).flat();
  const [first] = hops;
  if (first === undefined) return [];

  const acting = [...new Set(hops.flatMap((hop) => hop.acting))];
  return [[{ ...first, acting, isFlash: true, ...flashTiming }]];
}

/** The beats of the waves that are news even if no step tells them. */
const beatsOfWaves: Partial<Record<Wave['state'], string>> = {
  ready: 'ready',
  failing: 'kubelet',
  gone: 'deletion',
};

/** A wave, or the part of one that comes before or after a birth. */
type WavePart = Wave & Pick<Hop, 'isOptional'>;

/** A wave as one hop, which stands for its steps. */
function asWave(wave: WavePart, told: readonly NumberedStep[], stepNumber: number): Passage {
  const { state, arrows, highlighted: acting, fromMs: stepMs, toMs: atMs } = wave;
  const steps = told.filter((step) => !isStill(step));

  const beat = beatsOfWaves[state];
  if (beat !== undefined) {
    const number = steps.find((step) => step.beat === beat)?.number ?? stepNumber;
    const own: NumberedStep = {
      ...wave,
      id: `wave-${state}:`,
      event: 0,
      beat,
      kind: state === 'failing' ? 'failing-pods' : undefined,
      isUsualInFault: state === 'failing',
      isWave: true,
      atMs: stepMs,
      number,
      isRoutine: false,
    };
    // Readiness comes before what follows from it. A step tells a failure or a removal better.
    steps[state === 'ready' ? 'unshift' : 'push'](own);
  }

  const { isOptional = false } = wave;
  return [{ beat: 'pods', arrows, acting, stepMs, atMs, steps, wave, isOptional, ...waveTiming }];
}

/** The wave, between the other things that happened around it. */
function around(
  wave: WavePart,
  steps: readonly NumberedStep[],
  stepNumber: number,
): readonly Passage[] {
  // A quota rejects a pod only after a controller has decided to create it.
  // A packet's way through a Service is no part of a wave, and must stay in its order.
  const usual = steps.filter(
    ({ kind, beat, closeUp }) =>
      (waveBeats.has(beat) && !(beat === 'service' && closeUp?.name === 'path')) ||
      kind === 'rejection',
  );
  const others = steps.filter((step) => !usual.includes(step));
  return [
    ...inFull(others.filter(({ atMs }) => atMs <= wave.toMs)),
    asWave(wave, usual, stepNumber),
    ...inFull(others.filter(({ atMs }) => atMs > wave.toMs)),
  ];
}

/** The trip as a flash, and then each wave. */
function inBrief(
  steps: readonly NumberedStep[],
  waves: readonly WavePart[],
  stepNumber: number,
): readonly Passage[] {
  const trip = steps.filter(isTrip);
  const effects = steps.filter((step) => !isTrip(step));
  const opening = asFlash(trip);
  // Routine steps that change no pod, such as pulling an image, leave nothing to see.
  if (waves.length === 0) return [...opening, ...inFull(effects.filter((step) => !step.isRoutine))];

  // A step follows from a wave at once, or else leads to the next one.
  const waveOf = ({ atMs }: StoryStep) =>
    waves.find(({ toMs }) => atMs < toMs + atOnceMs) ?? waves.at(-1);
  const passages = waves.flatMap((wave) => {
    const own = effects.filter((step) => waveOf(step) === wave);
    return around(wave, own, stepNumber);
  });

  return [...opening, ...passages];
}

const beatsOfStages = { created: 'controllers', placed: 'scheduler', started: 'kubelet' };

/** The steps that tell what the beat shows. */
function stepsOfBeat(beat: BirthBeat, steps: readonly NumberedStep[]): readonly NumberedStep[] {
  // What a kubelet does after it has seen the pod has hops of its own.
  const untilMs = beat.toMs + (beat.stage === 'started' ? justBeforeMs : atOnceMs);
  const near = steps.filter(
    (step) => !isStill(step) && step.atMs > beat.fromMs - atOnceMs && step.atMs < untilMs,
  );

  if (beat.stage === 'placed') return near.filter(({ kind }) => kind === 'scheduling');
  if (beat.stage === 'started') return near.filter((step) => chapterKindOf(step) === 'kubelet');

  // A decision from before other pods were stopped, as in a Recreate rollout, didn't create these.
  const stop = near.findLast(({ beat: own, atMs }) => own === 'deletion' && atMs < beat.fromMs);
  const isRecent = ({ atMs, highlighted }: NumberedStep) =>
    atMs > (stop?.atMs ?? -Infinity) ||
    highlighted.some((id) => id.startsWith('pod:') && beat.highlighted.includes(id));
  const own = near.filter((step) => chapterKindOf(step) === 'controllers' && isRecent(step));

  return own.length > 0 ? own : near.filter(({ kind }) => kind === 'daemons');
}

/** One hop for each beat. In full, a component is first notified, and then writes back. */
function asBirth(
  { beats, isRollout }: Birth,
  steps: readonly NumberedStep[],
  stepNumber: number,
  isInFull: boolean,
): Passage {
  return beats.flatMap((own): Hop[] => {
    const { stage, arrows, highlighted, fromMs, toMs, podIds } = own;
    const beat = own.isBare ? 'request' : beatsOfStages[stage];
    const told = own.isBare ? [] : stepsOfBeat(own, steps);
    // A story tells each mechanism once, and follows only one workload.
    const number = steps.findLast(({ atMs }) => atMs <= toMs)?.number ?? stepNumber;
    const untold: NumberedStep = {
      ...own,
      id: `birth-${stage}:`,
      event: 0,
      beat,
      atMs: fromMs,
      number,
      isRoutine: true,
      isWave: true,
    };

    const hop = {
      beat,
      acting: [...highlighted, ...arrows.flatMap(({ from, to }) => [from, to])],
      stepMs: fromMs,
      steps: told.length > 0 ? told : [untold],
      birth: { ...own, isRollout, isInFull },
    };
    const watches = arrows.filter(({ isWatch }) => isWatch === true);
    const writes = arrows.filter(({ isWatch }) => isWatch !== true);
    const result = {
      ...hop,
      ...birthTimings[stage],
      arrows: writes.length > 0 ? writes : watches,
      atMs: toMs,
      places: stage === 'placed' ? podIds : undefined,
    };
    if (!isInFull || writes.length === 0) return [result];

    return [{ ...hop, ...noticeTiming, arrows: watches, atMs: 0 }, result];
  });
}

/** The three beats follow each other, so every other step goes before or after them. */
function precedes({ beats }: Birth, step: NumberedStep): boolean {
  if (isTrip(step)) return step.atMs < beats[0].toMs + atOnceMs;
  if (['stop', 'hold'].includes(chapterKindOf(step))) return step.atMs < beats[0].fromMs;

  // One kubelet's refusal is the reason why another sets up the replacement.
  const started = beats.find(({ stage }) => stage === 'started');
  if (step.kind === 'refusal' && started !== undefined) return step.atMs < started.fromMs;
  return step.atMs < (beats[1] ?? beats[0]).fromMs;
}

/** Divides the waves at a birth. The one that contains it gets a part on each side. */
function splitWaves(waves: readonly WavePart[], { beats: [{ fromMs }] }: Birth) {
  const before = waves.filter((wave) => wave.fromMs <= fromMs);
  const after = waves.filter((wave) => wave.fromMs > fromMs);
  const own = before.at(-1);
  if (own === undefined || own.toMs < fromMs) return { before, after };

  // Only one part has the wave's own news, such as another pod's readiness.
  const isOnlyBirth = own.state === 'creating' || own.state === 'pending';
  const empty: WavePart = { ...own, state: 'creating', replaces: false, isOptional: true };
  const news = isOnlyBirth ? empty : own;
  const [first, second] = own.reachedMs <= fromMs ? [news, empty] : [empty, news];

  return { before: before.with(-1, first), after: [{ ...second, fromMs }, ...after] };
}

/**
 * A budget counts an eviction before its pod is deleted, so it may refuse the next one a moment before that.
 * The refusal is told second, when the map shows its reason.
 */
function withRefusalsLast(steps: readonly NumberedStep[]): readonly NumberedStep[] {
  const evictions = steps.filter(({ beat }) => beat === 'eviction');
  const refusal = evictions.find(({ kind }) => kind === 'stop');
  const cause = evictions.find(({ kind }) => kind !== 'stop');
  if (refusal === undefined || cause === undefined) return steps;
  if (cause.atMs < refusal.atMs || cause.atMs - refusal.atMs > atOnceMs) return steps;

  return steps
    .filter((step) => step !== refusal)
    .flatMap((step) => (step === cause ? [cause, { ...refusal, atMs: cause.atMs }] : step));
}

function passagesOfBurst(burst: Burst, detail: Detail): readonly Passage[] {
  const { births, stepNumber, isFirstCreation } = burst;
  const isInFull = isFirstCreation || (detail === 'everything' && burst.steps.length > 0);
  const play = (steps: readonly NumberedStep[], waves: readonly WavePart[]) =>
    isInFull ? inFull(steps) : inBrief(steps, waves, stepNumber);

  const passages: Passage[] = [];
  let steps = withRefusalsLast(
    isInFull && births.length > 0 ? burst.steps.flatMap(unfold) : burst.steps,
  );
  let waves: readonly WavePart[] = burst.waves;
  for (const birth of births) {
    const own = asBirth(birth, steps, stepNumber, isInFull);
    const others = steps.filter((step) => !own.some((hop) => hop.steps.includes(step)));
    const earlier = others.filter((step) => precedes(birth, step));
    const { before, after } = splitWaves(waves, birth);

    passages.push(...play(earlier, before));

    // A trip to etcd that has just been played in full has shown how a bare pod is created.
    const followsTrip = isInFull && passages.at(-1)?.[0]?.steps.some(isTrip);
    passages.push(own.filter((hop) => !(followsTrip && hop.birth?.isBare)));
    steps = others.filter((step) => !earlier.includes(step));
    waves = after;
  }

  return [...passages, ...play(steps, waves)];
}

/**
 * Steps overlap: kubectl still writes a file's last object while its first pod is scheduled. The map
 * can't go back, so no hop shows a moment after a step that is still to be played. Only a birth does,
 * because the page keeps its pods in the tray until they're placed.
 */
function withoutOvertaking(passages: readonly Passage[]): readonly Passage[] {
  let nextMs = Infinity;
  const heldBack = (hop: Hop): Hop => {
    const atMs = hop.atMs > nextMs && hop.birth === undefined ? nextMs - justBeforeMs : hop.atMs;
    const stepMs = Math.min(nextMs, hop.stepMs);
    // That a kubelet hears of its pod changes nothing on the map, so other bindings needn't wait.
    if (hop.beat !== 'kubelet' || hop.arrows[0]?.isWatch !== true) nextMs = stepMs;
    return { ...hop, atMs, stepMs };
  };

  return passages
    .toReversed()
    .map((passage) => passage.toReversed().map(heldBack).reverse())
    .reverse();
}

/**
 * The hops of a story so far. More bursts only add hops at the end. Passages over the limit take no
 * time, and nor does the rest of a row in which the user caught up at the virtual time `caughtUpMs`.
 */
export function hopsOf(
  bursts: readonly Burst[],
  detail: Detail,
  caughtUpMs = -Infinity,
): readonly Hop[] {
  const hops: Hop[] = [];
  let row = { length: 0, lastMs: -Infinity, isSkipped: false };

  const passages = bursts.flatMap((burst) => withoutOvertaking(passagesOfBurst(burst, detail)));
  for (const passage of passages) {
    const startMs = passage[0]?.stepMs ?? row.lastMs;
    if (startMs - row.lastMs > restMs)
      row = { length: 0, lastMs: startMs, isSkipped: startMs - caughtUpMs <= restMs };
    row.lastMs = Math.max(row.lastMs, startMs);

    const isFree = ({ beat, isOptional }: Hop) => isOptional || ['request', 'etcd'].includes(beat);
    if (!passage.every(isFree)) row.length++;

    const isOverLimit = row.length > maxPassagesInARow;
    for (const hop of passage)
      hops.push(isOverLimit || row.isSkipped ? { ...hop, durationMs: 0 } : hop);
  }

  return hops;
}
