// On-call incidents: today's incident, the daily streak, and the cost of an outage. Days are
// counted from 1970-01-01 in UTC.
import { ascending } from '#lib/order.ts';
import type { LessonView } from './lesson-checker.ts';
import type { Lesson } from './lesson.ts';

export const dayMs = 86_400_000;

/**
 * The seeds on which `npm run lessons -- --thorough` solves a lesson. Today's incident uses only
 * these.
 */
export function verifiedSeeds({ setup }: Lesson): readonly number[] {
  return [setup.seed, setup.seed + 1000, setup.seed + 2000];
}

/**
 * Returns the same incident for everyone. Every incident appears once before any repeats, and then
 * uses its next seed. Undefined if there are no incidents.
 */
export function incidentOfDay(
  incidents: readonly Lesson[],
  day: number,
): { readonly lesson: Lesson; readonly seed: number } | undefined {
  const lesson = incidents.toSorted((a, b) => ascending(a.id, b.id))[day % incidents.length];
  if (lesson === undefined) return undefined;

  const seeds = verifiedSeeds(lesson);
  return { lesson, seed: seeds[Math.floor(day / incidents.length) % seeds.length] as number };
}

/**
 * The number of consecutive solved days. A streak that ended yesterday still counts, because today
 * isn't over.
 */
export function computeStreak(solvedDays: readonly number[], today: number): number {
  const last = solvedDays.includes(today) ? today : today - 1;
  let streak = 0;
  while (solvedDays.includes(last - streak)) streak++;
  return streak;
}

/** The milestones of an outage, in order. */
export const milestoneKinds = ['paged', 'noticed', 'understood', 'mended', 'recovered'] as const;

/** A point in the learner's handling of an outage. The lesson README defines the kinds. */
export interface Milestone {
  readonly kind: (typeof milestoneKinds)[number];
  /** Virtual time of the run. */
  readonly atMs: number;
  /** The number of requests that have failed since the pager went off. */
  readonly lost: number;
}

const readingKubectl =
  '(kubectl|k)( -n \\S+)? (get|describe|logs|events|top|explain|auth|wait|api-resources|api-versions|cluster-info|version|rollout (status|history)|exec .* (curl|nslookup))';
const readingCommand = new RegExp(
  `^\\s*(ssh \\S+ )?(${readingKubectl}|helm (history|list|status|get)|ls|cat|grep|head|tail|curl|sleep|watch|clear)\\b[^>]*$`,
);

/** Whether a shell line is known to be read-only. */
export function isReading(line: string): boolean {
  const pieces = line.replace(/'[^']*'/g, '').split(/[;&|]+/);
  return pieces.every((piece) => readingCommand.test(piece));
}

/** Whether the learner's action at this moment may have changed the cluster. */
export function mayChange({ sentence }: LessonView['moments'][number]): boolean {
  return !isReading(String(sentence.params['line'] ?? ''));
}

/** The learner's actions in this time range. */
export function actionsBetween(
  moments: LessonView['moments'],
  fromMs: number,
  toMs: number,
): LessonView['moments'] {
  return moments.filter(
    ({ lane, atMs }) => (lane === 'input' || lane === 'fault') && atMs >= fromMs && atMs <= toMs,
  );
}

/**
 * Tracks one outage. The scene keeps only the last two minutes of traffic, so `look` must be called
 * after every frame.
 */
export class OutageLog {
  private seconds: { readonly atMs: number; readonly failed: number }[] = [];
  private inspectedMs = Infinity;
  private clueMs = Infinity;

  update(view: LessonView, showsClue: boolean): void {
    // After an Undo, requests lost during the undone period don't count.
    while ((this.seconds.at(-1)?.atMs ?? 0) > view.nowMs) this.seconds.pop();
    const knownMs = this.seconds.at(-1)?.atMs ?? 0;
    for (const record of view.records())
      if (record.table === 'traffic' && record.name === 'client')
        this.seconds.push(
          ...record.seconds.filter(({ atMs }) => atMs > knownMs && atMs <= view.nowMs),
        );
    if (view.inspected) this.inspectedMs = Math.min(this.inspectedMs, view.nowMs);
    if (showsClue) this.clueMs = Math.min(this.clueMs, view.nowMs);
  }

  /**
   * Returns the milestones in order. Omits those that didn't happen, such as a clue that appeared
   * only after the fix.
   */
  milestones({ moments }: LessonView, paged: number, recovered: number): readonly Milestone[] {
    const actions = actionsBetween(moments, paged, recovered);
    const mended = actions.findLast(mayChange)?.atMs ?? Infinity;
    const noticed = Math.min(this.inspectedMs, actions[0]?.atMs ?? Infinity);
    const times = {
      paged,
      noticed,
      understood: this.clueMs <= mended ? this.clueMs : Infinity,
      mended,
      recovered,
    };
    const lostUntil = (untilMs: number) =>
      this.seconds.reduce(
        (sum, { atMs, failed }) => (atMs > paged && atMs <= untilMs ? sum + failed : sum),
        0,
      );

    return milestoneKinds
      .filter((kind) => times[kind] <= recovered)
      .map((kind) => ({ kind, atMs: times[kind], lost: lostUntil(times[kind]) }));
  }
}

/** The kinds that guard a cluster. Deleting one can end an outage, at a price. */
export const protectionKinds = [
  'ResourceQuota',
  'LimitRange',
  'NetworkPolicy',
  'PodDisruptionBudget',
  'ValidatingWebhookConfiguration',
  'ValidatingAdmissionPolicyBinding',
] as const;

export interface Protection {
  readonly kind: (typeof protectionKinds)[number];
  readonly namespace: string;
  readonly name: string;
}

export function protectionsIn(view: LessonView): readonly Protection[] {
  return [...view.records()].flatMap((record) => {
    if (record.table !== 'object') return [];

    const kind = protectionKinds.find((each) => each === record.kind);
    return kind === undefined ? [] : [{ kind, namespace: record.namespace, name: record.name }];
  });
}

/** Those that are gone, and that nothing of their kind has replaced. */
export function findLostProtections(
  before: readonly Protection[],
  view: LessonView,
): readonly Protection[] {
  const now = protectionsIn(view);
  return before.filter(
    ({ kind, namespace }) =>
      !now.some((each) => each.kind === kind && each.namespace === namespace),
  );
}
