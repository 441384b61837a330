// Explains in plain language why a command failed. It parses the error, and searches the cluster
// for the name that the learner may have meant.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { Records } from '#scene/goals/measure.ts';
import { shortMachine, shortPod } from '#scene/story/names.ts';
import type { LearnerCommand, UnknownField, WrongIndent } from '#session/protocol.ts';
import type { Remark } from './remark.ts';
import {
  compareWithout,
  compareWords,
  findReordered,
  findWhole,
  isSameWord,
  isSlipOf,
  mentions,
  namespaceOf,
  normalize,
  wordsOf,
} from './words.ts';

export const failureTexts = defineTexts('tutor', {
  typo: {
    en: 'You typed `{{word}}`. Did you mean `{{meant}}`?',
    ko: '`{{word}}` 대신 이렇게 쓰려던 건가요? `{{meant}}`',
  },
  spaces: {
    en: 'Check the spaces: you typed `{{word}}` instead of `{{meant}}`.',
    ko: '띄어쓰기가 달라요. 입력한 것: `{{word}}`, 맞는 형태: `{{meant}}`',
  },
  order: {
    en: 'The arguments are out of order. Try `{{line}}`.',
    ko: '단어는 맞지만 순서가 달라요: `{{line}}`',
  },
  part: { en: 'That’s only part of the command.', ko: '명령의 일부만 입력했어요.' },
  oneLine: { en: 'Type it as one line: `{{line}}`', ko: '한 줄로 입력하세요: `{{line}}`' },
  blank: {
    en: '`...` is a blank. Replace it with the missing text.',
    ko: '`...` 부분은 빈칸이에요. 알맞은 내용으로 바꿔 입력하세요.',
  },
  typographic: {
    en: 'The command contains `{{word}}`. Use plain hyphens and straight quotes.',
    ko: '`{{word}}` 기호가 들어 있어요. 일반 하이픈과 곧은 따옴표를 사용하세요.',
  },
  prompt: {
    en: 'Leave out the `$`. It’s the shell prompt, not part of the command.',
    ko: '`$` 기호는 빼고 입력하세요. 명령의 일부가 아니라 셸 프롬프트예요.',
  },
  keyboard: {
    en: 'Your keyboard is set to Korean. Switch to English to type commands.',
    ko: '한글로 입력됐어요. 한/영 키를 눌러 영문으로 바꾼 뒤 다시 입력하세요.',
  },
  letter: { en: 'That’s a letter, not a digit.', ko: '숫자가 아니라 영문자예요.' },
  notInPod: {
    en: 'That ran on your laptop, not inside a pod.',
    ko: '파드 안이 아니라 내 노트북에서 실행됐어요.',
  },
  throughExec: {
    en: 'To run it in a pod, put `kubectl exec NAME --` in front.',
    ko: '파드에서 실행할 명령은 `kubectl exec 이름 --` 뒤에 써요.',
  },
  notOnNode: {
    en: 'That ran on your laptop, not on a node.',
    ko: '노드가 아니라 내 노트북에서 실행됐어요.',
  },
  throughSsh: {
    en: 'To run it on a node, put `ssh NAME` in front.',
    ko: '노드에서 실행할 명령은 `ssh 이름` 뒤에 써요.',
  },
  noProgram: {
    en: 'The command `{{word}}` wasn’t found.',
    ko: '명령을 찾을 수 없어요: `{{word}}`',
  },
  needsKubectl: {
    en: '`{{word}}` is a kubectl subcommand, so start with `kubectl`.',
    ko: '`{{word}}` 명령은 kubectl의 하위 명령이에요. 줄 맨 앞에 `kubectl`을 쓰세요.',
  },
  noCommand: { en: '`{{word}}` isn’t a valid subcommand.', ko: '`{{word}}` 명령은 없어요.' },
  noOption: {
    en: 'This command has no `{{word}}` flag.',
    ko: '이 명령에는 `{{word}}` 옵션이 없어요.',
  },
  needsOption: {
    en: 'This command needs the `--{{word}}` flag.',
    ko: '이 명령에는 `--{{word}}` 옵션이 필요해요.',
  },
  needsValue: { en: '`{{word}}` needs a value after it.', ko: '`{{word}}` 뒤에 값이 필요해요.' },
  needsName: {
    en: 'The command needs exactly one name for the object.',
    ko: '이 명령에는 오브젝트의 이름이 정확히 하나 필요해요.',
  },
  badOption: {
    en: '`{{word}}` isn’t a valid value for `{{option}}`.',
    ko: '`{{option}}` 옵션에는 `{{word}}` 값을 쓸 수 없어요.',
  },
  noKind: {
    en: '`{{word}}` isn’t a resource type.',
    ko: '이런 리소스 타입은 없어요: `{{word}}`',
  },
  kindFirst: {
    en: 'Put the resource type before the name: `{{kind}} {{word}}`.',
    ko: '리소스 타입을 먼저 쓰고 이름을 써요: `{{kind}} {{word}}`',
  },
  noObject: {
    en: 'There is no {{kind}} `{{word}}`.',
    ko: '이름이 `{{word}}`인 {{kind, kind, 은}} 없어요.',
  },
  nameOnly: {
    en: 'This command takes just the name, without the resource type.',
    ko: '이 명령에는 리소스 타입을 빼고 이름만 써요.',
  },
  elsewhere: {
    en: 'The {{kind}} `{{word}}` is in the namespace `{{namespace}}`, not in `{{searched}}`.',
    ko: '`{{word}}` {{kind, kind, 은}} `{{searched}}` 대신 `{{namespace}}` 네임스페이스에서 찾으세요.',
  },
  fullName: {
    en: 'The picture shortens names. The full name is `{{name}}`.',
    ko: '그림에는 이름을 줄여서 표시해요. 전체 이름: `{{name}}`',
  },
  chooseNamespace: {
    en: '`-n` sets the namespace. Without it, kubectl uses `default`.',
    ko: '네임스페이스는 `-n` 옵션으로 골라요. 생략하면 `default`예요.',
  },
  otherKind: {
    en: '`{{word}}` is a {{other}}, not a {{kind}}.',
    ko: '`{{word}}`의 종류는 {{kind, kind, 이}} 아니라 {{other, kind, 이에요}}.',
  },
  useKind: {
    en: 'Refer to it as `{{reference}}`.',
    ko: '`{{reference}}` 형태로 지정하세요.',
  },
  podNames: {
    en: 'Its pods have longer names, which `kubectl get pods` lists.',
    ko: '파드의 이름은 더 길어요. `kubectl get pods` 명령으로 확인하세요.',
  },
  isNamespace: {
    en: '`{{word}}` is a namespace. Choose it with `-n {{word}}`.',
    ko: '`{{word}}` 값은 네임스페이스 이름이에요. `-n {{word}}` 옵션으로 고르세요.',
  },
  byLabel: {
    en: 'To select by label instead of by name, use `-l {{label}}`.',
    ko: '이름 대신 레이블로 고르려면 `-l {{label}}` 옵션을 쓰세요.',
  },
  createPod: {
    en: '`kubectl create` has no `pod` subcommand. Use `kubectl run` to start a single pod.',
    ko: '`kubectl create`에는 `pod` 하위 명령이 없어요. 파드 하나는 `kubectl run`으로 만들어요.',
  },
  imageForm: {
    en: 'Write the last argument as `container=image`, since a pod can have several containers.',
    ko: '파드에는 컨테이너가 여럿일 수 있으니 마지막 인자는 `컨테이너=이미지` 형태로 쓰세요.',
  },
  notScalable: {
    en: 'This kind of object has no replica count, so it can’t be scaled.',
    ko: '이 종류의 오브젝트에는 레플리카 수가 없어서 스케일할 수 없어요.',
  },
  needsKustomize: {
    en: 'A kustomization isn’t a manifest. Apply its directory with `-k` instead of `-f`.',
    ko: 'kustomization 파일은 매니페스트가 아니에요. `-f` 대신 `-k` 옵션으로 디렉터리를 적용하세요.',
  },
  selectorMismatch: {
    en: 'The `selector` doesn’t match the labels in the pod `template`. They must agree.',
    ko: '`selector`가 파드 `template`의 레이블과 달라요. 둘이 일치해야 해요.',
  },
  requestOverLimit: {
    en: 'That would make the request larger than the limit.',
    ko: '그러면 요청량(request)이 상한(limit)보다 커져요.',
  },
  requestRole: {
    en: '`requests` is what the scheduler reserves, and `limits` caps actual usage.',
    ko: '`requests`는 스케줄러가 예약하는 양이고, `limits`는 실제 사용량의 상한이에요.',
  },
  serverReason: { en: 'Its reason: `{{reason}}`', ko: '이유: `{{reason}}`' },
  exists: { en: '`{{word}}` already exists.', ko: '`{{word}}` 이름은 이미 사용 중이에요.' },
  deleteFirst: {
    en: 'To recreate it, delete it first: `{{line}}`',
    ko: '새로 만들려면 먼저 지우세요: `{{line}}`',
  },
  otherName: {
    en: 'For a second one, choose a different name.',
    ko: '하나 더 만들려면 다른 이름을 쓰세요.',
  },
  changeExisting: {
    en: 'That command only creates new objects. To change one, use `kubectl edit`, `apply` or `replace`.',
    ko: '이 명령은 새 오브젝트만 만들어요. 이미 있는 것은 `kubectl edit`, `apply`, `replace`로 바꾸세요.',
  },
  noLocalImage: {
    en: 'There is no image `{{word}}` on this machine.',
    ko: '이 머신에는 `{{word}}` 이미지가 없어요.',
  },
  tagDefault: {
    en: 'Use the name and tag that you built. Without a tag, docker assumes `latest`.',
    ko: '빌드할 때 쓴 이름과 태그를 적으세요. 태그가 없으면 docker는 `latest`로 여겨요.',
  },
  notStarted: {
    en: 'The container `{{word}}` hasn’t started, so it has no logs.',
    ko: '`{{word}}` 컨테이너가 아직 시작되지 않아서 로그가 없어요.',
  },
  readEvents: {
    en: '`kubectl describe` shows the pod’s events, which say why.',
    ko: '이유는 `kubectl describe` 명령으로 파드의 이벤트를 보면 알 수 있어요.',
  },
  noFileYet: {
    en: 'An earlier command in this step creates it.',
    ko: '이 단계의 앞선 명령을 실행하면 만들어져요.',
  },
  noManifest: {
    en: '`{{word}}` doesn’t contain a manifest.',
    ko: '`{{word}}` 파일의 내용은 매니페스트가 아니에요.',
  },
  noManifestDetail: {
    en: 'Check it with `cat {{word}}`. To generate a manifest, add `-o yaml`.',
    ko: '내용은 `cat {{word}}` 명령으로 볼 수 있어요. 초안을 만들 때는 `-o yaml` 옵션이 필요해요.',
  },
  noFile: { en: 'There is no file `{{word}}`.', ko: '`{{word}}` 파일이 없어요.' },
  noContainer: {
    en: 'The pod has no container `{{word}}`.',
    ko: '파드에 `{{word}}` 컨테이너가 없어요.',
  },
  noHost: {
    en: 'The name `{{word}}` couldn’t be resolved.',
    ko: '이 이름의 주소를 찾지 못했어요: `{{word}}`',
  },
  insideOnly: {
    en: 'Service names only resolve inside the cluster.',
    ko: '서비스 이름은 클러스터 안에서만 조회할 수 있어요.',
  },
  noAnswer: {
    en: 'The connection to `{{word}}` on port {{port}} failed.',
    ko: '`{{word}}`의 {{port}}번 포트에서 응답이 없어요.',
  },
  needsDashes: {
    en: 'Put `--` between the pod name and the command.',
    ko: '파드와 그 안에서 실행할 명령 사이에 대시 두 개를 쓰세요: `--`',
  },
  needsCommand: {
    en: 'Add the command to run after `--`, on the same line.',
    ko: '파드 안에서 실행할 명령이 빠졌어요. 같은 줄의 `--` 뒤에 쓰세요.',
  },
  needsFileOption: {
    en: 'Put `-f` before the file name.',
    ko: '파일 이름 앞에는 `-f` 옵션이 필요해요.',
  },
  hasLabel: {
    en: 'The `{{word}}` label already has a value.',
    ko: '`{{word}}` 레이블에는 이미 값이 있어요.',
  },
  overwrite: {
    en: 'Add `--overwrite` to replace it.',
    ko: '`--overwrite` 옵션을 붙이면 바꿀 수 있어요.',
  },
  labelForm: {
    en: 'Add the label at the end as `key=value`, with no flag before it.',
    ko: '붙일 레이블이 빠졌어요. 맨 뒤에 옵션 없이 `키=값` 형태로 쓰세요.',
  },
  badSelector: {
    en: 'That selector isn’t valid. Use a label’s key and value, such as `app=web`.',
    ko: '셀렉터를 읽을 수 없어요. `app=web`처럼 레이블의 실제 키와 값을 쓰세요.',
  },
  labelRemoval: {
    en: 'To remove a label, write its key followed by a minus sign: `{{key}}-`',
    ko: '레이블을 제거할 때는 키 뒤에 빼기 기호만 붙여요: `{{key}}-`',
  },
  indent: {
    en: '`{{word}}` on line {{line}} has the wrong indentation.',
    ko: '{{line}}번째 줄 `{{word}}`의 들여쓰기가 틀렸어요.',
  },
  lineUp: {
    en: 'Line it up under `{{key}}` on line {{line}}.',
    ko: '{{line}}번째 줄의 `{{key}}`에 맞춰 들여쓰세요.',
  },
  moveRight: {
    en: {
      one: 'Move it one space to the right.',
      other: 'Move it {{count, word}} spaces to the right.',
    },
    ko: '오른쪽으로 {{count}}칸 옮기세요.',
  },
  moveLeft: {
    en: {
      one: 'Move it one space to the left.',
      other: 'Move it {{count, word}} spaces to the left.',
    },
    ko: '왼쪽으로 {{count}}칸 옮기세요.',
  },
  notYaml: {
    en: 'kubectl can’t parse the YAML near line {{line}}.',
    ko: 'kubectl이 {{line}}번째 줄 근처의 YAML을 읽지 못해요.',
  },
  notYamlDetail: {
    en: 'Check for a missing line, incorrect indentation, or a missing space after a colon.',
    ko: '빠진 줄이 없는지, 들여쓰기와 콜론 뒤 공백이 맞는지 확인하세요.',
  },
  noField: {
    en: '`{{word}}` isn’t a valid field here.',
    ko: '이 위치에는 `{{word}}` 필드를 쓸 수 없어요.',
  },
  noFieldIn: {
    en: '`{{parent}}` has no field `{{word}}`.',
    ko: '`{{parent}}` 안에는 `{{word}}` 필드가 없어요.',
  },
  wrongPlace: {
    en: '`{{word}}` is in the wrong place. It’s a field of `{{home}}`.',
    ko: '`{{word}}` 필드의 위치가 틀렸어요. `{{home}}` 안에 쓰는 필드예요.',
  },
  validFields: { en: 'Its fields are {{names}}.', ko: '쓸 수 있는 필드: {{names}}' },
  needsField: {
    en: 'The manifest is missing `{{word}}`.',
    ko: '매니페스트에 `{{word}}` 필드가 빠졌어요.',
  },
  wrongShape: {
    en: 'The value of `{{word}}` has the wrong type.',
    ko: '`{{word}}` 값의 타입이 맞지 않아요.',
  },
  needsList: {
    en: 'It must be a list, with a dash before each item.',
    ko: '목록이므로 각 항목을 대시로 시작해야 해요.',
  },
  needsQuotes: {
    en: 'It must be a string, so put it in quotes.',
    ko: '문자열이라서 따옴표로 감싸야 해요.',
  },
  needsInteger: {
    en: 'It must be an integer, without quotes.',
    ko: '따옴표 없이 정수로 적어야 해요.',
  },
  needsBoolean: {
    en: 'It must be `true` or `false`, without quotes.',
    ko: '따옴표 없이 `true`나 `false`로 적어야 해요.',
  },
  needsQuantity: {
    en: 'It must be a quantity, such as `250m` or `128Mi`.',
    ko: '`250m`, `128Mi` 같은 형식으로 적어야 해요.',
  },
  noVersion: {
    en: 'There’s no `{{word}}` kind in API version `{{version}}`.',
    ko: '`{{version}}` API 버전에는 `{{word}}` 리소스가 없어요.',
  },
  fixed: {
    en: 'You can’t make this change to `{{word}}` on an existing object.',
    ko: '이미 만든 뒤에는 `{{word}}` 필드를 이렇게 바꿀 수 없어요.',
  },
  fixedDetail: { en: 'Delete the object and recreate it.', ko: '삭제한 뒤 다시 만드세요.' },
  invalid: {
    en: 'The API server rejected the value of `{{word}}`.',
    ko: 'API 서버가 `{{word}}` 값을 거부했어요.',
  },
  notAllowed: {
    en: '`{{word}}` conflicts with another field. See the terminal for details.',
    ko: '`{{word}}` 필드가 다른 필드와 충돌해요. 자세한 내용은 터미널에서 확인하세요.',
  },
  badPatch: {
    en: 'The API server couldn’t merge this change. Check the value types and indentation.',
    ko: 'API 서버가 변경 사항을 병합하지 못했어요. 값의 타입과 들여쓰기를 확인하세요.',
  },
  forbidden: {
    en: '`{{user}}` doesn’t have permission to `{{verb}}` `{{word}}`.',
    ko: '`{{user}}`에게 `{{word}}` `{{verb}}` 권한이 없어요.',
  },
  noServer: {
    en: 'kubectl couldn’t reach the API server.',
    ko: 'kubectl이 API 서버의 응답을 받지 못했어요.',
  },
});
const texts = failureTexts;

