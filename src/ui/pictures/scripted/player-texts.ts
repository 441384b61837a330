// The labels of a scripted scene's controls, in an embed and in an exported file.
import { defineTexts } from '#text/text.ts';

export const playerTexts = defineTexts('scripted', {
  back: 'Previous step',
  next: 'Next step',
  play: 'Play',
  pause: 'Pause',
  place: '{{step}} of {{all}}',
});
