// Clusters into which tests apply manifests as their projects publish them, from
// ../shared/manifests; where that is not there, such tests are skipped.
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect } from 'vitest';
import type { World } from '#kernel/world.ts';
import { type ClusterOptions, createCluster } from '#cluster/create-cluster.ts';
import { run, sh } from './commands.ts';

const folder = fileURLToPath(new URL('../../../shared/manifests/', import.meta.url));
const hasManifests = existsSync(folder);

/** As `describe`; skipped, and saying why, without the manifests. */
export function describeManifests(name: string, tests: () => void): void {
  describe.skipIf(!hasManifests)(
    hasManifests ? name : `${name}: skipped, for ../shared/manifests is not there`,
    tests,
  );
}

export function startCluster(options: Partial<ClusterOptions> = {}): World {
  const { world } = createCluster('default', { seed: 3, ...options });
  world.run(60_000);
  return world;
}

/** `kubectl apply -f -` of a published file. */
export function applyPublished(world: World, name: string): void {
  const text = readFileSync(`${folder}${name}.yaml`, 'utf8');
  sh(world, 'laptop', `kubectl apply -f - <<'END-OF-MANIFEST'\n${text}\nEND-OF-MANIFEST\n`);
}

interface PodRow {
  readonly name: string;
  readonly ready: string;
  readonly status: string;
}

function podsOf(world: World, namespace: string): readonly PodRow[] {
  const lines = run(world, 'laptop', 'kubectl', ['get', 'pods', '-n', namespace, '--no-headers'])
    .stdout.trim()
    .split('\n');
  return lines
    .map((line) => line.split(/\s+/))
    .map(([name = '', ready = '', status = '']) => ({ name, ready, status }));
}

/**
 * Waits until every pod of the namespace is ready or has completed; fails with those that are not.
 */
export function expectAllReady(
  world: World,
  namespace: string,
  count: number,
  withinMs = 120_000,
): void {
  const isUp = ({ ready, status }: PodRow): boolean =>
    status === 'Completed' || (status === 'Running' && /^(\d+)\/\1$/.test(ready));
  const endMs = world.nowMs + withinMs;
  let pods = podsOf(world, namespace);
  while (world.nowMs < endMs && (pods.length < count || !pods.every(isUp))) {
    world.run(world.nowMs + 10_000);
    pods = podsOf(world, namespace);
  }
  expect(pods.filter((pod) => !isUp(pod))).toEqual([]);
  expect(pods.length).toBeGreaterThanOrEqual(count);
}
