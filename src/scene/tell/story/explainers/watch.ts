// The rows that `kubectl get --watch` prints after its first table.
import { defineTexts, type Sentence } from '#text/text.ts';
import { fitLines, shorten } from '../../../model/closeups/annotated.ts';
import type { ApiResult } from '../../../judge/effects/api-result.ts';
import { hasType, type Effect } from '../../../judge/effects/effect.ts';
import { defineExplainer, type StoryContext } from '../explainer.ts';
import { spokenName } from '../../../record/names.ts';
import { elementIdOf } from '../step.ts';
import { cellLines, refsIn } from './read-result.ts';

const texts = defineTexts('explain.watch', {
  changed: '{{kind}} {{name}} changes, so the watch prints another row.',
  column: 'The watch prints another row: {{kind}} {{name}} now shows {{column}} `{{value}}`.',
  added: '{{kind}} {{name}} appears, so the watch prints a row for it.',
  event: 'The watch prints an Event for `{{object}}`, with the reason `{{reason}}`.',
  removed: '{{kind}} {{name}} is no longer in the list. The watch prints its last state.',
  byComponent:
    'Each row is a **watch event**. This one comes from a write by {{actor, part, the}}.',
  byUser: 'Each row is a **watch event**. This one comes from another command.',
});

function cellsOf({ columns }: ApiResult, row = 0): ReadonlyMap<string, string> {
  const shown = columns.filter(({ isWide }) => !isWide);
  return new Map(shown.map(({ name, values }) => [name, values[row] ?? '']));
}

/** The object's previous row, in the first table or from an earlier change. */
function previousCells({ event, data }: Effect<'watched'>, { command }: StoryContext) {
  const [ref = ''] = refsIn(data.row);
  const tables = command.flatMap((each) => {
    if (hasType(each, 'watched')) return each.event < event ? each.data.row : [];
    return hasType(each, 'result') ? each.data : [];
  });
  const table = tables.findLast((each) => refsIn(each).includes(ref));
  return table && cellsOf(table, refsIn(table).indexOf(ref));
}

function describe(effect: Effect<'watched'>, name: string, story: StoryContext): Sentence {
  const { change, row } = effect.data;
  const { kind } = row.request;
  const cells = cellsOf(row);
  if (change === 'DELETED') return texts.removed({ kind, name });
  if (kind === 'Event')
    return texts.event({ object: cells.get('Object') ?? '', reason: cells.get('Reason') ?? '' });
  if (change === 'ADDED') return texts.added({ kind, name });

  const previous = previousCells(effect, story) ?? cells;
  const changed = [...cells.keys()].filter(
    (column) => column !== 'Age' && cells.get(column) !== previous.get(column),
  );
  const column = changed.includes('Status') ? 'Status' : changed[0];
  if (column === undefined) return texts.changed({ kind, name });

  const value = shorten(cells.get(column) ?? '', 40);
  return texts.column({ kind, name, column: column.toUpperCase(), value });
}

export const watchedChange = defineExplainer({
  name: 'watched-change',
  on: ['watched'],
  beat: 'response',
  isSupplementary: true,
  // Only `kubectl get` asks for a table. Other commands watch without printing each change.
  matches: ({ data }) => data.row.columns.length > 0,
  // A row is worth a step if it differs from the earlier ones in more than its name and age.
  key(effect) {
    const lines = cellLines(effect.data.row.request, cellsOf(effect.data.row));
    return effect.data.change === 'DELETED' ? 'removed' : lines.map(({ text }) => text).join();
  },
  *explain([effect], story) {
    const { actor, data } = effect;
    const { kind } = data.row.request;
    const name = spokenName(kind, data.row.objects[0]?.metadata.name ?? '');
    const lines = cellLines(data.row.request, cellsOf(effect.data.row));
    yield {
      at: effect,
      sentence: describe(effect, name, story),
      about: actor === '' ? texts.byUser() : texts.byComponent({ actor }),
      closeUp: { name: 'annotated', title: { kind, name }, ...fitLines(lines) },
      highlighted: refsIn(data.row).map(elementIdOf),
    };
  },
});
