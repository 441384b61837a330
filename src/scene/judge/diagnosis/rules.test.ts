// Tests the list of problem rules: each one has a scenario, and names a lesson that exists.
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { defineTexts } from '#text/text.ts';
import { findProblems, rules } from './find-problems.ts';
import type { Rule } from './problem.ts';
import { askedErrors, clusterErrors } from './testing/asked-errors.ts';
import { commonMistakes } from './testing/common-mistakes.ts';
import { withWeb } from './testing/literal-cluster.ts';
import { ownApps } from './testing/own-apps.ts';
import { laterTroubles } from '../../draw/apps/testing/later-troubles.ts';
import { mistakes } from '../../draw/apps/testing/mistakes.ts';
import { expectWorded, wordsOf } from '../../draw/apps/testing/rule-tests.ts';

it('leaves no rule untried', () => {
  const tried = [
    ...mistakes,
    ...laterTroubles,
    ...askedErrors,
    ...clusterErrors,
    ...ownApps,
    ...commonMistakes,
  ].map(({ rule }) => rule);
  // `failed-requests.test.ts` has the scenario of `requests-lost`.
  tried.push('policy-not-enforced', 'requests-lost');
  // `test/cluster/own-bugs.test.ts` provokes a JavaScript error.
  tried.push('terrarium-bug');
  // test/facts/entries.test.ts has this one.
  tried.push('data-split');
  // These have theirs in `testdata/scripts`.
  tried.push(
    'etcd-started-empty',
    'keeps-logging',
    'kubectl-refused',
    'data-left-behind',
    'overloaded',
  );
  // test/cluster/kept-connections.test.ts has these.
  tried.push('uneven-load', 'connection-stuck');
  // test/cluster/front-door.test.ts has these.
  tried.push('entrance-fails', 'placeholder');
  expect(rules.map(({ name }) => name).filter((name) => !tried.includes(name))).toEqual([]);
});

it('names only lessons that exist', () => {
  const lessons = readdirSync('lessons').map((folder) => folder.replace(/^\d+-/, ''));
  expect(lessons).toEqual(expect.arrayContaining(rules.flatMap(({ lesson }) => lesson ?? [])));
});

it('takes a rule that has only English, and checks its parameters', () => {
  const texts = defineTexts('problem.one-replica', {
    title: 'Only one pod',
    usual: '`{{name}}` has one pod.',
  });
  // @ts-expect-error A misspelt parameter does not compile.
  texts.usual({ nmae: 'db' });

  const rule: Rule = {
    name: 'one-replica',
    level: 'note',
    find: (app) =>
      app.workloadsIn('team').map((about) => ({
        about,
        title: texts.title(),
        sentence: texts.usual({ name: about.name }),
      })),
  };
  const problems = findProblems(withWeb().application(), 0, [rule]);
  problems.forEach(expectWorded);
  expect(problems.map((problem) => wordsOf(problem, 'ko'))).toEqual(['`web` has one pod.']);
});
