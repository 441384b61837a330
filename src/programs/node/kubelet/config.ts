// The kubelet's settings: flags, and the KubeletConfiguration file (--config). Flags override the
// file.
import { parseDuration } from '#lib/time.ts';
import type { Taint } from '#api/generated/core-v1.ts';
import { milliValue, quantityProblem, wholeValue } from '#api/meta/quantity.ts';
import type { PrivilegedHost } from '#kernel/host.ts';
import { type Flags } from '#client/flags.ts';
import { packageVersion, imageVersion } from '#images/releases.ts';
import { rootDisk } from '#images/root-disk.ts';
import { runtimes } from '#wire/node/runtimes.ts';
import { klog } from '#client/klog.ts';
import { findGateGaps } from '#client/settings/feature-gates.ts';
import { readSettingsFile, type SettingsFile } from '#client/settings/settings-file.ts';
import { readRequiredFile } from '#client/settings/start.ts';
import { PlainError } from '#kernel/plain-error.ts';
import { kubeletFile } from './known-settings.ts';

export interface KubeletConfig {
  readonly nodeName: string;
  /** Undefined in standalone mode, without an API server. */
  readonly kubeconfig: string | undefined;
  readonly bootstrapKubeconfig: string | undefined;
  readonly rotateCertificates: boolean;
  /** Empty if there are no static pods. */
  readonly staticPodPath: string;
  /** `unix:/path` */
  readonly criSocket: string;
  readonly nodeIPs: readonly string[];
  readonly nodeLabels: Readonly<Record<string, string>>;
  readonly registerWithTaints: readonly Taint[];
  readonly registerNode: boolean;
  readonly clusterDNS: readonly string[];
  readonly clusterDomain: string;
  readonly maxPods: number;
  readonly port: number;
  readonly clientCAFile: string | undefined;
  readonly serializeImagePulls: boolean;
  readonly nodeStatusUpdateMs: number;
  readonly nodeStatusReportMs: number;
  readonly leaseDurationSeconds: number;
  /**
   * The hard eviction thresholds (0 means disabled). Pods and images share one disk, so both disk
   * thresholds apply to it.
   */
  readonly evictionMemoryBytes: number;
  readonly evictionNodeFsBytes: number;
  readonly evictionImageFsBytes: number;
  /** In ascending priority order. If empty, a reboot does not wait for pods. */
  readonly shutdownGroups: readonly ShutdownGroup[];
  readonly reservedCpuMilli: number;
  readonly reservedMemoryBytes: number;
  /**
   * How long a round of the volume manager takes; 0 on nodes with a fake runtime. The real kubelet
   * has no such setting.
   */
  readonly volumeRoundMs: number;
  readonly hasCloudProvider: boolean;
  readonly providerId: string | undefined;
  readonly version: string;
  readonly osImage: string;
  readonly kernelVersion: string;
  /** The configuration file as read at startup. */
  readonly file: FileConfig;
}

interface ShutdownGroup {
  readonly priority: number;
  readonly shutdownGracePeriodSeconds: number;
}

interface FileConfig {
  readonly featureGates?: Readonly<Record<string, boolean>>;
  readonly staticPodPath?: string;
  readonly containerRuntimeEndpoint?: string;
  readonly clusterDNS?: readonly string[];
  readonly clusterDomain?: string;
  readonly maxPods?: number;
  readonly rotateCertificates?: boolean;
  readonly port?: number;
  readonly serializeImagePulls?: boolean;
  readonly nodeStatusUpdateFrequency?: string;
  readonly nodeStatusReportFrequency?: string;
  readonly nodeLeaseDurationSeconds?: number;
  readonly authentication?: { readonly x509?: { readonly clientCAFile?: string } };
  readonly registerNode?: boolean;
  readonly registerWithTaints?: readonly Taint[];
  readonly evictionHard?: Readonly<Record<string, string>>;
  readonly mergeDefaultEvictionSettings?: boolean;
  readonly shutdownGracePeriod?: string;
  readonly shutdownGracePeriodCriticalPods?: string;
  readonly shutdownGracePeriodByPodPriority?: readonly ShutdownGroup[];
  readonly systemReserved?: Readonly<Record<string, string>>;
  readonly kubeReserved?: Readonly<Record<string, string>>;
  readonly providerID?: string;
}

