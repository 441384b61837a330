import { expect, it } from 'vitest';
import { presetNames } from '#actions/run.ts';
import { newRun } from '#session/run/opening.ts';
import { choicesOf, kindOf, runOf } from './cluster-choices.ts';

const unusual = { workers: 20, proxyMode: 'ipvs', runtime: 'cri-o' } as const;

it('unchanged choices start the usual run, with its boot snapshot', () => {
  expect(runOf(choicesOf(newRun('ha')))).toEqual(newRun('ha'));
});

it('choices can be combined', () => {
  const choices = { ...unusual, preset: 'ha' } as const;
  expect(choicesOf(runOf(choices))).toEqual(choices);
});

it.each(['eks', 'bare'] as const)('%s ignores the choices that it does not offer', (preset) => {
  expect(runOf({ ...unusual, preset })).toEqual(newRun(preset));
});

it.each(presetNames.filter((name) => name !== 'conformance'))('a card offers %s', (preset) => {
  expect(kindOf(preset).presets).toContain(preset);
});
