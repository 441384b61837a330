import { expect, it } from 'vitest';
import { maskChance } from './transcript.ts';

// `rollout restart` puts the time into the template, so a replay can meet any of these.
it.each(['5d9f8c6b7d', '7c5ddbdf5', 'f77f87', 'bcdfbcdf'])('masks the template hash %s', (hash) => {
  expect(maskChance(`web-${hash} web-${hash}-x2x7k pod-template-hash=${hash}`)).toBe(
    'web-HASH web-HASH-RAND pod-template-hash=HASH',
  );
});

it('keeps names that chance did not choose', () => {
  const names = 'web-0 web-canary backup-202701 kube-system';

  expect(maskChance(names)).toBe(names);
});