/** The context for interpreting a failure. */
export interface FailureContext extends Records {
  /** The commands in the step's solution. */
  readonly wanted: readonly string[];
  /** The step's text. */
  readonly visible: string;
  /** The words in the lesson's commands and manifests. */
  readonly vocabulary: ReadonlySet<string>;
  /** What the learner's commands in this step have printed. */
  readonly printed: string;
}

type Reader = (
  groups: readonly string[],
  context: FailureContext & { readonly line: string; readonly field: UnknownField | undefined },
) => Remark;

export const subcommands =
  /^(get|describe|logs|apply|create|delete|scale|label|expose|explain|run|rollout)$/;
const lastOf = (path: string): string =>
  path
    .replaceAll(/\[\d+]/g, '')
    .split('.')
    .at(-1) ?? path;

function knownNames(view: Records) {
  return [...view.records()].flatMap((record) => {
    if (record.table === 'pod') return { ...record, kind: 'Pod', resource: 'pods' };
    if (record.table === 'node')
      return { ...record, kind: 'Node', resource: 'nodes', namespace: '' };
    return record.table === 'object' ? record : [];
  });
}

/** Reports a misspelling of a known word as a typo. Otherwise the remark is `sentence`. */
function orTypo(word: string, known: Iterable<string>, sentence: Sentence): Remark {
  const meant = [...known].find((each) => isSlipOf(word, each));
  return { sentence: meant === undefined ? sentence : texts.typo({ word, meant }) };
}

