// Measures how long the packed `terrarium drill` takes to print its first result and to finish.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { printFile } from '#drill/set-up.ts';
import { server } from '#drill/testing/pairs.ts';
import { buildPackageOnce } from './cluster-start.ts';
import { publishedManifest } from '#test/testing/applications.ts';

/** web calls api and search, and api calls a cache and a database that have one pod each. */
const five = [
  ...server('web', { spec: { replicas: 3 }, told: { calls: 'api, search' } }),
  ...server('api', { told: { calls: 'cache, db' } }),
  ...server('search'),
  ...server('cache', { spec: { replicas: 1 } }),
  ...server('db', { spec: { replicas: 1 } }),
];

/** Loaded before the command, this prints the CPU time of all its threads as its last line. */
const reportCpu = `
  import { isMainThread } from 'node:worker_threads';
  if (isMainThread)
    process.on('exit', () => {
      const { user, system } = process.cpuUsage();
      console.error((user + system) / 1000);
    });`;

async function measure(name: string, manifest: string): Promise<Record<string, number>> {
  const beganMs = performance.now();
  const args = ['build/node/terrarium.js', 'drill', '-', '--seeds=1', '--no-repairs', '--jobs=2'];
  const hook = `--import=data:text/javascript,${encodeURIComponent(reportCpu)}`;
  const command = spawn(process.execPath, [hook, ...args], { stdio: ['pipe', 'ignore', 'pipe'] });
  let printed = '';
  command.stderr.on('data', (part) => (printed += part));
  command.stdin.end(manifest);
  await once(command.stderr, 'data');

  const firstMs = performance.now() - beganMs;
  const [code] = await once(command, 'close');
  if (code !== 1) throw new Error(`terrarium drill should find a failure, and ended with ${code}`);
  return {
    [`drills${name}Ms`]: performance.now() - beganMs,
    [`drills${name}CpuMs`]: Number(printed.trimEnd().split('\n').at(-1)),
    [`drills${name}FirstMs`]: firstMs,
  };
}

export function measureDrills(): Promise<Record<string, number>> {
  buildPackageOnce();
  return measure('Five', printFile('', five).text);
}

export function measureBoutiqueDrills(): Promise<Record<string, number>> {
  buildPackageOnce();
  return measure('Boutique', publishedManifest('online-boutique'));
}
