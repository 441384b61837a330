// Tests common commands and their output. The expected output comes from coreutils 9, util-linux,
// GnuPG 2 and Kubernetes' own server.
import { expect, it } from 'vitest';
import { completeOn } from '#cluster/completion.ts';
import { createCluster } from '#cluster/create-cluster.ts';
import { laptopOf } from '../testing/laptop.ts';

const { world, sh, ask, pass, apply, until } = laptopOf(
  createCluster('default', { seed: 1, nodes: 1 }).world,
);
pass(30);

/** Starts kubectl in a terminal that stays open. */
function attend(line: string) {
  const screen = { text: '' };
  const keys = world.mailbox<string>();
  const process = world.spawn('laptop', {
    program: 'kubectl',
    args: line.split(' '),
    privileged: true,
    input: keys,
    onOutput: (_, text) => (screen.text += text),
  });
  pass(30);
  return { screen, process, keys };
}

it('runs the words after -- in an unknown image', () => {
  sh(
    'kubectl run web --image=nginx --port=80 --expose; kubectl wait --for=condition=Ready pod/web',
  );
  sh('kubectl run a --image=alpine/curl --restart=Never -- curl -sI web');
  until('kubectl logs a', /^HTTP\/1.1 200 OK/);
});

it('gives an unknown image a shell under run -it, and shows its prompt without a key', () => {
  const { screen, keys } = attend('run arch -it --image=archlinux');
  expect(screen.text).toMatch(/try pressing enter\.\n\/ # $/);
  keys.put('echo $((6 * 7))\n');
  pass(1);
  expect(screen.text).toMatch(/42\n\/ # $/);
});

it('ends an attached server at Ctrl-C', () => {
  const { process, keys } = attend('run served -it --restart=Never --image=nginx');
  expect(process.exit).toBeUndefined();
  keys.put('\u0003');
  pass(10);
  expect(process.exit).toBeDefined();
});

it.each([
  ['echo 1 > a; cp -i a new; cat new', '1\n'],
  ['echo 1 > a; echo 2 > b; echo n | sudo cp -i a b; cat b', "cp: overwrite 'b'? 2\n"],
  ['echo 1 > a; echo 2 > b; echo y | cp -i a b; cat b', "cp: overwrite 'b'? 1\n"],
  [String.raw`printf 'a b\n\nc\n' | xargs -L1 echo x`, 'x a b\nx c\n'],
  [
    String.raw`printf 'a bb c\nccc d\n\nx  y z\n' | column -t`,
    'a    bb  c\nccc  d   \nx    y   z\n',
  ],
  [String.raw`printf 'a,,c\nd,ee,f\n' | column -t -s,`, 'a      c\nd  ee  f\n'],
  ['echo hi | gpg --dearmor; echo $?', 'gpg: no valid OpenPGP data found.\n2\n'],
  [
    'mkdir -p d/e; echo 1 > d/e/f; scp -r d w1-k8s:/tmp; scp -r w1-k8s:/tmp/d/ back; cat back/e/f',
    '1\n',
  ],
  ['minikube version | head -1', 'minikube version: v1.38.1\n'],
])('%s', (line, expected) => expect(ask(line)).toBe(expected));

it("follows the guide that adds Kubernetes' package repository", () => {
  const key = '/etc/apt/keyrings/kubernetes-apt-keyring.gpg';
  const text = sh(`ssh w1-k8s 'set -e -o pipefail; sudo apt-get install -y curl gnupg gpg
    curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.36/deb/Release.key | sudo gpg --dearmor -o ${key}
    cat ${key}'`);
  expect(text).toMatch(/gnupg is already the newest version[^]*A simulated key of pkgs.k8s.io\n$/);
});

it('indents the JSON of the API server for curl', () => {
  const curl = 'kubectl exec web -- curl -sk https://kubernetes.default';
  expect(sh(`${curl}/api`)).toMatch(/^\{\n {2}"kind": "Status",\n[^]*\n {2}"code": 403\n\}$/);
  expect(sh(`${curl}/api?pretty=false`)).toMatch(/^\{"kind":"Status"/);
});

it('lists the volumes of a pod as mounts', () => {
  sh('kubectl create secret generic s --from-literal=a=b');
  apply(`{apiVersion: v1, kind: Pod, metadata: {name: m}, spec: {
    volumes: [{name: d, emptyDir: {}}, {name: s, secret: {secretName: s}}],
    containers: [{name: c, image: busybox, command: [sleep, 1d],
      volumeMounts: [{name: d, mountPath: /data}, {name: s, mountPath: /secret}]}]}}`);

  const text = until('kubectl exec m -- mount', /^overlay on \/ type overlay \(rw/);
  expect(text).toContain('/dev/sda1 on /data type ext4 (rw,');
  expect(text).toContain('tmpfs on /secret type tmpfs (ro,');
  expect(text).not.toContain('terrarium');
});

it('reads the JSON form of COPY', () => {
  const recipe = String.raw`FROM busybox\nWORKDIR /w\nCOPY ["a b", "./"]\nRUN grep copied "/w/a b"\n`;
  expect(
    sh(`mkdir c; cd c; echo copied > 'a b'; printf '${recipe}' > Dockerfile; docker build -t c .`),
  ).toContain('naming to');
});

it('says why a cluster IP does not answer on the laptop', () => {
  const curl = 'curl -m 5 $(kubectl get service web -o jsonpath={.spec.clusterIP})';
  expect(ask(curl)).toMatch(/only nodes and pods can reach it.*\ncurl: \(28\)/);
  expect(sh(`ssh w1-k8s ${curl}`)).not.toContain('Terrarium');
});

it.each([
  ['helm ins', 'install'],
  ['helm repo u', 'update'],
  ['helm upgrade a b --inst', '--install'],
])('completes %s', (line, word) => {
  const { options } = completeOn(world, 'laptop', 'shell', line, line.length, {
    resources: [],
    objects: () => [],
  });
  expect(options.map(({ text }) => text.trim())).toEqual([word]);
});

it.each([
  [String.raw`printf 'a\nb\nc\n' | egrep '^(a|c)'`, 'a\nc\n'],
  ['bash -ec \'code=$(false; echo $?); echo "got $code"\'', 'got 1\n'],
  ['sh -ec \'code=$(false; echo $?); echo "got $code"\'; echo ended', 'ended\n'],
])('%s', (line, expected) => expect(ask(line)).toBe(expected));

it("serves the folder that Python's http.server is given", () => {
  const serve = 'mkdir /www; echo OK > /www/index.html; python -m http.server 80 --directory /www';
  sh(`kubectl run py --image=python:3.13-alpine --port=80 --expose -- sh -c '${serve}'`);
  until('kubectl exec web -- curl -s py', /^OK\n$/);
});

it('prints the names of ls in columns only at a terminal', () => {
  expect(sh('kubectl exec web -- ls /usr/share/nginx/html')).toBe('50x.html\nindex.html\n');

  const { screen } = attend('exec -it web -- ls /usr/share/nginx/html');
  expect(screen.text).toBe('50x.html  index.html\n');
});

it.each([
  ['tail -f no; echo $?', 'tail: no: No such file or directory\ntail: no files remaining\n1\n'],
  ['(sleep 1; echo here > late) & timeout 2 tail -F late 2>/dev/null', 'here\n'],
  [
    'touch t1 t2; (sleep 1; echo new >> t1; sleep 1; echo too >> t2) & timeout 3 tail -f t1 t2',
    '==> t1 <==\n\n==> t2 <==\n\n==> t1 <==\nnew\n\n==> t2 <==\ntoo\n',
  ],
])('%s', (line, expected) => expect(ask(line)).toBe(expected));

it("fails a sidecar's tail -f, unless another container may write the file", () => {
  apply(`{apiVersion: v1, kind: Pod, metadata: {name: tails}, spec: {restartPolicy: Never,
    volumes: [{name: logs, emptyDir: {}}],
    containers: [
      {name: app, image: acme/shop, volumeMounts: [{name: logs, mountPath: /logs}]},
      {name: mounted, image: busybox, command: [tail, -f, /logs/app.log],
        volumeMounts: [{name: logs, mountPath: /logs}]},
      {name: unmounted, image: busybox, command: [tail, -f, /logs/app.log]}]}}`);

  const states = `kubectl get pod tails -o json | jq -c '.status.containerStatuses[1:] | map(.state | keys[0])'`;
  until(states, /^\["running","terminated"\]/);
});

it("answers a node port at a node's localhost, and not at a pod's", () => {
  sh('kubectl create service nodeport door --tcp=80 --node-port=30099');
  sh('kubectl set selector service door run=web');
  until('ssh m-k8s curl -sI localhost:30099', /^HTTP\/1.1 200 OK/);
  expect(ask('kubectl exec web -- curl -sS localhost:30099')).toContain('Failed to connect');
});

it('deletes nothing when a name comes from an unset variable', () => {
  sh('kubectl create configmap precious');
  expect(ask('kubectl delete configmap "$UNSET"')).toContain('resource name may not be empty');
  expect(sh('kubectl get configmap precious -o name')).toBe('configmap/precious\n');
});

it('takes only the files of a folder into a ConfigMap', () => {
  sh('mkdir -p settings; echo 1 > settings/a; kubectl create configmap files --from-file=settings');
  expect(sh("kubectl get configmap files -o json | jq -c '.data | keys'")).toBe('["a"]\n');
});
