// Tests what the kubelet reports for mistakes in a pod's manifest and for faults on its node. All
// cases share one cluster.
import { beforeAll, expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const { world, sh, ask, pass, apply, until } = laptopOf(createCluster('single', { seed: 1 }).world);

const pod = (name: string, container: string, spec = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}},
  spec: {containers: [{name: c, image: "nginx:1.27", ${container}}], ${spec}}}\n---\n`;
const mounted = 'volumeMounts: [{name: v, mountPath: /v}]';
const volume = (source: string): string => `volumes: [{name: v, ${source}}]`;
const eventsOf = (name: string): string =>
  sh(
    `kubectl get events --field-selector involvedObject.name=${name} -o jsonpath='{range .items[*]}{.type} {.reason}: {.message}{"\\n"}{end}'`,
  );
const statusOf = (name: string): string =>
  sh(`kubectl get pod ${name} --no-headers`).split(/\s+/).slice(1, 3).join(' ');

const device = 'volumeDevices: [{name: v, devicePath: /dev/xvda}]';
const claimed = (name: string): string => volume(`persistentVolumeClaim: {claimName: ${name}}`);
const localVolume = (name: string, path: string, mode: string): string => `
{apiVersion: v1, kind: PersistentVolume, metadata: {name: ${name}},
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: ${name}, volumeMode: ${mode}, local: {path: ${path}},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: DoesNotExist}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}},
  spec: {storageClassName: ${name}, volumeMode: ${mode}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
`;

const creating = '0/1 ContainerCreating';
const running = '1/1 Running';
const fromFile = (key: string): string =>
  `env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: env, key: ${key}}}}]`;
const writesFile = `initContainers: [{name: i, image: "nginx:1.27", command: [sh, -c, "echo \\"K='a b'\\" > /v/env"], ${mounted}}],
  ${volume('emptyDir: {}')}`;

/**
 * The container, the rest of the spec, the pod's status, and the text of its warning; '' if it has
 * none.
 */
const cases: readonly (readonly [string, string, string, string])[] = [
  [
    mounted,
    volume('hostPath: {path: /data, type: Directory}'),
    creating,
    'hostPath type check failed: /data is not a directory',
  ],
  [
    mounted,
    volume('hostPath: {path: /etc/hosts, type: DirectoryOrCreate}'),
    creating,
    '/etc/hosts is not a directory',
  ],
  [
    mounted,
    volume('hostPath: {path: /var/run/docker.sock, type: Socket}'),
    creating,
    'docker.sock is not a socket file',
  ],
  [mounted, volume('hostPath: {path: /run/containerd/containerd.sock, type: Socket}'), running, ''],
  [mounted, volume('hostPath: {path: /etc/localtime, type: File}'), running, ''],
  [
    mounted,
    volume('hostPath: {path: /no/file, type: FileOrCreate}'),
    creating,
    'open /no/file: no such file or directory',
  ],
  [
    mounted,
    volume('configMap: {name: conf, items: [{key: b, path: b}]}'),
    creating,
    'configmap references non-existent config key: b',
  ],
  [
    mounted,
    volume('nfs: {server: nas, path: /x}'),
    creating,
    'exit status 32\nMounting command: mount\nMounting arguments: -t nfs nas:/x',
  ],
  [
    mounted,
    volume('csi: {driver: a.example}'),
    creating,
    'driver name a.example not found in the list of registered CSI drivers',
  ],
  [mounted, claimed('disk'), creating, 'NewMounter initialization failed for volume "disk" : path'],
  [
    device,
    claimed('disk'),
    creating,
    'volume v has volumeMode Filesystem, but is specified in volumeDevices',
  ],
  [
    mounted,
    claimed('raw'),
    creating,
    'volume v has volumeMode Block, but is specified in volumeMounts',
  ],
  [
    device,
    claimed('raw'),
    creating,
    'FailedMapVolume: MapVolume.EvalHostSymlinks failed for volume "raw" : lstat /dev/sdb: no such file',
  ],
  [
    mounted,
    `nodeName: minikube, ${volume('persistentVolumeClaim: {claimName: unbound}')}`,
    creating,
    'unbound: PVC is not bound',
  ],
  ['', volume('secret: {secretName: unused}'), running, ''],
  [
    'volumeMounts: [{name: v, mountPath: /v, subPathExpr: $(X)}]',
    volume('emptyDir: {}'),
    '0/1 CreateContainerConfigError',
    'value for X',
  ],
  [
    'volumeMounts: [{name: v, mountPath: /etc/nginx/nginx.conf, subPath: typo}]',
    `restartPolicy: Never, ${volume('configMap: {name: conf}')}`,
    '0/1 StartError',
    'flags: 0x5001: not a directory',
  ],
  [
    `${fromFile('K')}, readinessProbe: {exec: {command: [sh, -c, 'test "$A" = "a b"']}}`,
    writesFile,
    running,
    '',
  ],
  [
    fromFile('L'),
    writesFile,
    '0/1 CreateContainerConfigError',
    'environment variable key "L" not found in file',
  ],
  [
    '',
    'imagePullSecrets: [{name: gone}]',
    running,
    'FailedToRetrieveImagePullSecret: Unable to retrieve some image pull secrets (gone)',
  ],
  [
    '',
    'dnsConfig: {nameservers: [1.1.1.1, 1.1.1.2, 1.1.1.3]}',
    running,
    'applied nameserver line is: 10.96.0.10 1.1.1.1 1.1.1.2\n',
  ],
  [
    '',
    `setHostnameAsFQDN: true, subdomain: ${'s'.repeat(50)}`,
    creating,
    'FailedCreatePodSandBox: Failed to create pod sandbox: failed to c',
  ],
  [
    'readinessProbe: {exec: {command: [sh, -c, "hostname | grep -x a.example"]}}',
    'hostnameOverride: a.example',
    running,
    '',
  ],
  ['', 'runtimeClassName: gvisor', creating, 'no runtime for "runsc" is configured'],
  [
    'securityContext: {seccompProfile: {type: Localhost, localhostProfile: a.json}}}, {name: d, image: "nginx:1.27"',
    '',
    '1/2 CreateContainerError',
    'cannot load seccomp profile "/var/lib/kubelet/seccomp/a.json"',
  ],
  [
    '',
    'securityContext: {appArmorProfile: {type: Localhost, localhostProfile: p}}',
    '0/1 CreateContainerError',
    'profile not found p',
  ],
  [
    'env: [{name: F, value: /etc/hosts}], readinessProbe: {exec: {command: [cat, $(F)]}}',
    '',
    running,
    '',
  ],
  [
    'readinessProbe: {grpc: {port: 80}}',
    '',
    '0/1 Running',
    'Readiness probe failed: timeout: failed to connect service',
  ],
  [
    'readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}',
    '',
    '0/1 Running',
    'http: server gave HTTP response to HTTPS client',
  ],
  ['lifecycle: {postStart: {httpGet: {port: 80, path: /no-such-page}}}', '', running, ''],
  [
    'lifecycle: {postStart: {httpGet: {port: 80, scheme: HTTPS}}}',
    '',
    running,
    'LifecycleHTTPFallback: request to HTTPS lifecycle hook',
  ],
];

const objects = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {a: one}}
---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: gvisor}, handler: runsc}
---
${localVolume('disk', '/mnt/a', 'Filesystem')}
${localVolume('raw', '/dev/sdb', 'Block')}
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: unbound},
  spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
`;

