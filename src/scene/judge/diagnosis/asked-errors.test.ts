// Tests commonly asked-about errors on running clusters: the symptom appears, the first problem
// identifies the cause, and the repair fixes it.
import { beforeAll, describe, expect, it } from 'vitest';
import type { Command } from '#actions/command.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { newRun } from '#session/run/opening.ts';
import { editedObjects, tryRepair } from '#session/trials/try-repair.ts';
import { writeEdits } from '#ui/pictures/problems/write-edits.ts';
import { parseRef } from '../../model/catalog.ts';
import type { Problem } from './problem.ts';
import { expectWorded } from '../../draw/apps/testing/rule-tests.ts';
import { Workbench } from '../../draw/apps/testing/workbench.ts';
import { say } from '../../tell/story/testing/words.ts';
import { askedErrors, clusterErrors } from './testing/asked-errors.ts';
import { findDisagreements } from './testing/disagreements.ts';
import { visitedCluster } from './testing/visited-cluster.ts';

const wordsOf = ({ title, facts, sentence, evidence, consequences }: Problem): string =>
  [
    ...[title, ...facts, sentence, ...consequences].map((each) => say('en', each)),
    evidence?.text,
  ].join('\n');
const lineOf = (bench: Workbench): string =>
  bench
    .apps()
    .health.line.map((each) => say('en', each))
    .join('. ');
const errorNamed = (name: string) => askedErrors.find((each) => each.name === name);

describe('an application', () => {
  let before: readonly Problem[] = [];
  let after: readonly Problem[] = [];
  const disagreements: string[] = [];
  const printed = new Map<string, string>();
  const within = (problems: readonly Problem[], name: string) =>
    problems.filter(({ object }) => parseRef(object).namespace === name);

  beforeAll(() => {
    const bench = new Workbench({ ...newRun('default'), equipped: true });
    const enter = (name: string) =>
      `kubectl config set-context --current --namespace=${name} >/dev/null`;
    bench.install('ingress');
    for (const { name, manifest } of askedErrors)
      bench.run(`kubectl create namespace ${name} && kubectl apply -n ${name} -f -`, manifest);
    bench.wait(130);
    before = bench.apps().problems;
    disagreements.push(...findDisagreements(bench.apps()));

    const { catalog } = bench.live.scene.applicationAt(bench.live.nowMs);
    for (const { name, symptom } of askedErrors)
      printed.set(name, bench.attempt(`${enter(name)}; { ${symptom[0]}; } >&2`).errors);
    for (const { name, fix } of askedErrors) {
      const { added, changed } = editedObjects(catalog, within(before, name)[0]?.repair ?? []);
      const text = [...added, ...changed].map((each) => printYaml(each)).join('---\n');
      bench.attempt(`${enter(name)}; ${fix ?? 'kubectl apply -f -'}`, text);
    }

    // A container that crashed may be in a five-minute backoff.
    bench.wait(380);
    after = bench.apps().problems;
    disagreements.push(...findDisagreements(bench.apps()));
  }, 300_000);

  it('has a map, a health line and a problem list that agree', () =>
    expect(disagreements).toEqual([]));

  it.each(askedErrors)('$name', ({ name, symptom, rule, shows, leavesNote, level = 'broken' }) => {
    expect(printed.get(name)).toMatch(symptom[1]);

    const [first, ...others] = within(before, name);
    expect(first).toMatchObject({ rule, level });
    expect(others.filter((each) => each.level !== 'note').map(wordsOf)).toEqual([]);
    for (const words of shows) expect(first && wordsOf(first)).toContain(words);
    if (first !== undefined) expectWorded(first);

    const left = within(after, name).map((each) => `${each.level} ${each.rule}`);
    expect(left).toEqual(leavesNote === undefined ? [] : [`note ${leavesNote}`]);
  });
});

describe('a cluster', () => {
  const act = (bench: Workbench, step: Command | string) =>
    typeof step === 'string' ? bench.run(step) : bench.live.perform(step);

  it.each(clusterErrors)(
    '$name',
    ({ preset, causes, symptom, rule, others = [], line, state, fix }) => {
      const bench = visitedCluster(preset);
      expect(lineOf(bench)).toBe('All pods are ready');
      for (const cause of causes) act(bench, cause);
      bench.wait(100);

      const { problems, health } = bench.apps();
      expect(problems.map((each) => each.rule)).toEqual([rule, ...others]);
      problems.forEach(expectWorded);
      expect(findDisagreements(bench.apps())).toEqual([]);
      expect(lineOf(bench)).toMatch(line);
      expect(health.state).toBe(state);
      expect(bench.attempt(`{ ${symptom[0]}; } >&2`).errors).toMatch(symptom[1]);
      if (fix !== undefined) act(bench, fix);
      for (let round = 0; round < causes.length && fix === undefined; round++) {
        const remedy = bench.apps().problems.find((each) => each.remedy !== undefined)?.remedy;
        if (remedy !== undefined) act(bench, remedy.command);
        bench.wait(20);
      }

      bench.wait(100);
      expect(lineOf(bench)).toBe('All pods are ready');
    },
  );
});

it('gives no all-clear while a liveness probe has not passed, nor does the story', () => {
  const bench = new Workbench();
  const manifest = errorNamed('slow-start')?.manifest.replace('Seconds: 1,', 'Seconds: 30,') ?? '';
  const root = bench.apply(manifest);
  for (let second = 0; second < 120; second += 2) {
    bench.wait(2);
    expect(bench.apps().health.state).not.toBe('well');
  }

  const story = bench.story(root);
  expect(story?.hasFailed).toBe(true);
  expect(story?.steps.map(({ sentence }) => say('en', sentence)).at(-1)).toContain('startupProbe');
});

it('does not blame a Service for a finished pod without its named port', () => {
  const bench = new Workbench();
  bench.apply(errorNamed('port-name')?.manifest.replace('htp', 'http') ?? '');
  bench.run('kubectl run test --image=busybox --restart=Never --labels=app=web -- true');
  bench.wait(30);
  expect(lineOf(bench)).toBe('All pods are ready');
});

it('tries a repair on a copy, and writes it into the file', () => {
  const bench = new Workbench();
  const text = `apiVersion: v1
kind: Pod
metadata:
  name: db
spec:
  containers:
    - name: db # mine
      image: postgres:17
      env:
        - name: TZ
          value: UTC
`;
  bench.apply(text);
  bench.wait(60);

  const { run, nowMs: untilMs } = bench.live;
  const work = tryRepair(openCluster, {
    run,
    untilMs,
    rule: 'crash-loop',
    object: 'Pod/default/db',
  });
  let step = work.next();
  while (step.done !== true) step = work.next();
  const outcome = step.value;
  expect(outcome).toMatchObject({ verdict: 'helps', needsRecreation: true });

  const edits = outcome.verdict === 'helps' ? outcome.edits : [];
  const [change] = writeEdits(edits, [{ name: 'db.yaml', text }], []);
  expect(change?.text).toContain(`${text}        - name: POSTGRES_PASSWORD\n`);
  expect(change?.text).toContain('kind: Secret');
  expect(bench.apps().problems).toHaveLength(1);
});
