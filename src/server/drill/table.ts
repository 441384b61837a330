// Prints a report for a terminal or a CI log.
import type { WordedReport } from '#drill/report/worded.ts';

const marks = {
  fails: ['FAIL', 31],
  warns: ['warn', 33],
  'not-judged': ['?', 90],
  holds: ['ok', 32],
} as const;

/**
 * Returns one line for each row, the details of each failure, the assumptions and the summary.
 * `hasColors` adds ANSI colors.
 */
export function printTable(
  { title, about, summary, assumptions, notes, results }: WordedReport,
  hasColors: boolean,
): string {
  const paint = (code: number, text: string): string =>
    hasColors ? `\u001b[${code}m${text}\u001b[0m` : text;
  const [titleWidth = 0, badgeWidth = 0] = (['title', 'badge'] as const).map((column) =>
    Math.max(...results.map((row) => row[column].length)),
  );
  const lines = [paint(1, title), about, ''];
  for (const row of results) {
    const [mark, color] = marks[row.verdict];
    lines.push(
      `${paint(color, mark.padEnd(4))}  ${row.title.padEnd(titleWidth)}  ${paint(color, row.badge.padEnd(badgeWidth))}  ${row.cause}`,
    );
  }

  // Many drills may share the same fix.
  const printed = new Map<string, string>();
  for (const { title: drill, cause, facts, repair, causes = [] } of results.filter(
    ({ verdict }) => verdict === 'fails',
  )) {
    const details = [cause, ...facts];
    if (repair !== undefined) {
      const earlier = printed.get(repair.diff);
      details.push(`Repair. ${repair.steps.join('. ')}.`, repair.proof);
      details.push(
        ...(earlier === undefined
          ? repair.diff.trimEnd().split('\n')
          : [`The diff stands under "${earlier}".`]),
      );
      printed.set(repair.diff, earlier ?? drill);
    }

    for (const line of new Set(causes.flatMap(({ accept }) => accept ?? [])))
      details.push(`To accept it, add this line to the file of --accept: ${line}`);
    lines.push('', paint(1, drill), ...details.map((line) => `  ${line}`));
  }

  const assumed = Object.entries(assumptions).map(([name, value]) => `  ${name}: ${value}`);
  lines.push(
    '',
    paint(1, 'Assumed (--help says how to change it)'),
    ...assumed,
    ...notes.map((note) => `  ${note}`),
    '',
    paint(1, summary),
  );

  return `${lines.join('\n')}\n`;
}
