// Validation errors, with the wording and order of a real API server.
import { describe, expect, it } from 'vitest';
import type { ApiObject } from './meta/object.ts';
import { findKind } from './registry.ts';
import { formatFieldError } from './validation/field-error.ts';

function refusals(apiVersion: string, kind: string, parts: object): readonly string[] {
  const declaration = findKind(apiVersion, kind);
  const metadata = {
    name: 'web',
    ...(declaration?.namespaced === true ? { namespace: 'default' } : {}),
  };

  return (
    declaration
      ?.validate(
        declaration.defaults({ apiVersion, kind, ...parts, metadata } as unknown as ApiObject),
      )
      .map(formatFieldError) ?? []
  );
}

const workload = {
  selector: { matchLabels: { a: 'b' } },
  template: { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'a', image: 'x' }] } },
};
const only = (container: object): object => ({
  containers: [{ name: 'a', image: 'x', ...container }],
});

describe('a pod', () => {
  it.each<[string, object, readonly string[]]>([
    [
      'a variable from nowhere',
      only({ env: [{ name: 'A', valueFrom: {} }] }),
      [
        'spec.containers[0].env[0].valueFrom: Invalid value: "": must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`',
      ],
    ],
    [
      'a variable from two places',
      only({
        env: [{ name: 'A', value: 'b', valueFrom: { fieldRef: { fieldPath: 'status.phase' } } }],
      }),
      [
        'spec.containers[0].env[0].valueFrom.fieldRef.fieldPath: Unsupported value: "status.phase": supported values: "metadata.name", "metadata.namespace", "metadata.uid", "spec.nodeName", "spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs"',
        'spec.containers[0].env[0].valueFrom: Invalid value: "": may not be specified when `value` is not empty',
      ],
    ],
    [
      'variables of no source',
      only({ envFrom: [{ prefix: 'A' }] }),
      [
        'spec.containers[0].envFrom: Invalid value: "": must specify one of: `configMapRef` or `secretRef`',
      ],
    ],
    [
      'a part of a volume from outside',
      {
        ...only({ volumeMounts: [{ name: 'v', mountPath: '/d', subPath: '../etc' }] }),
        volumes: [{ name: 'v', emptyDir: {} }],
      },
      ['spec.containers[0].volumeMounts.subPath: Invalid value: "../etc": must not contain \'..\''],
    ],
    [
      'two volumes at one place',
      {
        ...only({
          volumeMounts: [
            { name: 'v', mountPath: '/d' },
            { name: 'v', mountPath: '/d' },
          ],
        }),
        volumes: [{ name: 'v', emptyDir: {} }],
      },
      ['spec.containers[0].volumeMounts[1].mountPath: Invalid value: "/d": must be unique'],
    ],
    [
      'devices without a limit',
      only({ resources: { requests: { 'example.com/gpu': '1' } } }),
      [
        'spec.containers[0].resources.limits: Required value: Limit must be set for non overcommitable resources',
      ],
    ],
    [
      'half a device',
      only({ resources: { limits: { 'example.com/gpu': '500m' } } }),
      [
        'spec.containers[0].resources.limits[example.com/gpu]: Invalid value: "500m": must be an integer',
        'spec.containers[0].resources.requests[example.com/gpu]: Invalid value: "500m": must be an integer',
      ],
    ],
    [
      'huge pages alone',
      only({ resources: { limits: { 'hugepages-2Mi': '3Mi' } } }),
      [
        'spec.containers[0].resources.limits[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple of hugepages-2Mi',
        'spec.containers[0].resources.requests[hugepages-2Mi]: Invalid value: "3Mi": 3Mi is not positive integer multiple of hugepages-2Mi',
        'spec.containers[0].resources: Forbidden: HugePages require cpu or memory',
      ],
    ],
    [
      'two probes in one',
      only({
        livenessProbe: {
          httpGet: { path: '/', port: 80 },
          tcpSocket: { port: 80 },
          successThreshold: 2,
        },
      }),
      [
        'spec.containers[0].livenessProbe.tcpSocket: Forbidden: may not specify more than 1 handler type',
        'spec.containers[0].livenessProbe.successThreshold: Invalid value: 2: must be 1',
      ],
    ],
    [
      'a script without words',
      only({ lifecycle: { preStop: { exec: {} } } }),
      ['spec.containers[0].lifecycle.preStop.exec.command: Required value'],
    ],
    [
      'privileged without more privileges',
      only({ securityContext: { privileged: true, allowPrivilegeEscalation: false } }),
      [
        'spec.containers[0].securityContext: Invalid value: {"Capabilities":null,"Privileged":true,"SELinuxOptions":null,"WindowsOptions":null,"RunAsUser":null,"RunAsGroup":null,"RunAsNonRoot":null,"ReadOnlyRootFilesystem":null,"AllowPrivilegeEscalation":false,"ProcMount":null,"SeccompProfile":null,"AppArmorProfile":null}: cannot set `allowPrivilegeEscalation` to false and `privileged` to true',
      ],
    ],
    [
      'a profile of nowhere',
      only({ securityContext: { seccompProfile: { type: 'Localhost' } } }),
      [
        'spec.containers[0].securityContext.seccompProfile.localhostProfile: Required value: must be set when seccomp type is Localhost',
      ],
    ],
    [
      'one port of the machine twice',
      only({
        ports: [
          { containerPort: 1, hostPort: 80 },
          { containerPort: 2, hostPort: 80 },
        ],
      }),
      ['spec.containers[0].ports[1].hostPort: Duplicate value: "TCP//80"'],
    ],
    [
      'a volume of two sorts',
      {
        ...only({}),
        volumes: [{ name: 'v', emptyDir: {}, hostPath: { path: '/d', type: 'Dir' } }],
      },
      ['spec.volumes[0].hostPath: Forbidden: may not specify more than 1 volume type'],
    ],
    [
      'a volume of no sort',
      {
        ...only({}),
        volumes: [
          { name: 'v', nfs: { server: 's', path: 'd' } },
          { name: 'v', secret: {} },
        ],
      },
      [
        'spec.volumes[0].nfs.path: Invalid value: "d": must be an absolute path',
        'spec.volumes[1].secret.secretName: Required value',
      ],
    ],
    [
      'two files of one name',
      {
        ...only({}),
        volumes: [
          {
            name: 'v',
            projected: {
              sources: [
                { configMap: { name: 'a', items: [{ key: 'k', path: 'f' }] } },
                { secret: { name: 'b', items: [{ key: 'k', path: 'f', mode: 999 }] } },
              ],
            },
          },
        ],
      },
      [
        'spec.volumes[0].projected.sources[1].secret.items[0].mode: Invalid value: 999: must be a number between 0 and 0777 (octal), both inclusive',
        'spec.volumes[0].projected: Invalid value: "b": conflicting duplicate paths',
      ],
    ],
    [
      'tolerations',
      {
        ...only({}),
        tolerations: [
          { operator: 'Equal' },
          { key: 'a', operator: 'Exists', value: 'b' },
          { key: 'a', effect: 'NoSchedule', tolerationSeconds: 5 },
        ],
      },
      [
        'spec.tolerations[0].operator: Invalid value: "Equal": operator must be Exists when `key` is empty, which means "match all values and all keys"',
        'spec.tolerations[1].operator: Invalid value: "b": value must be empty when `operator` is \'Exists\'',
        'spec.tolerations[2].effect: Invalid value: "NoSchedule": effect must be \'NoExecute\' when `tolerationSeconds` is set',
      ],
    ],
    [
      'a wish without weight',
      {
        ...only({}),
        affinity: {
          podAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              {
                weight: 0,
                podAffinityTerm: { topologyKey: 'zone', namespaces: ['a'], matchLabelKeys: ['a'] },
              },
            ],
          },
        },
      },
      [
        'spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight: Invalid value: 0: must be in the range 1-100',
        'spec.affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm.matchLabelKeys: Forbidden: must not be specified when labelSelector is not set',
      ],
    ],
    [
      'a spread',
      {
        ...only({}),
        topologySpreadConstraints: [
          { maxSkew: 0, topologyKey: 'zone', whenUnsatisfiable: 'Never' },
        ],
      },
      [
        'spec.topologySpreadConstraints[0].maxSkew: Invalid value: 0: must be greater than zero',
        'spec.topologySpreadConstraints[0].whenUnsatisfiable: Unsupported value: "Never": supported values: "DoNotSchedule", "ScheduleAnyway"',
      ],
    ],
    [
      'names of hosts',
      { ...only({}), hostAliases: [{ ip: 'x', hostnames: [] }], dnsPolicy: 'None' },
      [
        'spec.dnsConfig: Required value: must provide `dnsConfig` when `dnsPolicy` is None',
        'spec.hostAliases[0].ip: Invalid value: "x": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
      ],
    ],
    [
      'a container that begins with a probe',
      {
        ...only({}),
        initContainers: [
          { name: 'a', image: 'x', livenessProbe: { httpGet: { path: '/', port: 80 } } },
        ],
      },
      [
        'spec.initContainers[0].name: Duplicate value: "a"',
        'spec.initContainers[0].livenessProbe: Forbidden: may not be set for init containers without restartPolicy=Always',
      ],
    ],
  ])('%s', (_, spec, expected) => expect(refusals('v1', 'Pod', { spec })).toEqual(expected));
});

