// Tests the components' flags, configuration files and unit files. Each one either works, is
// rejected as it is upstream, or is reported as having no effect.
import { beforeAll, describe, expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import type { World } from '#kernel/world.ts';
import { run, sh, words } from '../testing/commands.ts';

const node = 'minikube';
const manifest = (component: string): string => `/etc/kubernetes/manifests/${component}.yaml`;
let world: World;

const onNode = (script: string): string => run(world, node, 'bash', ['-c', script], 900_000).text;
const onLaptop = (script: string): string =>
  run(world, 'laptop', 'bash', ['-c', script], 900_000).text;
const write = (path: string, text: string): string =>
  sh(world, node, `mkdir -p $(dirname ${path}); cat > ${path} <<'END'\n${text}\nEND`);

/** Restarts a static pod with its original manifest and these flags. */
function restartWith(component: string, ...flags: string[]): void {
  const original = sh(world, node, `cat /root/${component}.yaml`);
  write(
    manifest(component),
    original.replace(/^( +- )--(leader-elect|tls-private-key-file)=.*$/m, (line, indent: string) =>
      [line, ...flags].join(`\n${indent}`),
    ),
  );
  sh(world, node, 'sleep 45');
}

beforeAll(() => {
  world = createCluster('single', { seed: 1 }).world;
  world.run(60_000);
  sh(world, node, 'cp /etc/kubernetes/manifests/*.yaml /root/');
});

it("kubeadm's own settings are all simulated", () => {
  const logs = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map(
    (name) => `kubectl -n kube-system logs ${name}-${node}`,
  );
  expect(
    sh(
      world,
      'laptop',
      `${logs.join(' && ')} && kubectl -n kube-system logs ds/kube-proxy && kubectl get events -A`,
    ),
  ).not.toContain('Terrarium');
  expect(onNode('journalctl -u kubelet')).not.toContain('Terrarium');
});

const required =
  '--etcd-servers=x --service-account-issuer=x --service-account-key-file=/etc/hosts --service-account-signing-key-file=/etc/hosts';

it.each([
  ['kube-apiserver --no-such-flag=1', 'Error: unknown flag: --no-such-flag\n'],
  [
    'kube-apiserver --event-ttl=5',
    'invalid argument "5" for "--event-ttl" flag: time: missing unit in duration "5"',
  ],
  ['kube-apiserver --profiling false', 'does not take any arguments, got ["false"]'],
  ['kube-apiserver --secure-port', 'flag needs an argument: --secure-port'],
  ['kube-apiserver --feature-gates=NoSuchGate=true', 'unrecognized feature gate: NoSuchGate'],
  ['kube-apiserver --feature-gates=SidecarContainers=false', 'feature is locked to true'],
  ['kube-apiserver --authentication-config=/no', 'open /no: no such file or directory'],
  [
    'kube-apiserver',
    '[--etcd-servers must be specified, service-account-issuer is a required flag',
  ],
  [
    `kube-apiserver ${required} --enable-admission-plugins=NodeRestrictionn`,
    'plugin \\"NodeRestrictionn\\" is unknown',
  ],
  [`kube-apiserver ${required} --authorization-mode=Node,RBACC`, 'is not a valid mode'],
  [
    `kube-apiserver ${required} --encryption-provider-config=/no`,
    'error reading encryption provider configuration file',
  ],
  [
    'kube-controller-manager --pod-eviction-timeout=30s',
    'Error: unknown flag: --pod-eviction-timeout\n',
  ],
  [
    'kube-controller-manager --controllers=*,-podgc,foo',
    '\\"foo\\" is not in the list of known controllers',
  ],
  ['kube-scheduler --kubeconfig=/no', 'stat /no: no such file or directory'],
  ['kube-proxy -x', "unknown shorthand flag: 'x' in -x"],
  [
    'kubelet --pod-infra-container-image=pause',
    'failed to parse kubelet flag: unknown flag: --pod-infra-container-image',
  ],
  ['kubelet --node-ip=192.0.2.1,192.0.2.2', 'must contain either a single IP or a dual-stack pair'],
  ['kube-controller-manager', 'unable to load in-cluster configuration'],
  ['containerd config dump', 'Terrarium does not simulate containerd config dump.'],
  ['kubelet --max-pods=-1', 'maxPods (--max-pods) -1 must not be a negative number'],
  [
    'kube-scheduler --kubeconfig=/etc/kubernetes/scheduler.conf --secure-port=0 --leader-elect-lease-duration=5s',
    'greater than renewDeadline',
  ],
  [
    'kubelet --node-labels=node-role.kubernetes.io/worker=',
    'labels specified with --node-labels: [node-role.kubernetes.io/worker]',
  ],
])('%s exits', (line, expected) => {
  const [program = '', ...args] = words(line);
  expect(run(world, node, program, args)).toMatchObject({
    code: 1,
    text: expect.stringContaining(expected),
  });
});

describe('the API server', () => {
  it('logs and records what has no effect, and runs the plugins that are turned on', () => {
    const plugins =
      'AlwaysPullImages,NamespaceAutoProvision,PodNodeSelector,DenyServiceExternalIPs,AlwaysDeny';
    restartWith(
      'kube-apiserver',
      '--profiling=false',
      '--tls-min-version=VersionTLS13',
      '--feature-gates=WatchList=true,PodsAPI=true',
      `--enable-admission-plugins=${plugins}`,
    );

    const notice =
      'Terrarium does not simulate these settings of kube-apiserver: --tls-min-version, the feature gate PodsAPI=true, the admission plugin AlwaysDeny.';
    expect(onLaptop('kubectl get events --field-selector reason=NotSimulated')).toContain(notice);
    expect(onLaptop(`kubectl -n kube-system logs kube-apiserver-${node}`)).toContain(notice);
    sh(
      world,
      'laptop',
      'kubectl -n blue create configmap a && kubectl annotate ns blue scheduler.alpha.kubernetes.io/node-selector=env=dev && sleep 1',
    );
    expect(
      onLaptop(
        "kubectl -n blue run p --image=nginx:1.27 --dry-run=server -o jsonpath='{.spec.nodeSelector} {..imagePullPolicy}'",
      ),
    ).toBe('{"env":"dev"} Always');
    expect(
      onLaptop('kubectl -n kube-system expose deploy coredns --port 53 --external-ip 192.0.2.1'),
    ).toContain('Use of external IPs is denied');
  });

  it('keeps to the stored ServiceCIDR, and passes on why a kubelet and it do not trust each other', () => {
    const logs = `kubectl -n kube-system logs etcd-${node}`;
    restartWith(
      'kube-apiserver',
      '--service-cluster-ip-range=10.52.0.0/16',
      '--kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt',
    );
    expect(
      onLaptop('kubectl create service clusterip old --tcp 80 -o jsonpath={.spec.clusterIP}'),
    ).toMatch(/^10\.(9[6-9]|1[01]\d)\./);
    expect(onLaptop(logs)).toContain("because it doesn't contain any IP SANs");
    onNode(`sed -i /--kubelet-c/d ${manifest('kube-apiserver')}; sleep 45`);
    expect(onLaptop(logs)).toContain(
      'You must be logged in to the server (the server has asked for the client to provide credentials',
    );
  });

  it('encrypts Secrets at rest, and cannot read them without their key', () => {
    const path = '/etc/kubernetes/pki/enc.yaml';
    const stored = (name: string): string =>
      onNode(
        `d=/etc/kubernetes/pki/etcd; etcdctl --cacert $d/ca.crt --cert $d/server.crt --key $d/server.key get /registry/secrets/default/${name} --print-value-only`,
      );
    sh(world, 'laptop', 'kubectl create secret generic old --from-literal a=b');
    write(
      path,
      `apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources: [{resources: [secrets], providers: [{aescbc: {keys: [{name: k1, secret: ${'QUJD'.repeat(8)}}]}}, {identity: {}}]}]`,
    );
    restartWith('kube-apiserver', `--encryption-provider-config=${path}`);
    expect(
      onLaptop(
        'kubectl create secret generic new --from-literal a=b; kubectl get secret new -o jsonpath={.data.a}',
      ),
    ).toMatch(/Yg==$/);
    expect(stored('new')).toMatch(/^k8s:enc:aescbc:v1:k1:[\w+/=]+\n$/);
    expect(stored('old')).toContain('Yg==');
    sh(world, 'laptop', 'kubectl get secrets -o json | kubectl replace -f -');
    expect(stored('old')).toMatch(/^k8s:enc:/);
    restartWith('kube-apiserver');
    expect(onLaptop('kubectl get secrets')).toContain(
      'identity transformer tried to read encrypted data',
    );
    restartWith('kube-apiserver', `--encryption-provider-config=${path}`);
    expect(onLaptop('kubectl get secrets -o name')).toBe('secret/new\nsecret/old\n');
  });
});

it('a second scheduler places the pods of its profiles', () => {
  const config = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
leaderElection: {leaderElect: false}
profiles: [{schedulerName: one}, {schedulerName: two, plugins: {score: {disabled: [{name: "*"}]}}}]`;
  const spec = {
    containers: [
      {
        name: 'c',
        image: 'registry.k8s.io/kube-scheduler:v1.36.2',
        command: ['/usr/local/bin/kube-scheduler', '--config=/c/config'],
        volumeMounts: [{ name: 'c', mountPath: '/c' }],
      },
    ],
    volumes: [{ name: 'c', configMap: { name: 'second' } }],
  };
  sh(
    world,
    'laptop',
    `set -e; sleep 120; kubectl create configmap second --from-literal config='${config}'
    kubectl create clusterrolebinding second --clusterrole cluster-admin --serviceaccount default:default
    kubectl run second --image x --overrides '${JSON.stringify({ spec })}'
    kubectl run placed --image nginx:1.27 --overrides '{"spec":{"schedulerName":"two"}}'
    kubectl wait --for condition=Ready pod/placed --timeout 120s`,
  );
  expect(onLaptop('kubectl describe pod placed')).toMatch(
    /Scheduled +\S+ +two +Successfully assigned/,
  );
  expect(onLaptop('kubectl logs second')).toContain(
    'these settings of kube-scheduler: profiles[1].plugins.',
  );
});

it('the controller manager exits if the nodes lie outside its pod network', () => {
  restartWith('kube-controller-manager', '--cluster-cidr=10.77.0.0/16');
  expect(
    onLaptop(`kubectl -n kube-system logs kube-controller-manager-${node} --previous`),
  ).toContain('is out the range of cluster cidr 10.77.0.0/16');
  restartWith('kube-controller-manager');
});

it('the controller manager issues no certificate without its signing flags', () => {
  const spec =
    'request: $(base64 -w0 a.csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]';
  onNode(`sed -i /--cluster-signing/d ${manifest('kube-controller-manager')}`);
  sh(
    world,
    'laptop',
    `set -e; openssl genrsa -out a.key 2048; openssl req -new -key a.key -subj /CN=a -out a.csr; sleep 45
    echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: a}, spec: {${spec}}}" | kubectl create -f -`,
  );
  expect(onLaptop('kubectl certificate approve a; sleep 20; kubectl get csr a')).toMatch(
    /Approved\n$/,
  );
  restartWith('kube-controller-manager');
  expect(onLaptop('kubectl get csr a')).toContain('Approved,Issued');
});

