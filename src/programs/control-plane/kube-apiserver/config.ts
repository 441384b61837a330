// The kube-apiserver flags that the simulation uses, with their real defaults.
import { parseCidr } from '#api/networking/ip.ts';
import type { Flags } from '#client/flags.ts';
import { PlainError } from '#kernel/plain-error.ts';
import { FlagError } from '#client/scan-flags.ts';
import { choosePlugins } from './admission/plugin-names.ts';

export interface Config {
  readonly advertiseAddress: string;
  readonly securePort: number;
  readonly etcdServers: readonly string[];
  readonly etcdCaFile: string | undefined;
  readonly etcdCertFile: string | undefined;
  readonly etcdKeyFile: string | undefined;
  readonly tlsCertFile: string | undefined;
  readonly tlsKeyFile: string | undefined;
  readonly clientCaFile: string | undefined;
  /** The front proxy's authentication headers, published for aggregated API servers. */
  readonly requestHeaders: {
    readonly clientCaFile: string | undefined;
    readonly allowedNames: readonly string[];
    readonly extraPrefixes: readonly string[];
    readonly groups: readonly string[];
    readonly users: readonly string[];
  };
  readonly proxyClientCertFile: string | undefined;
  readonly proxyClientKeyFile: string | undefined;
  readonly kubeletClientCertFile: string | undefined;
  readonly kubeletClientKeyFile: string | undefined;
  readonly kubeletCaFile: string | undefined;
  readonly serviceAccountIssuer: string;
  readonly serviceAccountKeyFiles: readonly string[];
  readonly serviceAccountSigningKeyFile: string | undefined;
  readonly apiAudiences: readonly string[];
  readonly serviceClusterIpRange: string;
  readonly serviceNodePortRange: readonly [number, number];
  readonly authorizationModes: readonly string[];
  readonly anonymousAuth: boolean;
  readonly tokenAuthFile: string | undefined;
  readonly enableBootstrapTokenAuth: boolean;
  readonly admissionPlugins: ReadonlySet<string>;
  readonly eventTtlSeconds: number;
  readonly requestTimeoutMs: number;
  readonly compactionIntervalMs: number;
  readonly kubeletPreferredAddressTypes: readonly string[];
  readonly shutdownDelayMs: number;
  readonly defaultNotReadyTolerationSeconds: number;
  readonly defaultUnreachableTolerationSeconds: number;
  /**
   * How the `kubernetes` Service's endpoints are maintained: `lease` (default), `master-count` or
   * `none`.
   */
  readonly endpointReconcilerType: string;
  /**
   * Seats of all priority levels together: --max-requests-inflight and
   * --max-mutating-requests-inflight.
   */
  readonly maxRequestsInFlight: number;
  readonly auditPolicyFile: string | undefined;
  /** `-` means stdout. */
  readonly auditLogPath: string | undefined;
}

const authorizationModes = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node'];

/** Throws the real server's error for missing or conflicting flags. */
function checkFlags(flags: Flags): void {
  const problems: string[] = [];
  const lacks = (flag: string): boolean => flags.list(flag).length === 0;
  if (lacks('etcd-servers')) problems.push('--etcd-servers must be specified');
  if (lacks('service-account-issuer')) problems.push('service-account-issuer is a required flag');
  if (lacks('service-account-key-file'))
    problems.push(
      'either `--service-account-key-file` or `--service-account-signing-endpoint` must be set',
    );
  if (lacks('service-account-signing-key-file'))
    problems.push(
      '--service-account-signing-key-file and --service-account-issuer are required flags',
    );
  flags.list('service-cluster-ip-range').forEach((range, index) => {
    if (parseCidr(range) === undefined)
      problems.push(`service-cluster-ip-range[${index}] is not a valid cidr`);
  });

  for (const mode of flags.list('authorization-mode')) {
    if (!authorizationModes.includes(mode))
      problems.push(`authorization-mode "${mode}" is not a valid mode`);
    if (mode === 'ABAC' && lacks('authorization-policy-file'))
      problems.push("authorization-mode ABAC's authorization policy file not passed");
    if (mode === 'Webhook' && lacks('authorization-webhook-config-file'))
      problems.push("authorization-mode Webhook's authorization config file not passed");
  }

  if (problems.length > 0)
    throw new PlainError(problems.length === 1 ? problems[0] : `[${problems.join(', ')}]`);
}

