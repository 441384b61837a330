// Runs drills in the test's own thread, loading manifests the same way as the CLI.
import type { PresetName } from '#actions/run.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { readApplication } from '#server/drill/read-application.ts';
import { openCluster } from '#session/open-cluster.ts';
import { newRun } from '#session/opening.ts';
import { usualAssumptions } from '../assumptions.ts';
import { runDrills, type Plan, type Report } from '../campaign.ts';
import { drillNames } from '../drill.ts';
import { printFile } from '../set-up.ts';
import type { DrilledApplication } from '../subject.ts';
import { JobExecutor } from '../trial.ts';

type Manifest = string | readonly ApiObject[];

export function subjectOf(manifest: Manifest, preset: PresetName = 'default'): DrilledApplication {
  const source =
    typeof manifest === 'string'
      ? { name: 'app.yaml', text: manifest }
      : printFile('app.yaml', manifest);

  return readApplication([source], { ...newRun(preset), equipped: true }, 'default').subject;
}

export function drillHere(
  manifest: Manifest,
  plan: Partial<Plan> = {},
  preset?: PresetName,
): Promise<Report> {
  const subject = subjectOf(manifest, preset);
  const trials = new JobExecutor(openCluster);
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
