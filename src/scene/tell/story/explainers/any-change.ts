// The fallback for a write that no explainer handles, such as one from a third-party controller.
import { defineTexts } from '#text/text.ts';
import { sameJson } from '#lib/equality.ts';
import { summarizeWrite } from '../cause-tree.ts';
import type { Effect } from '../../../judge/effects/effect.ts';
import { defineExplainer, objectsOf } from '../explainer.ts';
import { aboutKind } from './kinds.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('explain.any-change', {
  create: '{{actor, part, The}} creates {{kind}} {{names, and}}.',
  update: '{{actor, part, The}} updates {{kind}} {{names, and}}.',
  delete: '{{actor, part, The}} deletes {{kind}} {{names, and}}.',
});

/** Controllers constantly update the status, annotations and finalizers of built-in kinds. */
function isBookkeeping({
  data: { action, before, object, subresource },
}: Effect<'write'>): boolean {
  if (action === 'finalize' || object.kind === 'EndpointSlice') return true;
  if (action !== 'update' || aboutKind(object.kind) === undefined) return false;
  if (subresource === 'status') return true;
  if (/^(Pod|Node|Namespace|PersistentVolume(Claim)?)$/.test(object.kind)) return true;
  return ['spec', 'data'].every((field) =>
    sameJson(valueAt(before, [field]), valueAt(object, [field])),
  );
}

export const anyChange = defineExplainer({
  name: 'any-change',
  on: ['write'],
  beat: 'controllers',
  matches: (effect) => !isBookkeeping(effect),
  key: ({ actor, data }) => `${actor} ${data.action} ${data.object.kind}`,
  *explain(group) {
    const [{ actor, data }] = group;
    const { kind } = data.object;
    const text = texts[data.action === 'finalize' ? 'delete' : data.action];
    yield {
      sentence: text({ actor, kind, ...objectsOf(group) }),
      about: aboutKind(kind),
      closeUp: 'change',
    };
  },
  summarize: summarizeWrite,
});
