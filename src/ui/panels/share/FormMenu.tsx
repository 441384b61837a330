// The forms in which a figure goes into a post.
import { defineTexts } from '#text/text.ts';
import { say } from '../../i18n/say.ts';
import { figureForms } from '../../storage/share.ts';

const texts = defineTexts('postForm', {
  label: 'Format',
  others: 'GIF, SVG, PNG…',
  snippet: 'Snippet',
  html: 'HTML file',
  gif: 'GIF',
  animated: 'Animated SVG',
  png: 'Still PNG',
  svg: 'Still SVG',
});

export type Form = (typeof figureForms)[number];

interface FormMenuProps {
  /** Until the author chooses one, the menu says what else there is besides the snippet. */
  readonly form: Form | undefined;
  readonly onChange: (form: Form) => void;
}

export function FormMenu({ form, onChange }: FormMenuProps) {
  return (
    <select
      aria-label={say(texts.label())}
      value={form ?? ''}
      onChange={({ target }) => onChange(target.value as Form)}
      data-figure-form
    >
      {form === undefined && (
        <option value="" hidden>
          {say(texts.others())}
        </option>
      )}
      {figureForms.map((name) => (
        <option key={name} value={name}>
          {say(texts[name]())}
        </option>
      ))}
    </select>
  );
}
