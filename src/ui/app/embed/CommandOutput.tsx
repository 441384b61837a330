// A scene's latest command and its output, for scenes without a terminal.
import { withoutTerminalCodes } from '#tutorial/block-run.ts';
import { useTerminal } from '../../store/hooks/use-page.ts';
import css from './embed.module.css';

export function CommandOutput() {
  const entries = useTerminal((state) => state.entries['laptop']) ?? [];
  const start = entries.findLastIndex(({ kind }) => kind === 'line');
  const [command, ...output] = entries
    .slice(Math.max(0, start))
    .map(({ text }) => withoutTerminalCodes(text).trimEnd());

  return (
    <pre className={css.output} role="log" tabIndex={0} data-command-output>
      <span>{command}</span>
      {output.map((text) => `\n${text}`)}
    </pre>
  );
}
