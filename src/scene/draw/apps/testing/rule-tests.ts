// What the rules must find in each situation. problems.test.ts runs these tests.
import { beforeAll, describe, expect, it } from 'vitest';
import { catalogOf } from '#text/catalogs.ts';
import { say } from '../../../tell/story/testing/words.ts';
import type { Application } from '../../../model/application.ts';
import { answerApps } from '../../../answer-apps.ts';
import { parseRef } from '../../../model/catalog.ts';
import { deriveGraph } from '../derive-graph.ts';
import { findProblems } from '../../../judge/diagnosis/find-problems.ts';
import type { Problem } from '../../../judge/diagnosis/problem.ts';
import { findDisagreements } from '../../../judge/diagnosis/testing/disagreements.ts';
import { laterTroubles } from './later-troubles.ts';
import { mistakes, namespaceOf } from './mistakes.ts';
import type { SituationName } from './situations.ts';

export const wordsOf = (problem: Problem, language: 'en' | 'ko' = 'en'): string =>
  [...problem.facts, problem.sentence].map((each) => say(language, each)).join('. ');

/**
 * Expects that every placeholder is filled in, and that the Korean text, if any, is really Korean.
 */
export function expectWorded(problem: Problem): void {
  const { title, headline, facts, sentence, consequences } = problem;
  for (const each of [title, headline, ...facts, sentence, ...consequences]) {
    expect(`${say('en', each)} ${say('ko', each)}`).not.toMatch(/\{\{|undefined|NaN/);
    if (!('en' in each.text) || catalogOf('ko')?.[each.text.key ?? ''] !== undefined)
      expect(say('ko', each)).toMatch(/[가-힣]/);
  }
}

export function describeRules(load: (name: SituationName) => Application): void {
  let app: Application;
  let problems: readonly Problem[];
  const describeSituation = (name: SituationName, tests: () => void) =>
    describe(name, () => {
      beforeAll(() => {
        app = load(name);
        problems = findProblems(app);
      });
      tests();
      it('has a map, a health line and a problem list that agree', () =>
        expect(findDisagreements(answerApps(app, {}))).toEqual([]));
    });
  const problemsIn = (namespace: string) =>
    problems.filter(({ object }) => parseRef(object).namespace === namespace);

  describeSituation('mistakes', () => {
    it.each(mistakes)('$rule finds its mistake, and shows $shows', (mistake) => {
      const namespace = namespaceOf(mistake);
      const found = problemsIn(namespace);
      expect(found.map(({ rule }) => rule)).toContain(mistake.rule);

      const problem = found.find(({ rule }) => rule === mistake.rule) as Problem;
      for (const value of mistake.shows)
        expect(wordsOf(problem)).toContain(value.replaceAll('NAME', 'web'));
      expectWorded(problem);
    });

    it('blames nothing outside the namespaces of the mistakes', () => {
      const expected = mistakes.map(namespaceOf);
      const others = problems.filter(
        ({ object }) => !expected.includes(parseRef(object).namespace),
      );
      expect(others).toEqual([]);
    });
  });

  describeSituation('later-troubles', () => {
    it.each(laterTroubles)('$rule shows $shows', ({ rule, shows }) => {
      const found = problems.filter((problem) => problem.rule === rule);
      expect(found.map((problem) => wordsOf(problem)).join()).toContain(shows);
      found.forEach(expectWorded);
    });

    it('ends the dropped call at the fence of its callee', () => {
      const fence = { direction: 'ingress', policies: ['closed'] };
      expect(deriveGraph(app).dropped).toEqual({
        'Pod/default/caller > Service/default/web': fence,
        'Service/default/web > Deployment/default/web': fence,
      });
    });
  });

  describeSituation('cloud-policy', () => {
    it('says that the network of a cloud ignores a policy', () => {
      expect(problems.map(({ rule }) => rule)).toEqual(['policy-not-enforced']);
    });
  });

  describeSituation('healthy', () => {
    it.each(['shop', 'notes', 'blog', 'ticket-shop', 'voting-app'])('runs %s', (namespace) => {
      expect(app.workloadsIn(namespace).length).toBeGreaterThan(1);
    });

    it('shows no problem once the offered add-ons are installed', () => {
      const serious = problems.filter(({ level }) => level !== 'note');
      expect(serious.map((problem) => wordsOf(problem))).toEqual([]);
    });
  });
}
