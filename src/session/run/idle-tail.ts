// Finds the idle time at the end of a run, which a reload leaves out (decision 14).
import type { SceneRecord } from '#scene/history/records.ts';
import { Infrastructure } from '#scene/view/infrastructure.ts';
import type { IdleTail } from '../answers.ts';
import { computeDigest } from '../links/digest.ts';
import type { LiveRun } from './live-run.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import { catalogAt } from '#scene/view/catalog.ts';

/** A story gets its result only after the cluster has been quiet for a while. */
const settlingMs = 30_000;
/** A shorter tail replays too quickly to be worth a notice. */
const shortestTailMs = 180_000;

function isFaultOrCountdown(record: SceneRecord): boolean {
  if (record.table === 'wait') return record.isRoutine !== true;
  return record.table === 'node' && (record.ready !== 'True' || record.pressure !== undefined);
}

/** A Job or an init container may work for a long time without a sign, and would have to start again. */
function hasUnfinishedWork({ scene, nowMs, world }: LiveRun): boolean {
  const catalog = catalogAt(scene.keys, nowMs, world.epochMs);
  const hasJob = catalog
    .list('Job')
    .some(
      ({ object: { status } }) =>
        !['Complete', 'Failed', 'Suspended'].some((type) =>
          isConditionTrue(status?.conditions, type),
        ),
    );

  return (
    hasJob ||
    catalog
      .list('Pod')
      .some(({ object: { spec, status } }) =>
        status?.phase === 'Running'
          ? spec?.restartPolicy !== 'Always'
          : status?.initContainerStatuses?.some(({ state }) => state?.running !== undefined),
      )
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
  // The scene merges its older changes into whole seconds.
  const fromMs = Math.ceil(Math.max(activeMs + settlingMs, live.chosenMs) / 1000) * 1000;
  if (nowMs - fromMs < shortestTailMs || terminals.isBusy) return undefined;
  if (scene.faults.active.some(({ remedy }) => remedy !== undefined)) return undefined;

  const records = [...scene.store.recordsAt(nowMs)];
  if (records.some(isFaultOrCountdown) || new Infrastructure(records).outages.length > 0)
    return undefined;

  if (hasUnfinishedWork(live)) return undefined;

  return { fromMs, digest: computeDigest(live, fromMs) };
}
