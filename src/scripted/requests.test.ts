// The stops of requests that are written out by hand.
import { expect, test } from 'vitest';
import { formatText } from '#text/formats.ts';
import type { PodOnPath, TracedRequest } from '#scene/tell/story/traced-requests.ts';
import { findDecisions } from './requests.ts';

const pod = (name: string, node: string): PodOnPath => ({
  namespace: 'default',
  name,
  node: `${node}-k8s`,
  workload: `Deployment/default/${name.replace(/-.*/, '')}`,
});

const workload = { name: 'echo', nodes: ['w2-k8s', 'w3-k8s'] };
const service = { ref: 'Service/default/echo', readyPods: 2, workload };
const entrance = { node: 'w1-k8s', port: 30090, kind: 'node port', isBalanced: false } as const;
const arrived = {
  atMs: 0,
  service,
  callee: pod('echo-a', 'w2'),
  port: 80,
  policies: [],
  onward: [],
};
const nodePort: TracedRequest = { ...arrived, entrance, proxyNode: 'w1-k8s' };
const fromPod: TracedRequest = {
  ...arrived,
  caller: pod('web-a', 'w2'),
  callerNode: 'w2-k8s',
  proxyNode: 'w2-k8s',
};

const rule = { route: 'Ingress/default/site', match: '/api', service: 'default/echo' };
const routing = {
  type: 'route.chosen',
  kind: 'Ingress',
  host: '10.0.0.1',
  path: '/api/x',
} as const;
const routed: TracedRequest = { ...arrived, entrance, routing: { ...routing, rule } };
const unrouted = { callee: undefined, port: undefined };
const refused: TracedRequest = { ...fromPod, callee: undefined, failure: { kind: 'no-endpoints' } };
const policies = ['NetworkPolicy/default/guard'];
const dropped = { kind: 'dropped', policies: ['default/guard'], direction: 'ingress' } as const;

const captionsOf = (requests: readonly TracedRequest[]) =>
  findDecisions(requests).map(({ sentences }) =>
    sentences.map(({ text, params }) => formatText(text, params, 'en')).join(' '),
  );

test.each<[string, readonly TracedRequest[], readonly (string | RegExp)[]]>([
  [
    'a node port on a node without a pod',
    [nodePort],
    [
      'A client calls port 30090 of w1, which has no echo pod.',
      "kube-proxy's rules forward the request to echo-a on w2.",
    ],
  ],
  [
    'a node port on a node with one',
    [{ ...nodePort, entrance: { ...entrance, node: 'w2-k8s' }, proxyNode: 'w2-k8s' }],
    [/port 30090 of w2\.$/, /echo-a on the same node/],
  ],
  [
    'a LoadBalancer',
    [{ ...nodePort, entrance: { ...entrance, kind: 'loadbalancer IP' } }],
    [/echo's external address, which leads to w1/, /kube-proxy/],
  ],
  [
    'a chosen pod whose node is down',
    [{ ...nodePort, failure: { kind: 'unreachable', machine: 'w2-k8s' } }],
    [/port 30090/, /echo-a on w2/, /^w2 doesn't answer/],
  ],
  [
    'an Ingress, without its address',
    [routed],
    [/requests \/api\/x,/, /rule for \/api /, /picks echo-a/],
  ],
  ['no rule', [{ ...routed, ...unrouted, routing }], [/requests/, /404/]],
  [
    'a redirect',
    [{ ...routed, ...unrouted }],
    [/requests/, /matches/, /answers the request itself/],
  ],
  [
    'a policy that allows it',
    [{ ...fromPod, policies }],
    ['web calls Service echo.', /kube-proxy/, /guard allows this call from web/],
  ],
  [
    'a policy that drops it, with no pod to choose',
    [{ ...fromPod, service: { ...service, readyPods: 1 }, policies, failure: dropped }],
    ['web calls Service echo.', /guard doesn't allow this call from web/],
  ],
  [
    'an egress policy on the controller',
    [{ ...routed, policies, failure: { ...dropped, direction: 'egress' } }],
    [/requests/, /matches/, "The request doesn't get through."],
  ],
  [
    'a refusal by a Service without ready pods',
    [{ ...refused, service: { ...service, readyPods: 0 } }],
    [/calls Service/, /has no ready pod/],
  ],
  [
    'a refusal by a Service with ready pods',
    [refused],
    [/calls Service/, "The request doesn't get through."],
  ],
  [
    'a hostPort',
    [{ ...nodePort, service: undefined }],
    [/port 30090/, 'The request reaches echo-a on w2.'],
  ],
  [
    'a default backend that the controller refuses',
    [
      {
        ...routed,
        ...unrouted,
        service: undefined,
        routing: { ...routing, rule: { route: rule.route, match: '' } },
      },
    ],
    [/requests/, /answers the request itself/],
  ],
  [
    'requests to two pods',
    [fromPod, { ...fromPod, callee: pod('echo-b', 'w3') }],
    [/calls Service/, 'The requests are spread over 2 pods.'],
  ],
  ['requests to one pod', [fromPod, fromPod], [/calls Service/, /Each of the 2 requests takes/]],
  [
    'two callers in one command',
    [fromPod, { ...fromPod, caller: pod('db-0', 'w2') }],
    [/^web calls/, /kube-proxy/, /^db calls/, /kube-proxy/],
  ],
  [
    'a pod that calls another',
    [{ ...nodePort, onward: [{ ...fromPod, service: { ...service, ref: 'Service/default/db' } }] }],
    [/client/, /kube-proxy/, 'To answer, echo-a calls db.'],
  ],
])('%s', (_, requests, captions) => {
  expect(captionsOf(requests)).toEqual(
    captions.map((each) => (typeof each === 'string' ? each : expect.stringMatching(each))),
  );
});
