// Describes what the cluster has instead of what a goal asks for. It doesn't use the solution.
import { defineTexts, type Sentence } from '#text/text.ts';
import { labelTexts } from '#scene/model/closeups/match/table.ts';
import type { CheckBody } from '#scene/judge/goals/goal.ts';
import { compare, pods, type CurrentValue, type Records } from '#scene/judge/goals/measure.ts';
import type { PodRecord } from '#scene/record/records.ts';

const texts = defineTexts('tutor', {
  notKept: '`{{field}}` in `{{object}}` has changed, but this step has to keep it.',
  keptGone: '`{{object}}` was deleted, but this step has to keep it.',
  fellTo: 'The number of ready `{{selector}}` pods fell to {{count}}.',
  otherImage: 'The pod `{{name}}` has the image `{{image}}`, so it doesn’t count toward the goal.',
  standIn: '`{{name}}` is running only because Terrarium runs a stand-in in place of `{{image}}`.',
  otherNode: 'The pod `{{name}}` is on `{{node}}`, so it doesn’t count toward the goal.',
  notReady: 'The pod `{{name}}` isn’t ready. Its status is `{{status}}`.',
  stillThere: 'The pod `{{name}}` is still on `{{node}}`.',
});

/** A goal that stays unmet however long the learner waits, with its value after the wait. */
export interface OpenGoal {
  readonly body: CheckBody;
  readonly never: boolean;
  readonly now: CurrentValue | undefined;
}

/** Something that had to stay as it was, and didn't. */
export function describeBroken({ body, never, now }: OpenGoal): Sentence | undefined {
  if (now?.kind === 'changed') {
    const object = now.value;
    const isGone = now.field === '' || now.field === 'metadata.uid';
    return isGone ? texts.keptGone({ object }) : texts.notKept({ object, field: now.field });
  }

  if (!never || body.word !== 'pods' || body.mark !== 'ready' || now?.kind !== 'count')
    return undefined;

  const selector = labelTexts(body.selector).join();
  return selector === '' ? undefined : texts.fellTo({ selector, count: now.value });
}

/** Names a pod that keeps a goal open, and the reason. */
export function describeNearMiss({ body, never, now }: OpenGoal, view: Records) {
  if (never || now?.kind !== 'count' || compare(now.value, now.comparison)) return undefined;
  if (body.word !== 'pods' && body.word !== 'placed') return undefined;

  // The newest pod has the learner's latest change.
  const live = pods(view, body.namespace, body.selector)
    .filter(({ mark }) => mark !== 'terminating')
    .toSorted((a, b) => b.createdMs - a.createdMs);
  if (body.word === 'placed') return live.map(describeUnready).find(Boolean);
  if (body.count.op === '=' && body.count.value === 0) {
    const pod = live.find(({ name, node }) => node !== '' && now.names?.includes(name));
    return pod && texts.stillThere({ name: pod.name, node: pod.node });
  }

  // Without a selector or names, the goal doesn't say which pods it's about.
  const isSpecific = Object.keys(body.selector).length > 0 || body.names !== undefined;
  if (!isSpecific || now.value > body.count.value) return undefined;
  for (const pod of live.filter(({ name }) => body.names?.includes(name) !== false)) {
    const { name, node, containers } = pod;
    if (body.image !== '' && containers.every(({ image }) => image !== body.image))
      return texts.otherImage({ name, image: containers[0]?.image ?? '' });

    const isElsewhere = node === body.notNode || ![node, '', 'none'].includes(body.node);
    if (node !== '' && isElsewhere) return texts.otherNode({ name, node });
    if (body.mark === 'ready' && pod.mark !== 'ready') return describeUnready(pod);
  }

  return undefined;
}

/** Explains why a pod with a wrong image is running anyway, if it is. */
export function describeStandIn(image: unknown, view: Records): Sentence | undefined {
  const records = [...view.records()];
  const hasStandIn = ({ id }: PodRecord) =>
    records.some(
      (each) => each.table === 'process' && each.pod === id && each.program === 'stand-in',
    );
  const pod = records
    .filter((each) => each.table === 'pod')
    .find(
      (each) =>
        each.mark === 'ready' &&
        each.containers.every((one) => one.image === image) &&
        hasStandIn(each),
    );

  return pod && texts.standIn({ name: pod.name, image: String(image) });
}

const describeUnready = ({ name, mark, status }: PodRecord): Sentence | undefined =>
  mark === 'ready' ? undefined : texts.notReady({ name, status });
