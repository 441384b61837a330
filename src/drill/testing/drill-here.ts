// Runs drills in the test's own thread, on manifests that are read as the command line reads them.
import type { PresetName } from '#actions/run.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { readApplication } from '#server/drill/read-application.ts';
import { openCluster } from '#session/open-cluster.ts';
import { newRun } from '#session/opening.ts';
import { usualAssumptions } from '../assumptions.ts';
import { runDrills, type Plan, type Report } from '../campaign.ts';
import { drillNames } from '../drill.ts';
import { printFile } from '../set-up.ts';
import { Trials } from '../trial.ts';

export function drillHere(
  manifest: string | readonly ApiObject[],
  plan: Partial<Plan> = {},
  preset: PresetName = 'default',
): Promise<Report> {
  const source =
    typeof manifest === 'string'
      ? { name: 'app.yaml', text: manifest }
      : printFile('app.yaml', manifest);
  const { subject } = readApplication([source], { ...newRun(preset), equipped: true }, 'default');
  const trials = new Trials(openCluster);
  const usual = {
    subject,
    assumptions: usualAssumptions,
    only: drillNames,
    seeds: 1,
    maxLost: 0,
    triesRepairs: true,
  };
  return runDrills({ ...usual, ...plan }, [async (job) => trials.run(job)], () => undefined);
}
