// Builds the CRI sandbox and container configs from a pod spec.
import { capabilityMask } from '#api/core/capabilities.ts';
import { expandVariables } from '#api/core/expand-variables.ts';
import { shared } from '#lib/memoize.ts';
import type { Container, Pod } from '#api/generated/core-v1.ts';
import { definedFields, nonEmpty, omitEmpty } from '#lib/defined-fields.ts';
import { wholeValue } from '#api/meta/quantity.ts';
import type { ContainerConfig, PodSandboxConfig } from '#wire/node/cri.ts';
import { hashContainer } from './actions.ts';
import { decideDns } from '#wire/dns/pod-dns.ts';
import { ConfigError, computeEnv } from '#api/core/container-env.ts';
import { hostnameOf } from '../volumes/hosts-file.ts';
import type { KubeletContext } from '../context.ts';
import { runtimeResources } from '../pods/resize.ts';
import { containerHashLabel, podNameLabel, podNamespaceLabel, podUidLabel } from './pod-runtime.ts';
import type { PodOwner } from '../pods/pod-owner.ts';
import type { DeviceClaims } from '../devices/device-claims.ts';
import { uidOf } from '../types.ts';

interface Dependencies extends KubeletContext {
  readonly devices: DeviceClaims | undefined;
}

/** The longest host name that Linux accepts. */
const maxHostname = 64;

/** Throws ConfigError. */
export function makeSandboxConfig(
  kubelet: KubeletContext,
  pod: Pod,
  attempt: number,
): PodSandboxConfig {
  const namespace = pod.metadata.namespace ?? 'default';
  const { name, fqdn } = hostnameOf(pod, kubelet.config.clusterDomain);
  const { dns } = decideDns(kubelet.config, pod);
  const hostNetwork = pod.spec.hostNetwork === true;
  const portMappings = hostNetwork
    ? []
    : pod.spec.containers.flatMap((container) =>
        (container.ports ?? [])
          .filter((port) => (port.hostPort ?? 0) > 0)
          .map((port) => ({
            containerPort: port.containerPort,
            hostPort: port.hostPort ?? 0,
            protocol: port.protocol ?? 'TCP',
            ...(port.hostIP === undefined ? {} : { hostIp: port.hostIP }),
          })),
      );
  const podHostname = pod.spec.setHostnameAsFQDN === true ? fqdn : name;
  if (!hostNetwork && podHostname.length > maxHostname)
    throw new ConfigError(
      `failed to construct FQDN from pod hostname and cluster domain, FQDN ${fqdn} is too long (${maxHostname} characters is the max, ${fqdn.length} characters requested)`,
    );
  return {
    metadata: { name: pod.metadata.name, namespace, uid: uidOf(pod), attempt },
    hostname: hostNetwork ? kubelet.host.hostname : podHostname,
    hostNetwork,
    labels: {
      ...pod.metadata.labels,
      [podNameLabel]: pod.metadata.name,
      [podNamespaceLabel]: namespace,
      [podUidLabel]: uidOf(pod),
    },
    annotations: pod.metadata.annotations ?? {},
    ...definedFields({
      dns,
      hostIpc: pod.spec.hostIPC || undefined,
      sysctls:
        pod.spec.securityContext?.sysctls === undefined
          ? undefined
          : Object.fromEntries(
              pod.spec.securityContext.sysctls.map(({ name: key, value }) => [key, value]),
            ),
    }),
    portMappings,
  };
}

