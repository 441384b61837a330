import { expect, it } from 'vitest';
import { withNewSteps } from './progress.ts';

const story = (beats: string, told: string) => ({
  beats: beats.split(' '),
  steps: told.split(' ').map((beat) => ({ beat })),
});
const long = 'command request etcd controllers scheduler kubelet ready service summary';

it('moves forward when a story gains beats, or returns to an earlier one', () => {
  const early = withNewSteps([], story('command request summary', 'command request'));
  const later = withNewSteps(early, story(long, 'command request etcd kubelet etcd summary'));

  expect(later.slice(0, 2)).toEqual(early);
  expect(later).toEqual([...new Set(later)].toSorted((a, b) => a - b));
  expect(later).toHaveLength(6);
  expect(later.at(-1)).toBeLessThan(1);
});

it('keeps the positions of later steps after Back', () => {
  const positions = withNewSteps([], story(long, 'command request etcd'));
  expect(withNewSteps(positions, story(long, 'command'))).toBe(positions);
});
