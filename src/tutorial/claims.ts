// The resources that a long-running command holds. Tutorials start the same proxy or temporary pod
// again, and assume that the reader has stopped the first one.
import { commandLine } from './commands.ts';

/**
 * Returns claims such as `port 8001` or `pod busybox`. Two commands with the same claim can't run
 * together.
 */
export function claimsOf(command: string): string[] {
  const [line = ''] = commandLine(command).split(/ -- | #/);
  const verb = /^(?:kubectl|k) (?:-\S+ (?:[^-\s]\S* )??)*(proxy|port-forward|run)(?: |$)/.exec(
    line,
  )?.[1];
  if (verb === 'proxy') return [`port ${/ (?:-p|--port)[ =]?(\d+)/.exec(line)?.[1] ?? 8001}`];
  if (verb === 'port-forward')
    return (line.match(/(?<= )\d+(?=[: ]|$)/g) ?? []).map((port) => `port ${port}`);
  if (verb !== 'run' || !line.includes(' --rm')) return [];

  const withoutValues = line.replace(/ (--(image|restart|labels|namespace|env)|-[nl]) +\S+/g, '');
  const name = / run +(?:-\S+ +)*([a-z\d]\S*)/.exec(withoutValues)?.[1];
  return name === undefined ? [] : [`pod ${name}`];
}
