// Runs all fuzz targets other than API requests. Each has its own random generator, so adding one
// does not change the others.
import { createRandom } from '#kernel/random.ts';
import type { Kind, FuzzProblem } from './kinds/kind.ts';
import { disks } from './kinds/disks.ts';
import { links } from './kinds/links.ts';
import { ports } from './kinds/ports.ts';
import { recordings } from './kinds/recordings.ts';
import { settings } from './kinds/settings.ts';
import { texts } from './kinds/texts.ts';

export interface KindsOptions {
  readonly seed: number;
  /** The number of requests. Each target's number of attempts is proportional to it. */
  readonly count: number;
  /** CPU milliseconds after which an attempt counts as hung; Infinity disables the check. */
  readonly budgetMs: number;
  readonly cpuMs: () => number;
  readonly onProblem: (kind: string, number: number, problem: string, input: string) => void;
}

/** Returns how many of each kind were tried. */
export async function tryKinds(options: KindsOptions): Promise<ReadonlyMap<string, number>> {
  const { seed, cpuMs, budgetMs } = options;
  const tried = new Map<string, number>();
  const all: readonly Kind[] = [
    recordings(createRandom(seed, 'requests to record')),
    texts(),
    settings(),
    disks(),
    links(),
    ports(),
  ];
  // An exception in a socket's event handler is uncaught and would crash a server.
  let escaped: unknown;
  const escape = (error: unknown): void => void (escaped ??= error);
  process.on('uncaughtException', escape);
  try {
    for (const kind of all) {
      const random = createRandom(seed, kind.name);
      const count = Math.ceil((options.count * kind.perThousand) / 1000);
      for (let number = 0; number < count; number++) {
        let input = '';
        const began = cpuMs();
        let problem: FuzzProblem;
        try {
          problem = await kind.attempt(random, (text) => (input = text));
        } catch (error) {
          escape(error);
        }

        if (escaped !== undefined)
          problem = escaped instanceof Error ? (escaped.stack ?? escaped.message) : String(escaped);
        escaped = undefined;

        const tookMs = cpuMs() - began;
        if (problem === undefined && tookMs > budgetMs)
          problem = `took ${Math.round(tookMs)} ms of CPU`;
        if (problem !== undefined) options.onProblem(kind.name, number, problem, input);
      }

      kind.close?.();
      tried.set(kind.name, count);
    }
  } finally {
    process.off('uncaughtException', escape);
  }

  return tried;
}
