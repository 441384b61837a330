import { expect, it } from 'vitest';
import { say } from '../../../tell/story/testing/words.ts';
import { LiteralHistory } from '../testing/literal-history.ts';
import { httpRouteTable, ingressTable } from './routes.ts';
import type { MatchTable } from './table.ts';

const rows = (table: MatchTable | undefined) =>
  table?.candidates.map(({ name, values, result }) => `${name} ${values}: ${say('en', result)}`);
const services = () => new LiteralHistory().put('Service', 'a').put('Service', 'b');

it('merges the Ingresses of one class, with the longer path first', () => {
  const ingress = (ingressClassName: string, host: string, path: string, name: string) => ({
    spec: {
      ingressClassName,
      rules: [{ host, http: { paths: [{ path, backend: { service: { name } } }] } }],
    },
  });
  const history = services()
    .put('Ingress', 'i1', ingress('nginx', 'x.example', '/', 'a'))
    .put('Ingress', 'i2', ingress('nginx', 'y.example', '/', 'gone'))
    .put('Ingress', 'i3', ingress('nginx', 'x.example', '/news', 'b'))
    .put('Ingress', 'i4', ingress('other', 'z.example', '/', 'a'));
  expect(rows(ingressTable(history.snapshot(), 'shop', 'i1'))).toEqual([
    'x.example/news b: Longer path: checked first',
    'x.example/ a: Checked after longer paths',
    'y.example/ gone: No such Service',
  ]);
});

it('turns the weights of an HTTPRoute into shares', () => {
  const backendRefs = [{ name: 'a', weight: 3 }, { name: 'b' }];
  const history = services().put('HTTPRoute', 'r', {
    spec: { parentRefs: [{ name: 'public' }], hostnames: ['x.example'], rules: [{ backendRefs }] },
  });
  expect(rows(httpRouteTable(history.snapshot(), 'shop', 'r'))).toEqual([
    'x.example/ a: Gets 75% of requests',
    'x.example/ b: Gets 25% of requests',
  ]);
});

it('gives no rule all requests when another has the same path', () => {
  const rules = [
    { backendRefs: [{ name: 'a' }] },
    { backendRefs: [{ name: 'c', namespace: 'other' }] },
  ];
  const history = services()
    .put('Service', 'c', { metadata: { namespace: 'other' } })
    .put('HTTPRoute', 'r', { spec: { parentRefs: [{ name: 'public' }], rules } });
  expect(rows(httpRouteTable(history.snapshot(), 'shop', 'r'))).toEqual([
    '*/ a: Another rule has this path',
    '*/ c: Another rule has this path',
  ]);
});
