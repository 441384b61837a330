// Where a pod keeps data that its user would miss, whether or not we know its image.
import type { Container, PersistentVolume, Pod } from '#api/generated/core-v1.ts';
import type { Application, Workload } from '../application.ts';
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

/** Undefined for a pod that is no database or other store, and has no claim. */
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

  if (store === undefined) return undefined;
  if (volumes.some((each) => each.hostPath)) return { place: 'hostPath', container };
  if (volumes.some((each) => each.emptyDir)) return { place: 'emptyDir', container };

  const isRemote = volumes.some(
    (each) => !(each.configMap ?? each.secret ?? each.projected ?? each.downwardAPI),
  );

  return { place: isRemote ? 'volume' : 'container', container };
}

/** Whether a replacement on another node would start without the pod's data. */
export const leavesDataBehind = (app: Application, workload: Workload, pod: Entry<Pod>): boolean =>
  (findStoredData(app, workload, pod)?.place ?? 'volume') !== 'volume';
