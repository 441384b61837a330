// What kubectl and the shell do on the user's own machine, before and after any request.
import { defineTexts } from '#actions/text.ts';
import type { Subject } from '../../closeups/subject.ts';
import { effectsOf, hasType, type Effect } from '../effects/effect.ts';
import { defineExplainer, type Draft, type StoryContext } from '../explainer.ts';

const texts = defineTexts('explain.client', {
  dryRun: {
    en: "kubectl builds the object on your machine, and doesn't send it.",
    ko: 'kubectl이 오브젝트를 로컬에서 만들기만 하고 보내지 않아요.',
  },
  aboutDryRun: {
    en: 'A **client-side dry run** with `-o yaml` is the usual way to generate a manifest.',
    ko: '**클라이언트 측 드라이 런**과 `-o yaml`은 매니페스트를 만드는 흔한 방법이에요.',
  },
  readsConfig: {
    en: '`{{command}}` only reads your kubeconfig file.',
    ko: '`{{command}}` 명령은 kubeconfig 파일만 읽어요.',
  },
  editsConfig: {
    en: "`{{command}}` edits your kubeconfig file. The cluster doesn't notice.",
    ko: '`{{command}}` 명령은 kubeconfig 파일을 수정해요. 클러스터에는 영향이 없어요.',
  },
  aboutConfig: {
    en: 'A **context** names the cluster, user and namespace that later commands use.',
    ko: '**컨텍스트**는 이후 명령이 사용할 클러스터, 사용자, 네임스페이스를 정해요.',
  },
  kustomize: {
    en: 'kubectl first renders kustomization.yaml into plain objects.',
    ko: 'kubectl이 먼저 kustomization.yaml을 일반 오브젝트로 렌더링해요.',
  },
  serverSide: {
    en: 'With server-side apply, the API server merges the object, and records who owns each field.',
    ko: '서버 사이드 적용에서는 API 서버가 오브젝트를 병합하고 필드별 소유자를 기록해요.',
  },
  rm: {
    en: 'Because of `--rm`, kubectl will attach to the pod, and delete it when the session ends.',
    ko: '`--rm` 때문에 kubectl은 파드에 연결했다가 세션이 끝나면 파드를 삭제해요.',
  },
  force: {
    en: "With `--force`, the API server won't wait for a kubelet to confirm the shutdown.",
    ko: '`--force`를 쓰면 API 서버가 kubelet의 종료 확인을 기다리지 않아요.',
  },
  proxy: {
    en: 'kubectl listens on a local port, and forwards requests to the API server with your credentials.',
    ko: 'kubectl이 로컬 포트에서 요청을 받아 사용자의 자격 증명으로 API 서버에 전달해요.',
  },
  'port-forward': {
    en: 'kubectl listens on a local port. It tunnels each connection to one pod through the API server.',
    ko: 'kubectl이 로컬 포트의 연결을 API 서버를 거쳐 파드 하나로 터널링해요.',
  },
  drain: {
    en: 'A drain cordons the node, and then evicts its pods. DaemonSet pods are never evicted.',
    ko: '드레인은 노드를 cordon한 뒤 파드를 축출해요. 데몬셋 파드는 축출하지 않아요.',
  },
  diff: {
    en: 'kubectl compares the stored object with the result of a server-side dry run.',
    ko: 'kubectl이 저장된 오브젝트를 서버 측 드라이 런 결과와 비교해요.',
  },
  explain: {
    en: "kubectl looks up the field's documentation in the API server's OpenAPI schema.",
    ko: 'kubectl이 API 서버의 OpenAPI 스키마에서 필드 설명을 찾아요.',
  },
  cp: {
    en: 'kubectl copies files by running `tar` in the container.',
    ko: 'kubectl은 컨테이너에서 `tar`를 실행해 파일을 복사해요.',
  },
  wait: {
    en: 'kubectl watches the object until the condition is met. It changes nothing.',
    ko: 'kubectl이 조건이 충족될 때까지 오브젝트를 지켜봐요. 바꾸는 것은 없어요.',
  },
  'rollout status': {
    en: "kubectl watches the workload's status until all of its pods are updated and available.",
    ko: 'kubectl이 모든 파드가 업데이트되어 사용 가능해질 때까지 워크로드 상태를 지켜봐요.',
  },
  'rollout history': {
    en: 'kubectl builds the history from the old pod templates that the controller has kept.',
    ko: 'kubectl이 컨트롤러가 보관한 이전 파드 템플릿으로 이력을 만들어요.',
  },
  'rollout undo': {
    en: "A rollback is an ordinary update: kubectl copies an earlier revision's pod template back.",
    ko: '롤백도 일반 업데이트예요. kubectl이 이전 리비전의 파드 템플릿을 다시 적용해요.',
  },
  'rollout restart': {
    en: 'kubectl restarts nothing itself. It adds a timestamp to the pod template, which starts a rollout.',
    ko: 'kubectl이 직접 재시작하지는 않아요. 파드 템플릿에 시각을 기록해 롤아웃을 일으켜요.',
  },
  whole: {
    en: 'kubectl prints the whole object as `{{format}}`.',
    ko: 'kubectl이 오브젝트 전체를 `{{format}}` 형식으로 출력해요.',
  },
  aboutWhole: {
    en: '**spec** is the desired state, and **status** is what components have reported.',
    ko: '**spec**은 의도한 상태, **status**는 컴포넌트가 보고한 상태예요.',
  },
  template: {
    en: 'kubectl prints only what your {{format}} selects: `{{template}}`.',
    ko: 'kubectl이 {{format}} 식 `{{template}}`에 해당하는 값만 출력해요.',
  },
  aboutTemplate: {
    en: '**Output formats** are applied by kubectl. The API server sends whole objects.',
    ko: '**출력 형식**은 kubectl이 적용해요. API 서버는 오브젝트 전체를 보내요.',
  },
  wide: {
    en: 'With `-o wide`, kubectl also prints the columns that it normally hides.',
    ko: '`-o wide`를 쓰면 kubectl이 평소에 숨기는 열도 출력해요.',
  },
  saved: {
    en: 'The shell writes the output to `{{path}}` instead of the terminal.',
    ko: '셸이 출력을 터미널 대신 `{{path}}` 파일에 써요.',
  },
  aboutSaved: {
    en: 'A **file** on your machine has no effect on the cluster until you apply it.',
    ko: '로컬 **파일**은 적용하기 전까지 클러스터에 영향을 주지 않아요.',
  },
  local: {
    en: 'The command runs without any request to the API server.',
    ko: '명령이 API 서버에 요청하지 않고 실행돼요.',
  },
  failed: {
    en: 'The command fails before it changes anything in the cluster. The terminal shows why.',
    ko: '명령이 클러스터를 바꾸기 전에 실패해요. 이유는 터미널에 나와요.',
  },
});

