// Service: a stable address for the pods that match a selector.
import type { Service, ServicePort, ServiceSpec } from '../generated/core-v1.ts';
import { columns, declareKind, fill, mapField, mapSame } from '../kind.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { age, formatLabels, none } from '../printing/cells.ts';
import {
  isReachable,
  needsHealthPort,
  usesNodePorts,
  validateService,
  validateServiceUpdate,
} from './service-validation.ts';
import { validateServiceStatus } from '../networking/load-balancer-status.ts';

function defaultService(service: Service): Service {
  let spec: ServiceSpec = fill(service.spec ?? {}, { sessionAffinity: 'None', type: 'ClusterIP' });
  if (spec.sessionAffinity === 'None' && spec.sessionAffinityConfig !== undefined) {
    const { sessionAffinityConfig: _, ...rest } = spec;
    spec = rest;
  }

  if (spec.sessionAffinity === 'ClientIP') {
    const timeoutSeconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds;
    if (timeoutSeconds === undefined)
      spec = { ...spec, sessionAffinityConfig: { clientIP: { timeoutSeconds: 10_800 } } };
  }

  spec = mapField(spec, 'ports', (ports) =>
    mapSame(ports, (port) => {
      const next = fill(port, { protocol: 'TCP' });
      return next.targetPort === undefined || next.targetPort === 0 || next.targetPort === ''
        ? { ...next, targetPort: next.port }
        : next;
    }),
  );
  if (usesNodePorts(spec)) spec = fill(spec, { externalTrafficPolicy: 'Cluster' });
  else if (spec.type === 'ClusterIP' && (spec.externalIPs ?? []).length > 0)
    spec = fill(spec, { externalTrafficPolicy: 'Cluster' });
  if (spec.type !== 'ExternalName') spec = fill(spec, { internalTrafficPolicy: 'Cluster' });
  if (spec.type === 'LoadBalancer') spec = fill(spec, { allocateLoadBalancerNodePorts: true });
  return spec === service.spec ? service : { ...service, spec };
}

/** Defaults the ipMode of load balancer addresses to VIP. */
function defaultStatus(service: Service): Service {
  const { spec, status } = service;
  const ingress = status?.loadBalancer?.ingress;
  if (spec.type !== 'LoadBalancer' || ingress === undefined) return service;
  return {
    ...service,
    status: {
      ...status,
      loadBalancer: {
        ...status?.loadBalancer,
        ingress: ingress.map((each) =>
          each.ip === undefined ? each : { ...each, ipMode: each.ipMode ?? 'VIP' },
        ),
      },
    },
  };
}

const nodePortSet = (spec: Service['spec']): string =>
  [...new Set((spec.ports ?? []).map((port) => port.nodePort ?? 0).filter((port) => port > 0))]
    .sort((a, b) => a - b)
    .join();

/**
 * Drops the fields that only the previous type needed, unless the update changed them (service
 * storage, dropTypeDependentFields).
 */
function dropTypeDependentFields(service: Service, old: Service): Service {
  let spec = service.spec;
  const before = old.spec;
  const without = (name: keyof Service['spec']): void => {
    const { [name]: _, ...rest } = spec;
    spec = rest as Service['spec'];
  };

  if (usesNodePorts(before) && !usesNodePorts(spec) && nodePortSet(before) === nodePortSet(spec)) {
    spec = { ...spec, ports: (spec.ports ?? []).map(({ nodePort: _, ...port }) => port) };
  }

  if (needsHealthPort(before) && needsHealthPort(spec))
    spec = fill(spec, { healthCheckNodePort: before.healthCheckNodePort as number });
  if (
    needsHealthPort(before) &&
    !needsHealthPort(spec) &&
    before.healthCheckNodePort === spec.healthCheckNodePort
  )
    without('healthCheckNodePort');
  if (before.type === 'LoadBalancer' && spec.type !== 'LoadBalancer') {
    if (before.allocateLoadBalancerNodePorts === spec.allocateLoadBalancerNodePorts)
      without('allocateLoadBalancerNodePorts');
    if (before.loadBalancerClass === spec.loadBalancerClass) without('loadBalancerClass');
  }

  if (
    isReachable(before) &&
    !isReachable(spec) &&
    before.externalTrafficPolicy === spec.externalTrafficPolicy
  )
    without('externalTrafficPolicy');
  if (before.type === 'LoadBalancer' && spec.type !== 'LoadBalancer')
    return { ...service, spec, status: { ...service.status, loadBalancer: {} } };
  return spec === service.spec ? service : { ...service, spec };
}

/**
 * If only one of clusterIP and clusterIPs changed, updates the other to match (service strategy,
 * NormalizeClusterIPs).
 */
