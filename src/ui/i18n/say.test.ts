// Tests what the page adds to a sentence: its language, the runtime's name, and replacements.
import { afterEach, expect, it } from 'vitest';
import { defineText } from '#text/text.ts';
import { findLabel } from '../panels/lesson/prose/quoted-labels.ts';
import { say } from './say.ts';
import { replaceTexts, setUpTexts } from './set-up.ts';

const label: (...args: Parameters<typeof findLabel>) => string = (key, params) =>
  say(findLabel(key, params)!);

afterEach(() => {
  setUpTexts('en');
  replaceTexts({});
});

it('finds a label by the key that a lesson quotes', () => {
  expect(label('page:time.undo')).toBe('Undo');
  expect(findLabel('menu.powerOff')?.key).toBe('ui:menu.powerOff');
  expect(findLabel('constructor')).toBeUndefined();
});

it('selects plural forms, and fills in the runtime with its particle', () => {
  expect([0, 1, 2].map((count) => label('apps:space.well', { count }))).toEqual([
    'no workloads',
    '1 workload',
    '2 workloads',
  ]);
  setUpTexts('ko', () => 'docker');
  expect(label('machine.pods', { count: 1 })).toBe('파드 1개');
  expect(label('about:program.containerd')).toMatch(/^Docker는 /);
});

it('never reads a value as a template', () => {
  expect(label('machine.zone', { zone: '{{runtime}}' })).toBe('zone {{runtime}}');
});

it('shows a replacement with the same parameters', () => {
  replaceTexts({ 'ui:machine.zone': defineText('test.zone', 'in {{zone}}') });
  expect(label('machine.zone', { zone: 'a' })).toBe('in a');
});
