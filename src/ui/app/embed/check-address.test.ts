// Tests that an embed reports its first invalid attribute.
import { expect, test } from 'vitest';
import { parseAddress } from '../../store/address/address.ts';
import { findAddressProblem } from './check-address.ts';

const problemOf = (query: string) =>
  findAddressProblem(parseAddress(`https://host.test/?embed=v1&${query}`));

test.each([
  ['preset=gek', 'preset: "gek" isn\'t one of default, ha,'],
  ['nodes=-4', 'nodes: "-4" isn\'t a whole number from 1 to 1000.'],
  ['controls=time,termnal', 'controls: "termnal" isn\'t one of'],
  ['story=apply#yaml=a', "story can't be combined with yaml/src."],
])('%s', (query, start) => expect(problemOf(query)?.slice(0, start.length)).toBe(start));

test('valid attributes pass', () =>
  expect(problemOf('preset=ha&controls=none&seed=0&command=ls#yaml=a')).toBeUndefined());
