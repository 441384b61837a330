// Tests IdMap against a plain Map.
import { expect, test } from 'vitest';
import { IdMap } from './id-map.ts';
import { createRandom } from './random.ts';

test('holds what a Map holds, in the order of the ids', () => {
  const random = createRandom(1, 'id map');
  const map = new IdMap<number>();
  const model = new Map<number, number>();
  for (let step = 0; step < 2000; step++) {
    const id = random.below(12);
    for (const each of [map, model]) {
      if (step % 100 === 99) each.clear();
      else if (step % 3 === 0) each.delete(id);
      else each.set(id, step);
    }

    expect(map.values()).toEqual([...model].sort(([a], [b]) => a - b).map(([, value]) => value));
    expect([map.size, map.get(step % 13)]).toEqual([model.size, model.get(step % 13)]);
  }
});
