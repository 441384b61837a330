// Describes a failed goal check: how the checker tested it, what it expected and what it saw.
import { defineTexts, type Sentence } from '#actions/text.ts';
import type { CheckBody } from '#scene/goals/goal.ts';
import type { CurrentValue } from '#scene/goals/measure.ts';

const texts = defineTexts('judge', {
  request: { en: 'Tested with a request.', ko: '요청을 보내서 확인했어요.' },
  lookup: { en: 'Tested with a DNS lookup.', ko: 'DNS 조회로 확인했어요.' },
  permission: {
    en: 'Tested with a permission check.',
    ko: '권한을 조회해서 확인했어요.',
  },
  inside: { en: 'Tested from inside a pod.', ko: '파드 안에서 확인했어요.' },
  log: { en: 'Tested by reading a log.', ko: '로그를 읽어서 확인했어요.' },
  node: { en: 'Tested on a node.', ko: '노드에 접속해서 확인했어요.' },
  api: { en: 'Tested with kubectl.', ko: 'kubectl로 확인했어요.' },
  expected: { en: 'Expected `{{text}}`.', ko: '기대한 결과: `{{text}}`' },
  expectedEmpty: {
    en: 'Expected `{{field}}` to be empty.',
    ko: '`{{field}}` 값이 비어 있어야 했어요.',
  },
  expectedOwn: {
    en: "Expected a response from the Deployment's own pods.",
    ko: '해당 디플로이먼트의 파드가 응답해야 했어요.',
  },
  expectedNo: {
    en: 'The output must not contain `{{text}}`.',
    ko: '나오면 안 되는 결과: `{{text}}`',
  },
  expectedNothing: { en: 'Expected no output.', ko: '아무것도 출력되지 않아야 했어요.' },
  expectedSuccess: { en: 'That check failed.', ko: '이 검사를 통과하지 못했어요.' },
  expectedFailure: { en: 'Expected it to fail.', ko: '실패해야 했어요.' },
  tooManyPermissions: {
    en: 'That grants too much. These permissions aren’t needed:',
    ko: '권한을 너무 많이 줬어요. 다음 권한은 필요하지 않아요.',
  },
  expectedNoMatch: { en: 'This search must find nothing.', ko: '검색 결과가 없어야 했어요.' },
  saw: { en: 'Actual output:', ko: '실제 결과:' },
  sawNothing: { en: 'There was no output.', ko: '아무것도 출력되지 않았어요.' },
  late: { en: 'It timed out.', ko: '제시간에 끝나지 않았어요.' },
});

/**
 * How a goal's shell script inspects the cluster. The first matching pattern wins. `blocked`, `from`
 * and `tell` are the shell functions that docs/writing-lessons.md describes.
 */
const methods = [
  [/\b(curl|wget|blocked) /, texts.request],
  [/\b(nslookup|getent|dig) /, texts.lookup],
  [/auth can-i|--as[= ]/, texts.permission],
  [/kubectl exec|\bfrom \S+ \S+=/, texts.inside],
  [/kubectl logs/, texts.log],
  [/\bssh /, texts.node],
] as const;

function describeExpected(body: CheckBody & { word: 'try' }, output: string) {
  const { is, has, lacks, exit, script } = body;
  // A script gives a Deployment a new response to recognize it. The learner has never seen that text.
  if (/set env .*ECHO_TEXT=/.test(script)) return texts.expectedOwn();
  // A script labels a list that should be empty, as in `endpoints:`.
  if (is !== undefined && /^\w+:$/.test(is)) return texts.expectedEmpty({ field: is.slice(0, -1) });
  if (is !== undefined) return is === '' ? texts.expectedNothing() : texts.expected({ text: is });

  const unwanted = lacks.find((text) => output.includes(text));
  if (unwanted !== undefined) return texts.expectedNo({ text: unwanted });

  const text = has.find((each) => !output.includes(each));
  if (text !== undefined) return texts.expected({ text });
  if (exit.value === 1 && /\bgrep /.test(script)) return texts.expectedNoMatch();
  return exit.op === '=' && exit.value === 0 ? texts.expectedSuccess() : texts.expectedFailure();
}

/** A row of `kubectl auth can-i --list`, with its resource and its verbs. */
const permissionRow = /^(\S+) +\[[^\]]*\] +\[[^\]]*\] +\[([^\]]*)\]$/m;

/** Such a script filters out the wanted permissions, and expects nothing to be left. */
const listsSurplusPermissions = ({ script, exit }: CheckBody & { word: 'try' }, output: string) =>
  exit.value === 1 && script.includes('can-i --list') && permissionRow.test(output);

/** The ids of the step's texts that a goal's script may show with `tell ID`. */
export function toldIdsOf(body: CheckBody): readonly string[] {
  return (body.word === 'try' && body.script.match(/(?<=(?:^|[|&;{]|then) *tell )[\w-]+/gm)) || [];
}

/**
 * Splits a script's output into the ids that it reported with `tell`, and the lines that programs
 * printed.
 */
export function splitOutput(body: CheckBody | undefined, output: string) {
  const ids = body === undefined ? [] : toldIdsOf(body);
  const idOf = (line: string) => ids.find((id) => line === `[[${id}]]`);
  const isTable = body?.word === 'try' && listsSurplusPermissions(body, output);
  const lines = output
    .split('\n')
    .map((line) => (isTable ? line.replace(permissionRow, '$1: $2') : line));

  return {
    told: [...new Set(lines.flatMap((line) => idOf(line) ?? []))],
    printed: lines.filter((line) => idOf(line) === undefined).join('\n'),
  };
}

/** The sentences shown before the script's output. */
export function describeTry(
  body: CheckBody & { readonly word: 'try' },
  { value, isLate }: CurrentValue & { readonly kind: 'output' },
): readonly Sentence[] {
  const { script } = body;
  if (listsSurplusPermissions(body, value)) return [texts.tooManyPermissions()];

  // If an object is missing, the script exits before sending its request or running its command in
  // a pod.
  const hasEndedEarly = /^Error from server \(NotFound\)/m.test(value);
  const method = hasEndedEarly ? undefined : methods.find(([pattern]) => pattern.test(script))?.[1];
  const said = [(method ?? texts.api)()];
  // If the script reports what is wrong, there is no need to compare outputs.
  if (splitOutput(body, value).told.length === 0) said.push(describeExpected(body, value));
  if (isLate) said.push(texts.late());
  return [...said, value === '' ? texts.sawNothing() : texts.saw()];
}
