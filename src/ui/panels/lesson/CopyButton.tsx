// A button that copies text and then displays it, for browsers that deny clipboard access.
import { useState, type ReactNode } from 'react';
import { useSay } from '../../i18n/say.ts';
import { Button } from '../../design/Button.tsx';
import { usePage } from '../../store/hooks/use-page.ts';
import { lessonLabels } from './labels.ts';
import css from './shelf.module.css';

interface Props {
  readonly label: string;
  /** If it returns undefined, nothing is copied. */
  readonly makeText: () => string | Promise<string | undefined>;
  /** Styles it to match plain text buttons. */
  readonly isQuiet?: boolean;
  /** Shown below the copied text. */
  readonly children?: ReactNode;
}

export function CopyButton({ label, makeText, isQuiet = false, children }: Props) {
  const page = usePage();
  const say = useSay();
  const [made, setMade] = useState<{
    readonly text: string;
    readonly state: 'copied' | 'copyByHand';
  }>();

  const copy = async (): Promise<void> => {
    const text = await makeText();
    if (text === undefined) return;
    try {
      await navigator.clipboard.writeText(text);
      setMade({ text, state: 'copied' });
    } catch {
      setMade({ text, state: 'copyByHand' });
    }
  };

  const Press = isQuiet ? 'button' : Button;
  return (
    <div className={css.copy}>
      <Press type="button" onClick={() => page.errors.catch(copy())}>
        {label}
      </Press>
      {made !== undefined && (
        <>
          <textarea
            readOnly
            rows={3}
            aria-label={label}
            value={made.text}
            onFocus={(event) => event.currentTarget.select()}
          />
          <small role="status">{say(lessonLabels[made.state]())}</small>
          {children}
        </>
      )}
    </div>
  );
}
