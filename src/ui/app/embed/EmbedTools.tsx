// A live cluster's terminal and editor: side by side, or one at a time in a narrow frame.
import { useState } from 'react';
import { defineTexts } from '#text/text.ts';
import { Button } from '../../design/Button.tsx';
import { useSay } from '../../i18n/say.ts';
import { FileBar } from '../../panels/editor/FileControls.tsx';
import { TabBody } from '../frame/TabBody.tsx';
import css from './embed.module.css';

const texts = defineTexts('embedTool', {
  terminal: 'Terminal',
  yaml: 'Files',
});

interface ToolsProps {
  readonly names: readonly (keyof typeof texts)[];
  /** A short terminal has no room for the row of buttons that opens more of them. */
  readonly isShort: boolean;
}

export function EmbedTools({ names, isShort }: ToolsProps) {
  const say = useSay();
  const [front, setFront] = useState(names[0]);
  if (names.length === 0) return null;

  return (
    <>
      {names.length > 1 && (
        <div className={css.toolChoice}>
          {names.map((name) => (
            <Button key={name} aria-pressed={name === front} onClick={() => setFront(name)}>
              {say(texts[name]())}
            </Button>
          ))}
        </div>
      )}
      <div className={css.tools}>
        {names.map((name) => (
          <section key={name} data-front={name === front}>
            {name === 'yaml' && <FileBar />}
            <TabBody
              tab={name === 'yaml' ? 'files' : name}
              isInPane={isShort && name === 'terminal'}
            />
          </section>
        ))}
      </div>
    </>
  );
}
