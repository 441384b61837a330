// The activity of a part of the control plane in a step, for its tile: in one word, and by the gate
// or the loop that does it.
import type { StoryStep, Thing } from './story.ts';

/** The program, the keys of the sentences in which it acts, and what it does there. */
const activities = [
  ['kube-apiserver', /^check\./, 'checking'],
  ['kube-apiserver', /refused|^drain\.(budget|blocked)|^certificate\.kubelet/, 'refusing'],
  ['kube-apiserver', /^read\./, 'answering'],
  ['etcd', /^record\.|\.stored$|^drain\.closed/, 'writing'],
  ['kube-scheduler', /^choose\.|^worker\.placed|^lease\.works|^drain\.elsewhere/, 'choosing'],
  ['kube-controller-manager', /^create\.|^rollout\.(new-set|first)/, 'creating'],
  [
    'kube-controller-manager',
    /^scale\.(surplus|leave)|^leave\.no-owner|^worker\.given-up/,
    'deleting',
  ],
  ['kube-controller-manager', /^scale\.passed-on|^rollout\.(old-goes|spare|again)/, 'scaling'],
  ['kube-controller-manager', /^worker\.not-ready/, 'noticing'],
  ['kube-controller-manager', /^worker\.perhaps|^rollout\.stops/, 'waiting'],
] as const;

export type Activity = (typeof activities)[number][2] | 'receiving' | 'saving';

/** undefined: the step does not say. */
export function activityOf(
  { sentence, lit, letters }: StoryStep,
  part: Thing,
): Activity | undefined {
  if (!lit.includes(part)) return undefined;
  const named = activities.find(
    ([program, keys]) => part.endsWith(`/${program}`) && keys.test(sentence.key),
  );
  if (named !== undefined || !part.endsWith('/kube-apiserver')) return named?.[2];
  const arriving = letters.filter(({ lost }) => !lost);
  if (arriving.some(({ from, to }) => from === part && to.endsWith('/etcd'))) return 'saving';
  return arriving.some(({ to }) => to === part) ? 'receiving' : undefined;
}

export const gates = ['authenticate', 'authorize', 'admit', 'validate'] as const;
export type GateState = 'passed' | 'now' | 'refused' | 'later';

function gateOf({ sentence: { key, params } }: StoryStep): number | undefined {
  if (key.startsWith('check.who')) return 0;
  if (key.startsWith('check.may')) return 1;
  if (key.startsWith('check.')) return 3;
  const stages: Readonly<Record<string, number>> = {
    authenticate: 0,
    'flow-control': 1,
    authorize: 1,
    mutate: 2,
    admit: 2,
    decode: 3,
    validate: 3,
  };
  return key.startsWith('refused.') ? stages[String(params['stage'])] : undefined;
}

/** The state of each of `gates`, while a step's request is at one of them. */
export function gatesOf(step: StoryStep): readonly GateState[] | undefined {
  const at = gateOf(step);
  const here = step.sentence.key.startsWith('refused.') ? 'refused' : 'now';
  // Admission has two parts: one before validation, and one after it.
  const passed = step.sentence.params['stage'] === 'admit' ? gates.length : (at ?? 0);
  return at === undefined
    ? undefined
    : gates.map((_, index) => (index === at && here) || (index < passed ? 'passed' : 'later'));
}

/** These steps tell what a controller has written, and not its decision. */
const writers = [
  [/^service\.(behind|nobody)/, 'endpointslice'],
  [/^worker\.not-ready/, 'node-lifecycle'],
  [/^worker\.given-up/, 'taint-eviction'],
  [/^claim\./, 'persistentvolume-binder'],
  [/^autoscaler\./, 'horizontalpodautoscaler'],
] as const;

const loopOf = ({ loop, sentence }: StoryStep): string | undefined =>
  loop ?? writers.find(([keys]) => keys.test(sentence.key))?.[1];

/**
 * The loops of `part` that have acted in these steps, the latest last. Empty unless one acts in the
 * last step.
 */
export function loopsOf(steps: readonly StoryStep[], part: Thing): readonly string[] {
  const loops = steps.map((step) => (step.lit.includes(part) ? loopOf(step) : undefined));
  return loops.at(-1) === undefined
    ? []
    : loops.filter(
        (loop, at): loop is string => loop !== undefined && loops.lastIndexOf(loop) === at,
      );
}
