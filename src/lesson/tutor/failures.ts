// Explains in plain language why a command failed. The sentences state only what the error and the
// cluster prove. Any guess at what the learner meant is a candidate fix, to be tested first.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { Records } from '#scene/goals/measure.ts';
import { shortMachine, shortPod } from '#scene/history/names.ts';
import type { LearnerCommand, UnknownField, WrongIndent } from '#session/protocol.ts';
import { editFix, recreateFix, retypeFix, runFix, slipFixes, spellingFixes } from './fixes.ts';
import type { Fix, Remark } from './remark.ts';
import {
  compareWords,
  findWhole,
  isSameWord,
  mentions,
  namespaceOf,
  normalize,
  replaceWord,
  wordsOf,
} from './words.ts';

export const failureTexts = defineTexts('tutor', {
  failed: { en: 'That command failed.', ko: '명령이 실패했어요.' },
  part: { en: 'That’s only part of the command.', ko: '명령의 일부만 입력했어요.' },
  blank: {
    en: '`...` is a blank. Replace it with the missing text.',
    ko: '`...` 부분은 빈칸이에요. 알맞은 내용으로 바꿔 입력하세요.',
  },
  typographic: {
    en: 'The command contains `{{word}}`, which isn’t a plain hyphen or a straight quote.',
    ko: '`{{word}}` 기호가 들어 있어요. 일반 하이픈이나 곧은 따옴표가 아니에요.',
  },
  prompt: {
    en: 'The `$` is the shell prompt, not part of the command.',
    ko: '`$` 기호는 명령의 일부가 아니라 셸 프롬프트예요.',
  },
  keyboard: {
    en: 'Your keyboard is set to Korean. Switch to English to type commands.',
    ko: '한글로 입력됐어요. 한/영 키를 눌러 영문으로 바꾼 뒤 다시 입력하세요.',
  },
  letter: {
    en: '`-{{digit}}` has a digit where a letter belongs.',
    ko: '`-{{digit}}`에는 영문자가 아니라 숫자가 들어 있어요.',
  },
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
    en: '`{{word}}` is a kubectl subcommand, not a program.',
    ko: '`{{word}}` 명령은 프로그램이 아니라 kubectl의 하위 명령이에요.',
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
    en: 'The resource type goes before the name.',
    ko: '리소스 타입을 먼저 쓰고 이름을 써요.',
  },
  noObject: {
    en: 'There is no {{kind}} `{{word}}`.',
    ko: '이름이 `{{word}}`인 {{kind, kind, 은}} 없어요.',
  },
  nameOnly: {
    en: '`{{word}}` was read as a name, not as a resource type.',
    ko: '`{{word}}` 부분이 리소스 타입이 아니라 이름으로 읽혔어요.',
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
  podNames: {
    en: 'Its pods have longer names, which `kubectl get pods` lists.',
    ko: '파드의 이름은 더 길어요. `kubectl get pods` 명령으로 확인하세요.',
  },
  isNamespace: { en: '`{{word}}` is a namespace.', ko: '`{{word}}` 값은 네임스페이스 이름이에요.' },
  byLabel: {
    en: '`{{label}}` is a label, not a name.',
    ko: '`{{label}}` 값은 이름이 아니라 레이블이에요.',
  },
  createPod: {
    en: '`kubectl create` has no `pod` subcommand. `kubectl run` starts a single pod.',
    ko: '`kubectl create`에는 `pod` 하위 명령이 없어요. 파드 하나는 `kubectl run`으로 만들어요.',
  },
  imageForm: {
    en: 'Write the last argument as `container=image`, since a pod can have several containers.',
    ko: '파드에는 컨테이너가 여럿일 수 있으니 마지막 인자는 `컨테이너=이미지` 형태로 쓰세요.',
  },
  ruleForm: {
    en: 'Write the rule as `host/path=service:port`. It needs the slash and the port.',
    ko: '규칙은 `호스트/경로=서비스:포트` 형태로 쓰세요. 슬래시와 포트가 모두 필요해요.',
  },
  notScalable: {
    en: 'This kind of object has no replica count, so it can’t be scaled.',
    ko: '이 종류의 오브젝트에는 레플리카 수가 없어서 스케일할 수 없어요.',
  },
  needsKustomize: {
    en: 'A kustomization isn’t a manifest, so `-f` can’t apply it.',
    ko: 'kustomization 파일은 매니페스트가 아니라서 `-f` 옵션으로 적용할 수 없어요.',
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
  otherName: {
    en: 'A second one needs a different name.',
    ko: '하나 더 만들려면 이름이 달라야 해요.',
  },
  changeExisting: {
    en: 'That command only creates new objects, and can’t change an existing one.',
    ko: '이 명령은 새 오브젝트만 만들고, 이미 있는 것은 바꾸지 못해요.',
  },
  noLocalImage: {
    en: 'There is no image `{{word}}` on this machine.',
    ko: '이 머신에는 `{{word}}` 이미지가 없어요.',
  },
  noTag: {
    en: 'The tag is missing, so docker looked for `{{word}}:latest`. `docker images` lists your images with their tags.',
    ko: '태그가 빠져서 docker가 `{{word}}:latest` 이미지를 찾았어요. 이미지와 태그는 `docker images`로 확인하세요.',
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
    en: '`kubectl exec` needs `--` between the pod name and the command.',
    ko: '`kubectl exec`에서는 파드 이름과 명령 사이에 대시 두 개가 필요해요: `--`',
  },
  needsCommand: {
    en: 'Add the command to run after `--`, on the same line.',
    ko: '파드 안에서 실행할 명령이 빠졌어요. 같은 줄의 `--` 뒤에 쓰세요.',
  },
  needsFileOption: {
    en: 'The file name needs `-f` before it.',
    ko: '파일 이름 앞에는 `-f` 옵션이 필요해요.',
  },
  hasLabel: {
    en: 'The `{{word}}` label already has a value.',
    ko: '`{{word}}` 레이블에는 이미 값이 있어요.',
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
    en: 'A label’s value can’t end with a minus sign.',
    ko: '레이블 값은 빼기 기호로 끝날 수 없어요.',
  },
  indent: {
    en: '`{{word}}` on line {{line}} has the wrong indentation.',
    ko: '{{line}}번째 줄 `{{word}}`의 들여쓰기가 틀렸어요.',
  },
  strayDash: {
    en: 'The dash on line {{line}} starts a new item in `{{list}}`, so `{{word}}` isn’t part of the item above it.',
    ko: '{{line}}번째 줄의 대시가 `{{list}}` 목록의 새 항목을 시작해서, `{{word}}` 필드가 위 항목에 속하지 않아요.',
  },
  lineUp: {
    en: 'Line it up under `{{key}}` on line {{line}}.',
    ko: '{{line}}번째 줄의 `{{key}}`에 맞춰 들여쓰세요.',
  },
  removeDash: {
    en: 'Remove the dash, and line it up under `{{key}}` on line {{line}}.',
    ko: '대시를 지우고 {{line}}번째 줄의 `{{key}}`에 맞춰 들여쓰세요.',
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
  sameName: {
    en: '`metadata.name` is `{{name}}`, so this manifest updates the existing object with that name.',
    ko: '`metadata.name` 값이 같아서, 이 매니페스트는 기존 `{{name}}` 오브젝트를 수정해요.',
  },
  rename: {
    en: 'Change `metadata.name` to `{{name}}`.',
    ko: '`metadata.name` 값을 이렇게 바꾸세요: `{{name}}`',
  },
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
  /** The learner is meant to find the solution alone, so a fix must not copy from it. */
  readonly isUnaided: boolean;
}

interface ReaderContext extends FailureContext {
  readonly turn: LearnerCommand;
  readonly line: string;
}

type Reader = (groups: readonly string[], context: ReaderContext) => Remark;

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

/** The error names a word that it doesn't know, which may be a misspelling. */
const unknown =
  (say: (params: { word: string }) => Sentence): Reader =>
  ([word = ''], { turn, vocabulary }) => ({
    sentence: say({ word }),
    candidates: spellingFixes(turn, word, vocabulary.has(word) ? [] : vocabulary),
  });

/** The typed line with one word replaced. */
const replacing = (line: string, word: string, other: string): readonly Fix[] => [
  retypeFix(line, replaceWord(line, word, other)),
];

/** A flag must come before a `--`, a pipe or a redirection. */
const withFlag = (line: string, flag: string): string =>
  line.replace(/(?= -- | [|>&<]|;|$)/, ` ${flag}`);

const inNamespace = (line: string, namespace: string): Fix =>
  retypeFix(line, withFlag(line.replace(/ (-n|--namespace)[ =]?[\w-]+/, ''), `-n ${namespace}`));

/** The pod or node that the picture shows under this shortened name. */
function findFullName(word: string, view: Records, kind: string): string | undefined {
  const isShownAs = (name: string) =>
    kind === 'Node'
      ? shortMachine(name) === word
      : shortPod(name) !== name && `-${shortPod(name)}`.endsWith(`-${word}`);

  return knownNames(view).find(
    (each) => each.kind === kind && each.name !== word && isShownAs(each.name),
  )?.name;
}

const notFound: Reader = ([resource = '', word = ''], context) => {
  const { line } = context;
  const elementIds = knownNames(context);
  const ofKind = elementIds.filter((each) => each.resource === resource);
  const kind = ofKind[0]?.kind ?? resource.replace(/s$/, '');
  const namespace = ofKind.find(({ name }) => name === word)?.namespace;
  const searched = namespaceOf(line);
  if (namespace !== undefined && namespace !== '' && namespace !== searched)
    return {
      sentence: texts.elsewhere({ kind, word, namespace, searched }),
      detail: texts.chooseNamespace(),
      candidates: [inNamespace(line, namespace)],
    };

  const namesakes = elementIds.filter((each) => each.name === word && each.namespace === searched);
  const lines = normalize(context.wanted.join(' '));
  const needed = namesakes.find((each) => mentions(lines, each.kind));
  if (needed !== undefined) {
    const reference = `${needed.kind.toLowerCase()}/${word}`;
    const typedType = new RegExp(`(?<= )(${resource}|${kind}|po)[ /]`, 'i');
    return {
      sentence: texts.otherKind({ word, kind, other: needed.kind }),
      candidates: [retypeFix(line, replaceWord(line.replace(typedType, ''), word, reference))],
    };
  }

  const sentence = texts.noObject({ kind, word });
  if (elementIds.some((each) => each.namespace === word) && word !== searched)
    return {
      sentence,
      detail: texts.isNamespace({ word }),
      candidates: replacing(line, word, `-n ${word}`),
    };

  const label = ofKind
    .flatMap((each) => Object.entries('labels' in each ? each.labels : {}))
    .find(([key, value]) => word === value || word === `${key}=${value}`)
    ?.join('=');
  if (label !== undefined && (word === label || mentions(lines, '-l')))
    return {
      sentence,
      detail: texts.byLabel({ label }),
      candidates: replacing(line, word, `-l ${label}`),
    };

  const other = namesakes.find((each) => 'wantedPods' in each && each.wantedPods !== undefined);
  if (other !== undefined && kind === 'Pod')
    return {
      sentence: texts.otherKind({ word, kind, other: other.kind }),
      detail: texts.podNames(),
    };
  if (isSameWord(word, resource))
    return {
      sentence,
      detail: texts.nameOnly({ word }),
      candidates: [retypeFix(line, line.replace(` ${word} `, ' '))],
    };

  const name = findFullName(word, context, kind);
  if (name !== undefined)
    return { sentence, detail: texts.fullName({ name }), candidates: replacing(line, word, name) };

  const names = ofKind.map((each) => each.name);
  return { sentence, candidates: spellingFixes(context.turn, word, names) };
};

function deleteLine(resource: string, name: string, typed: string): string {
  const namespace = namespaceOf(typed);
  return `kubectl delete ${resource} ${name}${namespace === 'default' ? '' : ` -n ${namespace}`}`;
}

/** Gives the manifest's object the new name that the step's text asks for. */
function renameFixes(name: string, context: ReaderContext): readonly Fix[] {
  const { turn, visible, wanted } = context;
  const taken = knownNames(context).map((each) => each.name);
  const asked = [...visible.matchAll(/(?:named|called) +`([\w-]+)`/g)]
    .map(([, each = '']) => each)
    .filter((each) => !taken.includes(each) && mentions(wanted.join(' '), each));
  const ownName = new RegExp(`(?<=^metadata:\\n(?: .*\\n)*? +name: )${name}$`, 'm');

  return asked.flatMap((each) =>
    editFix(turn, turn.manifest?.replace(ownName, each) ?? '', texts.rename({ name: each })),
  );
}

/** Suggest deleting only what the learner created in this step. */
const exists: Reader = ([resource = '', word = ''], context) => {
  const { printed, wanted, line } = context;
  const sentence = texts.exists({ word });
  const isOwn = ['created', 'exposed'].some((done) => printed.includes(`/${word} ${done}`));
  if (isOwn)
    return {
      sentence,
      candidates: [recreateFix(line, deleteLine(resource, word, line), 'success')],
    };

  const isSubject = mentions(wanted.join(' '), word);
  return {
    sentence,
    detail: isSubject ? texts.changeExisting() : texts.otherName(),
    candidates: renameFixes(word, context),
  };
};

/** Deleting an object removes this error, but is good advice only if it also meets a goal. */
const immutable: Reader = ([word = ''], context) => {
  const { turn, line } = context;
  const sentence = texts.fixed({ word });
  const [, kind, name] = /(\w+)(?:\.\S+)? "(\S+)" is invalid/.exec(turn.output) ?? [];
  if (kind === undefined || name === undefined) return { sentence };

  const renames = renameFixes(name, context);
  if (renames.length > 0)
    return { sentence, detail: texts.sameName({ name }), candidates: renames };

  const deletion = deleteLine(kind.toLowerCase(), name, line);
  return { sentence, candidates: [recreateFix(line, deletion, 'progress')] };
};

const noFile: Reader = ([word = ''], context) =>
  context.wanted.some((line) => line.endsWith(`> ${word}`))
    ? { sentence: texts.noFile({ word }), detail: texts.noFileYet() }
    : unknown(texts.noFile)([word], context);

const noHost: Reader = ([word = ''], context) => {
  const elementIds = knownNames(context);
  const sentence = texts.noHost({ word });
  const name = findFullName(word, context, 'Node');
  if (name !== undefined)
    return {
      sentence,
      detail: texts.fullName({ name }),
      candidates: replacing(context.line, word, name),
    };

  const isService = elementIds.some(
    ({ kind, name }) => kind === 'Service' && name === word.split('.')[0],
  );
  if (isService && !context.line.includes('kubectl'))
    return { sentence, detail: texts.insideOnly() };

  const remark = unknown(texts.noHost)([word], context);
  return { ...remark, isSymptom: remark.candidates?.length === 0 };
};

const unsupported: Reader = ([path = '', word = '', supported = ''], { turn }) => ({
  sentence: texts.invalid({ word: path }),
  candidates: spellingFixes(turn, word, wordsOf(supported)),
});

const noKind: Reader = ([word = ''], context) => {
  const kinds = knownNames(context).flatMap((each) =>
    each.name === word ? each.kind.toLowerCase() : [],
  );
  const kind = kinds.find((each) => mentions(context.wanted.join(' '), each)) ?? kinds[0];
  if (kind === undefined) return unknown(texts.noKind)([word], context);
  return {
    sentence: texts.noKind({ word }),
    detail: texts.kindFirst(),
    candidates: replacing(context.line, word, `${kind} ${word}`),
  };
};

const noProgram: Reader = ([word = ''], context) =>
  subcommands.test(word)
    ? {
        sentence: texts.needsKubectl({ word }),
        candidates: replacing(context.line, word, `kubectl ${word}`),
      }
    : unknown(texts.noProgram)([word], context);

const noField = (word: string, parent: string): Sentence =>
  parent === '' ? texts.noField({ word }) : texts.noFieldIn({ word, parent: lastOf(parent) });

/** A longer list is harder to read than `kubectl explain`. */
const maxListedFields = 6;

function describeField(field: UnknownField, turn: LearnerCommand): Remark {
  const { name: word, parent, validNames, home } = field;
  if (home !== undefined) return { sentence: texts.wrongPlace({ word, home }) };

  const names = validNames.map((each) => `\`${each}\``).join(', ');
  const isListed = parent !== '' && validNames.length <= maxListedFields;
  return {
    sentence: noField(word, parent),
    detail: isListed ? texts.validFields({ names }) : undefined,
    candidates: spellingFixes(turn, word, validNames),
  };
}

/** Without a manifest, as after `kubectl explain` or `edit`, only the error is known. */
const unknownField: Reader = ([path = ''], context) => {
  const word = lastOf(path);
  const { turn } = context;
  if (turn.unknownField?.name === word) return describeField(turn.unknownField, turn);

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

/** Like `saying`, for a mistake that `correct` may remove from the line. */
const correcting =
  (say: (params: { word: string }) => Sentence, correct: (line: string) => string): Reader =>
  ([word = ''], { line }) => ({
    sentence: say({ word }),
    candidates: [retypeFix(line, correct(line))],
  });

/** docker's error leaves out the tag, which is usually the mistake. */
const readMissingImage: Reader = ([word = ''], { line }) => {
  const tagged = line.split(/[\s;'"]+/).findLast((each) => each.includes(`${word}:`));
  return { sentence: tagged ? texts.noLocalImage({ word: tagged }) : texts.noTag({ word }) };
};

/** The first pattern that matches the output wins. */
const readers: readonly (readonly [RegExp, Reader])[] = [
  [/\$: command not found/, correcting(texts.prompt, (line) => line.replace(/^\s*\$ /, ''))],
  [/\p{Script=Hangul}\S*: command not found/u, saying(texts.keyboard)],
  [/(\S+): command not found/, noProgram],
  [/exec: "(\S+)": executable file not found/, unknown(texts.noProgram)],
  [/unknown command "([^\s"]+)/, unknown(texts.noCommand)],
  [
    /unknown shorthand flag: '([01])'/,
    ([digit = ''], { line }) => ({
      sentence: texts.letter({ digit }),
      candidates: replacing(line, `-${digit}`, digit === '0' ? '-o' : '-l'),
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
  [/does not exist locally with the tag: (\S+)/, readMissingImage],
  [
    /container "(\S+)" in pod "\S+" is waiting to start/,
    saying(texts.notStarted, texts.readEvents()),
  ],
  [/Could not resolve host(?:name|:) ([\w.-]+)/, noHost],
  [
    /Failed to connect to (\S+) port (\d+)/,
    ([word = '', port = '']) => ({ sentence: texts.noAnswer({ word, port }), isSymptom: true }),
  ],
  [
    /Use exec \[POD] -- /,
    correcting(texts.needsDashes, (line) => line.replace(/ exec \S+/, '$& --')),
  ],
  [/must specify at least one command/, saying(texts.needsCommand)],
  [
    /Unexpected args: \[\S+\.yaml/,
    correcting(texts.needsFileOption, (line) => line.replace(/\S+\.yaml/, '-f $&')),
  ],
  [
    /'(\S+)' already has a value/,
    ([word = ''], { line }) => ({
      sentence: texts.hasLabel({ word }),
      candidates: [runFix(withFlag(line, '--overwrite'), 'progress')],
    }),
  ],
  [
    /invalid label value: "[^="]+=[^"]*-"/,
    correcting(texts.labelRemoval, (line) => line.replace(/=\S*-(?= |$)/, '-')),
  ],
  [/should be in format host\/path=/, saying(texts.ruleForm)],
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
    /no (?:matches for )?kind "(\S+)" (?:in|is registered for) version "(\S+)"/,
    ([word = '', version = ''], context) =>
      unknown(() => texts.noVersion({ word, version }))([word], context),
  ],
  [
    /(\S+): (?:Forbidden: (?:pod )?updates|Invalid value: .*(?:is immutable|cannot change))/,
    immutable,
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

function describeIndent(wrong: WrongIndent, turn: LearnerCommand): Remark {
  const { line, key: word, shift, under, corrected, splitsList: list } = wrong;
  const lines = turn.manifest?.split('\n') ?? [];
  const text = lines.map((each, at) => (at === line - 1 ? corrected : each)).join('\n');
  if (list !== undefined)
    return {
      sentence: texts.strayDash({ word, line, list }),
      candidates: under && editFix(turn, text, texts.removeDash({ ...under })),
    };

  const move = (shift > 0 ? texts.moveRight : texts.moveLeft)({ count: Math.abs(shift) });
  return {
    sentence: texts.indent({ word, line }),
    candidates: editFix(turn, text, under === undefined ? move : texts.lineUp({ ...under })),
  };
}

/** Finds an unfilled gap, or a phone's smart dashes and quotes. */
function describeCharacters(line: string): Remark | undefined {
  if (/\.\.\.(\s|$)/.test(line)) return { sentence: texts.blank() };

  const [sign] = /[—–“”‘’]/.exec(line) ?? [];
  if (sign === undefined) return undefined;

  const plain = line.replaceAll(/[—–]/g, '--').replaceAll(/[“”]/g, '"').replaceAll(/[‘’]/g, "'");
  return { sentence: texts.typographic({ word: sign }), candidates: [retypeFix(line, plain)] };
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
  return { sentence: texts.part(), candidates: [runFix(whole, 'success')] };
}

/** What the command and its error show, with the candidate fixes that are specific to that. */
function readError(context: ReaderContext): Remark | undefined {
  const { turn, line } = context;
  const { command, output, wrongIndent, wrongType } = turn;
  if (wrongIndent !== undefined) return describeIndent(wrongIndent, turn);

  const impossible = impossibleCommands.find(([form]) => form.test(normalize(line)));
  if (impossible !== undefined) return { sentence: impossible[1] };
  if (/kustomization\.yaml"|"Kustomization"/.test(output) && / -f /.test(line)) {
    const withDirectory = line.replace(' -f ', ' -k ').replace('/kustomization.yaml', '');
    return { sentence: texts.needsKustomize(), candidates: [retypeFix(line, withDirectory)] };
  }

  const isOnLaptop = command.do === 'run' && command.machine === 'laptop';
  // A learner who only forgot `kubectl` is better served by the sentence about that.
  const isVerb = subcommands.test(wordsOf(line)[0] ?? '');
  const inLine =
    describeCharacters(line) ??
    (isOnLaptop ? describePlace(line, context) : undefined) ??
    (isVerb ? undefined : describePart(line, context));
  if (inLine !== undefined) return inLine;

  const lacksNodeUnit = /Unit (kubelet|containerd)\.service (not|could not be) found/.test(output);
  if (isOnLaptop && lacksNodeUnit && !/\bssh /.test(line))
    return { sentence: texts.notOnNode(), detail: texts.throughSsh() };

  const detail = wrongType && typeHints[wrongType.type];
  if (wrongType !== undefined && detail !== undefined)
    return { sentence: texts.wrongShape({ word: lastOf(wrongType.field) }), detail };

  for (const [pattern, read] of readers) {
    const match = pattern.exec(output);
    if (match !== null) return read(match.slice(1), context);
  }

  return undefined;
}

/**
 * The remark for a command that failed. Undefined if it succeeded, or if its exit code is just a
 * result, as with `grep` or `kubectl auth can-i`.
 */
export function readFailure(turn: LearnerCommand, context: FailureContext): Remark | undefined {
  const { command, exitCode = 0 } = turn;
  const isInterrupted = exitCode > 128;
  if (command.do !== 'run' || exitCode === 0 || isInterrupted) return undefined;

  const { line } = command;
  const remark = readError({ ...context, turn, line });
  const slips = slipFixes(line, context.wanted);
  if (remark === undefined && slips.length === 0) return undefined;

  const mayCopy = !context.isUnaided && !line.includes('\n');
  const nearest = mayCopy ? compareWords(line, context.wanted)?.nearest : undefined;
  const fromSolution = nearest === undefined ? [] : [retypeFix(line, nearest)];
  const candidates = [...slips, ...(remark?.candidates ?? []), ...fromSolution];
  return {
    sentence: remark?.sentence ?? texts.failed(),
    detail: remark?.detail,
    isSymptom: remark?.isSymptom === true && slips.length === 0,
    candidates: candidates.filter((fix) => fix.line !== line || fix.file !== undefined),
  };
}

/** The words in these texts, plus the kubectl words that every learner uses. */
export function vocabularyOf(sources: readonly string[]): ReadonlySet<string> {
  const usual = 'kubectl get describe logs apply create delete pods deployment service nodes';
  return new Set(wordsOf([usual, ...sources].join(' ')));
}
