// Cases from public manifests, questions and bug reports in which the simulator once differed from
// Kubernetes v1.36.
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const { sh, ask, apply, until, pass, world } = laptopOf(createCluster('single', { seed: 1 }).world);
let serial = 0;
beforeAll(() => pass(40));
beforeEach(
  () =>
    void sh(
      `kubectl create ns case-${++serial}; kubectl config set-context --current --namespace=case-${serial}; sleep 1`,
    ),
);

const object = (type: string, metadata: string, rest: string): string =>
  `{apiVersion: ${type.replace(' ', ', kind: ')}, metadata: {name: ${metadata}}, ${rest}}\n---\n`;
const pod = (name: string, container: string, spec = ''): string =>
  object('v1 Pod', name, `spec: {containers: [{name: c, ${container}}], ${spec}}`);
const ready = (): string => sh('kubectl wait --for=condition=Ready pods --all --timeout=100s');
const warnings = (yaml: string): string[] =>
  [...apply(yaml, '--dry-run=server').matchAll(/^Warning: (.*)/gm)].map((match) => match[1] ?? '');

it('F1, F2: public images run, with the programs that commands and probes name', () => {
  apply(pod('a', 'image: wordpress') + pod('b', 'image: "quay.io/prometheus/prometheus:v3.0.0"'));
  apply(pod('c', 'image: "registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.13.0"'));
  apply(pod('api', 'image: "ghcr.io/acme/api:1", command: [/app], ports: [{containerPort: 80}]'));
  apply(pod('cache', 'image: "redis:7", readinessProbe: {exec: {command: [redis-cli, ping]}}'));
  expect(ready().match(/condition met/g)).toHaveLength(5);
});

it('F3: built-in kinds warn', () => {
  const container = `{name: c, image: nginx, env: [{name: A, value: "1"}, {name: A, value: "2"}, {name: A, value: "$(A)3"}],
    ports: [{containerPort: 80}, {containerPort: 80}, {containerPort: 80, protocol: UDP}], resources: {limits: {memory: 100500m}}}`;
  const template = `{metadata: {labels: {app: w}}, spec: {nodeSelector: {beta.kubernetes.io/os: linux}, containers: [${container}]}}`;
  expect(
    warnings(
      object(
        'apps/v1 Deployment',
        'shop.web',
        `spec: {selector: {matchLabels: {app: w}}, template: ${template}}`,
      ),
    ),
  ).toEqual([
    'metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended: [must not contain dots]',
    'spec.template.spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead',
    'spec.template.spec.containers[0].resources.limits[memory]: fractional byte value "100500m" is invalid, must be an integer',
    'spec.template.spec.containers[0].env[1]: hides previous definition of "A", which may be dropped when using apply',
    'spec.template.spec.containers[0].ports[1]: duplicate port definition with spec.template.spec.containers[0].ports[0]',
  ]);

  const backend = 'spec: {defaultBackend: {service: {name: x, port: {number: 80}}}}';
  expect(
    warnings(
      object(
        'networking.k8s.io/v1 Ingress',
        'old, annotations: {kubernetes.io/ingress.class: nginx}',
        backend,
      ),
    ),
  ).toEqual([
    `annotation "kubernetes.io/ingress.class" is deprecated, please use 'spec.ingressClassName' instead`,
  ]);
  expect(apply(object('v1 Service', 'ext', 'spec: {ports: [{port: 80}]}'))).toBe(
    'service/ext created\n',
  );
  expect(
    warnings(
      object('v1 Service', 'ext', 'spec: {trafficDistribution: PreferClose, ports: [{port: 80}]}'),
    ),
  ).toEqual(['spec.trafficDistribution: "PreferClose" is deprecated; use "PreferSameZone"']);
});

