// The timer that the cluster is waiting for, and what will happen when it ends.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { WaitRecord } from '#scene/record/records.ts';
import { shortMachine, shortPod } from '#scene/record/names.ts';
import { useWait } from '../../pictures/map/motion/Countdown.tsx';

const texts = defineTexts('wait', {
  boot: '{{name}} is booting.',
  election: '{{name}} will start an election unless it hears from a leader.',
  lease: 'A standby {{name, part}} can take over when the Lease expires.',
  'node-heartbeat': '{{name}} will be marked NotReady unless a heartbeat arrives.',
  toleration: '{{name}} will be evicted when its toleration expires.',
  'restart-backoff': 'The kubelet will restart {{name}} after its backoff.',
  'pull-backoff': 'The kubelet will retry the image pull for {{name}}.',
  termination: '{{name}} will get SIGKILL unless it exits within its grace period.',
});

const backoffs: readonly WaitRecord['reason'][] = ['restart-backoff', 'pull-backoff'];

/** Election timers end within a second or two, which is too fast to read about. */
const isTold = ({ reason, subject }: WaitRecord): boolean =>
  reason === 'lease' || (reason !== 'election' && !subject.startsWith('kube-system/'));

/** A failing pod's backoff comes again and again, so any other timer matters more. */
export function useNextWait(): WaitRecord | undefined {
  const first = useWait(isTold);
  return useWait((wait) => isTold(wait) && !backoffs.includes(wait.reason)) ?? first;
}

export function describeWait({ reason, subject }: WaitRecord): Sentence {
  const name = subject.includes('/') ? shortPod(subject) : shortMachine(subject);
  return texts[reason]({ name });
}
