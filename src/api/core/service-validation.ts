// Validates Services (pkg/apis/core/validation, and the address checks of
// pkg/registry/core/service), with upstream's messages and order.
import type { FieldError } from '../contract.ts';
import type { Service, ServicePort, ServiceSpec } from '../generated/core-v1.ts';
import {
  isDns1123Label,
  isDns1123Subdomain,
  isPortNumber,
  isQualifiedName,
} from '../meta/names.ts';
import { checkCidr, checkIp, checkReachableIp } from '../networking/address-validation.ts';
import { parseIp } from '../networking/ip.ts';
import {
  checkOneOf,
  checkText,
  duplicate,
  forbidden,
  invalid,
  required,
  type FieldErrors,
} from '../validation/field-error.ts';
import { validateLabels } from '../validation/metadata.ts';
import { checkPortNumberOrName } from './port-validation.ts';

export const usesNodePorts = (spec: ServiceSpec): boolean =>
  spec.type === 'NodePort' || spec.type === 'LoadBalancer';
export const isReachable = (spec: ServiceSpec): boolean =>
  usesNodePorts(spec) || (spec.type === 'ClusterIP' && (spec.externalIPs ?? []).length > 0);
export const needsHealthPort = (spec: ServiceSpec): boolean =>
  spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local';

/** Fast path: at most one IPv4 address. */
function hasPlainAddress({
  type,
  clusterIP = '',
  clusterIPs = [clusterIP],
  ipFamilies = [],
  ipFamilyPolicy: policy = 'SingleStack',
}: ServiceSpec): boolean {
  return (
    type === 'ExternalName' ||
    (clusterIPs.join() === clusterIP &&
      (clusterIP === '' || clusterIP === 'None' || parseIp(clusterIP)?.family === 4) &&
      (ipFamilies.length === 0 || ipFamilies.join() === 'IPv4') &&
      policy === 'SingleStack')
  );
}

/**
 * Validates the requested addresses and families in this IPv4-only cluster. These errors come
 * before all others.
 */
function checkAddresses(errors: FieldErrors, spec: ServiceSpec): void {
  const {
    clusterIP = '',
    ipFamilies = [],
    ipFamilyPolicy: policy = 'SingleStack',
    selector = {},
  } = spec;
  const ips = spec.clusterIPs ?? (clusterIP === '' ? [] : [clusterIP]);
  const at = 'spec.clusterIPs';
  if (clusterIP === '' && ips.length > 0)
    errors.push(invalid(at, ips, 'must be empty when `clusterIP` is not specified'));
  if (clusterIP !== '' && ips[0] !== clusterIP)
    errors.push(invalid(at, ips, 'first value must match `clusterIP`'));
  ipFamilies.forEach((family, index) => {
    checkOneOf(errors, family, `spec.ipFamilies[${index}]`, ['IPv4', 'IPv6']);
    if (ipFamilies.indexOf(family) < index)
      errors.push(duplicate(`spec.ipFamilies[${index}]`, family));
  });
  checkOneOf(errors, policy, 'spec.ipFamilyPolicy', [
    'PreferDualStack',
    'RequireDualStack',
    'SingleStack',
  ]);
  if (ips[0] === 'None' && ips.length > 1)
    errors.push(invalid(at, ips, "'None' must be the first and only value"));
  ips.forEach((ip, index) => {
    if (ip !== 'None' || index > 0) checkIp(errors, ip, `${at}[${index}]`);
  });
  if (ips.length > 2) errors.push(invalid(at, ips, 'may only hold up to 2 values'));
  ips.forEach((ip, index) => {
    const [family, wanted] = [parseIp(ip)?.family, ipFamilies[index]];
    if (family !== undefined && /^IPv[46]$/.test(wanted ?? '') && wanted !== `IPv${family}`)
      errors.push(
        invalid(
          `${at}[${index}]`,
          ip,
          `expected an ${wanted} value as indicated by \`ipFamilies[${index}]\``,
        ),
      );
  });
  if (errors.length > 0) return;

  const refuse = (field: string, value: unknown, detail: string): void =>
    void errors.push(invalid(`spec.${field}`, value, detail));
  // A headless Service without a selector may use any family.
  if (clusterIP === 'None' && Object.keys(selector).length === 0) return;
  if (policy === 'SingleStack' && ips.length === 2)
    refuse(
      'ipFamilyPolicy',
      policy,
      "must be 'RequireDualStack' or 'PreferDualStack' when multiple cluster IPs are specified",
    );
  if (policy === 'SingleStack' && ipFamilies.length === 2)
    refuse(
      'ipFamilyPolicy',
      policy,
      "must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are specified",
    );
  ips.forEach((ip, index) => {
    if (ip.includes(':') && ipFamilies[index] === undefined)
      refuse(`clusterIPs[${index}]`, ips, 'IPv6 is not configured on this cluster');
  });
  if (errors.length > 0) return;
  if (policy === 'RequireDualStack')
    refuse('ipFamilyPolicy', policy, 'this cluster is not configured for dual-stack services');
  if (ipFamilies.includes('IPv6'))
    refuse(`ipFamilies[${ipFamilies.indexOf('IPv6')}]`, 'IPv6', 'not configured on this cluster');
}

