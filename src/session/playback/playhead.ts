// The one value that says which moment of a run is shown, and the one function that changes it.
import type { EventId } from '#kernel/host.ts';
import type { Story } from '#scene/tell/story/story.ts';

/** Times are virtual milliseconds. A kind without `atMs` shows the present. */
export type Playhead =
  | { readonly kind: 'live' }
  /** Slow motion holds the map back. The terminal and the clock stay in the present. */
  | { readonly kind: 'trailing'; readonly atMs: number }
  /** The user has scrubbed back. Play moves on from there, and a command returns to the present. */
  | { readonly kind: 'past'; readonly atMs: number }
  /** The user has clicked a moment of the timeline. Play and a command return to the present. */
  | { readonly kind: 'review'; readonly atMs: number }
  /** `step` counts from 1, and 0 is the moment before the first step. */
  | { readonly kind: 'step'; readonly root: EventId; readonly step: number; readonly atMs: number }
  /** `step` hasn't happened yet. The run has been going ahead since `sinceMs`, out of sight. */
  | {
      readonly kind: 'awaiting';
      readonly root: EventId;
      readonly step: number;
      readonly atMs: number;
      readonly sinceMs: number;
    }
  /** A story's conclusion. The run went ahead by `waitedMs` to find that no step was left. */
  | { readonly kind: 'end'; readonly root: EventId; readonly waitedMs: number }
  /** Another run is being replayed, and the old picture stays until then. */
  | { readonly kind: 'rebuilding' };

export type Move =
  | { readonly to: 'live' | 'rebuilding' | 'next-step' | 'previous-step' }
  | { readonly to: 'time' | 'review'; readonly atMs: number }
  | { readonly to: 'step'; readonly root: EventId; readonly step: number }
  /** The moment of one of the open step's `details`, or with undefined, the step's own. */
  | { readonly to: 'stage'; readonly stage: number | undefined }
  /** The run has advanced. `slowedMs` is how far slow motion has come. */
  | { readonly to: 'follow'; readonly slowedMs?: number | undefined };

/** What a playhead can move over. */
export interface Timeline {
  readonly oldestMs: number;
  readonly nowMs: number;
  story(root: EventId): Story | undefined;
}

/** How far a run goes ahead for something that may never happen. */
export const searchLimitMs = 900_000;

export const livePlayhead: Playhead = { kind: 'live' };

type InStory = Extract<Playhead, { readonly root: EventId }>;

export const isInStory = (playhead: Playhead): playhead is InStory => 'root' in playhead;

/** Whether a story's step keeps time from passing. The user's own pause is separate. */
export const isAtStep = ({ kind }: Playhead): boolean => kind === 'step' || kind === 'awaiting';

/** The moment that the map shows, if slow motion holds it back. */
export const trailingMs = (playhead: Playhead): number | undefined =>
  playhead.kind === 'trailing' ? playhead.atMs : undefined;

/** Returns `playhead` itself if the move doesn't apply to it. */
export function movePlayhead(playhead: Playhead, move: Move, timeline: Timeline): Playhead {
  switch (move.to) {
    case 'live':
    case 'rebuilding':
      return { kind: move.to };
    case 'time':
      if (!(move.atMs < timeline.nowMs)) return livePlayhead;
      return { kind: 'past', atMs: Math.max(timeline.oldestMs, move.atMs) };
    case 'review':
      if (!(move.atMs < timeline.nowMs)) return livePlayhead;
      return { kind: 'review', atMs: Math.max(timeline.oldestMs, move.atMs) };
    case 'step':
      return openStep(playhead, move.root, move.step, timeline);
    case 'next-step':
      if (playhead.kind !== 'step') return playhead;
      return openStep(playhead, playhead.root, playhead.step + 1, timeline);
    case 'previous-step':
      return isInStory(playhead) ? stepBack(playhead, timeline) : playhead;
    case 'stage':
      return openStage(playhead, move.stage, timeline);
    case 'follow':
      return follow(playhead, move.slowedMs ?? timeline.nowMs, timeline);
  }
}

function openStep(from: Playhead, root: EventId, wanted: number, timeline: Timeline): Playhead {
  const { oldestMs, nowMs } = timeline;
  const story = timeline.story(root);
  if (story === undefined) return isInStory(from) ? livePlayhead : from;

  // Of the steps that haven't happened yet, only the first can be waited for.
  const step = Math.min(Math.max(0, wanted), story.steps.length + 1);
  const found = story.steps[Math.max(0, step - 1)];
  if (found !== undefined) {
    const atMs = step === 0 ? found.atMs - 1 : found.atMs;
    return { kind: 'step', root, step, atMs: Math.max(oldestMs, atMs) };
  }

  const sinceMs = from.kind === 'awaiting' && from.root === root ? from.sinceMs : nowMs;
  if (story.isOver || nowMs >= sinceMs + searchLimitMs)
    return { kind: 'end', root, waitedMs: nowMs - sinceMs };

  const atMs = Math.max(oldestMs, story.steps.at(-1)?.atMs ?? sinceMs);
  return { kind: 'awaiting', root, step, atMs, sinceMs };
}

function stepBack(playhead: InStory, timeline: Timeline): Playhead {
  const { root } = playhead;
  const lastStep = timeline.story(root)?.steps.length ?? 0;
  const step = playhead.kind === 'end' ? lastStep : playhead.step - 1;
  return step < 1 ? playhead : openStep(playhead, root, step, timeline);
}

function openStage(playhead: Playhead, stage: number | undefined, timeline: Timeline): Playhead {
  if (playhead.kind !== 'step') return playhead;

  const step = timeline.story(playhead.root)?.steps[playhead.step - 1];
  const shown = stage === undefined ? step : step?.details?.[stage];
  if (shown === undefined) return playhead;
  return { ...playhead, atMs: Math.max(timeline.oldestMs, shown.atMs) };
}

function follow(playhead: Playhead, slowedMs: number, timeline: Timeline): Playhead {
  if (playhead.kind === 'awaiting')
    return openStep(playhead, playhead.root, playhead.step, timeline);
  if (playhead.kind !== 'live' && playhead.kind !== 'trailing') return playhead;

  return slowedMs < timeline.nowMs ? { kind: 'trailing', atMs: slowedMs } : livePlayhead;
}
