// What Share writes for a live cluster: its first options, and its address.
import type { Run } from '#actions/run.ts';
import type { Ranking } from '#scene/model/subject.ts';
import { shopRun } from '#session/run/opening.ts';
import type { ControlName } from '../../store/address/embed-options.ts';

export const liveHeight = 720;

export interface LiveOptions {
  readonly controls: readonly ControlName[];
  readonly hidesDemo: boolean;
}

/** The demo's namespace in a flag, a manifest or a host name. A workload named `shop` isn't it. */
const demoMention = /(\s-n|\bns|namespace)\W{0,5}shop(?![\w-])|\.shop(?![\w-])/;

/** Whether the author has nothing else, has addressed the demo, or has broken something to watch it. */
function hasUsedDemo({ start, inputs }: Run, { demo, isDemoInStory }: Ranking): boolean {
  if (start !== 'shop' || demo === 'alone') return true;

  return inputs
    .slice(shopRun().inputs.length)
    .some(
      ({ command }) =>
        demoMention.test(JSON.stringify(command)) ||
        (isDemoInStory && ['power', 'fault'].includes(command.do)),
    );
}

export const firstOptions = (run: Run, ranking: Ranking): LiveOptions => ({
  controls: ['failures', 'terminal'],
  hidesDemo: ranking.demo !== 'absent' && !hasUsedDemo(run, ranking),
});

/** The part after the host's address. `packed` is the text of the run's link. */
export function livePath({ controls, hidesDemo }: LiveOptions, packed: string): string {
  const demo = hidesDemo ? '&demo=hidden' : '';
  return `?embed=v1&controls=${controls.join(',') || 'none'}${demo}#run=${packed}`;
}
