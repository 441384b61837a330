// Tests which names count as typos of each other.
import { expect, it } from 'vitest';
import { findMeant } from './distance.ts';

it.each([
  ['web-setings', 'web-settings', true],
  ['my-long-release-reids', 'my-long-release-redis', true],
  ['my-long-release-grafana', 'my-long-release-kafka', false],
  ['carts-production-database', 'users-production-database', false],
])('%s may be a typo for %s: %s', (word, candidate, isTypo) =>
  expect(findMeant(word, [candidate])).toBe(isTypo ? candidate : undefined),
);
