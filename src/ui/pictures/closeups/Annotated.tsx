// Draws lines of a manifest or a command with their notes, above what the command printed.
import type { AnnotatedModel } from '#scene/model/closeups/annotated.ts';
import { Definition } from '../../design/Marked.tsx';
import { useSay } from '../../i18n/say.ts';
import { Breakable, commonTexts, ObjectName } from './parts.tsx';
import css from './annotated.module.css';
import parts from './parts.module.css';

export function Annotated({ model }: { readonly model: AnnotatedModel }) {
  const say = useSay();
  const { title, lines, more = 0, output } = model;
  return (
    <div className={css.annotated}>
      {lines.length > 0 && (
        <div className={`${parts.card} ${css.sheet}`}>
          {title !== undefined && <ObjectName kind={title.kind} name={title.name} />}
          <ul>
            {lines.map(({ text, sign, note, isMarked, isContext }, at) => (
              <li
                key={at}
                data-sign={sign}
                data-noted={note !== undefined}
                data-marked={isMarked || undefined}
                data-context={isContext}
              >
                <code style={{ paddingLeft: `${text.search(/\S/)}ch` }}>
                  {sign === '-' ? <del>{text.trim()}</del> : <Breakable text={text.trim()} />}
                </code>
                {note !== undefined && (
                  <span>
                    <Definition text={say(note)} />
                  </span>
                )}
              </li>
            ))}
          </ul>
          {more > 0 && <p className={parts.faint}>{say(commonTexts.moreLines({ count: more }))}</p>}
        </div>
      )}
      {output !== undefined && (
        <div className={`${parts.well} ${css.output}`} data-wraps={output.wraps}>
          <b className={parts.faint}>{output.label}</b>
          {[...output.lines, ...(output.isCut ? ['…'] : [])].map((line, at) => (
            <code key={at}>{line}</code>
          ))}
        </div>
      )}
    </div>
  );
}
