// etcdctl for a cluster that `npm run serve` opens. etcd's own port stays inside the cluster, so this
// runs etcdctl in the first etcd pod, through kubectl exec, with that member's certificate.
// `--member POD` chooses another pod; KUBECONFIG as for kubectl. Bundled to dist/etcdctl.mjs.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const kubectl = fileURLToPath(new URL('../bin/kubectl', import.meta.url));
const words = process.argv.slice(2);
const at = words.indexOf('--member');
let pod = at < 0 ? undefined : words.splice(at, 2)[1];
if (pod === undefined) {
  const { status, stdout } = spawnSync(
    process.execPath,
    [kubectl, '-n', 'kube-system', 'get', 'pods', '-l', 'component=etcd', '-o', 'name'],
    { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] },
  );
  if (status !== 0) process.exit(status ?? 1);
  pod = stdout.split('\n')[0]?.replace(/^pod\//, '');
  if (pod === undefined || pod === '') {
    process.stderr.write('Error: no pod in kube-system is labelled component=etcd\n');
    process.exit(1);
  }
}

const pki = '/etc/kubernetes/pki/etcd';
const given = words.some((word) => word.startsWith('--endpoints'));
const tls = [
  `--cacert=${pki}/ca.crt`,
  `--cert=${pki}/server.crt`,
  `--key=${pki}/server.key`,
  ...(given ? [] : ['--endpoints=https://127.0.0.1:2379']),
];
const { status } = spawnSync(
  process.execPath,
  [
    kubectl,
    '-n',
    'kube-system',
    'exec',
    ...(process.stdin.isTTY ? [] : ['-i']),
    pod,
    '--',
    'etcdctl',
    ...tls,
    ...words,
  ],
  { stdio: 'inherit' },
);
process.exit(status ?? 1);
