// Tests NetworkPolicies from a shop's manifest on a full cluster: timeouts for blocked traffic,
// names that no longer resolve, and the resulting trace.
import { beforeAll, describe, expect, it } from 'vitest';
import type { TraceEvent } from '#kernel/world.ts';
import { ConformanceBench, type Json, podOf } from '../testing/conformance-bench.ts';

const policy = (name: string, spec: Json, namespace = 'shop'): Json => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name, namespace },
  spec,
});
/** As in sock-shop's manifest: a selector without labels selects everything. */
const fromPods = (name: string, from: readonly string[], port?: number): Json =>
  policy(`${name}-access`, {
    podSelector: { matchLabels: name === 'all' ? null : { name } },
    ingress: [
      {
        from: from.map((each) => ({ podSelector: { matchLabels: { name: each } } })),
        ...(port === undefined ? {} : { ports: [{ protocol: 'TCP', port }] }),
      },
    ],
  });

describe('network policies', () => {
  let bench: ConformanceBench;
  const drops: TraceEvent[] = [];
  const address = (pod: string): string => bench.value(`pod ${pod} -n shop`, '.status.podIP');
  const exec = (pod: string, ...command: string[]): string =>
    bench.kubectl('exec', '-n', 'shop', pod, '--', ...command).text.trim();

  /** `open`, or the first word of agnhost's error for a failed connection. */
  const connect = (from: string, target: string): string => {
    const text = exec(from, '/agnhost', 'connect', target, '--timeout=1s');
    return text === '' ? 'open' : (text.split(':')[0] as string);
  };

  const apply = (...objects: Json[]): void => {
    bench.create(...objects);
    bench.sleep(500);
  };

  const clear = (): void => {
    expect(bench.kubectl('delete netpol --all -n shop').code).toBe(0);
    bench.sleep(500);
  };

  beforeAll(() => {
    bench = new ConformanceBench('default');
    bench.world.onTrace((event) => void (event.data.type === 'net.dropped' && drops.push(event)));
    bench.namespace('shop');

    const server = {
      args: ['netexec', '--http-port=80'],
      ports: [{ name: 'web', containerPort: 80 }],
    };
    const names = ['front-end', 'cart', 'carts-db', 'orders'];
    bench.create(
      ...names.map((name) =>
        podOf(name, { [name]: server }, {}, { namespace: 'shop', labels: { name } }),
      ),
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'carts-db', namespace: 'shop' },
        spec: { selector: { name: 'carts-db' }, ports: [{ port: 27_017, targetPort: 80 }] },
      },
    );
    for (const name of names) bench.ready(`${name} -n shop`);
    bench.sleep(3000);
  });

  it('close a pod to all but those that its rules name; a Service is judged by its pod and that port', () => {
    expect(['cart', 'orders'].map((from) => connect(from, 'carts-db:27017'))).toEqual([
      'open',
      'open',
    ]);
    apply(fromPods('carts-db', ['cart'], 80));
    expect(['cart', 'orders'].map((from) => connect(from, 'carts-db:27017'))).toEqual([
      'open',
      'TIMEOUT',
    ]);
    expect(connect('cart', `${address('carts-db')}:81`)).toBe('TIMEOUT');

    const fell = drops.find(
      ({ data }) => (data as { readonly source?: string }).source === address('orders'),
    );
    expect(fell).toMatchObject({
      machine: bench.value('pod carts-db -n shop', '.spec.nodeName'),
      data: {
        target: `${address('carts-db')}:80`,
        direction: 'ingress',
        policies: ['shop/carts-db-access'],
      },
    });
    clear();
    expect(connect('orders', 'carts-db:27017')).toBe('open');
  });

  it('are additive: one denies all, others allow their peers, and probes still arrive', () => {
    apply(fromPods('all', ['cortex']), fromPods('cart', ['front-end', 'orders'], 80));

    const seen = ['front-end', 'orders', 'carts-db'].map((from) =>
      connect(from, `${address('cart')}:80`),
    );
    expect([...seen, connect('cart', `${address('orders')}:80`)]).toEqual([
      'open',
      'open',
      'TIMEOUT',
      'TIMEOUT',
    ]);

    const probed = {
      args: ['netexec', '--http-port=80'],
      readinessProbe: { httpGet: { path: '/healthz', port: 80 }, periodSeconds: 1 },
    };
    bench.create(podOf('probed', { probed }, {}, { namespace: 'shop' }));
    bench.ready('probed -n shop');
    clear();
  });

  it('that deny egress stop DNS until port 53 is allowed', () => {
    const lookUp = (): string => exec('cart', 'nslookup', 'carts-db');
    expect(lookUp()).toContain('Address: ');
    apply(policy('deny', { podSelector: {}, policyTypes: ['Ingress', 'Egress'] }));
    expect(lookUp()).toContain('connection timed out; no servers could be reached');
    expect(connect('cart', `${address('orders')}:80`)).toBe('TIMEOUT');
    apply(
      policy('dns', {
        podSelector: {},
        policyTypes: ['Egress'],
        egress: [
          {
            to: [
              {
                namespaceSelector: {
                  matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' },
                },
              },
            ],
            ports: [{ protocol: 'UDP', port: 53 }],
          },
        ],
      }),
    );
    expect(lookUp()).toContain('Address: ');
    expect(connect('cart', 'carts-db:27017')).toBe('TIMEOUT');
    clear();
  });

  it('that name a protocol without a port close the other protocol', () => {
    const askByUdp = (): string =>
      exec(
        'cart',
        '/agnhost',
        'connect',
        `${address('orders')}:8081`,
        '--protocol=udp',
        '--timeout=1s',
      );
    expect(askByUdp()).toBe('');
    apply(policy('tcp', { podSelector: {}, ingress: [{ ports: [{ protocol: 'TCP' }] }] }));
    expect(connect('cart', `${address('orders')}:80`)).toBe('open');
    expect(askByUdp()).toMatch(/^TIMEOUT/);
    clear();
  });

  it('guard a pod before its containers run', () => {
    apply(policy('deny', { podSelector: {}, policyTypes: ['Egress'] }));

    const early = { args: ['connect', `${address('orders')}:80`, '--timeout=2s'] };
    bench.create(podOf('early', { early }, {}, { namespace: 'shop' }));
    bench.phase('early -n shop', 'Failed');
    expect(bench.logs('early', '-n', 'shop')).toContain('TIMEOUT');
    clear();
  });
});
