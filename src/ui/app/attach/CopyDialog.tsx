// Copies a real cluster. The user chooses namespaces, can review what will be copied, and opens the
// copy in the simulator.
import { useState } from 'react';
import { metrics } from '#api/add-ons/metrics.ts';
import { copyableNamespaces, copyCluster, copyLimits, type Copy } from '#attach/copy.ts';
import { linkLimits } from '#session/run/opening.ts';
import { encodeLink } from '#session/links/encode-link.ts';
import { decodeLink } from '#session/links/link.ts';
import { useSay } from '../../i18n/say.ts';
import { Button } from '../../design/Button.tsx';
import { DialogFrame } from '../../design/DialogFrame.tsx';
import { AttachStore } from './attach-store.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { useLanguage } from '../../i18n/set-up.ts';
import { attachLabels } from './labels.ts';
import panels from '../../panels/panels.module.css';
import css from './attach.module.css';

export function CopyDialog() {
  const page = usePage();
  const cluster = page.part(AttachStore);
  const say = useSay();
  const language = useLanguage();
  const [namespaces] = useState(() => copyableNamespaces(cluster.cache));
  const countPods = (names: readonly string[]) =>
    names.reduce((sum, name) => sum + (namespaces.get(name) ?? 0), 0);
  const [chosen, setChosen] = useState(() =>
    countPods([...namespaces.keys()]) > copyLimits.pods ? [] : [...namespaces.keys()],
  );
  const [isReading, setReading] = useState(false);
  const [problem, setProblem] = useState('');
  const [copy, setCopy] = useState<Copy & { readonly url: string }>();
  const pods = countPods(chosen);

  const toggle = (name: string) => {
    setChosen(chosen.includes(name) ? chosen.filter((each) => each !== name) : [...chosen, name]);
    setCopy(undefined);
  };

  const prepare = async () => {
    setReading(true);
    setProblem('');
    try {
      const made = await copyCluster(cluster.apiBase, cluster.cache, chosen, metrics);
      const link = encodeLink({ run: made.run, momentMs: made.momentMs });
      if (decodeLink(link).value === undefined)
        setProblem(say(attachLabels['copy.tooLarge'](linkLimits)));
      else
        setCopy({
          ...made,
          url: `${cluster.settings.simulatorUrl}?lang=${language}#run=${link}`,
        });
    } catch (error) {
      setProblem((error as Error).message);
    }

    setReading(false);
  };

  return (
    <DialogFrame
      title={say(attachLabels['copy.title']())}
      closeLabel={say(attachLabels.close())}
      close={() => cluster.closeDialog()}
    >
      <div className={css.form}>
        <p>{say(attachLabels['copy.about']())}</p>
        <p>{say(attachLabels['copy.limits']())}</p>
        <p>{say(attachLabels['copy.holds']())}</p>
        <fieldset disabled={isReading}>
          <legend>{say(attachLabels['copy.chosen']({ pods, max: copyLimits.pods }))}</legend>
          {[...namespaces].map(([name, count]) => (
            <label key={name}>
              <input
                type="checkbox"
                checked={chosen.includes(name)}
                onChange={() => toggle(name)}
              />{' '}
              {name} ({count})
            </label>
          ))}
        </fieldset>
        {problem !== '' && <p role="alert">{problem}</p>}
        {copy === undefined ? (
          <Button
            kind="primary"
            disabled={isReading || chosen.length === 0 || pods > copyLimits.pods}
            onClick={() => page.errors.catch(prepare())}
          >
            {say(attachLabels[isReading ? 'connection.loading' : 'copy.prepare']())}
          </Button>
        ) : (
          <>
            <p role="status">
              {say(attachLabels['copy.ready']({ objects: copy.objects, workers: copy.workers }))}{' '}
              {copy.realWorkers > copy.workers &&
                say(attachLabels['copy.fewer']({ realWorkers: copy.realWorkers }))}{' '}
              {copy.forbidden.length > 0 &&
                say(attachLabels['connection.forbidden']({ kinds: copy.forbidden.join(', ') }))}
            </p>
            <details>
              <summary>YAML</summary>
              <pre className={panels.code}>{copy.manifest}</pre>
            </details>
            <Button
              kind="primary"
              onClick={() => window.open(copy.url, '_blank', 'noopener,noreferrer')}
            >
              {say(attachLabels['copy.open']())}
            </Button>
          </>
        )}
      </div>
    </DialogFrame>
  );
}
