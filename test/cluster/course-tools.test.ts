// Tests the small tools that third-party courses use alongside Kubernetes, each with a minimal
// exercise.
import { describe, expect, it } from 'vitest';
import { applyAction, validateAction } from '#actions/actions.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { run, sh as shOn } from '../testing/commands.ts';
import { laptopOf } from '../testing/laptop.ts';

const { world, sh, ask, pass, apply, until } = laptopOf(
  createCluster('default', { seed: 1, nodes: 2 }).world,
);
pass(30);

function startPod(name: string, node: string, volume: string): void {
  const container =
    '{name: c, image: busybox, command: [sleep, 1d], volumeMounts: [{name: v, mountPath: /data/demo}]}';
  const spec = `{nodeName: ${node}, terminationGracePeriodSeconds: 0, containers: [${container}], volumes: [{name: v, ${volume}}]}`;
  apply(`{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: ${spec}}`);
}

const inPod = (name: string, line: string): string =>
  sh(
    `kubectl wait --for=condition=Ready pod/${name} >/dev/null; kubectl exec ${name} -- sh -c '${line}'`,
  );

it('an empty volume and its parents are folders, and a node has /mnt', () => {
  startPod('folders', 'w1-k8s', 'hostPath: {path: /srv/made/here, type: DirectoryOrCreate}');
  expect(inPod('folders', 'ls /data; cd /data && find . -type d')).toBe('demo\n.\n./demo\n');
  expect(
    shOn(world, 'w1-k8s', 'mkdir /mnt/data; ls /mnt; ls /srv/made; rm -r /srv/made; ls /srv'),
  ).toBe('data\nhere\n');
});

it('the lines that prepare a node work, and what they cannot do fails', () => {
  const lines = `swapoff -a && modprobe overlay && modprobe br_netfilter && lsmod | grep br_ && source <(kubectl completion bash) &&
    complete -o default -F __start_kubectl k && echo overlay > /etc/modules-load.d/k8s.conf && echo 'vm.swappiness = 0' > /etc/sysctl.d/k8s.conf &&
    sysctl --system >/dev/null && sysctl -n vm.swappiness && cat <(echo a) <(echo b)`;
  expect(shOn(world, 'w1-k8s', lines)).toBe('br_netfilter\n0\na\nb\n');
  expect(run(world, 'w1-k8s', 'modprobe', ['zfs'])).toMatchObject({
    code: 1,
    text: expect.stringContaining('does not simulate the module zfs'),
  });
});

it.each([
  ['sudo A=1 B=2 sh -c "echo \\$A\\$B"; sudo -i; sudo su -', /^12\n$/],
  [
    'echo x >tool; sudo install -o root -m 0700 tool /usr/local/bin; install -d /etc/k; stat -c %a /usr/local/bin/tool /etc/k',
    /^700\n755\n$/,
  ],
  ['service kubelet status; whereis kubelet', /active \(running\)[^]*kubelet: \/usr\/bin\/kubelet/],
  [
    'apt update; apt install -y apt-transport-https curl; apt show kubectl -a',
    /Version: 1\.36[^]*Version: 1\.35/,
  ],
  [
    'mkdir -p t/a; touch t/a/b t/c; tree t; find t/ -name c',
    /^t\n├── a\n│   └── b\n└── c\n\n2 directories, 2 files\nt\/c\n$/,
  ],
  [
    'crictl inspect $(crictl ps -q --name kube-proxy); ip a show type bridge',
    /"runtimeType": "io\.containerd/,
  ],
  ['crictl inspect --name kube-proxy | jq .status.metadata.name', /^"kube-proxy"\n$/],
  [
    'id=$(crictl ps -q --name kube-proxy); crictl rm $id; crictl rm -f $id && ! crictl inspect $id',
    /stop it first[^]*could not find/,
  ],
  [
    'ip route show default; ip netns add a; true',
    /^default via \S+ dev eth0\nip: Terrarium does not simulate this use of ip netns add/,
  ],
  ['for i in $(seq 50); do shuf -i 7-9 -n1; done | sort -u', /^7\n8\n9\n$/],
  ['wget -o log nowhere; cat log', /^wget: bad address/],
  [
    'sudo -u other id; yq; apt install docker.io; true',
    /simulate the option -u[^]*simulate yq[^]*simulate the package docker\.io/,
  ],
])('a node answers `%s`', (line, answer) => {
  expect(shOn(world, 'w1-k8s', line)).toMatch(answer);
});

