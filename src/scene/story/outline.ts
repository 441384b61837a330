// Stage 2 of a story: splits effects into bursts, and each burst into groups of siblings.
import { isClientSide, type Commands, type LineCommand } from './commands.ts';
import type { Effect } from './effects/effect.ts';
import { isFollowed, lastOf, type Explainer, type Group, type StoryContext } from './explainer.ts';

/** A burst ends at a pause this long, so the player never runs ahead across a timer. */
export const pauseMs = 250;
/** A large rollout has no pauses, and its first step shouldn't wait for its end. */
const longestBurstMs = 1000;

/** After a longer gap, the same effect counts as the next round of a rollout, not as a sibling. */
const siblingGapMs = 150;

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
  contextOf: (command: LineCommand) => StoryContext,
): readonly Siblings[] {
  const all: Siblings[] = [];
  const latest = new Map<string, [Effect, ...Effect[]]>();
  for (const effect of burst) {
    const command = commands.ownerOf(effect);
    if (isClientSide(effect) && commands.isMinor(command)) continue;

    const story = contextOf(command);
    const suffix = isClientSide(effect) && command.index > 0 ? `@${command.index}` : '';
    const accepts = (each: Explainer) =>
      each.on.includes(effect.data.type) && (each.matches?.(effect, story) ?? true);
    const matching = explainers.filter(accepts);
    for (const explainer of matching.length > 0 ? matching : [fallback].filter(accepts)) {
      const id = `${explainer.name}:${explainer.key?.(effect, story) ?? ''}${suffix}`;
      const known = latest.get(id);
      if (known !== undefined && effect.atMs - lastOf(known).atMs < siblingGapMs) {
        known.push(effect);
        continue;
      }

      const group: [Effect] = [effect];
      latest.set(id, group);
      all.push({ id, explainer, group, command });
    }
  }

  // kubectl is still sending objects while the controllers handle the first one. Narrating that in
  // strict order would interleave the mechanisms.
  const startsWithUser = burst[0]?.actor === 'user';
  const story = contextOf(commands.latest);
  const rankOf = ({ explainer, group, command }: Siblings): number => {
    if (explainer.isLastResort) return 2 + explainers.indexOf(explainer);
    if (explainer.isAside && explainer.isToldAtEnd) return 2 + explainers.length;

    const [{ actor, event, object, data }] = group;
    const firstWrite = command.effects.find((each) => each.data.type === 'write')?.event;
    let isSent = actor === 'user' || explainer.beat === 'command';
    // `kubectl run --rm` deletes its pod only after the pod has run.
    if (data.type === 'write' && data.action === 'delete' && story.followed.pod === object)
      isSent = event === firstWrite;
    // A stream to a container that the command has just added waits for it, so it comes where it happened.
    if (data.type === 'answer') isSent = event < (firstWrite ?? Infinity);
    return startsWithUser && isSent ? 0 : 1;
  };

  const anchorOf = ({ explainer, group }: Siblings): Effect => {
    const followed = group.find((each) => each.actor !== 'user' && isFollowed(each, story));
    return explainer.isToldAtEnd ? lastOf(group) : (followed ?? group[0]);
  };

  return all.sort(
    (a, b) =>
      commands.exitsBefore(anchorOf(a)) - commands.exitsBefore(anchorOf(b)) ||
      rankOf(a) - rankOf(b) ||
      anchorOf(a).event - anchorOf(b).event,
  );
}
