// The Warning headers of built-in kinds. Messages: WarningsOnCreate and WarningsOnUpdate of the
// strategies in kubernetes pkg/registry.
import type { StatefulSet } from '../generated/apps-v1.ts';
import type { CronJob, Job, JobSpec } from '../generated/batch-v1.ts';
import type {
  Endpoints,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodTemplate,
  Secret,
  Service,
} from '../generated/core-v1.ts';
import type { Ingress } from '../generated/networking-v1.ts';
import type { RuntimeClass } from '../generated/node-v1.ts';
import { isDns1123Label } from '../meta/names.ts';
import type { ApiObject } from '../meta/object.ts';
import {
  oldNodeLabels,
  warnOfBytes,
  warnOfIp,
  warnOfNodeLabel,
  warnOfNodeTerm,
  warnOfPod,
  warnOfVolume,
  type Warn,
} from './pod-warnings.ts';
import type { CSIDriver, CSIStorageCapacity, StorageClass } from '../generated/storage-v1.ts';
import type { EndpointSlice } from '../generated/discovery-v1.ts';
import type { CustomResourceDefinition, JSONSchemaProps } from '../generated/apiextensions-v1.ts';
import { isKnownFormat } from '../apiextensions/formats.ts';
import { decodeBase64 } from '#lib/base64.ts';
import { findKeyPairProblem } from './key-pair.ts';
import { sameJson } from '#lib/equality.ts';
import { findUnsimulatedFields } from '../limits/find-fields.ts';

/**
 * The warnings about a valid, defaulted object of a built-in kind. `old` is undefined when the
 * object is created.
 */
export function computeWarnings(
  kind: string,
  object: ApiObject,
  old: ApiObject | undefined,
): readonly string[] {
  const warnings: string[] = [];
  // Workloads repeat their warnings only when the spec changes.
  if (
    old?.metadata.generation !== undefined &&
    old.metadata.generation === object.metadata.generation
  )
    return warnings;
  byKind[kind]?.(
    (path, text) => warnings.push(path === '' ? text : `${path}: ${text}`),
    object as never,
    old as never,
  );
  for (const { path, message } of findUnsimulatedFields(object))
    warnings.push(`${path}: ${message}`);
  return warnings.length < 2 ? warnings : [...new Set(warnings)];
}

function warnOfName(warn: Warn, { metadata }: ApiObject, usedIn = 'Pod names and hostnames'): void {
  const problems = isDns1123Label(metadata.name);
  if (problems.length > 0)
    warn(
      'metadata.name',
      `this is used in ${usedIn}, which can result in surprising behavior; a DNS label is recommended: [${problems.join(' ')}]`,
    );
}

function warnOfTemplate(warn: Warn, at: string, template: PodTemplate['template']): void {
  if (template?.spec !== undefined)
    warnOfPod(warn, `${at}.`, template.spec, template.metadata?.annotations);
}

type Workload = ApiObject & { readonly spec: Pick<PodTemplate, 'template'> };

function warnOfWorkload(warn: Warn, workload: Workload, old: Workload | undefined): void {
  if (old === undefined) warnOfName(warn, workload);
  warnOfTemplate(warn, 'spec.template', workload.spec.template);
}

function warnOfJobSpec(
  warn: Warn,
  at: string,
  { completionMode, completions = 0, parallelism = 0, template }: JobSpec,
): void {
  if (completionMode === 'Indexed' && completions > 100_000 && parallelism > 10_000)
    warn(
      at,
      'In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail',
    );
  warnOfTemplate(warn, `${at}.template`, template);
}

/** The string formats in a schema that the server doesn't validate. */
function unknownFormats(schema: unknown): readonly string[] {
  if (typeof schema !== 'object' || schema === null) return [];

  const { type, format, properties = {}, items, additionalProperties } = schema as JSONSchemaProps;
  const own = type === 'string' && format && !isKnownFormat(format) ? [format] : [];
  return [
    ...own,
    ...[...Object.values(properties), items, additionalProperties].flatMap(unknownFormats),
  ];
}

