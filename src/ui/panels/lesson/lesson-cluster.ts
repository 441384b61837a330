// A lesson's cluster: the judge's view of it, and its start.
import type { LessonView } from '#lesson/judge.ts';
import type { TimedRun } from '#lesson/actions.ts';
import { startRun } from '../../store/boot.ts';
import type { TerminalEntry } from '../../store/terminal-screen.ts';
import type { Page } from '../../store/page.ts';

/** What the judge sees of the page. Each field is read when the judge asks for it. */
export const lessonView = (page: Page): LessonView => ({
  get nowMs() {
    return page.run.state.nowMs;
  },
  get inputs() {
    return page.run.state.inputs;
  },
  *records() {
    const { machines, processes, nodes, pods, objects, faults, traffic } = page.scene.state;
    for (const table of [machines, processes, nodes, pods, objects, faults, traffic])
      yield* table.values();
  },
  get moments() {
    return page.run.state.moments;
  },
  get printed() {
    const { entries } = page.terminal.state;
    const shown = Object.values(entries).flatMap((list) =>
      list.filter((entry) => entry.kind === 'stdout' || entry.kind === 'stderr'),
    );
    return shown.sort((a, b) => a.id - b.id);
  },
  get inspected() {
    return [...document.querySelectorAll<HTMLElement>('[data-inspector], [data-etcd-panel]')]
      .map((tool) => tool.innerText)
      .join('\n');
  },
});

export function startCluster(page: Page, { run, atMs, landmark }: TimedRun): void {
  const { lesson, isForeign, progress } = page.lesson.state;
  // A lesson from a link saves no progress, so work on its cluster gets a record.
  startRun(page, run, { untilMs: atMs, landmark }, isForeign ? 'practice' : 'lesson');
  if (lesson !== undefined && !isForeign) page.drafts.replace(progress.drafts[lesson.id] ?? {});
}

/** The entries of the terminal that changed last. */
function newestEntries(page: Page): readonly TerminalEntry[] {
  return Object.values(page.terminal.state.entries).reduce(
    (a, b) => ((a.at(-1)?.id ?? 0) > (b.at(-1)?.id ?? 0) ? a : b),
    [],
  );
}

/** The id of the newest terminal entry; 0 when there is none. */
export function lastEntryId(page: Page): number {
  return newestEntries(page).at(-1)?.id ?? 0;
}

/** The output of the last command; undefined if no command came after the entry `afterId`. */
export function lastOutput(page: Page, afterId: number): string | undefined {
  const entries = newestEntries(page);
  const at = entries.findLastIndex(({ id, kind }) => kind === 'line' && id > afterId);
  if (at < 0) return undefined;
  const texts = entries
    .slice(at)
    .map(({ kind, text }) => (kind === 'stdout' || kind === 'stderr' ? text : ''));
  return texts.join('').trimEnd();
}