const unknown =
  (say: (params: { word: string }) => Sentence): Reader =>
  ([word = ''], { vocabulary }) =>
    orTypo(word, vocabulary.has(word) ? [] : vocabulary, say({ word }));

const notFound: Reader = ([resource = '', word = ''], context) => {
  const elementIds = knownNames(context);
  const ofKind = elementIds.filter((each) => each.resource === resource);
  const kind = ofKind[0]?.kind ?? resource.replace(/s$/, '');
  const namespace = ofKind.find(({ name }) => name === word)?.namespace;
  const searched = namespaceOf(context.line);
  if (namespace !== undefined && namespace !== searched)
    return {
      sentence: texts.elsewhere({ kind, word, namespace, searched }),
      detail: texts.chooseNamespace(),
    };

  const namesakes = elementIds.filter((each) => each.name === word && each.namespace === searched);
  const lines = normalize(context.wanted.join(' '));
  const needed = namesakes.find((each) => mentions(lines, each.kind));
  if (needed !== undefined) {
    const reference = `${needed.kind.toLowerCase()}/${word}`;
    const sentence = texts.otherKind({ word, kind, other: needed.kind });
    return { sentence, detail: texts.useKind({ reference }) };
  }

  if (elementIds.some((each) => each.namespace === word) && word !== searched)
    return { sentence: texts.noObject({ kind, word }), detail: texts.isNamespace({ word }) };

  const label = ofKind
    .flatMap((each) => Object.entries('labels' in each ? each.labels : {}))
    .find(([key, value]) => word === value || word === `${key}=${value}`)
    ?.join('=');
  if (label !== undefined && (word === label || mentions(lines, '-l')))
    return { sentence: texts.noObject({ kind, word }), detail: texts.byLabel({ label }) };

  const other = namesakes.find((each) => 'wantedPods' in each && each.wantedPods !== undefined);
  if (other !== undefined && kind === 'Pod')
    return {
      sentence: texts.otherKind({ word, kind, other: other.kind }),
      detail: texts.podNames(),
    };
  if (isSameWord(word, resource))
    return { sentence: texts.noObject({ kind, word }), detail: texts.nameOnly() };

  const names = ofKind.map(({ name }) => name);
  const name = names.find((each) => shortPod(each) === word || shortPod(each).endsWith(`-${word}`));
  if (name !== undefined && name !== shortPod(name) && kind === 'Pod')
    return { sentence: texts.noObject({ kind, word }), detail: texts.fullName({ name }) };
  return orTypo(word, names, texts.noObject({ kind, word }));
};

