// The pod lifecycle close-up: runs, backoffs, probes and termination.
import { expect, it } from 'vitest';
import { lifeModel } from './life.ts';
import { LiteralHistory } from '../testing/literal-history.ts';

const app = { pod: 'shop/web', container: 'app' };
const started = () =>
  new LiteralHistory()
    .pod('web', { podIP: '10.0.0.7' })
    .at(1000)
    .trace('kubelet.container-started', app);
const modelOf = (history: LiteralHistory) =>
  lifeModel(history.snapshot(), { name: 'life', pod: app.pod });

it('counts a back-off from the exit, and ends it at the next start', () => {
  const exit = { exitCode: 137, reason: 'OOMKilled' };
  const history = started().trace('kubelet.container-started', { ...app, container: 'other' });
  history.at(5000).trace('kubelet.container-died', { ...app, ...exit });
  history.at(6000).trace('kubelet.backoff', { ...app, delayMs: 40_000 });
  expect(modelOf(history)).toMatchObject({
    address: '10.0.0.7',
    fromMs: 1000,
    toMs: 45_000,
    termination: undefined,
  });
  history.at(30_000).trace('kubelet.container-started', app);
  expect(modelOf(history)?.containers[0]?.spans).toEqual([
    { kind: 'run', fromMs: 1000, toMs: 5000, exit },
    { kind: 'backoff', fromMs: 5000, toMs: 30_000 },
    { kind: 'run', fromMs: 30_000 },
  ]);
});

it("marks a status that doesn't reflect the latest start or exit yet", () => {
  const history = started();
  const isStale = () => modelOf(history)?.isStatusStale;
  expect(isStale()).toBe(false);
  history.pod('web', { waiting: 'ContainerCreating' });
  expect(isStale()).toBe(true);
  history.at(2000).trace('kubelet.container-died', { ...app, exitCode: 1, reason: 'Error' });
  expect(isStale()).toBe(true);
  history.pod('web');
  expect(isStale()).toBe(true);
  history.pod('web', { waiting: 'CrashLoopBackOff' });
  expect(isStale()).toBe(false);
});

it('shows the last three minutes', () => {
  const history = started();
  for (const atMs of [119_999, 120_000])
    history.at(atMs).trace('prober.passed', { uid: 'web', container: 'app', probe: 'liveness' });
  expect(modelOf(history.at(300_000))).toMatchObject({
    fromMs: 120_000,
    toMs: 315_000,
    containers: [{ probes: [{ atMs: 120_000, success: true }] }],
  });
});

it.each([
  ['w1', 'frozen', true],
  ['w1', 'running', false],
  ['w2', 'frozen', false],
] as const)('with a process on %s that is %s, hangs is %s', (machine, state, hangs) => {
  expect(modelOf(started().process(machine, 'app/web', { state }))?.containers).toMatchObject([
    { hangs },
  ]);
});

it('shows the signals that followed the deletion, even after the pod is gone', () => {
  const history = started().trace('containerd.stopping', { podUid: 'web', signal: 'SIGTERM' });
  history.at(60_000).pod('web', {
    metadata: { deletionTimestamp: '1970-01-01T00:01:20Z', deletionGracePeriodSeconds: 20 },
    spec: { containers: [{ name: 'app', lifecycle: { preStop: { sleep: { seconds: 5 } } } }] },
  });
  history.at(65_000).trace('containerd.stopping', { podUid: 'web', signal: 'SIGTERM' });
  history.at(80_000).trace('containerd.stopping', { podUid: 'web', signal: 'SIGKILL' });
  expect(modelOf(history.delete('Pod', 'web'))).toMatchObject({
    fromMs: 45_000,
    termination: {
      sinceMs: 60_000,
      graceMs: 20_000,
      hasPreStop: true,
      sigtermMs: 65_000,
      sigkillMs: 80_000,
    },
  });
});

it('shows a grace period that a second deletion has shortened', () => {
  const history = started();
  const deletionTimestamp = '1970-01-01T00:05:00Z';
  for (const deletionGracePeriodSeconds of [300, 20, 0])
    history.pod('web', { metadata: { deletionTimestamp, deletionGracePeriodSeconds } });
  expect(modelOf(history)?.termination?.graceMs).toBe(20_000);
});

it('runs no preStop hook on a node without power', () => {
  const containers = [{ name: 'app', lifecycle: { preStop: { sleep: { seconds: 5 } } } }];
  const metadata = { deletionTimestamp: '1970-01-01T00:00:31Z' };
  const history = started().pod('web', { metadata, spec: { containers } });
  expect(modelOf(history)?.termination?.hasPreStop).toBe(true);
  expect(modelOf(history.powerOff('w1'))?.termination?.hasPreStop).toBe(false);
});
