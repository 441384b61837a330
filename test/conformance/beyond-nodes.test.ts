// More behavior that the official suite tests beyond conformance (see beyond.test.ts): identities,
// mounts and traffic on nodes.
import { beforeAll, expect, it } from 'vitest';
import { ConformanceBench, type Json, podOf } from '../testing/conformance-bench.ts';
import { type Laptop, laptopOf } from '../testing/laptop.ts';

let bench: ConformanceBench;
let laptop: Laptop;
let count = 0;
beforeAll(() => {
  bench = new ConformanceBench('default', 30_000);
  laptop = laptopOf(bench.world);
});

/** Starts an agnhost pod on w1-k8s. `run` returns the output of a script in it. */
function start(container: Json = {}, spec: Json = {}) {
  const name = `pod-${++count}`;
  bench.create(podOf(name, { main: container }, { nodeName: 'w1-k8s', ...spec }));
  bench.ready(name);
  return { name, run: (script: string): string => bench.exec(name, 'sh', '-c', script).text };
}

const privileged = { securityContext: { privileged: true } };

it("/proc/self/status shows the container's seccomp profile, or else the pod's", () => {
  const profile = (type: string): Json => ({ securityContext: { seccompProfile: { type } } });
  const modes = [
    start(),
    start({}, profile('RuntimeDefault')),
    start(profile('Unconfined'), profile('RuntimeDefault')),
  ];
  expect(modes.map(({ run }) => run('grep Seccomp: /proc/self/status'))).toEqual(
    [0, 2, 0].map((mode) => `Seccomp:\t${mode}\n`),
  );
});

it.each([
  ['Merge', '1000 50000 60000'],
  ['Strict', '1000 60000'],
])("the groups of the image's user: %s", (supplementalGroupsPolicy, groups) => {
  const { run } = start(
    {},
    {
      securityContext: { runAsUser: 1000, supplementalGroups: [60_000], supplementalGroupsPolicy },
    },
  );
  expect(run('whoami; id -G')).toBe(`user-defined-in-image\n${groups}\n`);
});

it('only a privileged container adds devices, mounts and enters its node', () => {
  const script =
    'ip link add d1 type dummy; ip link show d1; ip link del d1; mount -t tmpfs a /tmp; nsenter -t 1 -a hostname';
  expect(start(privileged).run(script)).toMatch(/^3: d1: .*\nw1-k8s\n$/);
  expect(
    start()
      .run(script)
      .match(/not permitted|denied/g),
  ).toHaveLength(4);
});

it('mounts propagate as each volume mount says', () => {
  const mounting = (mountPropagation: string) =>
    start(
      { ...privileged, volumeMounts: [{ name: 'v', mountPath: '/shared', mountPropagation }] },
      { volumes: [{ name: 'v', hostPath: { path: '/shared' } }] },
    ).run;
  const node = (script: string): string => laptop.ask(`ssh w1-k8s '${script}'`);
  const places = {
    both: mounting('Bidirectional'),
    down: mounting('HostToContainer'),
    none: mounting('None'),
    node,
  };
  for (const [name, run] of Object.entries(places))
    expect(
      run(`cd /shared; mkdir ${name}; sudo mount -t tmpfs x ${name}; echo ${name} > ${name}/file`),
    ).toBe('');
  const look = 'echo $(cat /shared/{both,down,none,node}/file 2>/dev/null)';
  expect(Object.values(places).map((run) => run(look).trim())).toEqual([
    'both node',
    'both down node',
    'none',
    'both node',
  ]);
  expect(mounting('None')(look)).toBe('both node\n');
  expect(node('nsenter -t $(pidof kubelet) -m cat /shared/both/file')).toBe('both\n');
  expect(node(`umount /shared/node; ${look}`)).toBe('both\n');
});

it('a subPath has the mode of its volume, and stats/summary has rssBytes', () => {
  const spec = {
    securityContext: { fsGroup: 123 },
    volumes: [{ name: 'v', emptyDir: { medium: 'Memory' } }],
  };
  const { run } = start({ volumeMounts: [{ name: 'v', mountPath: '/v', subPath: 'a' }] }, spec);
  expect(run('/agnhost mounttest --file_mode=/v')).toContain(': dgtrwxrwxrwx');
  expect(laptop.sh('kubectl get --raw /api/v1/nodes/w1-k8s/proxy/stats/summary')).toMatch(
    /"rssBytes": ?[1-9]/,
  );
});

it('a UDP client follows its Service from no backend to one and then another', () => {
  laptop.apply(
    '{apiVersion: v1, kind: Service, metadata: {name: udp}, spec: {selector: {udp: a}, ports: [{port: 80, protocol: UDP}]}}',
  );

  const client = start({
    command: [
      'sh',
      '-c',
      'for i in $(seq 30); do echo hostname | nc -u -w 5 -p 12345 udp 80; echo; done',
    ],
  });

  for (let round = 0; round < 2; round++) {
    const { name } = start({ args: ['netexec', '--udp-port=80'] });
    laptop.sh(`kubectl label pod ${name} udp=a`);
    laptop.until(`kubectl logs ${client.name}`, new RegExp(name), 30);
    laptop.sh(`kubectl delete pod ${name}`);
  }
});

