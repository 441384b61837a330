// Tests what the newest entry offers to try next.
import { expect, it } from 'vitest';
import { verbatim } from '#text/text.ts';
import type { Offer } from '#scene/model/offer.ts';
import type { Entry } from '#session/protocol.ts';
import { nextActionOf, suggestionOf, type Candidates, type Standing } from './next-action.ts';

const power = (machine: string, on: boolean): Offer => ({
  label: verbatim(machine),
  command: { do: 'power', machine, on },
});
const repair = power('m1', true);
const experiment: Offer = { ...power('w1', false), isExperiment: true };
const harder: Offer = { ...power('w2', false), isExperiment: true };

const entryOf = (fields: Partial<Entry>) => ({ line: '', actions: [], ...fields }) as Entry;
const ended = { end: { next: experiment } } as Partial<Entry>;
const applied = { ...ended, file: 'hello.yaml' };
const blocked = { file: 'hello.yaml', awaitedRepair: repair };
const visitors = { kind: 'traffic', actions: [{ ...verbatim(''), params: { rate: 5 } }] } as const;

it.each<[string, Partial<Entry>, Partial<Standing>, string | undefined]>([
  ['a command that is still running', {}, {}, undefined],
  ['a command that has ended', ended, {}, 'suggestion'],
  ['the same while slow motion plays it', ended, { isCaughtUp: false }, undefined],
  ['an app with a front door', applied, { hasSite: true }, 'open-app'],
  ['an app that waits for a repair', blocked, { hasSite: true }, 'suggestion'],
  ['a fault that lasts', { ...ended, remedy: repair }, {}, 'after-fault'],
  ['visitors, who have no story', visitors, {}, 'suggestion'],
])('the next action after %s', (_, entry, standing, action) => {
  const usual = { isCaughtUp: true, hasSite: false };

  expect(nextActionOf(entryOf(entry), { ...usual, ...standing })).toBe(action);
});

it.each<[string, Partial<Entry>, Partial<Candidates>, Offer | undefined]>([
  ['an Apply that failed', applied, { hasProblems: true }, undefined],
  ['an Apply that waits for a repair', blocked, { hasProblems: true }, repair],
  ['a command that worked', ended, {}, experiment],
  ['a machine that is back', ended, { harder }, harder],
])('the suggestion after %s', (_, entry, candidates, offer) => {
  const usual = { hasProblems: false, harder: undefined };

  expect(suggestionOf(entryOf(entry), { ...usual, ...candidates })).toBe(offer);
});