/** `30000-32767` or `30000+2767`. */
function parsePortRange(text: string): readonly [number, number] {
  const [, first, sign, second] = /^(\d+)(?:([-+])(\d+))?$/.exec(text) ?? [];
  const low = Number(first);
  const high = Number(second ?? first) + (sign === '+' ? low : 0);
  if (low <= high) return [low, high];

  const problem =
    first === undefined ? 'unable to parse port range' : 'end port cannot be less than start port';
  throw new FlagError(
    `invalid argument "${text}" for "--service-node-port-range" flag: ${problem}: ${text}`,
  );
}

/** Adds ignored settings to `gaps`. */
export function parseConfig(flags: Flags, hostAddress: string, gaps: string[]): Config {
  checkFlags(flags);
  if (flags.list('service-cluster-ip-range').length > 1)
    gaps.push('the second range of --service-cluster-ip-range');

  const issuer = flags.all('service-account-issuer')[0] ?? '';
  const audiences = flags.list('api-audiences');
  const modes = flags.list('authorization-mode');
  const addressTypes = flags.list('kubelet-preferred-address-types');
  const advertise = flags.get('advertise-address');
  return {
    advertiseAddress: advertise === undefined || advertise === '' ? hostAddress : advertise,
    securePort: flags.number('secure-port', 6443),
    etcdServers: flags.list('etcd-servers'),
    etcdCaFile: flags.get('etcd-cafile'),
    etcdCertFile: flags.get('etcd-certfile'),
    etcdKeyFile: flags.get('etcd-keyfile'),
    tlsCertFile: flags.get('tls-cert-file'),
    tlsKeyFile: flags.get('tls-private-key-file'),
    clientCaFile: flags.get('client-ca-file'),
    requestHeaders: {
      clientCaFile: flags.get('requestheader-client-ca-file'),
      allowedNames: flags.list('requestheader-allowed-names'),
      extraPrefixes: flags.list('requestheader-extra-headers-prefix'),
      groups: flags.list('requestheader-group-headers'),
      users: flags.list('requestheader-username-headers'),
    },
    proxyClientCertFile: flags.get('proxy-client-cert-file'),
    proxyClientKeyFile: flags.get('proxy-client-key-file'),
    kubeletClientCertFile: flags.get('kubelet-client-certificate'),
    kubeletClientKeyFile: flags.get('kubelet-client-key'),
    kubeletCaFile: flags.get('kubelet-certificate-authority'),
    serviceAccountIssuer: issuer,
    serviceAccountKeyFiles: flags.all('service-account-key-file'),
    serviceAccountSigningKeyFile: flags.get('service-account-signing-key-file'),
    apiAudiences: audiences.length > 0 ? audiences : [issuer],
    serviceClusterIpRange: flags.list('service-cluster-ip-range')[0] ?? '10.0.0.0/24',
    serviceNodePortRange: parsePortRange(flags.get('service-node-port-range') ?? '30000-32767'),
    authorizationModes: modes.length > 0 ? modes : ['AlwaysAllow'],
    anonymousAuth: flags.bool('anonymous-auth', true),
    tokenAuthFile: flags.get('token-auth-file'),
    enableBootstrapTokenAuth: flags.bool('enable-bootstrap-token-auth', false),
    admissionPlugins: choosePlugins(flags, gaps),
    eventTtlSeconds: flags.durationMs('event-ttl', 3_600_000) / 1000,
    requestTimeoutMs: flags.durationMs('request-timeout', 60_000),
    compactionIntervalMs: flags.durationMs('etcd-compaction-interval', 300_000),
    kubeletPreferredAddressTypes:
      addressTypes.length > 0
        ? addressTypes
        : ['Hostname', 'InternalDNS', 'InternalIP', 'ExternalDNS', 'ExternalIP'],
    shutdownDelayMs: flags.durationMs('shutdown-delay-duration', 0),
    defaultNotReadyTolerationSeconds: flags.number('default-not-ready-toleration-seconds', 300),
    defaultUnreachableTolerationSeconds: flags.number(
      'default-unreachable-toleration-seconds',
      300,
    ),
    endpointReconcilerType: flags.get('endpoint-reconciler-type') ?? 'lease',
    maxRequestsInFlight:
      flags.number('max-requests-inflight', 400) +
      flags.number('max-mutating-requests-inflight', 200),
    auditPolicyFile: flags.get('audit-policy-file'),
    auditLogPath: flags.get('audit-log-path'),
  };
}