function warnOfClassAnnotation(warn: Warn, { metadata }: ApiObject): void {
  const key = 'volume.beta.kubernetes.io/storage-class';
  if (metadata.annotations?.[key] !== undefined)
    warn(
      `metadata.annotations[${key}]`,
      'deprecated since v1.8; use "storageClassName" attribute instead',
    );
}

function warnOfService(warn: Warn, { metadata, spec }: Service): void {
  const hints = 'service.kubernetes.io/topology-aware-hints';
  if (metadata.annotations?.[hints] !== undefined)
    warn(
      '',
      `annotation ${hints} is deprecated, please use service.kubernetes.io/topology-mode instead`,
    );
  spec.externalIPs?.forEach((ip, index) => warnOfIp(warn, `spec.externalIPs[${index}]`, ip));
  warnOfIp(warn, 'spec.loadBalancerIP', spec.loadBalancerIP);

  const isHeadless = spec.clusterIP === 'None';
  const isName = spec.type === 'ExternalName';
  if (isHeadless && spec.loadBalancerIP)
    warn('', 'spec.loadBalancerIP is ignored for headless services');
  if (isHeadless && spec.sessionAffinity === 'ClientIP')
    warn('', 'spec.SessionAffinity is ignored for headless services');
  if ((spec.externalIPs ?? []).length > 0) {
    if (isHeadless) warn('', 'spec.externalIPs is ignored for headless services');
    else if (isName) warn('', 'spec.externalIPs is ignored when spec.type is "ExternalName"');
    else
      warn('', 'spec.externalIPs is deprecated and may no longer be implemented in some clusters');
  }

  if (!isName && spec.externalName)
    warn('', 'spec.externalName is ignored when spec.type is not "ExternalName"');
  if (spec.trafficDistribution === 'PreferClose')
    warn('spec.trafficDistribution', '"PreferClose" is deprecated; use "PreferSameZone"');
}

