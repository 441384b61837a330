// Tests that stories make no false claims. `STORY_SEEDS=1000 npx vitest run truth` tries more
// seeds.
import { expect, it } from 'vitest';
import { newRun } from '#session/run/opening.ts';
import { application } from '../../draw/apps/testing/mistakes.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { findFalseClaims } from './testing/false-claims.ts';
import { say } from './testing/words.ts';
import { findFalseLiveValues } from './testing/false-live-values.ts';
import { findGaps, openShop } from './testing/coverage.ts';
import { seedsFrom } from '#test/testing/seeds.ts';

const seeds = seedsFrom('STORY_SEEDS', 6);

it.each(seeds)('the stories of seed %i say nothing false', (seed) =>
  expect([...findFalseClaims(seed)]).toEqual([]),
);

it.each(seeds)('the story of seed %i covers what its input caused, and nothing else', (seed) =>
  expect(findGaps(seed)).toEqual([]),
);

it('waits for the requests that fail once the last terminating pod has stopped', () => {
  const bench = openShop('default', 1);
  bench.run('kubectl create quota small --hard=pods=2');
  bench.wait(5);

  const story = bench.story(bench.run('kubectl delete pods -l app=web --wait=false'));
  expect(story?.steps.map(({ beat }) => beat)).toContain('traffic');
});

it('tells the same story for each spelling of a command', () => {
  // Without --force, the shop's preStop hook would save every request.
  const [first, ...others] = [
    'kubectl delete pods -l app=cart -n shop --force',
    'kubectl -n shop get pods -o name | grep cart | xargs kubectl delete --force',
    'true && kubectl delete --selector app=cart po --force',
  ].map((line) => {
    const bench = openShop('default', 1);
    return bench
      .story(bench.run(line))
      ?.steps.map(({ id }) => id)
      // These steps explain the spelling itself: its flags, and its selector.
      .filter((id) => !/^(client-work|selection):/.test(id))
      .sort();
  });
  expect(first).toContainEqual(expect.stringMatching(/^traffic:failing-web\.shop.*-true#0$/));
  expect(others).toEqual([first, first]);
});

it('tells the same story while it happens and half an hour later', () => {
  const [early, late] = [0, 1800].map((seconds) => {
    const bench = openShop('default', 1);
    const root = bench.run('kubectl taint node w1-k8s repair=yes:NoExecute');
    bench.wait(seconds);

    const { steps, end } = bench.story(root) ?? {};
    return { steps, rows: end?.summary?.rows };
  });
  expect(early?.steps?.length).toBeGreaterThan(5);
  expect(late).toEqual(early);
});

it.each(seeds.filter((seed) => seed % 5 === 1))(
  'the live close-ups of seed %i equal kubectl',
  (seed) => expect([...findFalseLiveValues(seed)]).toEqual([]),
);

it('offers power only to the master that has none, although another is cut off', () => {
  const bench = new Workbench(newRun('ha'));
  bench.live.perform({
    do: 'fault',
    name: 'cut',
    rule: { kind: 'cut', from: ['m3-k8s'], to: ['*'] },
  });
  bench.wait(10);

  const { remedy } =
    bench.story(bench.live.perform({ do: 'power', machine: 'm1-k8s', on: false }).event) ?? {};
  expect(remedy && say('en', remedy.label)).toBe('Power on m1');
});

it('tells a line that runs kubectl under another name', () => {
  const bench = new Workbench();
  bench.run('alias kc=kubectl');

  const root = bench.run('kc create deployment web --image=nginx');
  expect(bench.story(root)?.steps.map(({ beat }) => beat)).toContain('etcd');
});

it('follows the Deployment of a file that begins with its Service', () => {
  const bench = new Workbench(newRun('ha'));
  const documents = application('web').split('---\n');
  const service = documents.filter((text) => /kind: Service\b/.test(text));
  const others = documents.filter((text) => !service.includes(text));
  const steps = bench.story(bench.apply([...service, ...others].join('---\n')))?.unfolded;
  const beats = [...new Set(steps?.map(({ beat }) => beat))];
  expect(beats.slice(-5)).toEqual(['controllers', 'scheduler', 'kubelet', 'ready', 'service']);
});

it('tells the download of the followed pod, although its node pulls another image first', () => {
  const bench = new Workbench(newRun('single'));
  const file = [application('db').replace('nginx:1.27', 'postgres:17'), application('web')].join(
    '---\n',
  );
  const { objectStories = [] } = bench.story(bench.apply(file)) ?? {};
  const downloads = objectStories.map(({ root }) =>
    bench.story(root)?.unfolded?.find(({ sentence }) => sentence.key === 'explain.pod-start.pulls'),
  );
  expect(downloads.map((step) => step?.sentence.params['image'])).toEqual(['postgres', 'nginx']);
});

it('includes what is typed into an interactive command', () => {
  const bench = new Workbench(newRun('single'));
  const line = 'kubectl run box --image=busybox -it --rm --restart=Never -- sh';
  const { event } = bench.live.perform({ do: 'run', machine: 'laptop', line });
  for (const text of ['nslookup kubernetes\n', 'exit\n']) {
    bench.wait(10);
    bench.live.perform({ do: 'input', machine: 'laptop', text });
  }

  const { beats, end } = bench.story(event) ?? {};
  expect(beats).toContain('dns');
  expect(end && say('en', end.sentence)).toBe(
    'CoreDNS resolves `kubernetes.default.svc.cluster.local` to 10.96.0.1.',
  );
});

it('names only the policies that limit ingress to the called pod', () => {
  const bench = new Workbench();
  const policy = (name: string, app: string, rules: string) =>
    bench.apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}},
      spec: {podSelector: {matchLabels: {run: ${app}}}, ${rules}}}`);

  const policyStep = () => {
    bench.wait(5);

    const story = bench.story(bench.run('kubectl exec client -- curl -s web'));
    const step = story?.steps.find(({ beat }) => beat === 'policy');
    return step && say('en', step.sentence);
  };

  bench.run('kubectl run web --image=nginx --port=80 --expose && kubectl run client --image=nginx');
  bench.run('kubectl wait --for=condition=Ready pod/web pod/client --timeout=90s');
  policy('out', 'web', 'policyTypes: [Egress]');
  policy('other-pod', 'client', 'policyTypes: [Ingress]');
  expect(policyStep()).toMatch(/^No NetworkPolicy selects web for ingress/);

  policy('in', 'web', 'ingress: [{}]');
  expect(policyStep()).toContain('limited by NetworkPolicy in, but this connection');
});

it('reports a new problem although another object already had the same one', () => {
  const bench = new Workbench(newRun('single'));
  const endOf = (line: string) => {
    const [problem] = bench.story(bench.run(line))?.end?.summary?.problems ?? [];
    return problem && say('en', problem);
  };

  const names = ['first', 'second'];
  for (const name of names) endOf(`kubectl run ${name} --image=nginx --port=80 --expose`);

  // Each command writes a pod, which breaks the Service in front of it.
  const breakIt = (name: string) => endOf(`kubectl label pod ${name} run=other --overwrite`);
  expect(names.map(breakIt)).toEqual(names.map((name) => `Service ${name} has no endpoints`));

  // A problem that was repaired is new when it comes back.
  endOf('kubectl label pod first run=first --overwrite');
  expect(breakIt('first')).toBe('Service first has no endpoints');
});
