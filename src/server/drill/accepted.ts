// Reads the file of accepted findings: a cause and a workload on each line, and comments after `#`.
import { existsSync, readFileSync } from 'node:fs';
import { isCauseName } from '#drill/causes.ts';
import { BadInput } from './read-application.ts';

/**
 * Returns the findings in the format of `keyOfCause`. `workloads` are the refs
 * (`Kind/namespace/name`) that a line may refer to. Throws `BadInput` for a missing file or an
 * invalid line.
 */
export function readAccepted(path: string, workloads: readonly string[]): readonly string[] {
  if (!existsSync(path)) throw new BadInput(`${path}: no such file`);
  return readFileSync(path, 'utf8')
    .split('\n')
    .flatMap((line, index) => {
      const [cause, workload, ...rest] = line.replace(/#.*/, '').match(/\S+/g) ?? [];
      if (cause === undefined) return [];

      const place = `${path}:${index + 1}`;
      if (!isCauseName(cause) || rest.length > 0)
        throw new BadInput(`${place}: expected a line such as "one-pod StatefulSet/default/db"`);
      if (workload === undefined) return cause;
      if (!workloads.includes(workload))
        throw new BadInput(`${place}: there is no workload ${workload}`);
      return `${cause} ${workload}`;
    });
}