/** Suggest deleting only what the learner created in this step. */
const exists: Reader = ([resource = '', word = ''], { printed, wanted, line: typed }) => {
  const sentence = texts.exists({ word });
  const isOwn = ['created', 'exposed'].some((done) => printed.includes(`/${word} ${done}`));
  const isSubject = mentions(wanted.join(' '), word);
  if (!isOwn) return { sentence, detail: isSubject ? texts.changeExisting() : texts.otherName() };

  const namespace = namespaceOf(typed);
  const line = `kubectl delete ${resource} ${word}${namespace === 'default' ? '' : ` -n ${namespace}`}`;
  return { sentence, detail: texts.deleteFirst({ line }) };
};

const noFile: Reader = ([word = ''], context) =>
  context.wanted.some((line) => line.endsWith(`> ${word}`))
    ? { sentence: texts.noFile({ word }), detail: texts.noFileYet() }
    : unknown(texts.noFile)([word], context);

const noHost: Reader = ([word = ''], context) => {
  const elementIds = knownNames(context);
  const sentence = texts.noHost({ word });
  const node = elementIds.find(({ kind, name }) => kind === 'Node' && shortMachine(name) === word);
  if (node !== undefined) return { sentence, detail: texts.fullName({ name: node.name }) };

  const isService = elementIds.some(
    ({ kind, name }) => kind === 'Service' && name === word.split('.')[0],
  );
  if (isService && !context.line.includes('kubectl'))
    return { sentence, detail: texts.insideOnly() };

  const remark = unknown(texts.noHost)([word], context);
  return { ...remark, isSymptom: remark.sentence.key === sentence.key };
};

