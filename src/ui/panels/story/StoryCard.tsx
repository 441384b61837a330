// The card of the current story: its command, its beats with the terms that they introduce, and the
// repair of its fault.
import { memo, useState } from 'react';
import { Check } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { ShownStory } from '#session/protocol.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { takeOffer } from '../../store/actions.ts';
import { parseRef } from '#scene/apps/catalog.ts';
import { MenuButton } from '../../design/MenuButton.tsx';
import { installAddOn } from '../../store/add-ons.ts';
import { useShownProblems } from '../../store/shown-problems.ts';
import { tell } from '../../store/telling.ts';
import { Rows } from './Rows.tsx';
import { useApps, usePage } from '../../store/use-page.ts';
import css from './story.module.css';

export function StoryCard({ told }: { readonly told: ShownStory }) {
  const page = usePage();
  const say = useSay();
  const { story, isAtEnd } = told;
  const { t } = useTranslation('apps');
  const isSequence = useApps((state) => state.isSequence);
  const { remedy, rows = [], objectStories = [], partOf } = story;
  const now = story.beats.indexOf(story.steps.at(-1)?.beat ?? '');
  return (
    <div
      className={css.card}
      data-story={story.root}
      data-step={story.steps.length}
      data-end={isAtEnd}
      tabIndex={0}
    >
      {story.line !== '' && <code className={css.line}>{story.line}</code>}
      <h2 className={css.title}>{say(story.title)}</h2>
      <ol className={css.beats}>
        {story.beats.map((beat, at) => {
          const outcome = story.hasFailed && at === now ? 'failed' : 'done';
          const state = isAtEnd ? outcome : stateOf(at, now);
          return (
            <li
              key={beat}
              data-state={state}
              aria-current={state === 'now' ? 'step' : undefined}
              ref={state === 'now' ? reveal : undefined}
            >
              <i aria-hidden="true">
                {
                  {
                    done: <Check size={14} strokeWidth={3} />,
                    failed: '!',
                    now: at + 1,
                    later: at + 1,
                  }[state]
                }
              </i>
              <Beat
                beat={beat}
                state={state}
                kind={beat === 'ask' ? String(story.steps[0]?.sentence.params['kind']) : ''}
              />
            </li>
          );
        })}
      </ol>
      {remedy !== undefined && !(isAtEnd && story.end?.next !== undefined) && (
        <Button
          className={css.wide}
          onClick={() => page.errors.catch(takeOffer(page, remedy))}
          data-remedy
        >
          {say(remedy.label)}
        </Button>
      )}
      {isAtEnd && story.hasFailed && <AddOnOffers />}
      {isAtEnd && rows.length > (story.hasFailed ? 0 : 1) && <Rows rows={rows} />}
      <div className={css.pair} data-story-tools>
        {objectStories.length > 0 && (
          <MenuButton
            label={t('story.closely')}
            items={() =>
              objectStories.map(({ root, object }) => ({
                label: parseRef(object).name,
                run: () => tell(page, root),
              }))
            }
          >
            {t('story.closely')}
          </MenuButton>
        )}
        {partOf !== undefined && (
          <Button onClick={() => tell(page, partOf)}>{t('story.whole')}</Button>
        )}
        <Button aria-pressed={isSequence} onClick={() => page.apps.showSequence(!isSequence)}>
          {t('sequence.show')}
        </Button>
      </div>
      {isAtEnd && story.rest.length > 0 && <OtherEvents hops={story.rest} />}
    </div>
  );
}

function AddOnOffers() {
  const page = usePage();
  const { t } = useTranslation('apps');
  return [...new Set(useShownProblems().flatMap(({ install }) => install ?? []))].map((name) => (
    <Button
      key={name}
      kind="primary"
      className={css.wide}
      onClick={() => page.errors.catch(installAddOn(page, name))}
      data-install={name}
    >
      {t(`problem.install.${name}`)}
    </Button>
  ));
}

/** There may be hundreds, so they are put into words only when opened. */
function OtherEvents({ hops }: { readonly hops: ShownStory['story']['rest'] }) {
  const { t } = useTranslation('page');
  const say = useSay();
  const [isOpen, setOpen] = useState(false);
  return (
    <details className={css.rest} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t('story.rest', { count: hops.length })}</summary>
      <ol>{isOpen && hops.map((hop) => <li key={hop.event}>{say(hop.sentence)}</li>)}</ol>
    </details>
  );
}

interface BeatProps {
  readonly beat: string;
  readonly state: string;
  /**
   * The kind of object that the beat introduces. A text `about.<beat>_<kind>` replaces the general
   * one.
   */
  readonly kind: string;
}

/**
 * The current beat explains its terms to newcomers, e.g. pod or etcd. An earlier one does so on a
 * press.
 */
const Beat = memo(function Beat({ beat, state, kind }: BeatProps) {
  const say = useSay();
  const title = say({ key: `beat.${beat}`, params: {} });
  const key = `about.${beat}`;
  const about = state === 'later' ? key : say({ key, params: { context: kind } });
  if (about === key) return title;
  return (
    <details open={state === 'now'}>
      <summary>{title}</summary>
      <p>{about}</p>
    </details>
  );
});

function stateOf(beat: number, current: number): 'done' | 'now' | 'later' {
  if (beat === current) return 'now';
  return beat < current ? 'done' : 'later';
}

/** Scrolls the card, and nothing around it, until the beat is in view. */
function reveal(beat: HTMLElement | null): void {
  const card = beat?.closest('[data-story]');
  if (!beat || !card) return;
  // In the next frame, so that it does not force a layout in the middle of rendering.
  requestAnimationFrame(() =>
    card.scrollBy(
      0,
      Math.max(0, beat.getBoundingClientRect().bottom - card.getBoundingClientRect().bottom),
    ),
  );
}
