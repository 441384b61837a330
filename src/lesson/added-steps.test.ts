// Progress that was saved before a lesson gained a step keeps its place and its cluster.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runOf, type SavedStep } from './attempt.ts';
import type { Lesson, LessonStep } from './lesson.ts';
import { parseLesson } from './parse-lesson.ts';
import { filesOf } from './testing/folders.ts';
import { Learner } from './testing/learner.ts';

const read = (id: string) => parseLesson(filesOf(id)).value as Lesson;

function resume(lesson: Lesson, saved: SavedStep): Learner {
  const learner = new Learner(lesson);
  learner.machine.resume(saved);
  expect(learner.machine.state.rebuildsTo).toBeUndefined();
  learner.awaitStep();
  expect(learner.machine.state.step?.step.id).toBe(saved.stepId);
  expect(learner.page.run.inputs).toEqual(expect.arrayContaining([...runOf(saved)!.run.inputs]));
  return learner;
}

it('resumes a place of format 1, with a step added before it', () => {
  const profile = JSON.parse(readFileSync('test/stored/format-1/profile.json', 'utf8'));
  const saved = JSON.parse(profile.localStorage['terrarium.lessons']).left.declare as SavedStep;
  const lesson = read('declare');
  const steps = [{ ...(lesson.steps[0] as LessonStep), id: 'added' }, ...lesson.steps];
  const { page } = resume({ ...lesson, steps }, saved);
  expect(page.run.inputs).toEqual(runOf(saved)?.run.inputs);
});

it.each([
  ['limits', 'throttle', 'busy.yaml', 'now-you'],
  ['network-policies', 'peers', 'peers.yaml', 'dns'],
])('finishes %s, which has gained %s and %s, from %s', (id, added, file, stepId) => {
  const lesson = read(id);
  const steps = lesson.steps.filter((step) => step.id !== added);
  const files = Object.fromEntries(Object.entries(lesson.files).filter(([name]) => name !== file));
  const earlier = new Learner({ ...lesson, steps, files });
  earlier.machine.open({ step: steps.findIndex((step) => step.id === stepId), answers: {} });
  earlier.awaitStep();
  earlier.type('echo mine > note.txt');

  const learner = resume(lesson, earlier.saved as SavedStep);
  while (learner.machine.state.phase !== 'finished') {
    expect(learner.solveStep(), learner.machine.state.step?.step.id).toBe(true);
    learner.machine.nextStep();
    learner.awaitStep();
  }
});