it('F4: the old storage class annotation counts when claims are bound', () => {
  const old = 'annotations: {volume.beta.kubernetes.io/storage-class:';
  const size = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}';
  apply(
    object('storage.k8s.io/v1 StorageClass', 'fast', 'provisioner: disks.example') +
      object('v1 PersistentVolumeClaim', `data, ${old} fast}`, `spec: {${size}}`) +
      object(
        'v1 PersistentVolume',
        `old, ${old} gold}`,
        'spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp/old}}',
      ) +
      object('v1 PersistentVolumeClaim', 'gold', `spec: {storageClassName: gold, ${size}}`),
  );
  until(
    'kubectl get pvc,events',
    /data +Pending.*\n.*gold +Bound +old[^]*external provisioner 'disks.example'/,
  );
});

it('F5: a probe that cannot run has no result', () => {
  apply(
    pod(
      'live',
      'image: nginx, livenessProbe: {periodSeconds: 2, exec: {command: [no-such-program]}}',
    ),
  );
  pass(25);
  expect(sh('kubectl describe pod live')).toMatch(
    /Restart Count: +0[^]*Liveness probe errored and resulted in unknown state: rpc error/,
  );
});

it('F6: a file mounted by subPath keeps its content', () => {
  sh('kubectl create configmap conf --from-literal=a.txt=one');

  const mounts = '[{name: v, mountPath: /dir}, {name: v, mountPath: /file/a.txt, subPath: a.txt}]';
  apply(
    pod(
      'reader',
      `image: nginx, volumeMounts: ${mounts}`,
      'volumes: [{name: v, configMap: {name: conf}}]',
    ),
  );
  ready();
  sh(`kubectl patch cm conf -p '{"data":{"a.txt":"two"}}'`);
  until('kubectl exec reader -- cat /dir/a.txt', /two/);
  expect(sh(`kubectl exec reader -- sh -c 'ls /dir; cat /file/a.txt'`)).toBe('a.txt\none');
});

it.each([
  ['[sleep, "3600"]', '', 30],
  ['[sh, -c, "while true; do sleep 1; done"]', '', 30],
  ['[sleep, "3600"]', 'shareProcessNamespace: true', 0],
  ['[sh, -c, "trap exit TERM; sleep 3600 & wait"]', '', 0],
  [`[sh, -c, "exec nginx -g 'daemon off;'"]`, '', 0],
])(
  'F7: PID 1 ignores SIGTERM without a handler: %s %s ends after %i s',
  (command, spec, seconds) => {
    apply(pod('nap', `image: nginx, command: ${command}`, spec));
    ready();

    const startedMs = world.nowMs;
    sh('kubectl delete pod nap');
    expect((world.nowMs - startedMs) / 1000).toBeCloseTo(seconds, -1);
  },
);

it('F8: an aggregated API that is down answers in plain text', () => {
  const spec = `spec: {group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100,
  insecureSkipTLSVerify: true,
    service: {name: none, namespace: kube-system}}`;
  apply(object('apiregistration.k8s.io/v1 APIService', 'v1beta1.metrics.k8s.io', spec));

  const answer = ask('sleep 1; kubectl get --raw /apis/metrics.k8s.io/v1beta1/pods');
  sh('kubectl delete apiservice v1beta1.metrics.k8s.io');
  expect(answer).toBe(
    'Error from server (ServiceUnavailable): the server is currently unable to handle the request\n',
  );
});

it("F9: replace keeps a Service's IP families", () => {
  const create = 'kubectl create service clusterip rep --tcp=80';
  sh(`${create}; ${create} --dry-run=client -o yaml | kubectl replace -f -`);
  expect(sh(`kubectl get svc rep -o jsonpath='{.spec.ipFamilies} {.spec.ipFamilyPolicy}'`)).toBe(
    '["IPv4"] SingleStack',
  );
});

it('F10: a pod without the named port is in the EndpointSlice, but not in the Endpoints', () => {
  sh('kubectl run web --image=nginx --port=80; kubectl expose pod web --target-port=http');
  until('kubectl get endpointslice,endpoints', /IPv4 +<unset> +10\.244[^]*web +<none>/);
});

