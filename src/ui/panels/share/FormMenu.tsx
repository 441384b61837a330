// The forms in which something goes into a post, grouped by what the author's site allows.
import { useEffect, useRef } from 'react';
import { defineTexts } from '#actions/text.ts';
import { say } from '../../i18n/say.ts';

const texts = defineTexts('postForm', {
  label: { en: 'Form', ko: '형식' },
  others: { en: 'GIF, SVG, live cluster…', ko: 'GIF, SVG, 라이브 클러스터…' },
  anywhere: { en: 'Figure, with nothing to host', ko: '호스팅이 필요 없는 다이어그램' },
  snippet: { en: 'Snippet', ko: '스니펫' },
  html: { en: 'HTML file', ko: 'HTML 파일' },
  gif: { en: 'GIF', ko: 'GIF' },
  animated: { en: 'Animated SVG', ko: '움직이는 SVG' },
  png: { en: 'PNG of this stop', ko: '이 장면의 PNG' },
  svg: { en: 'SVG of this stop', ko: '이 장면의 SVG' },
  withHost: { en: 'If you host Terrarium', ko: 'Terrarium을 호스팅한다면' },
  hosted: { en: 'Hosted figure', ko: '호스팅 다이어그램' },
  mdx: { en: 'Hosted figure for MDX', ko: 'MDX용 호스팅 다이어그램' },
  iframe: { en: 'Live cluster (iframe)', ko: '라이브 클러스터(iframe)' },
  element: { en: 'Live cluster (element)', ko: '라이브 클러스터(엘리먼트)' },
  'close-up': { en: 'Close-up', ko: '클로즈업' },
});

const liveForms = ['iframe', 'element', 'close-up'] as const;
const groups = [
  ['anywhere', ['snippet', 'html', 'gif', 'animated', 'png', 'svg']],
  ['withHost', ['hosted', 'mdx', ...liveForms]],
] as const;

export type Form = (typeof groups)[number][1][number];
export type LiveFormName = (typeof liveForms)[number];

export const isLiveForm = (form: Form): form is LiveFormName =>
  liveForms.some((each) => each === form);

interface FormMenuProps {
  /** Until the author chooses one, the menu says what else there is besides the snippet. */
  readonly form: Form | undefined;
  readonly hasCloseUp: boolean;
  readonly onChange: (form: Form) => void;
}

export function FormMenu({ form, hasCloseUp, onChange }: FormMenuProps) {
  // A live form has a footer of its own, so choosing one replaces this menu.
  const select = useRef<HTMLSelectElement>(null);
  useEffect(() => {
    if (form !== undefined) select.current?.focus();
  }, [form]);

  return (
    <select
      ref={select}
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
      {groups.map(([group, forms]) => (
        <optgroup key={group} label={say(texts[group]())}>
          {forms.map(
            (name) =>
              (hasCloseUp || name !== 'close-up') && (
                <option key={name} value={name}>
                  {say(texts[name]())}
                </option>
              ),
          )}
        </optgroup>
      ))}
    </select>
  );
}
