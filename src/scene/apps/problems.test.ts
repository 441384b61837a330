// Mistakes are found and explained in the reader's own values, and healthy applications are left in
// peace.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { newRun } from '#session/opening.ts';
import type { Problem } from './problem.ts';
import { beforeAll, describe, expect, it } from 'vitest';
import { textsOf } from '../story/testing/words.ts';
import type { Apps } from './apps.ts';
import { rules } from './find-problems.ts';
import { application, mistakes } from './testing/mistakes.ts';
import { example, wordsOf, Workbench } from './testing/workbench.ts';

describe('a mistake in the second application of a file', () => {
  it.each(mistakes)('is found by $rule, and the story does not end in success', (mistake) => {
    const bench = new Workbench();
    bench.run('kubectl create namespace second');
    const second = application('web', mistake).replaceAll(
      /^metadata: \{/gm,
      'metadata: {namespace: second, ',
    );
    const story = bench.story(bench.apply(`${application('fine')}---\n${second}`));
    bench.wait(70);
    const { problems } = bench.apps();
    const problem = problems.find(({ rule }) => rule === mistake.rule);
    expect(problems.map(({ rule }) => rule)).toContain(mistake.rule);
    expect(problems.filter(({ object }) => !object.includes('/second/'))).toEqual([]);
    if (problem === undefined) return;
    for (const value of mistake.shows)
      expect(wordsOf(problem)).toContain(value.replaceAll('NAME', 'web'));
    expect(wordsOf(problem, 'ko')).toMatch(/^[^!{]*[가-힣]/);
    const rows = story?.rows ?? [];
    expect(rows.find(({ object }) => object === 'Deployment/default/fine')?.state).toBe('ready');
    expect(story?.hasFailed).toBe(true);
  });
});

describe('a cluster in which several things go wrong later', () => {
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'closed' },
    spec: { podSelector: {} },
  };
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: {
      storageClassName: 'fats',
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    },
  };
  const on = (node: string) => `--overrides='{"spec":{"nodeName":"${node}"}}'`;
  const cases = [
    {
      rule: 'call-dropped',
      shows: '`closed`',
      line: 'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80; kubectl run caller --image=busybox --env=WEB=web -- sh -c "while true; do wget -T 2 http://web:80; sleep 5; done"',
      object: policy,
    },
    {
      rule: 'selects-no-pod',
      shows: 'app=wbe',
      line: 'kubectl create pdb spare --selector=app=wbe --min-available=1',
    },
    {
      rule: 'pods-refused',
      shows: 'PodSecurity',
      line: 'kubectl create namespace strict; kubectl label namespace strict pod-security.kubernetes.io/enforce=restricted; kubectl create deployment loose -n strict --image=nginx',
    },
    {
      rule: 'unknown-host',
      shows: '`wbe`',
      line: 'kubectl run lost --image=example.com/lost --env=WEB_URL=http://wbe:80',
    },
    {
      rule: 'autoscaler-without-requests',
      shows: '`nginx`',
      line: 'kubectl autoscale deployment web --max=3',
    },
    { rule: 'claim-unbound', shows: '`fats`', line: 'true', object: claim },
    {
      rule: 'finalizer-holds',
      shows: 'example.com/keep',
      line: `kubectl create configmap kept; kubectl patch configmap kept -p '{"metadata":{"finalizers":["example.com/keep"]}}'; kubectl delete configmap kept --wait=false`,
    },
    {
      rule: 'not-simulated',
      shows: 'does not simulate',
      line: `kubectl run odd --image=nginx --overrides='{"spec":{"hostIPC":true}}'`,
    },
    {
      rule: 'node-lost',
      shows: 'w3-k8s',
      line: `kubectl run stranded --image=nginx ${on('w3-k8s')}`,
    },
    {
      rule: 'evicted',
      shows: 'w2-k8s',
      line: `kubectl run greedy --image=busybox --overrides='{"spec":{"nodeName":"w2-k8s","containers":[{"name":"greedy","image":"busybox","command":["sh","-c","dd if=/dev/zero of=/big bs=1M count=8; sleep 999"],"resources":{"limits":{"ephemeral-storage":"1Mi"}}}]}}'`,
    },
  ];
  let problems: readonly Problem[] = [];
  let dropped: Apps['dropped'] = {};
  beforeAll(() => {
    const bench = new Workbench({ ...newRun('default'), equipped: true });
    bench.run('kubectl cordon w3-k8s');
    for (const { line, object } of cases)
      bench.run(
        object === undefined ? line : `${line}; kubectl apply -f -`,
        JSON.stringify(object),
      );
    bench.wait(10);
    bench.live.perform({ do: 'power', machine: 'w3-k8s', on: false });
    bench.wait(80);
    ({ problems, dropped } = bench.apps());
  });

  it.each(cases)('shows $rule', ({ rule, shows }) => {
    expect(problems.flatMap((each) => (each.rule === rule ? wordsOf(each) : [])).join()).toContain(
      shows,
    );
  });

  it('ends the dropped call at the fence of its callee', () => {
    const fence = { direction: 'ingress', policies: ['closed'] };
    expect(dropped).toEqual({
      'Pod/default/caller > Service/default/web': fence,
      'Service/default/web > Deployment/default/web': fence,
    });
  });

  it('leaves no rule untried', () => {
    const tried = [...mistakes, ...cases].map(({ rule }) => rule);
    expect(rules.map(({ name }) => name).filter((name) => !tried.includes(name))).toEqual([
      'policy-not-enforced',
    ]);
  });
});