const byKind: Readonly<Record<string, (warn: Warn, object: never, old: never) => void>> = {
  Deployment: warnOfWorkload,
  ReplicaSet: warnOfWorkload,
  ReplicationController: warnOfWorkload,
  Service: warnOfService,
  DaemonSet: (warn, { spec }: Workload) => warnOfTemplate(warn, 'spec.template', spec.template),
  PodTemplate: (warn, { template }: PodTemplate) => warnOfTemplate(warn, 'template', template),
  Pod(warn, pod: Pod, old?: Pod) {
    if (old !== undefined) return;
    warnOfName(warn, pod, "the Pod's hostname");
    warnOfPod(warn, '', pod.spec, pod.metadata.annotations);
  },
  StatefulSet(warn, { spec }: StatefulSet) {
    warnOfTemplate(warn, 'spec.template', spec.template);
    spec.volumeClaimTemplates?.forEach((claim, index) =>
      warnOfBytes(warn, `spec.volumeClaimTemplates[${index}].resources`, claim.spec?.resources),
    );
    if ((spec.revisionHistoryLimit ?? 0) < 0)
      warn(
        'spec.revisionHistoryLimit',
        'a negative value retains all historical revisions; a value >= 0 is recommended',
      );
  },
  Job(warn, job: Job, old?: Job) {
    if (old === undefined) warnOfName(warn, job);
    warnOfJobSpec(warn, 'spec', job.spec);
  },
  CronJob(warn, job: CronJob, old?: CronJob) {
    if (old === undefined) warnOfName(warn, job);
    if (job.spec.jobTemplate.spec !== undefined)
      warnOfJobSpec(warn, 'spec.jobTemplate.spec', job.spec.jobTemplate.spec);
  },
  Ingress(warn, { metadata, spec }: Ingress, old?: Ingress) {
    const key = 'kubernetes.io/ingress.class';
    if (
      old === undefined &&
      metadata.annotations?.[key] !== undefined &&
      spec?.ingressClassName === undefined
    )
      warn('', `annotation "${key}" is deprecated, please use 'spec.ingressClassName' instead`);
  },
  PersistentVolumeClaim(warn, claim: PersistentVolumeClaim) {
    warnOfClassAnnotation(warn, claim);
    warnOfBytes(warn, 'spec.resources', claim.spec.resources);
  },
  PersistentVolume(warn, volume: PersistentVolume) {
    const { spec } = volume;
    warnOfClassAnnotation(warn, volume);

    const options = 'volume.beta.kubernetes.io/mount-options';
    if (volume.metadata.annotations?.[options] !== undefined)
      warn(
        `metadata.annotations[${options}]`,
        'deprecated since v1.31; use "mountOptions" attribute instead',
      );
    if (spec.persistentVolumeReclaimPolicy === 'Recycle')
      warn(
        'spec.persistentVolumeReclaimPolicy',
        'The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
      );
    spec.nodeAffinity?.required?.nodeSelectorTerms?.forEach((term, index) =>
      warnOfNodeTerm(warn, `spec.nodeAffinity.required.nodeSelectorTerms[${index}]`, term),
    );
    warnOfVolume(warn, 'spec', spec);
  },
  StorageClass(warn, { allowedTopologies }: StorageClass) {
    allowedTopologies?.forEach((term, index) =>
      term.matchLabelExpressions?.forEach(({ key }, at) => {
        const text = oldNodeLabels.get(key);
        if (text !== undefined)
          warn(`allowedTopologies[${index}].matchLabelExpressions[${at}].key`, text);
      }),
    );
  },
  CSIStorageCapacity(warn, { nodeTopology }: CSIStorageCapacity) {
    nodeTopology?.matchExpressions?.forEach(({ key }, index) =>
      warnOfNodeLabel(warn, `nodeTopology.matchExpressions[${index}].key`, key),
    );
    for (const [label, text] of oldNodeLabels)
      if (nodeTopology?.matchLabels?.[label] !== undefined)
        warn(`nodeTopology.matchLabels.${label}`, text);
  },
  CSIDriver(warn, { spec }: CSIDriver, old?: CSIDriver) {
    if (
      spec.serviceAccountTokenInSecrets === undefined &&
      spec.tokenRequests !== undefined &&
      !sameJson(spec.tokenRequests, old?.spec.tokenRequests)
    )
      warn(
        '',
        'spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to true to prevent possible logging of tokens in volume attributes',
      );
  },
  Secret(warn, { type, data = {} }: Secret) {
    if (type !== 'kubernetes.io/tls') return;

    const problem = findKeyPairProblem(
      decodeBase64(data['tls.crt'] ?? '') ?? '',
      decodeBase64(data['tls.key'] ?? '') ?? '',
    );
    if (problem !== undefined) warn('tls', problem);
  },
  ServiceAccount(warn, { metadata }: ApiObject, old?: ApiObject) {
    const key = 'kubernetes.io/enforce-mountable-secrets';
    if (metadata.annotations?.[key] !== undefined && old?.metadata.annotations?.[key] === undefined)
      warn(
        `metadata.annotations[${key}]`,
        'deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets',
      );
  },
  Endpoints(warn, { subsets }: Endpoints) {
    subsets?.forEach((subset, index) => {
      for (const list of ['addresses', 'notReadyAddresses'] as const)
        subset[list]?.forEach(({ ip }, at) => {
          if (ip.includes(':')) warnOfIp(warn, `subsets[${index}].${list}[${at}].ip`, ip);
        });
    });
  },
  EndpointSlice(warn, { addressType }: EndpointSlice) {
    if (addressType === 'FQDN') warn('spec.addressType', 'FQDN endpoints are deprecated');
  },
  Node(warn, { spec }: Node) {
    if (spec?.externalID)
      warn('spec.externalID', 'this field is deprecated, and is unused by Kubernetes');
  },
  CustomResourceDefinition(
    warn,
    definition: CustomResourceDefinition,
    old?: CustomResourceDefinition,
  ) {
    const [formats = [], before = []] = [definition, old].map((each) =>
      each?.spec.versions.flatMap(({ schema }) => unknownFormats(schema?.openAPIV3Schema)),
    );
    for (const format of formats)
      if (!before.includes(format)) warn('', `unrecognized format "${format}"`);
  },
  RuntimeClass(warn, { scheduling }: RuntimeClass) {
    for (const [label, text] of oldNodeLabels)
      if (scheduling?.nodeSelector?.[label] !== undefined) warn('scheduling.nodeSelector', text);
  },
};
