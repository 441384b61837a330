// Where a pod keeps data that its user would miss, whether or not we know its image.
import type { Container, PersistentVolume, Pod, Volume } from '#api/generated/core-v1.ts';
import { isOwn, type Application, type Workload } from '../application.ts';
import type { Entry } from '../catalog.ts';
import { findDatabaseStorage } from './database-storage.ts';
import { volumeOfClaim } from './disks.ts';

export interface StoredData {
  /**
   * `container` goes with a restart, `emptyDir` with the pod, and `hostPath` stays behind when the pod
   * moves. A `volume` either follows its pod, or keeps it on its node.
   */
  readonly place: 'container' | 'emptyDir' | 'hostPath' | 'volume';
  readonly container: string;
  readonly volume?: Entry<PersistentVolume> | undefined;
}

/** Stores whose data directory we don't know, by their image's name. */
const otherStores =
  /(^|\/)(postgresql|postgis|pgvector|timescaledb|mongodb(-community-server)?|mysql-server|percona(-server)?|mssql\/server|redis-stack(-server)?|cockroach|elasticsearch|opensearch|solr|meilisearch|minio|influxdb|clickhouse(-server)?|neo4j|qdrant|etcd|consul|vault|prometheus|grafana|registry|(cp-)?kafka|(cp-)?zookeeper)([:@][^/]*)?$/;

const isStore = ({ image = '' }: Container): boolean => otherStores.test(image);

/** Signs of a program that keeps files of its own. */
const dataPath = /\b(data|db|database|storage|uploads?|media|wp-content)\b/i;
const embeddedDatabase = /sqlite|jdbc:h2|\.db$/i;

/** For a pod that is no store, and has no claim. */
function findOwnFiles(app: Application, workload: Workload): StoredData | undefined {
  const { containers, volumes = [] } = workload.spec;
  for (const { name: container, volumeMounts = [] } of containers)
    for (const { name, mountPath, readOnly } of volumeMounts) {
      const { emptyDir, hostPath } = volumes.find((each) => each.name === name) ?? {};
      if ((emptyDir ?? hostPath) && !readOnly && dataPath.test(mountPath))
        return { place: emptyDir ? 'emptyDir' : 'hostPath', container };
    }

  // With a volume that can be written to, we can't tell where the database's file is.
  const isInContainer = volumes.every(isConfiguration) && hasEmbeddedDatabase(app, workload);
  return isInContainer ? { place: 'container', container: containers[0]?.name ?? '' } : undefined;
}

export const hasEmbeddedDatabase = (app: Application, workload: Workload): boolean =>
  [...app.settingsOf(workload)].some(({ settings }) =>
    settings.some(({ value }) => embeddedDatabase.test(value)),
  );

const isConfiguration = (volume: Volume): boolean =>
  Boolean(volume.configMap ?? volume.secret ?? volume.projected ?? volume.downwardAPI);

/** Undefined for a pod that is no database or other store, and shows no sign of files of its own. */
export function findStoredData(
  app: Application,
  workload: Workload,
  { object: { spec }, namespace }: Entry<Pod>,
): StoredData | undefined {
  const database = findDatabaseStorage(app, workload);
  // A database's image without a Service is more likely there for its client.
  const isServer = database?.isCertain || (database && app.servicesOf(workload).length > 0);
  const store = isServer ? database?.container : spec.containers.find(isStore);
  const container = store?.name ?? '';

  const mounts = database?.isCertain ? [database.mount] : store?.volumeMounts;
  const volumes = (spec.volumes ?? []).filter(
    ({ name }) => store === undefined || mounts?.some((mount) => mount?.name === name),
  );
  const claim = volumes.find((each) => each.persistentVolumeClaim)?.persistentVolumeClaim;
  if (claim !== undefined) {
    const volume = volumeOfClaim(app.catalog, namespace, claim.claimName);
    // Without a node affinity, every node has a directory of its own at that path.
    const { hostPath, nodeAffinity } = volume?.object.spec ?? {};
    return { place: hostPath && !nodeAffinity ? 'hostPath' : 'volume', container, volume };
  }

  if (store === undefined) return isOwn(workload) ? findOwnFiles(app, workload) : undefined;
  if (volumes.some((each) => each.hostPath)) return { place: 'hostPath', container };
  if (volumes.some((each) => each.emptyDir)) return { place: 'emptyDir', container };

  return { place: volumes.every(isConfiguration) ? 'container' : 'volume', container };
}

/** Whether a replacement on another node would start without the pod's data. */
export const leavesDataBehind = (app: Application, workload: Workload, pod: Entry<Pod>): boolean =>
  (findStoredData(app, workload, pod)?.place ?? 'volume') !== 'volume';
