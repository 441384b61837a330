// Drops or delays one message in flight.
import * as v from 'valibot';
import type { ActionKind } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts } from '#text/text.ts';

/** The ID of the message's send event. */
const id = v.pipe(v.number(), v.integer(), v.minValue(1));
const schema = v.variant('action', [
  v.strictObject({ do: v.literal('message'), id, action: v.literal('drop') }),
  v.strictObject({ do: v.literal('message'), id, action: v.literal('delay'), delayMs: field.ms }),
]);

const texts = defineTexts('input', {
  'drop-message': 'You dropped a message from {{from, machine}} to {{to, machine}}: {{note}}',
  'delay-message':
    'You delayed a message from {{from, machine}} to {{to, machine}} by {{ms}} ms: {{note}}',
});

const maxDelayMs = 600_000;

export const message: ActionKind<typeof schema> = {
  schema,
  validate(world, fault) {
    if (fault.action === 'delay' && (fault.delayMs <= 0 || fault.delayMs > maxDelayMs))
      return { key: 'delay-range', params: { most: maxDelayMs } };
    return world.inFlight().some((each) => each.id === fault.id)
      ? undefined
      : { key: 'arrived', params: {} };
  },
  apply(world, fault) {
    if (fault.action === 'drop') world.dropMessage(fault.id);
    else world.delayMessage(fault.id, fault.delayMs);
  },
  describe(fault, world) {
    const target = world?.inFlight().find((each) => each.id === fault.id);
    if (target === undefined) throw new Error(`message ${fault.id} is not in flight`);

    const params = { note: target.note, from: target.from.machine, to: target.to.machine };
    if (fault.action === 'drop') return { level: 'bad', sentence: texts['drop-message'](params) };
    return { level: 'bad', sentence: texts['delay-message']({ ...params, ms: fault.delayMs }) };
  },
};
