// Tests the notes of the whole course, and the search over them.
import { describe, expect, it } from 'vitest';
import { gap, type Inline, type Lesson, type LessonProse } from './lesson.ts';
import { notesOf, type NoteBlock } from './notes.ts';
import { parseLesson } from './parse-lesson.ts';
import { CourseSearch } from './search.ts';
import { filesOf, readGlossary, readOrder } from './testing/folders.ts';
import { readOutputs } from './testing/output-files.ts';

const glossary = readGlossary();
const course = readOrder()
  .flatMap(({ lessons }) => lessons)
  .map((id) => parseLesson(filesOf(id)).value as Lesson);

const pagesIn = (language: string) =>
  course.map((lesson) =>
    notesOf(lesson, lesson.prose[language] as LessonProse, readOutputs(lesson.id)),
  );
const toText = (inlines: readonly Inline[]) =>
  inlines.map((each) => ('text' in each ? each.text : '')).join('');

const english = pagesIn('en');
const sections = english.flatMap((page) => page.sections);
const blocks = sections.flatMap((section) => [...section.blocks, ...section.answer]);
const commands = blocks.flatMap((block) => (block.kind === 'code' ? block.text : []));
const sectionAt = (lesson: string, step: string) =>
  english.find(({ id }) => id === lesson)?.sections.find(({ id }) => id === step);

it('has whole commands, and a solution for every exercise', () => {
  expect(commands.filter((line) => gap.test(line))).toEqual([]);
  expect(sectionAt('persistent-volumes', 'bind')?.blocks).toContainEqual({
    kind: 'code',
    text: 'kubectl get pvc',
    output: expect.stringContaining('Bound') as string,
  });
  expect(sections.filter(({ id, answer }) => id === 'now-you' && answer.length < 2)).toEqual([]);
});

it('shows files and solutions that make sense without the player', () => {
  const textOf = (found: readonly NoteBlock[] = []) =>
    found
      .flatMap((block) => (block.kind === 'file' ? block.lines : []))
      .flatMap(({ text, isFolded }) => (isFolded ? [] : text));

  expect(textOf(sectionAt('statefulset', 'name')?.blocks)).toContain('---');
  expect(textOf(sectionAt('probes', 'busy')?.blocks).join()).not.toContain('containerPort');
  expect(textOf(sectionAt('probes', 'busy')?.blocks).join()).toContain('readinessProbe');
  expect(JSON.stringify(sectionAt('volumes', 'now-you')?.answer)).toContain('claim.yaml → posts');
  expect(textOf(sectionAt('probes', 'free')?.blocks), 'shown a step earlier').toEqual([]);
});

it('leaves out recall steps, goals, wrong options and replies', () => {
  expect(JSON.stringify(english)).not.toMatch(
    /Quick review|Three old pods keep|the site goes down|A restart adds a revision/,
  );
});

it('has a recorded output for every command', () => {
  expect(blocks.filter((block) => block.kind === 'code' && block.output === undefined)).toEqual([]);
});

it.each([
  ['en', /\b(picture|click\w*|buttons?|tile|which of these)\b/i],
  ['ko', /그림|버튼|타일|메뉴|누르|눌러|다음 중/],
])('doesn’t point at the screen in %s', (language, pointing) => {
  const paragraphs = pagesIn(language)
    .flatMap((page) => page.sections)
    .flatMap((section) => [...section.blocks, ...section.answer])
    .flatMap((block) => ('inlines' in block ? toText(block.inlines) : []));

  expect(paragraphs.filter((text) => pointing.test(text))).toEqual([]);
});

it.each([
  ['how long until pods are moved from a dead node', 'worker-dies'],
  ['how do I take a node out for maintenance', 'upgrade'],
  ['how do I keep my database data when the pod dies', 'volumes'],
  ['stop a teammate from deleting things in production', 'least-privilege'],
  ['how to back up etcd', 'snapshot'],
  ['check if I have permission', 'least-privilege'],
])('answers "%s" from %s', (question, id) => {
  expect(new CourseSearch(english, glossary, toText).find(question).hits[0]?.notes.id).toBe(id);
});

