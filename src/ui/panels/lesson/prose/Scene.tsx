// A small live cluster in a lesson's text. It shows a poster until it's clicked, and then embeds
// the page with its own worker.
import { useState } from 'react';
import { Play, X } from 'lucide-react';
import { disasters } from '#scene/tell/story/disasters.ts';
import { useSay } from '../../../i18n/say.ts';
import { useSettings, usePage } from '../../../store/hooks/use-page.ts';
import { lessonLabels } from '../labels.ts';
import css from '../pictures.module.css';

export function Scene({ story, caption }: { readonly story: string; readonly caption: string }) {
  const page = usePage();
  const say = useSay();
  const lang = useSettings((settings) => settings.language);
  const theme = useSettings((settings) => settings.theme);
  const [isOpen, setOpen] = useState(false);
  const query = new URLSearchParams({ embed: 'v1', start: 'now', story, lang, theme });
  const masters =
    disasters.find(({ id }) => id === story)?.run.preset === 'ha' ? [1, 25, 49] : [25];

  return (
    <figure
      className={css.scene}
      ref={isOpen ? scrollToTop : null}
      data-scene={isOpen ? 'live' : 'poster'}
    >
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {!isOpen && (
          <svg className={css.poster} viewBox="0 0 70 48" aria-hidden="true">
            {masters.map((x) => (
              <path key={x} d={`M${x} 1h20v15h-20zm10 15v7`} />
            ))}
            {[1, 25, 49].map((x) => (
              <path key={x} d={`M${x} 30h20v17h-20zm4 6h4v5h-4zm8 0h4v5h-4zM${x + 10} 30v-7H35`} />
            ))}
          </svg>
        )}
        <span>
          {say(lessonLabels[isOpen ? 'scene.close' : 'scene.open']())}
          {!isOpen && <small>{caption}</small>}
        </span>
        {isOpen ? (
          <X size={16} aria-hidden="true" />
        ) : (
          <Play size={16} fill="currentColor" aria-hidden="true" />
        )}
      </button>
      {isOpen && <iframe title={caption} src={`${page.address.pageUrl}?${query}`} />}
    </figure>
  );
}

function scrollToTop(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'start' });
}
