// A NetworkPolicy is stored, but the network plugin ignores it.
import { enforcesPolicies } from '../add-ons.ts';
import type { Rule } from '../problem.ts';

export const policyNotEnforced: Rule = {
  name: 'policy-not-enforced',
  level: 'warning',
  lesson: 'network-policies',
  *find(app) {
    const policies = app.catalog.list('NetworkPolicy');
    if (policies[0] !== undefined && !enforcesPolicies(app))
      yield { about: policies[0], params: { count: policies.length } };
  },
};
