// The overview of an API object: a workload's revisions and pods, or another kind's relations.
import { defineTexts } from '#text/text.ts';
import type { PodSpec } from '#api/generated/core-v1.ts';
import { findKind } from '#api/registry.ts';
import { first } from '#lib/order.ts';
import { closeUpOf } from '../../model/closeups/close-up.ts';
import { subjectOf } from '../../model/closeups/subject-of.ts';
import { podVerdict } from '../../model/facts/verdicts.ts';
import type { PodRecord } from '../../record/records.ts';
import { shortMachine, spokenName } from '../../record/names.ts';
import type { ObjectRecord } from '../../record/records.ts';
import type { Application } from '../../model/application.ts';
import { parseRef, refOf, type Entry, type Ref } from '../../model/catalog.ts';
import { referencesOf, templateFields } from '../../model/relations.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { Box, Diagram, Fact, Fan, Overview, Sources, Spoke, Words } from './model.ts';
import { requestsText } from './pod.ts';
import { chips, fanTable, limitSpokes } from './blocks.ts';
import { imageLabel, podBox } from './boxes.ts';
import { common } from './texts.ts';
import { revisionOf } from '../../model/facts/workload-state.ts';
import { valueAt } from '#lib/value-at.ts';

const texts = defineTexts('overview.object', {
  image: 'Image',
  requests: 'Requests',
  revision: 'Revision {{revision}}',
  sets: 'ReplicaSets',
  // A translation names the kind in its own language.
  kind: '{{kind}}',
  jobs: 'Jobs',
  noPods: 'no pods',
  uses: 'Refers to',
  usedBy: 'Used by',
  owners: 'Owned by',
  owns: 'Owns',
  holds: 'Workloads',
  missing: '{{kind}}, not found',
  cascade: 'By default, deleting this workload deletes its pods too.',
  service: 'Deleting a Service removes its DNS name, but not its pods.',
});

const maxRows = 6;
const maxRevisions = 3;

/** A cloud's host names are too long for a fact. The YAML has them in full. A long list wraps. */
const shorten = (value: string): string =>
  value.length <= 40
    ? value
    : value.replace(/,\b/g, ', ').replace(/\S{41,}/g, (word) => `${word.slice(0, 12)}…`);

/** What `kubectl get` prints, without the name and the empty columns. */
function columnsOf({ object }: Entry, nowMs: number): readonly Fact[] {
  const declaration = findKind(object.apiVersion, object.kind);
  const row = declaration?.row(object, nowMs) ?? [];
  return (declaration?.columns ?? []).flatMap(({ name, priority }, at) => {
    const value = String(row[at] ?? '');
    return name === 'Name' || priority > 0 || /^(|<none>|<unset>)$/.test(value)
      ? []
      : { label: name, value: shorten(value) };
  });
}

const containersOf = ({ kind, object }: Entry) =>
  (valueAt(object, [...(templateFields[kind] ?? []), 'spec']) as PodSpec | undefined)?.containers ??
  [];

const imagesOf = (entry: Entry): string =>
  [...new Set(containersOf(entry).map(({ image = '' }) => imageLabel(image)))].join(', ');

/** Where a pod runs, or why it isn't Ready. */
function noteOnPod(snapshot: Snapshot, pod: PodRecord): Words {
  switch (podVerdict(pod)) {
    case 'ready':
      return shortMachine(pod.node);
    case 'running':
      return common.unready();
    case 'exited':
    case 'down':
      return snapshot.isOff(pod.node) ? common.off() : common.stopped();
    case 'creating':
      return pod.phase === 'Pending' ? pod.status : common.stopped();
    case 'pending':
    case 'failing':
    case 'terminating':
    case 'done':
      return pod.status;
  }
}