/** Throws ConfigError. */
export function makeContainerConfig(
  kubelet: Dependencies,
  owner: Pick<PodOwner, 'pod' | 'resources' | 'volumes'>,
  asked: Container,
  podIP: string,
  attempt: number,
): ContainerConfig {
  // Use the resources that are in effect. A pending resize is applied separately.
  const pod = owner.resources.actual(owner.pod);
  const container = pod.spec.containers.find((each) => each.name === asked.name) ?? asked;
  const namespace = pod.metadata.namespace ?? 'default';
  const env = computeEnv(pod, container, {
    data: (kind, name) => kubelet.objects?.data(kind, namespace, name),
    readFile: (volume, path) => {
      const full = `${owner.volumes.folderOf(volume) ?? ''}/${path}`;
      return { path: full, text: kubelet.host.disk.readText(full) };
    },
    services: kubelet.services(),
    podIP,
    hostIP: kubelet.addresses[0] ?? '',
    nodeName: kubelet.config.nodeName,
    allocatable: kubelet.allocatable(),
  });
  const values = new Map(env.map(({ name, value }) => [name, value]));
  const expanded = (words: readonly string[] | undefined): readonly string[] =>
    (words ?? []).map((word) => expandVariables(word, (name) => values.get(name)));
  const podMemory = pod.spec.resources?.limits?.['memory'];
  const memory = container.resources?.limits?.['memory'] ?? podMemory;
  const ports = container.ports ?? [];
  const resources = runtimeResources(pod, container, kubelet.host.os.memoryBytes);
  return {
    metadata: { name: container.name, attempt },
    image: container.image ?? '',
    command: expanded(container.command),
    args: expanded(container.args),
    ...definedFields({ workingDir: container.workingDir }),
    env: shared(env),
    mounts: owner.volumes.mountsFor(pod, container, podIP, values),
    labels: {
      [podNameLabel]: pod.metadata.name,
      [podNamespaceLabel]: namespace,
      [podUidLabel]: uidOf(pod),
      'io.kubernetes.container.name': container.name,
      [containerHashLabel]: hashContainer(container),
    },
    annotations:
      ports.length === 0 ? {} : { 'io.kubernetes.container.ports': JSON.stringify(ports) },
    ...omitEmpty({
      tty: container.tty,
      stdin: container.stdin,
      stdinOnce: container.stdinOnce,
      privileged: container.securityContext?.privileged,
      isNetworkAdmin: container.securityContext?.capabilities?.add?.includes('NET_ADMIN'),
      sharesPids: sharedPids(pod),
    }),
    ...securityOf(pod, container),
    ...definedFields({
      resources,
      memoryLimitBytes: memory === undefined ? undefined : wholeValue(memory),
      cdiDevices: kubelet.devices?.cdiDevicesOf(pod, container),
    }),
    logPath: `/var/log/pods/${namespace}_${pod.metadata.name}_${uidOf(pod)}/${container.name}/${attempt}.log`,
  };
}

/** Whether the container must run as non-root. */
export function wantsNonRoot(pod: Pod, container: Container): boolean {
  return (
    (container.securityContext?.runAsNonRoot ?? pod.spec.securityContext?.runAsNonRoot) === true
  );
}

/**
 * Throws ConfigError if runAsUser or the image's user is root, or if the image specifies its user
 * only by name.
 */
export function requireNonRoot(
  pod: Pod,
  container: Container,
  image: { readonly uid: number; readonly username?: string },
): void {
  const { runAsUser } = securityOf(pod, container);
  const containerText = `(pod: "${pod.metadata.name}_${pod.metadata.namespace ?? 'default'}(${uidOf(pod)})", container: ${container.name})`;
  if (runAsUser === 0)
    throw new ConfigError(`container's runAsUser breaks non-root policy ${containerText}`);
  if (runAsUser === undefined && image.username !== undefined)
    throw new ConfigError(
      `container has runAsNonRoot and image has non-numeric user (${image.username}), cannot verify user is non-root ${containerText}`,
    );
  if (runAsUser === undefined && image.uid === 0)
    throw new ConfigError(`container has runAsNonRoot and image will run as root ${containerText}`);
}

/** The container's settings override the pod's. */
function securityOf(pod: Pod, container: Container): Partial<ContainerConfig> {
  const own = container.securityContext ?? {};
  const ofPod = pod.spec.securityContext ?? {};
  const runAsUser = own.runAsUser ?? ofPod.runAsUser;
  const seccomp =
    own.privileged === true ? undefined : (own.seccompProfile ?? ofPod.seccompProfile);
  const hasSeccomp = (seccomp?.type ?? 'Unconfined') !== 'Unconfined';
  const runAsGroup = own.runAsGroup ?? ofPod.runAsGroup;
  const groups = [
    ...(ofPod.fsGroup === undefined ? [] : [ofPod.fsGroup]),
    ...(ofPod.supplementalGroups ?? []),
  ];

  return definedFields({
    runAsUser,
    runAsGroup,
    supplementalGroups: nonEmpty(groups),
    hasStrictGroups: ofPod.supplementalGroupsPolicy === 'Strict' || undefined,
    hasSeccomp: hasSeccomp || undefined,
    seccompPath:
      seccomp?.type === 'Localhost'
        ? `/var/lib/kubelet/seccomp/${seccomp.localhostProfile ?? ''}`
        : undefined,
    appArmorProfile: (own.appArmorProfile ?? ofPod.appArmorProfile)?.localhostProfile,
    readonlyRootfs: own.readOnlyRootFilesystem || undefined,
    capabilities: capabilityMask(own),
    noNewPrivs: own.allowPrivilegeEscalation === false || undefined,
  });
}

function sharedPids({ spec }: Pod): 'pod' | 'node' | undefined {
  if (spec.hostPID === true) return 'node';
  return spec.shareProcessNamespace === true ? 'pod' : undefined;
}
