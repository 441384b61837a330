// Tracks a workload and all objects that it owns, for a story to follow.
import type { ObjectChange } from '../../folds/etcd.ts';
import type { SceneRecord } from '../../records.ts';
import type { Request } from '../request.ts';

export class Owned {
  readonly namespace: string;
  readonly name: string;
  private readonly resource: string;
  private readonly uids = new Set<string>();
  /** namespace/name of the pods that were there before. */
  readonly oldPods = new Set<string>();

  constructor(
    { namespace, name, resource }: Pick<Request, 'namespace' | 'name' | 'resource'>,
    records: Iterable<SceneRecord>,
  ) {
    this.namespace = namespace;
    this.name = name;
    this.resource = resource;
    const all = [...records];
    for (const record of all)
      if (
        record.table === 'object' &&
        record.resource === resource &&
        record.name === name &&
        record.namespace === namespace
      )
        this.uids.add(record.uid);
    if (this.uids.size === 0) return;
    for (const record of all)
      if (record.table === 'object' && record.owner !== null && this.uids.has(record.owner.uid))
        this.uids.add(record.uid);
    for (const record of all)
      if (record.table === 'pod' && record.owner !== null && this.uids.has(record.owner.uid))
        this.oldPods.add(`${record.namespace}/${record.name}`);
  }

  get key(): string {
    return `${this.namespace}/${this.name}`;
  }

  isOwn({ parts }: ObjectChange): boolean {
    return (
      parts.resource === this.resource &&
      parts.name === this.name &&
      parts.namespace === this.namespace
    );
  }

  /** Whether the object belongs to the workload. If so, its dependents will too. */
  takes(change: ObjectChange): boolean {
    const meta = (change.after ?? change.before)?.metadata;
    const owns =
      this.isOwn(change) ||
      meta?.ownerReferences?.some((owner) => this.uids.has(owner.uid)) === true;
    if (owns && meta?.uid !== undefined) this.uids.add(meta.uid);
    return owns;
  }
}
