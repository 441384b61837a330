// Tests that every lesson has the same content in both languages, and that the gate fails when it
// should. `npm run lessons` plays the lessons.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { findLabel } from '#ui/panels/lesson/prose/quoted-labels.ts';
import type { Block, Inline, Lesson, StepProse } from './lesson.ts';
import { parseLesson } from './parse-lesson.ts';
import { filesOf, fingerprintOf, folders, readGlossary, taskFolders } from './testing/folders.ts';
import { HeadlessPage } from './testing/headless-page.ts';
import { play } from './testing/play.ts';

const glossary = readGlossary();
const lessonIds = [...folders.keys(), ...taskFolders.keys()];
/** The most text that fits on one screen. */
const maxWords = 60;
const maxTaskWords = 90;

function load(id: string): Lesson {
  const { value, problems } = parseLesson(filesOf(id));
  expect(problems).toEqual([]);
  return value as Lesson;
}

function wordsOf(blocks: readonly Block[]): number {
  const say = (inlines: readonly Inline[]) =>
    inlines.map((inline) => ('text' in inline ? inline.text : 'label')).join(' ');
  const text = blocks.map((block) => {
    if (block.kind === 'code') return '';
    if (block.kind === 'scene') return block.text;
    return block.kind === 'list' ? block.items.map(say).join(' ') : say(block.inlines);
  });

  return text.join(' ').split(/\s+/).filter(Boolean).length;
}

const runsOf = (section: StepProse | undefined): readonly string[] =>
  JSON.stringify(section).match(
    /"kind":"(?:(?:run|fill)","line|scene","story)":"(?:[^"\\]|\\.)*"/g,
  ) ?? [];

describe.each(lessonIds)('lesson %s', (id) => {
  const lesson = load(id);

  it('says the same in both languages, one idea a screen', () => {
    const { en, ko } = lesson.prose;
    const ids = lesson.steps.map((step) => step.id);
    for (const prose of [en, ko]) {
      expect(Object.keys(prose?.steps ?? {})).toEqual(ids);
      for (const [index, step] of ids.entries())
        expect(
          wordsOf([
            ...(index === 0 ? (prose?.intro ?? []) : []),
            ...(prose?.steps[step]?.blocks ?? []),
          ]),
          step,
        ).toBeLessThanOrEqual(lesson.task === undefined ? maxWords : maxTaskWords);
    }

    for (const step of ids) expect(runsOf(ko?.steps[step]), step).toEqual(runsOf(en?.steps[step]));
    expect(runsOf(ko?.end)).toEqual(runsOf(en?.end));
  });

  it('has a Korean text that is as new as the English one', () => {
    expect(
      lesson.prose['ko']?.basedOn,
      `compare both texts, then: npm run lessons -- --stamp ${id}`,
    ).toBe(fingerprintOf(id));
  });

  it('names buttons that exist', () => {
    expect(JSON.stringify(lesson.prose), 'Markdown has split a command').not.toMatch(
      /\{(run|fill|label|screen)\}/,
    );

    for (const language of ['en', 'ko'])
      for (const [, key = ''] of JSON.stringify(lesson.prose[language]).matchAll(
        /"kind":"label","key":"([^"]+)"/g,
      )) {
        expect(findLabel(key), `${language} ${key}`).toBeDefined();
      }
  });

  it('words each Korean goal as a checklist item, which fits before and after it is met', () => {
    for (const { id: step, checks } of lesson.steps)
      for (const check of checks)
        expect(lesson.prose['ko']?.steps[step]?.texts[check.id]?.at(-1), check.id).toMatchObject({
          text: expect.not.stringMatching(/[요다]\.?(\(\w+\))?$/) as string,
        });
  });

  it('obeys the glossary', () => {
    const korean = filesOf(id)['ko.md'] ?? '';
    for (const { en: term, avoid } of glossary)
      for (const word of avoid ?? [])
        expect(korean.includes(word), `${term}: "${word}" is not our word`).toBe(false);
  });
});

