// Whether one pod fits on one node, for each filter, on literals.
import { expect, it } from 'vitest';
import type { Node, Pod } from '#api/generated/core-v1.ts';
import { SchedulerCache } from './cache.ts';
import { decideFeasible } from './decide.ts';
import type { ClusterView } from './framework.ts';
import { fitMessage } from './message.ts';
import { podInfo } from './pod-info.ts';

const podOf = (name: string, spec: object) =>
  podInfo({
    metadata: { name, namespace: 'default', uid: name, labels: { app: name } },
    spec: { containers: [{ name: 'c' }], ...spec },
  } as unknown as Pod);

const onPort = (port: object) => ({ containers: [{ name: 'c', ports: [port] }] });
const asking = (requests: object) => ({ containers: [{ name: 'c', resources: { requests } }] });
const tainted = (effect: string) => ({ taints: [{ key: 'gpu', value: 'yes', effect }] });

const near = (kind: string, app: string) => ({
  affinity: {
    [kind]: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: 'disk', labelSelector: { matchLabels: { app } } },
      ],
    },
  },
});

/** The node has two cores, and the pod `db` uses one of them and 10.0.0.1:80. */
function viewOf(spec: object): ClusterView {
  const cache = new SchedulerCache();
  cache.setNode({
    metadata: { name: 'w1', labels: { disk: 'ssd' } },
    spec,
    status: { allocatable: { cpu: '2', memory: '1Gi', pods: '110' } },
  } as unknown as Node);

  const ports = [{ hostPort: 80, hostIP: '10.0.0.1' }];
  const containers = [{ name: 'c', ports, resources: { requests: { cpu: '1' } } }];
  cache.setPod(podOf('db', { nodeName: 'w1', containers }).pod);

  return {
    cache,
    namespaceLabels: () => ({}),
    services: () => [],
    controllerOf: () => undefined,
    volumes: { needs: () => undefined, plan: () => '' },
  };
}

it.each<[string, object, object]>([
  ['the last core', asking({ cpu: '1' }), {}],
  ['another port', onPort({ hostPort: 81 }), {}],
  ['the same port with UDP', onPort({ hostPort: 80, protocol: 'UDP' }), {}],
  ['the same port on another address', onPort({ hostPort: 80, hostIP: '10.0.0.2' }), {}],
  ['a tolerated taint', { tolerations: [{ key: 'gpu', value: 'yes' }] }, tainted('NoSchedule')],
  ['a taint that is only a preference', {}, tainted('PreferNoSchedule')],
  ['a tolerated cordon', { tolerations: [{ operator: 'Exists' }] }, { unschedulable: true }],
  ['a matching selector', { nodeSelector: { disk: 'ssd' } }, {}],
  ['affinity to a pod that is there', near('podAffinity', 'db'), {}],
  ['affinity to itself, as the first of its group', near('podAffinity', 'web'), {}],
  ['anti-affinity to a pod that is elsewhere', near('podAntiAffinity', 'cache'), {}],
])('a pod fits with %s', (_, pod, node) => {
  expect(decideFeasible(podOf('web', pod), viewOf(node), new Map(), 0).feasible).toHaveLength(1);
});

it.each<[string, object, object]>([
  ['Insufficient cpu', asking({ cpu: '1001m' }), {}],
  ['Insufficient memory', asking({ memory: '1025Mi' }), {}],
  ['Insufficient example.com/gpu', asking({ 'example.com/gpu': '1' }), {}],
  ['free ports', onPort({ hostPort: 80 }), {}],
  ['free ports', onPort({ hostPort: 80, hostIP: '10.0.0.1' }), {}],
  ['untolerated taint', {}, tainted('NoExecute')],
  ['untolerated taint', { tolerations: [{ key: 'gpu', value: 'no' }] }, tainted('NoSchedule')],
  ['were unschedulable', {}, { unschedulable: true }],
  ['node affinity/selector', { nodeSelector: { disk: 'hdd' } }, {}],
  ['pod affinity rules', near('podAffinity', 'cache'), {}],
  ['pod anti-affinity rules', near('podAntiAffinity', 'db'), {}],
])('a pod is rejected with "%s"', (reason, pod, node) => {
  const view = viewOf(node);
  const outcome = decideFeasible(podOf('web', pod), view, new Map(), 0);
  expect(fitMessage(outcome, view, '')).toContain(reason);
});