const unsupported: Reader = ([path = '', word = '', supported = '']) =>
  orTypo(word, wordsOf(supported), texts.invalid({ word: path }));

const noKind: Reader = ([word = ''], context) => {
  const kinds = knownNames(context).flatMap((each) =>
    each.name === word ? each.kind.toLowerCase() : [],
  );
  const kind = kinds.find((each) => mentions(context.wanted.join(' '), each)) ?? kinds[0];
  if (kind === undefined) return unknown(texts.noKind)([word], context);
  return { sentence: texts.noKind({ word }), detail: texts.kindFirst({ kind, word }) };
};

const noProgram: Reader = ([word = ''], context) =>
  subcommands.test(word)
    ? { sentence: texts.needsKubectl({ word }) }
    : unknown(texts.noProgram)([word], context);

const noField = (word: string, parent: string): Sentence =>
  parent === '' ? texts.noField({ word }) : texts.noFieldIn({ word, parent: lastOf(parent) });

/** A longer list is harder to read than `kubectl explain`. */
const maxListedFields = 6;

function describeField({ name: word, parent, validNames, meant, home }: UnknownField): Remark {
  if (home !== undefined) return { sentence: texts.wrongPlace({ word, home }) };
  if (meant !== undefined) return { sentence: texts.typo({ word, meant }) };

  const names = validNames.map((each) => `\`${each}\``).join(', ');
  const isListed = parent !== '' && validNames.length <= maxListedFields;
  return {
    sentence: noField(word, parent),
    detail: isListed ? texts.validFields({ names }) : undefined,
  };
}

