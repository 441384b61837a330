// The workloads that an input created or changed. Its story tells one of them, and offers the others.
import { sameJson } from '#lib/equality.ts';
import { parseRef, type Ref } from '../../model/catalog.ts';
import { templateFields } from '../../model/relations.ts';
import {
  createsWorkload,
  endpointChange,
  hasType,
  type Effect,
} from '../../judge/effects/effect.ts';
import { valueAt } from '#lib/value-at.ts';

function changesWorkload(effect: Effect): boolean {
  if (effect.actor !== 'user' || !hasType(effect, 'write')) return false;

  const { action, before, object } = effect.data;
  const isWorkload = Object.hasOwn(templateFields, object.kind);
  const [was, is] = [before, object].map((each) => valueAt(each, ['spec']));
  return action === 'update' && isWorkload && !sameJson(was, is);
}

export class Workloads {
  /** The user's first write to each workload. */
  readonly writes: Effect[] = [];
  /** The changed workloads after the first. New ones have few steps, which their explainers choose. */
  private readonly offered = new Set<Ref | undefined>();
  /** By `namespace/name`. */
  private readonly offeredPods = new Set<string>();

  add(effect: Effect): void {
    const { object, workload, pod } = effect;
    if (pod !== undefined && this.offered.has(workload))
      this.offeredPods.add(`${pod.metadata.namespace}/${pod.metadata.name}`);

    const isChange = changesWorkload(effect);
    if (!isChange && !createsWorkload(effect)) return;
    if (this.writes.some((each) => each.object === object)) return;

    if (isChange && this.writes.length > 0) this.offered.add(object);
    this.writes.push(effect);
  }

  /** False for the cluster's reactions to a workload that is only offered. */
  isTold(effect: Effect): boolean {
    if (this.offered.size === 0 || effect.actor === 'user') return true;
    if (this.offered.has(effect.workload)) return false;
    if (!hasType(effect, 'write')) return true;

    const { namespace } = parseRef(effect.object ?? '');
    const { added, removed } = endpointChange(effect);
    return ![...added, ...removed].some((pod) => this.offeredPods.has(`${namespace}/${pod}`));
  }
}
