// An edit of the kubeconfig changes where later commands go, and as whom.
import { defineTexts } from '#actions/text.ts';
import { fitLines } from '../../closeups/annotated.ts';
import { diffFields } from '../../closeups/change.ts';
import { defineExplainer, lastOf } from '../explainer.ts';

const texts = defineTexts('explain.kubeconfig', {
  edits: {
    en: 'kubectl edits your kubeconfig file. The cluster is unaffected.',
    ko: 'kubectl이 kubeconfig 파일을 수정해요. 클러스터에는 영향이 없어요.',
  },
  same: {
    en: 'Your contexts stay as they were. The cluster is unaffected.',
    ko: '컨텍스트는 그대로예요. 클러스터에는 영향이 없어요.',
  },
  about: {
    en: 'A **context** names the cluster, user and namespace that later commands use.',
    ko: '**컨텍스트**는 이후 명령이 사용할 클러스터, 사용자, 네임스페이스를 정해요.',
  },
  aboutFile: {
    en: 'A **kubeconfig** lists clusters and users. An entry is used only through a context.',
    ko: '**kubeconfig**에는 클러스터와 사용자 목록이 있어요. 각 항목은 컨텍스트를 통해서만 쓰여요.',
  },
  current: {
    en: 'Later commands run as {{user}}, in namespace {{namespace}}.',
    ko: '이후 명령은 {{user}} 사용자로 {{namespace}} 네임스페이스에서 실행돼요.',
  },
  missing: {
    en: "Later commands use namespace {{namespace}}, which doesn't exist. kubectl doesn't check that.",
    ko: '이후 명령은 {{namespace}} 네임스페이스를 쓰는데, 그런 네임스페이스가 없어요. kubectl은 이를 확인하지 않아요.',
  },
  did: { en: 'Edited the kubeconfig', ko: 'kubeconfig 수정' },
});

export const kubeconfigEdit = defineExplainer({
  name: 'kubeconfig-edit',
  on: ['kubectl.configured'],
  beat: 'command',
  isAside: true,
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
      about: isAboutContexts ? texts.about() : texts.aboutFile(),
      closeUp: { name: 'annotated', ...fitLines(lines) },
      answer: user === undefined || !isAboutContexts ? undefined : text({ user, namespace }),
    };
  },
  summarize: () => ({ text: texts.did, name: '' }),
});
