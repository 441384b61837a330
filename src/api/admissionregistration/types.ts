// Validating and mutating admission share most of their code. These types cover both variants of
// each object.
import type {
  MutatingAdmissionPolicySpec,
  MutatingWebhook,
  ValidatingAdmissionPolicyBindingSpec,
  ValidatingAdmissionPolicySpec,
  ValidatingAdmissionPolicyStatus,
} from '../generated/admissionregistration-v1.ts';
import type { ApiObject } from '../meta/object.ts';

/** A validating webhook has the same fields except `reinvocationPolicy`. */
export type Webhook = MutatingWebhook;

export interface WebhookConfiguration extends ApiObject {
  readonly webhooks?: readonly Webhook[];
}

export type PolicySpec = ValidatingAdmissionPolicySpec &
  Pick<MutatingAdmissionPolicySpec, 'mutations' | 'reinvocationPolicy'>;

export interface AdmissionPolicy extends ApiObject {
  readonly spec?: PolicySpec;
  readonly status?: ValidatingAdmissionPolicyStatus;
}

export interface AdmissionPolicyBinding extends ApiObject {
  readonly spec?: Partial<ValidatingAdmissionPolicyBindingSpec>;
}
