// Parses the flags used in kubeadm's etcd manifest.
import { parseDuration } from '#lib/time.ts';
import { parseFlags } from '#client/flags.ts';
import { settingsOf } from '#client/settings/known.ts';
import { etcdFlags } from './known-settings.ts';

export interface EtcdConfig {
  /** The settings that were given and have no effect here. */
  readonly gaps: readonly string[];
  readonly name: string;
  readonly dataDir: string;
  readonly initialCluster: string;
  readonly initialClusterState: 'new' | 'existing';
  readonly token: string;
  readonly listenClientUrls: readonly string[];
  readonly advertiseClientUrls: readonly string[];
  readonly listenPeerUrls: readonly string[];
  readonly initialAdvertisePeerUrls: readonly string[];
  readonly listenMetricsUrls: readonly string[];
  readonly clientTls: TlsFiles;
  readonly peerTls: TlsFiles;
  readonly snapshotCount: number;
  /**
   * The number of entries retained before a snapshot, for followers that are only slightly behind.
   */
  readonly catchUpEntries: number;
  readonly heartbeatMs: number;
  readonly electionMs: number;
  readonly progressMs: number;
  readonly preVote: boolean;
  readonly strictReconfigCheck: boolean;
  readonly forceNewCluster: boolean;
  /** The maximum size of the backend. */
  readonly quotaBytes: number;
  readonly maxRequestBytes: number;
  readonly maxTxnOps: number;
  readonly maxLearners: number;
  /** Retention by time or by number of revisions; undefined disables automatic compaction. */
  readonly autoCompaction:
    | { readonly mode: 'periodic'; readonly retentionMs: number }
    | { readonly mode: 'revision'; readonly retention: number }
    | undefined;
  readonly leaseCheckpoint: boolean;
  /** Whether a member compares its hash with its peers' before it serves requests. */
  readonly initialCorruptCheck: boolean;
  /** How often the leader compares all members' hashes; 0 means never. */
  readonly corruptCheckMs: number;
  readonly slowReadMs: number;
}

export interface TlsFiles {
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly ca: string | undefined;
  readonly clientAuth: boolean;
}

