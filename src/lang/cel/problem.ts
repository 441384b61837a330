// Prints an expression's errors as cel-go does: position, message, source line and a caret.

export interface Problem {
  /** Offset in the source, in code units. */
  readonly at: number;
  readonly message: string;
}

/**
 * `ERROR: <input>:1:5: undeclared reference to 'x' (in container '')\n | a + x\n | ....^`. Multiple
 * errors are sorted by position and joined with newlines.
 */
export function formatProblems(text: string, problems: readonly Problem[]): string {
  const lines = text.split('\n');
  const starts: number[] = [];
  let offset = 0;
  for (const line of lines) {
    starts.push(offset);
    offset += line.length + 1;
  }

  const placed = problems.map(({ at, message }) => {
    let line = 0;
    while (line + 1 < starts.length && (starts[line + 1] as number) <= at) line++;
    const column = [...text.slice(starts[line], at)].length;
    return { line, column, message };
  });
  placed.sort((a, b) => a.line - b.line || a.column - b.column);
  return placed
    .slice(0, 100)
    .map(({ line, column, message }) => {
      const snippet = (lines[line] ?? '').replaceAll('\t', ' ');
      return `ERROR: <input>:${line + 1}:${column + 1}: ${message}\n | ${snippet}\n | ${'.'.repeat(column)}^`;
    })
    .join('\n');
}
