// Leaves out of a draft what a person wouldn't have written. `recordDraft` checks that it still ends the same.
import type { Command } from '#actions/command.ts';
import type { RecordedInput } from '#actions/run.ts';

/** No redirection, substitution or second command, any of which could leave something behind. */
const isSimple = (line: string): boolean =>
  !/[<>;&`\n]|\$\(|\|(?! *(grep|head|tail|wc|jq)\b)/.test(line);

function onlyLooks(command: Command): boolean {
  if (command.do !== 'run' || command.file !== undefined || command.copyOf !== undefined)
    return false;

  const looks =
    /^((kubectl|k) (-n \S+ )?(get|describe|logs|top|explain|events)|ls|cat \S+|clear)( |$)/;
  const keepsRunning = / (-w|-f|--watch|--follow)\b/;
  return looks.test(command.line) && isSimple(command.line) && !keepsRunning.test(command.line);
}

/** Drops the unseen commands that only look, and a command's copy of a file that is saved already. */
export function tidyInputs<T extends RecordedInput>(
  inputs: readonly T[],
  isShown: (input: T) => boolean,
): readonly T[] {
  const saved = new Map<string, string>();

  return inputs.flatMap((input) => {
    const { command } = input;
    if (!isShown(input) && onlyLooks(command)) return [];

    if (command.do === 'save' && command.removes !== undefined) saved.clear();
    if (command.do === 'save') for (const { name, text } of command.files) saved.set(name, text);
    if (command.do !== 'run') return input;

    const { file, ...plain } = command;
    const isSaved = file !== undefined && saved.get(file.name) === file.text;
    if (file !== undefined) saved.set(file.name, file.text);
    // Any other command may change a file.
    if (!command.line.startsWith('kubectl ') || !isSimple(command.line)) saved.clear();

    return isSaved ? { ...input, command: plain } : input;
  });
}
