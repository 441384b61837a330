// Back, Play and Next, for a hosted figure and for Share's preview.
import type { ReactNode } from 'react';
import { ChevronLeft, ChevronRight, Pause, Play } from 'lucide-react';
import { IconButton } from '../../design/Button.tsx';
import { prefersReducedMotion } from '../../design/media.ts';
import { say } from '../../i18n/say.ts';
import { useStoreState } from '../../store/base/store.ts';
import { playerTexts as texts } from './player-texts.ts';
import type { Projector } from './projector.ts';
import css from './scripted.module.css';

interface StopControlsProps {
  readonly projector: Projector;
  /** Only chooses a stop, and doesn't play. */
  readonly isStill?: boolean;
  /** Further buttons. */
  readonly children?: ReactNode;
}

export function StopControls({ projector, isStill = false, children }: StopControlsProps) {
  const isPlaying = useStoreState(projector, (state) => state.isPlaying);
  const stop = useStoreState(projector, () => projector.stop);
  const all = projector.stops.length;
  const numberAt = (index: number) => projector.stops[index]?.number ?? 0;
  const place = texts.place({ step: numberAt(stop), all: numberAt(all - 1) });
  const move = (by: number) => projector.goToStop(stop + by, isStill || prefersReducedMotion());
  const Icon = isPlaying ? Pause : Play;

  return (
    <div className={css.player} data-repeats>
      {all > 1 && <span data-place>{say(place)}</span>}
      {all > 1 && (
        <IconButton label={say(texts.back())} aria-disabled={stop === 0} onClick={() => move(-1)}>
          <ChevronLeft size={18} />
        </IconButton>
      )}
      {!isStill && (
        <IconButton
          label={say(isPlaying ? texts.pause() : texts.play())}
          onClick={() => (isPlaying ? projector.pause() : projector.play())}
        >
          <Icon size={16} fill="currentColor" />
        </IconButton>
      )}
      {all > 1 && (
        <IconButton
          label={say(texts.next())}
          aria-disabled={stop === all - 1}
          onClick={() => move(1)}
          data-next
        >
          <ChevronRight size={18} />
        </IconButton>
      )}
      {children}
    </div>
  );
}
