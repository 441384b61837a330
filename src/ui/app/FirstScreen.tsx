// The first screen's part of the map: the empty slot's buttons, and the demo's fade.
import { useState, type ReactNode } from 'react';
import { defineTexts } from '#text/text.ts';
import { Demo } from '../clusters/leave-demo.ts';
import { Button } from '../design/Button.tsx';
import { useSay } from '../i18n/say.ts';
import { deskLabels } from '../labels/desk.ts';
import { useDemoPhase } from '../panels/activity/DemoNotes.tsx';
import { applyFileSet } from '../panels/editor/apply.ts';
import { ApplyButton } from '../panels/editor/FileControls.tsx';
import { useMarks } from '../panels/editor/marks-store.ts';
import { useOpenFile } from '../panels/editor/open-file.ts';
import { SlotContent } from '../pictures/map/rows/Reserved.tsx';
import { useLesson, usePage, useRun } from '../store/hooks/use-page.ts';
import css from './first-screen.module.css';

const texts = defineTexts('first-screen', {
  invitation: 'Now run your own app.',
  promise: 'It gets a cluster of its own, without the demo.',
  apply: 'Apply {{name}}',
  startEmpty: 'Start empty',
});

function Slot() {
  const page = usePage();
  const say = useSay();
  const hasPromise = useDemoPhase() !== 'none';
  const { path } = useOpenFile().file;
  const name = path.split('/').at(-1) ?? '';
  const { unappliedFiles } = useMarks(path);

  return (
    <div className={css.slot}>
      <p>
        <b>{say(texts.invitation())}</b> {hasPromise && <span>{say(texts.promise())}</span>}
      </p>
      <div>
        {unappliedFiles ? (
          <Button
            kind="primary"
            onClick={() => page.errors.catch(applyFileSet(page))}
            data-choice="apply-first"
          >
            {say(deskLabels['files.applyAll']({ files: unappliedFiles }))}
          </Button>
        ) : (
          <ApplyButton kind="primary" choice="apply-first">
            {say(texts.apply({ name }))}
          </ApplyButton>
        )}
        {hasPromise && (
          <Button
            kind="quiet"
            onClick={() => page.errors.catch(page.part(Demo).leave())}
            data-start-empty
          >
            {say(texts.startEmpty())}
          </Button>
        )}
      </div>
    </div>
  );
}

const slot = <Slot />;

/** Whether a lesson's cluster is starting, while the picture still has the cluster from before it. */
function useIsEarlierCluster(): boolean {
  const isOutline = useRun((run) => run.isOutline);
  const id = useLesson(({ phase, lesson }) => (phase === 'list' ? undefined : lesson?.id));
  const isPreparing = useLesson(({ phase }) => phase === 'preparing');
  const [shownId, setShownId] = useState(id);
  if ((!isPreparing || isOutline) && shownId !== id) setShownId(id);

  return isPreparing && shownId !== id;
}

export function FirstScreen({ children }: { readonly children: ReactNode }) {
  return (
    <div className={css.screen} data-demo={useDemoPhase()} data-is-earlier={useIsEarlierCluster()}>
      <SlotContent value={slot}>{children}</SlotContent>
    </div>
  );
}
