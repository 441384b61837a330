// Renders sentences as the page does, in both languages.
import '#test/testing/load-catalogs.ts';
import { formatText } from '#actions/formats.ts';
import type { Sentence } from '../../history/sentences.ts';

/** Returns `!key` if there is no text. */
export function say(language: 'en' | 'ko', { key, params, text }: Sentence): string {
  return text === undefined
    ? `!${key}`
    : formatText(text, { runtime: 'containerd', ...params }, language);
}
