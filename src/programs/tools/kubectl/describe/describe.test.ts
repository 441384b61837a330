import { describe, expect, it } from 'vitest';
import type { Task } from '#kernel/task.ts';
import type { Kubectl } from '../kubectl.ts';
import { describerFor } from './describers.ts';

/** Runs a describer that needs no further requests. */
function described(group: string, kind: string, object: object): string {
  const describing: Task<string> = describerFor({
    group,
    version: 'v1',
    resource: '',
    kind,
    namespaced: false,
  } as Parameters<typeof describerFor>[0])({
    k: { nowMs: () => 0 } as unknown as Kubectl,
    mapping: undefined as never,
    object: { apiVersion: 'v1', kind, metadata: { name: 'x' }, ...object },
    events: undefined,
  });
  const step = describing.next();
  if (step.done !== true) throw new Error('it asks');
  return step.value;
}

describe('descriptions', () => {
  it('cover every kind of volume', () => {
    const text = described('', 'PersistentVolume', {
      spec: {
        accessModes: ['ReadWriteMany', 'ReadWriteOnce'],
        capacity: { storage: '1Gi' },
        csi: {
          driver: 'd',
          fsType: 'xfs',
          volumeHandle: 'h',
          volumeAttributes: { b: '1', a: '2' },
        },
      },
    });
    expect(text).toContain('Access Modes:    RWO,RWX\n');
    expect(text).toContain(
      '    FSType:            xfs\n    VolumeHandle:      h\n    ReadOnly:          false\n' +
        '    VolumeAttributes:      a=2\n                           b=1\n',
    );
    expect(
      described('', 'PersistentVolume', {
        spec: { iscsi: { iqn: 'q', lun: 0, secretRef: { name: 's', namespace: 'n' } } },
      }),
    ).toContain(
      '    ISCSIInterface      \n    FSType:             \n    ReadOnly:           false\n' +
        '    Portals:            []\n    DiscoveryCHAPAuth:  false\n    SessionCHAPAuth:    false\n' +
        '    SecretRef:          &SecretReference{Name:s,Namespace:n,}\n    InitiatorName:      <none>\n',
    );
  });
  it('cover every kind of metric', () => {
    const target = { type: 'AverageValue', averageValue: '1k' };
    const text = described('autoscaling', 'HorizontalPodAutoscaler', {
      spec: {
        scaleTargetRef: { kind: 'Deployment', name: 'd' },
        maxReplicas: 2,
        metrics: [
          {
            type: 'ContainerResource',
            containerResource: {
              name: 'cpu',
              container: 'c',
              target: { type: 'Utilization', averageUtilization: 60 },
            },
          },
          { type: 'Pods', pods: { metric: { name: 'p' }, target } },
          {
            type: 'Object',
            object: {
              metric: { name: 'o' },
              describedObject: { kind: 'Ingress', name: 'i' },
              target: { type: 'Value', value: '2' },
            },
          },
          { type: 'External', external: { metric: { name: 'e' }, target } },
        ],
      },
    });
    expect(
      text
        .split('\n')
        .filter((line) => line.includes(' / '))
        .map((line) => line.trim().replace(/  +/g, ' ')),
    ).toEqual([
      'Metrics: ( current / target )',
      'resource cpu of container "c" on pods (as a percentage of request): <unknown> / 60%',
      '"p" on pods: <unknown> / 1k',
      '"o" on Ingress/i (target value): <unknown> / 2',
      '"e" (target average value): <unknown> / 1k',
      'Deployment pods: 0 current / 0 desired',
    ]);
  });
  it('name the fields of unknown kinds as kubectl does', () => {
    expect(
      described('x.io', 'X', {
        kind: 'X',
        spec: { URLs: [[1, 2]], httpPort: 0.00001, aB: null, HTTPPort: 1 },
      }),
    ).toContain(
      'Spec:\n  HTTPPort:  1\n  URLs:\n    [1 2]\n  A B:        <nil>\n  Http Port:  1e-05\n',
    );
  });
  it('gather the verbs of a resource, not those of a path', () => {
    const text = described('rbac.authorization.k8s.io', 'ClusterRole', {
      rules: [
        { apiGroups: [''], resources: ['pods', 'pods/log'], verbs: ['get'] },
        { apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] },
        { nonResourceURLs: ['/a'], verbs: ['get', 'post'] },
      ],
    });
    expect(
      text
        .split('\n')
        .slice(6, -1)
        .map((line) => line.trim().replace(/  +/g, ' ')),
    ).toEqual(['pods [] [] [get list]', '[/a] [] [get]', 'pods/log [] [] [get]', '[/a] [] [post]']);
  });
});
