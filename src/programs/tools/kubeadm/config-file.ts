// Reads the `kubeadm init --config` file. Settings that have an equivalent flag are converted to
// that flag.
import { notSimulated } from '#lib/not-simulated.ts';
import { parseYaml, splitDocuments } from '#lang/yaml/parse-yaml.ts';
import type { KnownFile } from '#client/settings/known.ts';
import { readSettingsFile } from '#client/settings/settings-file.ts';
import { readRequiredFile } from '#client/settings/start.ts';
import type { Host } from '#kernel/host.ts';
import { PlainError } from '#kernel/plain-error.ts';
import type { ClusterConfiguration } from './cluster-configuration.ts';
import { clusterFile, initFile } from './known-settings.ts';

interface InitConfiguration {
  readonly bootstrapTokens?: readonly { readonly token?: string; readonly ttl?: string }[];
  readonly certificateKey?: string;
  readonly localAPIEndpoint?: { readonly advertiseAddress?: string };
  readonly nodeRegistration?: {
    readonly criSocket?: string;
    readonly ignorePreflightErrors?: readonly string[];
    readonly kubeletExtraArgs?: readonly { readonly name?: string; readonly value?: string }[];
    readonly name?: string;
    readonly taints?: readonly {
      readonly key?: string;
      readonly value?: string;
      readonly effect?: string;
    }[];
  };
  readonly skipPhases?: readonly string[];
}

export interface ConfigFile {
  readonly init: InitConfiguration;
  readonly cluster: ClusterConfiguration;
  /** The keys that override kubeadm's in the KubeletConfiguration. The kubelet validates them. */
  readonly kubelet: object;
  readonly proxyMode: string;
}

export const noConfigFile: ConfigFile = { init: {}, cluster: {}, kubelet: {}, proxyMode: '' };

/**
 * Throws for a malformed file, and for settings that are not simulated. Like upstream, it only
 * warns about unknown keys.
 */
export function readConfigFile(host: Host, path: string): ConfigFile {
  const absolute = path.startsWith('/') ? path : `${host.env['PWD'] ?? ''}/${path}`;
  const gaps: string[] = [];
  const read = <Values>(known: KnownFile, text: string): Values => {
    const file = readSettingsFile<Values>(known, text);
    if (file.strictError !== undefined)
      host.output.error(
        `error unmarshaling configuration of kind ${known.kind}: ${file.strictError}\n`,
      );
    gaps.push(...file.gaps);
    return file.values;
  };

  let config = noConfigFile;
  for (const { text } of splitDocuments(
    readRequiredFile(host, absolute, `unable to read config from "${path}" : `),
  )) {
    const document = parseYaml(text);
    if (document === null) continue;

    const { apiVersion, kind, ...keys } = document as Readonly<Record<string, unknown>>;
    if (apiVersion === 'kubeadm.k8s.io/v1beta3')
      throw new PlainError(notSimulated(apiVersion, `Write the file as ${initFile.apiVersion}.`));
    if (kind === 'KubeletConfiguration') config = { ...config, kubelet: keys };
    else if (kind === 'KubeProxyConfiguration') {
      const { mode = '', ...others } = keys;
      gaps.push(...Object.keys(others));
      config = { ...config, proxyMode: String(mode) };
    } else if (kind === initFile.kind) config = { ...config, init: read(initFile, text) };
    else if (kind !== 'JoinConfiguration') config = { ...config, cluster: read(clusterFile, text) };
  }

  if ((config.init.bootstrapTokens?.length ?? 0) > 1) gaps.push('bootstrapTokens[1]');
  if (gaps.length > 0)
    throw new PlainError(
      notSimulated(`these settings of kubeadm: ${gaps.join(', ')}`, 'Leave them out.'),
    );
  return config;
}

/** The flags that are equivalent to the file. */
export function flagsOf({ init, cluster }: ConfigFile): readonly string[] {
  const [token] = init.bootstrapTokens ?? [];
  const values = {
    'apiserver-advertise-address': init.localAPIEndpoint?.advertiseAddress,
    'apiserver-cert-extra-sans': cluster.apiServer?.certSANs?.join(),
    'certificate-key': init.certificateKey,
    'control-plane-endpoint': cluster.controlPlaneEndpoint,
    'cri-socket': init.nodeRegistration?.criSocket,
    'ignore-preflight-errors': init.nodeRegistration?.ignorePreflightErrors?.join(),
    'kubernetes-version': cluster.kubernetesVersion,
    'node-name': init.nodeRegistration?.name,
    'pod-network-cidr': cluster.networking?.podSubnet,
    'service-cidr': cluster.networking?.serviceSubnet,
    'skip-phases': init.skipPhases?.join(),
    token: token?.token,
    'token-ttl': token?.ttl,
  };

  return Object.entries(values).flatMap(([flag, value]) => (value ? [`--${flag}=${value}`] : []));
}
