// A figure's stops under their steps, each with its caption and a switch that cuts it.
import { useLayoutEffect, useRef } from 'react';
import { defineTexts } from '#text/text.ts';
import { shortMachine } from '#scene/record/names.ts';
import { limits, shownSteps, type Step, type Stop } from '#scripted/script.ts';
import { say } from '../../i18n/say.ts';
import type { Projector } from '../../pictures/scripted/projector.ts';
import { useStoreState } from '../../store/base/store.ts';
import type { Figure, FigureEditor } from './figure-editor.ts';
import { useTyping } from './use-typing.ts';
import css from './post.module.css';
import { nameOfStop } from '#scripted/stops.ts';

const texts = defineTexts('stopList', {
  keep: 'Show stop {{number}}',
  caption: 'Caption of stop {{number}}',
  empty: 'No caption',
  off: 'Power off {{machine}}',
  on: 'Power on {{machine}}',
  visitors: 'Visitors',
  step: 'Step {{number}}',
});

const typingMs = 300;

function titleOf({ action, input }: Step, number: number): string {
  const command = action ?? input;
  if (command?.do === 'run') return command.line;
  if (command?.do === 'power')
    return say(texts[command.on ? 'on' : 'off']({ machine: shortMachine(command.machine) }));

  return say(command?.do === 'traffic' ? texts.visitors() : texts.step({ number }));
}

/** Before a later step, things stand as the step before it left them. */
const isListed = ({ step, key, caption, segments }: Stop): boolean =>
  (step === 1 && caption !== '') || key !== undefined || segments[0]?.key !== 'before';

interface StopListProps {
  readonly editor: FigureEditor;
  readonly figure: Figure;
  readonly projector: Projector;
  /** Called with the index of the stop that the author turns to. */
  readonly onChoose: (index: number) => void;
}

export function StopList({ editor, figure, projector, onChoose }: StopListProps) {
  const { stops } = figure.recording;
  const listed = stops.filter(isListed);
  const shown = useStoreState(projector, () => projector.stop);
  const current = stops.filter(({ isCut }) => !isCut)[shown];

  return shownSteps(figure.script).map((step, at) => {
    // A still without steps has no place for a caption.
    if (step.line === 0) return null;

    const own = listed.filter((stop) => stop.step === at + 1);
    return (
      <section key={at}>
        <h4 translate="no">{titleOf(step, at + 1)}</h4>
        {own.map((stop, place) => (
          <StopRow
            key={`${place} ${nameOfStop(stop)}`}
            stop={stop}
            number={listed.indexOf(stop) + 1}
            isCurrent={stop === current}
            // The script has no words for a story's own sentences.
            isFixed={stop.segments.length === 0 && own.length > 1}
            onChoose={() => onChoose(stops.indexOf(stop))}
            onEdit={(change) => editor.editStop(stop, change)}
          />
        ))}
      </section>
    );
  });
}

interface StopRowProps {
  readonly stop: Stop;
  readonly number: number;
  readonly isCurrent: boolean;
  readonly isFixed: boolean;
  readonly onChoose: () => void;
  readonly onEdit: (change: Partial<Stop>) => void;
}

function StopRow({ stop, number, isCurrent, isFixed, onChoose, onEdit }: StopRowProps) {
  const typing = useTyping(stop.caption, (caption) => onEdit({ caption }), typingMs);
  const field = useRef<HTMLTextAreaElement>(null);

  // Firefox and older Safari have no `field-sizing`.
  useLayoutEffect(() => {
    if (field.current === null || CSS.supports('field-sizing', 'content')) return;

    field.current.style.height = '0';
    field.current.style.height = `${field.current.scrollHeight + 2}px`;
  }, [typing.value]);

  return (
    <div
      className={css.stop}
      aria-current={isCurrent}
      data-stop={`${stop.step}/${nameOfStop(stop) ?? 'say'}`}
      data-cut={stop.isCut}
    >
      <label>
        <input
          type="checkbox"
          aria-label={say(texts.keep({ number }))}
          checked={!stop.isCut}
          onChange={({ target }) => {
            onChoose();
            onEdit({ isCut: !target.checked });
          }}
        />
      </label>
      <textarea
        ref={field}
        rows={1}
        aria-label={say(texts.caption({ number }))}
        placeholder={say(texts.empty())}
        maxLength={limits.captionLength}
        readOnly={isFixed}
        onFocus={onChoose}
        onKeyDown={(event) =>
          event.key === 'Enter' && !event.nativeEvent.isComposing && event.preventDefault()
        }
        {...typing}
      />
    </div>
  );
}
