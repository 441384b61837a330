// The states of objects that only affect later traffic or requests.
import { defineTexts } from '#text/text.ts';
import type { NetworkPolicy } from '#api/generated/networking-v1.ts';
import { matchesLabelSelector } from '#api/meta/labels.ts';
import { directionsOf } from '#api/networking/policy-rules.ts';
import { enforcesPolicies } from '../../../model/add-ons.ts';
import type { Entry } from '../../../model/catalog.ts';
import { policyTable } from '../../../model/closeups/match/selectors.ts';
import { allowedBy } from '../../../model/closeups/network/path.ts';
import type { Snapshot } from '../../../model/snapshot.ts';
import { kindTerms } from '../explainers/kinds.ts';
import { shortList } from '../../../record/names.ts';
import type { DescribeState, ObjectState } from './state.ts';

const texts = defineTexts('state.policies', {
  nobody: 'NetworkPolicy {{name}} currently selects no pods.',
  denies: 'NetworkPolicy {{name}} allows no {{direction}} traffic for {{pods, pods}}.',
  allows:
    'NetworkPolicy {{name}} applies to {{pods, pods}}, and allows {{direction}} for `{{peers}}`.',
  ignored: "This cluster's **network plugin** doesn't enforce policies, so no traffic is blocked.",
  unusedBudget: "The budget's selector matches no pods, so it protects nothing yet.",
  budget:
    'The budget allows {{allowed, eviction|evictions}}: it has {{healthy, healthy pod|healthy pods}} and needs {{needed}}.',
  quota: 'ResourceQuota {{name}} caps {{resources, and}} in namespace {{namespace}}.',
  aboutRequired:
    'Under a **quota** on CPU or memory, each new pod must have those requests or limits.',
  limitRange: 'LimitRange {{name}} applies to new pods or claims in namespace {{namespace}}.',
});

/** The pods that a NetworkPolicy applies to. */
export const selectedByPolicy = ({ namespace, name }: Entry<unknown>, snapshot: Snapshot) =>
  (policyTable(snapshot, namespace, name)?.candidates ?? []).filter(
    ({ verdict }) => verdict === 'good',
  );

/** One state for each direction that the policy covers. */
export function policyDirections(entry: Entry<NetworkPolicy>, snapshot: Snapshot): ObjectState[] {
  const { name, object: policy } = entry;
  const step = {
    about: enforcesPolicies(snapshot.application()) ? kindTerms.NetworkPolicy() : texts.ignored(),
    closeUp: 'match',
  } as const;
  const pods = shortList(selectedByPolicy(entry, snapshot).map((each) => each.name));
  if (pods === '') return [{ ...step, sentence: texts.nobody({ name }) }];
  return directionsOf(policy).map((direction) => {
    const peers = shortList(allowedBy(policy, direction));
    const text = peers === '' ? texts.denies : texts.allows;
    return { ...step, sentence: text({ name, pods, direction, peers }) };
  });
}

export const networkPolicyState: DescribeState<'NetworkPolicy'> = (entry, snapshot) =>
  policyDirections(entry, snapshot)[0];

export const budgetState: DescribeState<'PodDisruptionBudget'> = (
  { namespace, object },
  snapshot,
) => {
  const { metadata, spec, status } = object;
  // Until its controller has seen this version, the numbers are zeros or those of the last one.
  if (status === undefined || status.observedGeneration !== metadata.generation) return undefined;

  const { expectedPods, currentHealthy: healthy = 0, desiredHealthy: needed = 0 } = status;
  // A pod without an owner isn't among the expected ones.
  const hasPods = snapshot
    .application()
    .catalog.list('Pod', namespace)
    .some((pod) => matchesLabelSelector(spec?.selector, pod.object.metadata.labels));
  const text = expectedPods || healthy > 0 || hasPods ? texts.budget : texts.unusedBudget;
  return {
    sentence: text({ healthy, needed, allowed: status.disruptionsAllowed ?? 0 }),
    about: kindTerms.PodDisruptionBudget(),
    closeUp: 'match',
  };
};

export const quotaState: DescribeState<'ResourceQuota'> = ({ namespace, name, object }) => {
  const limited = Object.keys(object.spec?.hard ?? {});
  if (limited.length === 0) return undefined;

  const resources = shortList(limited.map((each) => `\`${each}\``));
  const limitsCompute = limited.some((each) => /(^|\.)(cpu|memory)$/.test(each));
  return {
    sentence: texts.quota({ name, namespace, resources }),
    about: limitsCompute ? texts.aboutRequired() : kindTerms.ResourceQuota(),
    closeUp: 'match',
  };
};

export const limitRangeState: DescribeState = ({ namespace, name }) => ({
  sentence: texts.limitRange({ name, namespace }),
  closeUp: undefined,
});
