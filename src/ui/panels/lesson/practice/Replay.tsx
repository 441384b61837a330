// A list of moments in the run. Clicking one rewinds the picture to it, and a replay visits them in
// order.
import { useEffect, useState } from 'react';
import type { Moment } from '#scene/record/moments.ts';
import { Button } from '../../../design/Button.tsx';
import { useSay } from '../../../i18n/say.ts';
import { scrollTo } from '../prose/Prose.tsx';
import { usePage } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';
import shelf from '../shelf.module.css';

export interface Stop {
  readonly id: string;
  readonly atMs: number;
  readonly title?: string;
  /** The learner's actions leading up to this moment. */
  readonly actions: readonly Moment[];
  readonly note?: string | undefined;
}

/** How long a replay pauses at each stop, in real milliseconds. */
const readingMs = 3500;

export function Replay({
  stops,
  label,
}: {
  readonly stops: readonly Stop[];
  readonly label: string;
}) {
  const page = usePage();
  const say = useSay();
  const [shown, setShown] = useState<{ readonly index: number; readonly autoAdvances: boolean }>();
  const toMs = stops[shown?.index ?? -1]?.atMs;
  const count = stops.length;
  useEffect(() => {
    if (shown === undefined) return undefined;
    page.session.control({ control: toMs === undefined ? 'play' : 'pause' });
    page.session.control(toMs === undefined ? { control: 'live' } : { control: 'seek', toMs });
    if (!shown.autoAdvances) return undefined;

    const index = shown.index + 1;
    const timer = setTimeout(() => setShown({ index, autoAdvances: index < count }), readingMs);
    return () => clearTimeout(timer);
  }, [page, shown, toMs, count]);

  const isPlaying = shown?.autoAdvances === true;
  return (
    <>
      <Button
        onClick={() => setShown({ index: isPlaying ? count : 0, autoAdvances: !isPlaying })}
        data-replay
      >
        {isPlaying ? say(lessonLabels['onCall.stopReplay']()) : label}
      </Button>
      <ol className={shelf.timeline}>
        {stops.map(({ id, atMs, title, actions, note }, index) => {
          const seconds = Math.round((atMs - (stops[0]?.atMs ?? 0)) / 1000);
          return (
            <li key={id} ref={index === shown?.index ? scrollTo : null}>
              <button
                type="button"
                aria-current={index === shown?.index}
                onClick={() => setShown({ index, autoAdvances: false })}
                data-milestone={id}
              >
                <time>{`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`}</time>
                <span>
                  {title !== undefined && <strong>{title}</strong>}
                  {actions.map((action) => (
                    <code key={action.id}>
                      {action.sentence.params['line'] ?? say(action.sentence)}
                    </code>
                  ))}
                  {note !== undefined && <small>{note}</small>}
                </span>
              </button>
            </li>
          );
        })}
      </ol>
    </>
  );
}
