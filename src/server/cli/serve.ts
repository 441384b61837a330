// `npm run serve -- --preset ha --port 0`: serves a cluster for a real kubectl. Prints one line,
// KUBECONFIG=<path>, once the cluster is up; SIGTERM stops it. In the package, this file is also
// the entry point for the library's threads, so that both share one bundle.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { isMainThread, workerData } from 'node:worker_threads';
import { TooManyObjects } from '#session/run/object-limit.ts';
import { bootSnapshots } from '#session/run/open-cluster.ts';
import { readPackedStart } from './packed-snapshots.ts';
import { readManifests } from './manifests.ts';
import { pageFolder } from './page-folder.ts';
import { readServeFlags, ServeFlagsError, usage, type ServeFlags } from './serve-flags.ts';
import { serveInThread } from '../library/worker.ts';
import { serveWithPage, type ServedPage } from '../serve-page.ts';
import { serveCluster, type ServedCluster } from '../serve-cluster.ts';

bootSnapshots.readFile = readPackedStart;

function fail(message: string): never {
  console.error(message);
  process.exit(2);
}

function readOptions() {
  try {
    return readServeFlags(process.argv.slice(2));
  } catch (error) {
    if (error instanceof ServeFlagsError) return fail(`${error.message}\n${usage}`);
    throw error;
  }
}

let served: ServedCluster | ServedPage | undefined;

function stop(code: number): void {
  try {
    served?.close();
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    process.exit(1);
  }

  process.exit(code);
}

function crash({ preset, seed }: ServeFlags, error: unknown): void {
  if (error instanceof TooManyObjects) console.error(error.message);
  else console.error(error instanceof Error ? (error.stack ?? error.message) : String(error));
  console.error(`the simulation has stopped: --preset ${preset} --seed ${seed}`);
  stop(1);
}

/** Serves the built page, building it first if needed. */
async function servePageOf(options: ServeFlags, pagePort: number | 'usual'): Promise<void> {
  if (!existsSync(`${pageFolder}index.html`)) {
    console.error('building the page...');

    const built = spawnSync('npm', ['run', '-s', 'build'], {
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    if (built.status !== 0) fail('the page could not be built');
  }

  const page = await serveWithPage({
    host: options.host,
    port: options.port ?? 0,
    pagePort,
    folder: pageFolder,
    ...(options.allowedHosts === undefined ? {} : { allowedHosts: options.allowedHosts }),
    onJoin: () => console.error('a tab has joined'),
  });
  served = page;
  console.error(
    `serving ${page.url} for the cluster in the open tab; foreign hosts and origins are refused`,
  );
  console.log(`PAGE=${page.pageUrl}`);
  console.log(`KUBECONFIG=${page.kubeconfig}`);
}

async function applyAll({ control }: ServedCluster, paths: readonly string[]): Promise<void> {
  let current = '--apply';
  try {
    for (const { path, yaml } of paths.flatMap(readManifests)) {
      current = path;
      await control.call('apply', { yaml });
    }
  } catch (error) {
    console.error(`${current}: ${(error as Error).message}`);
    stop(2);
  }
}

async function serveRun(options: ServeFlags): Promise<void> {
  let lastPrintedMs = 0;
  const cluster = await serveCluster({
    ...options,
    ...(options.plain === true || options.preset === 'conformance' ? {} : { equipped: true }),
    onCrash: (error) => crash(options, error),
    onReplay: (momentMs) => {
      if (momentMs - lastPrintedMs < 600_000) return;
      lastPrintedMs = momentMs;
      console.error(`playing the saved run: ${Math.round(momentMs / 60_000)} virtual minutes`);
    },
    onNotice: (text) => console.error(text),
  });
  served = cluster;
  await applyAll(cluster, options.apply ?? []);
  for (const line of cluster.remarks) console.error(line);
  console.log(`KUBECONFIG=${cluster.kubeconfig}`);
}

async function runCommand(): Promise<void> {
  const options = readOptions();
  if (options === 'help') {
    console.log(usage);
    process.exit(0);
  }

  // Simulation errors go to `crash`. Any other exception comes from a single connection and closes
  // only that connection.
  process.on('uncaughtException', (error) => {
    if (served === undefined) crash(options, error);
    else
      console.error(`a connection failed, and the server goes on: ${error.stack ?? error.message}`);
  });
  process.on('SIGTERM', () => stop(0));
  process.on('SIGINT', () => stop(0));

  try {
    if (options.pagePort !== undefined) await servePageOf(options, options.pagePort);
    else await serveRun(options);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EADDRINUSE')
      fail(`port already taken: ${message}; choose another with --port or --http, or 0 for any`);
    if (code === 'EACCES' || code === 'EADDRNOTAVAIL') fail(`cannot listen there: ${message}`);
    if (options.stateFile !== undefined && message.startsWith(options.stateFile)) fail(message);
    crash(options, error);
  }
}

async function runCheck(): Promise<void> {
  const { check } = await import('../check/command.ts');
  process.exitCode = await check(process.argv.slice(3));
}

const runMain = process.argv[2] === 'check' ? runCheck : runCommand;

/** Resolves once a cluster has booted. */
export const started = isMainThread ? runMain() : serveInThread(workerData);
