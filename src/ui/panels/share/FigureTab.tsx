// Share → Figure: a scene's script beside the figure that it makes, and the figure's files.
import { Fragment, useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import type { Run } from '#actions/run.ts';
import { defineTexts } from '#actions/text.ts';
import { exampleIn, markupOf, outlineRun, writeDraft } from '#scripted/from-run.ts';
import { findScenes, forMarkdown, forMdx, type FoundScene } from '#scripted/markup.ts';
import { parseScript } from '#scripted/parse-script.ts';
import { frameMs } from '#scripted/script.ts';
import { describeMistake, mistakes, ScriptError } from '#scripted/texts.ts';
import { Button } from '../../design/Button.tsx';
import { download } from '../../design/download.ts';
import { say } from '../../i18n/say.ts';
import { useTranslation } from '../../i18n/translate.ts';
import { encodePicture, type Format } from '../../pictures/image/encode.ts';
import { filmFigure, filmStep } from '../../pictures/scripted/film-figure.ts';
import type { Projector } from '../../pictures/scripted/projector.ts';
import { recordInWorker } from '../../pictures/scripted/record-in-worker.ts';
import { ScriptedFigure } from '../../pictures/scripted/ScriptedFigure.tsx';
import { useProjector } from '../../pictures/scripted/use-projector.ts';
import { parseEmbed, type EmbedOptions } from '../../store/embed/embed-options.ts';
import { isShop, shop } from '../../store/start/first-visit.ts';
import type { Page } from '../../store/page.ts';
import { useStoreState } from '../../store/store.ts';
import { usePage } from '../../store/use-page.ts';
import { CopyButton } from './Copyable.tsx';
import { figureExamples } from './figure-examples.ts';
import { figureWidths, Ruler, withReservedHeight, type Heights } from './Ruler.tsx';
import { ScenePreview } from './ScenePreview.tsx';
import css from './share.module.css';

const texts = defineTexts('figureTab', {
  script: { en: 'Script', ko: '스크립트' },
  examples: { en: 'Start from', ko: '시작점' },
  own: { en: 'What you just did', ko: '방금 한 작업' },
  leftOut: {
    en: 'Left out, because a script has no action for it: {{inputs}}.',
    ko: '스크립트로 표현할 수 없어서 뺀 입력: {{inputs}}',
  },
  recording: { en: 'Running the script…', ko: '스크립트를 실행하는 중…' },
  length: { en: 'It plays for {{seconds}} seconds.', ko: '{{seconds}}초 동안 재생돼요.' },
  replay: { en: 'Play again', ko: '다시 재생' },
  step: { en: 'Step {{step}}', ko: '{{step}}단계' },
  size: { en: 'Size', ko: '크기' },
  wide: { en: 'Wide', ko: '넓게' },
  narrow: { en: 'Narrow, for phones', ko: '좁게(휴대폰용)' },
  download: { en: 'Download', ko: '다운로드' },
  cancel: { en: 'Cancel', ko: '취소' },
  copyMdx: { en: 'Copy for MDX', ko: 'MDX용 복사' },
  copy: { en: 'Copy embed code', ko: '임베드 코드 복사' },
  about: {
    en: 'PNG and SVG save the step that is shown. Each file contains the commands and YAML of the script.',
    ko: 'PNG와 SVG는 지금 보이는 단계를 저장해요. 파일에는 스크립트의 명령과 YAML이 들어 있어요.',
  },
});

/** The script runs again once the typing has paused for this long. */
const typingMs = 700;
const formats: readonly Format[] = ['gif', 'animated', 'png', 'svg'];

async function loadExample(page: Page, name: string): Promise<string> {
  const response = await fetch(new URL(`figures/${name}.html`, page.address.pageUrl));
  if (!response.ok) throw new Error(`${response.url}: HTTP ${response.status}`);
  return exampleIn(page.settings.state.language, await response.text());
}

/** The user's inputs as a scene, with the captions that a rehearsal finds for them. */
async function draftScene(page: Page, run: Run, momentMs: number, signal: AbortSignal) {
  const { language } = page.settings.state;
  const outcomes = (await page.session.query({ query: 'input-outcomes' })) ?? [];
  const outline = outlineRun(run, momentMs, isShop(run) ? shop.run.inputs.length : 0, outcomes);
  const view = page.apps.state.picture === 'timeline' ? 'timeline' : undefined;
  const plain = { markup: markupOf(outline, { view }), leftOut: outline.leftOut };
  const [scene] = findScenes(plain.markup ?? '');
  if (scene === undefined || signal.aborted) return plain;

  try {
    const { moments } = await recordInWorker(parseScript(scene, language), signal, () => undefined);
    return { ...plain, markup: writeDraft(outline, moments, language, view) };
  } catch (error) {
    // The preview runs into the same mistake, and shows it with its line.
    if (error instanceof ScriptError) return plain;
    throw error;
  }
}

/** The scene in the text, or why the preview can't play it. */
function readScene(markup: string | undefined) {
  if (markup === undefined) return {};

  const [scene] = findScenes(markup);
  if (scene !== undefined && !('src' in scene.attributes)) return { scene };
  return { obstacle: { line: 0, sentence: scene ? mistakes.noSource() : mistakes.noScene() } };
}

function useSettled(text: string | undefined): string | undefined {
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), typingMs);
    return () => clearTimeout(timer);
  }, [text]);

  return settled;
}

