// The states of objects that only affect later traffic or requests.
import { defineTexts } from '#actions/text.ts';
import type { NetworkPolicy } from '#api/generated/networking-v1.ts';
import { directionsOf } from '#api/networking/policy-rules.ts';
import { enforcesPolicies } from '../../view/add-ons.ts';
import type { Entry } from '../../view/catalog.ts';
import { policyTable } from '../../closeups/match/selectors.ts';
import { allowedBy } from '../../closeups/path.ts';
import type { Snapshot } from '../../view/snapshot.ts';
import { kindTerms } from '../explainers/kinds.ts';
import { shortList } from '../../history/names.ts';
import type { DescribeState, ObjectState } from './state.ts';

const texts = defineTexts('state.policies', {
  nobody: {
    en: 'NetworkPolicy {{name}} currently selects no pods.',
    ko: '네트워크폴리시 {{name, 이}} 지금 선택하는 파드는 없어요.',
  },
  denies: {
    en: 'NetworkPolicy {{name}} applies to {{pods, and}}, and allows no {{direction}} traffic.',
    ko: '네트워크폴리시 {{name, 은}} {{pods, and}}에 적용되고, {{direction}} 트래픽을 하나도 허용하지 않아요.',
  },
  allows: {
    en: 'NetworkPolicy {{name}} applies to {{pods, and}}, and allows {{direction}} for `{{peers}}`.',
    ko: '네트워크폴리시 {{name, 은}} {{pods, and}}에 적용되고, `{{peers}}`의 {{direction}} 트래픽을 허용해요.',
  },
  ignored: {
    en: "This cluster's **network plugin** doesn't enforce policies, so no traffic is blocked.",
    ko: '이 클러스터의 **네트워크 플러그인**은 정책을 적용하지 않아서 트래픽이 차단되지 않아요.',
  },
  unusedBudget: {
    en: "The budget's selector matches no pods, so it protects nothing yet.",
    ko: 'PDB의 셀렉터에 맞는 파드가 없어서 아직 아무것도 보호하지 않아요.',
  },
  budget: {
    en: 'The budget covers {{healthy, healthy pod|healthy pods}} and needs {{needed}}, so {{allowed}} can be evicted now.',
    ko: 'PDB가 보호하는 정상 파드는 {{healthy}}개, 필요한 수는 {{needed}}개라서 지금은 {{allowed}}개를 축출할 수 있어요.',
  },
  quota: {
    en: 'ResourceQuota {{name}} caps {{resources, and}} in namespace {{namespace}}.',
    ko: '{{name}} 리소스쿼터는 {{namespace}} 네임스페이스의 {{resources, and}} 사용량을 제한해요.',
  },
  aboutRequired: {
    en: 'Under a **quota** on CPU or memory, each new pod must declare those requests or limits.',
    ko: 'CPU나 메모리에 **쿼터**가 있으면 새 파드는 해당 요청량이나 상한을 반드시 지정해야 해요.',
  },
  limitRange: {
    en: 'LimitRange {{name}} applies to whatever is created in namespace {{namespace}} from now on.',
    ko: '{{name}} 리밋레인지는 앞으로 {{namespace}} 네임스페이스에 만드는 오브젝트에 적용돼요.',
  },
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

export const budgetState: DescribeState<'PodDisruptionBudget'> = ({ object: { status } }) => ({
  sentence: (status?.observedGeneration && !status.expectedPods && !status.currentHealthy
    ? texts.unusedBudget
    : texts.budget)({
    healthy: status?.currentHealthy ?? 0,
    needed: status?.desiredHealthy ?? 0,
    allowed: status?.disruptionsAllowed ?? 0,
  }),
  about: kindTerms.PodDisruptionBudget(),
  closeUp: 'match',
});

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
