// Saves the shared moment as a PNG or SVG, or its whole story as an animated SVG or GIF.
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { Button } from '../../design/Button.tsx';
import { Choice, Fields } from '../../design/Field.tsx';
import { useStarted } from '../use-embed-started.ts';
import type { Theme } from '../../store/settings.ts';
import { download } from '../download.ts';
import { encodePicture, type Format } from './picture/encode.ts';
import type { Film } from './picture/film.ts';
import { lackOf, recordMoment, recordStory } from './picture/record.ts';
import { Preview } from './Preview.tsx';
import { usePage } from '../../store/use-page.ts';
import css from './share.module.css';

interface PictureProps {
  readonly packed: string;
  /** The step of the open story; undefined if none is open. */
  readonly step: number | undefined;
}

export function PictureTab(props: PictureProps) {
  const page = usePage();
  const { t } = useTranslation('panels');
  const [theme, setTheme] = useState(page.settings.state.theme);
  const [width, setWidth] = useState(700);
  return (
    <>
      <Fields>
        <Choice<Theme>
          label={t('share.theme')}
          value={theme}
          options={[
            ['light', t('share.light')],
            ['dark', t('share.dark')],
          ]}
          onChange={setTheme}
        />
        <Choice<number>
          label={t('share.width')}
          value={width}
          options={[700, 1200].map((px) => [px, `${px} px`])}
          onChange={setWidth}
        />
      </Fields>
      <Recorder key={`${theme} ${width}`} {...props} theme={theme} width={width} />
    </>
  );
}

const formats: readonly Format[] = ['png', 'svg', 'animated', 'gif'];
const moves = (format: Format): boolean => format === 'animated' || format === 'gif';

function Recorder({
  packed,
  step,
  theme,
  width,
}: PictureProps & { readonly theme: Theme; readonly width: number }) {
  const page = usePage();
  const { t } = useTranslation('panels');
  const frame = useRef<HTMLIFrameElement>(null);
  const story = useRef<Film>(undefined);
  const isStarted = useStarted(frame);
  const [growth, setGrowth] = useState({ width: 0, height: 0 });
  const [status, setStatus] = useState({ isBusy: false, text: '' });

  const save = async (format: Format): Promise<void> => {
    if (frame.current === null) return;
    const report = (text: string) => setStatus({ isBusy: true, text });
    const onStep = (at: number) => report(t('share.recording', { step: at }));
    try {
      report(t('share.encoding'));
      // More width may change the layout, so the height is asked for after it.
      for (const side of ['width', 'height'] as const) {
        const lack = await lackOf(frame.current, side);
        flushSync(() => setGrowth((before) => ({ ...before, [side]: before[side] + lack })));
      }
      const film = moves(format)
        ? (story.current ??= await recordStory(frame.current, step ?? 1, onStep))
        : await recordMoment(frame.current);
      report(t('share.encoding'));
      const file = await encodePicture(film, format, packed);
      download(file);
      setStatus({
        isBusy: false,
        text: t('share.saved', { name: file.name, size: Math.ceil(file.size / 1000) }),
      });
    } catch (error) {
      setStatus({ isBusy: false, text: t('share.failed', { why: (error as Error).message }) });
    }
  };

  const height = step === undefined && width === 700 ? 560 : 700;
  return (
    <>
      <Preview
        frame={frame}
        src={`${page.address.pageUrl}?embed=v1&start=now&controls=caption&theme=${theme}#run=${packed}`}
        width={width + growth.width}
        height={height + growth.height}
      />
      <div className={css.row}>
        {formats.map((format) => (
          <Button
            key={format}
            disabled={!isStarted || status.isBusy || (moves(format) && step === undefined)}
            onClick={() => page.errors.catch(save(format))}
            data-save={format}
          >
            {t(`share.format.${format}`)}
          </Button>
        ))}
        <span role="status">{status.text}</span>
      </div>
      <p>
        {t('share.pictureAbout')} {step === undefined && t('share.needsStory')}
      </p>
    </>
  );
}