describe('the course', () => {
  it('has a guide whose example works', () => {
    const guide = readFileSync('docs/writing-lessons.md', 'utf8');
    const block = (language: string) =>
      guide.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';
    const { value, problems } = parseLesson({
      'lesson.yaml': block('yaml'),
      'en.md': block('markdown'),
    });
    expect(problems).toEqual([]);
    expect(play(value as Lesson, { probes: true })).toMatchObject({
      isFinished: true,
      tooEasy: [],
    });
  });

  it('has every lesson that an incident needs', () => {
    for (const id of lessonIds)
      expect(lessonIds, id).toEqual(expect.arrayContaining([...load(id).needs]));
  });
});

it("a setup's missing image cannot be pulled", () => {
  const files = filesOf('declare');
  const setup =
    '  do: [{missing-image: shop:2}, {run: kubectl run shop --image=shop:2}, {wait: 10s}]\n  until:';
  const { value } = parseLesson({
    ...files,
    'lesson.yaml': files['lesson.yaml']?.replace('  until:', setup) ?? '',
  });
  const page = new HeadlessPage();
  page.prepare(value as Lesson, 1);

  const shop = [...page.records()].find(
    (record) => record.table === 'pod' && record.name === 'shop',
  );
  expect(shop).toMatchObject({ status: expect.stringMatching(/ErrImagePull|ImagePullBackOff/) });
});

describe('a lesson that was left', () => {
  it('goes on another day with the cluster exactly as it was', () => {
    const lesson = load('declare');
    const { page } = play(lesson);
    const later = new HeadlessPage();
    later.start(page.run, page.nowMs);
    expect(later.hash).toBe(page.hash);
  });
});

describe('canaries: the gate itself fails where it should', () => {
  const good = load('declare');
  const files = filesOf('declare');

  it('a broken solution, and a step that is solved by waiting, are noticed', () => {
    const steps = good.steps.map((step) =>
      step.id === 'delete' ? { ...step, solution: [{ do: 'wait' as const, ms: 10_000 }] } : step,
    );
    expect(play({ ...good, steps })).toMatchObject({
      isFinished: false,
      stuckAt: expect.stringContaining('delete') as string,
    });

    const [, remove, , less] = good.steps;
    const three = { ...(less?.checks[0] as Lesson['steps'][0]['checks'][0]), id: 'three' };
    const easy = {
      ...(remove as Lesson['steps'][0]),
      checks: [{ ...three, body: { ...three.body, count: { op: '=', value: 3 } } }],
    } as Lesson['steps'][0];
    expect(play({ ...good, steps: [easy] }).tooEasy).toEqual(['delete/three at the start']);
  });
  it('a scene can name nothing but a ready story', () => {
    const { problems } = parseLesson({
      ...files,
      'en.md': `${files['en.md']}\n~~~scene apply&command=reboot\nLook\n~~~\n`,
    });
    expect(problems[0]?.message).toContain('a scene names one of the stories');
  });
  it('a missing Korean step is a problem', () => {
    const { problems } = parseLesson({
      ...files,
      'ko.md': (files['ko.md'] ?? '').replace('## less', ''),
    });
    expect(problems.map((problem) => problem.file)).toContain('ko.md');
  });
  it.each([
    ['an unknown word', 'five, ready:', 'five, solved:'],
    ['a wrong duration', 'after: 30s', 'after: soon'],
    ['a file that is not there', 'apply: [web.yaml]', 'apply: [other.yaml]'],
    ['broken YAML', 'steps:', 'steps: ['],
  ])('%s is told with its line', (_name, from, to) => {
    const { value, problems } = parseLesson({
      ...files,
      'lesson.yaml': (files['lesson.yaml'] ?? '').replace(from, to),
    });
    expect(value).toBeUndefined();
    expect(problems[0]?.line).toBeGreaterThan(0);
  });
});
