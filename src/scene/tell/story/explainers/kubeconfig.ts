// An edit of the kubeconfig changes where later commands go, and as whom.
import { defineTexts } from '#text/text.ts';
import { fitLines } from '../../../model/closeups/annotated.ts';
import { diffFields } from '../../../model/closeups/change.ts';
import { defineExplainer, lastOf } from '../explainer.ts';
import { terms } from './kinds.ts';

const texts = defineTexts('explain.kubeconfig', {
  edits: 'kubectl edits your kubeconfig file. The cluster is unaffected.',
  same: 'Your contexts stay as they were. The cluster is unaffected.',
  aboutFile: 'A **kubeconfig** lists clusters and users. A context pairs one of each.',
  current: 'The current context has the user {{user}} and the namespace {{namespace}}.',
  missing:
    "The context uses namespace {{namespace}}, which this cluster doesn't have. kubectl doesn't check that.",
  did: 'Saved the kubeconfig',
});

export const kubeconfigEdit = defineExplainer({
  name: 'kubeconfig-edit',
  on: ['kubectl.configured'],
  beat: 'command',
  isSupplementary: true,
  *explain(group, story) {
    const { before } = group[0].data;
    const { after } = lastOf(group).data;
    const diff = diffFields(before, after);
    const isAboutContexts =
      diff.length === 0 || diff.some(({ path }) => /context/.test(path[0] ?? ''));
    const changes = diff.map(({ text, sign }) => ({
      text,
      sign,
      isMarked: sign === '+',
    }));
    const name = after['current-context'];
    const { user, namespace = 'default' } = after.contexts[name] ?? {};
    const exists = story.at(lastOf(group)).get('Namespace', '', namespace) !== undefined;
    const text = exists ? texts.current : texts.missing;
    const lines = changes.length > 0 ? changes : [{ text: `current-context: ${name}` }];
    yield {
      sentence: changes.length > 0 ? texts.edits() : texts.same(),
      about: isAboutContexts ? terms.context() : texts.aboutFile(),
      closeUp: { name: 'annotated', ...fitLines(lines) },
      answer: user === undefined || !isAboutContexts ? undefined : text({ user, namespace }),
    };
  },
  summarize: () => ({ text: texts.did, name: '' }),
});