const defaultThresholds = {
  'memory.available': '100Mi',
  'nodefs.available': '10%',
  'imagefs.available': '15%',
};

/** A file that sets one threshold disables the others, unless it opts in to the defaults. */
function thresholdsOf({
  evictionHard,
  mergeDefaultEvictionSettings,
}: FileConfig): Readonly<Record<string, string>> {
  return mergeDefaultEvictionSettings === true
    ? { ...defaultThresholds, ...evictionHard }
    : (evictionHard ?? defaultThresholds);
}

function shutdownGroupsOf(file: FileConfig): readonly ShutdownGroup[] {
  if (file.shutdownGracePeriodByPodPriority?.length)
    return [...file.shutdownGracePeriodByPodPriority].sort((a, b) => a.priority - b.priority);

  const secondsOf = (duration = ''): number => Math.floor((parseDuration(duration) ?? 0) / 1000);
  const [total, critical] = [
    secondsOf(file.shutdownGracePeriod),
    secondsOf(file.shutdownGracePeriodCriticalPods),
  ];
  if (total === 0 || critical > total) return [];
  return [
    { priority: 0, shutdownGracePeriodSeconds: total - critical },
    { priority: 2_000_000_000, shutdownGracePeriodSeconds: critical },
  ];
}

function readFile(host: PrivilegedHost, path: string, gaps: string[]): FileConfig {
  const failed = `failed to load kubelet config file, path: ${path}, error: `;
  const text = readRequiredFile(
    host,
    path,
    `${failed}failed to read kubelet config file "${path}", error: `,
  );
  let file: SettingsFile<FileConfig>;
  try {
    file = readSettingsFile(kubeletFile, text);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new PlainError(
      `${failed}failed to load Kubelet config file ${path}, error failed to decode: ${error.message}`,
    );
  }

  if (file.strictError !== undefined)
    klog(
      host,
      'I',
      'codec.go:102',
      'Using lenient decoding as strict decoding failed',
      { err: file.strictError },
      host.pid,
    );
  gaps.push(...file.gaps, ...findGateGaps(file.values.featureGates));
  checkAmounts(file.values, gaps);
  return file.values;
}

const otherSignals =
  /^((nodefs|imagefs|containerfs)\.inodesFree|(pid|containerfs|allocatableMemory)\.available)$/;

function checkAmounts(
  { evictionHard = {}, systemReserved = {}, kubeReserved = {} }: FileConfig,
  gaps: string[],
): void {
  for (const signal of Object.keys(evictionHard)) {
    if (otherSignals.test(signal)) gaps.push(`evictionHard[${signal}]`);
    else if (!(signal in defaultThresholds))
      throw new PlainError(`failed to run Kubelet: unsupported eviction signal ${signal}`);
  }

  for (const [name, amount] of [evictionHard, systemReserved, kubeReserved].flatMap(
    Object.entries,
  )) {
    const problem = String(amount).endsWith('%') ? undefined : quantityProblem(String(amount));
    if (problem !== undefined)
      throw new PlainError(
        `failed to run Kubelet: failed to parse quantity "${amount}" for "${name}": ${problem}`,
      );
  }
}

/** A kubelet may not give its node a role, or any other Kubernetes label that it does not own. */
function checkLabels(labels: Readonly<Record<string, string>>): void {
  const own =
    /^((.*\.)?(kubelet|node)\.kubernetes\.io\/.*|(beta\.)?kubernetes\.io\/(arch|os|hostname|instance-type)|(topology|failure-domain\.beta)\.kubernetes\.io\/(region|zone))$/;
  const foreign = Object.keys(labels).filter(
    (key) => /(^|\.)(kubernetes|k8s)\.io\//.test(key) && !own.test(key),
  );
  if (foreign.length > 0)
    throw new PlainError(
      `failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [${foreign.join(' ')}]`,
    );
}

