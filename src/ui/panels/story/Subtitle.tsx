// The subtitle at the foot of the picture: one sentence of the story, and the reader's way on and
// back.
import { lazy, useEffect, useState } from 'react';
import { ChevronLeft, ChevronRight, X } from 'lucide-react';
import { LazyMotion, MotionConfig } from 'motion/react';
import * as m from 'motion/react-m';
import { useTranslation } from 'react-i18next';
import type { Offer } from '#scene/story/story.ts';
import type { ShownStory } from '#session/protocol.ts';
import { Marked } from '../../design/Marked.tsx';
import { span } from '../../i18n/format.ts';
import { useSay } from '../../i18n/say.ts';
import { leaveStory, nextStep, previousStep, retell } from '../../store/telling.ts';
import { takeOffer } from '../../store/actions.ts';
import { loadMotion } from '../../store/motion.ts';
import { useStory, useFiles, useRun, usePage } from '../../store/use-page.ts';
import { Part } from '../../design/Part.tsx';
import css from './story.module.css';

const Forecast = lazy(() =>
  import('../drills/Forecast.tsx').then((module) => ({ default: module.Forecast })),
);

const rise = {
  initial: { opacity: 0, y: 16 },
  animate: { opacity: 1, y: 0 },
  transition: { duration: 0.22 },
};

export function Subtitle() {
  const page = usePage();
  const { t } = useTranslation('page');
  const told = useStory((state) => state.told);
  const offered = useStory((state) => state.offered);
  const isComing = useStory((state) => state.isComing);
  const edit = useFiles((files) => files.unappliedEdit);
  // Nothing can be told any more, and the card needs the room for the ways back.
  if (useRun((run) => run.phase === 'crashed')) return null;
  return (
    <LazyMotion features={() => loadMotion(page)}>
      <MotionConfig reducedMotion="user">
        {(told !== undefined || isComing) && (
          <m.section
            key="story"
            className={css.film}
            {...rise}
            data-coming={isComing ? '' : undefined}
            data-subtitle={told === undefined ? undefined : ''}
            data-at={told?.isAtEnd === true ? 'end' : told?.story.steps.length}
          >
            {told === undefined ? (
              <div className={css.say} role="status">
                <p>{t('story.searching')}</p>
              </div>
            ) : (
              <Step told={told} />
            )}
          </m.section>
        )}
        {told === undefined && !isComing && offered !== undefined && (
          <Offered key="offered" root={offered.root} line={offered.line} />
        )}
        <Part name="forecast">
          {told === undefined && !isComing && edit !== undefined && <Forecast edit={edit} />}
        </Part>
      </MotionConfig>
    </LazyMotion>
  );
}

/** Real milliseconds to read a sentence aloud without hurry. */
export function readingMs(text: string): number {
  const isKorean = /[가-힣]/.test(text);
  return 1800 + text.length * (isKorean ? 115 : 62);
}

/** A gap between two steps from this length on is reported as a skipped wait. */
const longWaitMs = 5000;

