// Tests network policies rule by rule: ingress to a database from several sources, and its egress.
import { describe, expect, it } from 'vitest';
import type { NetworkPolicy, NetworkPolicySpec } from '#api/generated/networking-v1.ts';
import { FilterTable } from '#kernel/network/filter.ts';
import { computeFilters, type PodEndpoint } from './policy-filters.ts';

const pod = (
  namespace: string,
  name: string,
  address: string,
  isLocal = false,
): PodEndpoint & { readonly isLocal: boolean } => ({
  namespace,
  labels: { name },
  address,
  isLocal,
  ports: [
    { name: 'sql', transport: 'tcp', port: name === 'db' ? 3306 : 3307 },
    { name: 'sql', transport: 'udp', port: 1 },
  ],
});
const pods = [
  pod('shop', 'db', '10.244.1.2', true),
  pod('shop', 'cart', '10.244.1.3', true),
  pod('shop', 'front', '10.244.2.2'),
  pod('else', 'cart', '10.244.2.3'),
];
const names = new Map([
  ...pods.map((each) => [each.address, `${each.namespace}/${each.labels['name'] ?? ''}`] as const),
  ['8.8.8.8', 'out'],
]);
const namespaces = new Map([
  ['shop', { team: 'a' }],
  ['else', { team: 'b' }],
]);
const policyOf = (spec: NetworkPolicySpec, name = 'p', namespace = 'shop'): NetworkPolicy => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name, namespace },
  spec: { policyTypes: ['Ingress'], podSelector: { matchLabels: { name: 'db' } }, ...spec },
});

/** Other peers that may reach the database, or that it may reach, on that port. */
function allowed(
  direction: 'ingress' | 'egress',
  policies: readonly NetworkPolicy[],
  port: number,
  transport: 'tcp' | 'udp' = 'tcp',
): string {
  const table = new FilterTable();
  table.set(
    'calico',
    computeFilters(
      { policies, pods, namespaces },
      pods.filter(({ isLocal }) => isLocal),
    ),
  );

  const db = '10.244.1.2';
  return [...names]
    .filter(([other]) => other !== db)
    .filter(([other]) => {
      const packet =
        direction === 'ingress' ? { source: other, target: db } : { source: db, target: other };

      return table.findDrop(db, direction, { transport, port, ...packet }) === undefined;
    })
    .map(([, name]) => name)
    .join(' ');
}

const everybody = 'shop/cart shop/front else/cart out';
const cart = { podSelector: { matchLabels: { name: 'cart' } } };

describe('ingress', () => {
  it.each<[string, NetworkPolicySpec[], number, string]>([
    ['no policy at all', [], 3306, everybody],
    ['a policy for other pods', [{ podSelector: { matchLabels: { name: 'x' } } }], 3306, everybody],
    ['a policy for egress alone', [{ policyTypes: ['Egress'] }], 3306, everybody],
    ['no rules', [{}], 3306, ''],
    ['an empty rule', [{ ingress: [{}] }], 3306, everybody],
    ['pods of the same namespace', [{ ingress: [{ from: [cart] }] }], 3306, 'shop/cart'],
    [
      'all pods of the same namespace',
      [{ ingress: [{ from: [{ podSelector: {} }] }] }],
      3306,
      'shop/cart shop/front',
    ],
    [
      'a namespace',
      [{ ingress: [{ from: [{ namespaceSelector: { matchLabels: { team: 'b' } } }] }] }],
      3306,
      'else/cart',
    ],
    [
      'pods of any namespace',
      [{ ingress: [{ from: [{ namespaceSelector: {}, ...cart }] }] }],
      3306,
      'shop/cart else/cart',
    ],
    [
      'a block without a part',
      [
        {
          ingress: [{ from: [{ ipBlock: { cidr: '10.244.0.0/16', except: ['10.244.2.0/24'] } }] }],
        },
      ],
      3306,
      'shop/cart',
    ],
    [
      'the port',
      [{ ingress: [{ from: [cart], ports: [{ protocol: 'TCP', port: 3306 }] }] }],
      3306,
      'shop/cart',
    ],
    [
      'another port',
      [{ ingress: [{ from: [cart], ports: [{ protocol: 'TCP', port: 80 }] }] }],
      3306,
      '',
    ],
    ['a range', [{ ingress: [{ ports: [{ port: 3300, endPort: 3310 }] }] }], 3306, everybody],
    ['behind the range', [{ ingress: [{ ports: [{ port: 3300, endPort: 3305 }] }] }], 3306, ''],
    ['the port by name', [{ ingress: [{ ports: [{ port: 'sql' }] }] }], 3306, everybody],
    ['a name that means another port', [{ ingress: [{ ports: [{ port: 'sql' }] }] }], 3307, ''],
    ['a name that the pod does not have', [{ ingress: [{ ports: [{ port: 'web' }] }] }], 3306, ''],
    ['a protocol alone', [{ ingress: [{ ports: [{ protocol: 'UDP' }] }] }], 3306, ''],
    [
      'two policies add up',
      [
        { ingress: [{ from: [cart] }] },
        { ingress: [{ from: [{ ipBlock: { cidr: '8.8.8.8/32' } }] }] },
      ],
      3306,
      'shop/cart out',
    ],
  ])('%s', (_, specs, port, expected) =>
    expect(
      allowed(
        'ingress',
        specs.map((spec, index) => policyOf(spec, `p${index}`)),
        port,
      ),
    ).toBe(expected),
  );
  it('does not reach over to another namespace', () =>
    expect(allowed('ingress', [policyOf({}, 'p', 'else')], 3306)).toBe(everybody));
});

describe('egress', () => {
  it.each<[string, NetworkPolicySpec, number, string]>([
    ['no rules', {}, 80, ''],
    ['pods', { egress: [{ to: [cart] }] }, 80, 'shop/cart'],
    [
      'the name that the peers give the port',
      { egress: [{ ports: [{ port: 'sql' }] }] },
      3307,
      'shop/cart shop/front else/cart',
    ],
    [
      'a block',
      { egress: [{ to: [{ ipBlock: { cidr: '0.0.0.0/0', except: ['10.0.0.0/8'] } }] }] },
      80,
      'out',
    ],
  ])('%s', (_, spec, port, expected) =>
    expect(allowed('egress', [policyOf({ policyTypes: ['Egress'], ...spec })], port)).toBe(
      expected,
    ),
  );
});

it('names the policies that select a pod, and guards only pods of the node', () => {
  const policies = [policyOf({ podSelector: {} }, 'all'), policyOf({}, 'a-db')];
  expect(
    computeFilters(
      { policies, pods, namespaces },
      pods.filter(({ isLocal }) => isLocal),
    ).map(({ address, ingress }) => [address, ingress?.policies]),
  ).toEqual([
    ['10.244.1.2', ['shop/a-db', 'shop/all']],
    ['10.244.1.3', ['shop/all']],
  ]);
});
