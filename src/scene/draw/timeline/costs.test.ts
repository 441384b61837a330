// Tests which entry gets each failed request, and the results of the entries around it.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { shopRun } from '#session/run/opening.ts';
import { Workbench } from '../apps/testing/workbench.ts';
import { parseAction, playActions } from '../../tell/story/testing/play.ts';
import { say } from '../../tell/story/testing/words.ts';
import { entriesOf, timelineOf } from './testing/check-timeline.ts';

const denyAll = `echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"deny"},"spec":{"podSelector":{}}}' | kubectl apply -f -`;
const targetPort = (port: number) =>
  `kubectl patch service site -p '{"spec":{"ports":[{"port":80,"targetPort":${port}}]}}'`;
const servicePort = (port: number) =>
  `kubectl patch service site --type merge -p '{"spec":{"ports":[{"port":${port},"targetPort":80}]}}'`;

const delay = (machine: string, ms: number) =>
  `{do: fault, name: slow, rule: {kind: slow, from: [${machine}], to: ['*'], delayMs: ${ms}}}`;

function play(actions: readonly string[], bench = new Workbench()) {
  bench.run('kubectl create deployment site --image=nginx --replicas=3');
  bench.run('kubectl expose deployment site --port=80');
  for (const action of ['traffic site.default 5', ...actions]) {
    bench.wait(8);
    bench.live.perform(parseAction(action));
  }

  bench.wait(20);
  return { live: bench.live, entries: entriesOf(bench.live).slice(3) };
}

it.each([
  ['kubectl scale deployment site --replicas=0', 'kubectl scale deployment site --replicas=2'],
  [denyAll, 'kubectl delete networkpolicy deny'],
  [targetPort(81), targetPort(80)],
  [servicePort(81), servicePort(80)],
  ['kubectl delete node w1-k8s', 'kubectl label service site a=b'],
  ['kubectl set selector service site app=none', 'kubectl set selector service site app=site'],
  ['kubectl delete daemonset kube-proxy -n kube-system', 'kubectl label service site a=b'],
  ['ssh w1-k8s sudo pkill -STOP nginx', 'ssh w1-k8s sudo pkill -CONT nginx'],
  ['ssh w1-k8s sudo kubeadm reset -f', 'kubectl label service site a=b'],
  ["ssh w1-k8s 'sudo systemctl stop kubelet; sudo pkill nginx'", 'kubectl label service site a=b'],
  [delay('traffic', 30_000), 'heal'],
  ['cut w1-k8s w2-k8s', 'heal'],
  ['off w1-k8s', 'on w1-k8s'],
  ['{do: remove-worker, machine: w1-k8s}', 'kubectl label service site a=b'],
])('"%s" owns every failure, and "%s" none', (...actions) => {
  const { live, entries } = play(actions);
  const { failed = 0 } =
    live.scene.visits.all[0]?.counts.between({ fromMs: 0, toMs: Infinity }) ?? {};

  expect(failed).toBeGreaterThan(0);
  expect(
    entries.map(({ costs = [] }) => costs.map((each) => each.isMeanwhile ?? each.failed)),
  ).toEqual([[failed], []]);
});

it.each(['{do: reboot, machine: w3-k8s}', 'ssh w3-k8s reboot -f', 'ssh w1-k8s reboot'])(
  '"%s" also owns what fails while the node is coming back',
  (action) => {
    const { live, entries } = play(['traffic site.default 30', action]);
    const { failed = 0 } =
      live.scene.visits.all[0]?.counts.between({ fromMs: 0, toMs: Infinity }) ?? {};

    expect(failed).toBeGreaterThan(0);
    expect(entries.at(-1)?.costs?.map((each) => each.isMeanwhile ?? each.failed)).toEqual([failed]);
  },
);

it.each(['freeze w3-k8s/kube-proxy', 'off w3-k8s', 'cut w3-k8s'])(
  '"%s" owns the outage if it closes the last way in',
  (action) => {
    const others = ['m', 'w1', 'w2'].map((name) => `freeze ${name}-k8s/kube-proxy`);
    const { live, entries } = play([...others, action, 'off docker.io']);
    const { failed = 0 } =
      live.scene.visits.all[0]?.counts.between({ fromMs: 0, toMs: Infinity }) ?? {};

    expect(failed).toBeGreaterThan(0);
    expect(entries.at(-2)?.costs?.map((each) => each.isMeanwhile ?? each.failed)).toEqual([failed]);
  },
);

it.each([
  '{do: big-file, machine: w1-k8s, exists: true}',
  'kubectl -n kube-system scale deployment coredns --replicas=0',
])('"%s" owns the failed calls between the shop’s services', (action) => {
  const bench = new Workbench(shopRun());
  bench.wait(10);
  bench.live.perform(parseAction(action));
  bench.wait(40);

  const { failed = 0 } =
    bench.live.scene.visits.all[0]?.counts.between({ fromMs: 0, toMs: Infinity }) ?? {};
  const { costs = [] } = entriesOf(bench.live).at(-1) ?? {};
  expect(failed).toBeGreaterThan(0);
  expect(costs.map((each) => each.isMeanwhile ?? each.failed)).toEqual([failed]);
});

