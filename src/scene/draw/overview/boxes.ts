// The labels and looks of the boxes for pods, processes and images.
import { podVerdict, type PodVerdict } from '../../model/facts/verdicts.ts';
import { shortImage, shortPod } from '../../record/names.ts';
import type { PodRecord, ProcessRecord } from '../../record/records.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { Box } from './model.ts';

const podLooks: Record<PodVerdict, Box['look']> = {
  pending: 'pending',
  creating: 'pending',
  running: 'pending',
  ready: 'filled',
  exited: 'bad',
  failing: 'bad',
  terminating: 'pending',
  done: undefined,
  down: 'bad',
};

export const podBox = (pod: PodRecord): Box => ({
  label: pod.isStatic ? pod.name.replace(`-${pod.node}`, '') : shortPod(pod.name),
  look: podLooks[podVerdict(pod)],
  pod: pod.id,
  id: pod.id,
});

/** The look of a process that isn't running. One that is waiting for its machine's boot hasn't failed. */
export const stoppedLook = (snapshot: Snapshot, process: ProcessRecord | undefined): Box['look'] =>
  process !== undefined && snapshot.stateOf(process) === 'unstarted' ? 'pending' : 'bad';

/** Details has room for every image's owner. */
export const imageLabel = (image: string): string => shortImage(image, 'tag', { withOwner: true });
