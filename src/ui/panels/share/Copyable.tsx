// Read-only text with a Copy button.
import { useId, useRef, useState } from 'react';
import { Check, Copy } from 'lucide-react';
import { useSay } from '../../i18n/say.ts';
import { Button } from '../../design/Button.tsx';
import { usePage } from '../../store/hooks/use-page.ts';
import { panelsLabels } from '../../labels/panels.ts';
import css from './share.module.css';

export function Copyable({
  name,
  about,
  text,
  id,
}: {
  readonly name: string;
  readonly about: string;
  readonly text: string;
  readonly id: string;
}) {
  const field = useRef<HTMLTextAreaElement>(null);
  const labelId = useId();

  return (
    <section className={css.part}>
      <h3 id={labelId}>{name}</h3>
      <p>{about}</p>
      <textarea
        ref={field}
        className={css.text}
        aria-labelledby={labelId}
        readOnly
        rows={2}
        value={text}
        data-share-text={id}
        onFocus={(event) => event.currentTarget.select()}
      />
      <CopyButton text={text} select={() => field.current?.select()} />
    </section>
  );
}

interface CopyButtonProps {
  readonly text: string;
  /** Selects the text for manual copying, if the clipboard is denied. */
  readonly select: () => void;
}

function CopyButton({ text, select }: CopyButtonProps) {
  const page = usePage();
  const say = useSay();
  const [state, setState] = useState<'' | 'copied' | 'byHand'>('');
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setState('copied');
    } catch {
      select();
      setState('byHand');
    }
  };

  return (
    <div className={css.row}>
      <Button onClick={() => page.errors.catch(copy())}>
        {state === 'copied' ? (
          <Check size={14} aria-hidden="true" />
        ) : (
          <Copy size={14} aria-hidden="true" />
        )}
        {say(panelsLabels['share.copy']())}
      </Button>
      <span role="status">{state === '' ? '' : say(panelsLabels[`share.${state}`]())}</span>
    </div>
  );
}
