// Draws the picture of an overview (`scene/draw/overview/`), block by block.
import { Fragment, type ComponentType } from 'react';
import { domAnimation, LazyMotion, MotionConfig } from 'motion/react';
import type { Block, BlockOf, Diagram } from '#scene/draw/overview/model.ts';
import { Breakable, commonTexts, Mark, percent, Ring } from '../closeups/parts.tsx';
import { BoxView, Curves, Line, useColor, useWords } from './boxes.tsx';
import parts from '../closeups/parts.module.css';
import css from './diagram.module.css';

function Fans({ headings: [left, right], fans }: BlockOf<'fans'>) {
  const words = useWords();

  return (
    <div className={css.fans}>
      <p className={css.leftHeading}>{words(left)}</p>
      <p className={parts.faint}>{words(right)}</p>
      {fans.map(({ from, to }, index) => (
        <div key={index} className={css.fan} data-fan>
          <div
            className={css.root}
            style={{ gridRowEnd: `span ${to.length}` }}
            data-tall={to.length > 1}
          >
            <BoxView box={from} />
          </div>
          <Curves spokes={to} />
          {to.map((spoke, at) => (
            <Fragment key={at}>
              <Line spoke={spoke} head="right" />
              <BoxView box={spoke} />
            </Fragment>
          ))}
        </div>
      ))}
    </div>
  );
}

function Hub({ clients, server, behind }: BlockOf<'hub'>) {
  return (
    <div className={css.hub}>
      {clients.map((client, at) => (
        <Fragment key={at}>
          <BoxView box={client} />
          <Line spoke={client} />
        </Fragment>
      ))}
      <Curves spokes={clients} isMirrored />
      <div className={css.servers} style={{ gridRowEnd: `span ${clients.length || 1}` }}>
        <BoxView box={server} />
        <Line spoke={behind} head="right" />
        <BoxView box={behind} />
      </div>
    </div>
  );
}

function Exchange({ from, to, arrows }: BlockOf<'exchange'>) {
  const words = useWords();

  return (
    <div className={css.exchange}>
      <BoxView box={from} />
      <ul>
        {arrows.map((arrow, at) => (
          <li key={at} data-tone={arrow.tone}>
            <BoxView box={arrow} className={css.label} />
            <Line spoke={{ tone: arrow.tone }} head={arrow.isBack ? 'left' : 'right'} />
            {arrow.line && (
              <span className={parts.faint}>
                <Breakable text={words(arrow.line)} />
              </span>
            )}
          </li>
        ))}
      </ul>
      <BoxView box={to} />
    </div>
  );
}

const maxLegendItems = 5;

/** Most requests are too small a share for a name to fit inside, so the names go below. */
function Bar({ title, note, total, parts: shares }: BlockOf<'bar'>) {
  const words = useWords();
  const colorOf = useColor();
  const count = shares.length - maxLegendItems;

  return (
    <div className={css.section}>
      <p className={parts.cardHead}>
        <b>{words(title)}</b> <span className={parts.faint}>{words(note)}</span>
      </p>
      <div className={css.bar}>
        {shares.map(({ amount, pod }, at) => (
          <i key={at} style={{ ...colorOf(pod), width: percent(amount, total) }} />
        ))}
      </div>
      <ul className={`${parts.legend} ${css.legend}`}>
        {shares.slice(0, maxLegendItems).map((share, at) => (
          <li key={at}>
            <i style={colorOf(share.pod)} />
            {words(share.label)} {words(share.note)}
          </li>
        ))}
        {count > 0 && <li>{words(commonTexts.more({ count }))}</li>}
      </ul>
    </div>
  );
}

function Chips({ title, boxes, note }: BlockOf<'chips'>) {
  const words = useWords();

  return (
    <div className={css.section}>
      <p className={parts.faint}>{words(title)}</p>
      <div className={css.chips}>
        {boxes.map((box, at) => (
          <BoxView key={at} box={box} />
        ))}
        {note && <span className={parts.faint}>{words(note)}</span>}
      </div>
    </div>
  );
}

function Nests({ title, nests }: BlockOf<'nests'>) {
  const words = useWords();
  const colorOf = useColor();

  return (
    <div className={css.section}>
      <p className={parts.faint}>{words(title)}</p>
      <div className={css.nests}>
        {nests.map(({ from, to }, index) => (
          <div key={index} style={colorOf(from.pod)}>
            <BoxView box={from} className={css.nestName} />
            {to.map((box, at) => (
              <BoxView key={at} box={box} />
            ))}
          </div>
        ))}
      </div>
    </div>
  );
}

function PodInside({ pod, services, containers }: BlockOf<'pod'>) {
  const words = useWords();
  const colorOf = useColor();

  return (
    <div>
      <div className={css.services}>
        {services.map((service, at) => (
          <div key={at}>
            <BoxView box={service} />
            <p className={css.drop} data-tone={service.tone}>
              {words(service.line)}
            </p>
          </div>
        ))}
      </div>
      <div className={css.pod} style={colorOf(pod)}>
        {containers.map(({ name, image, mark, lines, mounts }) => (
          <div key={name}>
            <div className={css.container}>
              <b translate="no">{name}</b>
              <Mark state={mark} />
              <code>
                <Breakable text={image} />
              </code>
              <p>
                {lines.map((line, at) => (
                  <span key={at}>{words(line)} </span>
                ))}
              </p>
            </div>
            <div className={css.mounts}>
              {mounts.map((mount, at) => (
                <div key={at}>
                  <p className={css.drop}>
                    <Breakable text={words(mount.line)} />
                  </p>
                  <BoxView box={mount} />
                </div>
              ))}
            </div>
          </div>
        ))}
      </div>
    </div>
  );
}

function Timer({ title, note, leftMs, totalMs, isBad }: BlockOf<'timer'>) {
  const words = useWords();

  return (
    <div className={css.timer} data-bad={isBad}>
      <LazyMotion features={domAnimation}>
        <MotionConfig reducedMotion="user">
          <Ring left={leftMs / totalMs} isActive>
            <b className={parts.accent}>
              {words(commonTexts.seconds({ seconds: Math.ceil(leftMs / 1000) }))}
            </b>
          </Ring>
        </MotionConfig>
      </LazyMotion>
      <p>
        <b>{words(title)}</b> <span className={parts.faint}>{words(note)}</span>
      </p>
    </div>
  );
}

const Code = ({ lines }: BlockOf<'code'>) => (
  <p className={css.code}>
    {lines.map((line, at) => (
      <code key={at}>
        <Breakable text={line} />
      </code>
    ))}
  </p>
);

function Note({ text }: BlockOf<'note'>) {
  return <p className={css.note}>{useWords()(text)}</p>;
}

const views: { readonly [Each in Block as Each['shape']]: ComponentType<Each> } = {
  fans: Fans,
  hub: Hub,
  exchange: Exchange,
  bar: Bar,
  chips: Chips,
  nests: Nests,
  pod: PodInside,
  timer: Timer,
  code: Code,
  note: Note,
};

/** Fills the available width. Pods have the map's colors, and a click on a box selects it. */
export function DiagramView({ name, blocks }: Pick<Diagram, 'blocks'> & Partial<Diagram>) {
  return (
    <div className={parts.closeUp} data-closeup={name}>
      <div className={css.diagram}>
        {blocks.map((block, at) => {
          const View = views[block.shape] as ComponentType<Block>;
          return <View key={at} {...block} />;
        })}
      </div>
    </div>
  );
}