function validatePort(
  errors: FieldErrors,
  port: ServicePort,
  field: string,
  named: boolean,
  names: Set<string>,
): void {
  if (port.name) {
    checkText(errors, port.name, `${field}.name`, isDns1123Label);
    if (names.has(port.name)) errors.push(duplicate(`${field}.name`, port.name));
    names.add(port.name);
  } else if (named) errors.push(required(`${field}.name`));
  for (const problem of isPortNumber(port.port ?? 0))
    errors.push(invalid(`${field}.port`, port.port ?? 0, problem));
  checkOneOf(errors, port.protocol, `${field}.protocol`, ['SCTP', 'TCP', 'UDP']);
  checkPortNumberOrName(errors, port.targetPort, `${field}.targetPort`);
  if (port.appProtocol !== undefined)
    checkText(errors, port.appProtocol, `${field}.appProtocol`, isQualifiedName);
}

/** Rejects duplicate ports. */
function checkPairs(errors: FieldErrors, spec: ServiceSpec): void {
  const taken = (spec.ports ?? []).flatMap(({ protocol, port, nodePort }) => [
    `${protocol}/${port}`,
    ...(nodePort
      ? [`${protocol}/node/${nodePort}`, ...(spec.type === 'ClusterIP' ? ['', ''] : [])]
      : []),
  ]);
  if (new Set(taken).size < taken.length) reportPortConflicts(errors, spec);
}

function reportPortConflicts(errors: FieldErrors, { type, ports = [] }: ServiceSpec): void {
  ports.forEach(({ nodePort }, index) => {
    if (nodePort && type === 'ClusterIP')
      errors.push(
        forbidden(`spec.ports[${index}].nodePort`, "may not be used when `type` is 'ClusterIP'"),
      );
  });

  const seen = new Set<string>();
  const isNew = (pair: string): boolean => !seen.has(pair) && seen.add(pair) !== undefined;
  ports.forEach(({ protocol, nodePort }, index) => {
    if (nodePort && !isNew(`${protocol}/node/${nodePort}`))
      errors.push(duplicate(`spec.ports[${index}].nodePort`, nodePort));
  });
  ports.forEach(({ protocol = '', port }, index) => {
    if (!isNew(`${protocol}/${port}`))
      errors.push({
        ...duplicate(`spec.ports[${index}]`, null),
        valueText: JSON.stringify({
          Name: '',
          Protocol: protocol,
          AppProtocol: null,
          Port: port,
          TargetPort: 0,
          NodePort: 0,
        }),
      });
  });
}

