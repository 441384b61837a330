// Determines from a manifest which volume, if any, holds a database's files. The card and the
// diagnosis both use this result.
import type { Container, VolumeMount } from '#api/generated/core-v1.ts';
import {
  databaseImages,
  declaredVolumeOf,
  findDatabaseImage,
  type DatabaseImage,
} from '#wire/images/database-images.ts';
import type { Application, ContainerAt, Workload } from '../application.ts';
import type { Chip, DataPlace } from './graph.ts';
import { shortImage } from '../../record/names.ts';

export interface DatabaseStorage extends ContainerAt {
  readonly database: DatabaseImage;
  readonly directory: string;
  /** `claim` is shared by all of the workload's pods. `other` is any other persistent volume. */
  readonly place: DataPlace | 'claim' | 'other';
  /** The mount that holds the data directory. */
  readonly mount: VolumeMount | undefined;
  /** A persistent volume that the container mounts, although the data isn't on one. */
  readonly unusedMount: VolumeMount | undefined;
  /** False if a script, a custom image or a setting that we can't read may move the data. */
  readonly isCertain: boolean;
}

const withSlash = (path: string): string => path.replace(/\/*$/, '/');
/** Whether `path` is `directory` or is under it. */
export const isWithin = (path: string, directory: string): boolean =>
  withSlash(path).startsWith(withSlash(directory));

/** Recognizes a custom build by its name, or by its port together with a mount at the usual path. */
function guessDatabase({ image = '', ports = [], volumeMounts = [] }: Container) {
  return (
    findDatabaseImage(shortImage(image, 'digest')) ??
    [...databaseImages.values()].find(
      (database) =>
        ports.some(({ containerPort }) => containerPort === database.port) &&
        volumeMounts.some(({ mountPath }) => isWithin(mountPath, declaredVolumeOf(database))),
    )
  );
}

function runsServer({ command = [], args = [] }: Container, { server }: DatabaseImage): boolean {
  const [first] = [...command, ...args];
  return first === undefined || first.startsWith('-') || server.test(first.replace(/^.*\//, ''));
}

/** Undefined if a setting moves the directory to a location that we can't determine. */
function findDirectory(
  app: Application,
  workload: Workload,
  container: Container,
  database: DatabaseImage,
) {
  const lines = [...app.settingsOf(workload)].flatMap(({ settings }) =>
    settings.map(({ key, value }) => `${key}= ${value}`),
  );
  const secretKeys = (container.envFrom ?? []).flatMap(({ secretRef }) =>
    Object.keys(
      app.catalog.get('Secret', workload.namespace, secretRef?.name ?? '')?.object.data ?? {},
    ),
  );
  const text = [...lines, ...secretKeys].join('\n').replace(/#.*/g, '');
  const match = new RegExp(
    `(?:^|\\s|--)${database.directorySetting}\\b[ \\t=:"']*([^\\s"']*)`,
    'i',
  ).exec(text);
  if (match === null) return database.directory;
  return /^\/[^$]*$/.test(match[1] ?? '') ? match[1] : undefined;
}

/** Undefined for a volume that holds configuration. */
function placeOf({ spec }: Workload, { name }: VolumeMount): DatabaseStorage['place'] | undefined {
  const volume = spec.volumes?.find((each) => each.name === name);
  // A StatefulSet's claim templates aren't among the pod template's volumes.
  if (volume === undefined) return 'other';
  if (volume.emptyDir !== undefined) return 'emptyDir';
  if (volume.hostPath !== undefined) return 'hostPath';
  if (volume.persistentVolumeClaim !== undefined) return 'claim';
  return (volume.configMap ?? volume.secret ?? volume.projected ?? volume.downwardAPI)
    ? undefined
    : 'other';
}

/** Whether the data is deleted along with the pod. */
const isEphemeral = ({ place }: Pick<DatabaseStorage, 'place'>): boolean =>
  place === 'container' || place === 'emptyDir';

/** The storage of a workload's first database container. Undefined if it has none. */
export function findDatabaseStorage(
  app: Application,
  workload: Workload,
): DatabaseStorage | undefined {
  // Skip Jobs, which use a database's image only for its client tools.
  if (workload.kind.endsWith('Job')) return undefined;
  for (const [index, container] of workload.spec.containers.entries()) {
    const official = findDatabaseImage(container.image ?? '');
    const database = official ?? guessDatabase(container);
    if (database === undefined) continue;

    const configured = findDirectory(app, workload, container, database);
    const directory = configured ?? database.directory;
    const declared = declaredVolumeOf(database);
    const mounts = container.volumeMounts ?? [];
    const [mount] = mounts
      .filter(({ mountPath }) => isWithin(directory, mountPath))
      // The image's own VOLUME hides any mount above it.
      .filter(({ mountPath }) => !isWithin(directory, declared) || isWithin(mountPath, declared))
      .sort((a, b) => b.mountPath.length - a.mountPath.length);
    const place = (mount && placeOf(workload, mount)) ?? 'container';
    const lasting = mounts.find((each) =>
      ['claim', 'other'].includes(placeOf(workload, each) ?? ''),
    );

    return {
      container,
      field: [...workload.template, 'spec', 'containers', index],
      database,
      directory,
      place,
      mount,
      unusedMount: isEphemeral({ place }) ? lasting : undefined,
      isCertain:
        official !== undefined && configured !== undefined && runsServer(container, database),
    };
  }

  return undefined;
}

/** Whether replacing the pod erases data that was presumably meant to last. */
export function losesData(storage: DatabaseStorage): boolean {
  const isMeantToLast =
    storage.unusedMount !== undefined || storage.database.isOftenEphemeral !== true;

  return storage.isCertain && isEphemeral(storage) && isMeantToLast;
}

/** Whether a power loss takes the database's latest writes, even if its files survive. */
export function savesOnlySnapshots(app: Application, workload: Workload): boolean {
  const { database, isCertain } = findDatabaseStorage(app, workload) ?? {};
  const settings = [...app.settingsOf(workload)].flatMap((each) => each.settings);
  const text = settings.map(({ key, value }) => `${key}=${value}`).join('\n');
  return isCertain === true && database?.journalSetting?.test(text) === false;
}

/** Whether two of the workload's pods on one node would open the same files. */
export const sharesData = ({ isCertain, place, mount }: DatabaseStorage): boolean =>
  isCertain && (place === 'claim' || place === 'hostPath') && mount?.subPathExpr === undefined;

/** A `Data` chip for a database whose files aren't on a claim. `detail` gives their location. */
export function dataChipOf(app: Application, workload: Workload): Chip | undefined {
  const storage = findDatabaseStorage(app, workload);
  if (storage === undefined || storage.place === 'claim' || storage.place === 'other')
    return undefined;
  if (!storage.isCertain && storage.unusedMount !== undefined) return undefined;
  return {
    ref: `${workload.ref}#data`,
    id: '',
    kind: 'Data',
    name: '',
    detail: storage.place,
    isMissing: false,
  };
}