beforeAll(() => {
  pass(30);
  expect(
    apply(objects + cases.map(([container, spec], at) => pod(`p${at}`, container, spec)).join('')),
  ).not.toMatch(/error/i);
  pass(40);
});

it.each(cases.map((each, at) => [...each, `p${at}`]))(
  '%s %s: %s',
  (_container, _spec, status, warning, name) => {
    const events = eventsOf(name).replace(/^Warning FailedScheduling.*\n/gm, '');
    if (warning === '') expect(events).not.toContain('Warning');
    else expect(events.slice(events.indexOf('Warning'))).toContain(warning);
    expect(statusOf(name)).toBe(status);
  },
);

it('a ConfigMap is mounted read-only, follows a change late, and outlives its object', () => {
  sh('kubectl delete pods --all --wait=false; kubectl create configmap late --from-literal=a=1');
  apply(
    pod('viewer', mounted, volume('configMap: {name: late}')) +
      pod('empty', mounted, volume('secret: {secretName: no-such, optional: true}')),
  );
  sh('kubectl wait --for=condition=Ready pod/viewer pod/empty');
  expect(sh('kubectl exec empty -- ls /v')).toBe('');
  expect(ask('kubectl exec viewer -- touch /v/b')).toContain('Read-only file system');

  const change = (value: number) =>
    sh(
      `kubectl patch cm late -p '{"data":{"a":"${value}"}}' >/dev/null; sleep 1; kubectl exec viewer -- cat /v/a`,
    );
  expect(change(2)).toBe('1');
  pass(60);
  expect(change(3)).toBe('2');
  expect(
    sh('kubectl annotate pod viewer a=b >/dev/null; sleep 1; kubectl exec viewer -- cat /v/a'),
  ).toBe('3');
  sh(
    'kubectl delete cm late; kubectl annotate pod viewer c=d; sleep 1; kubectl exec viewer -- kill 1; sleep 5',
  );
  expect(eventsOf('viewer')).toContain('configmap "late" not found');
  expect(sh('kubectl get pod viewer --no-headers; kubectl exec viewer -- cat /v/a')).toMatch(
    /Running +1 .*\n3$/,
  );
});