/** The real kubelet ignores an address that the machine doesn't have. */
function readNodeIPs(host: PrivilegedHost, flags: Flags): readonly string[] {
  const ips = flags.list('node-ip');
  if (ips.length > new Set(ips.map((ip) => ip.includes(':'))).size)
    throw new PlainError(
      `failed to run Kubelet: bad --node-ip "${ips.join()}": must contain either a single IP or a dual-stack pair of IPs`,
    );

  const foreign = ips.find((ip) => !host.os.addresses.includes(ip));
  if (foreign === undefined) return ips;

  const err = `failed to validate nodeIP: node IP: "${foreign}" not found in the host's network interfaces`;
  klog(
    host,
    'E',
    'kubelet_node_status.go',
    'Failed to set some node status fields',
    { err },
    host.pid,
  );

  return [];
}

function checkCapacity({ os }: PrivilegedHost, config: KubeletConfig): KubeletConfig {
  const { maxPods, reservedCpuMilli, reservedMemoryBytes, evictionMemoryBytes } = config;
  if (maxPods < 0)
    throw new PlainError(
      `invalid configuration: maxPods (--max-pods) ${maxPods} must not be a negative number`,
    );
  for (const [resource, reserved, capacity] of [
    ['cpu', reservedCpuMilli / 1000, os.cores],
    ['memory', reservedMemoryBytes + evictionMemoryBytes, os.memoryBytes],
  ] as const)
    if (reserved > capacity)
      throw new PlainError(
        `invalid Node Allocatable configuration. Resource "${resource}" has a reservation of ${reserved} but capacity of ${capacity}. Expected capacity >= reservation.`,
      );
  return config;
}