it("a UDP client of a node port follows the Service's new target port", () => {
  const server = (port: number) => ({
    args: ['netexec', '--http-port', `${port}`, '--udp-port', `${port}`],
  });
  bench.create(podOf('two-ports', { a: server(8080), b: server(9090) }));
  laptop.sh(
    'kubectl expose pod two-ports --type=NodePort --protocol=UDP --port=80 --target-port=8080',
  );

  const nodePort = bench.value('service two-ports', '.spec.ports[0].nodePort');
  const client = start({
    command: [
      'sh',
      '-c',
      `for i in $(seq 60); do echo serverport | nc -u -w 2 -p 12345 192.168.1.102 ${nodePort}; echo; done`,
    ],
  });
  laptop.until(`kubectl logs ${client.name}`, /8080/, 30);
  laptop.sh(
    `kubectl patch service two-ports --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":9090}]'`,
  );
  laptop.until(`kubectl logs ${client.name}`, /9090/, 30);
});

it('two containers of a pod serve side by side when `--udp-port -1` turns UDP off', () => {
  const server = (port: number) => ({
    args: ['netexec', '--http-port', `${port}`, '--udp-port', '-1'],
  });
  bench.create(podOf('no-udp', { a: server(8090), b: server(9090) }));
  bench.ready('no-udp');
  expect(bench.logs('no-udp', '--all-containers')).toBe(
    'Started HTTP server on port 8090\nStarted HTTP server on port 9090\n',
  );
});

it('the Service of an evicted pod refuses connections', () => {
  const command = ['sh', '-c', 'sleep 5; dd if=/dev/urandom of=file bs=1M count=10; sleep 10000'];
  const { name } = start(
    { command, resources: { limits: { 'ephemeral-storage': '5Mi' } } },
    { terminationGracePeriodSeconds: 0 },
  );
  laptop.sh(
    `kubectl expose pod ${name} --port=80 --overrides='{"spec":{"publishNotReadyAddresses":true}}'`,
  );
  bench.until(() => bench.value(`pod ${name}`, '.status.reason'), 'Evicted');
  expect(start().run(`sleep 2; /agnhost connect --timeout=3s ${name}:80`)).toContain('REFUSED');
});

it('traffic policy Local drops packets on nodes without a pod, also while the pod terminates', () => {
  const { name } = start(
    { args: ['netexec', '--http-port=80', '--delay-shutdown=100'] },
    { terminationGracePeriodSeconds: 100 },
  );
  const policies = { internalTrafficPolicy: 'Local', externalTrafficPolicy: 'Local' };
  const spec = {
    ...policies,
    type: 'NodePort',
    clusterIP: '10.96.0.77',
    selector: { name },
    ports: [{ port: 80, nodePort: 30_077 }],
  };
  bench.create({ apiVersion: 'v1', kind: 'Service', metadata: { name }, spec });

  const calls = [
    'curl w1-k8s:30077',
    'curl w2-k8s:30077',
    'ssh w2-k8s curl w2-k8s:30077',
    'ssh w1-k8s curl 10.96.0.77',
    'ssh w2-k8s curl 10.96.0.77',
  ];

  for (const change of ['true', `kubectl delete pod ${name} --wait=false`]) {
    laptop.sh(`${change}; sleep 2`);
    expect(calls.map((call) => Number(laptop.ask(`${call} -sm1 -o /dev/null; echo $?`)))).toEqual([
      0, 28, 0, 0, 28,
    ]);
  }
});

it("kubectl in a pod uses the pod's account, and a policy sees its node", () => {
  const header = 'apiVersion: admissionregistration.k8s.io/v1\nmetadata: {name: own-node}';
  laptop.apply(`${header}
kind: ValidatingAdmissionPolicy
spec:
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]}
  matchConditions: [{name: pods, expression: "request.userInfo.username == 'system:serviceaccount:default:default'"}]
  variables:
  - {name: node, expression: "request.userInfo.extra[?'authentication.kubernetes.io/node-name'][0].orValue('')"}
  - {name: target, expression: "(request.operation == 'DELETE' ? oldObject : object).?metadata.name.orValue('')"}
  validations:
  - {expression: "variables.node != ''", message: no node}
  - {expression: "variables.node == variables.target", messageExpression: "variables.node + ' may not change ' + variables.target"}
---
${header}
kind: ValidatingAdmissionPolicyBinding
spec: {policyName: own-node, validationActions: [Deny]}`);
  laptop.sh(
    'kubectl create rolebinding edit --clusterrole=edit --serviceaccount=default:default; kubectl create cm other',
  );

  const { run } = start({ image: 'bitnami/kubectl', command: ['sleep', '1000'] });
  expect(run('kubectl create cm w1-k8s')).toBe('configmap/w1-k8s created\n');
  expect(run('kubectl auth whoami')).toMatch(/node-name +\[w1-k8s\]/);
  for (const line of [
    'create cm new',
    'label cm other a=b',
    'delete cm other',
    'delete --raw /api/v1/namespaces/default/configmaps',
  ])
    expect(run(`kubectl ${line}`), line).toContain('w1-k8s may not change');
  const asAccount = `kubectl --token=${laptop.sh('kubectl create token default').trim()}`;
  expect(run(`${asAccount} delete cm other`)).toContain('no node');

  // The official test creates an object that it previously read, so the object has a
  // resourceVersion.
  const body = JSON.stringify(bench.get('cm other'));
  expect(
    run(`echo '${body}' | ${asAccount} create --raw /api/v1/namespaces/default/configmaps -f -`),
  ).toContain('no node');
});