it('F10: Endpoints group the ports that the same pods serve', () => {
  const member = (name: string, ports: string): string =>
    pod(`${name}, labels: {app: w}`, `image: nginx, ports: [${ports}]`);
  const ports = '[{name: a, port: 80, targetPort: http}, {name: b, port: 81}, {name: c, port: 82}]';
  apply(
    member('a', '{name: http, containerPort: 80}') +
      member('b', '') +
      object('v1 Service', 'w', `spec: {selector: {app: w}, ports: ${ports}}`),
  );
  ready();

  const subsets = `kubectl get endpoints w -o jsonpath='{range .subsets[*]}({.ports[*].name}: {.addresses[*].targetRef.name}){end}'`;
  until(subsets, /^(?=[^]*\(a: a\))(?=[^]*\(b c: [ab] [ab]\))/);
});

it('F12: a NetworkPolicy that denies all also stops DNS', () => {
  sh('kubectl run a --image=busybox -- sleep 3600');

  const lookup = 'kubectl exec a -- nslookup kubernetes.default.svc.cluster.local';
  until(lookup, /10\.96\.0\.1\n/);
  apply(
    object(
      'networking.k8s.io/v1 NetworkPolicy',
      'deny',
      'spec: {podSelector: {}, policyTypes: [Ingress, Egress]}',
    ),
  );
  until(lookup, /timed out/);
});

it('F13: every image problem is an event', () => {
  apply(
    pod('a', 'image: "nginx:1.99"') +
      pod('b', 'image: httpd, imagePullPolicy: Never') +
      pod('c', 'image: "Example/Upper:1"'),
  );
  for (const reason of ['ImagePullBackOff', 'ErrImageNeverPull', 'InvalidImageName'])
    until('kubectl get events', new RegExp(`Error: ${reason}`));
});

it('F15: references are validated', () => {
  const scaler = (kind: string): string =>
    apply(
      object(
        'autoscaling/v2 HorizontalPodAutoscaler',
        'a',
        `spec: {maxReplicas: 2, scaleTargetRef: {kind: ${kind}, name: a}}`,
      ),
    );
  expect(scaler('Deployment')).toContain(
    'spec.scaleTargetRef.apiVersion: Invalid value: "": apiVersion must specify API group',
  );
  expect(scaler('Deployment, apiVersion: a/b/c')).toContain(
    'unexpected GroupVersion string: a/b/c',
  );
  expect(scaler('ReplicationController')).toContain('created');
});

it('the server copies an AppArmor annotation into its field and drops a repeated owner, with warnings', () => {
  const key = 'container.apparmor.security.beta.kubernetes.io/c';
  const owner = '{apiVersion: x.io/v1, kind: K, name: a, uid: u}';
  const metadata = `a, annotations: {${key}: localhost/mine}, ownerReferences: [${owner}, ${owner}]`;
  const yaml = object('v1 Pod', metadata, 'spec: {containers: [{name: c, image: nginx}]}');
  expect(warnings(yaml)).toEqual([
    expect.stringMatching(
      /^\.metadata\.ownerReferences contains duplicate entries; .* observed: u$/,
    ),
    `metadata.annotations[${key}]: deprecated since v1.30; use the "appArmorProfile" field instead`,
  ]);

  const stored = apply(
    yaml,
    `--dry-run=server -o jsonpath='{.metadata.ownerReferences[*].uid}|{..appArmorProfile.localhostProfile}'`,
  );
  expect(stored).toMatch(/^u\|mine/m);
});

it('a deleted VolumeAttributesClass stays until no claim names it', () => {
  const size = 'accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}';
  apply(
    object(
      'storage.k8s.io/v1 VolumeAttributesClass',
      'fast',
      'driverName: a.io, parameters: {iops: "9"}',
    ),
  );
  apply(
    object(
      'v1 PersistentVolumeClaim',
      'a',
      `spec: {${size}, storageClassName: none, volumeAttributesClassName: fast}`,
    ),
  );
  expect(
    sh('sleep 1; kubectl delete vac fast --wait=false; sleep 5; kubectl get vac fast -o yaml'),
  ).toContain('- kubernetes.io/vac-protection');
  sh('kubectl delete pvc a');
  until('kubectl get vac 2>&1', /No resources found/);
});

