// The keys that a touch keyboard lacks or hides.
import { useSay } from '../../i18n/say.ts';
import { deskLabels } from '../../labels/desk.ts';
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
  const say = useSay();
  return (
    // A tap must not steal focus, so that the keyboard stays open.
    <div
      className={css.keys}
      translate="no"
      role="group"
      aria-label={say(deskLabels['terminal.keys']())}
      onPointerDown={(event) => event.preventDefault()}
      data-repeats
    >
      {Object.entries(faces).map(([key, face]) => (
        <button key={key} type="button" data-key={key} onClick={() => press(key as Key)}>
          {face}
        </button>
      ))}
    </div>
  );
}
