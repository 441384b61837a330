// The teacher's table, and the ways to add reports to it.
import * as v from 'valibot';
import { defineTexts } from '#text/text.ts';
import { Button } from '../../design/Button.tsx';
import { download } from '../../design/download.ts';
import { Field, Fields } from '../../design/Field.tsx';
import { useSay } from '../../i18n/say.ts';
import { panelsLabels } from '../../labels/panels.ts';
import { stored } from '../../storage/registry.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { useFormState, useStored } from '../../store/hooks/use-stored.ts';
import { clearTable, collectReports, undoClearing, collectFiles, UnreadFiles } from './collect.ts';
import { tableOf } from './report-table.ts';
import { findReports } from './report.ts';
import { Table } from './Table.tsx';
import { csvOf } from './csv.ts';
import { useStoreState } from '../../store/base/store.ts';

const texts = defineTexts('collect', {
  csv: 'Download as CSV',
  clear: 'Clear the table',
  undo: { one: 'Restore 1 cleared report', other: 'Restore {{count}} cleared reports' },
});

export function Collect() {
  const page = usePage();
  const say = useSay();
  const language = useCourseLanguage();
  const library = useLesson((state) => state.library);
  const { reports, cleared } = useStored(stored.classroom);
  const [text = '', setText] = useFormState('pasted reports', v.string());
  const unreadFiles = useStoreState(page.part(UnreadFiles), ({ count }) => count);
  const damaged = findReports(`${text} ${location.hash}`).damaged + unreadFiles;
  const table = library && reports.length > 0 ? tableOf(reports, library, language) : undefined;

  const paste = (pasted: string): void => {
    setText(pasted);
    collectReports(page, pasted);
  };

  const clear = (): void => {
    setText(undefined);
    clearTable(page);
  };

  return (
    <>
      <Field label={say(panelsLabels['class.paste']())}>
        <textarea rows={3} value={text} onChange={({ target }) => paste(target.value)} />
      </Field>
      <Field label={say(panelsLabels['class.open']())}>
        <input
          type="file"
          multiple
          onChange={({ target }) => {
            page.errors.catch(collectFiles(page, [...(target.files ?? [])]));
            target.value = '';
          }}
        />
      </Field>
      {damaged > 0 && <p role="status">{say(panelsLabels['class.damaged']({ links: damaged }))}</p>}
      <Fields>
        {table !== undefined && (
          <>
            <Button onClick={() => download(new File([csvOf(table)], 'reports.csv'))} data-csv>
              {say(texts.csv())}
            </Button>
            <Button onClick={clear} data-clear-table>
              {say(texts.clear())}
            </Button>
          </>
        )}
        {cleared.length > 0 && (
          <Button onClick={() => undoClearing(page)} data-undo-clearing>
            {say(texts.undo({ count: cleared.length }))}
          </Button>
        )}
      </Fields>
      {table !== undefined && <Table {...table} />}
    </>
  );
}