it('the keys of a volume are links into ..data, which leads to a new folder after each change', () => {
  const inPod = (script: string): string => sh(`kubectl exec linked -- sh -c '${script}'`);
  sh('kubectl create configmap linked --from-literal=a=1');
  apply(
    pod(
      'linked',
      mounted,
      volume('configMap: {name: linked, items: [{key: a, path: a}, {key: a, path: d/b}]}'),
    ),
  );
  sh('kubectl wait --for=condition=Ready pod/linked');

  const version = inPod('sleep 2; readlink /v/..data').trim();
  expect(version).toMatch(/^\.\.2026(_\d\d){5}\.\d+$/);
  for (let look = 0; look < 8; look++) expect(inPod('readlink /v/..data').trim()).toBe(version);
  expect(sh('kubectl exec linked -- ls -lA /v').replace(/^(.).* \d\d:\d\d/gm, '$1')).toBe(
    `d ${version}\nl ..data -> ${version}\nl a -> ..data/a\nl d -> ..data/d\n`,
  );
  expect(inPod('cd /v; echo *; find . -type f; cat a d/b ..data/a')).toBe(
    `a d\n./${version}/a\n./${version}/d/b\n111`,
  );
  expect(
    inPod(
      'cp -r /v /tmp/r; cp -rL /v /tmp/l; find /tmp/l -type l; readlink /tmp/r/a; cat /tmp/[lr]/d/b',
    ),
  ).toBe('..data/a\n11');
  sh(
    `kubectl patch cm linked -p '{"data":{"a":"2"}}'; sleep 1; kubectl annotate pod linked a=b; sleep 1`,
  );
  expect(inPod(`test -e /v/${version} || cat /v/..data/a`)).toBe('2');
});

it('/var/log/containers links to the log of each container, and a collector needs /var/log/pods too', () => {
  const collector = (name: string, path: string): string =>
    pod(
      name,
      `command: [sleep, 1h], volumeMounts: [{name: v, mountPath: ${path}}]`,
      volume(`hostPath: {path: ${path}}`),
    );
  apply(collector('whole', '/var/log') + collector('half', '/var/log/containers'));
  sh('kubectl wait --for=condition=Ready pod/whole pod/half');
  expect(sh('ssh minikube ls -l /var/log/containers')).toMatch(
    / half_default_c-\w{64}.log -> .var.log.pods.default_half_[-\w]+.c.0.log/,
  );

  const read = (name: string, of: string): string =>
    ask(`kubectl exec ${name} -- sh -c 'cat /var/log/containers/${of}_*'`);
  expect(read('whole', 'linked')).toMatch(/^2026\S+ stdout F /);
  expect(read('whole', 'half')).toBe('');
  expect(read('half', 'linked')).toContain('No such file or directory');
  expect(
    sh(
      'kubectl delete pod half --now >/dev/null; sleep 2; ssh minikube ls /var/log/containers /var/log/pods',
    ),
  ).not.toContain('half');
});

it('a local volume keeps the fsGroup of the pod that mounted it first', () => {
  sh('ssh minikube mkdir -p /mnt/a');
  for (const gid of [10, 20]) {
    apply(pod(`group${gid}`, mounted, `securityContext: {fsGroup: ${gid}}, ${claimed('disk')}`));
    expect(
      sh(
        `kubectl wait --for=condition=Ready pod/group${gid} >/dev/null; kubectl exec group${gid} -- stat -c %g /v`,
      ),
    ).toBe('10\n');
  }

  expect(eventsOf('group10')).not.toContain('Warning');
  expect(eventsOf('group20')).toContain(
    'Warning AlreadyMountedVolume: The requested fsGroup is 20, but the volume disk has GID 10.',
  );
});

