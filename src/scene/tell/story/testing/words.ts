// Renders sentences as the page does, in both languages.
import '#test/testing/load-catalogs.ts';
import { formatText } from '#text/formats.ts';
import type { Sentence } from '../../../record/sentences.ts';

/** Returns `!key` if there is no text. */
export function say(language: 'en' | 'ko', { key, params, text }: Sentence): string {
  return text === undefined
    ? `!${key}`
    : formatText(text, { runtime: 'containerd', ...params }, language);
}
