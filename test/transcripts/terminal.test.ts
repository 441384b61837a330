// Our kubectl, typed into the terminal of a simulated cluster, prints what the real one printed on
// a real cluster.
import { expect, it } from 'vitest';
import { expectedOf, placeOf, transcriptsOf } from './transcript.ts';
import { typeTranscript } from './type-transcript.ts';

function expectRecordedAnswers(path: string, preset: 'conformance' | 'default'): void {
  const compared = typeTranscript(path, preset).answers.filter(
    ({ step }) => !step.directives.has('differs'),
  );
  expect(compared).not.toEqual([]);
  for (const { step, actual } of compared)
    expect.soft(actual, placeOf(path, step)).toBe(expectedOf(step));
}

it.each([...transcriptsOf('v1.36'), ...transcriptsOf('v1.34')])('%s', (path) =>
  expectRecordedAnswers(path, 'conformance'),
);

/** These show the recording's nodes, or pods that its runtime never ran. */
const needsRecordedNodes =
  /stuck-rollout|04-workloads|affinity-and-spread|constraints|06-nodes|rbac/;

it.each(transcriptsOf('v1.36').filter((path) => !needsRecordedNodes.test(path)))(
  '%s on the default cluster',
  (path) => expectRecordedAnswers(path, 'default'),
);
