// Runs a cluster in real time behind the API proxy. Used by `npm run serve` and by tests.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { definedFields } from '#lib/defined-fields.ts';
import { provideDescriptions } from '#api/meta/descriptions.ts';
import type { PresetName } from '#actions/run.ts';
import type { World } from '#kernel/world.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { protocolVersion, type RecordedInput, type Run } from '#actions/run.ts';
import { RecordedRun } from '#session/run/recorded-run.ts';
import { isLoopback } from './proxy/access-rules.ts';
import { kubeconfigText, makeIdentity, type ProxyIdentity } from './identity/proxy-identity.ts';
import { startApiProxy, type RunningProxy } from './proxy/api-proxy.ts';
import { ExternalRequests } from './proxy/external-requests.ts';
import { ClusterControl } from './control/cluster-control.ts';
import { Pump } from './pump.ts';
import { Readiness } from './readiness.ts';
import { callRealWebhooks } from './control/real-webhooks.ts';
import { readHead, readLines, type SavedLine } from './state-file.ts';
import { StateSaver } from './state-saver.ts';

export interface ServeOptions {
  readonly preset: PresetName;
  readonly host: string;
  /** The HTTPS port: 0 for any, or undefined to disable HTTPS. */
  readonly port: number | undefined;
  /** Plain HTTP on this port; only for loopback, since every client is the administrator. */
  readonly httpPort?: number;
  readonly speed: number;
  readonly seed: number;
  readonly nodes?: number;
  /** Adds dynamic provisioning and signed kubelet certificates. See Topology. */
  readonly equipped?: boolean;
  /** The API servers may call webhooks on these ports of this machine's loopback. */
  readonly webhookPorts?: readonly number[];
  /** A new cluster's clock starts this far in the past, and never runs past the present. */
  readonly startsAgoMs?: number;
  /** Images that can't be pulled. */
  readonly missingImages?: readonly string[];
  readonly allowedHosts?: readonly string[];
  /** Resumes the run in this file, or starts a new one there. */
  readonly stateFile?: string;
  /** Replays these inputs on `run` up to `momentMs` instead of booting a new cluster. */
  readonly snapshot?: {
    readonly run: Run;
    readonly inputs: readonly RecordedInput[];
    readonly momentMs: number;
  };
  /**
   * The user specified a preset, seed or node count, so reject a saved run that differs instead of
   * resuming it.
   */
  readonly chosen?: boolean;
  /** Records the inputs, so that `run` can be replayed. */
  readonly record?: boolean;
  readonly onCrash: (error: unknown) => void;
  /** Reports progress while a saved run is replayed. */
  readonly onReplay?: (momentMs: number) => void;
  /** Receives notices for the user while the cluster runs. */
  readonly onNotice?: (text: string) => void;
}

export interface ServedCluster {
  readonly kubeconfig: string;
  /** The HTTPS URL, or the HTTP URL if HTTPS is off. */
  readonly url: string;
  readonly world: World;
  readonly control: ClusterControl;
  readonly identity: ProxyIdentity;
  /** Startup notices for the user. */
  readonly remarks: readonly string[];
  /** The run so far. Without `record` it has only the initial settings. */
  readonly run: Run;
  close(): void;
}

/** The cluster starts this far in the past, so that ages are never negative after boot. */
const bootMs = 45_000;
const maxBootMs = 240_000;
const sliceMs = 250;
const maxReportedProblems = 10;

