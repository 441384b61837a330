// NetworkPolicy: which pods may talk to which.
import type { FieldError } from '../contract.ts';
import { checkPortNumberOrName } from '../core/port-validation.ts';
import type {
  IPBlock,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicySpec,
} from '../generated/networking-v1.ts';
import { columns, declareKind, fill, mapField, mapSame } from '../kind.ts';
import { formatLabelSelector } from '../meta/labels.ts';
import { age } from '../printing/cells.ts';
import {
  checkOneOf,
  forbidden,
  invalid,
  notSupported,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { validateLabelSelector } from '../validation/selector.ts';
import { checkCidr } from './address-validation.ts';
import { maskIp, parseCidr } from './ip.ts';

const withProtocol = (ports: readonly NetworkPolicyPort[]): readonly NetworkPolicyPort[] =>
  mapSame(ports, (port) => fill(port, { protocol: 'TCP' }));

function defaultPolicy(policy: NetworkPolicy): NetworkPolicy {
  let spec: NetworkPolicySpec = fill(policy.spec ?? ({} as NetworkPolicySpec), { podSelector: {} });
  spec = mapField(spec, 'ingress', (rules) =>
    mapSame(rules, (rule) => mapField(rule, 'ports', withProtocol)),
  );
  spec = mapField(spec, 'egress', (rules) =>
    mapSame(rules, (rule) => mapField(rule, 'ports', withProtocol)),
  );
  if ((spec.policyTypes ?? []).length === 0)
    spec = {
      ...spec,
      policyTypes: (spec.egress ?? []).length > 0 ? ['Ingress', 'Egress'] : ['Ingress'],
    };
  return spec === policy.spec ? policy : { ...policy, spec };
}

function validatePeer(errors: FieldErrors, peer: NetworkPolicyPeer, field: string): void {
  validateLabelSelector(errors, peer.podSelector, `${field}.podSelector`);
  validateLabelSelector(errors, peer.namespaceSelector, `${field}.namespaceSelector`);
  if (peer.ipBlock !== undefined) checkBlock(errors, peer.ipBlock, `${field}.ipBlock`);

  const selects = peer.podSelector !== undefined || peer.namespaceSelector !== undefined;
  if (!selects && peer.ipBlock === undefined) errors.push(required(field, 'must specify a peer'));
  if (selects && peer.ipBlock !== undefined)
    errors.push(forbidden(field, 'may not specify both ipBlock and another peer'));
}

function checkBlock(errors: FieldErrors, { cidr, except }: IPBlock, field: string): void {
  if (!cidr) {
    errors.push(required(`${field}.cidr`));
    return;
  }

  checkCidr(errors, cidr, `${field}.cidr`);

  const whole = parseCidr(cidr);
  except?.forEach((each, index) => {
    const at = `${field}.except[${index}]`;
    checkCidr(errors, each, at);

    const part = parseCidr(each);
    if (whole === undefined || part === undefined) return;
    if (
      part.ip.family !== whole.ip.family ||
      part.prefix <= whole.prefix ||
      maskIp(part.ip, whole.prefix).bits !== maskIp(whole.ip, whole.prefix).bits
    )
      errors.push(invalid(at, each, 'must be a strict subset of `cidr`'));
  });
}

function validatePort(
  errors: FieldErrors,
  { protocol, port, endPort }: NetworkPolicyPort,
  field: string,
): void {
  checkOneOf(errors, protocol, `${field}.protocol`, ['TCP', 'UDP', 'SCTP']);
  if (port !== undefined) checkPortNumberOrName(errors, port, `${field}.port`);
  if (endPort === undefined) return;
  if (typeof port !== 'number')
    errors.push(
      invalid(
        `${field}.endPort`,
        endPort,
        `may not be specified when \`port\` is ${port === undefined ? 'not specified' : 'non-numeric'}`,
      ),
    );
  else {
    if (endPort < port)
      errors.push(invalid(`${field}.endPort`, port, 'must be greater than or equal to `port`'));
    checkPortNumberOrName(errors, endPort, `${field}.endPort`);
  }
}

function validatePolicy({ spec }: NetworkPolicy): readonly FieldError[] {
  const errors: FieldErrors = [];
  validateLabelSelector(errors, spec.podSelector, 'spec.podSelector');
  spec.ingress?.forEach((rule, index) => {
    rule.ports?.forEach((port, at) =>
      validatePort(errors, port, `spec.ingress[${index}].ports[${at}]`),
    );
    rule.from?.forEach((peer, at) =>
      validatePeer(errors, peer, `spec.ingress[${index}].from[${at}]`),
    );
  });
  spec.egress?.forEach((rule, index) => {
    rule.ports?.forEach((port, at) =>
      validatePort(errors, port, `spec.egress[${index}].ports[${at}]`),
    );
    rule.to?.forEach((peer, at) => validatePeer(errors, peer, `spec.egress[${index}].to[${at}]`));
  });
  if ((spec.policyTypes ?? []).length > 2)
    errors.push(
      invalid('spec.policyTypes', spec.policyTypes, 'may not specify more than two policyTypes'),
    );
  spec.policyTypes?.forEach((type, index) => {
    if (type !== 'Ingress' && type !== 'Egress')
      errors.push(notSupported(`spec.policyTypes[${index}]`, type, ['Ingress', 'Egress']));
  });

  return errors;
}

export const networkPolicyKind = declareKind<NetworkPolicy>({
  group: 'networking.k8s.io',
  kind: 'NetworkPolicy',
  resource: 'networkpolicies',
  shortNames: ['netpol'],
  storagePrefix: 'networkpolicies',
  definition: 'io.k8s.api.networking.v1.NetworkPolicy',
  generation: true,
  defaults: defaultPolicy,
  validate: validatePolicy,
  columns: columns('Name Pod-Selector Age'),
  row: (policy, nowMs) => [
    policy.metadata.name,
    formatLabelSelector(policy.spec.podSelector),
    age(policy, nowMs),
  ],
});