function Step({ told }: { readonly told: ShownStory }) {
  const page = usePage();
  const { t } = useTranslation('page');
  const say = useSay();
  const playsOn = useStory((state) => state.playsOn);
  const { story, isAtEnd, isSearching, sinceMs } = told;
  const step = story.steps.at(-1);
  const sentence = isAtEnd ? story.end?.sentence : step?.sentence;
  const fallback = t(isAtEnd ? 'story.over' : 'story.searching');
  const text = sentence === undefined ? fallback : say(sentence);
  const offer = story.end?.next;

  useEffect(() => {
    if (!playsOn || isSearching) return undefined;
    if (isAtEnd) {
      page.story.setPlaysOn(false);
      return undefined;
    }
    const timer = setTimeout(() => nextStep(page), readingMs(text));
    return () => clearTimeout(timer);
  }, [page, playsOn, isSearching, isAtEnd, text, story.steps.length]);

  const position = [
    t('story.part', { part: story.beats.indexOf(step?.beat ?? '') + 1, parts: story.beats.length }),
  ];
  if (sinceMs >= 1000)
    position.push(
      t(sinceMs >= longWaitMs ? 'story.skipped' : 'story.after', { span: span(sinceMs) }),
    );
  return (
    <>
      <div className={css.say} role="status" data-story-end={isAtEnd ? '' : undefined}>
        <m.p
          data-sentence
          key={`${story.root}/${story.steps.length}/${isAtEnd}`}
          initial={{ opacity: 0 }}
          animate={{ opacity: 1 }}
          transition={{ duration: 0.2 }}
        >
          <Marked text={text} />
        </m.p>
        {!isAtEnd && step !== undefined && (
          <small>{isSearching ? t('story.fast') : position.join(' · ')}</small>
        )}
        {isAtEnd && sinceMs >= longWaitMs && <small>{position.at(-1)}</small>}
      </div>
      <div className={css.keys}>
        <button
          type="button"
          className={css.key}
          aria-label={t('story.back')}
          title={t('story.back')}
          disabled={!isAtEnd && story.steps.length < 2}
          onClick={() => previousStep(page)}
        >
          <ChevronLeft size={18} />
        </button>
        {isAtEnd && offer !== undefined && <TryNext offer={offer} />}
        {!isAtEnd && (
          <>
            <button
              type="button"
              className={css.key}
              aria-pressed={playsOn}
              onClick={() => page.story.setPlaysOn(!playsOn)}
            >
              {t(playsOn ? 'story.stop' : 'story.play')}
            </button>
            {/* Not `disabled`: that would take the keyboard's focus away at every step. */}
            <button
              type="button"
              className={css.next}
              aria-disabled={isSearching}
              onClick={() => nextStep(page)}
              data-next
            >
              {t('story.next')} <ChevronRight size={16} />
            </button>
          </>
        )}
        <button
          type="button"
          className={css.key}
          aria-label={t('story.leave')}
          title={`${t('story.leave')} (Esc)`}
          onClick={() => leaveStory(page)}
        >
          {isAtEnd ? t('story.leave') : <X size={16} />}
        </button>
      </div>
    </>
  );
}

const calmMs = 700;

/**
 * It appears where Next was, and changes the cluster. So it works only after the reader has stopped
 * pressing for a moment.
 */
function TryNext({ offer }: { readonly offer: Offer }) {
  const page = usePage();
  const say = useSay();
  const [earlyPresses, setEarlyPresses] = useState(0);
  const [isReady, setReady] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setReady(true), calmMs);
    return () => clearTimeout(timer);
  }, [earlyPresses]);
  const press = () =>
    isReady ? page.errors.catch(takeOffer(page, offer)) : setEarlyPresses(earlyPresses + 1);
  return (
    <button type="button" className={css.next} aria-disabled={!isReady} onClick={press} data-offer>
      {say(offer.label)}
    </button>
  );
}

/** Offers the story of a typed line. */
function Offered({ root, line }: { readonly root: number; readonly line: string }) {
  const page = usePage();
  const { t } = useTranslation('page');
  const dismiss = () => page.story.offerStory(undefined);
  useEffect(() => {
    const timer = setTimeout(() => page.story.offerStory(undefined), 12_000);
    return () => clearTimeout(timer);
  }, [page, root]);
  return (
    <m.section className={css.film} data-quiet {...rise}>
      <div className={css.say}>
        <p>{t('story.offered')}</p>
        {line !== '' && <small>{line}</small>}
      </div>
      <div className={css.keys}>
        <button
          type="button"
          className={css.next}
          onClick={() => page.errors.catch(retell(page, root))}
          data-watch-story
        >
          {t('story.watch')}
        </button>
        <button type="button" className={css.key} aria-label={t('story.dismiss')} onClick={dismiss}>
          <X size={16} />
        </button>
      </div>
    </m.section>
  );
}
