// Tests the delays that make a manifest unsafe: routes lag behind endpoints, and the kubelet is slow
// to back off from a liveness probe.
import { expect, it } from 'vitest';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { newRun } from '#session/run/opening.ts';

const preStop = `kubectl patch deployment web -p '{"spec": {"template": {"spec": {"containers": [
  {"name": "web", "lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}]}}}}'`;

/** Returns how many requests fail while web is scaled down from ten pods. */
function countLosses(bench: Workbench, target: string, replicas: number): number {
  const visitors = { do: 'traffic', name: `client-${bench.live.nowMs}`, target } as const;
  bench.run('kubectl scale deployment web --replicas=10 && kubectl rollout status deployment web');
  bench.wait(15);

  bench.live.perform({ ...visitors, ratePerSecond: 100 });
  bench.run(`sleep 1; kubectl scale deployment web --replicas=${replicas}`);
  bench.wait(9);
  bench.live.perform({ ...visitors, ratePerSecond: 0 });

  return [...bench.live.scene.store.records()]
    .flatMap((each) =>
      each.table === 'traffic' && each.name === visitors.name ? each.seconds : [],
    )
    .reduce((sum, { failed }) => sum + failed, 0);
}

const ingress = 'ingress-nginx-controller.ingress-nginx';

function startWeb(): Workbench {
  const bench = new Workbench(newRun('default'));
  bench.install('ingress');
  bench.wait(30);
  bench.run('kubectl create deployment web --image=example.com/web:1 --port=80');
  bench.run("kubectl expose deployment web && kubectl create ingress web --rule='/*=web:80'");
  return bench;
}

const print = (bench: Workbench, line: string): string => bench.attempt(`${line} >&2`).errors;

it('ingress-nginx tries another pod, so it answers 502 only if many stop at once', () => {
  const bench = startWeb();
  const logs = 'kubectl logs -n ingress-nginx -l app.kubernetes.io/name=ingress-nginx --tail=2000';

  countLosses(bench, ingress, 9);
  expect(print(bench, logs)).not.toContain('" 502 ');

  countLosses(bench, ingress, 1);
  expect(print(bench, logs)).toContain('" 502 ');
});

it.each(['web.default', ingress])('scaling down loses requests to %s without preStop', (target) => {
  const bench = startWeb();

  expect(countLosses(bench, target, 2)).toBeGreaterThan(0);
  expect(bench.apps().problems.map(({ rule }) => rule)).toEqual(['requests-lost']);

  bench.run(preStop);
  expect(countLosses(bench, target, 2)).toBe(0);
});

it('a container that fails its liveness probe backs off only once the delay exceeds its life', () => {
  const bench = new Workbench(newRun('default'));
  const container = { name: 'c', image: 'nginx:1.27', livenessProbe: { httpGet: { port: 81 } } };
  const overrides = JSON.stringify({ spec: { containers: [container] } });
  bench.run(`kubectl run p --image=nginx:1.27 --overrides='${overrides}'`);

  bench.wait(112);
  expect(print(bench, 'kubectl get pod p')).toMatch(/Running +[34] /);
  expect(print(bench, 'kubectl get events')).not.toContain('BackOff');

  bench.wait(60);
  expect(print(bench, 'kubectl get events')).toContain('BackOff');
});
