// A scene's latest command and its output, for scenes without a terminal.
import { withoutTerminalCodes } from '#tutorial/block-run.ts';
import { useTerminal } from '../../store/use-page.ts';
import css from './embed.module.css';

export function CommandOutput() {
  const entries = useTerminal((state) => state.entries['laptop']) ?? [];
  const text = entries
    .slice(
      Math.max(
        0,
        entries.findLastIndex(({ kind }) => kind === 'line'),
      ),
    )
    .map((entry) => entry.text.trimEnd())
    .join('\n');

  return (
    <pre className={css.output} role="log" tabIndex={0} data-command-output>
      {withoutTerminalCodes(text)}
    </pre>
  );
}