it('a resize is told from start to end, or why it waits', () => {
  apply(
    pod('sized', 'resources: {requests: {cpu: 100m}}') +
      pod('neighbour', 'resources: {requests: {cpu: "1"}}'),
  );

  const resize = (cpu: string) =>
    sh(
      `kubectl patch pod sized --subresource resize -p '{"spec":{"containers":[{"name":"c","resources":{"requests":{"cpu":"${cpu}"}}}]}}'; sleep 25`,
    );
  sh('kubectl wait --for=condition=Ready pod/sized');
  resize('200m');
  resize(sh('kubectl get node minikube -o jsonpath={.status.allocatable.cpu}'));

  const summary =
    '{"containers":[{"name":"c","resources":{"requests":{"cpu":"200m"}}}],"generation":2}';
  expect(eventsOf('sized').match(/^\w+ Resize.*/gm)).toEqual([
    `Normal ResizeStarted: Pod resize started: ${summary}`,
    `Normal ResizeCompleted: Pod resize completed: ${summary}`,
    expect.stringMatching(
      /^Warning ResizeDeferred: Pod resize Deferred: .*"generation":3,"error":"Node didn't have enough resource: cpu/,
    ),
  ]);
  sh('kubectl delete pod sized neighbour');
});

it('a critical pod takes the place of as few pods as it can', () => {
  const needs = (memory: string): string => `resources: {requests: {memory: ${memory}}}`;
  apply(pod('large', needs('5Gi')) + pod('small', needs('1Gi')));
  sh('kubectl wait --for=condition=Ready pod/large pod/small');
  apply(pod('plain', needs('4Gi'), 'nodeName: minikube'));
  pass(2);
  apply(
    pod('critical', needs('4Gi'), 'nodeName: minikube, priorityClassName: system-node-critical'),
  );
  pass(10);
  expect(['plain', 'critical', 'small'].map(statusOf)).toEqual([
    '0/1 OutOfmemory',
    running,
    running,
  ]);
  expect(eventsOf('large')).toContain(
    'Warning Preempting: Preempted in order to admit critical pod',
  );
  expect(sh('kubectl get pod large -o jsonpath="{.status.phase} {.status.reason}"')).toBe(
    'Failed Preempting',
  );
});

it.each([
  ['Restart', '1 0 i\n'],
  ['RestartAllContainers', '1 1 i\ni\n'],
])('the rule %s overrides the restart policy Never', (action, outcome) => {
  const name = action.toLowerCase();
  const rules = `restartPolicy: Never, restartPolicyRules: [{action: ${action}, exitCodes: {operator: In, values: [42]}}]`;
  const init = `initContainers: [{name: i, image: "nginx:1.27", command: [sh, -c, "echo i >> /v/log"], ${mounted}}]`;
  const command = 'command: [sh, -c, "test -f /v/ran && exec cat /v/log; touch /v/ran; exit 42"]';
  apply(
    pod(
      name,
      `${command}, ${rules}, ${mounted}`,
      `restartPolicy: Never, ${init}, ${volume('emptyDir: {}')}`,
    ),
  );
  until(`kubectl get pod ${name} -o jsonpath={.status.phase}`, /Succeeded/, 15);

  const counts =
    '{.status.containerStatuses[0].restartCount} {.status.initContainerStatuses[0].restartCount} ';
  expect(sh(`kubectl get pod ${name} -o jsonpath='${counts}'; kubectl logs ${name} -c c`)).toBe(
    outcome,
  );
});

it('a readiness gate that is False is named', () => {
  apply(pod('gated', '', 'readinessGates: [{conditionType: a.example/b}]'));
  sh(
    `sleep 5; kubectl patch pod gated --subresource status -p '{"status":{"conditions":[{"type":"a.example/b","status":"False"}]}}'`,
  );
  until(
    'kubectl get pod gated -o json',
    /readiness gate \\"a.example\/b\\" is not \\"True\\", but False/,
    15,
  );
});

it('a pull from a registry that is off runs into its time limit', () => {
  world.machine('registry.k8s.io').powerOff();
  sh('kubectl run far --image=registry.k8s.io/e2e-test-images/agnhost:2.59');
  until(
    'kubectl describe pod far',
    /code = DeadlineExceeded desc = failed to pull.* Head "https:.*": dial tcp [\d.]+:443: i\/o timeout/,
  );
});

it('a node stays Ready until its runtime has been down for 30 s', () => {
  const ready = `kubectl get node minikube -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'`;
  expect(sh(`ssh minikube systemctl stop containerd; sleep 25; ${ready}`)).toBe('True');
  expect(sh(`sleep 25; ${ready}`)).toBe('False');
  sh('ssh minikube systemctl start containerd; kubectl wait --for=condition=Ready node/minikube');
});