function alignClusterIps(service: Service, old: Service): Service {
  const { clusterIP, clusterIPs } = service.spec;
  const { clusterIP: oldIp, clusterIPs: oldIps } = old.spec;
  if (service.spec.type === 'ExternalName' && old.spec.type !== 'ExternalName') {
    // Drop the address when the type becomes ExternalName, unless the update changed it.
    const {
      clusterIP: _a,
      clusterIPs: _b,
      ipFamilies: _c,
      ipFamilyPolicy: _d,
      internalTrafficPolicy: _e,
      externalTrafficPolicy: _f,
      ...rest
    } = service.spec;

    return clusterIP === undefined || clusterIP === oldIp ? { ...service, spec: rest } : service;
  }

  // A client that omits clusterIP keeps the allocated one.
  const ip = clusterIP ?? oldIp;
  const isAlone =
    ip !== oldIp &&
    ip !== undefined &&
    oldIps !== undefined &&
    JSON.stringify(clusterIPs ?? oldIps) === JSON.stringify(oldIps);
  const ips = isAlone ? [ip, ...oldIps.slice(1)] : (clusterIPs ?? oldIps);
  return ip === clusterIP && ips === clusterIPs
    ? service
    : {
        ...service,
        spec: { ...service.spec, ...definedFields({ clusterIP: ip, clusterIPs: ips }) },
      };
}

/**
 * An update that omits the IP families or their policy keeps the old ones (service storage,
 * initIPFamilies).
 */
function keepFamilies(
  service: Service,
  { spec: { ipFamilies, ipFamilyPolicy } }: Service,
): Service {
  if (
    service.spec.type === 'ExternalName' ||
    ipFamilies === undefined ||
    ipFamilyPolicy === undefined
  )
    return service;

  const spec = fill(service.spec, { ipFamilies, ipFamilyPolicy });
  // A change to SingleStack releases the second family.
  const isReleased =
    spec.ipFamilyPolicy === 'SingleStack' &&
    ipFamilyPolicy !== 'SingleStack' &&
    spec.ipFamilies?.join() === ipFamilies.join();

  return { ...service, spec: isReleased ? { ...spec, ipFamilies: ipFamilies.slice(0, 1) } : spec };
}

function externalIp({ spec, status }: Service): string {
  const external = spec.externalIPs ?? [];
  switch (spec.type) {
    case 'ClusterIP':
    case 'NodePort':
      return external.length > 0 ? external.join(',') : none;
    case 'LoadBalancer': {
      const addresses = [
        ...new Set(
          (status?.loadBalancer?.ingress ?? [])
            .map((each) => each.ip || each.hostname || '')
            .filter((each) => each !== ''),
        ),
      ].sort();
      if (external.length > 0) return [...addresses, ...external].join(',');
      return addresses.length > 0 ? addresses.join(',') : '<pending>';
    }
    case 'ExternalName':
      return spec.externalName ?? '';
    default:
      return '<unknown>';
  }
}

const portsCell = (ports: readonly ServicePort[] | undefined): string =>
  (ports ?? []).length === 0
    ? none
    : (ports ?? [])
        .map(
          (port) =>
            `${port.port}${port.nodePort ? `:${port.nodePort}` : ''}/${port.protocol ?? 'TCP'}`,
        )
        .join(',');

export const serviceKind = declareKind<Service>({
  kind: 'Service',
  resource: 'services',
  shortNames: ['svc'],
  categories: ['all'],
  subresources: ['proxy', 'status'],
  storagePrefix: 'services/specs',
  definition: 'io.k8s.api.core.v1.Service',
  nameRule: 'label',
  initialStatus: () => ({ loadBalancer: {} }),
  defaults: defaultService,
  validate: validateService,
  validateStatus: ({ spec, status }) =>
    validateServiceStatus(status?.loadBalancer?.ingress, spec.type),
  prepareForStatusUpdate: defaultStatus,
  prepareForUpdate: (service, old) =>
    alignClusterIps(keepFamilies(dropTypeDependentFields(service, old), old), old),
  validateUpdate: validateServiceUpdate,
  columns: columns('Name Type Cluster-IP External-IP Port(s) Age', 'Selector'),
  row: (service, nowMs) => [
    service.metadata.name,
    service.spec.type ?? '',
    service.spec.clusterIPs?.[0] || service.spec.clusterIP || none,
    externalIp(service),
    portsCell(service.spec.ports),
    age(service, nowMs),
    formatLabels(service.spec.selector),
  ],
  selectableFields: (service) => ({
    'spec.clusterIP': service.spec.clusterIP ?? '',
    'spec.type': service.spec.type ?? '',
  }),
});
