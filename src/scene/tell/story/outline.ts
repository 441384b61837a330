// Stage 2 of a story: splits effects into bursts, and each burst into groups of siblings.
import { isClientSide, type Commands, type LineCommand } from './commands.ts';
import type { Effect } from '../../judge/effects/effect.ts';
import { isFollowed, lastOf, type Explainer, type Group, type StoryContext } from './explainer.ts';
import { usersFirst } from '../../model/subject.ts';

/** A burst ends at a pause this long, so the player never runs ahead across a timer. */
export const pauseMs = 250;
/** A large rollout has no pauses, and its first step shouldn't wait for its end. */
const longestBurstMs = 1000;

/** After a longer gap, the same effect counts as the next round of a rollout, not as a sibling. */
export const siblingGapMs = 150;

/**
 * Returns where the burst starting at index `from` ends, and the time at which that becomes
 * certain.
 */
export function findBurst(effects: readonly Pick<Effect, 'atMs'>[], from: number) {
  const limitMs = (effects[from]?.atMs ?? 0) + longestBurstMs;
  let settledMs = limitMs;
  let end = from;
  for (let next = effects[end]; next !== undefined && next.atMs < settledMs; next = effects[++end])
    settledMs = Math.min(limitMs, next.atMs + pauseMs);
  return { end, settledMs };
}

export interface Siblings {
  /** The explainer's name and the siblings' key. */
  readonly id: string;
  readonly explainer: Explainer;
  readonly group: Group;
  readonly command: LineCommand;
}

/**
 * Groups a burst by mechanism, in narration order. An effect may belong to several mechanisms. If
 * it belongs to none, `fallback` is tried.
 */
export function groupSiblings(
  burst: readonly Effect[],
  explainers: readonly Explainer[],
  fallback: Explainer,
  commands: Commands,
  contextOf: (command: LineCommand, effect?: Effect) => StoryContext,
): readonly Siblings[] {
  const all: Siblings[] = [];
  const latest = new Map<string, [Effect, ...Effect[]]>();
  for (const effect of burst) {
    const command = commands.ownerOf(effect);
    if (isClientSide(effect) && commands.isMinor(command)) continue;

    const story = contextOf(command, effect);
    const suffix = isClientSide(effect) && command.index > 0 ? `@${command.index}` : '';
    const accepts = (each: Explainer) =>
      each.on.includes(effect.data.type) && (each.matches?.(effect, story) ?? true);
    const accepting = explainers.filter(accepts);
    const exclusive = accepting.find(({ isExclusive }) => isExclusive);
    const matching = exclusive ? [exclusive] : accepting;
    for (const explainer of matching.length > 0 ? matching : [fallback].filter(accepts)) {
      const id = `${explainer.name}:${explainer.key?.(effect, story) ?? ''}${suffix}`;
      const known = latest.get(id);
      if (known !== undefined && effect.atMs - (known.at(-1) ?? effect).atMs < siblingGapMs) {
        known.push(effect);
        continue;
      }

      const group: [Effect] = [effect];
      latest.set(id, group);
      all.push({ id, explainer, group, command });
    }
  }

  return inTellingOrder(
    all.map(withSubjectFirst),
    burst[0]?.actor === 'user',
    explainers,
    commands,
    contextOf(commands.latest),
  );
}

/** An explainer draws the first of its siblings. */
function withSubjectFirst(siblings: Siblings): Siblings {
  const { group } = siblings;
  const [subject = group[0], ...others] = group.toSorted(usersFirst);
  return { ...siblings, group: [subject, ...others] };
}

/** The effect that gives a group its place in the story. */
export function anchorOf({ explainer, group }: Siblings, story: StoryContext): Effect {
  const followed = group.find((each) => each.actor !== 'user' && isFollowed(each, story));
  const oldest = group.reduce((best, each) => (each.event < best.event ? each : best));
  return explainer.isToldAtEnd ? lastOf(group) : (followed ?? oldest);
}

/** The parts of a burst, in the order in which they're told. */
const parts = { sent: 0, reactions: 1, afterword: 2 };

/** Whether the user's command sent this before anything had reacted. */
function isSent({ explainer, group: [first], command }: Siblings, story: StoryContext): boolean {
  const { actor, event, object, data } = first;
  const firstWrite = command.effects.find((each) => each.data.type === 'write')?.event;

  // A stream to a container that the command has just added waits for it, so it comes where it happened.
  if (data.type === 'answer') return event < (firstWrite ?? Infinity);
  // `kubectl run --rm` deletes its pod only after the pod has run.
  if (data.type === 'write' && data.action === 'delete' && story.followed.pod === object)
    return event === firstWrite;
  return actor === 'user' || explainer.beat === 'command';
}

/**
 * kubectl is still sending objects while the controllers handle the first one. Narrating that in
 * strict order would interleave the mechanisms.
 */
function inTellingOrder(
  groups: readonly Siblings[],
  startsWithUser: boolean,
  explainers: readonly Explainer[],
  commands: Commands,
  story: StoryContext,
): readonly Siblings[] {
  const rankOf = (siblings: Siblings): number => {
    const { explainer } = siblings;
    if (explainer.isLastResort) return parts.afterword + explainers.indexOf(explainer);
    if (explainer.isSupplementary && explainer.isToldAtEnd)
      return parts.afterword + explainers.length;
    return startsWithUser && isSent(siblings, story) ? parts.sent : parts.reactions;
  };

  return groups.toSorted(
    (a, b) =>
      commands.exitsBefore(anchorOf(a, story)) - commands.exitsBefore(anchorOf(b, story)) ||
      rankOf(a) - rankOf(b) ||
      anchorOf(a, story).event - anchorOf(b, story).event,
  );
}
