// Tests that a recorded lesson survives a link and passes the same gate as ours, and that broken or
// hostile links are reported as problems.
import { expect, it } from 'vitest';
import type { Command } from '#actions/command.ts';
import type { Lesson, LessonStep } from './lesson.ts';
import { packLesson, unpackLesson } from './pack.ts';
import { draftLesson, draftTask, type Mark } from './record.ts';
import { filesOf } from './testing/folders.ts';
import { HeadlessPage } from './testing/headless-page.ts';
import { attemptOf, finishTrial } from './testing/verify-task.ts';
import { verdictOf } from './trial.ts';
import { play } from './testing/play.ts';

const files = filesOf('declare');

it('a recording is solved by what the teacher did, and not by waiting', () => {
  const page = new HeadlessPage();
  page.prepare(unpackLesson(packLesson(files)).value as Lesson, 1);

  const after = (command: Command): Mark => {
    page.command(command);
    page.pass(8000, () => false);
    return {
      atMs: page.nowMs,
      inputs: page.run.inputs.length,
      records: [...page.records()],
      printed: page.printed.at(-1)?.text ?? '',
    };
  };

  const typed = (line: string) => ({ do: 'run', machine: 'laptop', line }) as const;
  const applied = (text = '') => ({
    ...typed('kubectl apply -f web.yaml'),
    file: { name: 'web.yaml', text },
  });
  const marks = [
    after(applied('{apiVersion: v1, kind: ConfigMap, metadata: {name: first}}')),
    after(typed('kubectl scale deployment web --replicas=2')),
    after(applied(files['web.yaml']?.replace('replicas: 3', 'replicas: 4'))),
    after(typed('kubectl get pods')),
    after(typed('kubectl delete deployment web')),
    after({ do: 'freeze', machine: 'm-k8s', process: 'kube-scheduler' }),
    after({ do: 'power', machine: 'w1-k8s', on: false }),
  ] as const;
  const words = {
    language: 'ko',
    title: 't',
    intro: 'i',
    step: 's',
    seen: 's',
    end: 'e',
    try: 't',
    task: 't',
    situation: 's',
    kept: 'k',
  };
  const { value, problems } = unpackLesson(packLesson(draftLesson(page.run, marks, words)));
  expect(problems).toEqual([]);

  const goals = value?.steps.map(({ checks }) => checks.map(({ body }) => body.word).join());
  expect(goals).toEqual(['ready', 'ready', 'printed', 'object', 'process', 'machines']);
  expect(play(value as Lesson, { probes: true })).toMatchObject({ isFinished: true, tooEasy: [] });

  const task = unpackLesson(packLesson(draftTask(page.run, [marks[1], marks[3]], words)))
    .value as Lesson;
  const step = task.steps[0] as LessonStep;
  const metAfter = (actions: LessonStep['solution']) =>
    Object.values(verdictOf(task, step, finishTrial(attemptOf(task, actions)))).map(
      ({ met }) => met,
    );
  expect(step.checks.map(({ body }) => body.word)).toEqual(['ready', 'try', 'kept']);
  expect(step.solution[0]).toMatchObject({
    do: 'apply',
    file: expect.stringMatching(/^_/) as string,
  });
  expect(metAfter(step.solution)).toEqual([true, true, true]);
  expect(metAfter([typed('kubectl delete deployment web')])).toEqual([false, false, false]);
});

const edited = (from: string, to: string) =>
  packLesson({ ...files, 'lesson.yaml': (files['lesson.yaml'] ?? '').replace(from, to) });

it.each([
  ['cut off', packLesson(files).slice(0, 200), 'incomplete'],
  ['too large', packLesson({ ...files, big: 'x'.repeat(1_000_000) }), 'larger than'],
  ['a file name with shell syntax', packLesson({ ...files, 'a;b': '' }), 'the name of a file'],
  ['an unknown cluster', edited('cluster: default', 'cluster: moon'), 'one of default'],
  ['an endless setup', edited('setup:', 'setup:\n  do: [{wait: 9000h}]'), 'more than an hour'],
  [
    'a step named like a property of Object',
    edited('id: less', 'id: constructor'),
    'has no section',
  ],
])('a link is refused: %s', (_name, link, message) => {
  const { value, problems } = unpackLesson(link);
  expect(value).toBeUndefined();
  expect(problems[0]?.message).toContain(message);
});
