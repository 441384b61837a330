// The prompts that appear under a block.
import { objectIn, type Block } from '#tutorial/block.ts';
import { splitScript } from '#tutorial/commands.ts';
import type { Doubt } from '#tutorial/context.ts';
import { patternOf } from '#tutorial/fill-in.ts';
import type { Placeholder } from '#tutorial/placeholders.ts';
import { element, type Child } from './dom.ts';
import type { Texts } from './texts.ts';

export interface Form<Answer> {
  readonly content: readonly Child[];
  readonly submit: string;
  readonly read: () => Answer;
  /** The second button. Without `answer`, it cancels. */
  readonly other: { readonly label: string; readonly answer?: Answer };
}

export function labelOf(block: Block, texts: Texts): string {
  if (block.kind === 'file') return texts.save(block.name);
  if (block.kind === 'edit') return texts.change(block.name);
  return block.kind === 'manifest' ? texts.apply : texts.run;
}

export function editForm(block: Block, texts: Texts): Form<Block> {
  const text = block.kind === 'shell' ? block.commands.join('\n') : block.text;
  const rows = String(Math.min(16, text.split('\n').length + 1));
  const field = element(
    'textarea',
    { rows, 'aria-label': texts.edit, spellcheck: 'false', autocapitalize: 'off' },
    text,
  );

  return {
    content: [field],
    submit: labelOf(block, texts),
    read: () =>
      block.kind === 'shell'
        ? { ...block, commands: splitScript(field.value) }
        : { ...block, text: field.value, ...(field.value !== text && { isEdited: true }) },
    other: { label: texts.cancel },
  };
}

export function earlierForm(count: number, texts: Texts): Form<'all' | 'one'> {
  return {
    content: [element('p', {}, texts.earlier(count))],
    submit: texts.runEarlier,
    read: () => 'all',
    other: { label: texts.runOnly, answer: 'one' },
  };
}

export function replaceForm(name: string, doubt: Doubt, texts: Texts): Form<boolean> {
  return {
    content: [element('p', {}, texts.doubts[doubt](name))],
    submit: texts.replace,
    read: () => true,
    other: { label: texts.keep },
  };
}

const select = (label: string, choices: readonly string[]) =>
  element('select', { 'aria-label': label }, ...choices.map((each) => element('option', {}, each)));

/** Shows the command with an input field in place of the first occurrence of each placeholder. */
export function placeholderForm(
  command: string,
  placeholders: readonly Placeholder[],
  texts: Texts,
): Form<Map<string, string>> {
  const fields = placeholders
    .map(({ text, choices }) => ({
      text,
      at: command.search(patternOf(text)),
      field:
        choices.length > 0
          ? select(text, choices)
          : element('input', {
              'aria-label': text,
              placeholder: text,
              required: '',
              autocapitalize: 'off',
            }),
    }))
    .sort((a, b) => a.at - b.at);
  const line = element('pre');
  let shownTo = 0;
  for (const { text, at, field } of fields) {
    line.append(command.slice(shownTo, at), field);
    shownTo = at + text.length;
  }

  line.append(command.slice(shownTo));
  return {
    content: [element('p', {}, texts.fillIn(fields.map(({ text }) => text).join(', '))), line],
    submit: texts.run,
    read: () => new Map(fields.map(({ text, field }) => [text, field.value])),
    other: { label: texts.cancel },
  };
}

/** Offers the text of earlier blocks as the content of a missing file. */
export function missingFileForm(
  name: string,
  candidates: readonly string[],
  texts: Texts,
): Form<string | undefined> {
  const field = select(
    name,
    candidates.map((text) => objectIn(text) ?? name),
  );

  return {
    content: [element('p', {}, texts.missing(name)), field],
    submit: texts.save(name),
    read: () => candidates[field.selectedIndex],
    other: { label: texts.runAnyway },
  };
}
