// What a figure's attributes say about everything around its picture.
import type { FoundScene } from '#scripted/markup.ts';
import { parseEmbed, type EmbedOptions } from '../../store/address/embed-options.ts';
import type { Page } from '../../store/page.ts';

export type Presentation = ReturnType<typeof presentationOf>;

export function presentationOf(page: Page, scene: FoundScene | undefined) {
  const { attributes = {}, steps = '' } = scene ?? {};
  const { heading, controls, hasCommands } = parseEmbed(
    `embed&${new URLSearchParams(attributes)}`,
  ) as EmbedOptions;
  const theme = (['light', 'dark'] as const).find((each) => each === attributes['theme']);

  return {
    heading,
    hasCaption: controls.includes('subtitle') || controls.includes('caption'),
    hasCommands,
    hasButtons: controls.includes('subtitle') && steps !== '',
    playsByItself: 'autoplay' in attributes,
    /** A snippet then has both themes. The preview and the images have `theme`. */
    isAuto: attributes['theme'] === 'auto',
    theme: theme ?? page.settings.state.theme,
  };
}
