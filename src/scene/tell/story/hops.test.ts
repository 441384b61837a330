// Tests what slow motion plays, and its chapters, on literal bursts.
import { describe, expect, it } from 'vitest';
import { verbatim } from '#text/text.ts';
import { hopsOf, type Detail } from './hops.ts';
import type { StepKind } from './step-kinds.ts';
import type { BirthBeat, Burst, NumberedStep, Wave } from './story.ts';
import { chaptersOf, inChapters } from './chapters.ts';

/** A step's sentence is its beat. */
const step = (beat: string, atMs: number, more?: Partial<NumberedStep>): NumberedStep => ({
  id: beat,
  event: 0,
  atMs,
  beat,
  sentence: verbatim(beat),
  highlighted: [beat],
  arrows: [],
  number: 1,
  isRoutine: false,
  ...more,
});

/** `wavesMs` has the time of each wave. */
const burst = (steps: readonly NumberedStep[], ...wavesMs: readonly number[]): Burst => ({
  steps,
  waves: wavesMs.map((atMs) => ({
    sentence: verbatim('wave'),
    arrows: [],
    highlighted: [],
    fromMs: atMs,
    toMs: atMs,
    state: 'creating',
    reachedMs: atMs,
    replaces: false,
  })),
  births: [],
  stepNumber: 1,
  isFirstCreation: false,
});

const trip = [step('request', 1, { kind: 'trip' }), step('etcd', 2, { kind: 'trip' })];
const usual = [step('controllers', 5), step('scheduler', 8), step('kubelet', 12)];
const scaleUp = burst([...trip, ...usual, step('ready', 600)], 10, 598);
const inFull = 'request etcd controllers scheduler kubelet ready';

/** One wave a second. */
const waves = (count: number, fromMs = 1000) =>
  Array.from({ length: count }, (_, index) => burst([], fromMs + index * 1000));
const pods = (count: number) => Array<string>(count).fill('pods').join(' ');

const played = (...args: Parameters<typeof hopsOf>): string =>
  hopsOf(...args)
    .filter(({ durationMs }) => durationMs > 0)
    .map(({ beat }) => beat)
    .join(' ');
const kindsOf = (...args: Parameters<typeof hopsOf>) =>
  inChapters(hopsOf(...args))
    .at(-1)
    ?.chapters.map(({ kind }) => kind)
    .join(' ');

describe('hopsOf', () => {
  it.each<[string, readonly Burst[], Detail, string]>([
    ['a typed change is a flash and its waves', [scaleUp], 'changes', 'request pods pods'],

    ['a lesson can follow each component', [scaleUp], 'everything', inFull],
    ['so does the first creation', [{ ...scaleUp, isFirstCreation: true }], 'changes', inFull],
    [
      'a write that fails is no flash',
      [burst([step('request', 1), step('etcd', 2)])],
      'changes',
      'request etcd',
    ],
    [
      'a routine step that changes no pod is left out',
      [burst([step('kubelet', 1, { isRoutine: true }), step('service', 2)])],
      'changes',
      'service',
    ],
    [
      'what happens to a node keeps its place around a wave',
      [burst([step('node', 1), step('service', 4), step('eviction', 90)], 3)],
      'changes',
      'node pods eviction',
    ],
    [
      'ten waves follow the trip, however long the rollout is',
      [burst(trip), ...waves(40)],
      'changes',
      `request ${pods(10)}`,
    ],
    ['a rest begins a new row', [...waves(12), ...waves(2, 21_000)], 'changes', pods(12)],
  ])('%s', (_name, bursts, detail, expected) => {
    expect(played(bursts, detail)).toBe(expected);
  });

  it('skips a whole row that begins soon after the user caught up, and has the same chapters', () => {
    const bursts = [scaleUp, ...waves(10), ...waves(1, 60_000)];
    expect(played(bursts, 'changes', 500)).toBe('pods');
    expect(kindsOf(bursts, 'changes', 500)).toEqual(kindsOf(bursts, 'changes'));
  });

  it('lights up etcd in the flash, and leaves the map 300 ms before any result', () => {
    const hops = hopsOf([scaleUp], 'changes');
    expect(hops[0]?.acting).toEqual(['request', 'etcd']);
    expect(Math.min(...hops.map(({ travelMs }) => travelMs))).toBeGreaterThanOrEqual(300);
  });
});

