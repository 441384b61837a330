// What the user can change so that the same fault costs less. Each kind is offered only under a
// checked condition, and `test/facts/advice.test.ts` follows it and repeats the fault.
import { defineTexts } from '#text/text.ts';
import { requiredNodes } from '#api/core/node-selector.ts';
import { isReady } from '#api/core/pod-state.ts';
import { findDatabaseStorage } from '../../model/apps/database-storage.ts';
import { shortMachine } from '../../record/names.ts';
import type { Setting } from './setting.ts';
import {
  isAlive,
  isOwn,
  wantedOf,
  type Application,
  type Workload,
} from '../../model/application.ts';
import { servesHttp } from '../../model/serves-http.ts';

const texts = defineTexts('advice', {
  replicas: '{{name}} has only one pod. With `replicas: 2`, another one can keep serving.',
  spread: 'All of {{name}}’s pods were on {{node}}. `topologySpreadConstraints` can spread them.',
});

/** The field to change or to add. It is plain data. */
export interface Advice extends Setting {
  readonly kind: 'replicas' | 'spread' | 'volume';
}

/** Stores that speak HTTP. A second copy would have data of its own, like a database's. */
const otherStores =
  /elasticsearch|opensearch|solr|meilisearch|minio|influx|clickhouse|neo4j|qdrant|etcd|consul|vault|prometheus|grafana|registry:/;

/** Whether it's a web server whose pods can stand in for each other. */
function isReplicable(app: Application, workload: Workload): boolean {
  const { volumes = [], containers } = workload.spec;
  const keepsData =
    findDatabaseStorage(app, workload) !== undefined ||
    volumes.some((each) => each.persistentVolumeClaim ?? each.hostPath) ||
    containers.some(({ image = '' }) => otherStores.test(image));
  const ports = app.catalog
    .list('Service', workload.namespace)
    .filter((service) => app.selectedBy(service).includes(workload))
    .flatMap(({ object }) => object.spec.ports ?? []);

  return workload.kind === 'Deployment' && !keepsData && ports.some(servesHttp);
}

/** Whether a node without any of the workload's pods could run one. */
function hasSecondNode({ catalog }: Application, { spec, pods }: Workload): boolean {
  const allows = requiredNodes(spec);
  const usable = catalog
    .list('Node')
    .filter(({ name }) => !pods.some(({ object }) => object.spec.nodeName === name))
    .filter(({ object }) => isReady(object) && !object.spec?.taints?.length)
    .filter(({ name, object }) => allows?.(name, object.metadata.labels ?? {}) ?? true);

  return usable.length > 0 && spec.nodeName === undefined && !spec.affinity?.podAffinity;
}

/** For a workload that a lost node leaves without pods. In `app`, those haven't been replaced yet. */
export function adviseOnPods(app: Application, workload: Workload): Advice | undefined {
  const { ref: object, name, namespace, template, spec } = workload;
  if (!isOwn(workload) || !isReplicable(app, workload) || !hasSecondNode(app, workload))
    return undefined;

  if (wantedOf(workload) === 1) {
    // An autoscaler would undo the change, and a preferred node would get the second pod too.
    const isScaled = app.catalog
      .list('HorizontalPodAutoscaler', namespace)
      .some((each) => each.object.spec.scaleTargetRef.name === name);
    const prefersNode =
      spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution;
    if (isScaled || prefersNode) return undefined;

    const sentence = texts.replicas({ name });
    return { kind: 'replicas', object, field: ['spec', 'replicas'], sentence };
  }

  const nodes = new Set(workload.pods.filter(isAlive).map((pod) => pod.object.spec.nodeName));
  const [node] = nodes;
  if (node === undefined || nodes.size > 1 || spec.topologySpreadConstraints) return undefined;

  const field = [...template, 'spec', 'topologySpreadConstraints'];
  return {
    kind: 'spread',
    object,
    field,
    sentence: texts.spread({ name, node: shortMachine(node) }),
  };
}
