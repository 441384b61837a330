import { expect, it } from 'vitest';
import { Commands } from './commands.ts';
import type { Effect } from '../../judge/effects/effect.ts';

const effect = (actor: string, data: object) => ({ actor, data }) as Effect;
const read = () => effect('user', { type: 'answer' });
const write = (actor = 'user') => effect(actor, { type: 'write' });
const print = () => effect('shell', { type: 'printed' });
const exit = (isLast = false) => effect('user', { type: 'exit', exitCode: 0, isLast });

function split(...effects: Effect[]) {
  const commands = new Commands();
  for (const each of effects) commands.add(each);
  const owners = effects.map((each) => commands.ownerOf(each));
  const all = [...new Set(owners)];
  return {
    owners: owners.map((each) => all.indexOf(each)),
    turns: effects.map((each) => commands.exitsBefore(each)),
    main: all.filter((each) => commands.isMain(each)).map((each) => all.indexOf(each)),
    minor: all.filter((each) => commands.isMinor(each)).map((each) => all.indexOf(each)),
  };
}

it('keeps everything together in a line with one command', () =>
  expect(split(write(), exit(true), write('kubelet'))).toEqual({
    owners: [0, 0, 0],
    turns: [0, 0, 0],
    main: [0],
    minor: [],
  }));

it("credits the cluster's reactions to the write, even during a later read", () =>
  expect(split(write(), exit(), read(), write('kubelet'), exit(true), write('kubelet'))).toEqual({
    owners: [0, 0, 1, 0, 1, 0],
    turns: [0, 0, 1, 1, 1, 2],
    main: [0],
    minor: [],
  }));

it('has no main command among several reads', () =>
  expect(split(read(), exit(), read(), exit(true))).toMatchObject({ main: [], minor: [] }));

it('skips an echo next to a read', () =>
  expect(split(read(), exit(), print(), exit(true))).toMatchObject({ main: [0], minor: [1] }));

it('explains the last command if none uses the cluster', () =>
  expect(split(print(), exit(), print(), exit(true))).toMatchObject({ main: [1], minor: [0] }));
