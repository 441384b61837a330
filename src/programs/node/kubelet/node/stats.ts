// Computes the resource usage of a node's containers from the runtime's statistics, and summarizes
// it.
import { formatTime } from '#lib/time.ts';
import type { Task } from '#kernel/task.ts';
import type { ContainerStatus } from '#wire/node/cri.ts';
import type { Kubelet } from '../kubelet.ts';
import type { PodWorker } from '../pods/pod-worker.ts';
import { RuntimeFailure } from '../containers/runtime-client.ts';
import { systemMemoryBytes } from './usage.ts';

export interface ContainerUsage {
  readonly worker: PodWorker;
  readonly container: ContainerStatus;
  readonly cpuMs: number;
  readonly memoryBytes: number;
}

export function* fetchContainerUsage(kubelet: Kubelet): Task<readonly ContainerUsage[]> {
  let stats: readonly {
    readonly id: string;
    readonly cpuMs: number;
    readonly memoryBytes: number;
  }[] = [];
  try {
    stats = (yield* kubelet.runtime.call('RuntimeService/ListContainerStats', {})).stats;
  } catch (error) {
    if (!(error instanceof RuntimeFailure)) throw error;
  }

  const byId = new Map(stats.map((each) => [each.id, each]));
  const found: ContainerUsage[] = [];
  for (const worker of kubelet.workers.values()) {
    for (const container of kubelet.runtime.pod(worker.uid).containers) {
      const stat = byId.get(container.id);
      if (stat !== undefined)
        found.push({ worker, container, cpuMs: stat.cpuMs, memoryBytes: stat.memoryBytes });
    }
  }

  return found;
}

export function* summary(kubelet: Kubelet): Task<object> {
  const all = yield* fetchContainerUsage(kubelet);
  const time = formatTime(kubelet.host.clock.wallMs());
  const figures = (cpuMs: number, memoryBytes: number): object => ({
    cpu: { time, usageCoreNanoSeconds: Math.round(cpuMs * 1e6) },
    memory: { time, workingSetBytes: memoryBytes, usageBytes: memoryBytes, rssBytes: memoryBytes },
  });
  const pods = [...new Set(all.map((sample) => sample.worker))].map((worker) => {
    const mine = all.filter((sample) => sample.worker === worker);
    const { name, namespace, uid } = worker.pod.metadata;
    return {
      podRef: { name, namespace, uid },
      ...figures(
        mine.reduce((sum, each) => sum + each.cpuMs, 0),
        mine.reduce((sum, each) => sum + each.memoryBytes, 0),
      ),
      containers: mine.map((each) => ({
        name: each.container.metadata.name,
        ...figures(each.cpuMs, each.memoryBytes),
      })),
    };
  });
  const node = nodeUsage(all);
  return {
    node: { nodeName: kubelet.config.nodeName, ...figures(node.cpuMs, node.memoryBytes) },
    pods,
  };
}

/** The usage of all containers plus the system. */
export function nodeUsage(all: readonly ContainerUsage[]): {
  readonly cpuMs: number;
  readonly memoryBytes: number;
} {
  return {
    cpuMs: all.reduce((sum, each) => sum + each.cpuMs, 0),
    memoryBytes: systemMemoryBytes + all.reduce((sum, each) => sum + each.memoryBytes, 0),
  };
}
