// kube-proxy's settings: --config (KubeProxyConfiguration) and flags.
import { parseDuration } from '#lib/time.ts';
import type { Host } from '#kernel/host.ts';
import { type Flags } from '#client/flags.ts';
import { klog } from '#client/klog.ts';
import { findGateGaps } from '#client/settings/feature-gates.ts';
import { readSettingsFile } from '#client/settings/settings-file.ts';
import { readRequiredFile } from '#client/settings/start.ts';
import { proxyFile } from './known-settings.ts';

type ProxyMode = 'iptables' | 'ipvs' | 'nftables' | 'userspace';

export interface ProxyConfig {
  readonly mode: ProxyMode;
  readonly kubeconfig: string;
  readonly nodeName: string;
  readonly minSyncMs: number;
  readonly clusterCidr: string;
  /** The /metrics address: `ip:port`, or `:port` for all addresses. */
  readonly metricsAddress: string;
}

interface FileConfig {
  readonly featureGates?: Readonly<Record<string, boolean>>;
  readonly mode?: string;
  readonly clientConnection?: { readonly kubeconfig?: string };
  readonly clusterCIDR?: string;
  readonly hostnameOverride?: string;
  readonly metricsBindAddress?: string;
  readonly iptables?: { readonly minSyncPeriod?: string };
}

function readFile(host: Host, path: string, gaps: string[]): FileConfig {
  const file = readSettingsFile<FileConfig>(
    proxyFile,
    readRequiredFile(host, path, 'failed complete: '),
  );
  if (file.strictError !== undefined)
    klog(host, 'I', 'options.go', 'Using lenient decoding as strict decoding failed', {
      err: file.strictError,
    });
  gaps.push(...file.gaps, ...findGateGaps(file.values.featureGates));
  return file.values;
}

/** Throws the real binary's errors. Adds ignored settings to `gaps`. */
export function readProxyConfig(host: Host, flags: Flags, gaps: string[]): ProxyConfig {
  const path = flags.get('config');
  const file = path === undefined ? {} : readFile(host, path, gaps);
  const mode = flags.get('proxy-mode') ?? file.mode ?? '';
  if (!['', 'iptables', 'ipvs', 'nftables', 'userspace'].includes(mode))
    throw new Error(
      `failed validate: Mode: Invalid value: "${mode}": must be iptables,ipvs,nftables or blank (blank means the best-available proxy [currently iptables])`,
    );
  return {
    mode: mode === '' ? 'iptables' : (mode as ProxyMode),
    kubeconfig:
      flags.get('kubeconfig') ??
      file.clientConnection?.kubeconfig ??
      '/var/lib/kube-proxy/kubeconfig.conf',
    nodeName: flags.get('hostname-override') ?? file.hostnameOverride ?? host.hostname,
    minSyncMs:
      parseDuration(flags.get('iptables-min-sync-period') ?? file.iptables?.minSyncPeriod ?? '') ??
      1000,
    metricsAddress: (
      (flags.get('metrics-bind-address') ?? file.metricsBindAddress ?? '') ||
      '127.0.0.1:10249'
    ).replace(/^0\.0\.0\.0/, ''),
    clusterCidr: flags.get('cluster-cidr') ?? file.clusterCIDR ?? '10.244.0.0/16',
  };
}
