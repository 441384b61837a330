// Offers the story of a typed command as soon as the trace shows that it has one, regardless of the
// command's text.
import { isAutomatic } from '#actions/automatic-line.ts';
import type { Command } from '#actions/command.ts';
import { idOf } from '../mirror/terminal-store.ts';
import type { EventId } from '../base/types.ts';
import type { Page } from '../page.ts';

const askEveryMs = 150;

/** The event for the most recently typed command. */
class LatestLine {
  root: EventId | undefined;
}

/**
 * Polls until the command has a story or has finished. A later command, or another run, stops the
 * polling.
 */
export async function offerStoryOf(
  page: Page,
  root: EventId,
  command: Command & { readonly do: 'run' },
): Promise<void> {
  if (isAutomatic(command.line)) return;

  const latest = page.part(LatestLine);
  latest.root = root;

  const { run, nowMs: startMs } = page.run.state;
  const isCurrent = () => latest.root === root && page.run.state.run === run;
  for (let hasEnded = false; !hasEnded && isCurrent();) {
    await new Promise((resolve) => setTimeout(resolve, askEveryMs));
    hasEnded = page.run.state.nowMs > startMs && page.terminal.state.busy[idOf(command)] !== true;
    if ((await page.session.query({ query: 'has-story', root })) === true && isCurrent())
      return page.story.offerStory({ root, line: command.line });
  }
}
