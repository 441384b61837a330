// An Application as plain data, so that rules and layouts can be tested without a cluster.
// situations.ts lists what was recorded.
import type { ApiObject } from '#api/meta/object.ts';
import { readRecording, writeRecording } from '#test/testing/recorded-data.ts';
import type { LiveRun } from '#session/live-run.ts';
import { Infrastructure } from '../../diagnosis/infrastructure.ts';
import type { SceneRecord } from '../../records.ts';
import { Application, containersOf } from '../application.ts';
import { Catalog, type Warning } from '../catalog.ts';
import { nothingObserved, type ContainerFacts, type Observed } from '../observations.ts';

export type SituationName = 'mistakes' | 'later-troubles' | 'cloud-policy' | 'healthy';

interface Recording extends Pick<
  Observed,
  'calls' | 'drops' | 'refusals' | 'denials' | 'visitors'
> {
  readonly nowMs: number;
  readonly entries: readonly { id: string; object: ApiObject; warnings: readonly Warning[] }[];
  /** Keyed by pod address. */
  readonly listeners: Readonly<Record<string, readonly string[] | undefined>>;
  /** Keyed by `<pod uid>/<container>`. */
  readonly facts: Readonly<Record<string, ContainerFacts | undefined>>;
  readonly records: readonly SceneRecord[];
  readonly epochMs: number;
}

const pathOf = (name: SituationName): string => `src/scene/apps/testdata/${name}.json.gz`;

export function recordApplication(name: SituationName, { scene, nowMs: atMs }: LiveRun): void {
  const { catalog, observed, nowMs, infrastructure } = scene.applicationAt(atMs);
  const records = scene.store
    .recordsAt(atMs)
    .filter(({ table }) => /machine|process|fault|traffic/.test(table));
  const listeners: Record<string, readonly string[] | undefined> = {};
  const facts: Record<string, ContainerFacts | undefined> = {};
  for (const { uid, object } of catalog.list('Pod')) {
    const ip = object.status?.podIP;
    if (ip !== undefined) listeners[ip] = observed.listenersOf(ip);
    for (const { container } of containersOf({ spec: object.spec, template: [] }))
      facts[`${uid}/${container.name}`] = observed.factsOf(uid, container.name);
  }

  const entries = [...catalog.all()].map((entry) => ({
    id: entry.id,
    object: entry.object,
    warnings: catalog.warningsOf(entry),
  }));
  const recording: Recording = {
    ...observed,
    nowMs,
    entries,
    listeners,
    facts,
    records,
    epochMs: infrastructure.epochMs,
  };
  writeRecording(pathOf(name), recording);
}

export function recordedApplication(name: SituationName): Application {
  const recording = readRecording<Recording>(pathOf(name));
  const catalog = new Catalog(recording.entries.map(({ id, object }) => [id, object]));
  for (const { object, warnings } of recording.entries)
    for (const warning of warnings) catalog.warn(object.metadata.uid ?? '', warning);
  const observed: Observed = {
    ...nothingObserved,
    ...recording,
    listenersOf: (ip) => recording.listeners[ip],
    factsOf: (uid, container) => recording.facts[`${uid}/${container}`],
  };
  const infrastructure = new Infrastructure(recording.records, () => 0, recording.epochMs);
  return new Application(catalog, observed, recording.nowMs, infrastructure);
}
