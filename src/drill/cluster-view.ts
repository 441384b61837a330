// What is known of a drilled cluster, without the means to change it. A `Stage` knows it of a
// running cluster, a test of a recording.
import type { Pod } from '#api/generated/core-v1.ts';
import { isAlive, isReady, type Application, type Workload } from '#scene/apps/application.ts';
import type { Entry, Ref } from '#scene/apps/catalog.ts';
import type { MachineRecord } from '#scene/records.ts';
import { Witness } from './witness.ts';

export abstract class ClusterView {
  /** The date at virtual time 0, in milliseconds since 1970. */
  readonly epochMs: number;
  readonly witness: Witness;
  /** The workloads that are drilled. */
  drilled: readonly Ref[] = [];
  /** The Services that each workload calls for a visitor. */
  calls: ReadonlyMap<Ref, readonly Ref[]> = new Map();
  /** The nodes that the drill has drained or switched off. */
  struck: readonly string[] = [];

  constructor(epochMs: number) {
    this.epochMs = epochMs;
    this.witness = new Witness(epochMs);
  }

  /** The virtual time. */
  abstract get nowMs(): number;
  abstract machinesOf(role: MachineRecord['role']): readonly string[];
  /** Whether the machine has power. */
  abstract isOn(node: string | undefined): boolean;

  get app(): Application {
    return this.witness.applicationAt(this.nowMs);
  }
  get workloads(): readonly Workload[] {
    return this.app.workloads.filter(({ ref }) => this.drilled.includes(ref));
  }
  workload(ref: Ref): Workload | undefined {
    return this.app.workloads.find((workload) => workload.ref === ref);
  }
  /** The drilled pods on these nodes. */
  podsOn(nodes: readonly string[]): readonly Entry<Pod>[] {
    return this.workloads.flatMap(({ pods }) =>
      pods.filter((pod) => isAlive(pod) && nodes.includes(pod.object.spec.nodeName ?? '')),
    );
  }
  /** A workload's name, with its namespace if the application has several. */
  nameOf({ namespace, name }: Pick<Entry, 'namespace' | 'name'>): string {
    return this.drilled.every((ref) => ref.split('/')[1] === namespace)
      ? name
      : `${namespace}/${name}`;
  }

  /**
   * The pods that Kubernetes calls ready, and that really run. Where a workload's pods listen at
   * all, these do.
   */
  serving({ ref, spec, pods }: Workload): readonly Entry<Pod>[] {
    const mustListen = this.calls.has(ref) && spec.hostNetwork !== true;
    return pods.filter(
      (pod) =>
        isReady(pod) &&
        this.isOn(pod.object.spec.nodeName) &&
        (!mustListen || this.witness.lives.get(pod.uid)?.listeners.size !== 0),
    );
  }
}
