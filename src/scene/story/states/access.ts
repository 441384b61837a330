// The states of RBAC objects and of certificate requests.
import { defineTexts } from '#actions/text.ts';
import { valueAt } from '../../view/relations.ts';
import { accessModel } from '../../closeups/access.ts';
import { kindTerms } from '../explainers/kinds.ts';
import type { DescribeState } from './state.ts';

export const rbacTexts = defineTexts('state.rbac', {
  grants: {
    en: '{{subject}} has the permissions of {{role}} in namespace {{namespace}}.',
    ko: '{{subject, 은}} {{namespace}} 네임스페이스에서 {{role}}의 권한을 가져요.',
  },
  grantsAll: {
    en: '{{subject}} has the permissions of {{role}} cluster-wide.',
    ko: '{{subject, 은}} 클러스터 전체에서 {{role}}의 권한을 가져요.',
  },
  revokes: {
    en: 'That binding no longer grants {{subject}} the permissions of {{role}}.',
    ko: '이 바인딩은 더 이상 {{subject}}에게 {{role}}의 권한을 부여하지 않아요.',
  },
  unbound: {
    en: '{{role}} grants nothing until a binding refers to it.',
    ko: '{{role, 은}} 바인딩으로 연결해야 권한이 부여돼요.',
  },
  missing: {
    en: "{{role}} doesn't exist, so a binding to it grants nothing.",
    ko: '{{role, 이}} 없어서 이를 참조하는 바인딩은 아무 권한도 주지 않아요.',
  },
  account: {
    en: '{{subject}} is only an identity so far. No binding refers to it.',
    ko: '{{subject, 은}} 아직 신원만 있어요. 연결된 바인딩이 없어요.',
  },
  about: {
    en: '**RBAC** only adds permissions. Anything that no rule allows is denied.',
    ko: '**RBAC**에는 허용 규칙만 있어요. 어떤 규칙에서도 허용하지 않은 요청은 거부돼요.',
  },
});

const texts = defineTexts('state.certificate', {
  Pending: {
    en: 'The request {{name}} is Pending. Someone has to approve or deny it.',
    ko: '{{name}} 요청은 Pending 상태예요. 누군가 승인하거나 거부해야 해요.',
  },
  Approved: {
    en: "The request {{name}} is approved, but its signer hasn't issued a certificate.",
    ko: '{{name}} 요청은 승인됐지만 서명자가 아직 인증서를 발급하지 않았어요.',
  },
  Denied: {
    en: 'The request {{name}} was denied, so no certificate will be issued.',
    ko: '{{name}} 요청이 거부되어 인증서는 발급되지 않아요.',
  },
  Failed: {
    en: "The signer couldn't issue a certificate for the request {{name}}.",
    ko: '서명자가 {{name}} 요청의 인증서를 발급하지 못했어요.',
  },
  Issued: {
    en: 'The request {{name}} is approved, and its certificate is in `status.certificate`.',
    ko: '{{name}} 요청이 승인됐고, 인증서는 `status.certificate`에 들어 있어요.',
  },
  ownSigner: {
    en: 'kube-controller-manager signs for this signer, once the request is approved.',
    ko: '이 서명자의 요청은 승인되면 kube-controller-manager가 서명해요.',
  },
  otherSigner: {
    en: "Kubernetes doesn't sign for this signer. You or another controller must.",
    ko: '쿠버네티스는 이 서명자의 요청에 서명하지 않아요. 사용자나 다른 컨트롤러가 해야 해요.',
  },
  decision: {
    en: 'Set by `kubectl certificate approve` or `deny`, or by a controller.',
    ko: '`kubectl certificate approve`나 `deny` 명령, 또는 컨트롤러가 정해요.',
  },
});

/** For example, `Role reader`. */
export const labelOf = (named?: { readonly kind: string; readonly name: string }) =>
  `${named?.kind} ${named?.name}`;

export const permissionState: DescribeState = ({ ref }, snapshot) => {
  const model = accessModel(snapshot, { name: 'access', ref });
  if (model === undefined) return undefined;

  const { subject, binding, role, namespace } = model;
  let text = binding?.kind === 'ClusterRoleBinding' ? rbacTexts.grantsAll : rbacTexts.grants;
  if (role === undefined) text = rbacTexts.account;
  else if (role.isMissing) text = rbacTexts.missing;
  else if (binding === undefined) text = rbacTexts.unbound;

  const sentence = text({ subject: labelOf(subject), role: labelOf(role), namespace });
  return { sentence, about: rbacTexts.about(), closeUp: 'access' };
};

export const certificateState: DescribeState = ({ kind, name, object }) => {
  const conditions = (valueAt(object, ['status', 'conditions']) ?? []) as { type: string }[];
  const decided = (['Denied', 'Failed', 'Approved'] as const).find((type) =>
    conditions.some((each) => each.type === type),
  );
  const condition = valueAt(object, ['status', 'certificate']) ? 'Issued' : (decided ?? 'Pending');
  const signer = String(valueAt(object, ['spec', 'signerName']));
  const signerNote = signer.startsWith('kubernetes.io/') ? texts.ownSigner() : texts.otherSigner();
  const lines = [
    { text: `CONDITION: ${condition}`, note: texts.decision() },
    { text: `signerName: ${signer}`, note: signerNote },
  ];

  return {
    sentence: texts[condition]({ name }),
    about: kindTerms.CertificateSigningRequest(),
    closeUp: { name: 'annotated', title: { kind, name }, lines },
  };
};
