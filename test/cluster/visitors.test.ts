// Tests how many of the visitors' requests fail, and what the page says about the others.
import { expect, it } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { parseAction } from '#scene/tell/story/testing/play.ts';
import { say } from '#scene/tell/story/testing/words.ts';
import { entriesOf } from '#scene/draw/timeline/testing/check-timeline.ts';
import { visitorsOutcome } from '#ui/pictures/map/content/visitors-outcome.ts';

const stopDns = 'kubectl scale deployment coredns -n kube-system --replicas=0';

function start(...lines: readonly string[]): Workbench {
  const bench = new Workbench();
  for (const line of lines) bench.run(line);
  bench.wait(15);
  return bench;
}

const startSite = (flags = '') =>
  start(
    'kubectl create deployment site --image=nginx --replicas=3',
    `kubectl expose deployment site --port=80 ${flags}`,
  );

/** Sends ten requests per second to `site`, and counts them. */
function visit(bench: Workbench, seconds: number) {
  const { live } = bench;
  const fromMs = live.nowMs;
  if (live.scene.visits.all.length === 0) live.perform(parseAction('traffic site.default 10'));
  bench.wait(seconds);

  const { ok = 0, failed = 0 } =
    live.scene.visits.all[0]?.counts.between({ fromMs: fromMs + 1000, toMs: Infinity }) ?? {};
  expect(ok + failed).toBeGreaterThan(5 * seconds);
  return { ok, failed };
}

/** `site` calls `render` by name, whose three pods can serve 20 requests per second together. */
const startCaller = () =>
  start(
    'kubectl create deployment render --image=example.com/render:1 --replicas=3 --port=80',
    'kubectl set resources deployment render --limits=cpu=200m',
    `kubectl patch deployment render -p '{"spec":{"template":{"metadata":{"annotations":{"stand-in.terrarium/cpu-per-request":"30ms"}}}}}'`,
    'kubectl create deployment site --image=example.com/site:1 --port=80',
    'kubectl set env deployment site RENDER_URL=http://render/',
    'kubectl expose deployment render; kubectl expose deployment site',
    'kubectl rollout status deployment render',
  );

it.each(['', '--cluster-ip=None'])(
  'reaches a Service "%s" by name without CoreDNS and the control plane',
  (flags) => {
    const bench = startSite(flags);
    bench.run(stopDns);
    bench.wait(10);
    bench.live.perform(parseAction('off m-k8s'));

    expect(visit(bench, 10).failed).toBe(0);
  },
);

it('follows a Service that is deleted and created again', () => {
  const bench = startSite();
  visit(bench, 5);
  bench.run('kubectl delete service site');
  expect(visit(bench, 5).ok).toBe(0);

  bench.run('kubectl expose deployment site --port=80');
  bench.wait(1);
  expect(visit(bench, 5).failed).toBe(0);
});

it('loses no request at half of the CPU limit', () => {
  expect(visit(startCaller(), 60).failed).toBe(0);
});

it('gets answers from CoreDNS through its lame duck period, and charges the scale after it', () => {
  const bench = startCaller();
  visit(bench, 5);
  bench.run(stopDns);
  expect(visit(bench, 4).failed).toBe(0);

  const { failed } = visit(bench, 20);
  const { costs = [] } = entriesOf(bench.live).at(-1) ?? {};
  expect(failed).toBeGreaterThan(150);
  expect(costs.map(({ isMeanwhile }) => isMeanwhile)).toEqual([undefined]);
});

// CoreDNS runs on the master. Either the query is too late, or its answer.
it.each([30_000, 700])("charges a delay of %i ms for the backend's failed lookups", (delayMs) => {
  const bench = startCaller();
  const rule = `{kind: slow, from: [m-k8s], to: ['*'], delayMs: ${delayMs}}`;
  visit(bench, 5);
  bench.live.perform(parseAction(`{do: fault, name: slow, rule: ${rule}}`));
  bench.wait(8);
  bench.live.perform(parseAction('off docker.io'));
  bench.wait(20);

  const { failed = 0 } =
    bench.live.scene.visits.all[0]?.counts.between({ fromMs: 0, toMs: Infinity }) ?? {};
  const entries = entriesOf(bench.live).slice(-2);
  expect(failed).toBeGreaterThan(0);
  expect(
    entries.map(({ costs = [] }) => costs.map((each) => each.isMeanwhile ?? each.failed)),
  ).toEqual([[failed], []]);
});

it('names the status of an nginx without its index page', () => {
  const bench = startSite();
  bench.run(
    'for pod in $(kubectl get pods -o name); do kubectl exec $pod -- rm /usr/share/nginx/html/index.html; done',
  );
  visit(bench, 5);
  bench.live.perform(parseAction('off docker.io'));
  bench.live.perform(parseAction('off m-k8s'));
  bench.wait(15);

  const traffic = [...bench.live.scene.store.records()].filter((each) => each.table === 'traffic');
  const { steps = [], costs } = entriesOf(bench.live).at(-1) ?? {};
  const told = [...bench.apps().health.line, ...steps.map(({ sentence }) => sentence)];
  expect(visitorsOutcome(traffic)).toMatchObject({ code: 403, codePercent: 100 });
  expect(costs).toMatchObject([{ failed: 0, code: 403 }]);
  expect(told.map((each) => say('en', each)).filter((each) => each.includes('site'))).toEqual([
    'site responded with HTTP 403',
    'Requests to site.default get a response, with HTTP status 403.',
  ]);
});
