// Chooses a figure's picture by looking: Machines and Apps are small previews of its last frame.
import { useEffect, useMemo, useRef, useState } from 'react';
import { ChartGantt } from 'lucide-react';
import { defineTexts } from '#text/text.ts';
import { previewOf } from '#scripted/preview.ts';
import type { Footage, Script } from '#scripted/script.ts';
import { say } from '../../i18n/say.ts';
import { Projector } from '../../pictures/scripted/projector.ts';
import { ScriptedFigure } from '../../pictures/scripted/ScriptedFigure.tsx';
import css from './picture-choice.module.css';

const texts = defineTexts('figureDrawing', {
  picture: 'Picture',
  machines: 'Machines',
  apps: 'Apps',
  timeline: 'Timeline',
});

type View = Script['view'];

/** In CSS pixels: the width at which a preview is laid out, and the room that it's scaled into. */
const drawnWidth = 480;
const room = { width: 116, height: 64 };

const previewDelayMs = 150;

interface ChoiceProps {
  readonly view: View;
  readonly footage: Footage | undefined;
  /** The `show` attribute that a picture has, or would get. */
  readonly showOf: (view: View) => string | undefined;
  readonly onChange: (view: View) => void;
}

export function PictureChoice({ view, footage, showOf, onChange }: ChoiceProps) {
  // The figure itself is painted first.
  const [shown, setShown] = useState<Footage>();
  useEffect(() => {
    const timer = setTimeout(() => setShown(footage), previewDelayMs);
    return () => clearTimeout(timer);
  }, [footage]);

  return (
    <div role="radiogroup" aria-label={say(texts.picture())} className={css.choice}>
      {(['machines', 'apps', 'timeline'] as const).map((name) => (
        <label key={name} data-figure-view={name}>
          <input
            type="radio"
            name="figure-view"
            className="visually-hidden"
            checked={name === view}
            onChange={() => onChange(name)}
          />
          {name === 'timeline' ? (
            <ChartGantt size={28} strokeWidth={1.5} aria-hidden="true" />
          ) : (
            <div className={css.room} style={room} aria-hidden="true" inert>
              {shown && <Thumbnail footage={shown} view={name} show={showOf(name) ?? ''} />}
            </div>
          )}
          {say(texts[name]())}
        </label>
      ))}
    </div>
  );
}

interface ThumbnailProps {
  readonly footage: Footage;
  readonly view: 'machines' | 'apps';
  readonly show: string;
}

function Thumbnail({ footage, view, show }: ThumbnailProps) {
  const projector = useMemo(
    () => new Projector(previewOf(footage, view, show.match(/[^\s,]+/g) ?? [])),
    [footage, view, show],
  );

  // The map keeps state that belongs to its projector's page, so each projector gets a new one.
  const [mounted, setMounted] = useState({ projector, key: 0 });
  if (mounted.projector !== projector) setMounted({ projector, key: mounted.key + 1 });

  const box = useRef<HTMLDivElement>(null);
  const [height, setHeight] = useState(0);
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => setHeight(entry?.contentRect.height ?? 0));
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);

  const scale = Math.min(room.width / drawnWidth, room.height / height);
  return (
    <div ref={box} style={{ transform: `translate(-50%, -50%) scale(${scale})` }}>
      <ScriptedFigure
        key={mounted.key}
        projector={projector}
        width={drawnWidth}
        heading={undefined}
        hasCaption={false}
        hasCommands={false}
      />
    </div>
  );
}
