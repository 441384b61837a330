// A timer that a component has reported, as a pill with words or as a ring.
import { Download, LogOut, Power, RotateCw, TriangleAlert, X, type LucideIcon } from 'lucide-react';
import { defineText } from '#text/text.ts';
import type { WaitRecord } from '#scene/record/records.ts';
import { timeLeft } from '../../../i18n/format.ts';
import { useSay } from '../../../i18n/say.ts';
import { useLanguage } from '../../../i18n/set-up.ts';
import { rankScene, machineFacts, type SceneState } from '../../../store/mirror/scene-store.ts';
import { minSkipMs, skipWait } from '../../../store/commands/skip-wait.ts';
import { useLesson, usePage, useRun, useScene } from '../../../store/hooks/use-page.ts';
import { measure } from '../layout/wrap.ts';
import { countdowns, overdue, shortNotReady } from '../texts.ts';
import { togetherMs } from '../content/timers.ts';
import css from '../map.module.css';

/** The pod, the Lease or the node that a timer is about. */
export function subjectOf({ subject }: WaitRecord) {
  const [name, namespace] = subject.split('/').reverse();
  return { name, namespace };
}

/** The matching timer that ends first. Of those that end together, the one that matters most. */
export function useWait(
  matches: (wait: WaitRecord, scene: SceneState) => boolean,
): WaitRecord | undefined {
  return useScene((scene) => {
    const waits = [...scene.waits.values()]
      .filter((wait) => matches(wait, scene) && machineFacts(scene).canEnd(wait))
      .sort((a, b) => a.untilMs - b.untilMs);

    return waits
      .filter(({ untilMs }) => untilMs < (waits[0]?.untilMs ?? 0) + togetherMs)
      .sort((a, b) => rankScene(scene).compare(subjectOf(a), subjectOf(b)))[0];
  });
}

/** The time until the wait ends on the map's clock, in steps of `stepMs`. */
export const useLeftMs = ({ untilMs }: WaitRecord, stepMs = 1000): number =>
  useRun(({ sceneMs }) => Math.max(0, Math.ceil(Math.round(untilMs - sceneMs) / stepMs) * stepMs));

export const skipLabel = defineText('countdown.skip', 'Skip');

/** The player has the same button, also for the keyboard. A lesson has its own way forward. */
function Skip({ wait }: { readonly wait: WaitRecord }) {
  const page = usePage();
  const say = useSay();
  const isLive = useRun(({ playhead, playing }) => playing && playhead.kind === 'live');
  const isInLesson = useLesson(({ phase }) => phase !== 'list');
  if (useLeftMs(wait) < minSkipMs || !isLive || isInLesson || !page.can.showActivity) return null;

  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.skip}
      onClick={() => skipWait(page, wait.untilMs)}
      data-skip-on-map
    >
      {say(skipLabel())}
    </button>
  );
}

interface PillProps {
  readonly wait: WaitRecord;
  /** Shows only the time and a sign of what happens then. The words are its title. */
  readonly isBrief?: boolean;
  /** The width that its words may take. It gets shorter ones if it has to, or else is brief. */
  readonly room?: number;
  /** Its words take two lines. */
  readonly isWrapped?: boolean;
  /** Whether there is room for a Skip button. */
  readonly hasSkip?: boolean;
  readonly className?: string | undefined;
  readonly style?: React.CSSProperties;
}

const signs: Partial<Record<WaitRecord['reason'], LucideIcon>> = {
  'restart-backoff': RotateCw,
  'pull-backoff': Download,
  boot: Power,
  'node-heartbeat': TriangleAlert,
  toleration: LogOut,
  termination: X,
};

/** The time that is left, and the same with what happens then. */
export function useCountdownWords(wait: WaitRecord) {
  const say = useSay();
  const { reason } = wait;
  const leftMs = useLeftMs(wait);
  const time = timeLeft(leftMs, useLanguage());
  const isOverdue = leftMs === 0 && (reason === 'lease' || reason === 'node-heartbeat');
  const words = say(isOverdue ? overdue[reason]() : countdowns[reason]({ time }));
  return { time, words, isOverdue };
}

/** The longest words that fit. It measures the whole wait's, so that they don't change on the way. */
function useFormFor({ reason, sinceMs, untilMs }: WaitRecord, room: number) {
  const say = useSay();
  const time = timeLeft(untilMs - sinceMs, useLanguage());
  const fits = (words: string) => measure(words, true) <= room;

  if (fits(say(countdowns[reason]({ time })))) return 'whole';
  return reason === 'node-heartbeat' && fits(say(shortNotReady({ time }))) ? 'short' : 'time';
}

export function Countdown({
  wait,
  isBrief = false,
  room = Infinity,
  isWrapped = false,
  hasSkip = false,
  className = css.countdown,
  style,
}: PillProps) {
  const say = useSay();
  const { time, words, isOverdue } = useCountdownWords(wait);
  const form = useFormFor(wait, isBrief ? 0 : room);
  const Sign = form === 'time' ? signs[wait.reason] : undefined;

  return (
    <span
      className={className}
      style={style}
      title={words}
      data-countdown={wait.reason}
      data-is-wrapped={isWrapped || undefined}
    >
      {Sign && <Sign size={10} strokeWidth={3} className={css.sign} aria-hidden="true" />}
      {{ whole: words, short: isOverdue ? words : say(shortNotReady({ time })), time }[form]}
      {hasSkip && <Skip wait={wait} />}
    </span>
  );
}

export function CountdownRing({
  wait,
  size,
}: {
  readonly wait: WaitRecord;
  readonly size: number;
}) {
  const say = useSay();
  const language = useLanguage();
  const totalMs = wait.untilMs - wait.sinceMs;
  // An election timer runs for only a second or two.
  const leftMs = useLeftMs(wait, totalMs < 5000 ? 100 : 1000);
  const radius = size / 2 - 2;
  const length = 2 * Math.PI * radius;
  const label = say(countdowns[wait.reason]({ time: timeLeft(leftMs, language) }));

  return (
    <svg
      className={css.ring}
      width={size}
      height={size}
      role="img"
      aria-label={label}
      data-countdown={wait.reason}
    >
      <circle cx={size / 2} cy={size / 2} r={radius} />
      <circle
        cx={size / 2}
        cy={size / 2}
        r={radius}
        strokeDasharray={`${Math.min(1, leftMs / totalMs) * length} ${length}`}
        transform={`rotate(-90 ${size / 2} ${size / 2})`}
      />
    </svg>
  );
}
