// Adds a named rule that blocks, delays or drops packets between machines.
import * as v from 'valibot';
import type { FaultRule } from '#kernel/world.ts';
import type { ActionKind, ActionOf } from '../action-kind.ts';
import * as field from '../fields.ts';
import { defineTexts, withDetails, type Sentence } from '#text/text.ts';
import type { heal } from './heal.ts';

const machines = v.pipe(v.array(field.name), v.maxLength(1000));
const ruleSchema = v.strictObject({
  kind: v.picklist(['cut', 'slow', 'lossy']),
  from: machines,
  to: machines,
  oneWay: v.optional(v.boolean()),
  family: v.optional(
    v.picklist([
      'client',
      'watch',
      'etcd',
      'raft',
      'kubelet',
      'data',
      'probe',
      'dns',
      'runtime',
      'image',
      'control',
    ]),
  ),
  delayMs: v.optional(field.ms),
  probability: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(1))),
} satisfies Record<keyof FaultRule, v.GenericSchema>);
const schema = v.strictObject({
  do: v.literal('fault'),
  name: field.name,
  rule: ruleSchema as v.GenericSchema<unknown, FaultRule>,
});

const texts = defineTexts('input', {
  slow: 'You added {{ms}} ms of latency between {{from, machine}} and {{to, machine}}.',
  lossy: '{{percent}}% of packets between {{from, machine}} and {{to, machine}} are now dropped.',
  'cut-off': 'You disconnected {{from, machine, and}} from the network.',
  partition: 'You cut {{from, machine, and}} off from the rest of the cluster.',
  'cut-one-way': 'You blocked traffic from {{from, machine, and}} to {{to, machine, and}}.',
  cut: 'You cut the connection between {{from, machine}} and {{to, machine}}.',
});

/** Describes a rule, for the timeline and for lists of active faults. */
export function faultSentence(name: string, rule: FaultRule): Sentence {
  return withDetails(describeRule(rule), { name });
}

/** A larger side than this is the rest of the cluster: the page's partitions leave no machine out. */
const maxListed = 3;

function describeRule(rule: FaultRule): Sentence {
  const from = rule.from.join(', ');
  const to = rule.to.join(', ');
  if (rule.kind === 'slow') return texts.slow({ from, to, ms: rule.delayMs ?? 0 });
  if (rule.kind === 'lossy')
    return texts.lossy({ from, to, percent: Math.round((rule.probability ?? 0) * 100) });
  if (rule.to.includes('*')) return texts['cut-off']({ from });
  if (rule.oneWay === true) return texts['cut-one-way']({ from, to });

  const [smaller, count] =
    rule.from.length <= rule.to.length ? [from, rule.to.length] : [to, rule.from.length];

  return count > maxListed ? texts.partition({ from: smaller }) : texts.cut({ from, to });
}

export const networkFault: ActionKind<typeof schema, ActionOf<typeof heal>> = {
  schema,
  validate: (_world, { name }) => (name === '' ? { key: 'unnamed-fault', params: {} } : undefined),
  apply: (world, { name, rule }) => world.addFault(name, rule),
  faults: ({ name, rule }) => [{ kind: 'network', machine: '', name, rule, isActive: true }],
  undo: ({ name }) => ({ do: 'heal', name }),
  describe: ({ name, rule }) => ({ level: 'bad', sentence: faultSentence(name, rule) }),
};
