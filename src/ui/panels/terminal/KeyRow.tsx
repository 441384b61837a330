// The keys that a touch keyboard lacks or hides.
import { useTranslation } from '../../i18n/translate.ts';
import css from './terminal.module.css';

const faces = {
  Escape: 'Esc',
  Tab: 'Tab',
  '-': '-',
  '|': '|',
  ArrowLeft: '←',
  ArrowDown: '↓',
  ArrowUp: '↑',
  ArrowRight: '→',
};
/** A key name, as in `KeyboardEvent.key`. */
export type Key = keyof typeof faces;

export function KeyRow({ press }: { readonly press: (key: Key) => void }) {
  const { t } = useTranslation('desk');
  return (
    // A tap must not steal focus, so that the keyboard stays open.
    <div
      className={css.keys}
      translate="no"
      role="group"
      aria-label={t('terminal.keys')}
      onPointerDown={(event) => event.preventDefault()}
    >
      {Object.entries(faces).map(([key, face]) => (
        <button key={key} type="button" data-key={key} onClick={() => press(key as Key)}>
          {face}
        </button>
      ))}
    </div>
  );
}
