// Chooses the columns of a story's sequence diagram.
import type { Arrow, ElementId, StoryStep } from '#scene/tell/story/story.ts';

export const messagesOf = ({ messages, arrows }: StoryStep): readonly Arrow[] => messages ?? arrows;

/** `part:etcd` for `part:m1-k8s/etcd`. Anything but a component stays as it is. */
const programOf = (id: ElementId): string => id.replace(/^part:[^/]*\//, 'part:');

/**
 * The actors of each column, in order of appearance. The instances of a component share one, unless
 * the story is about what they tell each other, or about one that can't be reached.
 */
export function columnsOf(steps: readonly StoryStep[]): readonly (readonly ElementId[])[] {
  const messages = steps.flatMap(messagesOf);
  const apart = new Set(
    messages
      .filter(({ from, to, lost }) => lost || programOf(from) === programOf(to))
      .map(({ to }) => programOf(to)),
  );
  const actors =
    messages.length > 0
      ? messages.flatMap(({ from, to }) => [from, to])
      : steps.flatMap(({ highlighted }) => highlighted.slice(0, 1));

  const columns = new Map<string, ElementId[]>();
  for (const actor of new Set(actors)) {
    const key = apart.has(programOf(actor)) ? actor : programOf(actor);
    columns.set(key, [...(columns.get(key) ?? []), actor]);
  }

  return [...columns.values()];
}
