// A learner's report, as a link or a file.
import { useState } from 'react';
import { Button } from '../../design/Button.tsx';
import { download } from '../../design/download.ts';
import { Field, Fields } from '../../design/Field.tsx';
import { useSay } from '../../i18n/say.ts';
import { panelsLabels } from '../../labels/panels.ts';
import { stored } from '../../storage/registry.ts';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { useStored } from '../../store/hooks/use-stored.ts';
import { Copyable } from '../share/Copyable.tsx';
import { encodeReport, reportOf } from './report.ts';
import { Table } from './Table.tsx';
import { tableOf } from './report-table.ts';
import { useCourseLanguage } from '../../store/hooks/course-language.ts';

export function HandIn() {
  const page = usePage();
  const say = useSay();
  const progress = useLesson((state) => state.progress);
  const { name } = useStored(stored.classroom);
  const [openedMs] = useState(() => Date.now());
  const library = useLesson((state) => state.library);
  const language = useCourseLanguage();
  const report = reportOf(progress, name, openedMs);
  const link = page.address.pageUrl + encodeReport(report);
  const setName = (name: string): void =>
    page.storage.update(stored.classroom, (classroom) => ({ ...classroom, name }));

  return (
    <>
      <Field label={say(panelsLabels['class.name']())}>
        <input value={name} maxLength={80} onChange={({ target }) => setName(target.value)} />
      </Field>
      {name.trim() !== '' && (
        <>
          {library !== undefined && <Table {...tableOf([report], library, language)} />}
          <Copyable
            id="report"
            name={say(panelsLabels['share.link']())}
            about={say(panelsLabels['class.handInAbout']())}
            text={link}
          />
          <Fields>
            <Button
              onClick={() => download(new File([`${link}\n`], `terrarium-${name.trim()}.txt`))}
            >
              {say(panelsLabels['class.save']())}
            </Button>
          </Fields>
        </>
      )}
    </>
  );
}
