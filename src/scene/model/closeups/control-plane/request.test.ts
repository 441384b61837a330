// The request close-up: how far a request got through the API server's stages.
import { expect, it } from 'vitest';
import { requestModel } from './request.ts';
import { createRequest, LiteralHistory } from '../testing/literal-history.ts';

function send(fields: Partial<typeof createRequest> = {}) {
  const history = new LiteralHistory();
  history.request = { ...createRequest, ...fields };
  return history;
}

const modelOf = (history: LiteralHistory) => requestModel(history.snapshot(), { name: 'request' });
const statesOf = (history: LiteralHistory) =>
  modelOf(history)
    ?.gates.map(({ state }) => state)
    .join(' ');

it('moves on with each event', () => {
  const history = send({ query: [['dryRun', 'All']] });
  expect(statesOf(history)).toBe('ahead ahead ahead ahead ahead ahead');
  history.trace('apiserver.authenticated', { user: 'kim', method: 'certificate' });
  expect(statesOf(history)).toBe('here ahead ahead ahead ahead ahead');
  history.trace('apiserver.authorized', {
    allowed: true,
    reason: 'RoleBinding "team" of Role "editor"',
  });
  expect(statesOf(history)).toBe('passed here ahead ahead ahead ahead');
  expect(statesOf(history.trace('apiserver.validated'))).toBe(
    'passed passed passed here ahead ahead',
  );
  expect(statesOf(history.trace('etcd.proposed'))).toBe('passed passed passed passed passed here');
  expect(modelOf(history)).toMatchObject({
    user: { name: 'kim', method: 'certificate' },
    role: 'editor',
    url: `${createRequest.path}?dryRun=All`,
  });
});

it.each([
  ['get', ['authenticate', 'authorize', 'store']],
  ['list', ['authenticate', 'authorize', 'store']],
  ['delete', ['authenticate', 'authorize', 'admit', 'store']],
])('%s passes only %j', (verb, gates) => {
  expect(modelOf(send({ verb }))?.gates.map(({ gate }) => gate)).toEqual(gates);
});

it.each([
  ['validate', 'spec.replicas: Invalid value: -1', 'passed'],
  ['decode', 'unknown field "spec.replicas"', 'ahead'],
] as const)('marks the field that the stage %s rejects', (stage, message, mutation) => {
  const body = {
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { paused: true, replicas: -1 },
  };
  const history = send({ body }).trace('apiserver.refused', { stage, code: 422, message });
  expect(statesOf(history)).toBe(`passed passed ${mutation} refused ahead ahead`);
  expect(modelOf(history)?.lines.filter(({ isRefused }) => isRefused)).toMatchObject([
    { text: 'replicas: -1' },
  ]);
});

it.each([
  [false, 'failed calling webhook "a.example": timeout', 'passed passed refused'],
  [true, 'admission webhook "a.example" denied the request', 'refused ahead ahead'],
  [true, 'spec.replicas: Invalid value: -1', 'passed refused ahead'],
])('stops at a webhook (mutating: %s) only if it is the cause: %s', (mutating, message, states) => {
  const history = send()
    .trace('apiserver.webhook', { webhook: 'a.example', mutating })
    .trace('apiserver.refused', { stage: 'validate', code: 422, message });
  expect(statesOf(history)).toBe(`passed passed ${states} ahead`);
});

it.each([
  ['failed calling webhook "a.example": timeout', 'a.example', false],
  ['admission webhook "a.example" denied the request', undefined, true],
])(
  'shows a webhook instead of the object only if the call failed: %s',
  (message, name, hasLines) => {
    const history = send().trace('apiserver.mutated', {
      plugin: 'defaults',
      before: {},
      after: { kind: 'Pod' },
    });
    const model = modelOf(
      history.trace('apiserver.refused', { stage: 'admit', code: 500, message }),
    );
    expect([model?.failedWebhook, model?.lines.length !== 0]).toEqual([name, hasLines]);
  },
);
