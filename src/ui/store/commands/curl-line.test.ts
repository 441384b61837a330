// Tests which sites a cluster has, and how the Browser reaches them.
import { expect, test } from 'vitest';
import { LiteralCluster } from '#scene/judge/diagnosis/testing/literal-cluster.ts';
import { sitesOf } from '#scene/model/sites.ts';
import { curlLine } from './curl-line.ts';

const cluster = () => new LiteralCluster().machine('w1', { role: 'worker', address: '10.1.0.1' });
const publishedAt = (address: object) => ({ status: { loadBalancer: { ingress: [address] } } });

const ports = [
  { port: 80, nodePort: 30080 },
  { port: 443, nodePort: 30443 },
];
const to = (name: string, path: string) => ({ path, backend: { service: { name } } });
const rules = [
  {
    host: 'shop.example.com',
    http: { paths: [to('api', '/api(/|$)(.*)'), to('store', '/?(.*)')] },
  },
];

const behindController = (spec: object) =>
  sitesOf(
    cluster()
      .put('Ingress', 'shop', { spec })
      .service('ingress-nginx-controller', { ports })
      .application(),
  );

test('a load balancer comes before a node port, and that before a ClusterIP', () => {
  const app = cluster()
    .service('a', { ports: [{ port: 80 }] })
    .service('b', { type: 'NodePort', ports })
    .service('c', { type: 'LoadBalancer', ports }, publishedAt({ ip: '1.2.3.4' }))
    .application();

  expect(sitesOf(app).map(({ address }) => address)).toEqual([
    '1.2.3.4',
    '10.1.0.1:30080',
    expect.stringMatching(/^localhost:/),
  ]);
});

test('a ClusterIP is forwarded if it serves HTTP, and one that nothing calls comes first', () => {
  const sites = sitesOf(
    cluster()
      .service('api', { ports: [{ port: 80 }] })
      .service('cache', { ports: [{ port: 6379 }] })
      .service('cart', { ports: [{ port: 7070, name: 'grpc' }] })
      .service('hello', { ports: [{ port: 80 }] })
      .workload('hello', { container: { env: [{ name: 'API', value: 'http://api' }] } })
      .application(),
  );

  expect(sites.map(({ target }) => target)).toEqual(['hello.team', 'api.team']);
  expect(curlLine(`${sites[0]?.address}/a`, sites)).toMatch(
    /^kubectl port-forward -n team service\/hello (\d+):80 .* curl http:\/\/localhost:\1\/a;/,
  );
});

test("an Ingress is reached by its controller's node port, its root first", () => {
  const sites = behindController({ rules });
  expect(sites.map(({ address }) => address)).toEqual([
    'shop.example.com:30080',
    'shop.example.com:30080/api',
  ]);
  expect(curlLine('shop.example.com:30080/a?b&c', sites)).toBe(
    `curl --resolve shop.example.com:30080:10.1.0.1 'http://shop.example.com:30080/a?b&c'`,
  );
});

test('a host with a certificate is opened over HTTPS', () => {
  const [site] = behindController({ rules, tls: [{ hosts: ['*.example.com'] }] });
  expect(site?.address).toBe('https://shop.example.com:30443');
});

test("an Ingress is reached by the name of a cloud's load balancer", () => {
  const ingress = { spec: { rules }, ...publishedAt({ hostname: 'lb.cloud' }) };
  const sites = sitesOf(cluster().put('Ingress', 'shop', ingress).application());
  expect(curlLine('shop.example.com/api', sites)).toBe(
    `curl -H 'Host: shop.example.com' http://lb.cloud/api`,
  );
});
