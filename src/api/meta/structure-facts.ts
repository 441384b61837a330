// Facts about API fields that the generated structure lacks. Nearly all come from ../vendor; this
// file adds the rest by hand.
import { enumValues, fieldFacts } from '../vendor/field-facts.ts';
import type { FieldFacts, Definition, Field } from './definition.ts';

const overrides: Readonly<Record<string, FieldFacts>> = {
  // The vendored facts do not cover k8s.io/kube-aggregator.
  'apiregistration.v1.APIServiceStatus.conditions': {
    listType: 'map',
    listMapKeys: ['type'],
    patchStrategy: 'merge',
    patchMergeKey: 'type',
  },
  'apiregistration.v1.ServiceReference.port': { pointer: true },
  // Only a nil list gets the defaults, and an empty one is invalid, so decoding must keep it.
  'autoscaling.v2.HPAScalingRules.policies': { pointer: true },
  // Go always writes these, but their zero value means "use the default". Decoding drops it, so
  // that defaulting sees an unset field.
  'batch.v1.PodFailurePolicyOnPodConditionsPattern.status': {},
  'flowcontrol.v1.FlowSchemaSpec.matchingPrecedence': {},
  'flowcontrol.v1.QueuingConfiguration.handSize': {},
  'flowcontrol.v1.QueuingConfiguration.queueLengthLimit': {},
  'flowcontrol.v1.QueuingConfiguration.queues': {},
  'rbac.v1.RoleRef.apiGroup': {},
};

/** For example `factsOf('core.v1.PodSpec', 'containers')`. Empty for an ordinary field. */
export function factsOf(definition: string, field: string): FieldFacts {
  const path = `${definition}.${field}`;
  return overrides[path] ?? fieldFacts[path] ?? {};
}

/**
 * The sorted values that a field, or each of its items, may have; undefined if it isn't an enum.
 */
export function enumOf(definition: Definition, field: Field): readonly string[] | undefined {
  return enumValues[factsOf(definition.name, field.name).enumType ?? ''];
}

/** The Go names of string types, for decoding errors. */
export const goTypeFacts: Readonly<Record<string, string>> = {
  'core.v1.PodSpec.restartPolicy': 'v1.RestartPolicy',
  'core.v1.PodSpec.dnsPolicy': 'v1.DNSPolicy',
  'core.v1.PodSpec.preemptionPolicy': 'v1.PreemptionPolicy',
  'core.v1.Container.imagePullPolicy': 'v1.PullPolicy',
  'core.v1.Container.terminationMessagePolicy': 'v1.TerminationMessagePolicy',
  'core.v1.Container.restartPolicy': 'v1.ContainerRestartPolicy',
  'core.v1.ContainerPort.protocol': 'v1.Protocol',
  'core.v1.ServicePort.protocol': 'v1.Protocol',
  'core.v1.HTTPGetAction.scheme': 'v1.URIScheme',
  'core.v1.Taint.effect': 'v1.TaintEffect',
  'core.v1.Toleration.effect': 'v1.TaintEffect',
  'core.v1.Toleration.operator': 'v1.TolerationOperator',
  'core.v1.ServiceSpec.type': 'v1.ServiceType',
  'core.v1.ServiceSpec.sessionAffinity': 'v1.ServiceAffinity',
  'core.v1.Secret.type': 'v1.SecretType',
  'apps.v1.DeploymentStrategy.type': 'v1.DeploymentStrategyType',
  'apps.v1.StatefulSetSpec.podManagementPolicy': 'v1.PodManagementPolicyType',
  'batch.v1.CronJobSpec.concurrencyPolicy': 'v1.ConcurrencyPolicy',
  'batch.v1.JobSpec.completionMode': 'v1.CompletionMode',
};

/**
 * x-kubernetes-unions: which fields exclude each other, and the field that says which one is used.
 */
export const unionFacts: Readonly<
  Record<
    string,
    { readonly discriminator?: string; readonly fields: Readonly<Record<string, string>> }
  >
> = {
  'core.v1.AppArmorProfile': {
    discriminator: 'type',
    fields: { localhostProfile: 'LocalhostProfile' },
  },
  'core.v1.PodSchedulingGroup': { fields: { podGroupName: 'PodGroupName' } },
  'core.v1.SeccompProfile': {
    discriminator: 'type',
    fields: { localhostProfile: 'LocalhostProfile' },
  },
  'flowcontrol.v1.LimitResponse': { discriminator: 'type', fields: { queuing: 'Queuing' } },
  'flowcontrol.v1.PriorityLevelConfigurationSpec': {
    discriminator: 'type',
    fields: { exempt: 'Exempt', limited: 'Limited' },
  },
  'flowcontrol.v1.Subject': {
    discriminator: 'kind',
    fields: { group: 'Group', serviceAccount: 'ServiceAccount', user: 'User' },
  },
};