it('docker exec enters a node, as the courses for kind do', () => {
  expect(
    sh(
      `docker exec w1-k8s sh -c 'echo "$HOSTNAME  a"'; echo hostname | docker exec -it w2-k8s bash`,
    ),
  ).toMatch(/^w1-k8s {2}a\n[^]*w2-k8s\n/);
  expect(ask('docker exec web ls')).toContain('Terrarium does not simulate the container "web".');
});

it('a sidecar follows the access log of nginx in a volume, and expose takes a selector', () => {
  const mounts = 'volumeMounts: [{name: v, mountPath: /var/log/nginx}]';
  const sidecar = `{name: tail, image: busybox, command: [tail, -f, /var/log/nginx/access.log], ${mounts}}`;
  const spec = `{nodeName: w1-k8s, containers: [{name: web, image: nginx, ${mounts}}, ${sidecar}], volumes: [{name: v, emptyDir: {}}]}`;
  apply(
    `{apiVersion: v1, kind: Pod, metadata: {name: logged, labels: {a: b, c: d}}, spec: ${spec}}`,
  );
  expect(
    sh('kubectl expose pod logged --port=80 --selector=a=b -o jsonpath={.spec.selector}'),
  ).toBe('{"a":"b"}');
  inPod('logged', 'curl -s localhost/seen');
  until('kubectl logs logged -c tail', /"GET \/seen HTTP\/1\.1" 404/);
  expect(sh('kubectl logs logged -c web')).not.toContain('GET');
});

it('kubectl says that its longest log lacks the bodies', () => {
  expect(
    ask('kubectl get nodes -v=8').match(/does not simulate the headers and bodies/g),
  ).toHaveLength(1);
});

describe('NFS', () => {
  const volume = 'nfs: {server: 192.168.1.10, path: /x}';
  const onServer = (line: string): string => shOn(world, 'm-k8s', line);

  it('refuses until the server runs and exports the folder', () => {
    startPod('a', 'w1-k8s', volume);
    until('kubectl describe pod a', /mount\.nfs: Connection refused/, 10);
    onServer('apt-get install -y nfs-kernel-server; mkdir /x; systemctl enable --now nfs-server');
    until(
      'kubectl describe pod a',
      /access denied by server while mounting 192\.168\.1\.10:\/x/,
      20,
    );
    expect(
      onServer(
        "echo '/x 192.168.1.0/24(rw,sync,no_root_squash)' >> /etc/exports; exportfs -ra; exportfs",
      ),
    ).toBe('/x\t192.168.1.0/24\n');
  });

  it('shows one file to pods on two nodes, and keeps it when they go', () => {
    startPod('b', 'w2-k8s', volume);
    inPod('a', 'echo one > /data/demo/f; touch /data/demo/gone');
    expect(inPod('b', 'cat /data/demo/f; echo two >> /data/demo/f; rm /data/demo/gone')).toBe(
      'one\n',
    );
    expect(inPod('a', 'cat /data/demo/*; ls /data/demo')).toBe('one\ntwo\nf\n');
    sh('kubectl delete pod b');
    expect(onServer('cat /x/f')).toBe('one\ntwo\n');
  });

  it('catches up in both directions after the server was away', () => {
    onServer('systemctl stop nfs-server; echo server > /x/s');
    inPod('a', 'echo client > /data/demo/c');
    onServer('systemctl start nfs-server');
    pass(10);
    expect([onServer('cat /x/c'), inPod('a', 'cat /data/demo/s')]).toEqual([
      'client\n',
      'server\n',
    ]);
  });
});

