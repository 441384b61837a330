// Decides which hosts a stand-in calls: the hosts that its pod declares, or else the Services
// referenced in its settings.
import type { NamedHost } from '#api/core/named-hosts.ts';
import type { DeclaredCall } from '#api/core/stand-in-annotations.ts';
import type { Service } from '#api/generated/core-v1.ts';
import { type Labels, matchesMap } from '#api/meta/labels.ts';

export interface Target {
  readonly host: string;
  readonly port: number;
  /** `name.namespace` */
  readonly service: string;
}

export interface Surroundings {
  readonly namespace: string;
  readonly labels: Labels | undefined;
  readonly services: readonly Service[];
}

const findService = (
  { services }: Surroundings,
  name: string,
  namespace: string,
): Service | undefined =>
  services.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);

/**
 * The TCP ports that a client dials. A headless Service has no proxy, so its clients dial the pods'
 * ports.
 */
function portsOf({ spec }: Service): readonly number[] {
  const ports = (spec?.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP');
  return ports.map(({ port, targetPort }) =>
    spec?.clusterIP === 'None' && typeof targetPort === 'number' ? targetPort : port,
  );
}

/** The Services that route to the pod itself, as `name.namespace`. */
export function findOwnServices({ namespace, labels, services }: Surroundings): readonly string[] {
  return services
    .filter(
      ({ metadata, spec }) =>
        metadata.namespace === namespace && Object.keys(spec?.selector ?? {}).length > 0,
    )
    .filter(({ spec }) => matchesMap(spec?.selector, labels))
    .map(({ metadata }) => `${metadata.name}.${namespace}`);
}

export function decideDeclaredTargets(
  calls: readonly DeclaredCall[],
  surroundings: Surroundings,
): readonly Target[] {
  return calls.map(({ host, port }) => {
    const [name = '', namespace = surroundings.namespace] = host.split('.');
    const service = findService(surroundings, name, namespace);
    return {
      host,
      port: port ?? (service && portsOf(service)[0]) ?? 80,
      service: `${name}.${namespace}`,
    };
  });
}

/**
 * Omits names without a Service, and targets that can't be called here: an ExternalName or a UDP
 * port.
 */
export function decideGuessedTargets(
  named: readonly NamedHost[],
  surroundings: Surroundings,
): readonly Target[] {
  return named.flatMap(({ name, namespace = surroundings.namespace, port: namedPort }) => {
    const service = findService(surroundings, name, namespace);
    if (service === undefined || service.spec?.type === 'ExternalName') return [];

    const ports = portsOf(service);
    const port = namedPort ?? ports[0];
    if (
      port === undefined ||
      (!ports.includes(port) &&
        service.spec?.ports?.some((each) => each.port === port && each.protocol === 'UDP'))
    )
      return [];
    return {
      host: namespace === surroundings.namespace ? name : `${name}.${namespace}`,
      port,
      service: `${name}.${namespace}`,
    };
  });
}
