// Tests that the checker reports how it tested, what it expected and what it saw, in both languages.
import { expect, it } from 'vitest';
import type { CheckBody } from '#scene/judge/goals/goal.ts';
import { formatText } from '#text/formats.ts';
import { describeTry, splitOutput } from './trial-feedback.ts';
import { parseLesson } from './parse-lesson.ts';
import { filesOf } from './testing/folders.ts';

type Try = CheckBody & { readonly word: 'try' };

const tryOf = (script: string, fields: Partial<Try> = {}): Try => ({
  word: 'try',
  script,
  limitMs: 1000,
  exit: { op: '=', value: 0 },
  has: [],
  lacks: [],
  is: undefined,
  visitors: undefined,
  ...fields,
});

function say(body: Try, value: string, language = 'en'): string {
  return describeTry(body, { kind: 'output', value, isLate: false })
    .map(({ text, params }) => formatText(text!, params, language))
    .join(' ');
}

it('says how it tested, and nothing about its own preparations', () => {
  const script = `kubectl patch configmap mode -p '{"data":{"MODE":"winter"}}'
    kubectl delete pods --all; kubectl exec deploy/shop -- printenv MODE`;
  const body = tryOf(script, { is: 'winter' });
  expect(say(body, 'summer')).toBe('Tested from inside a pod. Expected `winter`. Actual output:');
  expect(say(body, 'summer', 'ko')).toBe(
    '파드 안에서 확인했어요. 결과에 `winter`가 나와야 해요. 실제 결과:',
  );
});

it("doesn't quote the response that it gave a Deployment", () => {
  const script = 'kubectl set env deployment/shop ECHO_TEXT="this is shop"\ncurl shop';
  expect(say(tryOf(script, { is: 'this is shop' }), 'hello')).toBe(
    "Tested with a request. Expected a response from the Deployment's own pods. Actual output:",
  );
});

it.each([
  [{ has: ['a', 'b'] }, 'a', 'Expected `b`. Actual output:'],
  [{ has: ['a'], lacks: ['c'] }, 'c', 'The output must not contain `c`. Actual output:'],
  [{ is: '' }, 'a', 'Expected no output. Actual output:'],
  [{ is: 'endpoints:' }, 'endpoints: a', 'Expected `endpoints` to be empty. Actual output:'],
  [{}, '', 'That check failed. There was no output.'],
  [{ exit: { op: '=', value: 28 } }, 'a', 'Expected it to fail. Actual output:'],
] as const)('names the expectation of %j that "%s" has missed', (fields, output, sentences) => {
  expect(say(tryOf('curl web', fields), output)).toBe(`Tested with a request. ${sentences}`);
});

it('does not claim a request that the script never reached', () => {
  const body = tryOf('kubectl get service web; curl web');
  expect(say(body, 'Error from server (NotFound): …')).toMatch(/^Tested with kubectl\./);
});

it('takes a told text out of the output, but only one that the script can tell', () => {
  const body = tryOf('test -f a || { tell no-file; exit 1; }');
  expect(splitOutput(body, '[[no-file]]\n[[seen]]')).toEqual({
    told: ['no-file'],
    printed: '[[seen]]',
  });
  expect(say(body, '[[no-file]]')).toBe('Tested with kubectl.');
  expect(say(body, '[[no-file]]\nls: no')).toBe('Tested with kubectl. Actual output:');
});

it('refuses a lesson that lacks a told text in one language', () => {
  const files = filesOf('statefulset');
  const korean = files['ko.md']?.replace(/^- old-claim: .*\n/m, '') ?? '';
  expect(parseLesson({ ...files, 'ko.md': korean }).problems).toMatchObject([
    { file: 'ko.md', message: expect.stringContaining('old-claim') as string },
  ]);
});

it('says that a role grants too much, and lists what', () => {
  const body = parseLesson(filesOf('forbidden')).value?.steps[0]?.checks[1]?.body as Try;
  const output = 'jobs.batch      []      []      [get list watch]';

  expect(say(body, output)).toMatch(/^That grants too much/);
  expect(splitOutput(body, output).printed).toBe('jobs.batch: get list watch');
});