describe('others', () => {
  it.each<[string, string, string, object, readonly string[]]>([
    [
      'a strategy of no type',
      'apps/v1',
      'Deployment',
      { spec: { ...workload, strategy: { type: 'Slow' } } },
      [
        'spec.strategy: Unsupported value: {"Type":"Slow","RollingUpdate":null}: supported values: "Recreate", "RollingUpdate"',
      ],
    ],
    [
      'a selector that selects nothing',
      'apps/v1',
      'Deployment',
      { spec: { ...workload, selector: { matchExpressions: [{ key: 'a', operator: 'Is' }] } } },
      [
        'spec.selector.matchExpressions[0].operator: Invalid value: "Is": not a valid selector operator',
        'spec.selector: Invalid value: {"matchExpressions":[{"key":"a","operator":"Is"}]}: invalid label selector',
      ],
    ],
    [
      'a role somewhere else',
      'rbac.authorization.k8s.io/v1',
      'RoleBinding',
      {
        roleRef: { kind: 'Role', name: '../a' },
        subjects: [{ kind: 'User', name: 'a', namespace: 'b' }],
      },
      ['roleRef.name: Invalid value: "../a": may not contain \'/\''],
    ],
    [
      'an address of nobody',
      'v1',
      'Service',
      { spec: { ports: [{ port: 80 }], clusterIP: '1.2.3' } },
      [
        'spec.clusterIPs[0]: Invalid value: "1.2.3": must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
      ],
    ],
    [
      'the machine itself',
      'v1',
      'Service',
      { spec: { ports: [{ port: 80 }], externalIPs: ['127.0.0.1'] } },
      [
        'spec.externalIPs[0]: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
      ],
    ],
    [
      'an alias with an address',
      'v1',
      'Service',
      { spec: { type: 'ExternalName', externalName: 'a.b', clusterIP: '10.96.0.9' } },
      ['spec.clusterIPs: Forbidden: may not be set for ExternalName services'],
    ],
    [
      'one port twice',
      'v1',
      'Service',
      {
        spec: {
          ports: [
            { name: 'a', port: 80 },
            { name: 'a', port: 80 },
          ],
        },
      },
      [
        'spec.ports[1].name: Duplicate value: "a"',
        'spec.ports[1]: Duplicate value: {"Name":"","Protocol":"TCP","AppProtocol":null,"Port":80,"TargetPort":0,"NodePort":0}',
      ],
    ],
    [
      'what only a balancer has',
      'v1',
      'Service',
      { spec: { ports: [{ port: 80 }], loadBalancerClass: 'a/b', externalTrafficPolicy: 'Local' } },
      [
        "spec.loadBalancerClass: Forbidden: may only be used when `type` is 'LoadBalancer'",
        'spec.externalTrafficPolicy: Invalid value: "Local": may only be set for externally-accessible services',
      ],
    ],
    [
      'both families',
      'v1',
      'Service',
      { spec: { ports: [{ port: 80 }], ipFamilyPolicy: 'RequireDualStack' } },
      [
        'spec.ipFamilyPolicy: Invalid value: "RequireDualStack": this cluster is not configured for dual-stack services',
      ],
    ],
    [
      'endpoints',
      'v1',
      'Endpoints',
      { subsets: [{ addresses: [{ ip: '127.0.0.1' }], ports: [{ port: 0 }, { port: 80 }] }] },
      [
        'subsets[0].addresses[0].ip: Invalid value: "127.0.0.1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
        'subsets[0].ports[0].name: Required value',
        'subsets[0].ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive',
        'subsets[0].ports[1].name: Required value',
      ],
    ],
    [
      'a slice',
      'discovery.k8s.io/v1',
      'EndpointSlice',
      { addressType: 'IPv4', endpoints: [{ addresses: ['::1'] }, { addresses: [] }] },
      [
        'endpoints[0].addresses: Invalid value: "::1": must be an IPv4 address',
        'endpoints[0].addresses[0]: Invalid value: "::1": may not be in the loopback range (127.0.0.0/8, ::1/128)',
        'endpoints[1].addresses: Required value: must contain at least 1 address',
      ],
    ],
    [
      'a rule of the network',
      'networking.k8s.io/v1',
      'NetworkPolicy',
      {
        spec: {
          podSelector: {},
          ingress: [
            {
              from: [{}, { ipBlock: { cidr: '10.0.0.1/8' }, podSelector: {} }],
              ports: [{ port: 80, endPort: 79 }],
            },
          ],
        },
      },
      [
        'spec.ingress[0].ports[0].endPort: Invalid value: 80: must be greater than or equal to `port`',
        'spec.ingress[0].from[0]: Required value: must specify a peer',
        'spec.ingress[0].from[1].ipBlock.cidr: Invalid value: "10.0.0.1/8": must not have bits set beyond the prefix length',
        'spec.ingress[0].from[1]: Forbidden: may not specify both ipBlock and another peer',
      ],
    ],
    [
      'a scaler',
      'autoscaling/v2',
      'HorizontalPodAutoscaler',
      {
        spec: {
          minReplicas: 3,
          maxReplicas: 2,
          scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
          metrics: [
            { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization' } } },
          ],
        },
      },
      [
        'spec.maxReplicas: Invalid value: 2: must be greater than or equal to `minReplicas`',
        'spec.metrics[0].resource.target.averageUtilization: Required value: must set either a target raw value or a target utilization',
      ],
    ],
    [
      'a volume',
      'v1',
      'PersistentVolume',
      { spec: { capacity: { storage: '0' }, accessModes: ['Any'], hostPath: { path: '../x' } } },
      [
        'spec.accessModes: Unsupported value: "Any": supported values: "ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"',
        'spec.capacity[storage]: Invalid value: "0": must be greater than zero',
        'spec.hostPath.path: Invalid value: "../x": must not contain \'..\'',
      ],
    ],
    [
      'a quota',
      'v1',
      'ResourceQuota',
      { spec: { hard: { nonsense: '1' }, scopes: ['BestEffort', 'NotBestEffort'] } },
      [
        'spec.hard[nonsense]: Invalid value: "nonsense": must be a standard resource type or fully qualified',
        'spec.hard[nonsense]: Invalid value: "nonsense": must be a standard resource for quota',
        'spec.scopes: Invalid value: ["BestEffort","NotBestEffort"]: conflicting scopes',
      ],
    ],
    [
      'a range',
      'v1',
      'LimitRange',
      { spec: { limits: [{ type: 'Container', min: { cpu: '2' }, max: { cpu: '1' } }] } },
      [
        'spec.limits[0].min[cpu]: Invalid value: "2": min value 2 is greater than max value 1',
        'spec.limits[0].defaultRequest[cpu]: Invalid value: "1": min value 2 is greater than default request value 1',
        'spec.limits[0].default[cpu]: Invalid value: "2": min value 2 is greater than default value 1',
      ],
    ],
  ])('%s', (_, apiVersion, kind, parts, expected) =>
    expect(refusals(apiVersion, kind, parts)).toEqual(expected),
  );
});
