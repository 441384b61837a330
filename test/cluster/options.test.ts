// Tests that no command ignores an unknown option, and that each accepts the command lines that
// Kubernetes' own tests run in pods.
import { beforeAll, describe, expect, it } from 'vitest';
import { createCluster } from '#cluster/create-cluster.ts';
import { shellPrograms } from '#programs/tools/shell/programs.ts';
import { findTemplateOwner, annotationPatchLine } from '#scene/model/stand-in-patch.ts';
import { run, words } from '../testing/commands.ts';
import { agnhost } from '../testing/conformance-bench.ts';
import { laptopOf } from '../testing/laptop.ts';

const { world, sh, ask, pass, until } = laptopOf(createCluster('single', { seed: 1 }).world);
beforeAll(() => pass(30));

/**
 * Commands whose real versions treat an unknown option as an argument. `shell-session` is the
 * terminal itself.
 */
const withoutOptions = [
  '[',
  'echo',
  'expr',
  'false',
  'printf',
  'shell-session',
  'test',
  'true',
  'yes',
];
/** These accept only a few command lines, and list them in their error message. */
const withFewForms = ['apt', 'apt-get', 'git', 'ipset', 'ipvsadm', 'nft'];

it('every command refuses an option that it does not know', () => {
  const lines = [
    ...shellPrograms.map(({ name }) => name).filter((name) => !withoutOptions.includes(name)),
    ...[
      'aws ec2 describe-volumes',
      'az disk list',
      'gcloud compute disks list',
      'docker images',
      'podman images',
      'etcdctl get a',
    ],
    ...[
      'etcdutl snapshot status a',
      'helm list',
      'kubeadm token list',
      'kubectl get pods',
      'minikube status',
      'apt-get install a',
    ],
    ...[
      'coredns',
      'metrics-server',
      'etcd',
      'kubelet',
      'kube-apiserver',
      'kube-controller-manager',
      'kube-proxy',
      'kube-scheduler',
    ],
    ...['psql', 'pg_isready', 'mysql', 'mysqladmin', 'mongosh', 'redis-cli', 'podcli', 'wp'].map(
      (name) => `images/${name}`,
    ),
  ];
  const careless = lines.flatMap((line) => {
    const [program = '', ...args] = words(line);
    const { code, text } = run(world, 'laptop', program, [...args, '--no-such-option'], 1000);
    const isRefused =
      (code ?? 0) !== 0 && (text.includes('no-such-option') || withFewForms.includes(line));

    return isRefused ? [] : `${line}: ${code} ${text}`;
  });
  expect(careless).toEqual([]);
});

it.each([
  ['ps -o pid', 'the option -o'],
  ['ps axo pid', 'ps axo'],
  ['ssh -L 80:a:80 minikube', 'the option -L'],
  ['ssh minikube -p 2222 true', 'a port other than 22'],
  ['kubectl top pod --show-swap', 'kubectl top pod --show-swap'],
  ['netstat -rn', 'the option -r'],
  ['bash -n script', 'the option -n'],
  ['set -o noclobber', 'the option -o noclobber'],
  ['kill -WINCH 1', 'the signal -WINCH'],
  ['dig +trace a', 'the option +trace'],
  ['dig NS a', 'records of the type NS'],
  ['date +%j', 'the format %j'],
  ['expr 1 + 2 + 3', 'this expression'],
  ['dd if=/dev/zero of=a count=1 seek=9', 'seek=9'],
  ['aws ec2 describe-instances --query a', 'the option --query'],
])('%s is not simulated', (line, what) =>
  expect(ask(`${line} || echo failed`)).toMatch(
    new RegExp(`simulate .*${what.replace('+', '\\+')}[^]*failed`),
  ),
);

it.each([
  ['id -un; A=1 B=2 env -u A sh -c \'echo "$A$B"\'', 'root\n2\n'],
  ['set -Eeuo pipefail; echo $#; set -a; A=1; printenv A', '0\n1\n'],
  ['ssh -o StrictHostKeyChecking=no root@minikube -t hostname -s', 'minikube\n'],
  ['mkdir -p f/a; touch f/b f/c; find f -type d -name a -o -name b', 'f/a\nf/b\n'],
])('%s', (line, output) => expect(sh(line)).toBe(output));

