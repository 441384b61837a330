// Completes field names and values from the API schema.
import { definedFields } from '#api/meta/defined-fields.ts';
import type { monaco as Monaco } from './monaco.ts';
import type { Page } from '../../store/page.ts';

export function registerCompletion(page: Page, monaco: typeof Monaco): { dispose(): void } {
  return monaco.languages.registerCompletionItemProvider('yaml', {
    triggerCharacters: ['\n', ' ', ':', '-'],
    async provideCompletionItems(model, position) {
      const word = model.getWordUntilPosition(position);
      const range = {
        startLineNumber: position.lineNumber,
        endLineNumber: position.lineNumber,
        startColumn: word.startColumn,
        endColumn: word.endColumn,
      };
      const answer = await page.session.query({
        query: 'complete-yaml',
        text: model.getValue(),
        line: position.lineNumber,
        column: position.column,
      });

      return {
        suggestions: (answer ?? []).map((offer, index) => ({
          label: offer.label,
          kind: monaco.languages.CompletionItemKind.Field,
          insertText: offer.insert,
          range,
          sortText: String(index).padStart(4, '0'),
          ...definedFields({ detail: offer.detail }),
        })),
      };
    },
  });
}