function workloadDiagram(snapshot: Snapshot, entry: Entry): Diagram {
  const pods = snapshot.records('pod').sort(first((pod) => podVerdict(pod) !== 'ready'));
  const spokesOf = ({ uid }: Entry) =>
    pods
      .filter(({ owner }) => owner?.uid === uid)
      .map((pod): Spoke => ({ ...podBox(pod), note: noteOnPod(snapshot, pod) }));

  const owned = snapshot
    .application()
    .catalog.ownedBy(entry)
    .filter(({ kind }) => kind === 'ReplicaSet' || kind === 'Job');
  const groups = (owned.length > 0 ? owned.toReversed() : [entry])
    .sort((a, b) => revisionOf(b) - revisionOf(a))
    .map((group, age) => ({ group, age, spokes: spokesOf(group) }))
    .sort(first(({ age, spokes }) => age === 0 || spokes.length > 0));

  const listed = groups.slice(0, maxRevisions);
  const inUse = listed.filter(({ spokes }) => spokes.length > 1).length;
  const rows = Math.floor((maxRows - listed.length + inUse) / Math.max(1, inUse));
  const fans = listed.map(({ group, spokes }): Fan => ({
    from: {
      label: revisionOf(group) > 0 ? texts.revision({ revision: revisionOf(group) }) : group.name,
      note: imagesOf(group),
      id: group === entry ? undefined : group.id,
      pod: spokes[0]?.pod,
    },
    to:
      spokes.length > 0
        ? limitSpokes(spokes, rows)
        : [{ label: texts.noPods(), look: 'pending', tone: 'none' }],
  }));

  const heading = entry.kind === 'CronJob' ? texts.jobs() : texts.sets();
  return {
    name: 'workload',
    blocks: fanTable(
      owned.length > 0 ? heading : texts.kind({ kind: entry.kind }),
      common.pods(),
      fans,
      groups.length,
    ),
  };
}

function relationsDiagram(app: Application, entry: Entry): Diagram {
  const { catalog } = app;
  const boxOf = (ref: Ref): Box => {
    const { kind, name } = parseRef(ref);
    const label = spokenName(kind, name);
    const id = kind === 'Node' ? `machine:${name}` : catalog.find(ref)?.id;
    return id === undefined && catalog.knows(kind)
      ? { label, note: texts.missing({ kind }), look: 'bad' }
      : { label, note: kind, id };
  };

  const targets = [...new Set(referencesOf(entry.object).map(({ target }) => target))];
  const fan: Fan = {
    from: { label: spokenName(entry.kind, entry.name), look: 'accent' },
    to: limitSpokes(targets.map(boxOf), 4),
  };
  const blocks =
    targets.length > 0 ? fanTable(texts.kind({ kind: entry.kind }), texts.uses(), [fan]) : [];

  const all = [...catalog.all()];
  const related = [
    [
      texts.owners(),
      all.filter(({ uid }) =>
        entry.object.metadata.ownerReferences?.some((owner) => owner.uid === uid),
      ),
    ],
    [
      texts.usedBy(),
      all.filter(({ object }) => referencesOf(object).some(({ target }) => target === entry.ref)),
    ],
    [texts.owns(), catalog.ownedBy(entry)],
    [texts.holds(), entry.kind === 'Namespace' ? app.workloadsIn(entry.name) : []],
  ] as const;

  for (const [title, entries] of related)
    if (entries.length > 0)
      blocks.push(
        chips(
          title,
          entries.map(({ ref }) => boxOf(ref)),
          maxRows,
        ),
      );

  return { name: 'relations', blocks };
}

/** The catalog leaves out the kinds that no application needs, such as Leases. */
function readEntry(snapshot: Snapshot, record: ObjectRecord): Entry | undefined {
  const { kind, resource, namespace, name } = record;
  const folder = kind === 'Endpoints' ? 'services/endpoints' : resource;
  const key = ['/registry', folder, namespace, name].filter(Boolean).join('/');
  const object = snapshot.versionsOf<Entry['object']>(key).at(-1)?.object;
  return object && { ...record, ref: refOf(kind, namespace, name), object, isCustom: false };
}

export function objectOverview({ shown }: Sources, record: ObjectRecord): Overview {
  const app = shown.application();
  const entry =
    app.catalog.find(refOf(record.kind, record.namespace, record.name)) ?? readEntry(shown, record);
  if (entry === undefined) return { facts: [] };

  const subject = subjectOf(record);
  const columns = columnsOf(entry, app.nowMs);
  if (entry.isCustom || !Object.hasOwn(templateFields, entry.kind))
    return {
      facts: columns.slice(0, 4),
      stake:
        entry.kind === 'Service' && app.catalog.ownedBy(entry).length === 0
          ? texts.service()
          : undefined,
      diagram: subject && closeUpOf(shown, subject) ? undefined : relationsDiagram(app, entry),
    };

  const requests = containersOf(entry).flatMap(({ resources }) => requestsText(resources) || []);

  return {
    stake: texts.cascade(),
    facts: [
      ...columns.slice(0, 2),
      { label: texts.image(), value: imagesOf(entry) },
      { label: texts.requests(), value: requests.join(' + ') || common.none() },
    ],
    diagram: workloadDiagram(shown, entry),
  };
}