describe("what Kubernetes' own tests run in a pod", () => {
  beforeAll(() => {
    sh(
      `kubectl run net --image=${agnhost} --port=8080 --expose -- netexec --http-port=8080 --udp-port=8081`,
    );
    sh('kubectl wait --for=condition=Ready pod/net; sleep 2');
  });

  it.each([
    [
      'curl -g -q -s --max-time 15 --connect-timeout 1 http://net:8080/hostName | grep -v "^\\s*$"',
      'net',
    ],
    ['curl -g --connect-timeout 5 --interface $(hostname -i) http://net:8080/hostname', 'net'],
    [
      'for i in $(seq 0 1); do echo; curl -q -s --connect-timeout 2 http://net:8080/hostname; done',
      'net\nnet',
    ],
    ['echo hostName | nc -v -t -w 2 net 8080', 'open'],
    ['echo hostName | nc -w 1 -u $(hostname -i) 8081', 'net'],
    ['nc -vuz -w 5 $(hostname -i) 8081', 'open'],
    ['wget -O- --post-data=a http://net:8080/hostname', 'net'],
    [
      'dig +notcp +noall +answer +search net A; dig +tcp +noall +answer +search kubernetes.default A',
      '10.96.0.1',
    ],
    [
      'dig +short net.default.svc.cluster.local CNAME; getent hosts net; nslookup kubernetes.default',
      '10.96.0.1',
    ],
    [
      'mount -t cgroup2; head -n 1 /sys/fs/cgroup/memory.max; cat /proc/1/oom_score_adj',
      'max\n1000',
    ],
    [
      'touch /tmp/a; mv -v /tmp/a /tmp/b; ls -idlh /tmp; wc -l /tmp/b | awk {"print \\$1"}; rm -rf /tmp/b',
      '\n0\n',
    ],
    [
      'dd if=/dev/zero of=/tmp/go bs=1 count=1 conv=fsync; if [[ -r /tmp/go ]]; then expr 3 % 2; fi',
      'out\n1\n',
    ],
    ['curl -g -q -s -o /dev/null -w %{http_code} http://net:8080/healthz', '200'],
    ['id -u; id -g; id -G; env; /bin/echo -n DONE', 'DONE'],
    ['ip link add dummy0 type dummy || true', 'Operation not permitted'],
    ['netstat -na | grep LISTEN; ss -ant46 "sport = :8080" | tail -n +2', 'LISTEN'],
  ])('%s', (line, output) => {
    const { code, text } = run(world, 'laptop', 'kubectl', [
      'exec',
      'net',
      '--',
      '/bin/sh',
      '-e',
      '-c',
      line,
    ]);
    expect(text).not.toContain('does not simulate');
    expect([code, text]).toEqual([0, expect.stringContaining(output)]);
  });
});

it("the inspector's lines reach the stand-ins of a Deployment and of a single pod", () => {
  sh(
    'kubectl create deployment shop --image=shop:1; kubectl run alone --image=shop:1; kubectl wait --for=condition=Ready pod/alone',
  );

  const set = { kind: 'ReplicaSet', name: 'shop-1', uid: 'set' };
  const objects = [{ uid: 'set', owner: { kind: 'Deployment', name: 'shop', uid: 'top' } }];
  for (const owner of [set, null])
    sh(
      annotationPatchLine(findTemplateOwner({ name: 'alone', owner }, objects), 'default', {
        'exit-code': '3',
        calls: '',
      }) ?? 'false',
    );
  until('kubectl get pods -o jsonpath={..lastState.terminated.exitCode}', /^3 3$/);
});

it("Helm checks a chart's schema, and names the keywords that it leaves out", () => {
  const properties = {
    a: { maxLength: 2 },
    b: { oneOf: [{ type: 'number' }, { minimum: 0 }] },
    c: { uniqueItems: true },
    unset: { not: {} },
  };
  sh(`helm create s; echo '${JSON.stringify({ properties })}' > s/values.schema.json`);
  expect(ask('helm template s --set a=abc,b=1')).toMatch(
    /^Error.*\ns:\n.*maxLength: got 3, want 2\n.*subschemas 0, 1 matched\n/,
  );
  expect(sh('helm template s --set "c={1,1}" > /dev/null')).toContain(
    'simulate these parts of values.schema.json: uniqueItems.',
  );
});
