// Switches a story between the map and the step's close-up, where there is room for only one.
import { defineTexts } from '#text/text.ts';
import { useSay } from '../../i18n/say.ts';
import type { StoryPicture } from '../../store/mirror/story-store.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import css from './story-panel.module.css';

const texts = defineTexts('story.picture', {
  label: 'Picture',
  map: 'Map',
  'close-up': 'Close-up',
});

const pictures: readonly StoryPicture[] = ['map', 'close-up'];

export function PictureChoice({ shown }: { readonly shown: StoryPicture }) {
  const page = usePage();
  const say = useSay();
  return (
    <div className={css.choice} role="group" aria-label={say(texts.label())}>
      {pictures.map((picture) => (
        <button
          key={picture}
          type="button"
          aria-pressed={picture === shown}
          onClick={() => page.story.choosePicture(picture)}
          data-story-picture={picture}
        >
          {say(texts[picture]())}
        </button>
      ))}
    </div>
  );
}
