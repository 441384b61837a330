// Compares our API server's verdicts on faulty manifests with a real one's. CI takes a sample, and
// LONG_TESTS=1 takes them all.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { askForVerdicts, startOurServer } from '#chaos/fuzz/manifests/verdicts.ts';
import { hashText } from '#kernel/hash.ts';
import {
  accepted,
  poolHash,
  recordingPath,
  rowOf,
  serverError,
  symbolOf,
  type Recording,
} from './recording.ts';

const recording: Recording = JSON.parse(readFileSync(recordingPath, 'utf8'));

/** Blank values have caused most of our mistakes, so every create with one is in the sample. */
const isSampled = (id: string): boolean =>
  process.env['LONG_TESTS'] === '1' ||
  /^POST .* set (null|\[\])$/.test(id) ||
  hashText(id) % 20 === 0;

/** The requests whose verdicts differ. docs/conformance.md says why we leave them. */
const knownDifferences = [
  'POST Pod/secure spec.containers.0.resources.limits.nvidia.com/gpu set "9999Ti"',
  'PATCH StatefulSet/web spec.revisionHistoryLimit set 3000000000',
  'POST Service/outer spec.ports.0.nodePort set 70000',
  'PATCH Service/outer spec.ports.0.nodePort set 3000000000',
  'POST ResourceQuota/quota spec.hard.pods set "9999Ti"',
  'PUT ResourceQuota/quota spec.hard.pods set "9999Ti"',
  'PATCH ResourceQuota/quota spec.hard.pods set "9999Ti"',
  'PATCH EndpointSlice/db ports.0.port set 3000000000',
];

it('has a recording of the current pool', () => {
  expect(recording.poolHash).toBe(poolHash);
});

it('accepts and rejects what the real server does, and answers 500 only if that does', async () => {
  const wrong: string[] = [];
  let count = 0;
  for await (const verdict of askForVerdicts(startOurServer(), isSampled)) {
    const [ours, real] = [symbolOf(verdict), recording.rows[rowOf(verdict)]?.[verdict.index]];
    const isOwnError = ours === serverError && real !== serverError;
    const differs = (ours === accepted) !== (real === accepted);
    if (isOwnError || differs !== knownDifferences.includes(verdict.id))
      wrong.push(
        `${verdict.id}: real ${real}, ours ${verdict.status} ${verdict.text.slice(0, 200)}`,
      );
    count++;
  }

  expect(wrong).toEqual([]);
  expect(count).toBeGreaterThan(3000);
});
