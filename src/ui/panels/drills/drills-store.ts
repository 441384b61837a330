// The drills of the reader's application. They go on while their panel is closed, so that a result
// can be watched meanwhile.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { usualAssumptions, type Assumptions } from '#drill/assumptions.ts';
import { runDrills, type Report } from '#drill/campaign.ts';
import { drillNames } from '#drill/drill.ts';
import type { Source } from '#drill/report/diff.ts';
import type { Subject } from '#drill/subject.ts';
import { sameData } from '#scene/diff.ts';
import { files, nameOf } from '../../store/files-store.ts';
import { isWatching, readSubject, startLane } from './copies.ts';

interface DrillsState {
  readonly phase: 'running' | 'done' | 'cancelled' | 'failed' | 'nothing';
  readonly assumptions: Assumptions;
  readonly subject?: Subject | undefined;
  /** The reader's manifests, for the diffs of repairs. */
  readonly sources: readonly Source[];
  readonly report?: Report | undefined;
  readonly error: string;
}

const store = createStore<DrillsState>(() => ({
  phase: 'running',
  assumptions: usualAssumptions,
  sources: [],
  error: '',
}));
let running: AbortController | undefined;

export const useDrills = (): DrillsState => useStore(store);
export const currentAssumptions = (): Assumptions => store.getState().assumptions;

export function changeAssumptions(change: Partial<Assumptions>): void {
  store.setState({ assumptions: { ...currentAssumptions(), ...change } });
}

/** Reads the cluster and the files again. True if the application has changed. */
async function refresh(): Promise<boolean> {
  // A run that is watched is no application of the reader's.
  if (isWatching() && store.getState().subject !== undefined) return false;
  const [subject] = await Promise.all([readSubject(), files.refresh()]);
  const manifests = Object.entries(files.texts()).filter(([path]) => /\.(ya?ml|json)$/.test(path));
  const isNew =
    subject === undefined || !sameData(subject.objects, store.getState().subject?.objects);
  store.setState({
    subject,
    sources: manifests.map(([path, text]) => ({ name: nameOf(path), text })),
  });
  return isNew;
}

export async function drillIfChanged(): Promise<void> {
  if (await refresh()) await drill();
}

export async function drillAgain(): Promise<void> {
  await refresh();
  await drill();
}

export function cancelDrills(): void {
  running?.abort();
  store.setState({ phase: 'cancelled' });
}

async function drill(): Promise<void> {
  running?.abort();
  const { subject, assumptions } = store.getState();
  if (subject === undefined || subject.workloads.length === 0)
    return store.setState({ phase: 'nothing', report: undefined });
  const controller = (running = new AbortController());
  store.setState({ phase: 'running', report: undefined });
  // One core is left to the page and its own cluster.
  const count = Math.max(1, Math.min(4, navigator.hardwareConcurrency - 1));
  const lanes = Array.from({ length: count }, () => startLane(controller.signal));
  try {
    const plan = {
      subject,
      assumptions,
      only: drillNames,
      seeds: 3,
      maxLost: 0,
      triesRepairs: true,
    };
    await runDrills(plan, lanes, (report) => store.setState({ report }));
    store.setState({ phase: 'done' });
  } catch (error) {
    if (!controller.signal.aborted)
      store.setState({ phase: 'failed', error: (error as Error).message });
  } finally {
    controller.abort();
  }
}
