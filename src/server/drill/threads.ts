// Starts the worker threads on which `runDrills` runs its jobs.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { DrillWorker } from '#drill/campaign.ts';

/**
 * Starts a thread that runs the module `entry`, which must call `serveJobs` if its `workerData` is
 * 'drill'. `run` rejects if the thread throws.
 */
export function startThread(entry: URL): {
  readonly run: DrillWorker;
  readonly stop: () => Promise<unknown>;
} {
  // A simulation allocates many short-lived objects.
  const resourceLimits = { maxYoungGenerationSizeMb: 96, maxOldGenerationSizeMb: 4096 };
  const worker = new Worker(entry, { workerData: 'drill', resourceLimits });
  const run: DrillWorker = async (job) => {
    worker.postMessage(job);

    const [answer] = await once(worker, 'message');
    return answer;
  };

  return { run, stop: () => worker.terminate() };
}
