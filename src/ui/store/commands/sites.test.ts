// Tests how the Browser panel reaches what the cluster serves.
import { expect, test } from 'vitest';
import { curlLine, sitesOf } from './sites.ts';
import { Ranking } from '#scene/view/subject.ts';

const object = (kind: string, name: string, spec: object, balancer?: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  spec,
  status: { loadBalancer: { ingress: balancer && [balancer] } },
});
const rules = [
  { host: 'shop.example.com', http: { paths: [{ path: '/' }, { path: '/api(/|$)(.*)' }] } },
];
const ports = [{ port: 80, nodePort: 30080 }];

test('a Service is reached by its load balancer, else by a node port, if it has one', () => {
  const services = [
    object('Service', 'a', { ports }, { ip: '1.2.3.4' }),
    object('Service', 'b', { ports }),
    object('Service', 'c', { ports: [{ port: 80 }] }),
  ];
  expect(sitesOf(services, '10.0.0.1').map(({ address }) => address)).toEqual([
    '1.2.3.4',
    '10.0.0.1:30080',
  ]);
});

test("a ClusterIP is forwarded if it serves HTTP, and the user's comes before the demo's", () => {
  const selector = { app: 'a' };
  const sites = sitesOf(
    [
      { ...object('Service', 'web', { ports }), metadata: { name: 'web', namespace: 'shop' } },
      object('Service', 'cache', { selector, ports: [{ port: 6379 }] }),
      object('Service', 'cart', { selector, ports: [{ port: 7070, name: 'grpc' }] }),
      object('Service', 'hello', { selector, ports: [{ port: 80 }] }),
    ],
    '10.0.0.1',
    new Ranking([{ namespace: 'shop', name: 'web', image: 'example.com/shop/web:1.4' }]),
  );

  expect(sites.map((site) => site.object)).toEqual(['Service hello', 'Service web']);
  expect(curlLine(`${sites[0]?.address}/a`, sites)).toMatch(
    /^kubectl port-forward service\/hello (\d+):80 .* curl http:\/\/localhost:\1\/a;/,
  );
});

test("an Ingress is reached by its controller's node port", () => {
  const sites = sitesOf(
    [
      object('Ingress', 'shop', { rules }, { ip: '10.0.0.2' }),
      object('Service', 'ingress-nginx-controller', { ports }),
    ],
    '10.0.0.1',
  );
  expect(sites.map(({ address }) => address)).toEqual([
    'shop.example.com:30080',
    'shop.example.com:30080/api',
  ]);
  expect(curlLine('shop.example.com:30080/a?b&c', sites)).toBe(
    `curl --resolve shop.example.com:30080:10.0.0.1 'http://shop.example.com:30080/a?b&c'`,
  );
});

test("an Ingress is reached by the name of a cloud's load balancer", () => {
  const sites = sitesOf(
    [object('Ingress', 'shop', { rules }, { hostname: 'lb.cloud' })],
    undefined,
  );
  expect(curlLine('shop.example.com/api', sites)).toBe(
    `curl -H 'Host: shop.example.com' http://lb.cloud/api`,
  );
});
