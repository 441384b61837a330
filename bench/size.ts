// Benchmarks large clusters: starting 1,000 and 5,000 full nodes, and scheduling across 5,000.
import type { Pod } from '#api/generated/core-v1.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { nodesOf } from '#cluster/topology.ts';
import type { World } from '#kernel/world.ts';
import { SchedulerCache } from '#programs/control-plane/kube-scheduler/cache.ts';
import { podInfo } from '#programs/control-plane/kube-scheduler/pod-info.ts';
import { decideFeasible, rankNodes } from '#programs/control-plane/kube-scheduler/decide.ts';
import type { ClusterView } from '#programs/control-plane/kube-scheduler/framework.ts';
import { Readiness } from '#server/readiness.ts';
import { heapUsed, watchReady } from './rollout.ts';

const cpuMs = (): number => (process.cpuUsage().user + process.cpuUsage().system) / 1000;

/**
 * Pods that the largest measurements add to each node's two system pods. 30 is Kubernetes' own
 * limit at 5,000 nodes.
 */
export const podsPerNode = Number(process.env['BENCH_PODS_PER_NODE'] ?? 1);

/** Returns when all nodes and system pods are Ready. */
function startNodes(nodes: number): World {
  const { world, topology } = createCluster('default', { seed: 1, nodes });
  const readiness = new Readiness(
    nodesOf(topology).map(({ name }) => name),
    true,
  );
  world.onTrace((event) => readiness.see(event));
  while (!readiness.up && world.nowMs < 240_000) world.run(world.nowMs + 1000);
  if (!readiness.up) throw new Error(readiness.describe());
  return world;
}

/** The memory is the live heap after the rollout, with all of etcd's history. */
export function measureHeadless(): Record<string, number> {
  const nodes = 5000;
  const world = startNodes(nodes);
  const upCpuMs = cpuMs();
  const pods = nodes * podsPerNode;
  const ready = watchReady(world, '/registry/deployments/default/web');
  world.spawn('laptop', {
    program: 'kubectl',
    args: ['create', 'deployment', 'web', '--image=nginx:1.27', `--replicas=${pods}`],
  });
  while (ready() < pods && world.nowMs < 3_600_000) world.run(world.nowMs + 1000);
  if (ready() < pods) throw new Error(`only ${ready()} of ${pods} replicas became ready`);
  return {
    headless5000NodesUpCpuMs: upCpuMs,
    headless5000NodesRolloutCpuMs: cpuMs() - upCpuMs,
    headless5000NodesPods: pods,
    headless5000NodesMegabytes: heapUsed() / 1024 ** 2,
    headless5000NodesVirtualMs: world.nowMs,
  };
}

/** A node's memory includes its two system pods and its share of etcd's history. */
export function measureNodes(): Record<string, number> {
  const nodes = 1000;
  const heapBefore = heapUsed();
  const began = { wallMs: performance.now(), cpuMs: cpuMs() };
  const world = startNodes(nodes);
  const up = {
    nodes1000UpMs: performance.now() - began.wallMs,
    nodes1000UpCpuMs: cpuMs() - began.cpuMs,
  };
  const kilobytesPerIdleNode = (heapUsed() - heapBefore) / 1024 / nodes;
  const idleFromMs = cpuMs();
  world.run(world.nowMs + 30_000);
  return { ...up, kilobytesPerIdleNode, nodes1000IdleCpuMsPerSecond: (cpuMs() - idleFromMs) / 30 };
}

/**
 * Measures filter, score and assume throughput per second of CPU time. Binding through the API
 * server is not included.
 */
export function measureScheduler(): Record<string, number> {
  const [nodes, pods] = [5000, 5000];
  const cache = new SchedulerCache();
  for (let index = 0; index < nodes; index++) {
    const metadata = { name: `w${index}`, labels: { 'kubernetes.io/hostname': `w${index}` } };
    cache.setNode({
      apiVersion: 'v1',
      kind: 'Node',
      metadata,
      spec: {},
      status: { allocatable: { cpu: '4', memory: '32Gi', pods: '110' } },
    });
  }

  const volumes = { needs: () => undefined, plan: () => 'these pods have no claims' };
  // As in a Deployment, the pods have an owner, so the scheduler also spreads them.
  const labels = { app: 'web' };
  const owner = {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: labels } },
  };
  const view: ClusterView = {
    cache,
    volumes,
    namespaceLabels: () => ({}),
    services: () => [],
    controllerOf: () => owner,
  };
  const spec: Pod['spec'] = {
    containers: [
      { name: 'c', image: 'nginx', resources: { requests: { cpu: '100m', memory: '500Mi' } } },
    ],
  };
  const beganMs = cpuMs();
  for (let index = 0, start = 0; index < pods; index++) {
    const info = podInfo({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: `p${index}`, namespace: 'default', uid: `${index}`, labels },
      spec,
    });
    const { feasible, looked } = decideFeasible(info, view, new Map(), start);
    const [node] = rankNodes(info, view, feasible).best;
    if (node === undefined) throw new Error(`pod ${index} fits nowhere`);
    cache.assume(info, node.name);
    start += looked;
  }

  return { schedulerPodsPerSecond5000Nodes: (1000 * pods) / (cpuMs() - beganMs) };
}