it('minikube answers for this cluster', () => {
  sh(
    'minikube start; kubectl create deployment web --image=nginx; kubectl create service nodeport web --tcp=80 --node-port=30080',
  );
  sh(
    'minikube addons enable ingress; minikube start --nodes 2 --addons=metrics-server 2>&1; kubectl create ingress web --rule="web.example/*=web:80"',
  );
  until('curl -s http://$(minikube ip):30080', /Welcome to nginx/);
  until('curl -s -H "Host: web.example" $(minikube ip)', /Welcome to nginx/);
  until('kubectl get ingress web', /web\.example +192\.168\.1\.10/);
  until('kubectl top nodes', /w1-k8s +\d+m/);
  expect(
    sh(
      'minikube service web --url; minikube ssh -- hostname; minikube kubectl -- get deployment -o name',
    ),
  ).toBe('http://192.168.1.10:30080\nm-k8s\ndeployment.apps/web\n');
  expect(
    sh('kubectl config current-context; openssl x509 -noout -subject -in ~/.minikube/ca.crt'),
  ).toMatch(/^minikube\n.*kubernetes/);
  expect(sh('minikube service list -n default')).toMatch(
    /kubernetes +No node port\n(.*\n)*default +web +http:\/\/192\.168\.1\.10:30080\n/,
  );
  expect(sh('minikube status')).toContain('kubelet: Running');
  expect(sh('minikube addons disable metrics-server; minikube addons list')).toMatch(
    /ingress +enabled\nmetallb +disabled\nmetrics-server +disabled/,
  );
  expect(ask('minikube dashboard')).toContain('Terrarium does not simulate minikube dashboard.');
});

describe('openssl', () => {
  const whoAmI = (certificate: string): string =>
    sh(`kubectl config set-credentials kim --client-key=$PWD/kim.key --client-certificate=$PWD/${certificate} --embed-certs >/dev/null
      kubectl --user kim auth whoami`);

  it('makes a user through a CertificateSigningRequest', () => {
    sh(
      'openssl genrsa -out kim.key 2048; openssl req -new -key kim.key -subj /CN=kim/O=dev -out kim.csr',
    );
    expect(sh('openssl req -in kim.csr -noout -text')).toContain('Subject: O=dev, CN=kim');

    const spec = `{request: ${sh('base64 -w 0 kim.csr').trim()}, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}`;
    apply(
      `{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: kim}, spec: ${spec}}`,
    );
    sh(
      'kubectl certificate approve kim; sleep 1; kubectl get csr kim -o jsonpath={.status.certificate} | base64 -d > kim.crt',
    );
    expect(whoAmI('kim.crt')).toMatch(/Username +kim\nGroups +\[dev system:authenticated\]/);
  });

  it("signs a request with the cluster's authority, and reads the API server's certificate", () => {
    sh('for f in ca.crt ca.key apiserver.crt; do scp m-k8s:/etc/kubernetes/pki/$f .; done');
    sh(
      'openssl x509 -req -in kim.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 1 -out own.crt',
    );
    expect(whoAmI('own.crt')).toMatch(/Username +kim/);
    expect(sh('openssl x509 -in apiserver.crt -text -noout')).toMatch(
      /Issuer: CN=kubernetes\n[^]*Not After : \w+ +\d+ [^]*DNS:kubernetes\.default,/,
    );
  });
});

