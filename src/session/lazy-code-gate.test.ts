// A cluster boots without the tools' code, what people do waits for it, and no history depends on
// when it came.
import { describe, expect, it } from 'vitest';
import { assembleCluster } from '#cluster/assemble-cluster.ts';
import { LiveRun } from './live-run.ts';
import { openCluster } from './open-cluster.ts';
import { openWith } from './open-world.ts';
import { presetNames, protocolVersion, type Run, cloudPresets } from '#actions/run.ts';
import type { FromSession, ToSession } from './protocol.ts';
import { Driver } from './testing/drive.ts';
import { LazyCodeGate } from './lazy-code-gate.ts';

const run: Run = {
  version: protocolVersion,
  preset: 'single',
  seed: 1,
  epochMs: 1767225600000,
  inputs: [],
};
const command = { do: 'run', machine: 'laptop', line: 'kubectl get nodes' } as const;
const action: ToSession = { kind: 'command', id: 900, command };
const why: ToSession = { kind: 'query', id: 901, query: { query: 'why', of: 1 } };
const start = (each: Run): ToSession => ({
  kind: 'control',
  control: { control: 'start', run: each, untilMs: 20_000, playing: true, speed: 10 },
});

/** A session behind a gate, as in the page's worker. */
function gated(): {
  readonly page: Driver;
  readonly gate: LazyCodeGate;
  readonly said: FromSession[];
} {
  const page = new Driver(openCluster);
  const output: FromSession[] = [];
  const gate = new LazyCodeGate(
    (message) => {
      page.session.receive(message);
      page.settle();
    },
    (message) => output.push(message),
    (ahead) => page.session.bootAhead(ahead),
  );
  return { page, gate, said: output };
}

describe('before the lazy code has loaded', () => {
  it('a managed cluster does not start', () => {
    const delivered: ToSession[] = [];
    const gate = new LazyCodeGate(
      (message) => delivered.push(message),
      () => {},
    );
    gate.receive(start({ ...run, preset: 'eks' }));
    expect(delivered).toHaveLength(0);
    gate.open();
    expect(delivered).toHaveLength(1);
  });

  it.each(presetNames.filter((name) => !cloudPresets.includes(name)))(
    '%s boots without it',
    (preset) => {
      const asked: string[] = [];
      const open = openWith((what, options) =>
        assembleCluster(what, options, (name) => void asked.push(name)),
      );
      new LiveRun(open, { ...run, preset }).advance(60_000);
      expect(asked).toEqual([]);
    },
  );

  it('a run with inputs boots meanwhile, and comes to the same history', () => {
    const typed = start({ ...run, inputs: [{ atMs: 19_000, command }] });
    const [early, late] = [gated(), gated()];
    early.gate.receive(typed);
    expect(early.page.terminal).toEqual([]);
    early.gate.open();
    late.gate.open();
    late.gate.receive(typed);
    expect(early.page.terminal.map(({ text }) => text).join('')).toContain('Ready');
    expect(early.page.terminal).toEqual(late.page.terminal);
  });

  it('a command waits, and is recorded at the moment at which it reaches the run', () => {
    const { page, gate } = gated();
    gate.receive(start(run));
    gate.receive(action);
    page.pass(1000);
    expect(page.answerTo(900)).toBeUndefined();
    const cameMs = page.frame.nowMs;
    expect(cameMs).toBeGreaterThan(20_000);
    gate.open();
    expect(page.answerTo(900)).toMatchObject({ kind: 'accepted', atMs: cameMs });
    page.pass(2000);
    expect(page.terminal.map(({ text }) => text).join('')).toContain('Ready');
  });

  it('messages behind a held command keep their order; a new run drops them and answers pending queries', () => {
    const { page, gate } = gated();
    gate.receive(start(run));
    gate.receive(action);
    gate.receive({ kind: 'control', control: { control: 'pause' } });
    gate.receive(why);
    page.pass(100);
    expect(page.frame.playing).toBe(true);
    expect(page.answerTo(901)).toBeUndefined();
    gate.receive(start({ ...run, seed: 2 }));
    expect(page.answerTo(901)).toBeDefined();
    gate.open();
    expect(page.run).toMatchObject({ seed: 2, inputs: [] });
    expect(page.answerTo(900)).toBeUndefined();
  });

  it('a run with inputs starts once the code is there, with the same history as without the delay', () => {
    const { page, gate } = gated();
    const played: Run = { ...run, inputs: [{ atMs: 15_000, command }] };
    gate.receive(start(played));
    page.pass(100);
    expect(page.restarts).toBe(0);
    gate.open();
    expect(page.restarts).toBe(1);
    const plain = new Driver(openCluster);
    plain.session.receive(start(played));
    plain.settle();
    expect(page.query({ query: 'hash' })).toBe(plain.query({ query: 'hash' }));
  });
});

it('if loading fails, the cluster keeps running and commands are refused with the reason', () => {
  const { page, gate, said: output } = gated();
  gate.receive(start(run));
  gate.receive(action);
  gate.fail('offline');
  gate.receive(action);
  const refused = { kind: 'refused', id: 900, refusal: { key: 'no-tools', params: {} } };
  expect(output).toEqual([{ kind: 'tools', problem: 'offline' }, refused, refused]);
  const atMs = page.frame.nowMs;
  page.pass(500);
  expect(page.frame.nowMs).toBeGreaterThan(atMs);
  expect(page.crash).toBeUndefined();
});