it('F16: the scheduler names the claim that is missing', () => {
  apply(pod('a', 'image: nginx', 'volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]'));
  until(
    'kubectl get events',
    /0\/1 nodes are available: persistentvolumeclaim "data" not found\. not found\n/,
  );
});

it('F16: other plugins refuse before they look at a node', () => {
  const named = (name: string): string => `{key: metadata.name, operator: In, values: [${name}]}`;
  const terms = `{nodeSelectorTerms: [{matchFields: [${named('a')}, ${named('b')}]}]}`;
  const claim =
    'spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}';
  apply(
    pod(
      'a',
      'image: nginx',
      `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: ${terms}}}`,
    ) +
      object('v1 PersistentVolumeClaim', 'b-v', claim) +
      pod(
        'b',
        'image: nginx',
        `volumes: [{name: v, ephemeral: {volumeClaimTemplate: {${claim}}}}]`,
      ),
  );
  until('kubectl get events', /available: pod affinity terms conflict\. not found/);
  until(
    'kubectl get events',
    /available: PVC \S+ was not created for pod \S+ \(pod is not owner\)\. not found/,
  );
});

it('F16: a ReadWriteOncePod claim serves one pod at a time', () => {
  const common = 'storageClassName: once, accessModes: [ReadWriteOncePod]';
  const user = (name: string): string =>
    pod(name, 'image: nginx', 'volumes: [{name: v, persistentVolumeClaim: {claimName: once}}]');
  apply(
    object(
      'v1 PersistentVolume',
      'once',
      `spec: {${common}, capacity: {storage: 1Gi}, hostPath: {path: /tmp/once}}`,
    ) +
      object(
        'v1 PersistentVolumeClaim',
        'once',
        `spec: {${common}, resources: {requests: {storage: 1Gi}}}`,
      ) +
      user('a'),
  );
  ready();
  apply(user('b'));
  until('kubectl get events', /ReadWriteOncePod access mode already in-use by another pod/);
  sh('kubectl delete pod a');
  expect(ready()).toContain('pod/b condition met');
});

it('F17: creating an object with a resourceVersion is a server error', () => {
  const body =
    '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","resourceVersion":"5"}}';
  expect(
    ask(`echo '${body}' | kubectl create --raw /api/v1/namespaces/default/configmaps -f -`),
  ).toBe('Error from server: resourceVersion should not be set on objects to be created\n');
});

it.each(['', '/pods/a'])(
  'F18: a stale precondition stops the deletion of a namespace%s',
  (below) => {
    apply(pod('a', 'image: nginx'));

    const path = `/api/v1/namespaces/case-${serial}${below}`;
    expect(
      ask(`echo '{"preconditions":{"resourceVersion":"1"}}' | kubectl delete --raw ${path} -f -`),
    ).toContain('(Conflict)');
    expect(sh(`kubectl get --raw ${path}`)).not.toContain('deletionTimestamp');
  },
);

it.each([
  ['hashicorp/http-echo -- -text=hello', ':5678', /^hello\n$/],
  ['crccheck/hello-world', ':8000', /Hello World/],
  ['traefik/whoami', '', /Hostname: a\n/],
  ['nginxdemos/hello', '', /Server.*name/],
  ['kennethreitz/httpbin', '/get', /"headers"/],
])('F19: %s answers as the real image does', (image, rest, answer) => {
  sh(`kubectl run a --image=${image}`);
  ready();
  until(`ssh minikube curl -s $(kubectl get pod a -o jsonpath={.status.podIP})${rest}`, answer, 10);
});