function checkExternalName(errors: FieldErrors, spec: ServiceSpec): void {
  const { clusterIP } = spec;
  for (const [name, given] of Object.entries({
    clusterIPs: spec.clusterIPs ?? (clusterIP || undefined),
    ipFamilies: spec.ipFamilies,
    ipFamilyPolicy: spec.ipFamilyPolicy,
  }))
    if (given !== undefined)
      errors.push(forbidden(`spec.${name}`, 'may not be set for ExternalName services'));
  const name = (spec.externalName ?? '').replace(/\.$/, '');
  if (name === '') errors.push(required('spec.externalName'));
  else checkText(errors, name, 'spec.externalName', isDns1123Subdomain);
}

/** Validates the fields that only LoadBalancer Services may have. */
function checkBalancer(errors: FieldErrors, spec: ServiceSpec): void {
  const { loadBalancerSourceRanges: ranges = [], loadBalancerClass } = spec;
  const only = (field: string): FieldError =>
    forbidden(`spec.${field}`, "may only be used when `type` is 'LoadBalancer'");
  const isBalancer = spec.type === 'LoadBalancer';
  if (!isBalancer && ranges.length > 0) errors.push(only('LoadBalancerSourceRanges'));
  ranges.forEach((range, index) =>
    checkCidr(errors, range.trim(), `spec.LoadBalancerSourceRanges[${index}]`),
  );
  if (!isBalancer && spec.allocateLoadBalancerNodePorts !== undefined)
    errors.push(only('allocateLoadBalancerNodePorts'));
  if (!isBalancer && loadBalancerClass !== undefined) errors.push(only('loadBalancerClass'));
  if (isBalancer && loadBalancerClass !== undefined)
    checkText(errors, loadBalancerClass, 'spec.loadBalancerClass', isQualifiedName);
}

function checkAffinityTimeout(errors: FieldErrors, timeout: number | undefined): void {
  if (timeout !== undefined && (timeout <= 0 || timeout > 86_400))
    errors.push(
      invalid(
        'spec.sessionAffinityConfig.clientIP.timeoutSeconds',
        timeout,
        'must be greater than 0 and less than 86400',
      ),
    );
}

/** Validates the annotations that are older forms of another annotation or of a field. */
function checkOldAnnotations(
  errors: FieldErrors,
  annotations: Readonly<Record<string, string>>,
  spec: ServiceSpec,
): void {
  const [mode, hints] = [
    'service.kubernetes.io/topology-mode',
    'service.kubernetes.io/topology-aware-hints',
  ];
  if (mode in annotations && hints in annotations && annotations[mode] !== annotations[hints])
    errors.push(
      invalid(
        `metadata.annotations[${mode}]`,
        annotations[mode],
        `must match annotations[${hints}] when both are specified`,
      ),
    );

  const key = 'service.beta.kubernetes.io/load-balancer-source-ranges';
  const ranges = annotations[key]?.trim();
  if (ranges === undefined || spec.loadBalancerSourceRanges !== undefined) return;
  if (spec.type !== 'LoadBalancer')
    errors.push(
      forbidden(`metadata.annotations[${key}]`, "may only be used when `type` is 'LoadBalancer'"),
    );
  if (ranges !== '')
    for (const range of ranges.split(','))
      checkCidr(errors, range.trim(), `metadata.annotations[${key}]`);
}

