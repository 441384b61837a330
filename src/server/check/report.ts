// Formats the results of `terrarium check`, as text and as annotations for GitHub Actions.
import type { StepResult, StepVerdict } from './check-tutorial.ts';

const shownLines = 10;

function detailsOf({ verdict, notes, output }: StepResult, isVerbose: boolean): string[] {
  const lines = output.split(/[\r\n]+/).filter((each) => each !== '');
  const ending = verdict === 'passed' ? [] : lines.slice(-shownLines);

  return [...notes, ...(isVerbose ? lines : ending).map((each) => `| ${each}`)];
}

export function formatText(path: string, result: StepResult, isVerbose: boolean): string {
  const heading = `${path}:${result.line}: ${result.verdict}: ${result.title}`;
  return [heading, ...detailsOf(result, isVerbose)].join('\n    ');
}

/** Whether the verdict makes the check fail. */
export const isFailure = (verdict: StepVerdict, isStrict: boolean): boolean =>
  verdict === 'failed' || (isStrict && (verdict === 'not simulated' || verdict === 'needs input'));

const escape = (text: string, special: RegExp) => text.replace(special, encodeURIComponent);

/** A workflow command that marks the step's line. Undefined if the step passed or was skipped. */
export function formatAnnotation(path: string, result: StepResult, isStrict: boolean) {
  const { line, verdict, title } = result;
  if (!isFailure(verdict, true)) return undefined;

  const level = isFailure(verdict, isStrict) ? 'error' : 'warning';
  const file = escape(path, /[%\r\n:,]/g);
  const message = escape([title, ...detailsOf(result, false)].join('\n'), /[%\r\n]/g);

  return `::${level} file=${file},line=${line},title=${verdict}::${message}`;
}
