// The author's text that the figure doesn't use, and the only way to discard it.
import { useState } from 'react';
import { defineTexts } from '#text/text.ts';
import { say } from '../../i18n/say.ts';
import type { EditorState, FigureEditor } from './figure-editor.ts';
import { figureExamples } from './figure-examples.ts';
import { useScripts } from './use-choices.ts';
import css from './post.module.css';
import share from './share.module.css';

const texts = defineTexts('keptText', {
  unused: {
    one: '{{count}} of your captions matches no stop of this figure',
    other: '{{count}} of your captions match no stop of this figure',
  },
  remove: 'Delete',
  reset: 'Reset the example',
  discard: 'Delete this script',
  undo: 'Undo the deletion',
});

interface Props extends EditorState {
  readonly editor: FigureEditor;
}

export function KeptText({ editor, source, unusedCaptions, work }: Props) {
  const isEdited = source in useScripts();
  const [undo, setUndo] = useState<{ readonly run: () => void }>();
  const link = { type: 'button', className: share.link, disabled: work === 'replacing' } as const;

  return (
    <>
      {unusedCaptions.length > 0 && (
        <details className={css.unused} open data-unused-captions>
          <summary>{say(texts.unused({ count: unusedCaptions.length }))}</summary>
          {unusedCaptions.map(({ id, caption }) => (
            <p key={id}>
              <span>{caption}</span>
              <button {...link} onClick={() => setUndo({ run: editor.discardCaption(id) })}>
                {say(texts.remove())}
              </button>
            </p>
          ))}
        </details>
      )}
      {(isEdited || undo) && (
        <div className={css.options}>
          {isEdited && (
            <button
              {...link}
              onClick={() => setUndo({ run: editor.discardScript() })}
              data-discard-script
            >
              {say(source in figureExamples ? texts.reset() : texts.discard())}
            </button>
          )}
          {undo && (
            <button
              {...link}
              onClick={() => {
                undo.run();
                setUndo(undefined);
              }}
              data-undo-discard
            >
              {say(texts.undo())}
            </button>
          )}
        </div>
      )}
    </>
  );
}
