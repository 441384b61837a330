// Draws one request across the machines that it passes through, above the list of its hops.
import { Fragment } from 'react';
import { defineTexts } from '#text/text.ts';
import type { PathModel, Stop } from '#scene/model/closeups/network/path.ts';
import { Marked } from '../../../design/Marked.tsx';
import { useSay } from '../../../i18n/say.ts';
import { Arrow, Breakable, commonTexts, Mark, usePodColor, Values } from '../parts.tsx';
import css from './path.module.css';
import parts from '../parts.module.css';

const texts = defineTexts('path.view', {
  dns: 'DNS lookup',
  nat: 'DNAT',
  proxy: 'Proxy',
  route: 'Routing',
  policy: 'Policy',
  arrival: 'Response',
  api: 'API request',
  kubelet: 'Proxy',
  container: 'Stream',
  deleted: 'Pod deleted',
  noEndpoints: 'No ready endpoints',
  allows: 'Allows',
  nothing: 'nothing in this direction',
  noMatch: 'No match, so the packet is dropped',
});

/** Consecutive stops on the same machine share its box. */
function byMachine(stops: readonly Stop[]): readonly (readonly [Stop, ...Stop[]])[] {
  const boxes: [Stop, ...Stop[]][] = [];
  for (const stop of stops) {
    const last = boxes.at(-1);
    if (last?.[0].machine === stop.machine) last.push(stop);
    else boxes.push([stop]);
  }

  return boxes;
}

export function Path({ model }: { readonly model: PathModel }) {
  const say = useSay();
  const { lookups, stops, hops, current, policy } = model;
  const hasFailed = hops[current]?.isFailure === true && !hops[current].hasResponse;
  const linkTo = (stop: Stop) => {
    const isEnd = hasFailed && stop === stops.at(-1);
    const tone = stop.hop <= current ? 'accent' : 'quiet';
    return (
      <div className={css.link}>
        <Arrow to="right" turnsTo="down" tone={isEnd ? 'bad' : tone} />
        {isEnd ? <Mark state="refused" /> : <HopNumber at={stop.hop} current={current} />}
      </div>
    );
  };

  return (
    <div className={css.path}>
      {lookups.length > 0 && (
        <div
          className={`${parts.card} ${css.dns}`}
          data-state={current === 0 ? 'followed' : undefined}
        >
          <HopNumber at={0} current={current} />
          <div>
            <b>CoreDNS</b>
            {(current === 0 ? lookups : lookups.slice(-1)).map(({ name, addresses }, at) => (
              <code key={at} className={addresses.length === 0 ? parts.faint : undefined}>
                <Breakable text={name} />
                {` → ${addresses.slice(0, 3).join(', ') || 'NXDOMAIN'}`}
                {addresses.length > 3 &&
                  ` ${say(commonTexts.more({ count: addresses.length - 3 }))}`}
              </code>
            ))}
          </div>
        </div>
      )}
      <div className={css.machines}>
        {byMachine(stops).map((box, index) => (
          <Fragment key={index}>
            {index > 0 && linkTo(box[0])}
            <div className={css.machine}>
              <span>{box[0].machine}</span>
              {box.map((stop, at) => (
                <Fragment key={at}>
                  {at > 0 && linkTo(stop)}
                  <StopCard stop={stop} isReached={stop.hop <= current} />
                </Fragment>
              ))}
            </div>
          </Fragment>
        ))}
      </div>
      {hasFailed && policy !== undefined ? <Policy policy={policy} /> : <Hops model={model} />}
    </div>
  );
}

const HopNumber = ({ at, current }: { readonly at: number; readonly current: number }) => (
  <b className={css.number} data-reached={at <= current}>
    {at + 1}
  </b>
);

function StopCard({ stop, isReached }: { readonly stop: Stop; readonly isReached: boolean }) {
  const say = useSay();
  const { title, detail, pod, endpoints, isGone } = stop;
  return (
    <div
      className={css.stop}
      style={usePodColor(pod)}
      data-is-pod={pod !== undefined}
      data-gone={isGone}
    >
      <b>{title}</b>
      <code>{detail}</code>
      {isGone && <b className={parts.bad}>{say(texts.deleted())}</b>}
      {endpoints?.shown.map(({ address, isChosen }) => (
        <code key={address} className={css.endpoint} data-picked={isChosen && isReached}>
          {address}
        </code>
      ))}
      {endpoints?.shown.length === 0 && <b className={parts.bad}>{say(texts.noEndpoints())}</b>}
      {endpoints !== undefined &&
        endpoints.more > 0 &&
        say(commonTexts.more({ count: endpoints.more }))}
    </div>
  );
}

function Hops({ model: { hops, current } }: { readonly model: PathModel }) {
  const say = useSay();
  return (
    <ol className={css.hops}>
      {hops.map(({ kind, sentence, address, isFailure }, at) => (
        <li key={at} aria-current={at === current ? 'step' : undefined}>
          <HopNumber at={at} current={current} />
          <b>{say(texts[kind]())}</b>
          <span>{at <= current && <Marked text={say(sentence)} />}</span>
          <code className={isFailure ? parts.bad : undefined}>{at <= current && address}</code>
        </li>
      ))}
    </ol>
  );
}

function Policy({ policy }: { readonly policy: NonNullable<PathModel['policy']> }) {
  const say = useSay();
  return (
    <div className={css.policy}>
      <b>NetworkPolicy {policy.names}</b>
      <span>{say(texts.allows())}</span>
      {policy.allows.length === 0 ? (
        <span>{say(texts.nothing())}</span>
      ) : (
        <Values values={policy.allows} tone="neutral" />
      )}
      <span>
        <Breakable text={policy.peer} />
      </span>
      <Values values={policy.has} tone="bad" />
      <b className={parts.bad}>{say(texts.noMatch())}</b>
    </div>
  );
}
