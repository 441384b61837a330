// Classroom features that need no server. The teacher shares one link, learners submit links, and
// the teacher's page lists them.
import { useEffect, useSyncExternalStore } from 'react';
import { useSay } from '../../i18n/say.ts';
import { Button } from '../../design/Button.tsx';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { DialogTabs } from '../../design/DialogTabs.tsx';
import { lessonIds } from '../../store/lesson/lesson-library.ts';
import { OfflineChoice } from './OfflineChoice.tsx';
import { useLesson, usePage } from '../../store/hooks/use-page.ts';
import { panelsLabels } from '../../labels/panels.ts';
import { lessonLabels } from '../lesson/labels.ts';
import { Assign } from './Assign.tsx';
import { Collect } from './Collect.tsx';
import { HandIn } from './HandIn.tsx';

const tabs = { assign: 0, handIn: 1, collect: 2 };

function onHashChange(listener: () => void): () => void {
  addEventListener('hashchange', listener);
  return () => removeEventListener('hashchange', listener);
}

export function ClassDialog() {
  const page = usePage();
  const say = useSay();
  const library = useLesson((state) => state.library);
  useEffect(() => page.errors.catch(page.lesson.loadLibrary()), [page]);

  const lessons =
    library === undefined ? [] : lessonIds(library).flatMap((id) => library.lessons[id] ?? []);
  const hash = useSyncExternalStore(onHashChange, () => location.hash);
  const linkedReport = /^#report=.*/.exec(hash)?.[0];
  const usualTab = page.address.lesson === undefined ? tabs.assign : tabs.handIn;
  return (
    <DialogFrame
      title={say(panelsLabels['class.title']())}
      closeLabel={say(panelsLabels['share.close']())}
      close={() => page.view.closeDialog()}
      focusAfter="[data-more]"
      wide
    >
      <DialogTabs
        // Another report's link may be opened while another tab of the dialog is shown.
        key={linkedReport}
        first={linkedReport === undefined ? usualTab : tabs.collect}
        tabs={[
          { title: say(panelsLabels['class.assign']()), body: <Assign lessons={lessons} /> },
          { title: say(panelsLabels['class.handIn']()), body: <HandIn /> },
          { title: say(panelsLabels['class.collect']()), body: <Collect /> },
          { title: say(lessonLabels['write.title']()), body: <Write /> },
        ]}
      />
      {/* The lessons make the dialog taller, which would move its button away from a click. */}
      {library !== undefined && <OfflineChoice />}
    </DialogFrame>
  );
}

/** Recording needs the cluster in view, so the editor opens beside it. */
function Write() {
  const page = usePage();
  const say = useSay();
  const open = async (): Promise<void> => {
    const { leaveLesson } = await import('../lesson/lesson-player.ts');
    page.view.closeDialog();
    page.lesson.chooseShelf('write');
    leaveLesson(page);
  };

  return (
    <>
      <p>{say(lessonLabels['write.about']())}</p>
      <Button kind="primary" onClick={() => page.errors.catch(open())} data-write-lesson>
        {say(lessonLabels['write.open']())}
      </Button>
    </>
  );
}
