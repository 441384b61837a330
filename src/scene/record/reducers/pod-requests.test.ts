import { expect, test } from 'vitest';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { requestsIdOf, type RequestsRecord } from '../records.ts';

/** By the pod's node. */
function countsOf({ live }: Workbench): Record<string, RequestsRecord | undefined> {
  const { store } = live.scene;
  const pods = [...store.records()].filter((each) => each.table === 'pod');

  return Object.fromEntries(
    pods
      .filter(({ name }) => name.startsWith('web-'))
      .map(({ id, node }) => [node, store.get(requestsIdOf(id)) as RequestsRecord | undefined]),
  );
}

const totalOf = (bench: Workbench, outcome: 'answered' | 'failed') =>
  Object.values(countsOf(bench)).reduce((sum, each) => sum + (each?.[outcome] ?? 0), 0);

test('each request counts once, at the pod that it was sent to, and probes never', () => {
  const bench = new Workbench();
  bench.run('kubectl create deployment web --image=nginx:1.27 --replicas=3');
  bench.run(
    `kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{"port":80}}}]}}}}'`,
  );
  bench.run('kubectl expose deployment web --port=80');
  bench.run(`kubectl run client --image=nginx:1.27 --overrides='{"spec":{"nodeName":"w2-k8s"}}'`);
  bench.wait(40);
  expect(Object.values(countsOf(bench))).toEqual([undefined, undefined, undefined]);

  const send = () => {
    bench.run(`kubectl exec client -- sh -c 'for i in $(seq 12); do curl -s -m 1 web; done; true'`);
    bench.wait(5);
  };

  send();
  expect([totalOf(bench, 'answered'), totalOf(bench, 'failed')]).toEqual([12, 0]);

  bench.live.perform({ do: 'power', machine: 'w3-k8s', on: false });
  send();

  const { 'w3-k8s': lost, 'w2-k8s': healthy } = countsOf(bench);
  expect(lost?.isFailing).toBe(true);
  expect(healthy).toMatchObject({ failed: 0, isFailing: false });
  expect(totalOf(bench, 'answered') + (lost?.failed ?? 0)).toBe(24);

  bench.run('kubectl delete deployment web; kubectl delete pods -l app=web --force');
  bench.wait(5);
  expect([...bench.live.scene.store.records()].filter(({ table }) => table === 'requests')).toEqual(
    [],
  );
});
