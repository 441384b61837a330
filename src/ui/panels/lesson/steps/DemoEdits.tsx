// The edits that "Show me" made in this step, each as a diff.
import { defineText } from '#text/text.ts';
import { diffOf } from '#lesson/demo.ts';
import { Marked } from '../../../design/Marked.tsx';
import { useSay } from '../../../i18n/say.ts';
import { useLesson } from '../../../store/hooks/use-page.ts';
import css from '../pictures.module.css';

const edited = defineText('demo.edited', 'Changes to `{{name}}`');

export function DemoEdits() {
  const say = useSay();
  const edits = useLesson((state) => state.demoEdits);
  return edits.map((edit) => (
    <figure key={edit.name} className={css.edit} data-demo-edit={edit.name}>
      <figcaption>
        <Marked text={say(edited({ name: edit.name }))} />
      </figcaption>
      <pre tabIndex={0}>
        {diffOf(edit.before, edit.after).map((line, at) => (
          <span key={at} data-sign={line[0]}>
            {line}
          </span>
        ))}
      </pre>
    </figure>
  ));
}
