// Tests manifest excerpts, and the mistakes that an author can make in a step's staging.
import { expect, it } from 'vitest';
import { rowId } from '#scene/draw/map/focus.ts';
import { parseLesson } from './parse-lesson.ts';
import { excerpt, findCloseUp, manifestCloseUp } from './staging.ts';
import { focusAt } from './step-focus.ts';
import { filesOf } from './testing/folders.ts';
import { play } from './testing/play.ts';
import { typed } from './testing/typed.ts';
import { watchLit } from './testing/unlit.ts';
import type { Lesson, LessonStep } from './lesson.ts';

const files = filesOf('declare');
const changed = (from: string, to: string) =>
  parseLesson({ ...files, 'lesson.yaml': (files['lesson.yaml'] ?? '').replace(from, to) });

it('shows a marked line with what it holds, what holds it, and its kind', () => {
  const lines = excerpt(filesOf('one-computer')['web.yaml'] ?? '', ['ports:']);
  expect(lines.map(({ text, isMarked }) => `${isMarked ? '>' : ''}${text.trim()}`)).toEqual([
    ...[
      'kind: Deployment',
      'spec:',
      'template:',
      'spec:',
      'containers:',
      '- name: nginx',
      '>ports:',
      '>- containerPort: 80',
    ],
    ...['kind: Service', 'spec:', '>ports:', '>- port: 80', '>targetPort: 80'],
  ]);
});

it.each([
  ['picture: machines', 'picture: map', 'one of machines'],
  ['draws: machines', 'reveals: machines', 'one of '],
  ['draws: machines', 'layer: wires', 'one of status'],
  ['manifest: web.yaml', 'manifest: other.yaml', 'is not in the lesson'],
  ["'selector:'", "'selektor:'", 'no line of web.yaml begins with'],
  ['draws: machines', 'holds: loop\n    follows: loop', 'either holds a close-up or follows it'],
  ['docs: concepts', 'docs: //elsewhere.example', 'a path below kubernetes.io'],
])('refuses %s written as %s', (from, to, message) => {
  expect(changed(from, to).problems[0]?.message).toContain(message);
});

it('notices a lane or a component that the picture does not draw', () => {
  const whole = changed(
    'machines\n    draws: machines\n',
    'timeline\n    lanes: [web, workers, requests, wbe]\n    reveals: details\n',
  ).value as Lesson;
  const lesson = { ...whole, steps: whole.steps.slice(0, 1) };
  const { onStep, unlit } = watchLit(lesson);
  play(lesson, { onStep });

  expect(unlit).toEqual([
    'predict: the solution leaves no details to reveal',
    'predict: the timeline has no lane requests',
    'predict: the timeline has no lane wbe',
  ]);
});

it('notices a subject that the picture does not draw', () => {
  const whole = changed(
    'machines\n    draws: machines\n    lit: [Deployment/web]',
    'apps\n    reveals: volume\n    lit: [Deployment/web, Service/web, w1-k8s]',
  ).value as Lesson;
  const lesson = { ...whole, steps: whole.steps.slice(0, 1) };
  const { onStep, unlit } = watchLit(lesson);
  play(lesson, { onStep });
  expect(unlit).toEqual([
    'predict: the solution leaves no volume to reveal',
    'predict: the picture has no Service/web',
    'predict: the picture has no w1-k8s',
  ]);
});

it("opens a step's workload, and lets a step that names nothing borrow its neighbor's", () => {
  const whole = parseLesson(filesOf('jobs')).value as Lesson;
  const lesson = { ...whole, steps: whole.steps.slice(0, 5) };
  const opened: Record<string, unknown> = {};
  play(lesson, {
    onStep: (step, page) => {
      opened[step.id] = focusAt(lesson, lesson.steps.indexOf(step), page).subject;
    },
  });

  const [report, broken] = ['report', 'broken'].map((name) => [rowId('Job', 'default', name)]);
  expect(opened).toMatchObject({ once: report, predict: [], fail: broken, reason: broken });
});

it('keeps a layer until a step names another', () => {
  const lesson = parseLesson(filesOf('expose')).value as Lesson;
  const layers = [0, 1, 2, 3].map((index) => focusAt(lesson, index, { records: () => [] }).layer);
  expect(layers).toEqual(['status', 'labels', 'network', 'network']);
});

it.each([
  ['select', [], ''],
  ['select', ['kubectl get pods -l prod'], 'prod'],
  [
    'select',
    ['k get po -l a=b', "k get po --selector 'env in (prod)' | cat", 'ls'],
    'env in (prod)',
  ],
  ['select', ['k get po -l a=b', "k get po -l 'env in'"], 'a=b'],
  ['label', [], 'env=prod'],
  ['predict', [], ''],
])('in labels/%s after %j, the close-up tests the selector %j', (id, lines, selector) => {
  const { steps } = parseLesson(filesOf('labels')).value as Lesson;
  const step = steps.find((each) => each.id === id) as LessonStep;
  const watched = { key: id, turns: lines.map((line) => typed(line)) };

  expect(findCloseUp('labels', step, { records: () => [], watched })).toMatchObject({ selector });
});

it("draws a manifest's marked lines as the picture, one object after another", () => {
  const lesson = parseLesson(filesOf('one-computer')).value as Lesson;
  const [review, onCard] = lesson.steps.map((step) => manifestCloseUp(lesson, step));
  const name = [{ text: 'metadata:' }, { text: '  name: web', isMarked: true }];

  expect(review).toMatchObject({
    lines: [
      { text: 'kind: Deployment' },
      ...name,
      { text: '---' },
      { text: 'kind: Service' },
      ...name,
    ],
  });
  expect(onCard).toBeUndefined();
  expect(changed('picture: machines', 'picture: manifest').value).toBeUndefined();
});

it('shows the name of an object that a marked line refers to', () => {
  const shown = (marks: readonly string[]) =>
    excerpt(filesOf('configuration')['web.yaml'] ?? '', marks).map(({ text }) => text);

  expect(shown(['data:', 'envFrom:'])).toContain('  name: settings');
  expect(shown(['data:'])).not.toContain('  name: settings');
});
