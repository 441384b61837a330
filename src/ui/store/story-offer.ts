// Offers the story of a typed line as soon as the trace shows that it has one. What the line looks
// like does not matter.
import type { Command } from '#actions/command.ts';
import { runStore } from './run-store.ts';
import { session } from './session-client.ts';
import { offerStory } from './story-store.ts';
import { idOf, terminalStore } from './terminal-store.ts';
import type { EventId } from './types.ts';

const askEveryMs = 150;
let latest: EventId | undefined;

/** Asks until the line has a story or has ended. A later line, or another run, takes its place. */
export async function offerStoryOf(
  root: EventId,
  command: Command & { readonly do: 'run' },
): Promise<void> {
  latest = root;
  const { run, nowMs: startMs } = runStore.getState();
  const isCurrent = () => latest === root && runStore.getState().run === run;
  for (let hasEnded = false; !hasEnded && isCurrent();) {
    await new Promise((resolve) => setTimeout(resolve, askEveryMs));
    hasEnded =
      runStore.getState().nowMs > startMs && terminalStore.getState().busy[idOf(command)] !== true;
    if ((await session.query({ query: 'has-story', root })) === true && isCurrent())
      return offerStory({ root, line: command.line });
  }
}
