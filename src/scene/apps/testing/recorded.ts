// An Application as plain data, so that rules and layouts are tested without a cluster.
// situations.ts says what was recorded.
import type { ApiObject } from '#api/meta/object.ts';
import { readRecording, writeRecording } from '#test/testing/recorded-data.ts';
import { Application, containersOf } from '../application.ts';
import { Catalog, type Warning } from '../catalog.ts';
import type { Observed } from '../observations.ts';

export type SituationName = 'mistakes' | 'later-troubles' | 'cloud-policy' | 'healthy';

interface Recording extends Pick<Observed, 'calls' | 'drops' | 'refusals' | 'visitors'> {
  readonly nowMs: number;
  readonly entries: readonly { id: string; object: ApiObject; warnings: readonly Warning[] }[];
  /** By the address of a pod. */
  readonly listeners: Readonly<Record<string, readonly string[] | undefined>>;
  /** By `<pod uid>/<container>`. */
  readonly killedAtBytes: Readonly<Record<string, number | undefined>>;
}

const pathOf = (name: SituationName): string => `src/scene/apps/testdata/${name}.json.gz`;

export function recordApplication(name: SituationName, app: Application): void {
  const { catalog, observed, nowMs } = app;
  const listeners: Record<string, readonly string[] | undefined> = {};
  const killedAtBytes: Record<string, number | undefined> = {};
  for (const { uid, object } of catalog.list('Pod')) {
    const ip = object.status?.podIP;
    if (ip !== undefined) listeners[ip] = observed.listenersOf(ip);
    for (const { container } of containersOf({ spec: object.spec, template: [] }))
      killedAtBytes[`${uid}/${container.name}`] = observed.killedAtBytes(uid, container.name);
  }
  const entries = [...catalog.all()].map((entry) => ({
    id: entry.id,
    object: entry.object,
    warnings: catalog.warningsOf(entry),
  }));
  const recording: Recording = { ...observed, nowMs, entries, listeners, killedAtBytes };
  writeRecording(pathOf(name), recording);
}

export function recordedApplication(name: SituationName): Application {
  const recording = readRecording<Recording>(pathOf(name));
  const catalog = new Catalog(recording.entries.map(({ id, object }) => [id, object]));
  for (const { object, warnings } of recording.entries)
    for (const warning of warnings) catalog.warn(object.metadata.uid ?? '', warning);
  const observed: Observed = {
    ...recording,
    listenersOf: (ip) => recording.listeners[ip],
    killedAtBytes: (uid, container) => recording.killedAtBytes[`${uid}/${container}`],
  };
  return new Application(catalog, observed, recording.nowMs);
}
