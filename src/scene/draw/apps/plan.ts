// Draws an edit that hasn't been applied yet, by comparing a file's objects with the stored ones.
// Nothing is sent to the cluster.
import type { ApiObject } from '#api/meta/object.ts';
import { canonicalQuantity, quantityProblem } from '#api/meta/quantity.ts';
import { Application } from '../../model/application.ts';
import { imagesOf } from '../../model/apps/cards.ts';
import { Catalog, type Ref } from '../../model/catalog.ts';
import { deriveGraph } from './derive-graph.ts';
import type { AppGraph, Card, Drawn, Planned, PodSet } from '../../model/apps/graph.ts';
import { isInjected } from '../../model/injected.ts';
import { valueAt } from '#lib/value-at.ts';

/**
 * Whether `whole` has every value that `part` sets. This is looser than equality, because the
 * server adds defaults and rewrites quantities.
 */
export function contains(whole: unknown, part: unknown): boolean {
  if (part === null || part === undefined) return true;
  if (Array.isArray(part))
    return part.length === 0
      ? !valueAt(whole, ['length'])
      : valueAt(whole, ['length']) === part.length &&
          part.every((item, index) => contains(valueAt(whole, [index]), item));
  if (typeof part === 'object')
    return Object.entries(part).every(([key, item]) => contains(valueAt(whole, [key]), item));
  if (whole === undefined) return !part;
  return (
    whole === part ||
    (quantityProblem(String(part)) === undefined && canonicalQuantity(String(part)) === whole)
  );
}

function lastAppliedOf({ metadata }: ApiObject): unknown {
  try {
    return JSON.parse(
      metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'] ?? '',
    );
  } catch {
    return undefined;
  }
}

/** Whether `next` omits something that `last` sets. */
function omits(next: unknown, last: unknown): boolean {
  if (typeof last !== 'object' || last === null)
    return Boolean(last) && (next === undefined || next === null);
  return Object.entries(last).some(([key, item]) => omits(valueAt(next, [key]), item));
}

const withoutInjected = (pod: unknown): unknown =>
  JSON.parse(JSON.stringify(pod ?? null), (_key, value: unknown) =>
    Array.isArray(value) ? value.filter((item) => !isInjected(item)) : value,
  );

/**
 * Whether applying would change the stored value at `field`. Fields that the last apply set and the
 * file now omits are removed.
 */
function differs(stored: ApiObject, wanted: ApiObject, field: readonly string[]): boolean {
  const [now, next, last] = [stored, wanted, lastAppliedOf(stored)].map((object) =>
    valueAt(stored.kind === 'Pod' ? withoutInjected(object) : object, field),
  );

  return !contains(field[0] === 'stringData' ? last : now, next) || omits(next, last);
}

const comparedFields = (stored: ApiObject, wanted: ApiObject): readonly (readonly string[])[] => [
  ['metadata', 'labels'],
  ...Object.keys({ ...stored, ...wanted }).flatMap((key) =>
    ['apiVersion', 'kind', 'metadata', 'status'].includes(key) ? [] : [[key]],
  ),
];

/**
 * The graph as it would be after applying `objects`, each of which must have its namespace set.
 * They come from an editor, so this throws if one is too malformed to draw.
 */
export function planGraph(app: Application, objects: readonly ApiObject[]): AppGraph {
  const planned = new Map<Ref, Planned>();
  const overlay: [string, ApiObject][] = [];
  for (const object of objects) {
    const { namespace = '', name = '' } = object.metadata;
    const ref = `${object.kind}/${namespace}/${name}`;
    const stored = app.catalog.find(ref);
    if (
      stored !== undefined &&
      !comparedFields(stored.object, object).some((field) => differs(stored.object, object, field))
    )
      continue;
    planned.set(ref, stored === undefined ? 'new' : 'changed');

    const spec = {
      ...(valueAt(stored?.object, ['spec']) as object),
      ...(valueAt(object, ['spec']) as object),
    };
    overlay.push([
      stored?.id ?? '',
      {
        ...stored?.object,
        ...object,
        metadata: { uid: ref, ...stored?.object.metadata, ...object.metadata },
        spec,
      } as ApiObject,
    ]);
  }

  const catalog = new Catalog([
    ...[...app.catalog.all()].map(({ id, object }) => [id, object] as const),
    ...overlay,
  ]);
  const after = new Application(catalog, app.observed, app.nowMs, app.infrastructure);
  const mark = <T extends Drawn>(item: T): T =>
    planned.has(item.ref) ? { ...item, planned: planned.get(item.ref) } : item;

  function withPlannedPods(card: Card): Card {
    const [before, next] = [app.workload(card.ref), after.workload(card.ref)];
    if (card.planned === undefined || next === undefined || card.kind === 'CronJob') return card;

    const wanted = objects.find(
      ({ kind, metadata }) => `${kind}/${metadata.namespace}/${metadata.name}` === card.ref,
    ) as ApiObject;
    const isReplaced =
      before === undefined ||
      (card.kind !== 'Pod' && differs(before.object, wanted, before.template.map(String)));
    if (!isReplaced)
      return {
        ...card,
        sets: card.sets.map((set) =>
          set.age === 'old'
            ? set
            : { ...set, planned: Math.max(0, card.wanted - set.pods.length - set.more) },
        ),
      };

    const old = card.sets.filter(({ pods }) => pods.length > 0 && before !== undefined);
    const kind = card.kind === 'Deployment' ? 'ReplicaSet' : 'none';
    const fresh: PodSet = {
      ref: `${card.ref}#planned`,
      id: '',
      kind,
      age: 'new',
      image: imagesOf(next.spec),
      pods: [],
      more: 0,
      planned: card.wanted,
    };

    return {
      ...card,
      places: Math.max(card.places, card.wanted + (before?.pods.length ?? 0)),
      sets: [
        ...old.map((set): PodSet => ({
          ...set,
          age: 'old',
          image: set.age === 'old' ? set.image : imagesOf(before?.spec),
        })),
        fresh,
      ],
    };
  }

  const graph = deriveGraph(after);
  return {
    ...graph,
    spaces: graph.spaces.map((space) => ({
      ...space,
      unused: space.unused.map(mark),
      nodes: space.nodes
        .map(mark)
        .map((node) =>
          node.shape === 'card' ? withPlannedPods({ ...node, chips: node.chips.map(mark) }) : node,
        ),
    })),
  };
}
