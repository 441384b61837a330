import { expect, test } from 'vitest';
import { EventQueue } from './event-queue.ts';
import { createRandom } from './random.ts';
import { Timer } from './waits.ts';

test('events come by time, then by insertion, also with many ties and across sweeps of cancelled ones', () => {
  const random = createRandom(1);
  const queue = new EventQueue();
  const waiting: Timer[] = [];
  for (let round = 0; round < 40; round++) {
    for (let count = 0; count < 300; count++) {
      const timer = new Timer(() => undefined);
      queue.after(random.below(20), timer);
      if (random.below(3) === 0) timer.dead = true;
      else waiting.push(timer);
    }

    const due = waiting.sort((a, b) => a.atMs - b.atMs).splice(0, 150);
    expect(due.map(() => queue.take(Infinity)?.seq)).toEqual(due.map(({ seq }) => seq));
  }
});