const describedCommands = [
  'proxy',
  'port-forward',
  'drain',
  'diff',
  'explain',
  'cp',
  'wait',
  'kustomize',
  'rollout status',
  'rollout history',
  'rollout undo',
  'rollout restart',
] as const;
const maxTemplateLength = 60;

const localPath = ({ place }: Effect, ...through: string[]): Subject => ({
  name: 'path',
  machine: place.machine,
  through,
});

function describeCommand({
  data: { command, flags, dryRun },
}: Effect<'kubectl.parsed'>): Pick<Draft, 'sentence' | 'about'> | undefined {
  if (dryRun === 'client') return { sentence: texts.dryRun(), about: texts.aboutDryRun() };
  if (command.startsWith('config ')) {
    const text = /^config (view|get|current)/.test(command) ? texts.readsConfig : texts.editsConfig;
    return { sentence: text({ command: `kubectl ${command}` }), about: texts.aboutConfig() };
  }
  const known = describedCommands.find((name) => name === command);
  if (known !== undefined) return { sentence: texts[known]() };
  if (flags.includes('kustomize')) return { sentence: texts.kustomize() };
  if (flags.includes('server-side')) return { sentence: texts.serverSide() };
  if (flags.includes('rm')) return { sentence: texts.rm() };
  return command === 'delete' && flags.includes('force') ? { sentence: texts.force() } : undefined;
}

export const clientWork = defineExplainer({
  name: 'client-work',
  on: ['kubectl.parsed'],
  beat: 'command',
  isAside: true,
  key: ({ data }) => data.command,
  *explain([effect], { effects }) {
    const words = describeCommand(effect);
    // A command that failed at once never got to its work.
    const hasFailed =
      effectsOf(effects, 'shell.done').some(({ data }) => data.exitCode !== 0) &&
      effect.data.command !== 'diff';
    if (words !== undefined && !hasFailed)
      yield {
        ...words,
        at: effect,
        closeUp: localPath(effect, 'shell', `kubectl ${effect.data.command}`),
      };
  },
});

function describeOutput(output: string): Pick<Draft, 'sentence' | 'about'> | undefined {
  const [format = '', ...rest] = output.split('=');
  if (format === 'wide') return { sentence: texts.wide() };
  if (format === 'yaml' || format === 'json')
    return { sentence: texts.whole({ format }), about: texts.aboutWhole() };
  const whole = rest.join('=');
  const template =
    whole.length > maxTemplateLength ? `${whole.slice(0, maxTemplateLength)}…` : whole;
  return template === ''
    ? undefined
    : { sentence: texts.template({ format, template }), about: texts.aboutTemplate() };
}

export const clientOutput = defineExplainer({
  name: 'client-output',
  on: ['shell.done'],
  beat: 'response',
  isAside: true,
  isToldAtEnd: true,
  matches: ({ data }, { effects }) =>
    data.exitCode === 0 && !effects.some((each) => hasType(each, 'write')),
  *explain([effect], { effects }) {
    const parsed = effectsOf(effects, 'kubectl.parsed').at(-1)?.data;
    const path = effectsOf(effects, 'output.redirected').at(-1)?.data.path;
    const closeUp = localPath(
      effect,
      parsed ? `kubectl ${parsed.command}` : 'shell',
      path ?? 'stdout',
    );
    const words = parsed?.command.startsWith('config ')
      ? undefined
      : describeOutput(parsed?.output ?? '');
    if (words !== undefined) yield { ...words, closeUp };
    if (path !== undefined)
      yield { sentence: texts.saved({ path }), about: texts.aboutSaved(), closeUp };
  },
});

/** Whether the client's own steps say all that there is to say without an API request. */
export const isToldByClient = ({ effects }: StoryContext): boolean =>
  effectsOf(effects, 'kubectl.parsed').some(describeCommand) ||
  effectsOf(effects, 'output.redirected').length > 0;

export const localCommand = defineExplainer({
  name: 'local-command',
  on: ['shell.done'],
  beat: 'command',
  isLastResort: true,
  *explain([effect], story) {
    const hasFailed = effect.data.exitCode !== 0;
    const closeUp = localPath(effect, 'shell', hasFailed ? 'stderr' : 'stdout');
    if (hasFailed || !isToldByClient(story))
      yield { sentence: hasFailed ? texts.failed() : texts.local(), closeUp };
  },
});
