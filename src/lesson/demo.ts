// The actions that "Show me" performs. A solution has to replay unattended, so it edits with `sed`
// and here-documents. A demo does the same work the way a person would.
import { structuredPatch } from 'diff';
import type { Command } from '#actions/command.ts';
import { commandOf } from './actions.ts';
import type { LessonView } from './lesson-checker.ts';
import {
  gap,
  type Action,
  type DemoAction,
  type Lesson,
  type LessonStep,
  type Replacements,
} from './lesson.ts';

/** A text that "Show me" has changed. The card shows the diff. */
export interface DemoEdit {
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

/** The changed lines and their neighbors, each after a `+`, a `-` or a space. */
export const diffOf = (before: string, after: string): readonly string[] =>
  structuredPatch('', '', before, after, '', '', { context: 1 }).hunks.flatMap(
    ({ lines }) => lines,
  );

/** A manifest in a here-document becomes a file, named after its first object. */
function withManifestAsFile(action: Action): readonly DemoAction[] {
  const line = action.do === 'run' && action.machine === 'laptop' ? action.line : '';
  const text = /^kubectl apply -f - <<'EOF'\n([^]*\n)EOF$/.exec(line)?.[1];
  const name = /^ {2}name: ([\w-]+)$/m.exec(text ?? '')?.[1];
  if (text === undefined || name === undefined) return [action];

  const file = `${name}.yaml`;
  return [
    { do: 'write-file', file, text },
    { do: 'apply', file },
  ];
}

/** The step's own demo, followed by the solution's last wait, or else its solution. */
export function demoOf({
  demo,
  solution,
}: Pick<LessonStep, 'demo' | 'solution'>): readonly DemoAction[] {
  if (demo.length === 0) return solution.flatMap(withManifestAsFile);
  return [...demo, ...solution.slice(-1).filter((action) => action.do === 'wait')];
}

/**
 * Replaces the first occurrence of each string. A `...` in it matches the shortest possible run of
 * text.
 */
export function replaceIn(original: string, replacements: Replacements): string {
  return replacements.reduce((text, [pattern, replacement]) => {
    const [start, end] = findRange(text, pattern) ?? [];
    return start === undefined ? text : text.slice(0, start) + replacement + text.slice(end);
  }, original);
}

/** Lessons can come from a link, so their patterns are never compiled to regular expressions. */
function findRange(text: string, pattern: string): readonly [number, number] | undefined {
  let start: number | undefined;
  let end = 0;
  for (const part of pattern.split(gap)) {
    const at = text.indexOf(part, end);
    if (at < 0) return undefined;
    start ??= at;
    end = at + part.length;
  }

  return [start ?? 0, end];
}

/**
 * The latest terminal output that matches the pattern. If the match spans several lines, only the
 * last is returned.
 */
function findPrinted(
  { printed }: Pick<LessonView, 'printed'>,
  pattern: string,
): string | undefined {
  const all = printed.map(({ text }) => text).join('');
  const latest = all.slice(all.lastIndexOf(pattern.split(gap)[0] ?? ''));
  const range = findRange(latest, pattern);
  return (
    range &&
    latest
      .slice(...range)
      .trim()
      .split('\n')
      .at(-1)
  );
}

/** Undefined until the editor or the output that the action needs has appeared. */
export function resolveDemoAction(
  action: DemoAction,
  lesson: Pick<Lesson, 'files'>,
  view: Pick<LessonView, 'records' | 'printed' | 'editor'>,
  seed: number,
): { readonly command: Command | undefined; readonly edit?: DemoEdit } | undefined {
  const save = (name: string, before: string, after: string) => ({
    command: { do: 'save', machine: 'laptop', files: [{ name, text: after }] } as const,
    edit: { name, before, after },
  });

  switch (action.do) {
    case 'write-file':
      return save(action.file, lesson.files[action.file] ?? '', action.text);
    case 'edit-file': {
      const before = lesson.files[action.from] ?? '';
      return save(action.file, before, replaceIn(before, action.replace));
    }
    case 'edit-open': {
      if (view.editor === undefined) return undefined;

      const { machine, editor, what: name, text: before } = view.editor;
      const after = replaceIn(before, action.replace);
      return {
        command: { do: 'edit', machine, editor, text: after },
        edit: { name, before, after },
      };
    }
    case 'paste': {
      const copied = findPrinted(view, action.copy);
      if (copied === undefined) return undefined;
      return {
        command: { do: 'run', machine: 'laptop', line: action.line.split(gap).join(copied) },
      };
    }
    default:
      return { command: commandOf(action, lesson, view, seed) };
  }
}