export function validateService({ metadata, spec }: Service): readonly FieldError[] {
  const errors: FieldErrors = [];
  const {
    type,
    ports = [],
    sessionAffinity,
    externalTrafficPolicy: policy,
    healthCheckNodePort: health,
  } = spec;
  const headless = spec.clusterIP === 'None';
  if (!hasPlainAddress(spec)) checkAddresses(errors, spec);
  if (errors.length > 0) return errors;
  if (metadata.annotations !== undefined) checkOldAnnotations(errors, metadata.annotations, spec);
  if (ports.length === 0 && !headless && type !== 'ExternalName')
    errors.push(required('spec.ports'));
  if (headless && usesNodePorts(spec))
    errors.push(
      invalid('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${type} services`),
    );
  if (type === 'ExternalName') checkExternalName(errors, spec);

  const names = new Set<string>();
  ports.forEach((port, index) =>
    validatePort(errors, port, `spec.ports[${index}]`, ports.length > 1, names),
  );
  validateLabels(errors, spec.selector, 'spec.selector');
  checkOneOf(errors, sessionAffinity, 'spec.sessionAffinity', ['ClientIP', 'None']);
  if (sessionAffinity === 'ClientIP')
    checkAffinityTimeout(errors, spec.sessionAffinityConfig?.clientIP?.timeoutSeconds);
  spec.externalIPs?.forEach((ip, index) => {
    checkIp(errors, ip, `spec.externalIPs[${index}]`);
    checkReachableIp(errors, ip, `spec.externalIPs[${index}]`);
  });
  checkOneOf(errors, type, 'spec.type', ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort']);
  checkPairs(errors, spec);
  if (
    (spec.loadBalancerSourceRanges ??
      spec.allocateLoadBalancerNodePorts ??
      spec.loadBalancerClass) !== undefined
  )
    checkBalancer(errors, spec);
  if (isReachable(spec))
    checkOneOf(errors, policy, 'spec.externalTrafficPolicy', ['Cluster', 'Local']);
  else if (policy !== undefined)
    errors.push(
      invalid(
        'spec.externalTrafficPolicy',
        policy,
        'may only be set for externally-accessible services',
      ),
    );
  if (health && !needsHealthPort(spec))
    errors.push(
      invalid(
        'spec.healthCheckNodePort',
        health,
        "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
      ),
    );
  else if (health)
    for (const problem of isPortNumber(health))
      errors.push(invalid('spec.healthCheckNodePort', health, problem));
  checkOneOf(errors, spec.internalTrafficPolicy, 'spec.internalTrafficPolicy', [
    'Cluster',
    'Local',
  ]);
  checkOneOf(errors, spec.trafficDistribution, 'spec.trafficDistribution', [
    'PreferClose',
    'PreferSameZone',
    'PreferSameNode',
  ]);

  return errors;
}

export function validateServiceUpdate(next: Service, old: Service): readonly FieldError[] {
  const errors: FieldErrors = [];
  const [spec, before] = [next.spec, old.spec];
  if (!hasPlainAddress(spec)) checkAddresses(errors, spec);
  if (errors.length > 0) return errors;

  const isNamed = spec.type === 'ExternalName' || before.type === 'ExternalName';
  if (
    !isNamed &&
    before.ipFamilies?.length === 2 &&
    spec.ipFamilies?.length === 1 &&
    spec.ipFamilyPolicy !== 'SingleStack'
  )
    return [
      invalid(
        'spec.ipFamilyPolicy',
        spec.ipFamilyPolicy,
        "must be 'SingleStack' to release the secondary IP family",
      ),
    ];
  if (!isNamed && before.clusterIPs !== undefined && spec.clusterIPs?.[0] !== before.clusterIPs[0])
    errors.push(
      invalid(
        'spec.clusterIPs[0]',
        spec.clusterIPs ?? null,
        spec.clusterIPs === undefined
          ? 'primary clusterIP can not be unset'
          : 'may not change once set',
      ),
    );
  if (
    spec.type === 'LoadBalancer' &&
    before.type === 'LoadBalancer' &&
    spec.loadBalancerClass !== before.loadBalancerClass
  )
    errors.push(
      invalid('spec.loadBalancerClass', spec.loadBalancerClass ?? null, 'may not change once set'),
    );
  if (
    needsHealthPort(spec) &&
    needsHealthPort(before) &&
    spec.healthCheckNodePort !== before.healthCheckNodePort
  )
    errors.push(forbidden('spec.healthCheckNodePort', 'field is immutable'));
  return [...errors, ...validateService(next)];
}
