// Tests problems in live clusters: the rules find each mistake and nothing else, and a story does
// not end in success while a problem persists.
import { beforeAll, describe, expect, it } from 'vitest';
import { newRun } from '#session/run/opening.ts';
import { publishedManifest, triesPublished } from '#test/testing/applications.ts';
import type { Story } from '../../tell/story/story.ts';
import {
  application,
  mistakes,
  namespaceOf,
  type Mistake,
} from '../../draw/apps/testing/mistakes.ts';
import { describeRules, wordsOf } from '../../draw/apps/testing/rule-tests.ts';
import { applicationIn, runHealthy } from '../../draw/apps/testing/situations.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';

describeRules(applicationIn);

describe('a mistake in the second application of a file', () => {
  const stories = new Map<Mistake, Story | undefined>();

  /** The scene follows only a few stories at once, so a cluster gets only a few files. */
  const filesPerCluster = 4;

  function tellStories(some: readonly Mistake[]): void {
    const bench = new Workbench();
    bench.run(some.map((each) => `kubectl create namespace ${namespaceOf(each)}`).join(' && '));

    const roots = some.map((mistake) => {
      const namespace = namespaceOf(mistake);
      const second = application('web', mistake).replaceAll(
        /^metadata: \{/gm,
        `metadata: {namespace: ${namespace}, `,
      );
      const root = bench.attemptApply(`${application(`fine-${namespace}`)}---\n${second}`);
      return { mistake, root };
    });
    for (const { mistake, root } of roots) stories.set(mistake, bench.story(root));
  }

  beforeAll(() => {
    for (let at = 0; at < mistakes.length; at += filesPerCluster)
      tellStories(mistakes.slice(at, at + filesPerCluster));
  });

  it.each(mistakes)('$rule: the story does not end in success', (mistake) => {
    const story = stories.get(mistake);
    const fine = `Deployment/default/fine-${namespaceOf(mistake)}`;
    const blamed = story?.steps.filter(({ beat }) => beat === 'problem') ?? [];
    expect(story?.subjects).toContain(fine);
    expect(blamed.flatMap(({ highlighted }) => highlighted)).not.toContain(`object:${fine}`);
    expect(story?.hasFailed).toBe(true);
  });
});

it('does not end in success where the network of a cloud ignores a policy', () => {
  const bench = new Workbench(newRun('eks'));
  const root = bench.apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy,
    metadata: {name: closed}, spec: {podSelector: {}}}`);
  expect(bench.story(root)?.hasFailed).toBe(true);
});

it.runIf(triesPublished).each(['online-boutique', 'guestbook', 'voting-app', 'podinfo'])(
  'shows no problem in the published %s (only in test:long, with TERRARIUM_MANIFESTS)',
  (name) => {
    const namespace = name === 'podinfo' ? 'dev' : name;
    const { problems, spaces } = runHealthy({ [namespace]: publishedManifest(name) }).apps();
    const serious = problems.filter(({ level }) => level !== 'note');
    expect(serious.map((problem) => wordsOf(problem))).toEqual([]);
    expect(spaces.some(({ isSystem, nodes }) => !isSystem && nodes.length > 1)).toBe(true);
  },
);

it('the offered load balancer carries a request from the laptop to a pod', () => {
  const bench = new Workbench();
  bench.run(
    'kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80 --type=LoadBalancer',
  );
  bench.install('load-balancer');
  bench.wait(30);

  const steps = bench.story(bench.run('curl -m 5 192.168.1.240'))?.steps ?? [];
  const response = steps.find(({ sentence }) => sentence.key === 'path.responds');
  expect(response?.sentence.params).toMatchObject({ status: 200 });
});

it('shows the problems of the moment that is asked for', () => {
  const bench = new Workbench();
  bench.story(bench.apply(application('web', mistakes[0])));
  bench.wait(5);

  const brokenMs = bench.live.nowMs;
  bench.story(bench.apply(application('web')));
  expect(bench.apps().problems).toEqual([]);

  const places = [{ object: 'Service/default/web' }, { object: 'Deployment/default/web' }];
  expect(bench.apps({}, brokenMs).problems).toMatchObject([
    { rule: 'selector-finds-nothing', places },
  ]);
});
