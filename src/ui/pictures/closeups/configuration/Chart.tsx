// Draws how a chart's values fill its templates, above the revisions of its release.
import { defineTexts } from '#text/text.ts';
import type { ChartModel, ChartValue } from '#scene/model/closeups/configuration/chart.ts';
import { useSay } from '../../../i18n/say.ts';
import { Arrow, More, Place } from '../parts.tsx';
import css from './chart.module.css';
import parts from '../parts.module.css';

const texts = defineTexts('chart', {
  values: 'Values',
  some: '{{shown}} of {{all}} in the chart {{chart}}',
  default: 'default',
  given: 'set by you',
  template: 'Template',
  rendered: 'Rendered manifest',
  notInstalled: 'Not installed',
  release: 'Release {{release}}',
  revision: 'revision {{number}}',
  defaults: 'only defaults',
});

const tones: Readonly<Record<string, string>> = { deployed: 'accent', failed: 'bad' };

interface LinesProps {
  readonly values: readonly ChartValue[];
  readonly side: 'template' | 'rendered';
}

/** Several values can share a line. */
function Lines({ values, side }: LinesProps) {
  return [...new Set(values.flatMap(({ use }) => use?.[side] ?? []))].map((line) => (
    <code
      key={line}
      className={css.line}
      data-changed={values.some(({ use, isChanged }) => isChanged && use?.[side] === line)}
    >
      {line}
    </code>
  ));
}

export function Chart({ model }: { readonly model: ChartModel }) {
  const say = useSay();
  const { chart, release, revisions } = model;
  const { shown: values, more } = model.values;
  const files = new Set(values.flatMap(({ use }) => use?.file.replace('templates/', '') ?? []));
  const hasResult = release === undefined || values.some(({ use }) => use?.rendered !== undefined);

  return (
    <div className={css.chart}>
      <div className={css.inputs} data-is-installed={release !== undefined}>
        <Place
          title={say(texts.values())}
          note={say(texts.some({ chart, shown: values.length, all: values.length + more }))}
        >
          <div>
            {values.map(({ text, isDefault, isChanged }) => (
              <p key={text} className={`${parts.cardHead} ${css.line}`} data-changed={isChanged}>
                <code>{text}</code>
                {say(isDefault ? texts.default() : texts.given())}
              </p>
            ))}
          </div>
        </Place>
        {files.size > 0 && (
          <Place title={say(texts.template())} note={[...files].join(', ')}>
            <div>
              <Lines values={values} side="template" />
            </div>
          </Place>
        )}
      </div>
      {hasResult && (
        <>
          <Arrow to="right" turnsTo="down" tone={release === undefined ? 'quiet' : 'accent'} />
          <Place title={say(texts.rendered())}>
            <div>
              <Lines values={values} side="rendered" />
              {release === undefined && <p className={parts.faint}>{say(texts.notInstalled())}</p>}
            </div>
          </Place>
        </>
      )}
      {release !== undefined && (
        <div className={css.release}>
          <p className={parts.title}>{say(texts.release({ release }))}</p>
          {revisions.map(({ number, status, given }) => (
            <div key={number} className={parts.item} data-tone={tones[status]}>
              <b>{say(texts.revision({ number }))}</b>
              <span>
                {given.shown.join(', ') || say(texts.defaults())} <More count={given.more} />
              </span>
              <span>{status}</span>
            </div>
          ))}
        </div>
      )}
    </div>
  );
}
