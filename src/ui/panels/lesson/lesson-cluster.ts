// A lesson's cluster: the judge's view of it, and its start.
import type { LessonView } from '#lesson/judge.ts';
import type { TimedRun } from '#lesson/actions.ts';
import { startRun } from '../../store/boot.ts';
import { drafts } from '../../store/drafts.ts';
import { keeper } from '../../store/kept/this-tab.ts';
import { lessonStore, setProgress } from '../../store/lesson-state.ts';
import { runStore } from '../../store/run-store.ts';
import { scene } from '../../store/scene-store.ts';
import type { TerminalEntry } from '../../store/terminal-screen.ts';
import { terminalStore } from '../../store/terminal-store.ts';

export const view: LessonView = {
  get nowMs() {
    return runStore.getState().nowMs;
  },
  get inputs() {
    return runStore.getState().inputs;
  },
  *records() {
    const { machines, processes, nodes, pods, objects, faults, traffic } = scene.store.getState();
    for (const table of [machines, processes, nodes, pods, objects, faults, traffic])
      yield* table.values();
  },
  get moments() {
    return runStore.getState().moments;
  },
  get printed() {
    const { entries } = terminalStore.getState();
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
};

export function startCluster({ run, atMs, landmark }: TimedRun): void {
  const { lesson, isForeign, progress } = lessonStore.getState();
  // A lesson from a link saves no progress, so work on its cluster gets a record.
  startRun(run, { untilMs: atMs, landmark }, isForeign ? 'practice' : 'lesson');
  if (lesson !== undefined && !isForeign) drafts.replace(progress.drafts[lesson.id] ?? {});
}

// A lesson keeps the text that is typed in it.
drafts.subscribe((all) => {
  const { lesson, progress } = lessonStore.getState();
  if (lesson !== undefined && keeper.store.getState().purpose === 'lesson')
    setProgress({ drafts: { ...progress.drafts, [lesson.id]: all } });
});
lessonStore.subscribe(({ phase }) => {
  if (phase === 'list' || phase === 'finished') keeper.endLesson();
});

/** The entries of the terminal that changed last. */
function newestEntries(): readonly TerminalEntry[] {
  return Object.values(terminalStore.getState().entries).reduce(
    (a, b) => ((a.at(-1)?.id ?? 0) > (b.at(-1)?.id ?? 0) ? a : b),
    [],
  );
}

/** The id of the newest terminal entry; 0 when there is none. */
export function lastEntryId(): number {
  return newestEntries().at(-1)?.id ?? 0;
}

/** The output of the last command; undefined if no command came after the entry `afterId`. */
export function lastOutput(afterId: number): string | undefined {
  const entries = newestEntries();
  const at = entries.findLastIndex(({ id, kind }) => kind === 'line' && id > afterId);
  if (at < 0) return undefined;
  const texts = entries
    .slice(at)
    .map(({ kind, text }) => (kind === 'stdout' || kind === 'stderr' ? text : ''));
  return texts.join('').trimEnd();
}
