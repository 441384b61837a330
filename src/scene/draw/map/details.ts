// What the map shows beyond the scene's records: the facts of its layer, and of its open rows.
import type { Sentence } from '#text/text.ts';
import { append } from '#lib/collections.ts';
import type { ElementId } from '../../tell/story/story.ts';
import { isAlive, isOwn, isReady, unschedulableOf } from '../../model/application.ts';
import type { Application, Workload } from '../../model/application.ts';
import type { Entry } from '../../model/catalog.ts';
import { namespaceId, rowId, type Focus, type LayerName } from './focus.ts';
import { quote, type Fact, type Layer, type LayerView, type NodeLine } from './layer.ts';
import * as layers from './layers.ts';
import { attemptsOf, describeOpenRow, type OpenRow } from './open-row.ts';

const layerByName: Readonly<Record<LayerName, Layer>> = layers;

export interface MapQuestion extends Pick<Focus, 'subject' | 'layer'> {
  /** The id of the selected record. */
  readonly selected?: string | undefined;
}

/** The pods of a row that the scheduler can't place. */
interface Waiting extends Pick<NodeLine, 'cells'> {
  /** The ids of their records. */
  readonly pods: readonly string[];
  /** The scheduler's own words. */
  readonly message: Fact;
}

export interface RowDetails {
  readonly facts: readonly Fact[];
  readonly waiting: Waiting | undefined;
  readonly nodeLines: readonly NodeLine[];
  /** Set if the row is open. */
  readonly open: OpenRow | undefined;
}

/** It is plain data. Nodes are keyed by name, and pods and Services by the id of their record. */
export interface MapDetails {
  readonly layer: LayerName;
  readonly title: Sentence;
  readonly legend: Sentence | undefined;
  readonly nodes: Readonly<Record<string, readonly Fact[]>>;
  readonly rows: Readonly<Record<ElementId, RowDetails>>;
  readonly pods: Readonly<Record<string, readonly Fact[]>>;
  readonly services: Readonly<Record<string, readonly Fact[]>>;
}

/** A row has no room for more cards than this, and the map none for more columns. */
const maxPods = 48;
const maxNodes = 80;

/** A pod that belongs to a custom resource is in that resource's row. */
export function rowIdOf({ kind, namespace, name, object }: Workload): ElementId {
  const owner = kind === 'Pod' ? object.metadata.ownerReferences?.[0] : undefined;
  const isOwned = owner !== undefined && owner.kind !== 'Node';
  return isOwned ? rowId(owner.kind, namespace, owner.name) : rowId(kind, namespace, name);
}

function waitingOf({ pods }: Workload, layer: Layer, view: LayerView): Waiting | undefined {
  const waiting = pods.filter((pod) => isAlive(pod) && unschedulableOf(pod) !== undefined);
  const newest = waiting.at(-1);
  if (newest === undefined) return undefined;

  const cells = view.app.catalog
    .list('Node')
    .slice(0, maxNodes)
    .map((node) => [node.name, layer.waiting?.(newest, node, view) ?? []]);
  const message = unschedulableOf(newest)?.message?.replace(/\s*(no new claims|preemption:).*/, '');

  return {
    pods: waiting.map(({ id }) => id),
    cells: Object.fromEntries(cells),
    message: quote(message ?? '', { tone: 'bad' }),
  };
}

/** Pods without an owner share a row, which then has no facts of its own. */
function describeRow(
  workloads: readonly Workload[],
  isOpen: boolean,
  layer: Layer,
  view: LayerView,
) {
  const [first] = workloads as [Workload];
  const hasTemplate = first.kind !== 'Pod';
  const pods = workloads.flatMap((each) => each.pods);

  return {
    facts: hasTemplate ? (layer.row?.(first, view) ?? []) : [],
    waiting: waitingOf({ ...first, pods }, layer, view),
    nodeLines: workloads.flatMap((each) => layer.nodeLines?.(each, view) ?? []),
    open: isOpen && hasTemplate ? describeOpenRow(view.app, first) : undefined,
  };
}

function describePods(workload: Workload, isOpen: boolean, layer: Layer, view: LayerView) {
  const attempts = isOpen ? attemptsOf(view.app, workload) : undefined;
  return workload.pods
    .toSorted((a, b) => Number(isReady(a)) - Number(isReady(b)))
    .slice(0, maxPods)
    .map((pod) => [pod.id, [...(attempts?.get(pod.id) ?? []), ...(layer.pod?.(pod, view) ?? [])]]);
}

/** Status has facts only for the open rows. Any other layer also describes the user's other rows. */
export function describeMap(app: Application, question: MapQuestion): MapDetails {
  const { subject } = question;
  const layer = layerByName[question.layer];
  const selected = [...app.catalog.all()].find(({ id }) => id === question.selected);
  const view = { app, selected };

  const isShown = (entry: Entry) =>
    question.layer !== 'status' && (isOwn(entry) || subject.includes(namespaceId(entry.namespace)));
  const byRow = new Map<ElementId, Workload[]>();
  for (const workload of app.workloads) {
    const id = rowIdOf(workload);
    if (subject.includes(id) || isShown(workload)) append(byRow, id, workload);
  }

  const rows = [...byRow].map(([id, all]) => [
    id,
    describeRow(all, subject.includes(id), layer, view),
  ]);
  const pods = [...byRow].flatMap(([id, all]) =>
    all.flatMap((each) => describePods(each, subject.includes(id), layer, view)),
  );
  const nodes = app.catalog
    .list('Node')
    .slice(0, maxNodes)
    .map((node) => [node.name, layer.node?.(node, view) ?? []]);
  const services = app.catalog
    .list('Service')
    .filter(isShown)
    .map((service) => [service.id, layer.service?.(service, view) ?? []]);

  return {
    layer: question.layer,
    title: layer.title,
    legend: layer.legend,
    nodes: Object.fromEntries(nodes),
    rows: Object.fromEntries(rows),
    pods: Object.fromEntries(pods),
    services: Object.fromEntries(services),
  };
}