/** Throws the real kubelet's errors. Adds ignored settings to `gaps`. */
export function readConfig(host: PrivilegedHost, flags: Flags, gaps: string[]): KubeletConfig {
  const path = flags.get('config');
  const file = path ? readFile(host, path, gaps) : {};
  const sum = (resource: string, of: (quantity: string) => number): number =>
    [file.systemReserved, file.kubeReserved].reduce(
      (total, reserved) =>
        total + (reserved?.[resource] === undefined ? 0 : of(reserved[resource])),
      0,
    );

  const threshold = (signal: string, capacityBytes: number): number => {
    const value = String(thresholdsOf(file)[signal] ?? '0');
    if (!value.endsWith('%')) return wholeValue(value);
    // Upstream stores the percentage as a float32, and ignores 100%.
    return value === '100%' ? 0 : Math.floor(capacityBytes * Math.fround(parseFloat(value) / 100));
  };

  const ips = readNodeIPs(host, flags);
  const taints = flags.list('register-with-taints').map((taint): Taint => {
    const [pair = '', effect = ''] = taint.split(':');
    const [key = '', value] = pair.split('=');
    return {
      key,
      effect: effect as Taint['effect'],
      ...(value === undefined || value === '' ? {} : { value }),
    };
  });
  const hasCloudProvider = flags.get('cloud-provider') === 'external';
  if (hasCloudProvider)
    taints.push({
      key: 'node.cloudprovider.kubernetes.io/uninitialized',
      value: 'true',
      effect: 'NoSchedule',
    });

  const labels: Record<string, string> = {};
  for (const label of flags.list('node-labels')) {
    const [key = '', value = ''] = label.split('=');
    labels[key] = value;
  }

  checkLabels(labels);

  const clientCA =
    (flags.get('client-ca-file') ?? file.authentication?.x509?.clientCAFile) || undefined;
  if (clientCA !== undefined)
    readRequiredFile(
      host,
      clientCA,
      `failed to construct kubelet dependencies: unable to load client CA file ${clientCA}: `,
    );
  return checkCapacity(host, {
    nodeName: flags.get('hostname-override') ?? host.hostname,
    kubeconfig: flags.get('kubeconfig'),
    bootstrapKubeconfig: flags.get('bootstrap-kubeconfig'),
    rotateCertificates: flags.bool('rotate-certificates', file.rotateCertificates),
    staticPodPath: flags.get('pod-manifest-path') ?? file.staticPodPath ?? '',
    criSocket: (
      flags.get('container-runtime-endpoint') ??
      file.containerRuntimeEndpoint ??
      runtimes.containerd.socket
    ).replace('://', ':'),
    nodeIPs: ips.length > 0 ? ips : host.os.addresses.slice(0, 1),
    nodeLabels: labels,
    registerWithTaints: taints.length > 0 ? taints : (file.registerWithTaints ?? []),
    registerNode: flags.bool('register-node', file.registerNode ?? true),
    clusterDNS:
      flags.get('cluster-dns') === undefined ? (file.clusterDNS ?? []) : flags.list('cluster-dns'),
    clusterDomain: flags.get('cluster-domain') ?? file.clusterDomain ?? 'cluster.local',
    maxPods: flags.number('max-pods', file.maxPods || 110),
    port: flags.number('port', file.port || 10250),
    clientCAFile: clientCA,
    serializeImagePulls: file.serializeImagePulls ?? true,
    nodeStatusUpdateMs: parseDuration(file.nodeStatusUpdateFrequency ?? '') || 10_000,
    nodeStatusReportMs: parseDuration(file.nodeStatusReportFrequency ?? '') || 300_000,
    leaseDurationSeconds: file.nodeLeaseDurationSeconds || 40,
    evictionMemoryBytes: threshold('memory.available', host.os.memoryBytes),
    evictionNodeFsBytes: threshold('nodefs.available', rootDisk.sizeBytes),
    evictionImageFsBytes: threshold('imagefs.available', rootDisk.sizeBytes),
    shutdownGroups: shutdownGroupsOf(file),
    reservedCpuMilli: sum('cpu', milliValue),
    reservedMemoryBytes: sum('memory', wholeValue),
    volumeRoundMs: Number(host.env['TERRARIUM_VOLUME_ROUND_MS'] ?? 300),
    hasCloudProvider,
    providerId: flags.get('provider-id') ?? file.providerID,
    version: imageVersion(host, packageVersion(host.disk, 'kubelet')),
    osImage:
      /^PRETTY_NAME="(.*)"/m.exec(host.disk.readText('/etc/os-release') ?? '')?.[1] ??
      'Debian GNU/Linux 13 (trixie)',
    kernelVersion: host.proc.kernelRelease,
    file,
  });
}

/**
 * The response to /configz: the file, completed with the defaults and flags that this kubelet
 * obeys.
 */
export function describeConfig(config: KubeletConfig): object {
  const {
    file,
    staticPodPath,
    port,
    clusterDNS,
    clusterDomain,
    maxPods,
    serializeImagePulls,
    rotateCertificates,
    registerNode,
  } = config;
  const defaults = {
    nodeStatusUpdateFrequency: '10s',
    nodeStatusReportFrequency: '5m0s',
    imageGCHighThresholdPercent: 85,
    evictionPressureTransitionPeriod: '5m0s',
  };
  const chosen = {
    staticPodPath,
    port,
    clusterDNS,
    clusterDomain,
    maxPods,
    serializeImagePulls,
    rotateCertificates,
    registerNode,
  };
  const containerRuntimeEndpoint = config.criSocket.replace(':', '://');
  return {
    ...defaults,
    ...withoutZeroTimes(file),
    ...chosen,
    evictionHard: thresholdsOf(file),
    nodeLeaseDurationSeconds: config.leaseDurationSeconds,
    containerRuntimeEndpoint,
  };
}

/** kubeadm writes `0s` to mean the default. */
const withoutZeroTimes = (file: FileConfig): object =>
  Object.fromEntries(Object.entries(file).filter(([, value]) => value !== '0s'));
