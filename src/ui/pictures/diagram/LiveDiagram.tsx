// A component's picture from Details, on its own and under its name. A lesson's step can show it.
import { findSentence, verbatim } from '#text/text.ts';
import { useAnswer } from '../../store/hooks/use-answer.ts';
import { useScene } from '../../store/hooks/use-page.ts';
import { shortMachine } from '#scene/record/names.ts';
import { useSay } from '../../i18n/say.ts';
import { DiagramView } from './DiagramView.tsx';
import { uiLabels } from '../../labels/ui.ts';
import { parseElementId } from '../../store/workspace/element-id.ts';
import parts from '../closeups/parts.module.css';
import css from './diagram.module.css';

/** `of` is the id of a process or a machine. */
export default function LiveDiagram({ of }: { readonly of: string }) {
  const say = useSay();
  const diagram = useAnswer({ query: 'overview', of })?.diagram;
  const process = useScene((scene) => scene.processes.get(of));
  const machine = shortMachine(parseElementId(of).machine);
  const name =
    process && say(findSentence(uiLabels, `process.${process.program}`) ?? verbatim(process.name));

  return (
    <div className={css.alone}>
      <p>
        <b className={parts.title}>{name ?? machine}</b>{' '}
        {process && <span className={parts.faint}>{machine}</span>}{' '}
        {process?.state === 'frozen' && (
          <b className={parts.bad}>{say(uiLabels['state.frozen']())}</b>
        )}
      </p>
      {diagram && <DiagramView {...diagram} />}
    </div>
  );
}