it('containerd can lose its CRI, and names the settings that have no effect', () => {
  const restartAfter = (edit: string): string =>
    onNode(`containerd config default | sed '${edit}' > /etc/containerd/config.toml; systemctl restart containerd; sleep 5
      journalctl -u containerd -n 1; crictl ps`);
  expect(restartAfter('s/\\[\\]/["cri"]/')).toMatch(
    /settings of containerd: SystemdCgroup\.[^]*unknown service runtime.v1.RuntimeService/,
  );
  expect(onLaptop('sleep 40; kubectl get nodes')).toContain('NotReady');
  expect(restartAfter('s/SystemdCgroup = false/SystemdCgroup = true/')).toMatch(
    /Started containerd.service.\nCONTAINER/,
  );
});

describe('the kubelet', () => {
  const restart = 'systemctl restart kubelet; sleep 5; journalctl -u kubelet -n 300';
  const dropIn = '/etc/systemd/system/kubelet.service.d/20-mine.conf';

  it('runs what its unit files say, once they are reloaded', () => {
    expect(onNode('systemctl cat kubelet')).toMatch(
      /^# \/usr\/lib\/systemd\/system\/kubelet.service\n[^]*10-kubeadm.conf\n/,
    );
    write(dropIn, '[Service]\nExecStart=/no/such\nLimitNOFILE=5');
    expect(onNode('systemctl restart kubelet; sleep 3; systemctl is-active kubelet')).toMatch(
      /^Warning: .* changed on disk.*\nactive\n$/,
    );
    expect(onNode('systemctl daemon-reload; systemctl restart kubelet')).toMatch(
      /does not simulate .*: LimitNOFILE[^]*has a bad unit file setting/,
    );
    write(dropIn, '[Service]\nExecStart=\nExecStart=/no/such');
    expect(onNode(`systemctl daemon-reload; ${restart}`)).toMatch(
      /Failed at step EXEC spawning \/no\/such.*\n.*status=203\/EXEC\n$/,
    );
    expect(onLaptop('sleep 60; kubectl get nodes')).toContain('NotReady');
    onNode(
      `rm ${dropIn}; echo KUBELET_EXTRA_ARGS=--max-pods=42 > /etc/default/kubelet; systemctl daemon-reload; ${restart}`,
    );
    expect(onLaptop(`sleep 20; kubectl get node ${node} -o jsonpath={.status.capacity.pods}`)).toBe(
      '42',
    );
  });

  it('checks its configuration file', () => {
    const withLine = (line: string): string =>
      onNode(`(cat /root/config.yaml; echo '${line}') > /var/lib/kubelet/config.yaml; ${restart}`);
    onNode('cp /var/lib/kubelet/config.yaml /root/');
    expect(withLine('authentication: {x509: {clientCAFile: /no}}')).toContain(
      'unable to load client CA file /no',
    );
    expect(withLine('maxPods: many')).toContain(
      'cannot unmarshal string into Go struct field KubeletConfiguration.maxPods of type int32',
    );
    expect(withLine('maxPod: 5')).toMatch(/lenient decoding.*unknown field \\"maxPod\\"/);
    expect(onNode("ss -ant46 'sport = :10250'")).toMatch(/^Netid.*\n(.*:10250 .*\n)+$/);
    expect(withLine('cpuManagerPolicy: static')).toContain(
      'these settings of kubelet: cpuManagerPolicy.',
    );
    expect(onLaptop(`kubectl describe node ${node}`)).toMatch(/NotSimulated.*cpuManagerPolicy/);
  });

  it('says why it does not run a manifest', () => {
    const withManifest = (text: string): string =>
      onNode(
        `echo '${text}' > ${manifest('mine')}; sleep 1; journalctl -u kubelet -n 5; rm ${manifest('mine')}`,
      );
    const pod = (container: string): string =>
      `{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a, ${container}}]}}`;
    expect(withManifest('a: [')).toContain("mine.yaml: couldn't parse as pod(yaml: ");
    expect(withManifest(pod('command: sleep'))).toContain('cannot unmarshal string');
    expect(withManifest(pod('volumeMounts: [{name: v, mountPath: /v}]'))).toContain(
      'invalid pod: [spec.containers[0].volumeMounts[0].name: Not found',
    );
  });

  it('stays down after a boot if it is disabled', () => {
    expect(run(world, node, 'systemctl', words('enable --now nosuch')).code).toBe(1);
    onNode('systemctl disable kubelet; sync');
    world.machine(node).powerOff();
    world.machine(node).powerOn();
    expect(
      onNode(
        'sleep 11; systemctl is-active kubelet; systemctl enable --now kubelet; systemctl is-active kubelet',
      ),
    ).toMatch(/^inactive\nCreated symlink.*\nactive\n$/);
  });
});
