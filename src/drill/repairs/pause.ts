// Adds a delay before SIGTERM, so that every node has time to see that the pod is terminating.
import { defineText } from '#actions/text.ts';
import type { Edit, Repair } from '../repair.ts';

const seconds = 5;

export const pause: Repair = {
  title: defineText('repair.pause', { en: 'Add a preStop delay', ko: 'preStop 대기 추가하기' }),
  propose({ name }, { ref, spec, specField }) {
    if (name !== 'stops-early') return [];

    const hasPorts = spec.containers.some(({ ports }) => ports !== undefined);
    const edits = spec.containers.flatMap(({ lifecycle, ports }, index): readonly Edit[] =>
      lifecycle?.preStop !== undefined || (hasPorts && ports === undefined)
        ? []
        : [
            {
              object: ref,
              field: [...specField, 'containers', index, 'lifecycle', 'preStop'],
              value: { sleep: { seconds } },
            },
          ],
    );
    // The delay counts against the grace period.
    if ((spec.terminationGracePeriodSeconds ?? 30) >= 2 * seconds) return edits;
    return [
      ...edits,
      { object: ref, field: [...specField, 'terminationGracePeriodSeconds'], value: 2 * seconds },
    ];
  },
};
