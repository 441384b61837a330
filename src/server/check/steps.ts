// Splits a code block into the steps that `terrarium check` reports, so that it accounts for every line.
import { isEdit, parseBlock, windowsLanguage, type Block } from '#tutorial/block.ts';
import type { MarkdownBlock } from '#tutorial/markdown.ts';

export interface Step {
  readonly line: number;
  readonly title: string;
  /** One command, manifest or file. Undefined for text that doesn't run, and `notes` then says why. */
  readonly block?: Block;
  readonly notes: readonly string[];
  /** Whether later steps rely on the reader to do this one by hand. */
  readonly isManual?: true;
}

const firstLine = (text: string): string => text.trim().replace(/\n[^]*/, ' …');

const verbs = { file: 'save', edit: 'edit' };

const savedInstead = 'the next block is saved as this file instead';

function whyNoButton(source: MarkdownBlock): string {
  if (source.isHtml) return "it's inside raw HTML. Use a fence with a blank line before it";
  if (source.isSkipped) return "it's marked no-run";

  const alone = parseBlock(source);
  if (alone !== undefined)
    return alone.kind === 'shell' ? savedInstead : "it's read as sample output or an excerpt";
  if (windowsLanguage.test(source.language?.toLowerCase() ?? ''))
    return "it uses Windows syntax or programs, which the simulated shell doesn't have";
  if (/^\s*(```|~~~)/m.test(source.text)) return "it's an indented fence, such as a second tab";
  return "it isn't recognized as shell commands, a whole manifest or a named file";
}

/** A step for each command, and one for each run of lines between them that isn't a comment. */
function shellSteps(source: MarkdownBlock, commands: readonly string[]): Step[] {
  const lines = source.text.replaceAll('\u00a0', ' ').split('\n');
  const steps: Step[] = [];
  let next = 0;

  function skipTo(end: number): void {
    const at = lines.slice(0, end).findIndex((line, i) => i >= next && !/^\s*(#|$)/.test(line));
    if (at < 0) return;

    const text = lines.slice(at, end).join('\n');
    const isEditor = /\b(vim?|nano|code|cat *>) *\S+\s*$/.test(text) && end === lines.length;
    const reason = isEditor ? savedInstead : "it's read as sample output";
    steps.push({ line: source.textLine + at, title: firstLine(text), notes: [reason] });
  }

  for (const command of commands) {
    const [head = '', ...rest] = command.split('\n');
    const found = lines.findIndex((line, at) => at >= next && line.trimEnd().endsWith(head));
    // A Windows command has been rewritten, so it may not appear as it is.
    const at = found < 0 ? next : found;

    skipTo(at);
    steps.push({
      line: source.textLine + at,
      title: firstLine(command),
      block: { kind: 'shell', commands: [command] },
      notes: [],
    });
    next = at + 1 + rest.length;
    while (found < 0 && / [`^]\s*$/.test(lines[next - 1] ?? '')) next++;
  }

  skipTo(lines.length);
  return steps;
}

export function splitIntoSteps(source: MarkdownBlock, block: Block | undefined): Step[] {
  const { line, text } = source;
  if (block === undefined && isEdit(source)) {
    const notes = [
      "it's a change to make by hand. If it's for a file, name that in the paragraph above",
    ];

    return [{ line, title: firstLine(text), notes, isManual: true }];
  }

  if (block === undefined) return [{ line, title: firstLine(text), notes: [whyNoButton(source)] }];
  if (block.kind === 'shell') return shellSteps(source, block.commands);

  const title =
    block.kind === 'manifest' ? 'apply the manifest' : `${verbs[block.kind]} ${block.name}`;

  return [{ line, title, block, notes: [] }];
}
