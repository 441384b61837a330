// Words the repair of a slip in a manifest, for the tutor and for the editor.
import { describeChange, describeInYaml } from '#actions/pasted/texts.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { YamlRepair } from '#session/protocol.ts';

const texts = defineTexts('tutor', {
  indent: '`{{word}}` on line {{line}} has the wrong indentation.',
  strayDash:
    'The dash on line {{line}} starts a new item in `{{list}}`, so `{{word}}` isn’t part of the item above it.',
  lineUp: 'Line it up under `{{key}}` on line {{line}}.',
  removeDash: 'Remove the dash, and line it up under `{{key}}` on line {{line}}.',
  moveRight: {
    one: 'Move it one space to the right.',
    other: 'Move it {{count, word}} spaces to the right.',
  },
  moveLeft: {
    one: 'Move it one space to the left.',
    other: 'Move it {{count, word}} spaces to the left.',
  },
  extraDash: '`{{word}}` on line {{line}} isn’t a list item, so it takes no dash.',
  lacksDash: '`{{word}}` on line {{line}} starts a list item, so it needs a dash.',
  lacksSpace: 'Line {{line}} needs a space after `{{word}}`.',
  lacksColon: 'Line {{line}} needs a colon after `{{word}}`.',
  lacksQuotes: '`{{word}}` on line {{line}} must be a string, so it needs quotes.',
  hasTab: 'Line {{line}} is indented with a tab, and YAML allows only spaces.',
  hasCurlyQuote: 'Line {{line}} has a curly quote, and YAML needs straight ones.',
  unclosed: 'The quote on line {{line}} is never closed.',
  hasEquals: 'Line {{line}} has `=` after `{{word}}`, and YAML needs a colon.',
  misspelled: '`{{word}}` on line {{line}} must be spelled `{{meant}}`.',
  write: 'Write `{{text}}`.',
  writeIndented: {
    zero: 'Write `{{text}}`, with no spaces before it.',
    one: 'Write `{{text}}`, with one space before it.',
    other: 'Write `{{text}}`, with {{count}} spaces before it.',
  },
});

/** The manifest after a repair. */
export const withRepair = (manifest: string, repair: YamlRepair): string =>
  repair.slip === 'pasted'
    ? repair.text
    : manifest
        .split('\n')
        .map((line, at) => (at === repair.line - 1 ? repair.corrected : line))
        .join('\n');

/** What is wrong with which line, and the exact change. */
export function describeRepair(repair: YamlRepair): { sentence: Sentence; detail: Sentence } {
  if (repair.slip === 'pasted')
    return { sentence: describeInYaml(repair), detail: describeChange(repair) };

  const { line, word, meant = '', corrected, shift, under, list } = repair;
  const text = corrected.trim();
  const write = texts.write({ text });
  const writeIndented = texts.writeIndented({ text, count: corrected.search(/\S/) });

  switch (repair.slip) {
    case 'indent': {
      const move = (shift > 0 ? texts.moveRight : texts.moveLeft)({ count: Math.abs(shift) });
      const detail = under === undefined ? move : texts.lineUp({ ...under });
      return { sentence: texts.indent({ word, line }), detail };
    }
    case 'stray-dash':
      return {
        sentence:
          list === undefined
            ? texts.extraDash({ word, line })
            : texts.strayDash({ word, line, list }),
        detail: under === undefined ? writeIndented : texts.removeDash({ ...under }),
      };
    case 'dash':
      return { sentence: texts.lacksDash({ word, line }), detail: writeIndented };
    case 'tab':
      return { sentence: texts.hasTab({ line }), detail: writeIndented };
    case 'space':
      return { sentence: texts.lacksSpace({ word, line }), detail: write };
    case 'colon':
      return { sentence: texts.lacksColon({ word, line }), detail: write };
    case 'quote':
      return { sentence: texts.lacksQuotes({ word, line }), detail: write };
    case 'curly':
      return { sentence: texts.hasCurlyQuote({ line }), detail: write };
    case 'unclosed':
      return { sentence: texts.unclosed({ line }), detail: write };
    case 'equals':
      return { sentence: texts.hasEquals({ word, line }), detail: write };
    case 'spelling':
      return { sentence: texts.misspelled({ word, line, meant }), detail: write };
  }
}