const yieldToEventLoop = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export async function serveCluster(options: ServeOptions): Promise<ServedCluster> {
  // The descriptions for `kubectl explain`. The page doesn't load them.
  provideDescriptions((await import('#api/generated/descriptions.ts')).descriptions);

  const saved = options.stateFile === undefined ? undefined : readHead(options.stateFile);
  if (saved !== undefined && options.chosen === true) compare(options, saved.run);

  // A boot snapshot can only be shifted by whole seconds.
  const wallMs = Date.now() - bootMs - (options.startsAgoMs ?? 0);
  const epochMs = Math.floor(wallMs / 1000) * 1000;
  const beganMs = performance.now() - (wallMs - epochMs);
  const fresh: Run = {
    version: protocolVersion,
    preset: options.preset,
    seed: options.seed,
    start: 'stored',
    epochMs,
    inputs: [],
    ...definedFields({
      nodes: options.nodes,
      equipped: options.equipped,
      webhookPorts: options.webhookPorts,
    }),
  };
  const run = new RecordedRun(openCluster, saved?.run ?? options.snapshot?.run ?? fresh);
  const unrelayed = options.webhookPorts?.find(
    (port) => run.run.webhookPorts?.includes(port) !== true,
  );
  if (unrelayed !== undefined)
    throw new Error(
      `${options.stateFile ?? 'the snapshot'} holds a cluster that began without the webhook port ${unrelayed}`,
    );
  run.recording = options.record === true;

  const clockMs = (): number => bootMs + (performance.now() - beganMs);
  const lines =
    saved === undefined ? linesOf(options.snapshot) : readLines(options.stateFile as string);
  const replayed = lines === undefined ? undefined : await replay(run, lines, options.onReplay);
  if (replayed === undefined) await boot(run, clockMs);
  else run.objectCount.grantRoom(run.objectLimit('server'));

  const identity = makeIdentity(
    [
      'localhost',
      '127.0.0.1',
      '::1',
      ...new Set([
        ...(isWildcard(options.host) ? [] : [options.host]),
        ...(options.allowedHosts ?? []),
      ]),
    ],
    saved?.identity,
  );
  const pump = new Pump(run, options.speed, options.onCrash);
  const requests = new ExternalRequests(
    { perform: (command) => pump.performOnTime(command) },
    (replayed?.lastId ?? 0) + 1,
  );
  run.gatewayClient.onAnswer = (id, answer) => requests.take(id, answer);
  callRealWebhooks(run.opened.webhooks, pump, options.webhookPorts ?? []);

  const staysInThePast = options.startsAgoMs !== undefined;
  if (staysInThePast) pump.keepToRealTime(Date.now() - run.world.epochMs);

  const control = new ClusterControl(run, pump, { staysInThePast });
  for (const image of options.missingImages ?? []) run.perform({ do: 'missing-image', image });
  const opened = await startApiProxy(requests, {
    control,
    host: options.host,
    https: options.port,
    http: options.httpPort,
    identity,
    ...(options.allowedHosts === undefined ? {} : { allowedHosts: options.allowedHosts }),
  });
  pump.start(replayed === undefined ? clockMs() : undefined);

  const notice = options.onNotice ?? (() => undefined);
  const saver =
    options.stateFile === undefined
      ? undefined
      : new StateSaver(options.stateFile, run, { run: run.run, identity }, { say: notice });
  // The clients of the saved run are gone, so end their streams.
  for (const id of replayed?.openIds ?? []) run.perform({ do: 'request-end', id });
  const urls = urlsOf(options.host, opened);
  const folder = mkdtempSync(join(tmpdir(), 'terrarium-'));
  const kubeconfig = join(folder, 'kubeconfig');
  writeFileSync(kubeconfig, kubeconfigText(urls, identity), { mode: 0o600 });
  return {
    kubeconfig,
    url: (urls.https ?? urls.http) as string,
    world: run.world,
    control,
    identity,
    remarks: startupNotes(options, replayed, urls),
    get run() {
      return run.run;
    },
    close: () => {
      pump.stop();
      opened.close();
      saver?.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

function linesOf(snapshot: ServeOptions['snapshot']): readonly SavedLine[] | undefined {
  return snapshot === undefined
    ? undefined
    : [...snapshot.inputs.map((input) => ({ input })), { momentMs: snapshot.momentMs }];
}

function compare(options: ServeOptions, run: Run): void {
  const differs = (['preset', 'seed', 'nodes'] as const).filter(
    (name) => options[name] !== undefined && options[name] !== run[name],
  );

  if (differs.length > 0) {
    const differences = differs
      .map((name) => `--${name} is ${run[name] ?? 'not set'} there, not ${options[name] ?? ''}`)
      .join('; ');
    throw new Error(`${options.stateFile ?? ''} holds another cluster: ${differences}`);
  }
}

function startupNotes(
  options: ServeOptions,
  replayed: Replayed | undefined,
  urls: ReturnType<typeof urlsOf>,
): readonly string[] {
  const lines = [
    `serving ${[urls.https, urls.http].filter((url) => url !== undefined).join(' and ')}; foreign hosts and origins are refused`,
  ];
  if (!isLoopback(options.host))
    lines.push(
      `it listens on ${options.host}: others on the network can reach it, and need its kubeconfig`,
    );
  if (urls.http !== undefined)
    lines.push(
      'plain HTTP asks nobody who they are: every program of this machine is the administrator there',
    );
  if (replayed === undefined) return lines;

  const { inputs, momentMs, problems } = replayed;
  lines.push(
    `continued ${options.stateFile ?? ''}: ${inputs} inputs, ${Math.round(momentMs / 1000)} virtual seconds; its clock goes on where it stood`,
  );
  if (problems.length > 0)
    lines.push(
      `${problems.length} things in it could not be done again, and the run went on without them:`,
      ...problems.slice(0, maxReportedProblems).map((problem) => `  ${problem}`),
    );
  return lines;
}

const isWildcard = (host: string): boolean => host === '0.0.0.0' || host === '::';

function urlsOf(
  host: string,
  opened: RunningProxy,
): { readonly https?: string; readonly http?: string } {
  const shown = hostForUrl(host);
  return definedFields({
    https: opened.https === undefined ? undefined : `https://${shown}:${opened.https}`,
    http: opened.http === undefined ? undefined : `http://${shown}:${opened.http}`,
  });
}

/** Runs a new cluster until it is up, and then up to the current time. */
async function boot(run: RecordedRun, nowMs: () => number): Promise<void> {
  const { world, opened } = run;
  const watch = new Readiness(opened.nodes, opened.addons);
  world.onTrace((event) => watch.see(event));
  // In a boot snapshot, everything starts out Ready, before the components have run their checks.
  while (world.nowMs < bootMs || !watch.up) {
    if (world.nowMs >= maxBootMs)
      throw new Error(
        `the cluster is not up after ${maxBootMs / 1000} virtual seconds: ${watch.describe()}`,
      );
    world.run(world.nowMs + sliceMs);
    if (world.nowMs % 2000 === 0) await yieldToEventLoop();
  }

  // The trace is no longer needed.
  world.onTrace(undefined as never);
  world.run(Math.max(world.nowMs, nowMs()));
}

interface Replayed {
  readonly inputs: number;
  readonly momentMs: number;
  /** The highest request id used. */
  readonly lastId: number;
  readonly openIds: readonly number[];
  /** Describes the lines that could not be read or replayed. */
  readonly problems: readonly string[];
}

/** Replays a saved run line by line, holding only one line in memory. */
async function replay(
  run: RecordedRun,
  lines: Iterable<SavedLine>,
  tell: ((momentMs: number) => void) | undefined,
): Promise<Replayed> {
  const problems: string[] = [];
  let inputs = 0;
  let lastId = 0;
  for (const line of lines) {
    if ('problem' in line) {
      problems.push(line.problem);
      continue;
    }

    const untilMs = 'input' in line ? line.input.atMs : line.momentMs;
    while (run.nowMs < untilMs) {
      run.advance(Math.min(untilMs, run.nowMs + 4 * sliceMs));
      tell?.(run.nowMs);
      await yieldToEventLoop();
    }

    if (!('input' in line)) continue;

    const { command } = line.input;
    run.replay(line.input);
    inputs++;
    if (command.do === 'request') lastId = Math.max(lastId, command.id);
  }

  for (const { atMs, refusal } of run.leftOut)
    problems.push(`at ${Math.round(atMs)} ms: ${refusal.key} ${JSON.stringify(refusal.params)}`);
  return { inputs, momentMs: run.nowMs, lastId, openIds: run.gatewayClient.openIds(), problems };
}

function hostForUrl(host: string): string {
  if (isWildcard(host)) return '127.0.0.1';
  if (host.includes(':')) return `[${host}]`;
  return host;
}
