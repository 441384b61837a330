// The machine takes a learner through a lesson on a real session, without a page.
import { expect, it } from 'vitest';
import { newRun, openingMs } from '#session/opening.ts';
import type { Attempt, SavedStep } from './attempt.ts';
import type { Lesson } from './lesson.ts';
import { LessonMachine } from './machine.ts';
import { resultOf } from './marks.ts';
import { parseLesson } from './parse-lesson.ts';
import { HeadlessPage } from './testing/headless-page.ts';

const texts = (...ids: readonly string[]) =>
  [...ids, 'seen', 'h1'].map((id) => `- ${id}: x\n`).join('');
const lesson = parseLesson({
  'lesson.yaml': `
format: 1
id: small
setup: {cluster: single}
steps:
  - id: make
    checks: [{id: made, object: {kind: ConfigMap, name: first}}]
    hints: [{id: h1, after: 30s}]
    solution: [{run: kubectl create configmap first}, {wait: 20s}]
  - id: now-you
    checks:
      - {id: read, try: {run: kubectl delete configmap second}}
      - {id: same, kept: {kind: ConfigMap, name: first}}
    hints: [{id: h1, after: 30s}]
    solution: [{run: kubectl create configmap second}]`,
  'en.md': `---\ntitle: t\n---\n## make\n${texts('made')}## now-you\n${texts('read', 'same')}## end\nx\n\n- try: x`,
}).value as Lesson;

class Learner {
  readonly page = new HeadlessPage();
  readonly machine: LessonMachine;
  realMs = 0;
  saved: SavedStep | undefined;
  finished: Attempt | undefined;

  constructor() {
    const { page } = this;
    this.machine = new LessonMachine(
      lesson,
      {},
      {
        view: page,
        emptyRun: (preset, seed) => ({ run: newRun(preset, seed), atMs: openingMs(preset) }),
        start: ({ run, atMs }) => {
          page.start(run, atMs);
          this.machine.restarted(run);
        },
        control: (control) => page.control(control),
        command: (command, then) => {
          page.command(command);
          this.machine.accepted({ atMs: page.run.inputs.at(-1)?.atMs ?? 0, command });
          then(page.nowMs);
        },
        trial: (trial, then) => then(page.try(trial)),
        realMs: () => this.realMs,
        isBusy: () => false,
        isImpatient: () => true,
        onChange: () => {},
        onStep: () => {},
        onSave: (saved) => (this.saved = saved),
        onFinish: (attempt) => (this.finished = attempt),
      },
    );
  }

  type(line: string): void {
    this.machine.perform({ do: 'run', machine: 'laptop', line });
    this.pass(1000);
  }
  pass(ms: number, isOver = () => false): void {
    this.page.pass(ms, isOver, () => this.machine.look());
  }
  undo(): void {
    this.page.control({ control: 'undo' });
    this.machine.restarted(this.page.run);
    this.machine.look();
  }
  get goals(): string {
    const { step } = this.machine.state;
    return `${step?.checks.map(({ state }) => state).join()} ${step?.trial}`;
  }
}

it('counts a verdict only for the run that was tried, and leaves that run alone', () => {
  const learner = new Learner();
  const { machine, page } = learner;
  machine.open();
  learner.realMs = 31_000;
  machine.showDueHints();
  expect(machine.state.hintsShown).toBe(1);
  learner.type('kubectl create configmap first');
  machine.nextStep();
  learner.realMs += 600_000;
  machine.showDueHints();
  expect(machine.state.hintsShown).toBe(0);

  machine.check();
  expect(learner.goals).toBe('red,green made');
  learner.type('kubectl delete configmap first; kubectl create configmap second');
  expect(learner.goals).toBe('red,green wanted');
  machine.check();
  expect(learner.goals).toBe('green,red made');
  learner.undo();
  expect(learner.goals).toBe('untried,untried wanted');

  learner.type('kubectl create configmap second');
  const [hash, printed] = [page.hash, page.printed.length];
  machine.check();
  expect([page.hash, page.printed.length, machine.state.step?.done]).toEqual([hash, printed, true]);
  learner.type('kubectl get configmap second');
  expect([page.printed.at(-1)?.text.includes('NotFound'), machine.state.step?.done]).toEqual([
    false,
    true,
  ]);
  machine.nextStep();
  expect(resultOf(lesson, learner.finished as Attempt)).toBe('alone');
});

it('says when more time has passed since the last change than the solution needs', () => {
  const learner = new Learner();
  learner.machine.open();
  learner.pass(30_000);
  expect(learner.machine.state).toMatchObject({ canSkip: false, isOverdue: false });
  learner.type('kubectl create configmap frist');
  expect(learner.machine.state).toMatchObject({ canSkip: true, isOverdue: false });
  learner.pass(20_000);
  expect(learner.machine.state).toMatchObject({ canSkip: true, isOverdue: true });
  learner.type('kubectl delete configmap frist');
  expect(learner.machine.state.isOverdue).toBe(false);
});

it('rebuilds earlier steps, remembers help over a reload, and notices an Undo into an earlier step', () => {
  const first = new Learner();
  first.machine.open({ step: 1, answers: {} });
  first.pass(60_000, () => first.machine.state.stepIndex === 1);
  expect(first.machine.state).toMatchObject({ stepIndex: 1, rebuildsTo: undefined });
  expect(first.machine.state.attempt.wasHelped).toBeUndefined();
  first.type('kubectl create configmap other');
  first.machine.showHint();

  const later = new Learner();
  later.machine.resume(JSON.parse(JSON.stringify(first.saved)) as SavedStep);
  expect(later.page.hash).toBe(first.page.hash);
  later.machine.restartStep();
  expect(later.page.inputs).toBe(first.page.inputs - 1);
  expect(resultOf(lesson, later.machine.state.attempt)).toBe('helped');
  later.machine.showMe();
  later.pass(60_000, () => !later.machine.state.isShowing);
  expect(later.machine.state).toMatchObject({ isStuck: false, step: { done: true } });
  later.undo();
  expect(later.machine.state.isElsewhere).toBe(false);
  later.undo();
  expect(later.machine.state.isElsewhere).toBe(true);
  later.pass(1000);
  for (const line of ['true', 'false']) later.type(line);
  later.undo();
  expect(later.machine.state.isElsewhere).toBe(true);
});
