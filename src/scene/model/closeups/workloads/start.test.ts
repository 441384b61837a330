// The pod startup close-up: which of the kubelet's stages are done, and which one failed.
import { expect, it } from 'vitest';
import type { Pod } from '#api/generated/core-v1.ts';
import { startModel } from './start.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

const pod = 'shop/web';
const app = { pod, container: 'app' };
const pending = (spec: Partial<Pod['spec']> = {}) =>
  new LiteralHistory().pod('web', { spec, waiting: 'ContainerCreating' });
const withSandbox = (history = pending()) =>
  history.trace('kubelet.sandbox-created', { pod, ip: '10.0.0.7' });
const modelOf = (history: LiteralHistory) => startModel(history.snapshot(), { name: 'start', pod });
const statesOf = (history: LiteralHistory) =>
  modelOf(history)
    ?.stages.map(({ stage, state }) => `${stage}:${state}`)
    .join(' ');
const failureOf = (history: LiteralHistory) =>
  modelOf(history)?.stages.find(({ state }) => state === 'failed');

it('goes through the stages in order', () => {
  const history = pending({ volumes: [{ name: 'kube-api-access-x' }] });
  expect(statesOf(history)).toBe(
    'sandbox:now address:ahead image:ahead container:ahead ready:ahead',
  );
  expect(statesOf(withSandbox(history))).toBe(
    'sandbox:done address:done image:now container:ahead ready:ahead',
  );
  history.trace('kubelet.container-started', app);
  expect(statesOf(history)).toBe('sandbox:done address:done image:done container:done ready:now');
  history.trace('kubelet.status', { pod, ready: true });
  expect(modelOf(history)).toMatchObject({ isReady: true, address: '10.0.0.7' });
});

it("doesn't highlight the next stage in a story step", () => {
  expect(startModel(withSandbox().step(), { name: 'start', pod })?.stages[2]?.state).toBe('ahead');
});

it.each([
  [false, { bytes: 7000, tookMs: 900 }],
  [true, undefined],
])('with isCached %s, the download is %j', (isCached, download) => {
  const history = withSandbox().trace('kubelet.pulling', app);
  history.trace('containerd.pulled', { image: 'redis', isCached: false, sizeBytes: 1, tookMs: 2 });
  history.trace('containerd.pulled', {
    image: 'docker.io/library/nginx:1.27',
    isCached,
    sizeBytes: 7000,
    tookMs: 900,
  });
  expect(modelOf(history)?.containers).toMatchObject([
    { registry: 'docker.io', imageStage: { state: 'done', download } },
  ]);
});

it.each([
  ['kubelet.mount-failed', 'volumes'],
  ['kubelet.sandbox-failed', 'sandbox'],
  ['kubelet.pull-failed', 'image'],
  ['kubelet.container-failed', 'container'],
] as const)('%s fails the stage %s', (type, stage) => {
  expect(failureOf(pending().trace(type, { ...app, message: 'why' }))).toMatchObject({
    stage,
    failure: 'why',
  });
});

it('blames only the readiness probe for a pod that is not Ready', () => {
  const history = withSandbox().trace('kubelet.container-started', app);
  history.trace('kubelet.probe', { ...app, probe: 'readiness', success: false, output: '503' });
  history.trace('kubelet.probe', { ...app, probe: 'liveness', success: false, output: '500' });
  expect(failureOf(history)).toMatchObject({ stage: 'ready', failure: '503' });
});

it('waits for an init container to succeed, but only for a sidecar to start', () => {
  const history = withSandbox(
    pending({ initContainers: [{ name: 'proxy', restartPolicy: 'Always' }, { name: 'migrate' }] }),
  );
  for (const container of ['proxy', 'migrate'])
    history.trace('kubelet.container-started', { pod, container });
  expect(statesOf(history)).toContain('container:done image:done init:now');
  history.trace('kubelet.container-died', {
    pod,
    container: 'migrate',
    exitCode: 3,
    reason: 'Error',
  });
  expect(failureOf(history)).toMatchObject({ stage: 'init', failure: 'Error, exit code 3' });
  history.trace('kubelet.container-died', { pod, container: 'migrate', exitCode: 0 });
  expect(statesOf(history)).toContain('init:done image:now');
});

it('forgets a back-off once the container has started', () => {
  const history = withSandbox().trace('kubelet.backoff', { ...app, delayMs: 10_000 });
  expect(modelOf(history)?.backOffMs).toBe(10_000);
  expect(modelOf(history.trace('kubelet.container-started', app))?.backOffMs).toBeUndefined();
});
