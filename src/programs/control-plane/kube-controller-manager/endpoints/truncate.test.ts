import { expect, it } from 'vitest';
import { truncateSubsets } from './decide.ts';

const listOf = (length = 0) =>
  Array.from({ length }, (_, n) => ({ ip: `10.0.${n >> 8}.${n & 255}` }));

it.each([
  ['1,000 addresses fit', '900+100', '900+100'],
  ['ready addresses come first', '900+300', '900+100'],
  ['subsets are cut in proportion', '1500+5 500+0', '750+0 250+0'],
  ['a subset without addresses goes', '1000+0 0+7', '1000+0'],
])('%s', (_, given, kept) => {
  const counts = given.split(' ').map((subset) => subset.split('+').map(Number));
  const subsets = truncateSubsets(
    counts.map(([ready, notReady]) => ({
      addresses: listOf(ready),
      notReadyAddresses: listOf(notReady),
    })),
  );
  expect(
    subsets
      .map(
        ({ addresses = [], notReadyAddresses = [] }) =>
          `${addresses.length}+${notReadyAddresses.length}`,
      )
      .join(' '),
  ).toBe(kept);
});