it('lands on the step that has the answer', () => {
  const search = new CourseSearch(english, glossary, toText);
  const [best, all] = [search.find('pod'), search.find('pod', true)];
  expect([best.isCut, all.isCut, all.hits.length > best.hits.length]).toEqual([true, false, true]);

  const [hit] = search.find('how do I make my app reachable from outside').hits;
  expect([hit?.notes.id, hit?.section]).toEqual(['expose', 'outside']);
});

it('gives each lesson one result before any gets a second', () => {
  const { hits } = new CourseSearch(english, glossary, toText).find(
    'how can one pod talk to another pod',
  );
  const first = hits.slice(0, 3).map(({ notes }) => notes.id);
  expect(first.toSorted()).toEqual(['dns', 'expose', 'pod-network']);
});

it('understands Korean verbs and particles', () => {
  const search = new CourseSearch(pagesIn('ko'), glossary, toText);
  const drain = search.find('노드 점검하려면 파드를 어떻게 빼요');
  expect([drain.terms, drain.hits[0]?.notes.id]).toEqual([[], 'upgrade']);

  const { terms, hits } = search.find('파드가 계속 재시작돼요');
  expect([terms[0]?.en, hits[0]?.notes.id]).toEqual(['CrashLoopBackOff', 'debugging']);
});

describe.each(['en', 'ko'])('the search in %s', (language) => {
  const search = new CourseSearch(pagesIn(language), glossary, toText);

  it('leads from each of a lesson’s three to five questions to the step that answers it', () => {
    for (const { id, prose } of course) {
      const questions = prose[language]?.questions ?? [];
      expect([3, 4, 5], id).toContain(questions.length);
      expect(questions.map(({ step }) => step)).toEqual(
        prose['en']?.questions.map(({ step }) => step),
      );

      for (const { step, text } of questions) {
        const [hit] = search.find(text).hits;
        expect([hit?.notes.id, hit?.section], text).toEqual([
          id,
          step === 'end' ? 'summary' : step,
        ]);
      }
    }
  });

  it('defines every term first, by either of its names', () => {
    const missed = glossary.flatMap((term) =>
      (['en', 'ko'] as const)
        .filter(
          (key) => search.find(term[key]).terms[0]?.[key].toLowerCase() !== term[key].toLowerCase(),
        )
        .map((key) => term[key]),
    );
    expect(missed).toEqual([]);
  });

  it('finds every field, flag and command of the English text', () => {
    const names = blocks.flatMap((block) => {
      if (block.kind === 'file')
        return block.lines.flatMap(
          ({ text, isMarked }) => (isMarked && /\w+(?=:)/.exec(text)) || [],
        );
      if (block.kind === 'code') return block.text.match(/^\w+ [a-z]\S+|--[a-z-]+/g) ?? [];
      if (block.kind !== 'paragraph') return [];
      // Placeholders are translated.
      return block.inlines.flatMap((each) =>
        each.kind === 'code' && !each.text.includes('<') ? each.text : [],
      );
    });
    const isFound = (name: string) =>
      search
        .find(name)
        .hits.some(({ passage }) => passage.text.toLowerCase().includes(name.toLowerCase()));

    expect(new Set(names).size).toBeGreaterThan(300);
    expect([...new Set(names)].filter((name) => !isFound(name))).toEqual([]);
  });

  it.each([
    ['maxSurge', 'rollout'],
    ['rollout undo', 'rollout'],
    ['SIGTERM', 'rollout'],
    ['RBAC', 'least-privilege'],
    ['service account', 'least-privilege'],
    ['quorum', 'majority'],
    ['정족수', 'majority'],
    ['pdb', 'upgrade'],
    ['dynamic provisioning', 'persistent-volumes'],
    ['Helm', 'helm'],
    ['secrets', 'configuration'],
    ['시크릿', 'configuration'],
    ['DNS', 'dns'],
    ['backup etcd', 'snapshot'],
  ])('leads from %s to %s', (query, id) => {
    expect(search.find(query).hits[0]?.notes.id).toBe(id);
  });

  it.each(['', ' ', 'zzzz', '(([\\'])('finds nothing for %j', (query) => {
    expect(search.find(query)).toMatchObject({ terms: [], hits: [] });
  });
});
