// journalctl: the output of the machine's units, and init's messages about them.
import { parseDuration } from '#lib/time.ts';
import { readOptions } from '#client/options.ts';
import type { Host, JournalLine } from '#kernel/host.ts';
import { applet } from './applet.ts';
import { kernelLines } from './dmesg.ts';
import { formatDate } from './system-tools.ts';
import { osOf } from '../os-of.ts';

/** `Jan 01 00:00:07 w1-k8s kubelet[103]: ...` */
export function journalText(host: Host, lines: readonly JournalLine[]): string {
  return lines
    .map(
      ({ wallMs, source, pid, text }) =>
        `${formatDate(wallMs, '%b %d %H:%M:%S')} ${host.hostname} ${source}${pid === 0 ? '' : `[${pid}]`}: ${text}\n`,
    )
    .join('');
}

export const journalctl = applet('journalctl', function* (host, args) {
  const os = osOf(host);
  if (os === undefined) {
    host.output.error('No journal files were found.\n');
    return 1;
  }

  const { flags, values } = readOptions(
    args,
    'u|unit= n|lines= since= f|follow k|dmesg x|catalog e|pager-end l|full b|boot no-pager',
  );
  const unit = values.get('u')?.replace(/\.service$/, '');
  const isFollowing = flags.has('f');
  const [, amount, letter] =
    /^-?(\d+) ?([smh])[a-z]*(?: ago)?$/.exec(values.get('since') ?? '') ?? [];

  if (values.has('since') && amount === undefined) {
    host.output.error('In Terrarium --since takes a relative time, such as "5 min ago".\n');
    return 1;
  }

  const sinceMs = host.clock.wallMs() - (parseDuration(`${amount}${letter}`) ?? Infinity);
  const wanted = (line: JournalLine): boolean =>
    (unit === undefined || line.unit === unit) && line.wallMs >= sinceMs;
  const last = values.get('n');
  const read = (): readonly JournalLine[] =>
    flags.has('k') ? kernelLines(host, os) : os.journal();
  const lines = read().filter(wanted);
  const shown = lines.slice(-Number(last ?? (isFollowing ? 10 : lines.length)) || lines.length);
  host.output.write(shown.length === 0 ? '-- No entries --\n' : journalText(host, shown));

  let newest = read().at(-1);
  while (isFollowing) {
    yield* host.clock.sleep(200);

    const journal = read();
    const { wallMs, text } = newest ?? {};
    const fresh = journal.slice(
      journal.findLastIndex((line) => line.wallMs === wallMs && line.text === text) + 1,
    );
    newest = journal.at(-1);
    host.output.write(journalText(host, fresh.filter(wanted)));
  }

  return 0;
});