it('gives a label neither the cost nor the problem of an outage of DNS', () => {
  const bench = new Workbench(shopRun());
  bench.live.advance(82_500);
  bench.run('kubectl -n kube-system scale deployment coredns --replicas=0');
  bench.wait(10);
  bench.run('kubectl -n shop label pods --all a=b');
  bench.wait(10);

  const [scale, label] = entriesOf(bench.live).slice(-2);
  expect(scale?.costs?.map(({ isMeanwhile }) => isMeanwhile)).toEqual([undefined]);
  expect([label?.costs, label?.result?.tone]).toEqual([undefined, 'neutral']);
});

it('mentions that a Service lost no request only if an input stopped a pod in its namespace', () => {
  const bench = new Workbench(shopRun());
  bench.run('kubectl create deployment site --image=nginx');
  for (const target of ['deployment site', 'deployment web -n shop']) {
    bench.wait(10);
    bench.run(`kubectl rollout restart ${target}`);
  }

  bench.wait(40);

  const restarts = entriesOf(bench.live).slice(-2);
  expect(restarts.map(({ costs }) => costs?.[0]?.failed)).toEqual([undefined, 0]);
});

it('speaks of each visited app, and says the same after a replay', () => {
  const { live, entries } = play(['off w2-k8s'], new Workbench(shopRun()));
  expect(entries[0]?.costs?.map(({ service }) => service)).toEqual(['web', 'site']);
  expect(entries[0]?.steps.map(({ sentence }) => say('en', sentence)).join()).toMatch(
    /Service site has 1 of its 3 endpoints/,
  );
  expect(timelineOf(live).requests.map(({ id }) => id)).toEqual([
    'requests/shop/web',
    'requests/default/site',
  ]);

  const replay = new LiveRun(openCluster, live.run);
  replay.advance(live.nowMs);
  expect(entriesOf(replay)).toEqual(entriesOf(live));
  expect(timelineOf(replay)).toEqual(timelineOf(live));
});

it('tells a fault’s story behind twelve entries that are still open', () => {
  const bench = new Workbench();
  bench.live.perform(parseAction('off w1-k8s'));
  bench.wait(55);
  for (let n = 0; n < 12; n++)
    bench.run(`kubectl run p${n} --image=nginx --overrides='{"spec":{"nodeName":"w1-k8s"}}'`);

  expect(entriesOf(bench.live)[0]?.chapters?.map(({ kind }) => kind)).toContain('node');
});

it('gives two Services that fail at once their own owners', () => {
  const bench = new Workbench();
  for (const name of ['one', 'two']) {
    bench.run(`kubectl create deployment ${name} --image=nginx`);
    bench.run(`kubectl expose deployment ${name} --port=80`);
  }

  bench.wait(10);
  for (const name of ['one', 'two'])
    bench.live.perform({ do: 'traffic', name, target: `${name}.default`, ratePerSecond: 5 });

  bench.wait(3);
  bench.run('kubectl scale deployment one --replicas=0');
  bench.run('kubectl set selector service two app=none');
  bench.wait(10);

  const losses = entriesOf(bench.live).map(({ costs = [] }) =>
    costs.flatMap(({ service, failed, isMeanwhile }) =>
      failed > 0 ? (isMeanwhile ?? service) : [],
    ),
  );
  expect(losses.slice(-2)).toEqual([['one'], ['two']]);
});

it('blames no input for visitors of a Service that never existed', () => {
  const bench = new Workbench();
  bench.run('kubectl create deployment site --image=nginx');
  bench.live.perform(parseAction('traffic missing.default 5'));
  bench.wait(30);

  const entries = entriesOf(bench.live);
  const costs = entries.flatMap((entry) => entry.costs ?? []);
  const sentences = entries.flatMap(({ steps }) =>
    steps.map(({ sentence }) => say('en', sentence)),
  );
  expect(costs).toMatchObject([{ service: 'missing', isMeanwhile: true }]);
  expect(sentences.filter((each) => each.includes('missing.default'))).toEqual([
    expect.stringMatching(/^Meanwhile, requests to missing/),
  ]);
  expect(entries[0]?.result?.tone).toBe('good');
});

it('ends the fault of a big file that is removed by hand', () => {
  const bench = new Workbench();
  bench.live.perform({ do: 'big-file', machine: 'w1-k8s', exists: true });
  bench.wait(1);
  expect(entriesOf(bench.live)[0]?.remedy).toBeDefined();

  bench.run('ssh w1-k8s sudo rm /big');
  bench.wait(2);
  expect(entriesOf(bench.live)[0]?.remedy).toBeUndefined();
});

