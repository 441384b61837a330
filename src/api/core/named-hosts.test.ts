import { expect, test } from 'vitest';
import { findNamedHosts } from './named-hosts.ts';

test.each([
  ['CART_ADDR', 'cart:7070', [{ name: 'cart', port: 7070, isAddress: true }]],
  ['DB_HOST', 'db', [{ name: 'db', isAddress: false }]],
  [
    'DSN',
    'postgres://me:secret@db-0.db.shop.svc.cluster.local:5432/x',
    [{ name: 'db', namespace: 'shop', port: 5432, isAddress: true }],
  ],
  ['', '--backend=api.shop', [{ name: 'api', namespace: 'shop', isAddress: false }]],
  [
    'nginx.conf',
    'location / { proxy_pass http://api/; }',
    [{ name: 'api', port: 80, isAddress: true }],
  ],
  [
    'nginx.conf',
    'upstream pool { server api:81; } location / { proxy_pass http://pool; }',
    [{ name: 'api', port: 81, isAddress: true }],
  ],
  [
    'nginx.conf',
    'location / { grpc_pass grpc://api; } upstream api { server api:81; }',
    [{ name: 'api', port: 81, isAddress: true }],
  ],
  ['MODE', 'web', []],
  ['URL', 'https://api.example.com/v1', []],
  ['LISTEN_ADDR', 'localhost:8080', []],
])('%s=%s', (key, value, hosts) => expect(findNamedHosts([{ key, value }])).toEqual(hosts));

// With a quadratic search, this would exceed the test's time limit.
test('finds a host behind thousands of very long words', () => {
  const long = Array.from({ length: 2000 }, () => ({ key: 'KEY', value: 'x'.repeat(20_000) }));
  const hosts = findNamedHosts([...long, { key: 'URL', value: 'http://db' }]);
  expect(hosts).toMatchObject([{ name: 'db', port: 80 }]);
});
