// Sentences that the session sends as a key and parameters: hops, moments, steps of stories.
import i18next from 'i18next';
import { useTranslation } from 'react-i18next';
import type { Sentence } from '#actions/text.ts';
import { formatText } from './formats.ts';

type Lookup = (key: string, options: Record<string, unknown>) => string;

export function say(sentence: Sentence): string {
  if (sentence.text !== undefined) {
    const params = { ...i18next.options.interpolation?.defaultVariables, ...sentence.params };
    return formatText(sentence.text, params, i18next.language);
  }
  const t = i18next.t.bind(i18next) as unknown as Lookup;
  // Keys have dots of their own (`apiserver.stored`).
  const text = t(sentence.key, {
    ...sentence.params,
    ns: 'story',
    keySeparator: false,
    defaultValue: '',
  });
  if (text !== '') return text;
  const params = Object.values(sentence.params).join(' ');
  return params === '' ? sentence.key : `${sentence.key}: ${params}`;
}

/** `say` in the present language; renders again when it changes. */
export function useSay(): (sentence: Sentence) => string {
  useTranslation();
  return say;
}
