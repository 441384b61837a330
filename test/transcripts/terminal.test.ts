// Our kubectl, typed into the terminal of a simulated cluster, prints what the real one printed on
// a real cluster.
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { expectedOf, placeOf, printDifference, transcriptsOf } from './transcript.ts';
import { typeTranscript } from './type-transcript.ts';

async function expectRecordedAnswers(path: string, preset: 'conformance' | 'default') {
  const { answers } = typeTranscript(path, preset, preset === 'default' ? 'stored' : undefined);
  expect(answers).not.toEqual([]);
  const differences: string[] = [];
  for (const { step, actual } of answers) {
    const why = step.directives.get('differs');
    if (why === undefined) {
      expect.soft(actual, placeOf(path, step)).toBe(expectedOf(step));
      continue;
    }
    if (!why.startsWith('chance'))
      expect.soft(actual, `${placeOf(path, step)} no longer differs`).not.toBe(expectedOf(step));
    differences.push(printDifference(step, actual));
  }
  // A known difference must stay what it is. `npm run differences` renews these files.
  if (differences.length > 0)
    await expect(differences.join('\n')).toMatchFileSnapshot(
      `differences/${basename(path, '.transcript')}.txt`,
    );
}

it.each([...transcriptsOf('v1.36'), ...transcriptsOf('v1.34')])('%s', (path) =>
  expectRecordedAnswers(path, 'conformance'),
);

/** These show the recording's nodes, or pods that its runtime never ran. */
const needsRecordedNodes =
  /stuck-rollout|04-workloads|affinity-and-spread|constraints|06-nodes|rbac/;

it.each(transcriptsOf('v1.36').filter((path) => !needsRecordedNodes.test(path)))(
  '%s on the default cluster, from its stored start',
  (path) => expectRecordedAnswers(path, 'default'),
);