it('tells the correction of an autoscaler that the errors have ended', () => {
  const path = 'src/scene/tell/story/testdata/autoscaler-corrected.txt';
  const { live } = playActions(readFileSync(path, 'utf8').split('----\n')[0] ?? '');
  live.advance(live.nowMs + 100_000);

  const { steps = [], costs } = entriesOf(live).at(-1) ?? {};
  expect(steps.map(({ sentence }) => say('en', sentence)).at(-1)).toMatch(/succeed again/);
  expect(costs).toBeUndefined();
});

it('gives a command in a container an entry, and the requests that its change loses', () => {
  const probe = '{"name":"nginx","readinessProbe":{"httpGet":{"port":80},"periodSeconds":2}}';
  const bench = new Workbench();
  bench.run('kubectl create deployment site --image=nginx');
  bench.run(
    `kubectl patch deployment site -p '{"spec":{"template":{"spec":{"containers":[${probe}]}}}}'`,
  );
  bench.run('kubectl expose deployment site --port=80');
  bench.wait(10);
  bench.live.perform(parseAction('traffic site.default 5'));
  bench.run('kubectl exec deploy/site -- touch /tmp/note');
  bench.run("kubectl exec deploy/site -- sh -c 'echo hi > /usr/share/nginx/html/index.html'");
  bench.wait(3);
  bench.run('kubectl exec deploy/site -- rm /usr/share/nginx/html/index.html');
  bench.wait(20);

  const entries = entriesOf(bench.live);
  const lost = entries.map(({ costs = [] }) => costs.some(({ failed }) => failed > 0));
  expect(lost).toEqual([false, false, false, false, false, false, true]);
  expect(
    entries
      .at(-1)
      ?.steps.map(({ sentence }) => say('en', sentence))
      .join(),
  ).toMatch(/readiness probe/);
});

it('points from a fault that was harmless at first to the outage that came while it lasted', () => {
  const { entries } = play(['off docker.io', 'kubectl delete pods --all --wait=false']);
  const [registry, deletion] = entries.map(({ costs = [] }) => costs[0]);

  expect(deletion?.failed).toBeGreaterThan(0);
  expect(registry).toMatchObject({ failed: 0, later: { failed: deletion?.failed } });
});

it('offers no rollback to a version that was broken, and no preStop without other pods', () => {
  const { live, entries } = play([
    'kubectl set image deployment site nginx=redis:7',
    'kubectl rollout undo deployment site',
    'kubectl scale deployment site --replicas=0',
  ]);
  const told = entries.map(({ root }) => JSON.stringify(live.scene.story(root)));

  expect(told.map((story) => story.includes('offer.rollout.undo')).slice(1)).toEqual([
    false,
    false,
  ]);
  expect(told.at(-1)).not.toMatch(/aboutLag|requests-lost/);
});

it.each([
  ['label deployment site a=b', true],
  ['set image deployment site nginx=nginx:nope', false],
  ['scale deployment coredns -n kube-system --replicas=0', false],
])('after "%s", a new version offers a rollback: %s', (change, isOffered) => {
  const { live } = play([`kubectl ${change}`]);
  const { event } = live.perform(parseAction('kubectl set image deployment site nginx=nginx:1.28'));
  live.advance(live.nowMs + 60_000);

  // Only a story that has ended makes an offer.
  const end = live.scene.story(event)?.end;
  expect(end).toBeDefined();
  expect(end?.next?.label.key === 'offer.rollout.undo').toBe(isOffered);
});

it('says that a probe restarted a container, once the new one passes it', () => {
  const probe = { exec: { command: ['test', '!', '-f', '/tmp/stuck'] }, periodSeconds: 2 };
  const spec = { containers: [{ name: 'site', image: 'nginx', livenessProbe: probe }] };
  const bench = new Workbench();
  bench.run(`kubectl run site --image=nginx --overrides='${JSON.stringify({ spec })}'`);
  bench.wait(10);
  bench.run('kubectl exec site -- touch /tmp/stuck');
  bench.wait(25);

  const problems = bench.apps().problems.map(({ level, title }) => [level, say('en', title)]);
  expect(problems).toEqual([['note', 'A failed probe stopped site']]);
});

it('gives a lost worker the calls that fail while its routes come back', () => {
  const bench = new Workbench(shopRun());
  bench.wait(10);
  bench.live.perform(parseAction('off w1-k8s'));
  bench.wait(60);
  bench.live.perform(parseAction('on w1-k8s'));
  bench.wait(15);

  const costs = entriesOf(bench.live).flatMap((entry) => entry.costs ?? []);
  expect(costs.map(({ isMeanwhile }) => isMeanwhile)).toEqual([undefined]);
});
