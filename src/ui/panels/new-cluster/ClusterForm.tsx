// The form that starts a cluster: its preset, its size and the software on its nodes.
import { Cloud } from 'lucide-react';
import { proxyModes, runtimeNames } from '#actions/run.ts';
import { maxPageNodes } from '#session/run/opening.ts';
import { useSay } from '../../i18n/say.ts';
import { Button } from '../../design/Button.tsx';
import { Choice, Fields } from '../../design/Field.tsx';
import { switchCluster } from '../../clusters/switch-cluster.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import {
  choicesOf,
  clusterKinds,
  hasSoftwareChoice,
  isResizable,
  kindOf,
  runOf,
  usualWorkers,
  choicesSchema,
} from './cluster-choices.ts';
import { useLanguage } from '../../i18n/set-up.ts';
import { uiLabels } from '../../labels/ui.ts';
import { providersLabels } from './labels.ts';
import { defineTexts } from '#text/text.ts';
import { rememberEmptyStart } from '../../clusters/first-visit.ts';
import { useFormState } from '../../store/hooks/use-stored.ts';
import css from './new-cluster.module.css';

const texts = defineTexts('clusterKind', {
  label: 'Kind of cluster',
  one: 'One master',
  ha: 'High availability',
  cloud: 'Managed cloud',
  bare: 'Bare machines',
});

const usualSizes = [usualWorkers, 20, 100, 250, maxPageNodes];

/** The map in miniature: the control plane above three workers. */
function Thumbnail({ kind }: { readonly kind: string }) {
  const three = [0, 1, 2].map((key) => <i key={key} />);
  return (
    <span className={css.thumbnail} data-of={kind} aria-hidden="true">
      <span>
        {kind === 'ha' || kind === 'bare' ? (
          three
        ) : (
          <i>{kind === 'cloud' && <Cloud size={16} />}</i>
        )}
      </span>
      <span>{three}</span>
    </span>
  );
}

export function ClusterForm({ onCompare }: { readonly onCompare: () => void }) {
  const page = usePage();
  const say = useSay();
  const language = useLanguage();
  const [choices = choicesOf(page.run.state.run), setChoices] = useFormState(
    'new cluster',
    choicesSchema,
  );
  const kind = kindOf(choices.preset);
  // A link can have any number of workers.
  const sizes = [...new Set([...usualSizes, choices.workers])].toSorted((a, b) => a - b);
  const sizeText = (nodes: number) =>
    say(
      uiLabels[nodes === maxPageNodes ? 'size.largest' : 'size.workers']({
        nodes: nodes.toLocaleString(language),
      }),
    );

  const start = () => {
    page.view.closeDialog();
    if (choices.preset === 'default') rememberEmptyStart(page);
    setChoices(undefined);
    switchCluster(page, runOf(choices));
  };

  return (
    <>
      <div className={css.presets} role="radiogroup" aria-label={say(texts.label())}>
        {clusterKinds.map(({ name, presets: [preset] }) => (
          <label key={name} data-preset={preset}>
            <Thumbnail kind={name} />
            <input
              type="radio"
              name="kind"
              checked={name === kind.name}
              onChange={() => setChoices({ ...choices, preset })}
            />
            <b>{say(texts[name]())}</b>
          </label>
        ))}
      </div>
      <Fields>
        <Choice
          label={say(uiLabels['newCluster.preset']())}
          value={choices.preset}
          options={kind.presets.map((name) => [name, say(uiLabels[`preset.${name}`]())])}
          onChange={(preset) => setChoices({ ...choices, preset })}
        />
        {isResizable(choices.preset) && (
          <Choice
            label={say(uiLabels['size.title']())}
            value={choices.workers}
            options={sizes.map((nodes) => [nodes, sizeText(nodes)])}
            onChange={(workers) => setChoices({ ...choices, workers })}
          />
        )}
        {hasSoftwareChoice(choices.preset) && (
          <>
            <Choice
              label={say(uiLabels['software.proxyMode']())}
              value={choices.proxyMode}
              options={proxyModes.map((mode) => [mode, say(uiLabels[`software.${mode}`]())])}
              onChange={(proxyMode) => setChoices({ ...choices, proxyMode })}
            />
            <Choice
              label={say(uiLabels['software.runtime']())}
              value={choices.runtime}
              options={runtimeNames.map((name) => [name, say(uiLabels[`software.${name}`]())])}
              onChange={(runtime) => setChoices({ ...choices, runtime })}
            />
          </>
        )}
      </Fields>
      <div className={css.buttons}>
        <Button kind="primary" onClick={start} data-start-cluster>
          {say(providersLabels.start())}
        </Button>
        <Button kind="quiet" onClick={onCompare} data-compare>
          {say(providersLabels.compare())}
        </Button>
      </div>
    </>
  );
}
