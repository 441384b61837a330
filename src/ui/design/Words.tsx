// The text of a command or a name, which wraps only between words, and never inside `--replicas`.
import css from './words.module.css';

/** A browser may break a line after a hyphen. A long word needs its own rule for where it breaks. */
const mayBreak = (word: string): boolean => word.includes('-') || word.length > 20;

export function Words({ text }: { readonly text: string }) {
  return text.split(/(\s+)/).map((part, at) =>
    at % 2 === 0 && mayBreak(part) ? (
      <span key={at} className={css.word}>
        {part}
      </span>
    ) : (
      part
    ),
  );
}
