// Tests the full message for each of `ownApps`, which must go away once its cause is fixed.
import { beforeAll, describe, expect, it } from 'vitest';
import type { Sentence } from '#text/text.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { newRun } from '#session/run/opening.ts';
import { editedObjects } from '#session/trials/try-repair.ts';
import { exampleManifest } from '#test/testing/applications.ts';
import { isOwn } from '../../model/application.ts';
import { parseRef } from '../../model/catalog.ts';
import { expectWorded } from '../../draw/apps/testing/rule-tests.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { say } from '../../tell/story/testing/words.ts';
import type { Problem } from './problem.ts';
import { commonMistakes } from './testing/common-mistakes.ts';
import { findDisagreements } from './testing/disagreements.ts';
import { ownApps as reportedApps, readInput } from './testing/own-apps.ts';

const ownApps = [...reportedApps, ...commonMistakes];

const english = (sentences: readonly Sentence[]) =>
  sentences.map((each) => say('en', each)).join('. ');
const messageOf = ({ level, title, facts, sentence }: Problem) =>
  // A CronJob names each Job after the minute in which it's due.
  `${level}: ${english([title, ...facts, sentence])}`.replace(/-\d{8}\b/, '-MINUTE');
const within = (problems: readonly Problem[], name: string) =>
  problems.filter(({ object }) => parseRef(object).namespace === name);

describe('an application', () => {
  let before: readonly Problem[] = [];
  let after: readonly Problem[] = [];
  const disagreements: string[] = [];
  let lockLog = '';
  const keepsTable: boolean[] = [];

  beforeAll(() => {
    const bench = new Workbench({ ...newRun('default'), equipped: true });
    const runIn = (name: string, line: string, stdin?: string) =>
      bench.run(
        `mkdir -p ~/${name}; cd ~/${name}; kubectl config set-context --current --namespace=${name}; ${line}`,
        stdin,
      );

    const replaceDatabasePod = () => {
      const psql = 'kubectl exec deploy/db -- psql -U postgres -c';
      runIn(
        'postgres-parent-mount',
        `${psql} 'create table t (a int)' && kubectl delete pod -l app=db && sleep 15 && ${psql} 'select 1'`,
      );
      keepsTable.push(bench.attempt(`${psql} 'select * from t'`).exitCode === 0);
    };

    bench.install('ingress');
    bench.install('metrics');
    for (const { name, manifest } of ownApps) {
      bench.run(`kubectl create namespace ${name}`);
      if (manifest !== undefined)
        runIn(name, 'cat > app.yaml; kubectl apply -f app.yaml', manifest);
    }

    bench.wait(40);
    for (const { name, trigger } of ownApps) if (trigger !== undefined) runIn(name, trigger);
    bench.wait(150);
    replaceDatabasePod();
    lockLog = bench.attempt('kubectl logs -n two-mysql-one-claim -l app=db >&2').errors;
    before = bench.apps().problems;
    disagreements.push(...findDisagreements(bench.apps()));

    const { catalog } = bench.live.scene.applicationAt(bench.live.nowMs);
    for (const { name, fix = 'kubectl replace -f -' } of ownApps) {
      const { changed } = editedObjects(catalog, within(before, name)[0]?.repair ?? []);
      runIn(name, fix, changed.map((each) => printYaml(each)).join('---\n'));
    }

    bench.wait(100);
    replaceDatabasePod();
    after = bench.apps().problems;
    disagreements.push(...findDisagreements(bench.apps()));
  }, 600_000);

  it.each(ownApps)('$name is found by $rule, until it is fixed', ({ name, rule }) => {
    expect(within(before, name).map((each) => each.rule)).toEqual([rule]);
    within(before, name).forEach(expectWorded);
    expect(within(after, name).map(messageOf)).toEqual([]);
  });

  it('gets these messages', async () => {
    const blocks = ownApps.map(
      ({ name }) => `${name}\n${within(before, name).map(messageOf).join('\n')}\n`,
    );
    await expect(blocks.join('\n')).toMatchFileSnapshot('testdata/own-apps.txt');
  });

  it('has a map, a health line and a problem list that agree', () =>
    expect(disagreements).toEqual([]));
  it('really loses its table until the mount is fixed', () =>
    expect(keepsTable).toEqual([false, true]));
  it('really fails to lock shared files', () =>
    expect(lockLog).toContain('Unable to lock ./ibdata1'));
});

it('names the subject of the health line', () => {
  const bench = new Workbench();
  const lineAfter = (seconds: number) => {
    bench.wait(seconds);
    return english(bench.apps().health.line);
  };

  bench.apply(exampleManifest('shop'));
  bench.wait(20);
  bench.live.perform({ do: 'traffic', name: 'shop', target: 'web.shop:80', ratePerSecond: 2 });
  bench.attempt('kubectl exec -n shop deploy/web -- wget -T 1 catalog:81');
  expect([lineAfter(5), bench.apps().health.state]).toEqual([
    'A request to catalog failed',
    'well',
  ]);
  expect(lineAfter(30)).toBe('All pods are ready');
  bench.run('kubectl create pdb cart -n shop --selector=app=cart --min-available=1');
  expect(lineAfter(5)).toBe('A PodDisruptionBudget blocks node drains. Service web is responding');
  bench.run('kubectl run mine --image=ngnix');
  expect(lineAfter(10)).toBe('Can’t pull the image for mine. Service web is responding');
  for (const machine of ['w1-k8s', 'w2-k8s'])
    bench.live.perform({ do: 'power', machine, on: false });
  expect(lineAfter(6)).toBe('All web requests fail: w1 and w2 are powered off');
  expect(bench.apps().health.otherProblems).toBeGreaterThan(0);
  bench.run('kubectl delete pod mine --force');
  expect(lineAfter(1)).toBe('All web requests fail: w1 and w2 are powered off');
});

