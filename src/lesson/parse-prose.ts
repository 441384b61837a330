// Parses one language's Markdown: front matter, an introduction, and a section per step. The
// Markdown tree is reduced to a few plain block kinds, so that untrusted content can never be more
// than text. Raw HTML is shown literally.
import remarkFrontmatter from 'remark-frontmatter';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { parse as parseYaml } from 'yaml';
import { disasters } from '#scene/tell/story/disasters.ts';
import type { Block, EverydayQuestion, Inline, LessonProse, Parsed, StepProse } from './lesson.ts';
import type { Problem } from './problem.ts';

interface Node {
  readonly type: string;
  readonly value?: string;
  readonly lang?: string | null;
  readonly meta?: string | null;
  readonly children?: readonly Node[];
  readonly position?: { readonly start: { readonly line: number } };
}

const stories = ['apply', ...disasters.map(({ id }) => id)];
/**
 * Matching emphasis, link and code delimiters takes quadratic time, and a lesson may come from an
 * untrusted link.
 */
const maxMarks = 1000;
/** So does reading a long or deeply nested list, or a long paragraph. */
const maxLinesAndItems = 2000;
const processor = unified().use(remarkParse).use(remarkFrontmatter, ['yaml']);

/** The YAML library's check for duplicate keys is quadratic too. */
const maxLength = 40_000;

export const lengthProblem = (text: string): string | undefined =>
  text.length > maxLength ? `is longer than ${maxLength} characters` : undefined;

