// Shown when the simulation has stopped or can't run. Explains what happened and how to recover.
import { useSay } from '../i18n/say.ts';
import { Button } from '../design/Button.tsx';
import { ShareBugButton } from '../pictures/problems/ShareBugButton.tsx';
import { startPreset } from '../clusters/boot.ts';
import { recover } from '../clusters/open-cluster.ts';
import { useRun, usePage } from '../store/hooks/use-page.ts';
import { pageLabels } from '../labels/page.ts';
import { clustersLabels } from '../labels/clusters.ts';
import css from '../panels/story/story.module.css';

export function Problem() {
  const page = usePage();
  const say = useSay();
  const crash = useRun((run) => run.crash);
  if (crash === undefined)
    return (
      <div className={css.card} role="alert">
        <p className={css.text}>{say(pageLabels['phase.unsupported']())}</p>
      </div>
    );

  const run = page.saver.place?.run;
  const last = run?.inputs.at(-1)?.command;
  const isFull = crash.why === 'full';
  const blamesLast = crash.wasReplaying !== true;
  return (
    <div className={css.card} role="alert" data-stopped={crash.why}>
      <h2 className={css.title}>{say(clustersLabels[`stopped.${crash.why}.title`]())}</h2>
      <p className={css.text}>
        {isFull && `${crash.message} `}
        {say(clustersLabels[`stopped.${crash.why}.text`]())}
      </p>
      {blamesLast && last?.do === 'run' && (
        <pre className={css.crash}>$ {last.line.slice(0, 300)}</pre>
      )}
      <div className={css.choices}>
        {last !== undefined && (
          <Button
            {...(blamesLast ? { kind: 'primary' } : {})}
            className={css.choice}
            onClick={() => recover(page, 'before-last-input')}
          >
            {say(clustersLabels[isFull ? 'stopped.undo' : 'stopped.back']())}
          </Button>
        )}
        {!isFull && (
          <Button className={css.choice} onClick={() => recover(page, 'end')}>
            {say(clustersLabels['stopped.replay']())}
          </Button>
        )}
        <Button className={css.choice} onClick={() => startPreset(page, 'default')}>
          {say(clustersLabels['stopped.new']())}
        </Button>
        {crash.why === 'crashed' && run !== undefined && <ShareBugButton />}
      </div>
      {crash.why === 'crashed' && (
        <pre className={css.crash}>{`seed ${run?.seed}\n${crash.message}`}</pre>
      )}
    </div>
  );
}