it('says that DNS is down when CoreDNS is scaled to 0', () => {
  const bench = new Workbench();
  bench.run('kubectl scale deployment coredns -n kube-system --replicas=0');
  bench.wait(10);

  const { problems, health } = bench.apps();
  expect([english(health.line), ...problems.map(messageOf)]).toEqual([
    'Cluster DNS is down',
    'broken: Cluster DNS is down. `coredns` is scaled to 0, so Service `kube-dns` has no endpoints.',
  ]);
});

it('gives no all-clear for data that won’t survive its pod', () => {
  const bench = new Workbench();
  bench.apply(readInput('mysql-no-volume'));
  bench.wait(60);

  const { state, line } = bench.apps().health;
  expect([state, english(line)]).toEqual(['well', 'db loses its data when its pod is replaced']);
});

it('says that a failing new version has stalled its rollout', () => {
  const bench = new Workbench();
  bench.run('kubectl create deployment web --image=nginx; sleep 15');
  bench.run('kubectl set image deployment/web nginx=ngnix');
  bench.wait(20);
  expect(bench.apps().problems.map(({ consequences }) => english(consequences))).toEqual([
    'The rollout of `web` hasn’t finished, and old pods are still serving',
  ]);
});

it('tells the user’s workloads in kube-system from the cluster’s', () => {
  const bench = new Workbench();
  bench.install('metrics');
  bench.apply(`{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: logs, namespace: kube-system},
    spec: {selector: {matchLabels: {app: logs}}, template: {metadata: {labels: {app: logs}},
    spec: {nodeSelector: {disk: ssd}, containers: [{name: main, image: nginx}]}}}}`);
  bench.run('kubectl rollout restart -n kube-system deployment/coredns daemonset/kube-proxy');
  bench.wait(60);

  const { workloads } = bench.live.scene.applicationAt(bench.live.nowMs);
  expect(workloads.filter(isOwn).map(({ name }) => name)).toEqual(['logs']);
  expect(bench.apps().problems.map(messageOf)).toMatchInlineSnapshot(`
    [
      "warning: DaemonSet logs has no eligible node. The pod’s \`nodeSelector\` requires \`disk=ssd\`, but no node matches.",
    ]
  `);
});

it('names the field behind a missing node, a probe’s host and a pod without labels', () => {
  const bench = new Workbench();
  const probe = 'livenessProbe: {httpGet: {host: localhost, port: 80}, periodSeconds: 2}';
  bench.apply(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: pinned}, spec: {selector: {matchLabels: {app: pinned}},
    template: {metadata: {labels: {app: pinned}}, spec: {nodeName: old-host, containers: [{name: main, image: nginx}]}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: probed}, spec: {containers: [{name: main, image: nginx, ${probe}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: db}, spec: {containers: [{name: main, image: redis}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {name: db}, ports: [{port: 6379}]}}`);
  // By now the pinned pod has just been replaced.
  bench.wait(130);
  expect(bench.apps().problems.map(messageOf)).toMatchInlineSnapshot(`
    [
      "broken: Service db has no endpoints. Service \`db\` selects \`name=db\`, but \`db\` has no labels.",
      "broken: A probe keeps restarting probed. The probe for \`main\` sets \`host: localhost\`, so the kubelet connects to that address. Remove \`host\` to probe the pod’s IP.",
      "warning: pinned isn’t becoming ready. The pod is assigned to node \`old-host\`, which doesn’t exist.",
    ]
  `);
});

it('isn’t green while a policy drops requests, although that may be intended', () => {
  const bench = new Workbench();
  bench.run('kubectl run web --image=nginx --overrides=\'{"spec":{"nodeName":"w1-k8s"}}\'');
  bench.apply(`{apiVersion: v1, kind: Service, metadata: {name: web},
    spec: {type: NodePort, selector: {run: web}, ports: [{port: 80, nodePort: 30080}]}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: shut}, spec: {podSelector: {}}}`);
  bench.wait(30);
  bench.attempt('curl -m 2 192.168.1.102:30080');
  expect(bench.apps().health.state).toBe('degraded');
  expect(bench.apps().problems.map(messageOf)).toMatchInlineSnapshot(`
    [
      "note: A NetworkPolicy blocks traffic to web. Traffic that comes through node w2 can’t reach \`web\` on port \`80\`. NetworkPolicy \`shut\` restricts ingress, and no rule allows this traffic.",
    ]
  `);
  bench.run('kubectl delete networkpolicy shut');
  bench.wait(5);
  expect(bench.apps().health.state).toBe('well');
});
