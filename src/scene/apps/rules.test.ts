// The problem rules on recorded clusters: mistakes are found and explained in the reader's own
// values, and healthy applications are left in peace.
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { textsOf } from '../story/testing/words.ts';
import { rules } from './find-problems.ts';
import { laterTroubles } from './testing/later-troubles.ts';
import { mistakes } from './testing/mistakes.ts';
import { recordedApplication } from './testing/recorded.ts';
import { describeRules } from './testing/rule-tests.ts';

describeRules(recordedApplication);

it('leaves no rule untried', () => {
  const tried = [...mistakes, ...laterTroubles].map(({ rule }) => rule);
  tried.push('policy-not-enforced');
  expect(rules.map(({ name }) => name).filter((name) => !tried.includes(name))).toEqual([]);
});

it('has a title and a sentence in both languages for every rule, and the lesson that it names', () => {
  const lessons = readdirSync('lessons');
  for (const { name, lesson } of rules) {
    for (const language of ['en', 'ko']) {
      const keys = Object.keys(textsOf(language, 'problems')).map((key) => key.replace(/_.*/, ''));
      expect(keys).toEqual(expect.arrayContaining([`problem.${name}`, `problem.${name}.title`]));
    }
    if (lesson !== undefined)
      expect(lessons.map((folder) => folder.replace(/^\d+-/, ''))).toContain(lesson);
  }
});
