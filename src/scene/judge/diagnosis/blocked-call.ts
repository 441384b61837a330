// Puts into words why NetworkPolicies block a call from one workload to another.
import { defineTexts } from '#text/text.ts';
import type { BlockedCall } from '../../model/causes/policy-check.ts';
import { formatLabels, setField, type Finding } from './problem.ts';

export const texts = defineTexts('problem.call-dropped', {
  title: 'A NetworkPolicy blocks traffic to {{callee}}',
  blocked: '`{{caller}}` can’t reach `{{callee}}` on port `{{port}}`',
  visitors: 'Visitors can’t reach `{{callee}}` on port `{{port}}`',
  throughNode:
    'Traffic that comes through node {{node, machine}} can’t reach `{{callee}}` on port `{{port}}`',
  usual: 'NetworkPolicy `{{name}}` restricts {{direction}}, and no rule allows this traffic.',
  noNamespace:
    'NetworkPolicy `{{name}}` allows namespaces labeled `{{allowed}}`, but no namespace matches.',
  otherNamespace:
    'NetworkPolicy `{{name}}` allows namespaces labeled `{{allowed}}`, and `{{namespace}}` doesn’t match.',
  ownNamespace:
    'The closest entry in NetworkPolicy `{{name}}` has no `namespaceSelector`, so it allows pods in `{{allowed}}` but not in `{{namespace}}`.',
  otherPods:
    'NetworkPolicy `{{name}}` allows pods labeled `{{allowed}}`, but the `{{peer}}` pods have `{{labels}}`.',
  otherAddress:
    'The closest rule in NetworkPolicy `{{name}}` allows addresses in `{{allowed}}`, and the `{{peer}}` pods aren’t in that range.',
  otherPort: 'The closest rule in NetworkPolicy `{{name}}` only allows `{{allowed}}`.',
});

/** Names the rule that comes closest to allowing the call. */
export function describeBlockedCall(call: BlockedCall): Finding {
  const { caller, callee, port, slip, closest, direction } = call;
  const { policy, field } = slip ?? closest ?? { policy: call.policy, field: ['spec', direction] };
  const objection =
    slip === undefined
      ? closest?.objections[0]
      : { reason: 'otherPods' as const, allowed: `${slip.key}=${slip.value}` };
  const peer = direction === 'ingress' ? caller : callee;
  return {
    about: policy,
    field,
    groupKey: `${policy.ref} ${callee.ref}`,
    title: texts.title({ callee: callee.name }),
    facts: [texts.blocked({ caller: caller.name, callee: callee.name, port })],
    sentence: texts[objection?.reason ?? 'usual']({
      name: policy.name,
      direction,
      allowed: objection?.allowed ?? '',
      peer: peer.name,
      namespace: peer.namespace,
      labels: formatLabels(peer.labels) || '{}',
    }),
    repair: slip && setField(policy, slip.field, slip.meant),
  };
}
