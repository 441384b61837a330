// Node: a machine that runs pods.
import type { Node } from '../generated/core-v1.ts';
import { columns, declareKind, fill, mapField, withoutFields } from '../kind.ts';
import { isQualifiedName, isValidLabelValue } from '../meta/names.ts';
import { checkCidr } from '../networking/address-validation.ts';
import { age, none, unknown } from '../printing/cells.ts';
import {
  checkOneOf,
  checkText,
  duplicate,
  forbidden,
  invalid,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { checkAmount } from './resource-validation.ts';

const roleLabel = 'node-role.kubernetes.io/';

function nodeRoles(labels: Readonly<Record<string, string>> | undefined): readonly string[] {
  const roles = new Set<string>();
  for (const key in labels) {
    if (key.startsWith(roleLabel) && key.length > roleLabel.length)
      roles.add(key.slice(roleLabel.length));
    else if (key === 'kubernetes.io/role' && labels[key]) roles.add(labels[key] ?? '');
  }

  return [...roles].sort();
}

function validateTaints(errors: FieldErrors, taints: NonNullable<Node['spec']>['taints']): void {
  const seen = new Set<string>();
  taints?.forEach((taint, index) => {
    // The real server reports taints under this path.
    const at = `metadata.taints[${index}]`;
    checkText(errors, taint.key, `${at}.key`, isQualifiedName);
    for (const problem of isValidLabelValue(taint.value ?? ''))
      errors.push(invalid(`${at}.value`, taint.value, problem));
    if (!taint.effect) errors.push(required(`${at}.effect`));
    else
      checkOneOf(errors, taint.effect, `${at}.effect`, [
        'NoSchedule',
        'PreferNoSchedule',
        'NoExecute',
      ]);

    const pair = `${taint.effect}/${taint.key}`;
    if (seen.has(pair))
      errors.push({
        ...duplicate(at, null),
        valueText: JSON.stringify({
          Key: taint.key,
          Value: taint.value ?? '',
          Effect: taint.effect,
          TimeAdded: taint.timeAdded ?? null,
        }),
        detail: 'taints must be unique by key and effect pair',
      });
    seen.add(pair);
  });
}

function validateNode({ spec, status }: Node): FieldErrors {
  const errors: FieldErrors = [];
  validateTaints(errors, spec?.taints);
  if (!isObviouslyValid(status)) errors.push(...validateNodeStatus({ ...status, addresses: [] }));
  spec?.podCIDRs?.forEach((cidr, index) => checkCidr(errors, cidr, `spec.podCIDRs[${index}]`));
  return errors;
}

type NodeStatus = NonNullable<Node['status']>;

/** Fast path for the frequent status updates: simple quantities and no duplicate addresses. */
function isObviouslyValid({ capacity, allocatable, addresses = [] }: NodeStatus = {}): boolean {
  for (const amounts of [capacity, allocatable])
    for (const name in amounts)
      if (
        !/^\d+([kMGTPE]|[KMGTPE]i)?$/.test(amounts[name] ?? '') &&
        !(name === 'cpu' && /^\d+m$/.test(amounts[name] ?? ''))
      )
        return false;
  return (
    new Set(addresses.map(({ type, address }) => `${type} ${address}`)).size === addresses.length
  );
}

function validateNodeStatus({ capacity, allocatable, addresses }: NodeStatus = {}): FieldErrors {
  const errors: FieldErrors = [];
  for (const [part, amounts] of Object.entries({ capacity, allocatable })) {
    for (const [name, text] of Object.entries(amounts ?? {}))
      checkAmount(errors, name, text, `status.${part}.${name}`);
  }

  const seen = new Set<string>();
  addresses?.forEach(({ type, address }, index) => {
    const text = JSON.stringify({ Type: type, Address: address });
    if (seen.has(text))
      errors.push({ ...duplicate(`status.addresses[${index}]`, null), valueText: text });
    seen.add(text);
  });

  return errors;
}

function address(node: Node, type: string): string {
  return node.status?.addresses?.find((each) => each.type === type)?.address ?? none;
}

/** Dynamic kubelet configuration was removed in v1.24. */
const withoutConfigSource = (node: Node): Node =>
  mapField(node, 'spec', (spec) => withoutFields(spec, 'configSource'));

export const nodeKind = declareKind<Node>({
  kind: 'Node',
  resource: 'nodes',
  shortNames: ['no'],
  namespaced: false,
  subresources: ['proxy', 'status'],
  storagePrefix: 'minions',
  definition: 'io.k8s.api.core.v1.Node',
  // A kubelet includes its status when it registers, so keep the status on create.
  initialStatus: ({ status = {} }) =>
    status.capacity === undefined ? status : fill(status, { allocatable: status.capacity }),
  defaults: (node) => {
    const { podCIDR = '', podCIDRs = [] } = node.spec ?? {};
    // A podCIDR that differs from podCIDRs[0] wins, because the client supports only the older
    // field.
    if (podCIDR !== '' && podCIDR !== podCIDRs[0])
      return { ...node, spec: { ...node.spec, podCIDRs: [podCIDR] } };
    if (podCIDR === '' && podCIDRs[0] !== undefined)
      return { ...node, spec: { ...node.spec, podCIDR: podCIDRs[0] } };
    return node.spec === undefined ? { ...node, spec: {} } : node;
  },
  prepareForCreate: withoutConfigSource,
  prepareForUpdate: withoutConfigSource,
  validate: validateNode,
  validateStatus: ({ status }) => (isObviouslyValid(status) ? [] : validateNodeStatus(status)),
  validateUpdate: (next, old) => {
    const errors: FieldErrors = [];
    validateTaints(errors, next.spec?.taints);

    const cidrs = old.spec?.podCIDRs ?? [];
    if (cidrs.length > 0 && JSON.stringify(cidrs) !== JSON.stringify(next.spec?.podCIDRs ?? []))
      errors.push(
        forbidden('spec.podCIDRs', 'node updates may not change podCIDR except from "" to valid'),
      );
    if (old.spec?.providerID && next.spec?.providerID !== old.spec.providerID)
      errors.push(
        forbidden(
          'spec.providerID',
          'node updates may not change providerID except from "" to valid',
        ),
      );
    if (next.spec?.externalID !== old.spec?.externalID)
      errors.push(forbidden('spec.externalID', 'may not be updated'));
    return errors;
  },
  columns: columns(
    'Name Status Roles Age Version',
    'Internal-IP External-IP OS-Image Kernel-Version Container-Runtime',
  ),
  row: (node, nowMs) => {
    const ready = node.status?.conditions?.find((condition) => condition.type === 'Ready');
    const readiness = ready?.status === 'True' ? 'Ready' : 'NotReady';
    const status = [
      ready === undefined ? 'Unknown' : readiness,
      ...(node.spec?.unschedulable === true ? ['SchedulingDisabled'] : []),
    ];
    const info = node.status?.nodeInfo;
    return [
      node.metadata.name,
      status.join(','),
      nodeRoles(node.metadata.labels).join(',') || none,
      age(node, nowMs),
      info?.kubeletVersion ?? '',
      address(node, 'InternalIP'),
      address(node, 'ExternalIP'),
      info?.osImage || unknown,
      info?.kernelVersion || unknown,
      info?.containerRuntimeVersion || unknown,
    ];
  },
  selectableFields: (node) => ({
    'spec.unschedulable': node.spec?.unschedulable === true ? 'true' : 'false',
  }),
});
