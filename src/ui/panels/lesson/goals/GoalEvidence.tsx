// Shows the output of a goal's check script.
import type { Verdict } from '#lesson/trial.ts';
import { describeTry, splitOutput } from '#lesson/trial-feedback.ts';
import type { StepProse } from '#lesson/lesson.ts';
import type { CheckBody } from '#scene/judge/goals/goal.ts';
import { Marked } from '../../../design/Marked.tsx';
import { useSay } from '../../../i18n/say.ts';
import { Inlines } from '../prose/Prose.tsx';
import { practiceLabels } from '../../learn/labels.ts';
import css from '../task.module.css';

interface GoalEvidenceProps {
  readonly body: CheckBody | undefined;
  readonly found: Verdict[string] | undefined;
  readonly texts: StepProse['texts'];
}

export function GoalEvidence({ body, found, texts }: GoalEvidenceProps) {
  const say = useSay();
  const now = found?.now;
  if (now === undefined) return null;

  const { told, printed } = splitOutput(body, now.kind === 'output' ? now.value : '');
  // A passing check's output may include an error or an unfamiliar value, which would look like a mistake.
  if (found?.met === true && now.kind === 'output') return null;

  const describe = (): string => {
    switch (now.kind) {
      case 'output':
        return body?.word === 'try' ? describeTry(body, now).map(say).join(' ') : '';
      case 'lost':
        return now.wasStopped
          ? say(practiceLabels['saw.stopped']())
          : say(practiceLabels['saw.lost']({ lost: now.value, all: now.of }));
      case 'changed':
        if (now.field === '') return say(practiceLabels['saw.gone']({ name: now.value }));
        return say(
          practiceLabels[now.field === 'metadata.uid' ? 'saw.replaced' : 'saw.changed']({
            name: now.value,
            field: now.field,
          }),
        );
      default:
        return now.value === ''
          ? say(practiceLabels['saw.there']())
          : say(practiceLabels['saw.value']({ value: now.value }));
    }
  };

  return (
    <small className={css.saw} data-saw>
      {told.map((id) => (
        <span key={id} data-told={id}>
          <Inlines inlines={texts[id]} />{' '}
        </span>
      ))}
      <Marked text={describe()} /> {printed !== '' && <samp>{printed}</samp>}
    </small>
  );
}
