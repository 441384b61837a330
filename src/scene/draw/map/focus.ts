// The map's focus: one value that says what is open. The layout gives that its space.
import { objectElementId, type ElementId } from '../../tell/story/story.ts';
import { refOf } from '../../model/catalog.ts';
import type * as layers from './layers.ts';
import type { ObjectRecord, PodRecord } from '../../record/records.ts';

export type LayerName = keyof typeof layers;

/** The layers that lessons and figures can name. Their parsers don't load the layers' code. */
export const layerNames: readonly LayerName[] = [
  'status',
  'network',
  'resources',
  'storage',
  'labels',
  'versions',
];

/**
 * `masters` and `workers` are the machines, and `hosts` only the workers that run the user's pods.
 * `control-plane` and `agents` are the components inside them.
 */
export type Part = 'masters' | 'control-plane' | 'workers' | 'hosts' | 'agents';

export interface Focus {
  /** What is open: rows, namespaces and the control plane. */
  readonly subject: readonly ElementId[];
  /** What the user has folded, although there may be room for it. */
  readonly folded: readonly ElementId[];
  readonly layer: LayerName;
  /** For lessons and figures: everything else is left out. */
  readonly only?: readonly Part[] | undefined;
  /** For figures: what is drawn of those parts. */
  readonly narrowed?: Narrowed | undefined;
}

interface Narrowed {
  /** Programs, such as `etcd`. `kubectl` stands for the lane with the API server's clients. */
  readonly components: readonly string[];
  readonly hiddenMachines: readonly string[];
  /** Draws the control plane as one box, in place of its machines. */
  readonly isOneBox?: boolean | undefined;
  /** Undefined keeps every row. */
  readonly rows: readonly ElementId[] | undefined;
}

export const noFocus: Focus = { subject: [], folded: [], layer: 'status' };

export const controlPlaneId: ElementId = 'control-plane';

export const namespaceId = (name: string): ElementId =>
  objectElementId(refOf('Namespace', '', name));

/** The id of the row that an object leads. The pods of a namespace that have no owner share one. */
export const rowId = (kind: string, namespace: string, name: string): ElementId =>
  objectElementId(refOf(kind, namespace, kind === 'Pod' ? '' : name));

export const isRowId = (id: ElementId): boolean => /^object:(?!Namespace\/)/.test(id);

/** Whether the map draws this part. */
export const shows = ({ only }: Pick<Focus, 'only'>, part: Part): boolean =>
  only?.includes(part) ?? true;

/** Whether the map draws this component, if it draws the part that holds it. */
export const showsComponent = ({ narrowed }: Pick<Focus, 'narrowed'>, program: string): boolean =>
  narrowed?.components.includes(program) ?? true;

const rowKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob', 'ReplicaSet'];

type Stored = PodRecord | ObjectRecord;

/** The row of the outermost workload that this is or belongs to. */
export function rowOf(record: Stored, all: readonly Stored[]): ElementId | undefined {
  const owner = all.find(({ uid }) => uid === record.owner?.uid);
  const outer = owner && rowOf(owner, all);
  const kind = record.table === 'pod' ? 'Pod' : record.kind;
  const hasRow = kind === 'Pod' || rowKinds.includes(kind);
  return outer ?? (hasRow ? rowId(kind, record.namespace, record.name) : undefined);
}
