// What the kubelet reports about its node, on literals.
import { expect, it } from 'vitest';
import type { NodeStatus } from '#api/generated/core-v1.ts';
import { sameJson } from '#lib/equality.ts';
import { computeNodeStatus, hasNodeChanged, type NodeFacts } from './node-status.ts';

const start = '2026-01-01T00:00:00Z';
const later = '2026-01-01T00:01:00Z';
const runtime = { isReady: true, isNetworkReady: true };
const config = {
  nodeIPs: ['192.168.1.101'],
  maxPods: 110,
  evictionMemoryBytes: 100 * 2 ** 20,
  evictionNodeFsBytes: 0,
  reservedMemoryBytes: 0,
  reservedCpuMilli: 0,
};

function statusOf(facts: object, old?: NodeStatus): NodeStatus {
  const machine = { cores: 2, memoryBytes: 2 ** 30, hostname: 'w1', machineId: '' };
  const idle = { images: [], volumesInUse: [], pressures: [], nowMs: Date.parse(start) };
  return computeNodeStatus(
    { config, runtime, ...machine, ...idle, ...facts } as unknown as NodeFacts,
    old,
  );
}

it.each([
  [{}, { cpu: '2', memory: '924Mi', pods: '110' }],
  [
    { reservedCpuMilli: 100, reservedMemoryBytes: 24 * 2 ** 20 },
    { cpu: '1900m', memory: '900Mi' },
  ],
])('of 2 cores and 1Gi, with %j, pods get %j', (reserved, allocatable) => {
  expect(statusOf({ config: { ...config, ...reserved } })).toMatchObject({
    capacity: { cpu: '2', memory: '1Gi', pods: '110' },
    allocatable,
  });
});

it.each([
  [{}, 'MemoryPressure', 'False', 'KubeletHasSufficientMemory'],
  [{}, 'DiskPressure', 'False', 'KubeletHasNoDiskPressure'],
  [{}, 'PIDPressure', 'False', 'KubeletHasSufficientPID'],
  [{}, 'Ready', 'True', 'KubeletReady'],
  [{ pressures: ['MemoryPressure'] }, 'MemoryPressure', 'True', 'KubeletHasInsufficientMemory'],
  [{ pressures: ['DiskPressure'] }, 'DiskPressure', 'True', 'KubeletHasDiskPressure'],
  [{ runtime: { ...runtime, isReady: false } }, 'Ready', 'False', 'KubeletNotReady'],
  [{ runtime: { ...runtime, isNetworkReady: false } }, 'Ready', 'False', 'KubeletNotReady'],
  [{ isShuttingDown: true }, 'Ready', 'False', 'KubeletNotReady'],
])('when a healthy node gets %j, %s is %s', (facts, type, status, reason) => {
  const old = statusOf({});
  const next = statusOf({ ...facts, nowMs: Date.parse(later) }, old);
  const isChange = Object.keys(facts).length > 0;

  expect(next.conditions?.filter((each) => each.type === type)).toMatchObject([
    { status, reason, lastHeartbeatTime: later, lastTransitionTime: isChange ? later : start },
  ]);
  expect(hasNodeChanged(old, next, sameJson)).toBe(isChange);
});

it('keeps the conditions and extended resources that others have added', () => {
  const old = {
    capacity: { 'a.io/gpu': '2' },
    conditions: [{ type: 'NetworkUnavailable', status: 'False' }],
  } as NodeStatus;
  const { allocatable, conditions } = statusOf({}, old);

  expect(allocatable?.['a.io/gpu']).toBe('2');
  expect(conditions).toContainEqual(old.conditions?.[0]);
});

it('lists the fifty largest images, largest first', () => {
  const images = Array.from({ length: 51 }, (_, at) => ({
    repoTags: [`app:${at}`],
    repoDigests: [`app@${at}`],
    sizeBytes: at + 1,
  }));
  const listed = statusOf({ images }).images;

  expect(listed).toHaveLength(50);
  expect(listed?.[0]).toEqual({ names: ['app@50', 'app:50'], sizeBytes: 51 });
});
