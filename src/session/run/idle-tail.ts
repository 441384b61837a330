// A reload restores a cluster by replaying its run, which is slow if the tab was open for hours.
// Usually nothing happened in most of that time. This finds that *idle tail*, so that the replay
// can stop where it begins (decision 14): 30 seconds after the last input, output or change.
//
// Invariants: the tail has no input, and never begins before a moment that the user chose to see
// (`chosenMs`), or before an entry's ending. There is no tail while anything is in progress, because
// turning the clock back would lose that progress. The digest lets the replay check that it has
// reached the same state.
import type { SceneRecord } from '#scene/record/records.ts';
import { Infrastructure } from '#scene/model/infrastructure.ts';
import type { IdleTail } from '../answers.ts';
import { computeDigest } from '../links/digest.ts';
import type { LiveRun } from './live-run.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import type { Job } from '#api/generated/batch-v1.ts';
import type { Pod } from '#api/generated/core-v1.ts';

/** A story gets its result only after the cluster has been quiet for a while. */
const settlingMs = 30_000;
/** A shorter tail replays too quickly to be worth a notice. */
const shortestTailMs = 180_000;

function isFaultOrCountdown(record: SceneRecord): boolean {
  if (record.table === 'wait') return record.isRoutine !== true;
  return record.table === 'node' && (record.ready !== 'True' || record.pressure !== undefined);
}

const isActiveJob = ({ status }: Job): boolean =>
  !['Complete', 'Failed', 'Suspended'].some((type) => isConditionTrue(status?.conditions, type));

/** Whether the pod is running a container that is meant to finish, such as an init container. */
function runsToCompletion({ spec, status }: Pod): boolean {
  if (status?.phase === 'Running') return spec?.restartPolicy !== 'Always';
  return status?.initContainerStatuses?.some(({ state }) => state?.running !== undefined) ?? false;
}

/** Such work can go on for a long time without changing any object, so it only looks idle. */
function hasUnfinishedWork({ scene, nowMs }: LiveRun): boolean {
  const catalog = scene.catalogs.at(nowMs);
  return (
    catalog.list('Job').some(({ object }) => isActiveJob(object)) ||
    catalog.list('Pod').some(({ object }) => runsToCompletion(object))
  );
}

/** Undefined if the tail is short, or during a fault, a countdown, a command or a Job. */
export function findIdleTail(live: LiveRun): IdleTail | undefined {
  const { scene, terminals, nowMs } = live;
  const activeMs = Math.max(
    live.run.inputs.at(-1)?.atMs ?? 0,
    terminals.printed.lastMs,
    scene.lastChange.atMs,
  );
  // A story may wait out a timer long after the last change, and is over only after that moment.
  const seenMs = Math.max(live.chosenMs, live.lastEndingMs + 1);
  // The scene merges its older changes into whole seconds.
  const fromMs = Math.ceil(Math.max(activeMs + settlingMs, seenMs) / 1000) * 1000;
  if (nowMs - fromMs < shortestTailMs || terminals.isBusy) return undefined;
  if (scene.faults.active.some(({ remedy }) => remedy !== undefined)) return undefined;

  const records = [...scene.store.recordsAt(nowMs)];
  if (records.some(isFaultOrCountdown) || new Infrastructure(records).outages.length > 0)
    return undefined;

  if (hasUnfinishedWork(live)) return undefined;

  return { fromMs, digest: computeDigest(live, fromMs) };
}