describe('chapters', () => {
  const routine = usual.map((each) => ({ ...each, isRoutine: true }));
  const rejection = step('request', 3, { kind: 'rejection' });

  it.each<[string, readonly Burst[], Detail, string]>([
    ['a creation has five', [scaleUp], 'everything', 'request etcd controllers scheduler kubelet'],
    [
      'a second object adds none',
      [scaleUp, scaleUp],
      'everything',
      'request etcd controllers scheduler kubelet',
    ],
    [
      'a later change begins at the decision',
      [burst([...trip, ...routine], 10), ...waves(40)],
      'changes',
      'controllers',
    ],
    ['a write that no controller acts on has its request', [burst(trip)], 'changes', 'request'],
    ['a rejection is where it stops', [burst([rejection])], 'changes', 'stop'],
    ['the visitors get none', [burst([step('fault', 1), step('traffic', 2)])], 'changes', 'fault'],
    [
      'a node is news again after a wait',
      [burst([step('node', 1)]), burst([step('node', 900)]), burst([step('node', 60_000)])],
      'changes',
      'node node',
    ],
  ])('%s', (_name, bursts, detail, expected) => {
    expect(kindsOf(bursts, detail)).toBe(expected);
  });

  it('does not return to a pod’s stop when the pod is gone', () => {
    const [wave] = burst([], 900).waves as [Wave];
    const gone: Burst = { ...burst([]), waves: [{ ...wave, state: 'gone' }] };
    const hops = inChapters(
      hopsOf([burst([step('deletion', 1), step('node', 5)]), gone], 'changes'),
    );

    const titles = hops
      .filter(({ durationMs }) => durationMs > 0)
      .map(({ chapter }) => chapter?.number);
    expect(titles).toEqual([1, 2]);
  });

  it("doesn't repeat a container's exit above the pod that is Ready again", () => {
    const crash = burst([step('kubelet', 1), step('node', 5)]);
    const ready = burst([step('ready', 2000)], 2000);
    const waves = ready.waves.map((wave) => ({ ...wave, state: 'ready' as const }));
    const last = inChapters(hopsOf([crash, { ...ready, waves }], 'changes')).at(-1);

    expect(last?.chapter).toMatchObject({ number: 1, sentence: verbatim('wave') });
  });

  it.each([
    ['all of its pods', ['web', 'pod:web-a', 'pod:web-b'], ['web'], 'controllers'],
    ['one of its pods', ['web', 'pod:web-a'], ['web'], 'beat'],
    ['all of its workloads', ['web', 'db'], ['web', 'db'], 'controllers'],
    ['one of its workloads', ['web'], ['web', 'db'], 'beat'],
  ])("agrees with a beat's arrows if the step is about %s", (_, highlighted, workloads, told) => {
    const beat: BirthBeat = {
      ...step('beat', 5),
      stage: 'created',
      actor: 'controllers',
      podIds: ['pod:1', 'pod:2'],
      workloads,
      fromMs: 5,
      toMs: 6,
    };
    const births = [{ beats: [beat], isRollout: false }] as const;
    const [chapter] = chaptersOf([{ ...burst([step('controllers', 5, { highlighted })]), births }]);

    expect(chapter?.sentence).toEqual(verbatim(told));
  });

  it('tells the winner of an election that takes two rounds', () => {
    const vote = (kind: StepKind, atMs: number) =>
      burst([step('election', atMs, { kind, sentence: verbatim(kind) })]);

    const chapters = chaptersOf([vote('vote', 1), vote('victory', 1500)]);
    expect(chapters.map(({ sentence }) => sentence)).toEqual([verbatim('victory')]);
  });
});
