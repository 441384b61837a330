// Draws a controller's desired count minus its current count, next to the tree of objects that it
// watches and writes.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { LoopModel } from '#scene/model/closeups/control-plane/loop.ts';
import { Pictogram } from '../../../design/pictograms.tsx';
import { useSay } from '../../../i18n/say.ts';
import { Arrow, commonTexts, PodChip, usePodColor } from '../parts.tsx';
import css from './loop.module.css';
import parts from '../parts.module.css';

const texts = defineTexts('loop', {
  controller: '{{kind}} controller',
  wantedPods: 'Desired pods',
  wantedJobs: 'Jobs due to run',
  wantedSets: 'ReplicaSets for this version',
  wantedReplicas: 'Desired replicas',
  there: 'Current',
  thereJobs: 'Of those, created',
  thereReplicas: 'In its ReplicaSet',
  create: 'To create',
  missing: 'To create, in order',
  remove: 'To delete',
  change: 'To change',
  rest: 'The counts match',
  again: 'It reconciles again after every change.',
  nextRuns: 'Next runs (UTC)',
  stored: 'Stored by the API server',
  owns: 'owns',
  watches: 'watches',
  creates: 'creates',
  deletes: 'deletes',
  updates: 'updates',
  newPod: 'a new pod',
  noNode: 'Pending',
});

const maxTiles = 10;
const maxRows = 6;

function wordsOf({
  unit,
  wanted,
  there,
  isOrdered,
}: LoopModel): Record<'wanted' | 'there' | 'gap' | 'verb', Sentence> {
  if (unit === 'replicas')
    return {
      wanted: texts.wantedReplicas(),
      there: texts.thereReplicas(),
      gap: texts.change(),
      verb: texts.updates(),
    };

  const toCreate = isOrdered === true ? texts.missing() : texts.create();
  const gap = wanted > there ? toCreate : texts.remove();
  return {
    wanted: { sets: texts.wantedSets, jobs: texts.wantedJobs, pods: texts.wantedPods }[unit](),
    there: unit === 'jobs' ? texts.thereJobs() : texts.there(),
    gap: wanted === there ? texts.rest() : gap,
    verb: wanted > there ? texts.creates() : texts.deletes(),
  };
}

interface TermProps {
  readonly term: 'wanted' | 'there' | 'gap';
  readonly label: string;
  readonly figure: string;
  readonly filled: number;
  readonly places?: number;
  readonly sign?: string;
}

/** One line of the comparison: a tile for each item, and the number. */
function Term({ term, label, figure, filled, places = filled, sign }: TermProps) {
  return (
    <div className={css.term} data-term={term}>
      <b>{label}</b>
      <span aria-hidden="true" data-many={places > 4}>
        {Array.from({ length: Math.min(places, maxTiles) }, (_, at) => (
          <i key={at} data-filled={at < filled}>
            {sign}
          </i>
        ))}
        {places > maxTiles && '…'}
      </span>
      <strong>{figure}</strong>
    </div>
  );
}

export function Loop({ model }: { readonly model: LoopModel }) {
  const say = useSay();
  const { controller, unit, wanted, there, isActing, owners, pods, plannedPods } = model;
  const { nextRunsMs = [] } = model;
  const words = wordsOf(model);
  const gap = wanted - there;
  // There can't be −1 pods to delete, so a surplus has no sign.
  const isSurplus = gap < 0 && unit !== 'replicas';
  const plannedShown = Math.min(plannedPods, Math.max(2, maxRows - pods.shown.length));
  const listed = pods.shown.slice(0, maxRows - plannedShown);
  const more = pods.more + pods.shown.length - listed.length + plannedPods - plannedShown;
  const watched = owners.findIndex(({ kind }) => kind === controller);
  // The grid rows are a caption, the owners, and the pods.
  const podsRow = owners.length + 2;
  const writtenRow = unit === 'pods' ? podsRow : watched + 3;
  return (
    <div className={css.loop} style={usePodColor(pods.shown[0])}>
      <section className={css.controller}>
        <h3 className={parts.title}>
          <Pictogram of="kube-controller-manager" size={22} />
          {say(texts.controller({ kind: controller }))}
        </h3>
        <Term term="wanted" label={say(words.wanted)} figure={`${wanted}`} filled={wanted} />
        <Term
          term="there"
          label={say(words.there)}
          figure={`${there}`}
          filled={there}
          places={Math.max(wanted, there)}
        />
        <hr />
        <Term
          term="gap"
          label={say(words.gap)}
          figure={gap < 0 && !isSurplus ? `−${-gap}` : `${Math.abs(gap)}`}
          filled={Math.abs(gap)}
          sign={gap > 0 ? '+' : '−'}
        />
        {nextRunsMs.length === 0 ? (
          <p>{say(texts.again())}</p>
        ) : (
          <p className={css.runs}>
            {say(texts.nextRuns())}
            {nextRunsMs.map((ms) => (
              <code key={ms}>{new Date(ms).toISOString().slice(0, 16).replace('T', ' ')}</code>
            ))}
          </p>
        )}
      </section>
      <div className={css.arrow} style={{ gridRow: watched + 2 }}>
        <Arrow
          to="left"
          turnsTo="up"
          tone={isActing ? 'accent' : 'quiet'}
          label={say(texts.watches())}
        />
      </div>
      {isActing && (
        <div className={css.arrow} style={{ gridRow: writtenRow }} data-writes={unit}>
          <Arrow to="right" turnsTo="down" label={say(words.verb)} />
        </div>
      )}
      <p className={css.caption}>{say(texts.stored())}</p>
      {owners.map(({ kind, name, field }, at) => (
        <div
          key={name}
          className={css.owner}
          style={{ gridRow: at + 2 }}
          data-is-above={at < watched}
          data-is-written={isActing && at + 2 >= writtenRow}
        >
          {at > 0 && (
            <p className={css.owns}>
              <i />
              {say(texts.owns())}
            </p>
          )}
          <div className={parts.card}>
            <p className={parts.cardHead}>
              <span className={parts.title} translate="no">
                {name}
              </span>
              <span className={parts.faint}>{kind}</span>
            </p>
            <code className={at === watched ? parts.accent : parts.faint}>{field}</code>
          </div>
        </div>
      ))}
      <ul className={css.pods} style={{ gridRow: podsRow }}>
        {listed.map((pod) => (
          <li key={pod.key} className={parts.arrives}>
            <Branch />
            <PodChip
              pod={pod}
              note={
                model.claims?.[pod.key] || (pod.node === '' ? say(texts.noNode()) : noteOf(pod))
              }
            />
          </li>
        ))}
        {Array.from({ length: plannedShown }, (_, at) => (
          <li key={at} className={parts.arrives}>
            <Branch />
            <b className={css.planned}>{`+ ${say(texts.newPod())}`}</b>
          </li>
        ))}
        {more > 0 && (
          <li className={parts.faint}>
            <Branch />
            {say(commonTexts.more({ count: more }))}
          </li>
        )}
      </ul>
    </div>
  );
}

const noteOf = ({ state, node, status }: LoopModel['pods']['shown'][number]): string =>
  state === 'ready' || state === 'down' ? node : `${node} · ${status}`;

const Branch = () => (
  <span className={css.branch} aria-hidden="true">
    <i />
    <i />
  </span>
);
