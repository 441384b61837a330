// What the latest change has done so far. Slow motion adds a line with each hop, and none disappears.
import { useEffect, useRef } from 'react';
import { defineText } from '#actions/text.ts';
import type { WaitRecord } from '#scene/history/records.ts';
import type { Motion } from '#session/protocol.ts';
import { Marked } from '../../design/Marked.tsx';
import { span, timeLeft } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { useLeftMs } from '../../pictures/map/Countdown.tsx';
import { tell } from '../../store/story-navigation.ts';
import { usePage } from '../../store/use-page.ts';
import { describeWait, useNextWait } from './next-wait.ts';
import css from './log.module.css';

const inTime = defineText('log.in', { en: 'in {{time}}', ko: '{{time}} 뒤' });

interface Props {
  readonly motion: Motion;
  /** Shows only the title, until the user opens it. */
  readonly isFolded: boolean;
}

export function Log({ motion, isFolded }: Props) {
  const page = usePage();
  const say = useSay();
  const wait = useNextWait();
  const { root, title, line, log, hop, conclusion } = motion;
  const lines = useRef<HTMLOListElement>(null);
  useEffect(() => {
    lines.current?.scrollTo({ top: lines.current.scrollHeight });
  }, [log, conclusion, wait?.id]);

  if (title === undefined) return null;

  const heading = <h2>{say(title)}</h2>;
  const body = (
    <>
      {line !== '' && <code title={line}>{line}</code>}
      <ol ref={lines}>
        {log.map(({ sentence, step, afterMs }, index) => (
          <li key={index} aria-current={sentence === hop?.sentence}>
            <button type="button" onClick={() => tell(page, root, step)}>
              <time>{span(afterMs)}</time>
              <span>
                <Marked text={say(sentence)} />
              </span>
            </button>
          </li>
        ))}
        {hop === undefined && wait !== undefined && <Upcoming wait={wait} />}
        {conclusion !== undefined && wait === undefined && (
          <li className={css.conclusion} data-conclusion>
            <Marked text={say(conclusion)} />
          </li>
        )}
      </ol>
    </>
  );

  return isFolded ? (
    <details className={css.folded} data-log={root}>
      <summary>{heading}</summary>
      <div className={css.log}>{body}</div>
    </details>
  ) : (
    <section className={css.log} data-log={root}>
      {heading}
      {body}
    </section>
  );
}

function Upcoming({ wait }: { readonly wait: WaitRecord }) {
  const say = useSay();
  const time = timeLeft(useLeftMs(wait));
  return (
    <li className={css.upcoming}>
      <time>{say(inTime({ time }))}</time>
      <span>{say(describeWait(wait))}</span>
    </li>
  );
}