/** The configuration, or an error message. */
export function parseConfig(args: readonly string[]): EtcdConfig | string {
  const known = settingsOf(etcdFlags);
  const booleans = [...known].filter(([, { type }]) => type === 'bool').map(([name]) => name);
  // Go's flag package accepts one or two dashes.
  const flags = parseFlags(
    args.map((word) => word.replace(/^-(?=[a-z])/, '--')),
    booleans,
  );
  const gaps: string[] = [];
  for (const word of args) {
    const name = /^--?([a-z0-9-]+)/.exec(word)?.[1];
    if (name === undefined) continue;
    if (!known.has(name)) return `flag provided but not defined: -${name}`;
    if (!known.get(name)?.isSimulated) gaps.push(`--${name}`);
  }

  const urls = (name: string, fallback: string): readonly string[] => {
    const given = flags.list(name);
    return given.length > 0 ? given : [fallback];
  };

  const name = flags.get('name') ?? 'default';
  const initialAdvertisePeerUrls = urls('initial-advertise-peer-urls', 'http://localhost:2380');
  const state = flags.get('initial-cluster-state') ?? 'new';
  if (state !== 'new' && state !== 'existing')
    return `invalid value "${state}" for flag -initial-cluster-state: valid values are "new", "existing"`;

  const heartbeatMs = flags.number('heartbeat-interval', 100);
  const electionMs = flags.number('election-timeout', 1000);
  if (5 * heartbeatMs > electionMs)
    return `--election-timeout[${electionMs}ms] should be at least as 5 times as --heartbeat-interval[${heartbeatMs}ms]`;

  const autoCompaction = parseAutoCompaction(
    flags.get('auto-compaction-mode') ?? 'periodic',
    flags.get('auto-compaction-retention') ?? '0',
  );
  if (typeof autoCompaction === 'string') return autoCompaction;

  const gates = new Map(
    flags.list('feature-gates').map((gate) => gate.split('=') as [string, string]),
  );
  for (const gate of gates.keys())
    if (gate !== 'LeaseCheckpoint' && gate !== 'InitialCorruptCheck')
      gaps.push(`the feature gate ${gate}`);
  return {
    gaps,
    name,
    dataDir: flags.get('data-dir') ?? `${name}.etcd`,
    initialCluster:
      flags.get('initial-cluster') ??
      initialAdvertisePeerUrls.map((url) => `${name}=${url}`).join(','),
    initialClusterState: state,
    token: flags.get('initial-cluster-token') ?? 'etcd-cluster',
    listenClientUrls: urls('listen-client-urls', 'http://localhost:2379'),
    advertiseClientUrls: urls('advertise-client-urls', 'http://localhost:2379'),
    listenPeerUrls: urls('listen-peer-urls', 'http://localhost:2380'),
    initialAdvertisePeerUrls,
    listenMetricsUrls: flags.list('listen-metrics-urls'),
    clientTls: {
      cert: flags.get('cert-file'),
      key: flags.get('key-file'),
      ca: flags.get('trusted-ca-file'),
      clientAuth: flags.bool('client-cert-auth'),
    },
    peerTls: {
      cert: flags.get('peer-cert-file'),
      key: flags.get('peer-key-file'),
      ca: flags.get('peer-trusted-ca-file'),
      clientAuth: flags.bool('peer-client-cert-auth'),
    },
    snapshotCount: flags.number('snapshot-count', 10_000),
    catchUpEntries: flags.number(
      'snapshot-catchup-entries',
      flags.number('experimental-snapshot-catchup-entries', 5000),
    ),
    heartbeatMs,
    electionMs,
    progressMs: flags.durationMs(
      'watch-progress-notify-interval',
      flags.durationMs('experimental-watch-progress-notify-interval', 600_000),
    ),
    preVote: flags.bool('pre-vote', true),
    strictReconfigCheck: flags.bool('strict-reconfig-check', true),
    forceNewCluster: flags.bool('force-new-cluster'),
    quotaBytes: flags.number('quota-backend-bytes', 0) || 2 * 1024 ** 3,
    maxRequestBytes: flags.number('max-request-bytes', 1.5 * 1024 * 1024),
    maxTxnOps: flags.number('max-txn-ops', 128),
    maxLearners: flags.number('max-learners', flags.number('experimental-max-learners', 1)),
    autoCompaction,
    leaseCheckpoint:
      flags.bool('experimental-enable-lease-checkpoint') || gates.get('LeaseCheckpoint') === 'true',
    initialCorruptCheck:
      flags.bool('experimental-initial-corrupt-check') ||
      gates.get('InitialCorruptCheck') === 'true',
    corruptCheckMs: flags.durationMs(
      'corrupt-check-time',
      flags.durationMs('experimental-corrupt-check-time', 0),
    ),
    slowReadMs: flags.durationMs(
      'warning-apply-duration',
      flags.durationMs('experimental-warning-apply-duration', 100),
    ),
  };
}

/**
 * `1` and `1h` are an hour in periodic mode, `1000` is that many revisions in revision mode; `0` is
 * off.
 */
function parseAutoCompaction(
  mode: string,
  retention: string,
): EtcdConfig['autoCompaction'] | string {
  if (mode !== 'periodic' && mode !== 'revision')
    return `unknown auto-compaction-mode ${JSON.stringify(mode)}`;

  const whole = /^\d+$/.test(retention) ? Number(retention) : undefined;
  if (whole === 0) return undefined;
  if (mode === 'revision')
    return whole === undefined
      ? `error parsing auto-compaction-retention: strconv.Atoi: parsing ${JSON.stringify(retention)}: invalid syntax`
      : { mode, retention: whole };

  const retentionMs = whole === undefined ? parseDuration(retention) : whole * 3_600_000;
  return retentionMs === undefined
    ? `error parsing auto-compaction-retention: time: invalid duration ${JSON.stringify(retention)}`
    : { mode, retentionMs };
}