interface FigureTabProps {
  readonly run: Run;
  readonly momentMs: number;
  /** The tag that loads `embed.js`. */
  readonly script: string;
  readonly warning: ReactNode;
}

export function FigureTab({ run, momentMs, script, warning }: FigureTabProps) {
  const page = usePage();
  const [origin, setOrigin] = useState('');
  const [markup, setMarkup] = useState<string>();
  const [leftOut, setLeftOut] = useState<readonly string[]>([]);
  const field = useRef<HTMLTextAreaElement>(null);
  const [figure, setFigure] = useState<HTMLElement>();
  const [width, setWidth] = useState(figureWidths.wide);
  const [heights, setHeights] = useState<Heights>();

  useEffect(() => {
    const abort = new AbortController();
    const load = async () => {
      const draft = origin === '' ? await draftScene(page, run, momentMs, abort.signal) : undefined;
      const text = draft ? draft.markup : await loadExample(page, origin);
      if (abort.signal.aborted) return;

      if (draft) setLeftOut(draft.leftOut);
      if (text === undefined) setOrigin('election');
      else setMarkup(text);
    };

    page.errors.catch(load());
    return () => abort.abort();
  }, [page, origin, run, momentMs]);

  const settled = useSettled(markup);
  const { scene, obstacle } = useMemo(() => readScene(settled), [settled]);
  const { projector, isComplete, mistake } = useProjector(scene);
  const problem = obstacle ?? mistake ?? projector?.recording.warnings[0];
  const ready = isComplete && markup === settled ? projector : undefined;
  const seconds = Math.round(((ready?.recording.frames.length ?? 0) * frameMs) / 1000);

  return (
    <div className={css.figureTab}>
      <section>
        <label className={css.row}>
          {say(texts.examples())}
          <select
            value={origin}
            onChange={({ target }) => setOrigin(target.value)}
            data-figure-example
          >
            <option value="">{say(texts.own())}</option>
            {Object.entries(figureExamples).map(([name, title]) => (
              <option key={name} value={name}>
                {say(title())}
              </option>
            ))}
          </select>
        </label>
        <textarea
          ref={field}
          className={css.text}
          aria-label={say(texts.script())}
          spellCheck={false}
          value={markup ?? ''}
          onChange={({ target }) => setMarkup(target.value)}
          data-figure-script
        />
        {leftOut.length > 0 && <p>{say(texts.leftOut({ inputs: leftOut.join(', ') }))}</p>}
      </section>
      <section>
        <FigurePreview
          {...{ projector, scene, width }}
          onFigure={setFigure}
          onMeasured={setHeights}
        />
        {problem ? (
          <p role="alert">{describeMistake(problem, say, scene?.linesBefore)}</p>
        ) : (
          <p role="status">{say(ready ? texts.length({ seconds }) : texts.recording())}</p>
        )}
        {ready && figure && <Exports projector={ready} {...{ figure, width }} onWidth={setWidth} />}
        <div className={css.row} key={markup}>
          <CopyButton
            select={() => field.current?.select()}
            label={say(texts.copy())}
            text={`${script}\n${withReservedHeight(forMarkdown(markup ?? ''), ready && heights)}`}
          />
          <CopyButton
            select={() => field.current?.select()}
            label={say(texts.copyMdx())}
            text={forMdx(markup ?? '')}
          />
        </div>
        {warning}
      </section>
    </div>
  );
}

interface PreviewProps {
  readonly projector: Projector | undefined;
  readonly scene: FoundScene | undefined;
  readonly width: number;
  readonly onMeasured: (heights: Heights) => void;
  /** Called with an element around the figure, which is at the top left of its own document. */
  readonly onFigure: (figure: HTMLElement) => void;
}

