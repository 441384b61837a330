// Tests which first manifests are applied in the demo's cluster.
import { expect, it } from 'vitest';
import { gatewayApi } from '#api/add-ons/gateway.ts';
import { metrics } from '#api/add-ons/metrics.ts';
import { shop } from '#api/add-ons/shop.ts';
import { storage } from '#api/add-ons/storage.ts';
import hello from '../../store/files/hello.yaml?raw';
import { belongsWithDemo } from './belongs-with-demo.ts';
import database from './examples/database.yaml?raw';

const configMap = (metadata: string, value = '') =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: ${metadata}\ndata: {url: "${value}"}`;

it.each<[string, readonly string[], boolean]>([
  ['hello.yaml', [hello], false],
  ['a file with a typo', ['kind: [Deployment'], false],
  ["the shop's own manifest", [shop], true],
  ['an object in the shop', [hello, configMap('{name: a, namespace: shop}')], true],
  ['the same as JSON', ['{"metadata": {"namespace": "shop"}}'], true],
  ['a kustomization for the shop', ['namespace: shop\nresources: [a.yaml]'], true],
  ["the host of the shop's Service", [configMap('{name: a}', 'http://cart.shop:80')], true],
  ['a similar namespace', [configMap('{name: a, namespace: shop-dev}')], false],
  ['a host on the internet', [configMap('{name: a}', 'https://web.shop.example.com')], false],
  ['metrics-server', [metrics], true],
  ['the Gateway API', [gatewayApi], true],
  ['a provisioner', [storage], true],
  ['a provisioner with a database', [storage, database], false],
])('%s', (_, texts, belongs) => {
  expect(belongsWithDemo(texts)).toBe(belongs);
});
