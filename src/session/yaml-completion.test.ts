// Tests where the editor suggests field names.
import { expect, it } from 'vitest';
import { completeYaml } from './yaml-completion.ts';

it.each([
  ['  ', true],
  ['  resta', true],
  ['  # a comment ', false],
  ['  hostname: web # ', false],
  ['  hostname:', false],
  ['  nodeSelector: {disk: ssd, ', false],
])('after "%s", a pod gets its fields suggested: %s', (line, isSuggested) => {
  const offers = completeYaml(`apiVersion: v1\nkind: Pod\nspec:\n${line}`, 4, line.length + 1);
  expect(offers.some(({ label }) => label === 'restartPolicy')).toBe(isSuggested);
});
