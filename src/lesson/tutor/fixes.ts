// Builds the commands and edits that might fix a mistake. They're only guesses: the learner sees
// one only after `fix-tester.ts` has run it on a copy of the cluster.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { LearnerCommand } from '#session/protocol.ts';
import { lineOf } from './path.ts';
import type { Fix } from './remark.ts';
import { changedArguments, compareWords, findTwin, isSlipOf, replaceWord } from './words.ts';

const texts = defineTexts('tutor.fix', {
  replace: 'Replace `{{word}}` with `{{meant}}`.',
  replaceInManifest: 'In the manifest, replace `{{word}}` with `{{meant}}`.',
  run: 'Run `{{line}}`.',
  deleteFirst: 'Delete it with `{{line}}`, then run your command again.',
});

export function runFix(line: string, needs: Fix['needs']): Fix {
  return { sentence: texts.run({ line }), line, needs };
}

/** Runs `line` instead of `typed`. If only a word or two change, the sentence names just those. */
export function retypeFix(typed: string, line: string, needs: Fix['needs'] = 'success'): Fix {
  const changed = changedArguments(typed, line);
  return changed === undefined
    ? runFix(line, needs)
    : { sentence: texts.replace(changed), line, needs };
}

/** Deletes an object with the command `line`, and then repeats the learner's command. */
export function recreateFix(typed: string, line: string, needs: Fix['needs']): Fix {
  return { sentence: texts.deleteFirst({ line }), line: `${line} && ${typed}`, needs };
}

/** Repeats the learner's command with another manifest, in its file or its here-document. */
export function editFix(
  { command, manifest }: LearnerCommand,
  text: string,
  sentence: Sentence,
): readonly Fix[] {
  const line = lineOf(command);
  if (line === undefined || manifest === undefined || text === manifest) return [];
  if (line.includes(manifest))
    return [{ sentence, line: line.replace(manifest, () => text), needs: 'success' }];

  const name = / -f[ =](\S+)/.exec(line)?.[1];
  return name === undefined ? [] : [{ sentence, line, file: { name, text }, needs: 'success' }];
}

/** Replaces `word` with each known word that it could be a misspelling of. */
export function spellingFixes(
  turn: LearnerCommand,
  word: string,
  known: Iterable<string>,
): readonly Fix[] {
  const line = lineOf(turn.command) ?? '';
  const { manifest = '' } = turn;

  return [...new Set(known)]
    .filter((meant) => isSlipOf(word, meant))
    .flatMap((meant) => {
      const retyped = replaceWord(line, word, meant);
      if (retyped !== line) return retypeFix(line, retyped);

      const sentence = texts.replaceInManifest({ word, meant });
      return editFix(turn, replaceWord(manifest, word, meant), sentence);
    });
}

/**
 * Corrects a slip in one of the solution's commands: its spacing, punctuation, word order or
 * spelling. This reveals nothing that the learner hasn't already worked out.
 */
export function slipFixes(line: string, wanted: readonly string[]): readonly Fix[] {
  // In a here-document, spaces and dashes are YAML syntax, and get a better explanation elsewhere.
  const twin = line.includes('\n') ? undefined : findTwin(line, wanted);
  if (twin !== undefined) return [retypeFix(line, twin)];

  const { extra = [], missing = [] } = compareWords(line, wanted) ?? {};
  const [word = '', meant = ''] = [extra[0], missing[0]];
  return isSlipOf(word, meant) ? [retypeFix(line, replaceWord(line, word, meant))] : [];
}