it('a pod cannot be killed while the runtime is down', () => {
  sh('ssh minikube systemctl stop containerd; kubectl delete pod small --wait=false; sleep 65');
  expect(eventsOf('minikube')).toContain(
    'Warning ContainerGCFailed: rpc error: code = Unavailable',
  );
  expect(eventsOf('small')).toContain(
    'Warning FailedKillPod: error killing pod: failed to "KillContainer" for "c" with KillContainerError',
  );
  sh('ssh minikube systemctl start containerd; kubectl wait --for=delete pod/small');
});

it('an eviction that the runtime does not carry out exceeds its grace period', () => {
  apply(
    pod(
      'stubborn',
      `command: [sh, -c, 'while true; do sleep 1; done'], ${mounted}`,
      volume('emptyDir: {sizeLimit: 1Mi}'),
    ),
  );
  sh(
    'kubectl wait --for=condition=Ready pod/stubborn; kubectl exec stubborn -- fallocate -l 2M /v/a',
  );
  until('kubectl events --for pod/stubborn', /Evicted/, 12);
  sh('ssh minikube systemctl stop containerd; sleep 11; ssh minikube systemctl start containerd');
  expect(eventsOf('stubborn')).toContain(
    'Warning ExceededGracePeriod: Container runtime did not kill the pod',
  );
});

it('of two manifests of one static pod, the backup wins', () => {
  const write = (file: string) =>
    sh(
      `echo '${pod('twin', `env: [{name: F, value: ${file}}]`)}' | ssh minikube tee /etc/kubernetes/manifests/${file}`,
    );
  ['a.yaml', 'a.yaml.bak'].forEach(write);
  until('kubectl exec twin-minikube -- env', /F=a.yaml.bak/, 30);
});

it('a pod stays Ready while its kubelet restarts, also if the API server answers before the runtime', () => {
  const master = laptopOf(createCluster('default', { seed: 1 }).world);
  const pods = 'pods -n kube-system -l k8s-app=kube-dns';
  const readySince = `kubectl get ${pods} -o jsonpath='{..conditions[?(@.type=="Ready")].lastTransitionTime}'`;
  master.until(`kubectl get ${pods} --no-headers`, /^(.* 1\/1 .*\n){2}$/);

  const before = master.sh(readySince);
  master.sh('sleep 20; ssh m-k8s systemctl restart kubelet; sleep 15');
  expect(master.sh(readySince)).toBe(before);
});

it('a kubelet without clusterDNS gives pods the name server of the node', () => {
  const configure = (script: string) =>
    sh(`ssh minikube "sed -i ${script} /var/lib/kubelet/config.yaml; systemctl restart kubelet"`);
  configure('s/^clusterDNS/oldDNS/');
  apply(pod('lost', ''));
  sh('kubectl wait --for=condition=Ready pod/lost');
  expect(sh('kubectl exec lost -- cat /etc/resolv.conf')).toBe(
    sh('ssh minikube cat /etc/resolv.conf'),
  );
  for (const name of ['lost', 'minikube'])
    expect(eventsOf(name)).toMatch(
      /Warning MissingClusterDNS: .* Falling back to "Default" policy/,
    );
  configure('s/^oldDNS/clusterDNS/');
});

it('with a shutdownGracePeriod, a reboot waits for the pods, and the control plane ends last', () => {
  const settings = 'shutdownGracePeriod: 30s\nshutdownGracePeriodCriticalPods: 10s';
  sh(
    `ssh minikube "echo '${settings}' >> /var/lib/kubelet/config.yaml; sync; systemctl restart kubelet"`,
  );
  apply(pod('slow', 'lifecycle: {preStop: {sleep: {seconds: 8}}}'));
  sh('kubectl wait --for=condition=Ready pod/slow; ssh minikube reboot');
  apply(pod('unwelcome', '', 'nodeName: minikube'));
  expect(sh('sleep 5; kubectl describe node')).toMatch(
    /KubeletNotReady +node is shutting down[^]*Normal +Shutdown /,
  );
  until('kubectl get events', /Rebooted/);
  expect(sh('kubectl get pods slow unwelcome -o jsonpath="{.items[*].status.reason}"')).toBe(
    'Terminated NodeShutdown',
  );
  until(
    'kubectl get pods -n kube-system -l tier=control-plane --no-headers',
    /^(.* 1\/1 +Running .*\n){4}$/,
  );
});

it('a disk that images cannot free is reported', () => {
  sh('ssh minikube fallocate -l 50G /big; sleep 15');
  expect(eventsOf('minikube')).toMatch(
    /Warning FreeDiskSpaceFailed: Insufficient free disk space .* \(\d\d% of [\d.]+ GiB used\)/,
  );
});
