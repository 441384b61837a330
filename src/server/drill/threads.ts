// Worker threads as the lanes of a campaign.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { Lane } from '#drill/campaign.ts';
import type { Job, Trial } from '#drill/trial.ts';

/** In a thread whose `workerData` is 'drill', `entry` must call `serveJobs`. */
export function startThread(entry: URL): {
  readonly lane: Lane;
  readonly stop: () => Promise<unknown>;
} {
  // A simulation makes many short-lived objects.
  const resourceLimits = { maxYoungGenerationSizeMb: 96, maxOldGenerationSizeMb: 4096 };
  const worker = new Worker(entry, { workerData: 'drill', resourceLimits });
  async function lane(job: Job): Promise<Trial> {
    worker.postMessage(job);
    const [trial] = await once(worker, 'message');
    return trial as Trial;
  }
  return { lane, stop: () => worker.terminate() };
}
