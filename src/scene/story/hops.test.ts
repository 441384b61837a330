// Tests which chapters slow motion plays, on literal bursts.
import { describe, expect, it } from 'vitest';
import { verbatim } from '#actions/text.ts';
import { hopsOf, type Detail } from './hops.ts';
import type { Burst, NumberedStep } from './story.ts';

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
  })),
  stepNumber: 1,
  isFirstCreation: false,
});

const trip = [step('request', 1, { id: 'api-write:#0' }), step('etcd', 2, { id: 'api-write:#1' })];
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
const logged = (...args: Parameters<typeof hopsOf>) =>
  hopsOf(...args).flatMap(({ lines }) => lines.map(({ sentence }) => sentence.params['text']));

describe('hopsOf', () => {
  it.each<[string, readonly Burst[], Detail, string]>([
    ['a typed change is a flash and its waves', [scaleUp], 'changes', 'request pods pods'],
    ['an Apply button plays the trip', [scaleUp], 'trip', 'request etcd pods pods'],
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
      'ten chapters follow the trip, however long the rollout is',
      [burst(trip), ...waves(40)],
      'trip',
      `request etcd ${pods(10)}`,
    ],
    ['a rest begins a new row', [...waves(12), ...waves(2, 21_000)], 'changes', pods(12)],
  ])('%s', (_name, bursts, detail, expected) => {
    expect(played(bursts, detail)).toBe(expected);
  });

  it('skips a whole row that begins soon after the user caught up, and logs the same', () => {
    const bursts = [...waves(10), ...waves(1, 60_000)];
    expect(played(bursts, 'changes', 500)).toBe('pods');
    expect(logged(bursts, 'changes', 500)).toEqual(logged(bursts, 'changes'));
  });

  it('logs the request, each wave, and the first and last step that it stands for', () => {
    const expected = ['request', 'controllers', 'wave', 'kubelet', 'wave', 'ready'];
    expect(logged([scaleUp], 'changes')).toEqual(expected);
    expect(logged(waves(40), 'changes')).toHaveLength(10);
  });

  it.each([
    [600, 'ready'],
    [590, 'wave'],
  ])('says once that pods are Ready, with a report at %i ms', (atMs, expected) => {
    const plain = burst([step('ready', atMs, { id: 'pod-ready:#0' })], 600);
    const sentence = { ...verbatim('wave'), key: 'wave.ready' };
    const ready = { ...plain, waves: plain.waves.map((wave) => ({ ...wave, sentence })) };

    expect(logged([ready], 'changes')).toEqual([expected]);
  });

  it('lights up etcd in the flash, and leaves the map 300 ms before any result', () => {
    const hops = hopsOf([scaleUp], 'changes');
    expect(hops[0]?.acting).toEqual(['request', 'etcd']);
    expect(Math.min(...hops.map(({ travelMs }) => travelMs))).toBeGreaterThanOrEqual(300);
  });
});
