// Chooses the focus for an input, from what it wrote, and for a problem, from what it points at.
import type { ApiObject } from '#api/meta/object.ts';
import { appliesTo } from '#api/networking/policy-rules.ts';
import { autoscalersOf, usesOf } from '../../model/apps/cards.ts';
import { workloadState } from '../../model/facts/workload-state.ts';
import type { Problem } from '../../judge/diagnosis/problem.ts';
import { sameData } from '../../record/diff.ts';
import { sidesOf } from '../../record/network-rules.ts';
import { createsWorkload, effectsOf, userWrites, type Effect } from '../../judge/effects/effect.ts';
import type { ElementId } from '../../tell/story/story.ts';
import type { Application, Workload } from '../../model/application.ts';
import { parseRef, type Entry, type Ref } from '../../model/catalog.ts';
import { referencesOf } from '../../model/relations.ts';
import { rowIdOf } from './details.ts';
import { controlPlaneId, rowId, type Focus, type LayerName } from './focus.ts';
import type { Layer } from './layer.ts';
import * as layers from './layers.ts';

export interface ChosenFocus extends Pick<Focus, 'subject' | 'layer'> {
  /** Every row that it's about, also those that stay closed. */
  readonly rows: readonly ElementId[];
  /** Set if an input created a workload, or else changed a pod template. */
  readonly change?: 'creation' | 'rollout' | undefined;
  /** False while the input's command is still running, and may write more. */
  readonly isFinal: boolean;
}

/** The one layer that claims all of these fields, or else Status. */
function layerOf(fields: readonly string[]): LayerName {
  const all = Object.entries(layers) as [LayerName, Layer][];
  const claimants = fields.map((field) => all.find(([, layer]) => layer.fields?.test(field))?.[0]);

  return new Set(claimants).size === 1 ? (claimants[0] ?? 'status') : 'status';
}

/** The workloads that an object is, belongs to, selects or is used by. */
function workloadsOf(app: Application, ref: Ref): readonly Workload[] {
  const { catalog } = app;
  const { kind, namespace, name } = parseRef(ref);
  const service = kind === 'Service' ? catalog.get(kind, namespace, name) : undefined;
  const policy = kind === 'NetworkPolicy' ? catalog.get(kind, namespace, name) : undefined;
  const ingress = kind === 'Ingress' ? catalog.get(kind, namespace, name) : undefined;
  if (service !== undefined) return app.selectedBy(service);
  if (ingress !== undefined)
    return referencesOf(ingress.object).flatMap(({ target }) => workloadsOf(app, target));

  const isRef = (entry: Entry) => entry.ref === ref;
  return app
    .workloadsIn(namespace)
    .filter(
      (workload) =>
        [workload, ...workload.pods, ...catalog.ownedBy(workload)].some(isRef) ||
        autoscalersOf(app, workload.ref).some(isRef) ||
        usesOf(workload).some(({ target }) => target === ref) ||
        (policy !== undefined && appliesTo(policy.object, workload.labels)),
    );
}

/** One workload opens. Of several, the first that is failing does, or none. */
function open(app: Application, refs: readonly Ref[]): Pick<ChosenFocus, 'subject' | 'rows'> {
  const workloads = [...new Set(refs.flatMap((ref) => workloadsOf(app, ref)))];
  const rows = [...new Set(workloads.map(rowIdOf))];
  if (rows.length === 1) return { subject: rows, rows };

  const failing = workloads.find((each) => /^fail/.test(workloadState(app, each).health));
  return { subject: failing === undefined ? [] : [rowIdOf(failing)], rows };
}

/** The paths at which two values differ, such as `spec.ports.0.port`. */
function changedPaths(before: unknown, after: unknown, path: string): readonly string[] {
  if (sameData(before, after)) return [];

  const sides = [before ?? {}, after ?? {}] as Readonly<Record<string, unknown>>[];
  if (sides.some((side) => typeof side !== 'object')) return [path];

  const keys = new Set(sides.flatMap((side) => Object.keys(side)));
  return [...keys].flatMap((key) =>
    changedPaths(sides[0]?.[key], sides[1]?.[key], `${path}.${key}`),
  );
}

/** The API server and kubectl keep their own records in the rest of the metadata. */
function writtenFields({ data: { action, before, object } }: Effect<'write'>): readonly string[] {
  if (action !== 'update' || before === undefined) return [object.kind];

  const [old, now] = [before, object].map(({ metadata, ...rest }: ApiObject) => ({
    ...rest,
    status: undefined,
    metadata: { labels: metadata.labels },
  }));

  return changedPaths(old, now, '').map((path) => `${object.kind} ${path.slice(1)}`);
}

const runsControlPlane = (app: Application, machine: string): boolean =>
  app.infrastructure.machines.some(
    ({ name, role }) => name === machine && ['master', 'etcd'].includes(role),
  );

function touchesControlPlane(
  app: Application,
  { place, data: { what } }: Effect<'fault'>,
): boolean {
  const named = 'rule' in what && typeof what.rule === 'object' ? what.rule : undefined;
  const smallerSide = named && sidesOf(named)[0];
  return [place.machine, ...(smallerSide ?? [])].some((name) => runsControlPlane(app, name));
}

/** Undefined if the input has neither written anything nor touched the control plane. */
export function focusOfInput(
  app: Application,
  effects: readonly Effect[],
): ChosenFocus | undefined {
  const faults = effectsOf(effects, 'fault');
  if (faults.some((fault) => touchesControlPlane(app, fault)))
    return { subject: [controlPlaneId], rows: [], layer: 'status', isFinal: true };

  const writes = userWrites(effects);
  if (writes.length === 0) return undefined;

  const { subject, rows } = open(
    app,
    writes.flatMap(({ workload, object }) => workload ?? object ?? []),
  );

  const fields = writes.flatMap(writtenFields);
  const rollsOut = fields.some((field) => /^\w+ spec\.template\./.test(field));
  const update = rollsOut ? 'rollout' : undefined;

  return {
    subject,
    rows,
    layer: layerOf(fields),
    change: writes.some(createsWorkload) ? 'creation' : update,
    isFinal: effectsOf(effects, 'exit').some(({ data }) => data.isLast),
  };
}

export function focusOfProblem(
  app: Application,
  { object, places }: Pick<Problem, 'object' | 'places'>,
): ChosenFocus {
  const { kind, namespace, name } = parseRef(object);
  if (kind === 'Cluster' || (namespace === '' && runsControlPlane(app, name)))
    return { subject: [controlPlaneId], rows: [], layer: 'status', isFinal: true };

  const [place] = places;
  const field = place ? `${parseRef(place.object).kind} ${place.field.join('.')}` : kind;
  const { subject, rows } = open(app, [object]);
  // A Service that selects nothing has a row of its own.
  const own = kind === 'Service' && rows.length === 0 ? [rowId(kind, namespace, name)] : rows;
  return { subject, rows: own, layer: layerOf([field.trim()]), isFinal: true };
}
