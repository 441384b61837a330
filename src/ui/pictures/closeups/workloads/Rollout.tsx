// Draws a rolling update as columns of old and new pods, between lines marking its two limits.
import { use } from 'react';
import { defineTexts } from '#text/text.ts';
import type { RolloutColumn, RolloutModel } from '#scene/model/closeups/workloads/rollout.ts';
import { useSay } from '../../../i18n/say.ts';
import { commonTexts, percent } from '../parts.tsx';
import { colored } from '../../../design/colored.ts';
import { HostContext } from '../context.ts';
import parts from '../parts.module.css';
import css from './rollout.module.css';

const kindTexts = defineTexts('rollout.kind', {
  oldReady: 'old',
  ready: 'new, ready',
  oldUnready: 'old, not ready',
  starting: 'new, not ready',
  planned: 'new, requested',
  leaving: 'old, to be removed',
  failing: 'new, failing',
});

const texts = defineTexts('close-up.rollout', {
  most: { one: 'at most 1 pod', other: 'at most {{count}} pods' },
  least: 'at least {{count}} ready',
  before: 'before',
  axes: 'Each block is a pod. Time runs from left to right.',
  done: 'Done in {{seconds}} s',
  noneLost: 'no requests lost so far',
  lost: { one: '1 request lost', other: '{{count}} requests lost' },
  skipped: '{{count, earlier change|earlier changes}} not shown',
});

/** Ordered from the bottom up. Ready pods come first, so that the lower limit is easy to read. */
const kinds = [
  'oldReady',
  'ready',
  'leaving',
  'oldUnready',
  'starting',
  'failing',
  'planned',
] as const;
/** With more pods, a column has one block for each kind instead of one for each pod. */
const maxTiles = 9;
const minColumns = 8;

const sizeOf = (column: RolloutColumn): number =>
  kinds.reduce((sum, kind) => sum + column[kind], 0);

export function Rollout({ model }: { readonly model: RolloutModel }) {
  const say = useSay();
  const { columns, limits, replicas, images, lostRequests } = model;
  const color = use(HostContext).workloadColor?.(model.namespace, model.deployment) ?? 'owner-0';
  const top = Math.max(1, replicas, limits?.maxPods ?? 0, ...columns.map(sizeOf));
  const isTiled = top <= maxTiles;
  const shownKinds = kinds.filter(
    (kind) => kind === 'oldReady' || kind === 'ready' || columns.some((column) => column[kind] > 0),
  );
  const blocksOf = (column: RolloutColumn) =>
    kinds.flatMap((kind) => {
      const sizes = isTiled ? Array.from({ length: column[kind] }, () => 1) : [column[kind]];
      return sizes.filter((size) => size > 0).map((size) => ({ kind, size }));
    });
  const describe = (column: RolloutColumn) =>
    shownKinds.map((kind) => `${say(kindTexts[kind]())}: ${column[kind]}`).join(', ');

  return (
    <div className={css.rollout} style={colored(color)}>
      <p className={css.head}>
        <span className={parts.title}>{model.deployment}</span>
        {images !== undefined && (
          <code>
            <span className={parts.faint}>{images.old} → </span>
            {images.now}
          </code>
        )}
      </p>
      <div className={css.chart} style={{ height: `${Math.min(19, top * 4.2)}em` }}>
        <ol
          style={{
            gridTemplateColumns: `repeat(${Math.max(minColumns, columns.length)}, minmax(0, 1fr))`,
          }}
        >
          {columns.map((column, at) => (
            <li key={at} className={parts.arrives} aria-label={describe(column)}>
              {blocksOf(column).map(({ kind, size }, place) => (
                <span key={place} style={{ height: percent(size, top) }}>
                  <i data-kind={kind} />
                </span>
              ))}
              {at === 0 && columns.length > 2 && <em>{say(texts.before())}</em>}
              {at === columns.length - 1 && (
                <em className={parts.accent}>{say(commonTexts.now())}</em>
              )}
            </li>
          ))}
        </ol>
        {limits !== undefined && (
          <>
            <p
              className={css.limit}
              data-limit="most"
              style={{ bottom: percent(limits.maxPods, top) }}
            >
              <i />
              <span>
                <b>{say(texts.most({ count: limits.maxPods }))}</b>
                {replicas} + maxSurge
              </span>
            </p>
            <p className={css.limit} style={{ bottom: percent(limits.minReady, top) }}>
              <i />
              <span>
                <b>{say(texts.least({ count: limits.minReady }))}</b>
                {replicas} − maxUnavailable
              </span>
            </p>
          </>
        )}
      </div>
      <ul className={parts.legend}>
        {shownKinds.map((kind) => (
          <li key={kind}>
            <i data-kind={kind} />
            {say(kindTexts[kind]())}
          </li>
        ))}
        {isTiled && <li>{say(texts.axes())}</li>}
        {model.skipped > 0 && <li>{say(texts.skipped({ count: model.skipped }))}</li>}
      </ul>
      <p className={css.head}>
        {model.isDone && (
          <b className={parts.good}>
            {say(texts.done({ seconds: Math.round(model.tookMs / 1000) }))}
          </b>
        )}
        {lostRequests !== undefined && (
          <b className={lostRequests > 0 ? parts.bad : parts.good}>
            {say(lostRequests > 0 ? texts.lost({ count: lostRequests }) : texts.noneLost())}
          </b>
        )}
      </p>
    </div>
  );
}