it('podman builds and pushes to a registry with a port, and says that it runs nothing', () => {
  sh(
    'mkdir app; cd app; echo FROM nginx > Dockerfile; podman build -t a .; podman tag a 192.168.1.10:5000/a; podman push 192.168.1.10:5000/a',
  );
  sh('kubectl run own --image=192.168.1.10:5000/a; kubectl wait --for=condition=Ready pod/own');
  expect(sh('podman save -o a.tar a; tar xf a.tar; cat manifest.json')).toContain(
    '"RepoTags":["a"]',
  );
  expect(sh('docker image rm a; docker images')).toMatch(/^Untagged: a\n(?![^]*\na )/);
  expect(ask('docker run a')).toContain('Terrarium does not simulate docker run.');
});

it('an added worker becomes a node that runs pods and has a name, and visitors enter by it', () => {
  const entrances: unknown[] = [];
  world.onTrace(({ data }) => data.type === 'traffic.edge' && entrances.push(data));
  applyAction(world, { do: 'traffic', name: 'visitors', target: 'web.default', ratePerSecond: 1 });
  applyAction(world, { do: 'add-worker' });
  until('kubectl get node w3-k8s', / Ready /);
  startPod('new', 'w3-k8s', 'emptyDir: {}');
  expect(inPod('new', 'wget -qO- web')).toContain('Welcome to nginx');
  expect(entrances).toContainEqual(
    expect.objectContaining({ node: '192.168.1.103', healthy: true }),
  );
  expect(sh('ssh w3-k8s hostname')).toBe('w3-k8s\n');
  expect(validateAction(createCluster('gke', { seed: 1 }).world, { do: 'add-worker' })?.key).toBe(
    'no-spare',
  );
});

it('the preset `upgrade` is one release behind', () => {
  const old = laptopOf(createCluster('upgrade', { seed: 1, nodes: 1 }).world);
  old.pass(30);
  expect(old.sh('kubectl get nodes')).toMatch(
    /m-k8s +Ready .* v1\.35\.0\nw1-k8s +Ready .* v1\.35\.0\n/,
  );

  const onMaster = (line: string): string => shOn(old.world, 'm-k8s', line);
  onMaster("apt-mark unhold kubeadm; apt-get update; apt-get install -y kubeadm='1.36.2-*'");
  expect(onMaster('kubeadm upgrade plan')).toContain('kubeadm upgrade apply v1.36.2');
  expect(onMaster('kubeadm upgrade apply v1.36.2 -y; kubectl version')).toContain(
    'Server Version: v1.36.2',
  );
});

describe('the tasks of kubernetes.io', () => {
  it('an extended resource leaves allocatable when it leaves capacity', () => {
    const allocatableAfter = (value: string) => {
      sh(
        `kubectl patch node w1-k8s --subresource=status -p '{"status":{"capacity":{"a.test/b":${value}}}}'`,
      );
      pass(15);
      return sh('kubectl get node w1-k8s -o jsonpath={.status.allocatable}');
    };

    expect(allocatableAfter('"4"')).toContain('"a.test/b":"4"');
    expect(allocatableAfter('null')).not.toContain('a.test/b');
  });

  it('the downward API sorts labels', () => {
    apply(`{apiVersion: v1, kind: Pod, metadata: {name: sorted, labels: {z: b, a: c}}, spec: {
      containers: [{name: c, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}],
      volumes: [{name: v, downwardAPI: {items: [{path: l, fieldRef: {fieldPath: metadata.labels}}]}}]}}`);
    expect(inPod('sorted', 'cat /v/l')).toMatch(/^a="c"\n[^]*z="b"$/);
  });

  it.each([
    ['mkdir -p /tmp/r/b; cd /tmp; touch r/a r/b/c; ls -R r', 'r:\na\nb\n\nr/b:\nc\n'],
    [`echo 'a$B^c' | sed 's/$B^/-/; s/^a/A/; s/[^A-]$/C/'`, 'A-C\n'],
    ['minikube start --memory 4096 --cpus=2 >/dev/null 2>&1; echo $?', '0\n'],
  ])('%s', (line, output) => expect(sh(line)).toBe(output));
});