it('OpenAPI v3 has no empty list or map that Go would drop in a round trip', () => {
  for (const path of Object.keys((bench.ok('GET', '/openapi/v3') as Json)['paths'] as Json)) {
    const text = JSON.stringify(bench.ok('GET', `/openapi/v3/${path}`));
    expect(text.match(/"\w+":\[\]|"(properties|content|schemas)":\{\}/g), path).toBeNull();
  }
});

it('Services: from ExternalName to a NodePort with two named ports', () => {
  laptop.sh('kubectl create service externalname multi --external-name=example.com');

  const ports = ['a', 'b'].map((name, at) => ({
    name,
    targetPort: name,
    port: 80 + at,
    nodePort: 30_090 + at,
  }));
  const spec = { type: 'NodePort', externalName: null, selector: { app: 'multi' }, ports };
  bench.done('PATCH', '/api/v1/namespaces/default/services/multi', { spec }, 'merge');

  const pods = ports.map(
    ({ name }, at) =>
      start({
        args: ['netexec', `--http-port=${100 + at}`],
        ports: [{ name, containerPort: 100 + at }],
      }).name,
  );
  laptop.sh(`kubectl label pods ${pods.join(' ')} app=multi; sleep 2`);

  const { run } = start();
  expect(ports.map(({ port }) => run(`curl multi:${port}/hostname`))).toEqual(pods);
  expect(ports.map(({ nodePort }) => laptop.sh(`curl w2-k8s:${nodePort}/hostname`))).toEqual(pods);
  expect(run('echo hostName | nc -v -t -w 2 multi 80')).toContain('400 Bad Request');
});

it("kubectl in a pod uses the pod's account and namespace, unless a flag or a kubeconfig overrides them", () => {
  laptop.sh('kubectl create serviceaccount viewer');

  const { name, run } = start(
    { image: 'bitnami/kubectl', command: ['sleep', '9999'], args: [] },
    { serviceAccountName: 'viewer' },
  );
  expect(run('kubectl get pods')).toContain(
    'User "system:serviceaccount:default:viewer" cannot list',
  );
  laptop.sh(
    'kubectl create clusterrolebinding pods-view --clusterrole=view --serviceaccount=default:viewer',
  );
  expect(run('kubectl get pods -v=6')).toMatch(
    new RegExp(`in-cluster namespace\n.*in-cluster configuration[^]*${name} +1/1`),
  );
  expect(run('kubectl get pods --token=invalid -v=7')).toMatch(
    /in-cluster configuration[^]*"Response" status="401 Unauthorized"/,
  );
  expect(run('kubectl get pods --server=invalid -v=6')).toMatch(
    /url="http:\/\/invalid\/api[^]*Unable to connect to the server/,
  );
  expect(run('kubectl get pods -n other -v=6')).not.toContain('in-cluster namespace');
  expect(run('kubectl get --raw /api -s https://kubernetes --insecure-skip-tls-verify')).toContain(
    'system:anonymous',
  );
  expect(
    run('touch /tmp/empty; KUBECONFIG=/tmp/empty POD_NAMESPACE=kube-system kubectl get pods'),
  ).toContain('coredns');
});

it('of copied binaries only kubectl runs', () => {
  const { run } = start();
  const runBinary = (main: string): string =>
    run(`printf '\\177ELF path\\t${main}\\n' > /tmp/copied; /tmp/copied version --client`);
  expect(runBinary('k8s.io/kubernetes/cmd/kubectl')).toContain('Client Version');
  expect(runBinary('example.com/tool')).toContain('Exec format error');
});

it("sysctl takes slashes, and a shell's trace ignores the command's redirections", () => {
  const { run } = start(
    {},
    { securityContext: { sysctls: [{ name: 'kernel/shm_rmid_forced', value: '1' }] } },
  );
  expect(run('set -x; sysctl kernel/shm_rmid_forced 2>/dev/null')).toBe(
    '+ sysctl kernel/shm_rmid_forced\nkernel.shm_rmid_forced = 1\n',
  );
});
