// Finds the moment when a mechanism acted on a recent input. A lesson freezes it on screen, because
// a live close-up can't show a gap that closes between two frames.
import { defineText, type Sentence } from '#text/text.ts';
import type { EventId } from '#kernel/host.ts';
import type { CloseUp, CloseUpName, Subject } from './model/closeups/close-up.ts';
import type { Moment } from './record/moments.ts';
import type { Story, StoryStep } from './tell/story/story.ts';

export interface KeyMomentFilter {
  readonly closeUp: CloseUpName;
  /**
   * The kind of the close-up's object. For `change`, a resource, and for `annotated`, a field. For
   * `request`, `authenticate` holds the request at that stage, and `refused` a rejected request.
   */
  readonly about?: string | undefined;
  /** Draws the close-up as it is now, for a step whose text describes the end result. */
  readonly isLive?: boolean;
}

/** Only inputs in this range of virtual time count. */
export interface KeyMomentQuery extends KeyMomentFilter {
  readonly fromMs: number;
  readonly toMs?: number;
}

export interface KeyMoment {
  readonly root: EventId;
  /** The command that caused it; '' for a fault. */
  readonly line: string;
  readonly sentence: Sentence;
  readonly model: CloseUp;
  readonly isLive: boolean;
}

interface Sources {
  readonly moments: { readonly all: readonly Moment[] };
  story(root: EventId): Story | undefined;
  closeUp(subject: Subject, atMs: number): CloseUp | undefined;
  closeUpOf(step: StoryStep, subject: Subject): CloseUp | undefined;
}

const authenticated = defineText(
  'keyMoment.authenticated',
  'The API server authenticates the request as `{{user}}`.',
);

/** The page queries this repeatedly, so the stories must all fit in the scene's cache. */
const maxInputs = 8;

function matches(subject: Subject | undefined, { closeUp, about }: KeyMomentFilter): boolean {
  if (subject?.name !== closeUp) return false;
  if (about === undefined || subject.name === 'request') return true;
  if (subject.name === 'annotated')
    return subject.lines.some(({ text }) => text.trimStart().startsWith(`${about}:`));
  if (subject.name !== 'change') return 'ref' in subject && subject.ref.startsWith(`${about}/`);
  return subject.key.includes(`/${about}/`);
}

/** Searches the newest input's story first. */
export function findKeyMoment(
  scene: Sources,
  query: KeyMomentQuery,
  nowMs: number,
): KeyMoment | undefined {
  const { fromMs, toMs = Infinity, isLive = false } = query;
  const inputs = scene.moments.all.filter(
    ({ lane, atMs }) => (lane === 'input' || lane === 'fault') && atMs >= fromMs && atMs <= toMs,
  );

  for (const { id: root } of inputs.slice(-maxInputs).reverse()) {
    const { steps: shown = [], unfolded = [], line = '' } = scene.story(root) ?? {};
    // A folded step can be the key moment too. The steps about the outcome are never folded.
    const toldIds = new Set(unfolded.map(({ id }) => id));
    const steps = [...unfolded, ...shown.filter(({ id }) => !toldIds.has(id))];
    const candidates = steps.filter(({ closeUp }) => matches(closeUp, query));
    // For `change`, use the first step, which is the user's own write. Other mechanisms show their
    // outcome in the last step.
    const step = candidates.at(query.closeUp === 'change' ? 0 : -1);
    if (step?.closeUp === undefined) continue;

    const isAboutUser = step.closeUp.name === 'request' && query.about === 'authenticate';
    const subject = isAboutUser ? { ...step.closeUp, gate: 'authenticate' as const } : step.closeUp;
    const model = isLive ? scene.closeUp(subject, nowMs) : scene.closeUpOf(step, subject);
    if (model === undefined) continue;
    if (query.about === 'refused' && model.name === 'request' && !model.refusal) continue;

    const user = isAboutUser && model.name === 'request' ? model.user?.name : undefined;
    const sentence = user === undefined ? step.sentence : authenticated({ user });
    return { root, line, sentence, model, isLive };
  }

  return undefined;
}