function FigurePreview({ projector, scene, width, onFigure, onMeasured }: PreviewProps) {
  const page = usePage();
  const [height, setHeight] = useState(320);
  const [preview, setPreview] = useState<Document>();

  useEffect(() => {
    const figure = preview?.querySelector<HTMLElement>('[data-figure]');
    if (!figure || !projector) return undefined;

    const observer = new ResizeObserver(
      () => figure.offsetHeight > 0 && setHeight(figure.offsetHeight),
    );
    observer.observe(figure);
    onFigure(figure);
    projector.play();
    return () => observer.disconnect();
  }, [preview, projector, onFigure]);

  const { attributes = {}, steps = '' } = scene ?? {};
  const { heading, controls } = parseEmbed(
    `embed&${new URLSearchParams(attributes)}`,
  ) as EmbedOptions;
  const hasButtons = controls.includes('subtitle');
  const framing = { heading, hasCaption: hasButtons || controls.includes('caption') };
  const theme =
    (['light', 'dark'] as const).find((each) => each === attributes['theme']) ??
    page.settings.state.theme;

  return (
    <ScenePreview key={theme} {...{ width, height, theme }} onReady={setPreview}>
      {projector ? (
        <Fragment key={projector.recording.frames.length}>
          <ScriptedFigure {...{ projector, width }} {...framing} />
          <Ruler
            recording={projector.recording}
            hasButtons={hasButtons && steps !== ''}
            onMeasured={onMeasured}
            {...framing}
          />
        </Fragment>
      ) : (
        false
      )}
    </ScenePreview>
  );
}

interface ExportsProps {
  readonly projector: Projector;
  readonly figure: HTMLElement;
  readonly width: number;
  readonly onWidth: (width: number) => void;
}

function Exports({ projector, figure, width, onWidth }: ExportsProps) {
  const page = usePage();
  const { t } = useTranslation('panels');
  const step = useStoreState(projector, () => projector.frame.step);
  const [job, setJob] = useState<AbortController>();
  const [percent, setPercent] = useState(0);
  const [outcome, setOutcome] = useState('');
  useEffect(() => () => job?.abort(), [job]);

  const save = async (format: Format): Promise<void> => {
    const abort = new AbortController();
    const tracing = format === 'gif' ? 50 : 100;
    const progress = (from: number, to: number) => (share: number) => {
      abort.signal.throwIfAborted();
      setPercent(Math.floor(from + share * (to - from)));
    };

    setJob(abort);
    page.session.hold('export');
    try {
      await figure.ownerDocument.fonts.ready;

      const moves = format === 'gif' || format === 'animated';
      const film = await (moves
        ? filmFigure(figure, projector, progress(0, tracing))
        : filmStep(figure, projector));
      const packed = projector.linkTo(projector.frame) ?? '';
      const file = await encodePicture(film, format, packed, progress(tracing, 100));
      download(file);
      setOutcome(t('share.saved', { name: file.name, size: Math.ceil(file.size / 1000) }));
    } catch (error) {
      setOutcome(abort.signal.aborted ? '' : t('share.failed', { why: (error as Error).message }));
    } finally {
      page.session.release('export');
      setJob(undefined);
    }
  };

  if (job !== undefined)
    return (
      <div className={css.row}>
        <progress max={100} value={percent} aria-label={t('share.encoding')} />
        <Button onClick={() => job.abort()} data-cancel-export>
          {say(texts.cancel())}
        </Button>
      </div>
    );

  return (
    <>
      <div className={css.row}>
        <Button onClick={() => projector.play()}>{say(texts.replay())}</Button>
        <select
          aria-label={say(texts.step({ step }))}
          value={step}
          onChange={({ target }) => projector.goTo(Number(target.value), true)}
        >
          {Array.from({ length: projector.stepCount }, (_, at) => (
            <option key={at} value={at + 1}>
              {say(texts.step({ step: at + 1 }))}
            </option>
          ))}
        </select>
        <select
          aria-label={say(texts.size())}
          value={width}
          onChange={({ target }) => onWidth(Number(target.value))}
          data-figure-width
        >
          <option value={figureWidths.wide}>{say(texts.wide())}</option>
          <option value={figureWidths.narrow}>{say(texts.narrow())}</option>
        </select>
      </div>
      <div className={css.row}>
        {say(texts.download())}
        {formats.map((format) => (
          <Button key={format} onClick={() => page.errors.catch(save(format))} data-save={format}>
            {t(`share.format.${format}`)}
          </Button>
        ))}
      </div>
      <p role="status">{outcome || say(texts.about())}</p>
    </>
  );
}
