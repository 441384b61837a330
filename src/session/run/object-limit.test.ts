import { describe, expect, it } from 'vitest';
import { Driver } from '../testing/drive.ts';
import { maxObjects, ObjectCount, TooManyObjects } from './object-limit.ts';
import { openCluster } from './open-cluster.ts';
import { newRun } from './opening.ts';

const limit = 1000;

function add(count: ObjectCount, resource: string, length: number, value: unknown = {}): void {
  count.see(
    Array.from({ length }, (_, at) => ({ key: `/registry/${resource}/default/${at}`, value })),
  );
}

/** Whether the run stops after these workloads have created `pods` pods. */
function stops(resource: string, length: number, workload: object, pods = 100): boolean {
  const count = new ObjectCount();
  add(count, resource, length, workload);
  count.checkWanted(limit);
  add(count, 'pods', pods);
  try {
    count.checkWanted(limit);
    return false;
  } catch (error) {
    return error instanceof TooManyObjects;
  }
}

describe('the count', () => {
  it('has each stored object once, and no Events', () => {
    const count = new ObjectCount();
    for (const resource of ['configmaps', 'configmaps', 'events']) add(count, resource, limit);
    count.checkStored(limit);
    add(count, 'secrets', 1, 'k8s:enc:');
    expect(() => count.checkStored(limit)).toThrow('at most 1000 objects');
    add(count, 'configmaps', limit, null);
    expect(count.stored).toBe(1);
  });

  it.each([
    ['replicasets', 1, { replicas: 1e6 }, true],
    ['replicasets', 20, { replicas: 50 }, true],
    ['replicasets', 1, { replicas: 999 }, false],
    ['controllers', 1, { replicas: 1e6 }, true],
    ['statefulsets', 1, { replicas: 1e6, podManagementPolicy: 'Parallel' }, true],
    ['statefulsets', 1, { replicas: 1e6 }, false],
    ['jobs', 1, { parallelism: 1e6 }, true],
    ['jobs', 1, { parallelism: 1e6, completions: 200 }, false],
    ['jobs', 1, { parallelism: 1e6, suspend: true }, false],
  ])('looks ahead at %s: %i with %j', (resource, length, spec, expected) => {
    expect(stops(resource, length, { spec })).toBe(expected);
  });

  it('lets a workload ask for too many pods while a quota holds it back', () => {
    expect(stops('replicasets', 1, { spec: { replicas: 1e6 } }, 10)).toBe(false);
  });

  it('gives a resumed run room to scale down, but not without end', () => {
    const count = new ObjectCount();
    add(count, 'replicasets', 1, { spec: { replicas: 1e6 } });
    add(count, 'pods', limit);
    count.grantRoom(limit);
    add(count, 'pods', limit + 100);
    count.checkWanted(limit);
    add(count, 'pods', limit + 101);
    expect(() => count.checkWanted(limit)).toThrow(TooManyObjects);
  });
});

it('allows the largest documented clusters, with six objects for each node', () => {
  expect(maxObjects('page', 1000)).toBeGreaterThan(1.5 * (30_000 + 6 * 1000));
  expect(maxObjects('server', 5000)).toBeGreaterThan(1.5 * (150_000 + 6 * 5000));
});

it('stops a million replicas, but opens a run that has corrected them', () => {
  const input = (atMs: number, line: string) =>
    ({ atMs, command: { do: 'run', machine: 'laptop', line } }) as const;
  const typo = input(60_000, 'kubectl create deployment web --image=nginx --replicas=1000000');
  const fix = input(68_000, 'kubectl delete deployment web');
  const driver = new Driver(openCluster);

  driver.control({ control: 'start', run: { ...newRun('default'), inputs: [typo, fix] } });
  driver.control({ control: 'play' });
  driver.pass(2000);
  expect(driver.crash).toBeUndefined();

  driver.control({ control: 'start', run: { ...newRun('default'), inputs: [typo] } });
  driver.pass(10_000);
  expect(driver.crash).toContain('at most 10000 objects');
}, 60_000);
