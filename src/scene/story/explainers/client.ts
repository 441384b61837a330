// What kubectl and the shell do on the user's own machine, before and after any request.
import { defineTexts, verbatim } from '#actions/text.ts';
import {
  fitLines,
  maxRows,
  rowsOf,
  shorten,
  type AnnotatedLine,
  type AnnotatedModel,
} from '../../closeups/annotated.ts';
import { shortList } from '../../history/names.ts';
import { errorOf, failureCodeOf, findStream, hasFailed, outputOf, printedBy } from '../printed.ts';
import { describePrintedColumns } from '../reference/printed-columns.ts';
import { describeTool } from '../reference/tools.ts';
import { effectsOf, hasType, type Effect } from '../effects/effect.ts';
import { defineExplainer, type Draft, type StoryContext } from '../explainer.ts';

const texts = defineTexts('explain.client', {
  dryRun: {
    en: "kubectl builds the object on your machine but doesn't send it.",
    ko: 'kubectl이 오브젝트를 로컬에서 만들기만 하고 보내지 않아요.',
  },
  aboutDryRun: {
    en: 'A **client-side dry run** with `-o yaml` is the usual way to generate a manifest.',
    ko: '매니페스트를 만들 때는 흔히 **클라이언트 측 드라이 런**과 `-o yaml`을 써요.',
  },
  readsConfig: {
    en: '`{{command}}` only reads your kubeconfig file.',
    ko: '`{{command}}` 명령은 kubeconfig 파일만 읽어요.',
  },
  aboutConfig: {
    en: 'A **context** names the cluster, user and namespace that later commands use.',
    ko: '**컨텍스트**는 이후 명령이 사용할 클러스터, 사용자, 네임스페이스를 정해요.',
  },
  serverSide: {
    en: 'With server-side apply, the API server merges the object and records who owns each field.',
    ko: '서버 사이드 적용에서는 API 서버가 오브젝트를 병합하고 필드별 소유자를 기록해요.',
  },
  rm: {
    en: 'Because of `--rm`, kubectl will attach to the pod and delete it when the session ends.',
    ko: '`--rm` 때문에 kubectl은 파드에 연결했다가 세션이 끝나면 파드를 삭제해요.',
  },
  force: {
    en: "With `--force`, the API server won't wait for a kubelet to confirm the shutdown.",
    ko: '`--force`를 쓰면 API 서버가 kubelet의 종료 확인을 기다리지 않아요.',
  },
  proxy: {
    en: 'kubectl listens on a local port and forwards requests to the API server with your credentials.',
    ko: 'kubectl이 로컬 포트에서 요청을 받아 사용자의 자격 증명으로 API 서버에 전달해요.',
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
    ko: 'kubectl이 조건이 충족될 때까지 오브젝트를 지켜봐요. 아무것도 바꾸지 않아요.',
  },
  'rollout status': {
    en: "kubectl watches the workload's status until all of its pods are updated and available.",
    ko: '모든 파드가 업데이트되어 사용 가능해질 때까지 kubectl이 워크로드 상태를 지켜봐요.',
  },
  'rollout history': {
    en: 'kubectl builds the history from the old pod templates that the controller has kept.',
    ko: '컨트롤러가 보관해 둔 이전 파드 템플릿으로 kubectl이 이력을 만들어요.',
  },
  'rollout undo': {
    en: "A rollback is an ordinary update: kubectl restores an earlier revision's pod template.",
    ko: '롤백도 일반 업데이트예요. kubectl이 이전 리비전의 파드 템플릿을 다시 적용해요.',
  },
  'rollout restart': {
    en: 'kubectl restarts nothing itself. It adds a timestamp to the pod template, which starts a rollout.',
    ko: 'kubectl이 직접 재시작하지는 않아요. 파드 템플릿에 시각을 기록하면 롤아웃이 시작돼요.',
  },
  top: {
    en: 'kubectl queries the Metrics API, which exists only if the metrics-server add-on is running.',
    ko: 'kubectl이 메트릭 API에 요청해요. 이 API는 metrics-server 애드온이 실행 중일 때만 있어요.',
  },
  expose: {
    en: "kubectl builds a Service from the object's selector or labels, and from your flags.",
    ko: 'kubectl이 오브젝트의 셀렉터나 레이블과 플래그를 바탕으로 서비스를 만들어요.',
  },
  'cluster-info': {
    en: "kubectl reads the control plane's address from your kubeconfig and looks up the cluster's add-on Services.",
    ko: 'kubectl이 kubeconfig에서 컨트롤 플레인 주소를 읽고, 애드온 서비스를 조회해요.',
  },
  'api-resources': {
    en: 'kubectl lists the resource types that this API server serves, with their short names and scope.',
    ko: 'kubectl이 이 API 서버가 제공하는 리소스 타입을 축약 이름, 범위와 함께 나열해요.',
  },
  'api-versions': {
    en: "kubectl lists the API groups and versions that you can use as a manifest's `apiVersion`.",
    ko: 'kubectl이 매니페스트의 `apiVersion`에 쓸 수 있는 API 그룹과 버전을 나열해요.',
  },
  version: {
    en: 'kubectl and the API server have separate versions. They may differ by one minor release.',
    ko: 'kubectl과 API 서버의 버전은 별개예요. 마이너 버전 하나까지는 차이가 나도 돼요.',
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
  runs: { en: 'The shell runs {{programs, and}}.', ko: '셸이 {{programs, and}} 명령을 실행해요.' },
  prints: { en: 'The command prints `{{text}}`.', ko: '명령의 출력은 다음과 같아요: `{{text}}`.' },
  formats: {
    en: 'This is what `{{program}}` prints.',
    ko: '`{{program}}` 명령의 출력은 다음과 같아요.',
  },
  columns: { en: 'This is what the columns mean.', ko: '각 열의 의미는 다음과 같아요.' },
  aboutSorting: {
    en: 'kubectl does the **sorting**, in ascending order. Objects without that field come first.',
    ko: '**정렬**은 kubectl이 오름차순으로 해요. 해당 필드가 없는 오브젝트가 맨 앞에 와요.',
  },
  withFlag: {
    en: 'With `--{{flag}}`, kubectl prints this.',
    ko: '`--{{flag}}` 옵션을 쓰면 kubectl이 이렇게 출력해요.',
  },
  builds: {
    en: '`{{program}}` builds the request from your arguments.',
    ko: '`{{program}}` 명령이 인자를 바탕으로 요청을 만들어요.',
  },
  options: {
    en: 'These options change what `{{program}}` does.',
    ko: '이 옵션에 따라 `{{program}}` 명령의 동작이 달라져요.',
  },
  aboutBuilds: {
    en: 'An **imperative command** needs no manifest. It uses the same API as `kubectl apply`.',
    ko: '**명령형 커맨드**에는 매니페스트가 필요 없어요. `kubectl apply`와 같은 API를 사용해요.',
  },
  aboutPipe: {
    en: 'The other programs run **on your machine**, not in the cluster.',
    ko: '나머지 프로그램은 클러스터가 아니라 **로컬 머신**에서 실행돼요.',
  },
  stores: {
    en: 'The shell stores the value in `${{name}}`, for later commands.',
    ko: '셸이 이후 명령에서 쓸 수 있게 값을 `${{name}}` 변수에 저장해요.',
  },
  aboutVariable: {
    en: "A **shell variable** holds a copy. It doesn't change when the cluster does.",
    ko: '**셸 변수**에는 값의 사본이 들어가요. 클러스터가 바뀌어도 따라 바뀌지 않아요.',
  },
  unset: {
    en: "`${{name}}` isn't set in your shell, so the shell replaces it with nothing.",
    ko: '셸에 `${{name}}` 변수가 없어서 빈 값으로 바뀌어요.',
  },
  expanded: { en: 'This is what actually runs.', ko: '실제로 실행되는 명령이에요.' },
  aboutUnset: {
    en: "**Expansion** happens before the command runs. Single quotes leave it to a container's shell.",
    ko: '**변수 확장**은 명령을 실행하기 전에 일어나요. 컨테이너의 셸에 맡기려면 작은따옴표를 쓰세요.',
  },
  assigns: {
    en: 'Sets a shell variable for later commands.',
    ko: '이후 명령에서 쓸 셸 변수를 설정해요.',
  },
  warns: { en: 'kubectl warns you: `{{warning}}`', ko: 'kubectl이 경고를 출력해요: `{{warning}}`' },
  filters: {
    en: '`grep` keeps only the lines that its pattern selects.',
    ko: '`grep` 명령이 패턴에 해당하는 줄만 남겨요.',
  },
  noMatch: {
    en: 'No line is left after `{{command}}`, so it prints nothing and exits with 1.',
    ko: '`{{command}}` 명령에 해당하는 줄이 없어서 출력 없이 종료 코드 1로 끝나요.',
  },
  stops: {
    en: 'The command then stops with an error.',
    ko: '그 뒤 명령이 오류로 중단돼요.',
  },
  aboutStops: {
    en: "A command isn't a **transaction**. Changes it already made aren't rolled back.",
    ko: '명령은 **트랜잭션**이 아니에요. 이미 바뀐 것은 그대로 남아요.',
  },
  aboutWarning: {
    en: "A **warning** doesn't stop the request.",
    ko: '**경고**가 있어도 요청은 처리돼요.',
  },
  saved: {
    en: 'The shell writes the output to `{{path}}` instead of the terminal.',
    ko: '셸이 출력을 터미널 대신 `{{path}}` 파일에 써요.',
  },
  didSave: {
    en: 'The output is in `{{path}}`.',
    ko: '출력은 `{{path}}` 파일에 있어요.',
  },
  aboutSaved: {
    en: 'A **file** on your machine has no effect on the cluster until you apply it.',
    ko: '로컬 **파일**은 적용하기 전까지 클러스터에 영향을 주지 않아요.',
  },
  local: {
    en: 'The command runs without contacting the API server.',
    ko: '명령이 API 서버에 요청하지 않고 실행돼요.',
  },
  failed: {
    en: 'The command ends with an error.',
    ko: '명령이 오류로 끝나요.',
  },
  refused: {
    en: 'kubectl itself rejects the command. No request reaches the API server.',
    ko: 'kubectl이 직접 명령을 거부해요. API 서버에는 요청이 가지 않아요.',
  },
  unreadable: {
    en: "kubectl can't use one of its input files.",
    ko: 'kubectl이 입력 파일을 처리하지 못해요.',
  },
  aboutInput: {
    en: 'kubectl reads **files** on your machine. The API server only receives the objects in them.',
    ko: '**파일**은 kubectl이 로컬에서 읽어요. API 서버는 그 안의 오브젝트만 받아요.',
  },
  unknownType: {
    en: "kubectl looks for `{{type}}` in the API server's list of resource types. It isn't there.",
    ko: 'kubectl이 API 서버의 리소스 타입 목록에서 `{{type}}` 타입을 찾지 못해요.',
  },
  aboutUnknownType: {
    en: 'Check the spelling. A custom **resource type** exists only after its CRD is installed.',
    ko: '철자를 확인하세요. 커스텀 **리소스 타입**은 CRD를 설치해야 생겨요.',
  },
  aboutVersion: {
    en: 'This cluster serves that kind with the **apiVersion** `{{version}}`. Its fields may differ.',
    ko: '이 클러스터에서 그 종류의 **apiVersion**은 다음과 같고, 필드도 다를 수 있어요: `{{version}}`.',
  },
  syntax: {
    en: 'This is how to write `kubectl {{command}}`.',
    ko: '`kubectl {{command}}` 명령은 이렇게 작성해요.',
  },
  aboutSyntax: {
    en: 'In a **usage line**, you replace the capitalized words. Parts in brackets are optional.',
    ko: '**사용법**에서 대문자 단어는 직접 채우고, 대괄호 안은 생략할 수 있어요.',
  },
  aboutSeparator: {
    en: "The **separator** `--` ends kubectl's own arguments. The rest is the container's command.",
    ko: '**구분자** `--` 앞까지가 kubectl의 인자이고, 그 뒤는 컨테이너에서 실행할 명령이에요.',
  },
});

const describedCommands = [
  'proxy',
  'drain',
  'diff',
  'explain',
  'cp',
  'wait',
  'top',
  'expose',
  'cluster-info',
  'api-resources',
  'api-versions',
  'version',
  'rollout status',
  'rollout history',
  'rollout undo',
  'rollout restart',
] as const;
/** These flags need no note. */
const plainFlags = [
  'namespace',
  'filename',
  'image',
  'replicas',
  'kustomize',
  'output',
  'wait',
  'overwrite',
];

function linesOfKubectl({
  command,
  usage,
  flags,
}: Effect<'kubectl.parsed'>['data']): readonly AnnotatedLine[] {
  const noted = flags.filter(({ name }) => !plainFlags.includes(name));
  return [
    { text: `kubectl ${command}`, note: verbatim(usage) },
    ...noted.map((flag) => ({
      text: `  ${flag.short && `-${flag.short}, `}--${flag.name}`,
      note: verbatim(flag.usage),
    })),
  ];
}

/** A command line with these arguments. The shell's own quotes are gone by now. */
export const quoteWords = (words: readonly string[]): string =>
  words
    .map((word) => {
      const quote = word.includes("'") ? '"' : "'";
      return /\s/.test(word) ? `${quote}${word}${quote}` : word;
    })
    .join(' ');

/** A program with its arguments, and what it does. */
export function lineOfProgram(words: readonly string[]): AnnotatedLine {
  const [program = ''] = words;
  const isAssignment = program.endsWith('=') || program === 'export';
  const note = isAssignment ? texts.assigns() : describeTool(program.replace(/.*\//, ''));
  return { text: shorten(quoteWords(words), 70), note };
}

/** The programs other than kubectl that the shell ran. A loop counts once. */
export function otherPrograms(effects: readonly Effect[]): readonly (readonly string[])[] {
  const all = effectsOf(effects, 'command.started').map(({ data }) => data.words);
  return all.filter(
    ([name], at) =>
      name !== 'kubectl' && name !== 'timeout' && all.findIndex(([other]) => other === name) === at,
  );
}

/** The command's programs and their flags, shown above some of its output. */
export function commandCloseUp(
  effects: readonly Effect[],
  label = '',
  text = '',
  inner: readonly AnnotatedLine[] = [],
): AnnotatedModel {
  const parsed = effectsOf(effects, 'kubectl.parsed').map(({ data }) => data);
  const distinct = [...new Map(parsed.map((each) => [each.command, each])).values()];
  const all = [
    ...distinct.flatMap(linesOfKubectl),
    ...inner,
    ...otherPrograms(effects).map(lineOfProgram),
  ];
  const { lines, more } = fitLines(all, text === '' ? maxRows : maxRows - 8);
  return {
    name: 'annotated',
    lines,
    more,
    output: outputOf(label, text, maxRows - 4 - rowsOf(lines)),
  };
}

const hasWritten = (effects: readonly Effect[]) => effects.some((each) => hasType(each, 'write'));
const isStream = ({ data }: Effect) =>
  data.type === 'answer' && ['exec', 'log'].includes(data.request.subresource);

function describeCommand(
  { data: { command, flags: given, dryRun } }: Effect<'kubectl.parsed'>,
  effects: readonly Effect[],
): Pick<Draft, 'sentence' | 'about'> | undefined {
  const flags = given.map(({ name }) => name);
  if (dryRun === 'client') return { sentence: texts.dryRun(), about: texts.aboutDryRun() };
  if (/^config (view|get|current)/.test(command))
    return {
      sentence: texts.readsConfig({ command: `kubectl ${command}` }),
      about: texts.aboutConfig(),
    };

  const known = describedCommands.find((name) => `${command} `.startsWith(`${name} `));
  if (known !== undefined) return { sentence: texts[known]() };
  if (flags.includes('server-side')) return { sentence: texts.serverSide() };
  if (flags.includes('rm')) return { sentence: texts.rm() };

  const deletesPod =
    command === 'delete' && effects.some(({ actor, pod }) => actor === 'user' && pod);

  return deletesPod && flags.includes('force') ? { sentence: texts.force() } : undefined;
}

export const clientWork = defineExplainer({
  name: 'client-work',
  on: ['kubectl.parsed'],
  beat: 'command',
  isAside: true,
  key: ({ data }) => data.command,
  *explain([effect], { command: effects, effects: all }) {
    // A command that failed immediately never did any work.
    const isError = hasFailed(effects) && errorOf(effects) !== '';
    if (isError && !hasWritten(effects) && !/^(diff|top )/.test(effect.data.command)) return;

    const step = { at: effect, closeUp: commandCloseUp([effect]) };
    const words = describeCommand(effect, effects);
    if (words !== undefined) return yield { ...step, ...words };

    const { command, flags } = effect.data;
    const isImperative =
      !['get', 'exec', 'logs'].includes(command) &&
      !flags.some(({ name }) => name === 'filename' || name === 'kustomize');
    const isFirst =
      effectsOf(all, 'kubectl.parsed').find(({ data }) => data.command === command) === effect;
    if (isFirst && step.closeUp.lines.length > 1 && command !== 'get' && hasWritten(effects))
      yield {
        ...step,
        sentence: (isImperative ? texts.builds : texts.options)({ program: `kubectl ${command}` }),
        about: isImperative ? texts.aboutBuilds() : undefined,
      };
  },
});

export const unsetVariable = defineExplainer({
  name: 'unset-variable',
  on: ['command.started'],
  beat: 'command',
  isAside: true,
  matches: ({ data }) => data.unset.length > 0,
  *explain([effect]) {
    const { words, unset } = effect.data;
    yield {
      at: effect,
      sentence: texts.unset({ name: unset[0] ?? '' }),
      about: texts.aboutUnset(),
      closeUp: {
        name: 'annotated',
        lines: [{ text: shorten(quoteWords(words), 160), note: texts.expanded() }],
      },
    };
  },
});

type OutputWords = Pick<Draft, 'sentence' | 'about' | 'answer'>;

/** The output itself as a sentence if it's short, and as the summary's heading if it says anything. */
function quoteOutput(effects: readonly Effect[], text: string) {
  const isShort = /^.{1,90}$/.test(text.trim());
  const result = isShort
    ? texts.prints({ text: shorten(text, 90).replace(/\.+$/, '') })
    : undefined;
  const isEmptyAnswer = effects.some(
    ({ data }) =>
      (data.type === 'result' && data.count === 0) ||
      (data.type === 'kubectl.reported' && data.operation === 'unchanged'),
  );

  return { result, answer: isEmptyAnswer ? undefined : result };
}

/** The output of a program other than kubectl, which may be the end of a pipeline. */
function describeProgramOutput(effects: readonly Effect[], text: string): OutputWords {
  const words = effectsOf(effects, 'command.started').at(-1)?.data.words ?? [];
  const last = words[0] === 'sudo' && !words[1]?.startsWith('-') ? words.slice(1) : words;
  const [program = ''] = last;
  if (program.endsWith('=') || program === 'export') {
    const name = (program === 'export' ? (last[1] ?? '') : program).replace(/=.*/s, '');
    const sentence = texts.stores({ name });
    return { sentence, about: texts.aboutVariable(), answer: sentence };
  }

  const { result, answer } = quoteOutput(effects, text);
  const about = effectsOf(effects, 'kubectl.parsed').length > 0 ? texts.aboutPipe() : undefined;
  const programs = shortList(otherPrograms(effects).map(([name]) => `\`${name}\``));
  const ran = text === '' ? texts.runs({ programs }) : texts.formats({ program });
  if (program !== 'grep') return { sentence: result ?? ran, about, answer };

  // grep exits with 1, and no error, when nothing matches.
  const hasNoMatch = failureCodeOf(effects) === 1 && errorOf(effects) === '';
  if (!hasNoMatch) return { sentence: result ?? texts.filters(), about, answer };

  const sentence = texts.noMatch({ command: shorten(quoteWords(last), 40) });
  return { sentence, about, answer: sentence };
}

function describeOutput(effects: readonly Effect[], text: string): OutputWords | undefined {
  const parsed = effectsOf(effects, 'kubectl.parsed').at(-1)?.data;
  if (parsed === undefined || otherPrograms(effects).length > 0)
    return describeProgramOutput(effects, text);

  const [format = '', ...rest] = (parsed.output ?? '').split('=');
  const template = shorten(rest.join('='), 60);
  const { result, answer } = quoteOutput(effects, text);
  if (template !== '')
    return {
      sentence: texts.template({ format, template }),
      about: texts.aboutTemplate(),
      answer,
    };
  if ((format === 'yaml' || format === 'json') && !parsed.command.startsWith('config '))
    return {
      sentence: texts.whole({ format }),
      about: text.includes('spec') ? texts.aboutWhole() : undefined,
    };

  const flag = parsed.flags.find(({ name }) => ![...plainFlags, 'selector'].includes(name));
  if (parsed.command === 'get' && flag !== undefined)
    return {
      sentence: texts.withFlag({ flag: flag.name }),
      about: flag.name === 'sort-by' ? texts.aboutSorting() : undefined,
    };

  // Earlier steps have shown what these commands print, in more detail.
  const isConfigEdit = effectsOf(effects, 'kubectl.configured').length > 0;
  if (
    isConfigEdit ||
    (['describe', 'label', 'annotate'].includes(parsed.command) && !flag) ||
    (parsed.command === 'get' && format !== 'name')
  )
    return undefined;

  // A loop may run several kubectl commands, and their output is recorded as one text.
  const isOnly = effectsOf(effects, 'kubectl.parsed').length === 1;
  const program = isOnly ? `kubectl ${parsed.command}` : 'kubectl';
  return { sentence: result ?? texts.formats({ program }), answer };
}

export const clientOutput = defineExplainer({
  name: 'client-output',
  on: ['exit'],
  beat: 'response',
  isAside: true,
  isToldAtEnd: true,
  matches: (_, { command: effects }) => !hasWritten(effects),
  *explain(_, { command: effects }) {
    const saved = effectsOf(effects, 'output.redirected').map((each) => each.data);
    const path = saved.at(-1)?.path;
    if (path !== undefined) {
      const content = saved.map((each) => (each.path === path ? each.text : '')).join('');
      return yield {
        sentence: texts.saved({ path }),
        answer: effects.some(isStream) ? undefined : texts.didSave({ path }),
        about: texts.aboutSaved(),
        closeUp: commandCloseUp(effects, path, content),
      };
    }

    const text = printedBy(effects, 'stdout');
    const closeUp = commandCloseUp(effects, 'stdout', text);
    // The steps for a stream or a plain table have already shown the output.
    const isPlainTable =
      closeUp.lines.length === 1 &&
      effectsOf(effects, 'result').some((each) => each.data.columns.length > 0);
    const isPipeline =
      otherPrograms(effects).length > 0 && effectsOf(effects, 'kubectl.parsed').length > 0;
    const isSilent =
      effectsOf(effects, 'kubectl.forwarding').length > 0 ||
      (errorOf(effects) === '' ? text === '' && !isPipeline : text === '' || hasFailed(effects));
    if (effects.some(isStream) || isPlainTable || isSilent) return;

    const words = describeOutput(effects, text);
    if (words !== undefined) yield { ...words, closeUp };

    const { command = '' } = effectsOf(effects, 'kubectl.parsed').at(-1)?.data ?? {};
    const columns = describePrintedColumns(command, text);
    if (columns.length > 0)
      yield { sentence: texts.columns(), closeUp: { name: 'annotated', ...fitLines(columns) } };
  },
});

export const clientWarning = defineExplainer({
  name: 'client-warning',
  on: ['printed'],
  beat: 'response',
  isAside: true,
  isToldAtEnd: true,
  matches: ({ data }, { command: effects }) =>
    data.stream === 'stderr' && data.text.startsWith('Warning: ') && !effects.some(isStream),
  *explain(group) {
    const lines = group.map(({ data }) => ({ text: shorten(data.text, 400) }));
    // The close-up has all of it, so a long warning is quoted up to its first list or period.
    const whole = group[0].data.text.replace('Warning: ', '').trim();
    const warning = shorten(
      whole.length > 80 ? whole.replace(/(?<=\w \S+)[:.] [^]*/, '') : whole,
      80,
    );
    yield {
      sentence: texts.warns({ warning }),
      about: texts.aboutWarning(),
      closeUp: { name: 'annotated', ...fitLines(lines) },
    };
  },
});

/** Why kubectl couldn't use a type or a file that it was given, if that is why it failed. */
function describeUnusable(
  effects: readonly Effect[],
): Pick<Draft, 'sentence' | 'about'> | undefined {
  const refusal = effectsOf(effects, 'kubectl.refused').at(-1)?.data;
  if (refusal?.reason === 'input')
    return { sentence: texts.unreadable(), about: texts.aboutInput() };
  if (refusal?.reason !== 'unknown-type') return undefined;

  const { unknownType: type, servedVersion: version } = refusal;
  const about = version === '' ? texts.aboutUnknownType() : texts.aboutVersion({ version });
  return { sentence: texts.unknownType({ type }), about };
}

/** An error of the client itself, after it has read or written something. A rejection has its own step. */
export const clientFailure = defineExplainer({
  name: 'client-failure',
  on: ['exit'],
  beat: 'response',
  isAside: true,
  isToldAtEnd: true,
  matches: (_, { command: effects }) =>
    failureCodeOf(effects) !== 0 &&
    (hasWritten(effects) || effectsOf(effects, 'result').length > 0) &&
    errorOf(effects) !== '' &&
    findStream(effects) === undefined &&
    !effectsOf(effects, 'rejection').some(
      ({ actor, data }) => actor === 'user' && data.request.verb !== 'get',
    ),
  *explain(_, { command: effects }) {
    const about = hasWritten(effects) ? texts.aboutStops() : undefined;
    yield {
      ...(describeUnusable(effects) ?? { sentence: texts.stops(), about }),
      closeUp: commandCloseUp(effects, 'stderr', printedBy(effects, 'stderr')),
    };
  },
});

/** Whether the client's own steps fully explain the command without an API request. */
export const isToldByClient = ({ command: effects }: StoryContext): boolean =>
  effectsOf(effects, 'kubectl.parsed').some((each) => describeCommand(each, effects)) ||
  effects.some(({ data }) =>
    ['output.redirected', 'kubectl.configured', 'helm.parsed'].includes(data.type),
  );

function syntaxStep({ command, syntax, examples }: Effect<'kubectl.refused'>['data']): Draft {
  const lines = [...examples.matchAll(/# (.*)\n\s*(\S.*)/g)].map(([, note = '', text = '']) => ({
    text,
    note: verbatim(note),
  }));

  return {
    sentence: texts.syntax({ command }),
    about: syntax.includes(' -- ') ? texts.aboutSeparator() : texts.aboutSyntax(),
    closeUp: { name: 'annotated', ...fitLines([{ text: syntax, isMarked: true }, ...lines]) },
  };
}

export const localCommand = defineExplainer({
  name: 'local-command',
  on: ['exit'],
  beat: 'command',
  isLastResort: true,
  *explain(_, story) {
    const { command: effects } = story;
    // Without an error message, the exit code of `kubectl diff` is its answer.
    if (!hasFailed(effects) || (isToldByClient(story) && errorOf(effects) === '')) {
      if (!isToldByClient(story))
        yield { sentence: texts.local(), closeUp: commandCloseUp(effects) };
      return;
    }

    const closeUp = commandCloseUp(effects, 'stderr', printedBy(effects, 'stderr'));
    const refusal = effectsOf(effects, 'kubectl.refused').at(-1)?.data;
    const unusable = describeUnusable(effects);
    if (unusable !== undefined) return yield { ...unusable, closeUp };

    const hasSent = effects.some(({ data }) => /^(answer|rejection|net\.)/.test(data.type));
    if (refusal?.reason !== 'usage' || hasSent) return yield { sentence: texts.failed(), closeUp };
    yield { sentence: texts.refused(), closeUp };
    if (refusal.command !== 'kubectl') yield syntaxStep(refusal);
  },
});
