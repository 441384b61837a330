// Determines from etcd's contents whether a cluster is up.
import type { TraceEvent } from '#kernel/world.ts';

interface Condition {
  readonly type: string;
  readonly status: string;
}
interface StoredObject {
  readonly metadata?: { readonly name?: string; readonly namespace?: string };
  readonly spec?: { readonly holderIdentity?: string };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

/**
 * A cluster is up when both control plane leases are held, every node is Ready, the default
 * namespace has its service account, and the add-ons are running.
 */
export class Readiness {
  private readonly waitingNodes: Set<string>;
  private readonly seen = new Set<string>();
  private readonly pods = new Map<string, boolean>();
  private revision = 0;
  private readonly addons: boolean;

  constructor(nodes: readonly string[], addons: boolean) {
    this.waitingNodes = new Set(nodes);
    this.addons = addons;
  }

  see(event: TraceEvent): void {
    if (event.data.type !== 'etcd.revision') return;

    const data = event.data as unknown as {
      readonly revision: number;
      readonly changes: readonly { readonly key: string; readonly value: unknown }[];
    };
    if (data.revision <= this.revision) return;
    this.revision = data.revision;
    for (const { key, value } of data.changes) this.note(key, value as StoredObject | null);
  }

  private note(key: string, value: StoredObject | null): void {
    if (key.startsWith('/registry/minions/')) {
      const name = key.slice('/registry/minions/'.length);
      if (hasCondition(value, 'Ready')) this.waitingNodes.delete(name);
    } else if (
      key.startsWith('/registry/leases/kube-system/kube-') &&
      (value?.spec?.holderIdentity ?? '') !== ''
    )
      this.seen.add(key);
    else if (key === '/registry/serviceaccounts/default/default') this.seen.add(key);
    else if (key.startsWith('/registry/pods/kube-system/')) {
      if (value === null) this.pods.delete(key);
      else this.pods.set(key, hasCondition(value, 'Ready'));
    }
  }

  get up(): boolean {
    if (this.waitingNodes.size > 0) return false;
    for (const key of requiredKeys) if (!this.seen.has(key)) return false;
    if (!this.addons) return true;

    let dns = 0;
    for (const [key, ready] of this.pods) {
      if (!ready) return false;
      if (/\/(coredns|kube-dns)-/.test(key)) dns++;
    }

    return dns > 0;
  }

  describe(): string {
    const waiting = [...this.waitingNodes].map((name) => `node ${name}`);
    for (const key of requiredKeys) if (!this.seen.has(key)) waiting.push(key);
    for (const [key, ready] of this.pods) if (!ready) waiting.push(key);
    return `waiting for ${waiting.slice(0, 10).join(', ')}${waiting.length > 10 ? ` and ${waiting.length - 10} more` : ''}`;
  }
}

const requiredKeys = [
  '/registry/leases/kube-system/kube-controller-manager',
  '/registry/leases/kube-system/kube-scheduler',
  '/registry/serviceaccounts/default/default',
];

function hasCondition(value: StoredObject | null, type: string): boolean {
  return (
    value?.status?.conditions?.some(
      (condition) => condition.type === type && condition.status === 'True',
    ) === true
  );
}
