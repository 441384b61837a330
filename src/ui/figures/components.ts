// The cluster and the commands of the `components` figure, in which the reader stops a component
// and sees what no longer works. It's drawn by the live map, in `app/embed/ComponentsFigure.tsx`.
import type { Command } from '#actions/command.ts';
import type { PresetName, Run } from '#actions/run.ts';
import type { ProcessRecord } from '#scene/record/records.ts';
import { newRun, openingMs } from '#session/run/opening.ts';
import { deployment, send, service, visitors } from './manifests.ts';

/** Two pods behind a Service with visitors, and the time at which the reader takes over. */
export function componentsStart(preset: PresetName): { run: Run; untilMs: number } {
  const setUpMs = openingMs(preset);
  const inputs = [
    { atMs: setUpMs, command: send([deployment(2), service]) },
    { atMs: setUpMs + 12_000, command: visitors(1) },
  ];

  return { run: { ...newRun(preset), inputs }, untilMs: setUpMs + 15_000 };
}

/** Stops or starts a component as an administrator would. A stopped one may have no process. */
export function toggleComponent(
  machine: string,
  program: string,
  process: ProcessRecord | undefined,
): Command {
  const isRunning = process?.state === 'running';
  if (program === 'kubelet' || program === 'containerd')
    return { do: 'run', machine, line: `systemctl ${isRunning ? 'stop' : 'start'} ${program}` };

  // If it exited, the kubelet would restart it immediately.
  if (program === 'kube-proxy')
    return { do: isRunning ? 'freeze' : 'thaw', machine, process: process?.name ?? program };

  // The rest are static pods. A second click can come before the kubelet has noticed the first.
  const manifests = '/etc/kubernetes/manifests';
  const [from, to] = isRunning ? [manifests, '/root'] : ['/root', manifests];
  return { do: 'run', machine, line: `mv ${from}/${program}.yaml ${to}/ 2>/dev/null` };
}
