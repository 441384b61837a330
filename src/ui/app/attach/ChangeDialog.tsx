// Every change to a real cluster goes through this dialog. It shows the kubectl command, does a
// server-side dry run, and asks for confirmation.
import { useEffect, useState } from 'react';
import { apply, kubectlLine, type Change } from '#attach/changes.ts';
import { dryRun, type DryRun } from '#attach/write.ts';
import { useSay } from '../../i18n/say.ts';
import { Button } from '../../design/Button.tsx';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { Field, Fields } from '../../design/Field.tsx';
import { AttachStore } from './attach-store.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { attachLabels } from './labels.ts';
import panels from '../../panels/panels.module.css';
import css from './attach.module.css';

export function ChangeDialog({ change }: { readonly change: Change }) {
  const page = usePage();
  const cluster = page.part(AttachStore);
  const say = useSay();
  return (
    <DialogFrame
      title={say(attachLabels['change.title']())}
      closeLabel={say(attachLabels.close())}
      close={() => cluster.closeDialog()}
      wide
    >
      <Review change={change} cancel={() => cluster.closeDialog()} />
    </DialogFrame>
  );
}

export function ApplyDialog() {
  const page = usePage();
  const cluster = page.part(AttachStore);
  const say = useSay();
  const [yaml, setYaml] = useState('');
  const [problem, setProblem] = useState('');
  const [change, setChange] = useState<Change>();
  const review = () => {
    try {
      setChange(apply(yaml, cluster.settings.defaultNamespace));
      setProblem('');
    } catch (error) {
      setProblem((error as Error).message);
    }
  };

  return (
    <DialogFrame
      title={say(attachLabels['change.title']())}
      closeLabel={say(attachLabels.close())}
      close={() => cluster.closeDialog()}
      wide
    >
      {change === undefined ? (
        <div className={css.form}>
          <Field label="YAML">
            <textarea
              rows={14}
              spellCheck={false}
              value={yaml}
              onChange={({ target }) => setYaml(target.value)}
            />
          </Field>
          {problem !== '' && <p role="alert">{problem}</p>}
          <Button kind="primary" onClick={review}>
            {say(attachLabels['change.dryRun']())}
          </Button>
        </div>
      ) : (
        <Review change={change} cancel={() => setChange(undefined)} />
      )}
    </DialogFrame>
  );
}

type Progress =
  | { readonly state: 'waiting' }
  | { readonly state: 'passed'; readonly result: DryRun }
  | { readonly state: 'refused' | 'failed'; readonly message: string };

function Review({ change, cancel }: { readonly change: Change; readonly cancel: () => void }) {
  const page = usePage();
  const cluster = page.part(AttachStore);
  const say = useSay();
  const [progress, setProgress] = useState<Progress>({ state: 'waiting' });
  const [written, setWritten] = useState<readonly string[]>([]);
  useEffect(() => {
    dryRun(cluster.apiBase, change).then(
      (result) => setProgress({ state: 'passed', result }),
      ({ message }: Error) => setProgress({ state: 'refused', message }),
    );
  }, [cluster, change]);

  const commit = async (result: DryRun) => {
    setProgress({ state: 'waiting' });
    try {
      await result.commit((title) => setWritten((titles) => [...titles, title]));
      page.view.select(undefined);
      cluster.closeDialog();
    } catch (error) {
      setProgress({ state: 'failed', message: (error as Error).message });
    }
  };

  return (
    <div className={css.form}>
      <p>{say(attachLabels['change.line']())}</p>
      <pre className={panels.code}>
        {kubectlLine([...change.args, ...cluster.settings.kubectlFlags])}
      </pre>
      <p role="status">{say(attachLabels[`change.${progress.state}`]())}</p>
      {'message' in progress && <p role="alert">{progress.message}</p>}
      {written.length > 0 && (
        <p>{say(attachLabels['change.written']({ titles: written.join(', ') }))}</p>
      )}
      {progress.state === 'passed' &&
        progress.result.diffs.map(({ title, lines }, index) => (
          <pre key={index} className={`${panels.code} ${css.diff}`} data-diff>
            <b>{title}</b>
            {(lines.length === 0
              ? [
                  say(
                    attachLabels[
                      change.writes[index]?.verb === 'delete' ? 'change.deleted' : 'change.same'
                    ](),
                  ),
                ]
              : lines
            ).map((line, at) => (
              <span key={at} data-sign={line[0]}>
                {line}
              </span>
            ))}
          </pre>
        ))}
      <Fields>
        {progress.state !== 'waiting' && (
          <Button onClick={cancel}>{say(attachLabels['change.cancel']())}</Button>
        )}
        {progress.state === 'passed' && (
          // The second half of a double click on the previous button must not confirm.
          <Button
            kind="danger"
            onClick={({ detail }) => detail < 2 && page.errors.catch(commit(progress.result))}
            data-commit
          >
            {say(attachLabels['change.commit']({ cluster: cluster.settings.context }))}
          </Button>
        )}
      </Fields>
    </div>
  );
}
