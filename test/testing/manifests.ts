// Clusters that tests apply full application manifests to.
import { describe, expect } from 'vitest';
import type { World } from '#kernel/world.ts';
import { type ClusterOptions, createCluster } from '#cluster/create-cluster.ts';
import { publishedManifest, triesPublished } from './applications.ts';
import { run, sh } from './commands.ts';

/** Like `describe`, but for tests of third-party manifests. */
export function describePublished(name: string, tests: () => void): void {
  describe.runIf(triesPublished)(`${name} (only in test:long, with TERRARIUM_MANIFESTS)`, tests);
}

export function startCluster(options: Partial<ClusterOptions> = {}): World {
  const { world } = createCluster('default', { seed: 3, ...options });
  world.run(60_000);
  return world;
}

export function applyManifest(world: World, text: string): void {
  sh(world, 'laptop', `kubectl apply -f - <<'END-OF-MANIFEST'\n${text}\nEND-OF-MANIFEST\n`);
}

export const applyPublished = (world: World, name: string): void =>
  applyManifest(world, publishedManifest(name));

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
 * Waits until every pod in the namespace is ready or has completed. On failure, lists the pods that
 * aren't.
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