function sizeProblem(text: string): string | undefined {
  const marks = text.match(/[*_[\]`<>]/g)?.length ?? 0;
  if (marks > maxMarks) return `has ${marks} marks of Markdown, and at most ${maxMarks} are read`;

  const count = text.match(/\r\n?|\n|([-+]|\d[.)])[ \t]/g)?.length ?? 0;
  if (count > maxLinesAndItems) return `has more than ${maxLinesAndItems} lines and list items`;
  return lengthProblem(text);
}

export function parseProse(text: string, file: string, language: string): Parsed<LessonProse> {
  const message = sizeProblem(text);
  if (message !== undefined) return { value: undefined, problems: [{ file, line: 1, message }] };

  const problems: Problem[] = [];
  const tree = processor.parse(text) as unknown as Node;
  const front = readFront(tree, file, problems);
  const intro: Block[] = [];
  // Use no prototype, because an author may name a step `constructor`.
  const steps = Object.create(null) as Record<string, StepProse>;
  let blocks = intro;
  let end: StepProse = { blocks: [], texts: {} };
  let texts: Record<string, readonly Inline[]> | undefined;
  for (const node of tree.children ?? []) {
    if (node.type === 'yaml') continue;
    if (node.type === 'heading') {
      const id = plain(node).trim();
      if (!/^[a-z0-9][a-z0-9-]*$/.test(id))
        problems.push({
          file,
          line: lineOf(node),
          message: `a heading is the id of a step, not "${id}"`,
        });
      if (id in steps)
        problems.push({ file, line: lineOf(node), message: `step "${id}" stands here twice` });
      blocks = [];
      texts = Object.create(null) as Record<string, readonly Inline[]>;
      if (id === 'end') end = { blocks, texts };
      else steps[id] = { blocks, texts };
      continue;
    }

    if (node.type === 'list' && texts !== undefined) {
      if (readTexts(node, texts)) continue;
    }

    const block = toBlock(node);
    if (block?.kind === 'scene' && !stories.includes(block.story))
      problems.push({
        file,
        line: lineOf(node),
        message: `a scene names one of the stories ${stories.join(', ')}`,
      });
    if (block !== undefined) blocks.push(block);
  }

  for (const { step } of front.questions)
    if (step !== 'end' && !(step in steps))
      problems.push({ file, line: 1, message: `a question names "${step}", which is no step` });
  if (front.title === '')
    problems.push({ file, line: 1, message: 'the front matter needs a title' });
  return {
    value: { language, ...front, intro, steps, end },
    problems,
  };
}

function lineOf(node: Node): number {
  return node.position?.start.line ?? 0;
}

/** A question without a step is answered by the lesson's summary. */
function toQuestion(item: unknown): readonly EverydayQuestion[] {
  if (typeof item === 'string') return [{ step: 'end', text: item }];

  const [[step, text] = [], ...more] = Object.entries(item ?? {});
  return step === undefined || typeof text !== 'string' || more.length > 0 ? [] : [{ step, text }];
}

function readFront(
  tree: Node,
  file: string,
  problems: Problem[],
): Pick<LessonProse, 'title' | 'questions' | 'basedOn'> {
  const node = tree.children?.find((each) => each.type === 'yaml');
  let value: unknown;
  try {
    value = parseYaml(node?.value ?? '');
  } catch (error) {
    problems.push({ file, line: 1, message: (error as Error).message });
  }

  const record = (typeof value === 'object' && value !== null ? value : {}) as Record<
    string,
    unknown
  >;
  const text = (key: string) => (typeof record[key] === 'string' ? record[key] : '');

  const listed: readonly unknown[] = [record['questions'] ?? []].flat();
  const questions = listed.flatMap(toQuestion);
  if (questions.length < listed.length)
    problems.push({ file, line: 1, message: 'a question has the form "step: text"' });

  return { title: text('title'), questions, basedOn: text('based_on') };
}

/**
 * A list whose items all have the form `id: text` defines texts for options, checks and hints. Any
 * other list is prose.
 */
function readTexts(list: Node, texts: Record<string, readonly Inline[]>): boolean {
  const items = (list.children ?? []).map((item) => {
    const [first, ...rest] = toInlines(
      (item.children ?? []).flatMap((each) => each.children ?? [each]),
    );
    const match =
      first?.kind === 'text' ? /^([a-z0-9][a-z0-9-]*):\s*([\s\S]*)$/.exec(first.text) : null;
    if (match === null) return undefined;

    const [, id = '', begin = ''] = match;
    return { id, inlines: begin === '' ? rest : [{ kind: 'text' as const, text: begin }, ...rest] };
  });
  if (items.some((each) => each === undefined)) return false;
  for (const each of items) if (each !== undefined) texts[each.id] = each.inlines;
  return true;
}

function plain(node: Node): string {
  if (node.value !== undefined) return node.value;
  return (node.children ?? []).map(plain).join('');
}

function toBlock(node: Node): Block | undefined {
  if (node.type === 'paragraph')
    return { kind: 'paragraph', inlines: toInlines(node.children ?? []) };
  if (node.type === 'list')
    return {
      kind: 'list',
      items: (node.children ?? []).map((item) =>
        toInlines((item.children ?? []).flatMap((each) => each.children ?? [each])),
      ),
    };
  if (node.type === 'code' && (node.lang === 'run' || node.lang === 'fill'))
    return { kind: 'paragraph', inlines: [{ kind: node.lang, line: node.value ?? '' }] };
  if (node.type === 'code' && node.lang === 'scene')
    return { kind: 'scene', story: node.meta ?? '', text: node.value ?? '' };
  if (node.type === 'code') return { kind: 'code', text: node.value ?? '' };

  const text = plain(node);
  return text === '' ? undefined : { kind: 'paragraph', inlines: [{ kind: 'text', text }] };
}

function toInlines(nodes: readonly Node[]): readonly Inline[] {
  const inlines: Inline[] = [];
  for (const node of nodes) {
    if (node.type === 'strong') inlines.push({ kind: 'strong', text: plain(node) });
    else if (node.type === 'emphasis') inlines.push({ kind: 'emphasis', text: plain(node) });
    else if (node.type === 'inlineCode') inlines.push({ kind: 'code', text: node.value ?? '' });
    else inlines.push(...splitRuns(plain(node)));
  }

  return inlines;
}

/**
 * Parses inline `[kubectl get pods]{run}`, `[kubectl get ...]{fill}`,
 * `[ui:menu.powerOff]{label}` and `[Watch the picture.]{screen}`.
 */
function splitRuns(text: string): readonly Inline[] {
  const inlines: Inline[] = [];
  let at = 0;
  for (const match of text.matchAll(/\[([^\]]+)\]\{(run|fill|label|screen)\}/g)) {
    if (match.index > at) inlines.push({ kind: 'text', text: text.slice(at, match.index) });

    const [, inner = '', kind] = match;
    if (kind === 'run' || kind === 'fill') inlines.push({ kind, line: inner });
    else if (kind === 'screen') inlines.push({ kind, text: inner });
    else inlines.push({ kind: 'label', key: inner });
    at = match.index + match[0].length;
  }

  if (at < text.length) inlines.push({ kind: 'text', text: text.slice(at) });
  return inlines;
}
