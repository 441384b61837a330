// Tests that stand-ins call the Services named in their settings, and honor their pods'
// annotations.
import { beforeAll, expect, it } from 'vitest';
import type { TraceEvent } from '#kernel/world.ts';
import type { WorkloadEvent } from '#programs/workloads/events.ts';
import { type Laptop, laptopOf } from '../testing/laptop.ts';
import { startCluster } from '../testing/manifests.ts';

let laptop: Laptop;

function pod(
  name: string,
  container: object = {},
  told: Record<string, string> = {},
  spec: object = {},
): object {
  const annotations = Object.fromEntries(
    Object.entries(told).map(([key, value]) => [`stand-in.terrarium/${key}`, value]),
  );
  const containers = [{ name: 'app', image: 'myapp:dev', ...container }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: name }, annotations },
    spec: { containers, ...spec },
  };
}

const service = (name: string, port = 80, more: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { selector: { app: name }, ports: [{ port }], ...more },
});
const env = (values: Record<string, string>): object => ({
  env: Object.entries(values).map(([name, value]) => ({ name, value })),
});

function create(...objects: readonly object[]): void {
  expect(laptop.apply(objects.map((each) => JSON.stringify(each)).join('\n---\n'))).not.toMatch(
    /error/i,
  );
}

const visit = (name: string): string =>
  laptop.ask(`kubectl exec box -- curl -s -m 20 -w '%{http_code}' ${name}`);

/** The status of one visit, and the calls that it caused. */
function traceVisit(name: string): { readonly status: string; readonly calls: readonly string[] } {
  const events = new Map<number, TraceEvent>();
  laptop.world.onTrace((event) => void events.set(event.id, event));

  const status = visit(name).slice(-3);
  const comesFromVisit = (event: TraceEvent | undefined): boolean =>
    event !== undefined &&
    (event.process.startsWith('curl') || comesFromVisit(events.get(event.cause)));
  const calls = [...events.values()].filter(
    (event) => event.data.type === 'workload.called' && comesFromVisit(event),
  );

  return {
    status,
    calls: calls.map(({ process, data }) => {
      const { host, port, outcome } = data as WorkloadEvent;
      return `${process.replace('app/', '')} > ${host}:${port} ${outcome}`;
    }),
  };
}

beforeAll(() => {
  laptop = laptopOf(startCluster());

  const settings = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'cart' },
    data: { 'app.yaml': 'store:\n  host: db\n' },
  };
  const mount = { volumeMounts: [{ name: 'settings', mountPath: '/etc/app' }] };
  create(
    pod('box', { image: 'busybox', args: ['sleep', '9999'] }),
    settings,
    pod(
      'front',
      env({
        API_URL: 'http://api',
        CART_ADDR: 'cart:80',
        LATER_HOST: 'later',
        OWN_URL: 'http://front',
      }),
    ),
    pod('api', { args: ['--cart-addr', 'cart', '--callback=http://front/'] }),
    pod('cart', mount, {}, { volumes: [{ name: 'settings', configMap: { name: 'cart' } }] }),
    pod('db', { image: 'redis:7' }),
    pod('lenient', env({ DB_HOST: 'db' }), { 'on-failed-call': 'ignore' }),
    pod('told', env({ API_URL: 'http://api' }), { calls: 'told, nowhere:81' }),
    pod('flaky', {}, { fails: '100%' }),
    pod(
      'leaky',
      { resources: { limits: { memory: '100Mi' } } },
      { 'memory-per-request': '120Mi' },
      { restartPolicy: 'Always' },
    ),
    pod('stubborn', {}, { 'stops-after-sigterm': 'never' }),
    ...['front', 'api', 'cart', 'lenient', 'told', 'flaky', 'leaky'].map((name) => service(name)),
    service('db', 6379, { clusterIP: 'None' }),
  );
  laptop.sh('kubectl wait --for=condition=Ready pod --all --timeout=120s; sleep 3');
});

it('one visit calls each Service that exists once, also one that speaks no HTTP', () => {
  const calls = ['front > api:80 ok', 'cart > db:6379 ok', 'front > cart:80 ok'];
  expect([traceVisit('front'), traceVisit('front')]).toEqual(
    [1, 2].map(() => ({ status: '200', calls })),
  );
  expect(traceVisit('front/healthz').calls).toEqual([]);
  expect(laptop.sh('kubectl logs front')).toMatch(
    /assumed.*calls those of these that are Services: api, cart, later, front;/,
  );
});

it('a Service that is created later is called from then on, even after it is deleted', () => {
  create(service('later'));
  laptop.pass(3);
  expect(visit('front')).toMatch(/the call to later:80 failed: .*connection refused\n500$/);
  laptop.sh('kubectl delete service later; sleep 35');
  expect(traceVisit('front').calls.at(-1)).toBe('front > later:80 failed');

  create(service('later', 80, { selector: { app: 'api' } }));
  laptop.pass(35);
  expect(traceVisit('front').status).toBe('200');
});

it('a failed call fails every caller above it, unless that is switched off', () => {
  laptop.sh('kubectl delete pod db; sleep 35');
  expect(traceVisit('front')).toEqual({
    status: '500',
    calls: [
      'front > api:80 ok',
      'cart > db:6379 failed',
      'front > cart:80 failed',
      'front > later:80 ok',
    ],
  });
  expect(traceVisit('lenient')).toEqual({ status: '200', calls: ['lenient > db:6379 failed'] });
});

it('declared calls replace the guessed ones, need no Service, and do not loop', () =>
  expect(traceVisit('told')).toEqual({
    status: '500',
    calls: ['told > told:80 ok', 'told > nowhere:81 failed'],
  }));

it('requests fail or leak as the annotations say', () => {
  expect(visit('flaky')).toMatch(/500$/);
  expect(visit('leaky')).toMatch(/200$/);
  laptop.until('kubectl describe pod leaky', /OOMKilled/);
});

it('starts, ends and stops as the annotations say', () => {
  const never = { restartPolicy: 'Never' };
  create(
    pod(
      'slow',
      { readinessProbe: { periodSeconds: 1, httpGet: { port: 80 } } },
      { 'listens-after': '40s' },
    ),
    pod('crash', {}, { 'ends-after': '30s', 'exit-code': '3' }, never),
    pod('once', {}, {}, never),
    pod('wrong', {}, { fails: 'often' }, never),
  );

  const states = (): string =>
    laptop.sh(`kubectl get pods slow crash once wrong --no-headers | awk '{ print $2, $3 }'`);
  laptop.pass(20);
  expect(states()).toBe('0/1 Running\n1/1 Running\n0/1 Completed\n0/1 Error\n');
  expect(laptop.sh('kubectl logs wrong')).toContain(
    'stand-in.terrarium/fails must be a percentage such as 10%, not "often"',
  );
  laptop.sh('kubectl delete pod stubborn flaky --wait=false; sleep 25');
  expect(states()).toBe('1/1 Running\n0/1 Error\n0/1 Completed\n0/1 Error\n');
  expect(laptop.sh('kubectl get pod crash -o jsonpath={..terminated.exitCode}')).toBe('3');
  expect(laptop.sh('kubectl get pods stubborn flaky --ignore-not-found -o name')).toBe(
    'pod/stubborn\n',
  );
});
