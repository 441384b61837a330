// What a figure's attributes say about everything around its picture.
import type { FoundScene } from '#scripted/markup.ts';
import { parseEmbed, type EmbedOptions } from '../../store/embed/embed-options.ts';
import type { Page } from '../../store/page.ts';

export type Presentation = ReturnType<typeof presentationOf>;

export function presentationOf(page: Page, scene: FoundScene | undefined) {
  const { attributes = {}, steps = '' } = scene ?? {};
  const { heading, controls } = parseEmbed(
    `embed&${new URLSearchParams(attributes)}`,
  ) as EmbedOptions;
  const theme = (['light', 'dark'] as const).find((each) => each === attributes['theme']);

  return {
    heading,
    hasCaption: controls.includes('subtitle') || controls.includes('caption'),
    hasButtons: controls.includes('subtitle') && steps !== '',
    playsByItself: 'autoplay' in attributes,
    theme: theme ?? page.settings.state.theme,
  };
}