/** Without a manifest, as after `kubectl explain` or `edit`, only the error is known. */
const unknownField: Reader = ([path = ''], context) => {
  const word = lastOf(path);
  if (context.field?.name === word) return describeField(context.field);

  const parent = path.replace(/\.?[^.]*$/, '');
  // The fields that enclose it aren't what the learner meant.
  const vocabulary = new Set([...context.vocabulary].filter((each) => !parent.includes(each)));
  return unknown(() => noField(word, parent))([word], { ...context, vocabulary });
};

const wrongShape: Reader = ([given, path = '', type = '']) => ({
  sentence: texts.wrongShape({ word: lastOf(path) }),
  detail:
    (type.startsWith('[]') && texts.needsList()) ||
    (type === 'string' && /number|bool/.test(given ?? '') ? texts.needsQuotes() : undefined),
});

const saying =
  (say: (params: { word: string }) => Sentence, detail?: Sentence): Reader =>
  ([word = '']) => ({ sentence: say({ word }), detail });

/** The first pattern that matches the output wins. */
const readers: readonly (readonly [RegExp, Reader])[] = [
  [/\$: command not found/, saying(texts.prompt)],
  [/\p{Script=Hangul}\S*: command not found/u, saying(texts.keyboard)],
  [/(\S+): command not found/, noProgram],
  [/exec: "(\S+)": executable file not found/, unknown(texts.noProgram)],
  [/unknown command "([^\s"]+)/, unknown(texts.noCommand)],
  [
    /unknown shorthand flag: '([01])'/,
    ([digit]) => ({
      sentence: texts.typo({ word: `-${digit}`, meant: digit === '0' ? '-o' : '-l' }),
      detail: texts.letter(),
    }),
  ],
  [/unknown (?:shorthand )?flag: (?:'.' in )?(\S+)/, unknown(texts.noOption)],
  [/flag needs an argument: (?:'.' in )?(\S+)/, saying(texts.needsValue)],
  [/exactly one NAME is required|NAME is required for run/, saying(texts.needsName)],
  [/required flag\(s\) "(\S+?)"/, saying(texts.needsOption)],
  [
    /invalid argument "(.*?)" for "(?:-\w, )?(\S+)"/,
    ([word = '', option = '']) => ({ sentence: texts.badOption({ word, option }) }),
  ],
  [
    /suitable for the output format "(.*?)"/,
    unknown(({ word }) => texts.badOption({ word, option: '-o' })),
  ],
  [/doesn't have a resource type "(\S+)"/, noKind],
  [/\(NotFound\):.*? (\w+)[\w.]* "(\S+)" not found/, notFound],
  [/(\w+)[\w.]* "(\S+)" already exists/, exists],
  [/the path "(\S+)" does not exist/, noFile],
  [/([^\s']+?)'?: [Nn]o such file or directory/, noFile],
  [
    /error validating "(\S+)":.*invalid object to validate/,
    ([word = '']) => ({
      sentence: texts.noManifest({ word }),
      detail: texts.noManifestDetail({ word }),
    }),
  ],
  [
    /(?:find container named "|error: container )([\w-]+)(?:"| is not valid)/,
    unknown(texts.noContainer),
  ],
  [/does not exist locally with the tag: (\S+)/, saying(texts.noLocalImage, texts.tagDefault())],
  [
    /container "(\S+)" in pod "\S+" is waiting to start/,
    saying(texts.notStarted, texts.readEvents()),
  ],
  [/Could not resolve host(?:name|:) ([\w.-]+)/, noHost],
  [
    /Failed to connect to (\S+) port (\d+)/,
    ([word = '', port = '']) => ({ sentence: texts.noAnswer({ word, port }), isSymptom: true }),
  ],
  [/Use exec \[POD] -- /, saying(texts.needsDashes)],
  [/must specify at least one command/, saying(texts.needsCommand)],
  [/Unexpected args: \[\S+\.yaml/, saying(texts.needsFileOption)],
  [
    /'(\S+)' already has a value/,
    ([word = ''], { wanted }) => ({
      sentence: texts.hasLabel({ word }),
      detail: mentions(wanted.join(' '), 'label') ? texts.overwrite() : undefined,
    }),
  ],
  [
    /invalid label value: "([^="]+)=[^"]*-"/,
    ([key = '']) => ({ sentence: texts.labelRemoval({ key }) }),
  ],
  [/at least one label update is required/, saying(texts.labelForm)],
  [
    /yaml: line (\d+):/,
    ([line = '']) => ({ sentence: texts.notYaml({ line }), detail: texts.notYamlDetail() }),
  ],
  [/(?:unknown field|error: field) "(\S+?)"/, unknownField],
  [/(apiVersion|kind) not set/, saying(texts.needsField)],
  [
    /(?:resource (name) may not be empty|(?:^|\s)(\S+): Required value)/,
    ([name, path]) => ({ sentence: texts.needsField({ word: name ?? path ?? '' }) }),
  ],
  [/cannot unmarshal (\w+ )?into Go struct field (\S+)(?: of type (\S+))?/, wrongShape],
  [
    /no matches for kind "(\S+)" in version "(\S+)"/,
    ([word = '', version = ''], context) =>
      unknown(() => texts.noVersion({ word, version }))([word], context),
  ],
  [
    /(\S+): (?:Forbidden: (?:pod )?updates|Invalid value: .*(?:is immutable|cannot change))/,
    saying(texts.fixed, texts.fixedDetail()),
  ],
  [/`selector` does not match template `labels`/, saying(texts.selectorMismatch)],
  [/must be less than or equal to \w+ limit/, saying(texts.requestOverLimit, texts.requestRole())],
  [/unable to parse requirement/, saying(texts.badSelector)],
  [/(\S+): Unsupported value: "(.*?)": supported values: (.*)/, unsupported],
  [/ patch: Invalid value/, saying(texts.badPatch)],
  [/(\w+): Forbidden: may not be used when/, saying(texts.notAllowed)],
  [
    /(\S+): Invalid value: [^:\n]*: ([^`\n]{1,120})$/m,
    ([word = '', reason = '']) => ({
      sentence: texts.invalid({ word }),
      detail: texts.serverReason({ reason }),
    }),
  ],
  [
    /(\S+): (?:Invalid|Unsupported|Duplicate) value|(\S+): Not found: /,
    ([path, other]) => ({ sentence: texts.invalid({ word: path ?? other ?? '' }) }),
  ],
  [
    /User "(\S+)" cannot (\w+) resource "(\S+)"/,
    ([user = '', verb = '', word = '']) => ({
      sentence: texts.forbidden({ user, verb, word }),
      isSymptom: true,
    }),
  ],
  [
    /connection to the server .* was refused|Unable to connect to the server/,
    saying(texts.noServer),
  ],
];

/** Commands that fail because of what they try to do, whatever the error says. */
const impossibleCommands: readonly (readonly [RegExp, Sentence])[] = [
  [/^kubectl create pod\b/, texts.createPod()],
  [/^kubectl set image [^=]*:[^=]*$/, texts.imageForm()],
  [/^kubectl scale (service|daemonset|job|cronjob) /, texts.notScalable()],
];

/** Keyed by the type names that the manifest checker reports. */
const typeHints: Readonly<Record<string, Sentence>> = {
  integer: texts.needsInteger(),
  boolean: texts.needsBoolean(),
  quantity: texts.needsQuantity(),
};

function describeIndent({ line, key, shift, under }: WrongIndent): Remark {
  const move = (shift > 0 ? texts.moveRight : texts.moveLeft)({ count: Math.abs(shift) });
  return {
    sentence: texts.indent({ word: key, line }),
    detail: under === undefined ? move : texts.lineUp({ ...under }),
  };
}

/**
 * Finds a typing mistake: an unfilled gap, a phone's smart dash, a stray space, or a misspelled
 * word.
 */
function findSlip(line: string, { wanted }: FailureContext): Remark | undefined {
  if (/\.\.\.(\s|$)/.test(line)) return { sentence: texts.blank() };

  const [sign] = /[—–“”‘’]/.exec(line) ?? [];
  if (sign !== undefined) return { sentence: texts.typographic({ word: sign }) };

  const spaces = compareWithout(/\s/g, line, wanted);
  if (spaces !== undefined) return { sentence: texts.spaces(spaces) };

  const signs = compareWithout(/[\s:;,.=-]/g, line, wanted);
  if (signs !== undefined) return { sentence: texts.typo(signs) };

  const ordered = findReordered(line, wanted);
  if (ordered !== undefined) return { sentence: texts.order({ line: ordered }) };

  const { extra = [], missing = [] } = compareWords(line, wanted) ?? {};
  const [word = '', meant = ''] = [extra[0], missing[0]];
  return isSlipOf(word, meant) ? { sentence: texts.typo({ word, meant }) } : undefined;
}

/**
 * Detects that the learner ran a command on the laptop that the step runs in a pod or on a machine.
 */
export function describePlace(
  line: string,
  { wanted }: Pick<FailureContext, 'wanted'>,
): Remark | undefined {
  const [program] = wordsOf(line);
  const isRunThrough = (prefix: RegExp) =>
    wanted.some((each) => prefix.test(each) && wordsOf(each.replace(prefix, ''))[0] === program);
  const runsHere = program === 'kubectl' || wanted.some((each) => wordsOf(each)[0] === program);
  if (runsHere) return undefined;
  if (isRunThrough(/^kubectl exec .*? -- /))
    return { sentence: texts.notInPod(), detail: texts.throughExec() };
  if (isRunThrough(/^ssh \S+ /)) return { sentence: texts.notOnNode(), detail: texts.throughSsh() };
  return undefined;
}

/** Detects that the line is only the start or end of a command in the step's text. */
export function describePart(
  line: string,
  { wanted, visible }: Pick<FailureContext, 'wanted' | 'visible'>,
): Remark | undefined {
  const shown = wanted.filter((each) => visible.includes(each));
  const whole = findWhole(line, shown);
  if (whole === undefined) return undefined;
  return { sentence: texts.part(), detail: texts.oneLine({ line: whole }) };
}

/**
 * The remark for a command that failed. Undefined if it succeeded, or if its exit code is just a
 * result, as with `grep` or `kubectl auth can-i`.
 */
export function readFailure(turn: LearnerCommand, context: FailureContext): Remark | undefined {
  const { command, output, exitCode = 0, wrongIndent, wrongType, unknownField: field } = turn;
  const isInterrupted = exitCode > 128;
  if (command.do !== 'run' || exitCode === 0 || isInterrupted) return undefined;
  if (wrongIndent !== undefined) return describeIndent(wrongIndent);

  const impossible = impossibleCommands.find(([form]) => form.test(normalize(command.line)));
  if (impossible !== undefined) return { sentence: impossible[1] };
  if (/kustomization\.yaml"|"Kustomization"/.test(output) && / -f /.test(command.line))
    return { sentence: texts.needsKustomize() };

  const slip = findSlip(command.line, context);
  if (slip !== undefined) return slip;

  const place = command.machine === 'laptop' ? describePlace(command.line, context) : undefined;
  if (place !== undefined) return place;

  // A learner who only forgot `kubectl` is better served by the sentence about that.
  const isVerb = subcommands.test(wordsOf(command.line)[0] ?? '');
  const part = isVerb ? undefined : describePart(command.line, context);
  if (part !== undefined) return part;

  const detail = wrongType && typeHints[wrongType.type];
  if (wrongType !== undefined && detail !== undefined)
    return { sentence: texts.wrongShape({ word: lastOf(wrongType.field) }), detail };
  for (const [pattern, read] of readers) {
    const match = pattern.exec(output);
    if (match !== null) return read(match.slice(1), { ...context, line: command.line, field });
  }

  return undefined;
}

/** The words in these texts, plus the kubectl words that every learner uses. */
export function vocabularyOf(sources: readonly string[]): ReadonlySet<string> {
  const usual = 'kubectl get describe logs apply create delete pods deployment service nodes';
  return new Set(wordsOf([usual, ...sources].join(' ')));
}
