// Breaks one request at each hop. It must get an entry, whether or not its cause is known, and the
// entry must go away afterward.
import { beforeAll, describe, expect, it } from 'vitest';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { say } from '../../tell/story/testing/words.ts';
import { findDisagreements } from './testing/disagreements.ts';
import { patch, poll, stopClient } from './testing/own-apps.ts';

const controller = '-n ingress-nginx service ingress-nginx-controller';
const curl = (address: string) => `curl -fm 2 -H Host:shop.test ${address}`;
const inWeb = (line: string) => `kubectl exec deploy/web -- ${line}`;

interface Case {
  readonly name: string;
  readonly line: string;
  /** Without it, the client just stops. */
  readonly fix?: string;
  readonly message: string;
}

const cases: readonly Case[] = [
  {
    name: 'a node without the ingress controller',
    line: `${patch(controller, { externalTrafficPolicy: 'Local' })}; sleep 3; ${curl('m-k8s:30080')}`,
    fix: patch(controller, { externalTrafficPolicy: 'Cluster' }),
    message:
      'warning: Requests to ingress-nginx-controller are failing. Service `ingress-nginx-controller` has `externalTrafficPolicy: Local`, so node m-k8s drops the traffic: it has none of the Service’s ready endpoints.',
  },
  {
    name: 'the ingress controller’s ClusterIP, from the laptop',
    line: curl(`$(kubectl get ${controller} -o jsonpath={.spec.clusterIP})`),
    message:
      'note: A request to ingress-nginx-controller failed. The ClusterIP of Service `ingress-nginx-controller` is only reachable from the cluster’s nodes and pods. From outside, use a NodePort, an Ingress or `kubectl port-forward`.',
  },
  {
    name: 'a closed port of a node, repeatedly',
    line: `for i in 1 2 3 4; do sleep 4; ${curl('w1-k8s')}; done`,
    message:
      'warning: Requests to w1-k8s are failing. Node `w1-k8s` refused a connection to port `80`, and no Service has that port as its `nodePort`.',
  },
  {
    name: 'an address that nothing has',
    line: `${poll('10.99.9.9')}; sleep 30; false`,
    fix: `${stopClient}; sleep 30`,
    message:
      'note: Requests to 10.99.9.9 are failing. The connection from `client` to `10.99.9.9` on port `80` got no reply. Its packets stopped at NODE.',
  },
  {
    name: 'a server that never responds',
    line: inWeb('curl -m 2 mute'),
    fix: 'kubectl delete service mute',
    message:
      'note: A request to mute failed. `mute` accepted the connection from `web` on port `80`, but sent no response.',
  },
  {
    name: 'the app behind a node port',
    line: curl('w1-k8s:30001/cart'),
    fix: `${inWeb('touch /usr/share/nginx/html/cart')}; ${curl('w1-k8s:30001/cart')}`,
    message:
      'note: shop.test/cart returned 404. The request reaches Service `web`, and the app itself returns 404 for `/cart`. Check its logs and configuration.',
  },
];

const bench = new Workbench();
beforeAll(() => {
  bench.install('ingress');
  bench.run(`kubectl create deployment web --image=nginx
    kubectl create service nodeport web --tcp=80 --node-port=30001
    kubectl create ingress web --class=nginx --rule='shop.test/*=web:80'
    kubectl run mute --image=busybox --port=80 --expose -- sh -c 'sleep 9999 | nc -lk -p 80'`);
  bench.wait(40);
  bench.run(curl('m-k8s:30080'));
});

it.each(cases)('$name', ({ line, fix = 'sleep 30', message }) => {
  expect(bench.attempt(line).exitCode).not.toBe(0);

  const apps = bench.apps();
  const messages = apps.problems.map(
    ({ level, title, sentence }) => `${level}: ${say('en', title)}. ${say('en', sentence)}`,
  );
  expect(messages.map((each) => each.replace(/stopped at w\d/, 'stopped at NODE'))).toEqual([
    message,
  ]);
  expect(apps.health.line[0]).toBe(apps.problems[0]?.headline);
  expect(findDisagreements(apps)).toEqual([]);
  bench.run(fix);
  bench.wait(2);
  expect(bench.apps().problems).toEqual([]);
});

it('keeps an entry with a cause of its own during an unrelated outage', () => {
  bench.run(patch(controller, { externalTrafficPolicy: 'Local' }));
  bench.live.perform({ do: 'freeze', machine: 'm-k8s', process: 'kube-scheduler' });
  bench.wait(60);
  bench.attempt(curl('m-k8s:30080'));
  expect(bench.apps().problems.map(({ rule }) => rule)).toEqual(['no-leader', 'calls-fail']);
});

it('lists the requests that a rollout lost, also after it has ended', () => {
  const rolling = new Workbench();
  rolling.run(`kubectl create deployment api --image=example.com/api:1 --port=8080 --replicas=3
    kubectl expose deployment api --port=8080; kubectl rollout status deployment api`);
  // Until every kube-proxy has the new endpoints, requests would fail for another reason.
  rolling.wait(5);
  rolling.live.perform({ do: 'traffic', name: 'users', target: 'api:8080', ratePerSecond: 50 });
  rolling.run('kubectl rollout restart deployment api; kubectl rollout status deployment api');
  rolling.wait(15);
  expect(rolling.apps().problems.map(({ rule }) => rule)).toEqual(['requests-lost']);
});

describe('a client that gives up before the failure is final', () => {
  const titles = (cluster: Workbench) =>
    cluster.apps().problems.map(({ title }) => say('en', title));

  it('still shows a lookup that gets no answer', () => {
    const cluster = new Workbench();
    cluster.run(`kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
      ssh w1-k8s "sed -i s/10.96.0.10/10.96.0.1/ /var/lib/kubelet/config.yaml; systemctl restart kubelet"
      kubectl run client --image=nginx --overrides='{"spec": {"nodeName": "w1-k8s"}}'`);
    cluster.wait(70);
    expect(cluster.attempt('kubectl exec client -- curl -m 2 web').exitCode).not.toBe(0);

    cluster.wait(60);
    expect(titles(cluster)).toEqual(['client can’t resolve web']);
  });

  it('still shows a connection that the server never opens', () => {
    const cluster = new Workbench();
    cluster.run(
      `kubectl create deployment web --image=nginx; kubectl rollout status deployment web`,
    );
    cluster.attempt(inWeb('timeout 1 curl 10.99.9.9'));
    expect(titles(cluster)).toEqual(['A request to 10.99.9.9 failed']);
  });
});

it('reports a node whose container runtime hangs', () => {
  const cluster = new Workbench();
  cluster.live.perform({ do: 'freeze', machine: 'w1-k8s', process: 'containerd' });
  cluster.wait(50);
  expect(cluster.apps().problems[0]?.evidence?.text).toContain('container runtime is down');

  cluster.live.perform({ do: 'thaw', machine: 'w1-k8s', process: 'containerd' });
  cluster.wait(20);
  expect(cluster.apps().problems).toEqual([]);
});
