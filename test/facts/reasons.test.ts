// Each of these sentences gives a reason. It must appear where the reason holds, and nowhere else.
import { expect, it } from 'vitest';
import type { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { whyNotServing } from '#scene/model/abilities/api.ts';
import { judgeServing } from '#scene/model/abilities/serving.ts';
import { factsOf } from '#scene/model/facts/facts.ts';
import { parseAction } from '#scene/tell/story/testing/play.ts';
import { newRun } from '#session/run/opening.ts';
import { english, open, postgres, workload } from './entries.ts';
import { openApp } from './outages.ts';

/** The health line, the problems and the table, this long after the actions. */
function readAfter(bench: Workbench, seconds: number, ...actions: readonly string[]): string {
  for (const action of actions) bench.live.perform(parseAction(action));
  bench.wait(seconds);

  const { health, problems, abilities } = bench.apps();
  return [
    english(...health.line),
    ...problems.map(({ title, sentence, facts = [], consequences }) =>
      english(title, sentence, ...facts, ...consequences),
    ),
    ...abilities.map(({ id, state, reason }) => `${id} ${state}: ${english(reason)}`),
  ].join('\n');
}

const statefulSet = { kind: 'StatefulSet' };

it('blames a cut link for a silent worker, whichever end was named first', () => {
  const [one, other] = ['cut w1-k8s m-k8s', 'cut m-k8s w1-k8s'].map((cut) =>
    readAfter(openApp('default', 'hello'), 60, cut).replaceAll('m-k8s and w1', 'w1 and m-k8s'),
  );
  expect(one).toMatch(/^The connection between w1 and m-k8s is down/);
  expect(other).toBe(one);
});

it('says that evictions are held back only of the nodes that got no taint', () => {
  const bench = openApp('default', 'hello');
  const heldBack = (text: string) => text.match(/^w\d(?=.*holds back evictions)/gm);
  expect(heldBack(readAfter(bench, 60, 'off w1-k8s'))).toBeNull();

  const held = heldBack(readAfter(bench, 70, 'off w2-k8s', 'off w3-k8s'));
  const columns = 'NAME:.metadata.name,TAINTS:.spec.taints[*].effect';
  expect(held).toContain('w3');
  for (const node of held ?? [])
    bench.run(`! kubectl get node ${node}-k8s -o 'custom-columns=${columns}' | grep NoExecute`);
});

it('doesn’t call a pod stopped that has only lost its route', () => {
  expect(readAfter(openApp('default', 'hello'), 10, 'kubectl delete node w1-k8s')).toContain(
    'app partly: Some hello requests fail: they stop at hello on w1.\n',
  );
});

it('blames a silent node for DNS only once that has taken its pods out of their Service', () => {
  const bench = openApp('default', 'hello');
  const unlisted = 'out of their Service, because their node isn’t reporting';
  const selector = (value: string) =>
    `kubectl -n kube-system patch service kube-dns -p '{"spec":{"ports":[{"name":"dns","port":53,"protocol":"UDP","targetPort":${value}}]}}'`;
  const early = readAfter(bench, 10, selector('"none"'), 'ssh m-k8s systemctl stop kubelet');
  expect(early).toContain('names stopped');
  expect(early).not.toContain(unlisted);
  expect(readAfter(bench, 60, selector('53'))).toContain(unlisted);
});

it('advises no preStop hook for a single stateful pod, and charges its restart to the reboot', () => {
  const { bench, after, nodesOf } = open();
  bench.apply(workload('db', { image: 'nginx' }, statefulSet));
  after(15, 'kubectl create service clusterip db --tcp=80');
  after(3, 'traffic db.default:80 50');

  const deleted = readAfter(bench, 20, 'kubectl delete pod db-0');
  expect(deleted).toContain('Service db sent requests to stopped pods');
  expect(deleted).not.toContain('preStop');
  expect(after(60, `{do: reboot, machine: ${nodesOf('db')[0]}}`).charged).toEqual([
    'kubectl delete pod db-0',
    expect.stringMatching(/^You rebooted/),
  ]);
});

it('tells the data that a full disk has cost, and that the kubelet rejects the next pod', () => {
  const { bench, after, nodesOf } = open();
  bench.apply(workload('db', postgres, statefulSet));
  after(20);

  const fault = `{do: big-file, machine: ${nodesOf('db')[0]}, exists: true}`;
  const { told, rows } = after(90, fault);
  expect({ told, rows }).toMatchInlineSnapshot(`
    {
      "rows": [
        "db: Started again without its data The data of db wasn’t on a persistent volume, and is lost. A PersistentVolumeClaim would keep it. On local storage, the pod then waits for its node. Back up the data first, because this change replaces the pod.",
      ],
      "told": "You nearly filled the disk on w3 with a 50 GB file. The kubelet on w3 evicts db-0 to free up resources. The controllers create db-0. The scheduler assigns db-0 to w3. The kubelet on w3 rejects new pods, which then show as Evicted. The kubelet on w1 sets up db-0. The kubelet on w3 reports DiskPressure.",
    }
  `);
});

it('counts an app as down from its first failed lookups, long before its pod is unready', () => {
  const { bench, after } = open(newRun('default'));
  const ports = [{ containerPort: 8080 }];
  const env = [{ name: 'API_URL', value: 'http://api:8080' }];
  const on = (node: string) => ({ pod: { nodeName: `${node}-k8s` } });
  bench.apply(workload('api', { image: 'example/api:1', ports }, on('w2')));
  bench.apply(workload('ui', { image: 'example/ui:1', env, ports }, on('w1')));
  after(15, 'kubectl expose deploy api --port=8080; kubectl expose deploy ui --port=8080');
  after(3, 'traffic ui.default:8080 5');
  expect(after(100, 'cut w1-k8s m-k8s').rows).toEqual([expect.stringContaining('(1:40 so far)')]);
});

it('blames a slow disk for an API server only if that is its own, or the leader’s', () => {
  const bench = openApp('ha', 'hello');
  const application = () => bench.live.scene.snapshot(bench.live.nowMs).application();
  const masters = ['m1-k8s', 'm2-k8s', 'm3-k8s'];
  for (const machine of masters) readAfter(bench, 1, `{do: fsync, machine: ${machine}, ms: 500}`);

  const { etcd } = factsOf(application());
  const [follower = ''] = masters.filter((each) => each !== etcd.leader);
  const blamed = whyNotServing(application(), follower).filter(({ kind }) => kind === 'slow-disk');
  expect(new Set(blamed.map(({ machine }) => machine))).toEqual(new Set([follower, etcd.leader]));
});

it.each([
  ['w2-k8s', true],
  ['docker.io', false],
])('doubts the app’s answers for a lossy link from w1 to %s: %s', (other, isBlamed) => {
  const rule = `{kind: lossy, from: [w1-k8s], to: [${other}], probability: 0.01}`;
  const bench = openApp('default', 'hello');
  readAfter(bench, 0.1, `{do: fault, name: lossy, rule: ${rule}}`);

  const standing = judgeServing(bench.live.scene.snapshot(bench.live.nowMs).application());
  expect(standing?.state).toBe('unknown');
  expect(standing?.causes.length).toBe(isBlamed ? 1 : 0);
});
