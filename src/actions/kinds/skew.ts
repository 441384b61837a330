// Sets a machine's clock `ms` milliseconds ahead of the true time (negative: behind).
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

const schema = v.strictObject({
  do: v.literal('skew'),
  machine: field.name,
  ms: v.pipe(v.number(), v.finite()),
});

const texts = defineTexts('input', {
  'clock-right': 'You reset the clock on {{machine, machine}}.',
  skew: 'You skewed the clock on {{machine, machine}} by {{days, day|days}}.',
  'skew-seconds': 'You skewed the clock on {{machine, machine}} by {{seconds, second|seconds}}.',
});

export const labels = defineTexts('clock', {
  minute: 'Set it a minute ahead',
  year: 'Set it a year ahead',
  right: 'Reset the clock',
});

const dayMs = 86_400_000;
const choices = [
  { label: labels.minute(), ms: 60_000 },
  { label: labels.year(), ms: 366 * dayMs },
  { label: labels.right(), ms: 0 },
] as const;

export const skew: ActionKind<typeof schema> = {
  schema,
  apply: (world, { machine, ms }) => world.machine(machine).setSkew(ms),
  faults: ({ machine, ms }) => [{ kind: 'clock', machine, isActive: ms !== 0 }],
  undo: (action) => ({ ...action, ms: 0 }),
  describe({ machine, ms }) {
    if (ms === 0) return { level: 'good', sentence: texts['clock-right']({ machine }) };

    const days = Math.round(ms / dayMs);
    if (days !== 0) return { level: 'bad', sentence: texts.skew({ machine, days }) };
    return {
      level: 'bad',
      sentence: texts['skew-seconds']({ machine, seconds: Math.round(ms / 100) / 10 }),
    };
  },
  menu: ({ machine }) =>
    choices.map(({ label, ms }) => ({
      submenu: 'clock',
      label,
      isRepair: ms === 0,
      actions: [{ do: 'skew', machine, ms }],
    })),
};
