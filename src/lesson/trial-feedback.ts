// Describes a failed goal check: how the checker tested it, what it expected and what it saw.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { CheckBody } from '#scene/judge/goals/goal.ts';
import type { CurrentValue } from '#scene/judge/goals/measure.ts';

const texts = defineTexts('judge', {
  request: 'Tested with a request.',
  lookup: 'Tested with a DNS lookup.',
  permission: 'Tested with a permission check.',
  inside: 'Tested from inside a pod.',
  log: 'Tested by reading a log.',
  node: 'Tested on a node.',
  api: 'Tested with kubectl.',
  expected: 'Expected `{{text}}`.',
  expectedEmpty: 'Expected `{{field}}` to be empty.',
  expectedOwn: "Expected a response from the Deployment's own pods.",
  expectedNo: 'The output must not contain `{{text}}`.',
  expectedNothing: 'Expected no output.',
  expectedSuccess: 'That check failed.',
  expectedFailure: 'Expected it to fail.',
  tooManyPermissions: 'That grants too much. These permissions aren’t needed:',
  expectedNoMatch: 'This search must find nothing.',
  saw: 'Actual output:',
  sawNothing: 'There was no output.',
  late: 'It timed out.',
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
  const { told, printed } = splitOutput(body, value);
  // If the script reports what is wrong, there is no need to compare outputs.
  if (told.length === 0) said.push(describeExpected(body, value));
  if (isLate) said.push(texts.late());

  if (printed.trim() !== '') said.push(texts.saw());
  else if (told.length === 0) said.push(texts.sawNothing());
  return said;
}
