// Tests what the application concludes from a workload's images.
import { expect, it } from 'vitest';
import { isRouter } from './application.ts';

it.each([
  ['registry.k8s.io/ingress-nginx/controller:v1.14.0', true],
  ['traefik:v3.6', true],
  ['envoyproxy/gateway:v1.5', true],
  ['traefik/whoami', false],
  ['kong/httpbin:0.2', false],
  ['registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6', false],
])('%s is a router: %s', (image, expected) => {
  expect(isRouter({ spec: { containers: [{ name: 'main', image }] } })).toBe(expected);
});
