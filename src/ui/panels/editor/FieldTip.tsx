// What Monaco's hover says, for the light editor, which is all that a phone has.
import { useSay } from '../../i18n/say.ts';
import { useAnswer } from '../../store/hooks/use-answer.ts';
import css from './editor.module.css';

/** A key in the text, by its 1-based position, and how far the tip is from one edge of the editor. */
export interface PointedKey {
  readonly line: number;
  readonly column: number;
  readonly offset: { readonly top: number } | { readonly bottom: number };
}

export function FieldTip({ text, line, column, offset }: PointedKey & { readonly text: string }) {
  const say = useSay();
  const help = useAnswer({ query: 'explain-yaml', text, line, column });
  if (help === undefined) return null;

  return (
    <div className={css.tip} style={offset} role="tooltip">
      <code>
        <b translate="no">{help.name}</b>: {help.type}
      </code>
      {help.lines.map((each) => (
        <p key={each.key}>{say(each)}</p>
      ))}
    </div>
  );
}
