// The settings that a user can choose for a new cluster, and the run that they describe.
import * as v from 'valibot';
import { cloudPresets, proxyModes, runtimeNames, type PresetName, type Run } from '#actions/run.ts';
import { newRun } from '#session/run/opening.ts';

export interface ClusterChoices {
  readonly preset: PresetName;
  readonly workers: number;
  readonly proxyMode: (typeof proxyModes)[number];
  readonly runtime: (typeof runtimeNames)[number];
}

/** The picker's four cards. Each starts with its first preset, and has the others as options. */
export const clusterKinds = [
  { name: 'one', presets: ['default', 'single', 'upgrade'] },
  { name: 'ha', presets: ['ha', 'ha-4', 'ha-5', 'ha-7', 'external-etcd', 'stretched'] },
  { name: 'cloud', presets: ['eks', 'aks', 'gke'] },
  { name: 'bare', presets: ['bare'] },
] as const;

export const choicesSchema: v.GenericSchema<ClusterChoices> = v.object({
  preset: v.picklist(clusterKinds.flatMap(({ presets }) => presets)),
  workers: v.number(),
  proxyMode: v.picklist(proxyModes),
  runtime: v.picklist(runtimeNames),
});

export const kindOf = (preset: PresetName) =>
  clusterKinds.find(({ presets }) => presets.some((each) => each === preset)) ?? clusterKinds[0];

/** The number of workers in the resizable presets. */
export const usualWorkers = 3;

export const isResizable = (preset: PresetName): boolean => preset === 'default' || preset === 'ha';

/** Managed clusters don't offer this choice, and on bare machines the user runs kubeadm. */
export const hasSoftwareChoice = (preset: PresetName): boolean =>
  preset !== 'bare' && preset !== 'conformance' && !cloudPresets.includes(preset);

/** The settings of the displayed cluster, so that the user only changes what should differ. */
export const choicesOf = (run: Run | undefined): ClusterChoices => ({
  preset: run === undefined || run.preset === 'conformance' ? 'default' : run.preset,
  workers: run?.nodes ?? usualWorkers,
  proxyMode: run?.proxyMode ?? proxyModes[0],
  runtime: run?.runtime ?? runtimeNames[0],
});

/** Leaves out the default values, because only a run without them has a boot snapshot. */
export function runOf({ preset, workers, proxyMode, runtime }: ClusterChoices): Run {
  const isResized = isResizable(preset) && workers !== usualWorkers;
  let run = newRun(preset, 1, isResized ? workers : undefined);
  if (!hasSoftwareChoice(preset)) return run;

  if (proxyMode !== proxyModes[0]) run = { ...run, proxyMode };
  if (runtime !== runtimeNames[0]) run = { ...run, runtime };
  return run;
}
