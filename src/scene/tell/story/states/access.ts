// The states of RBAC objects and of certificate requests.
import { defineTexts } from '#text/text.ts';
import { accessModel } from '../../../model/closeups/control-plane/access.ts';
import { kindTerms } from '../explainers/kinds.ts';
import type { DescribeState } from './state.ts';
import { valueAt } from '#lib/value-at.ts';

export const rbacTexts = defineTexts('state.rbac', {
  grants: '{{subject}} has the permissions of {{role}} in namespace {{namespace}}.',
  grantsAll: '{{subject}} has the permissions of {{role}} cluster-wide.',
  revokes: 'The deleted binding no longer grants {{role}} to {{subject}}.',
  unbound: "{{role}} isn't bound to anyone. A role grants nothing by itself.",
  missing: "{{role}} doesn't exist, so a binding to it grants nothing.",
  account: 'No role is bound to {{subject}} in namespace {{namespace}}.',
  about: '**RBAC** only adds permissions. Anything that no rule allows is denied.',
});

const texts = defineTexts('state.certificate', {
  Pending: 'The request {{name}} is Pending. Someone has to approve or deny it.',
  Approved: "The request {{name}} is approved, but its signer hasn't issued a certificate.",
  Denied: 'The request {{name}} was denied, so no certificate will be issued.',
  Failed: 'The request {{name}} has failed, and has no certificate.',
  Issued: 'The request {{name}} has its certificate in `status.certificate`.',
  ownSigner: 'kube-controller-manager signs for this signer, once the request is approved.',
  otherSigner: "Kubernetes doesn't sign for this signer. You or another controller must.",
  decision: 'Set by `kubectl certificate approve` or `deny`, or by a controller.',
});

const builtInSigners =
  /^kubernetes\.io\/(kube-apiserver-client(-kubelet)?|kubelet-serving|legacy-unknown)$/;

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
  const signerNote = builtInSigners.test(signer) ? texts.ownSigner() : texts.otherSigner();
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