it('says that the network of a cloud ignores a policy', () => {
  const bench = new Workbench(newRun('eks'));
  const { hasFailed } =
    bench.story(
      bench.apply(
        '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {}}}',
      ),
    ) ?? {};
  bench.wait(3);
  expect([hasFailed, ...bench.apps().problems.map(({ rule }) => rule)]).toEqual([
    true,
    'policy-not-enforced',
  ]);
});

describe('a healthy application', () => {
  const shared = (name: string) => `../shared/manifests/${name}.yaml`;
  const check = (text: string) => {
    const bench = new Workbench();
    bench.story(bench.apply(text));
    bench.wait(5);
    for (const addOn of new Set(bench.apps().problems.flatMap(({ install }) => install ?? [])))
      bench.install(addOn);
    bench.wait(150);
    const { problems, spaces } = bench.apps();
    expect(problems.filter(({ level }) => level !== 'note').map((each) => wordsOf(each))).toEqual(
      [],
    );
    expect(spaces.some(({ isSystem, nodes }) => !isSystem && nodes.length > 1)).toBe(true);
  };
  it.each(['shop', 'notes', 'blog'])(
    'shows no problem once the offered add-ons are installed: %s',
    (name) => check(example(name)),
  );
  for (const name of ['online-boutique', 'guestbook', 'voting-app', 'podinfo'])
    it.skipIf(!existsSync(shared(name)))(`shows no problem: ${name}`, () =>
      check(readFileSync(shared(name), 'utf8')),
    );
});

it('the offered load balancer carries a request from the laptop to a pod', () => {
  const bench = new Workbench();
  bench.run(
    'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80 --type=LoadBalancer',
  );
  bench.install('load-balancer');
  bench.wait(30);
  expect(bench.story(bench.run('curl -m 5 192.168.1.240'))?.end?.sentence).toMatchObject({
    key: 'end.request',
    params: { status: 200 },
  });
});

it('shows the problems of the moment that is asked for', () => {
  const bench = new Workbench();
  bench.story(bench.apply(application('web', mistakes[0])));
  bench.wait(5);
  const brokenMs = bench.live.nowMs;
  bench.story(bench.apply(application('web')));
  expect(bench.apps().problems).toEqual([]);
  const places = [{ object: 'Service/default/web' }, { object: 'Deployment/default/web' }];
  expect(bench.apps({}, brokenMs).problems).toMatchObject([
    { rule: 'selector-finds-nothing', places },
  ]);
});

it('has a title and a sentence in both languages for every rule, and the lesson that it names', () => {
  const lessons = readdirSync('lessons');
  for (const { name, lesson } of rules) {
    for (const language of ['en', 'ko']) {
      const keys = Object.keys(textsOf(language, 'problems')).map((key) => key.replace(/_.*/, ''));
      expect(keys).toEqual(expect.arrayContaining([`problem.${name}`, `problem.${name}.title`]));
    }
    if (lesson !== undefined)
      expect(lessons.map((folder) => folder.replace(/^\d+-/, ''))).toContain(lesson);
  }
});
