// What Share writes for a live cluster: its first options, and its address.
import type { Run } from '#actions/run.ts';
import { shopRun } from '#session/run/opening.ts';
import type { DemoPresence } from '../../store/mirror/demo.ts';
import type { ControlName } from '../../store/address/embed-options.ts';

export const liveHeight = 720;

export interface LiveOptions {
  readonly controls: readonly ControlName[];
  readonly hidesDemo: boolean;
  /** The indexes of the inputs that the poster leaves out. */
  readonly unlisted?: readonly number[];
}

/** The demo's namespace in a flag, a manifest or a host name. A workload named `shop` isn't it. */
const demoMention = /(\s-n|\bns|namespace)\W{0,5}shop(?![\w-])|\.shop(?![\w-])/;

/** Whether the author has nothing else, or has addressed the demo. */
function hasUsedDemo({ start, inputs }: Run, demo: DemoPresence): boolean {
  if (start !== 'shop' || demo === 'alone') return true;

  return inputs
    .slice(shopRun().inputs.length)
    .some(({ command }) => demoMention.test(JSON.stringify(command)));
}

export const firstOptions = (run: Run, demo: DemoPresence): LiveOptions => ({
  controls: ['failures', 'terminal'],
  hidesDemo: demo !== 'absent' && !hasUsedDemo(run, demo),
});

/** The part after the host's address. `packed` is the text of the run's link. */
export function livePath(
  { controls, hidesDemo, unlisted = [] }: LiveOptions,
  packed: string,
): string {
  const demo = hidesDemo ? '&demo=hidden' : '';
  const omitted = unlisted.length > 0 ? `&unlisted=${unlisted.join(',')}` : '';
  return `?embed=v1&controls=${controls.join(',') || 'none'}${demo}${omitted}#run=${packed}`;
}
