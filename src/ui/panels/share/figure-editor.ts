// The figure that Share is editing. Its markup is the only state that counts: every control changes
// that text, and the preview follows it. It outlives the dialog.
import { sameData } from '#scene/history/diff.ts';
import { CaptionEdits, editAttributes, editStop, type Attributes } from '#scripted/edit-script.ts';
import { findScenes, type FoundScene } from '#scripted/markup.ts';
import { parseScript } from '#scripted/parse-script.ts';
import type { Footage, Recording, Script, Stop } from '#scripted/script.ts';
import { applyCaptions, footageKey, nameOfStop } from '#scripted/stops.ts';
import { fail, mistakes, ScriptError, type Mistake } from '#scripted/texts.ts';
import { prepareRecorder, recordInWorker } from '../../pictures/scripted/record-in-worker.ts';
import type { Page } from '../../store/page.ts';
import { Store } from '../../store/store.ts';
import { loadExample, outlinePage } from './draft-scene.ts';
import { markupOf, recordDraft, type Outline } from './from-run.ts';
import type { Shared } from './pack-moment.ts';

/** A script that works, and what it plays. */
export interface Figure {
  readonly scene: FoundScene;
  readonly script: Script;
  readonly footage: Footage;
  readonly recording: Recording;
}

export interface EditorState {
  /** `draft`, `script` once the author has typed in a draft's script, or the name of an example. */
  readonly source: string;
  readonly markup: string;
  /** The last one that worked. */
  readonly figure: Figure | undefined;
  readonly mistake: Mistake | undefined;
  /** While it's `replacing`, the figure's stops may not be those of the markup. */
  readonly work: 'none' | 'updating' | 'replacing';
  /** What the user did, if anything. */
  readonly outline: Outline | undefined;
}

const firstExample = 'election';

/** Use with `page.part(FigureEditor)`. */
export class FigureEditor extends Store<EditorState> {
  /** The markup of each source that the author has changed. */
  readonly edited = new Map<string, string>();
  private shared: Shared | undefined;
  private captions = new CaptionEdits();
  /** The author's choices for the draft. */
  private choices: { from?: number; attributes?: Attributes; look?: Attributes } = {};
  private job: { readonly abort: AbortController; readonly key: string } | undefined;

  constructor(private readonly page: Page) {
    super({
      source: 'draft',
      markup: '',
      figure: undefined,
      mistake: undefined,
      work: 'replacing',
      outline: undefined,
    });
  }

  /** Drafts what has happened up to this moment, unless the author is at work on another script. */
  open(shared: Shared): void {
    const before = this.shared;
    this.shared = shared;
    if (before === shared && this.state.work === 'none') return;

    this.captions = new CaptionEdits(this.page.saver.captions);

    const inputs = shared.run.inputs.slice(0, before?.run.inputs.length);
    // After Undo or in another cluster, the chosen entry and parts may not exist.
    if (!sameData(before?.run, { ...shared.run, inputs })) this.choices = {};

    const { source } = this.state;
    if (source === 'draft' || !this.edited.has(source)) return this.draft();

    this.start('replacing', async (signal) => {
      this.setState({ outline: await outlinePage(this.page, shared, this.choices.from) });
      if (!signal.aborted) this.update('replacing');
    });
  }

  /** Stops a recording that nobody is waiting for. `open` starts it again. */
  close(): void {
    this.job?.abort.abort();
    this.job = undefined;
  }

  /** `from` is the index of the first input to show. */
  draft(from = this.choices.from): void {
    if (from !== undefined) this.choices.from = from;

    this.start('replacing', async (signal) => {
      const record = prepareRecorder(signal);
      const found = await outlinePage(this.page, this.shared as Shared, from);
      if (signal.aborted) return;

      this.addNewParts(found);
      this.setState({ outline: found });
      if (found === undefined) return this.load(firstExample);

      // If it can't be recorded, this is the script that the mistake is about.
      const { attributes, look } = this.choices;
      const outline = { ...found, attributes: { ...found.attributes, ...attributes, ...look } };
      this.setState({ source: 'draft', markup: markupOf(outline.attributes, outline.steps) });

      const { markup, footage, script } = await recordDraft(outline, record);
      this.setState({ markup: this.captions.write(markup, footage, script) });
      this.show(footage);
    });
  }

  /** What the user has done since choosing the parts may involve more of them. */
  private addNewParts(outline: Outline | undefined): void {
    const { attributes } = this.choices;
    if (attributes?.['show'] === undefined || attributes['view'] !== outline?.attributes['view'])
      return;

    const partsOf = (each?: Outline) => String(each?.attributes['show'] ?? '').match(/\S+/g) ?? [];
    const known = new Set([...partsOf(this.state.outline), ...attributes['show'].split(' ')]);
    const added = partsOf(outline).filter((name) => !known.has(name));
    this.choices.attributes = { ...attributes, show: [attributes['show'], ...added].join(' ') };
  }

  /** Goes to an example, or back to the author's own script. */
  load(source: string): void {
    this.start('replacing', async (signal) => {
      const markup = this.edited.get(source) ?? (await loadExample(this.page, source));
      if (signal.aborted) return;

      this.setState({ source, markup });
      this.update('replacing');
    });
  }

  setScript(markup: string): void {
    if (this.state.source === 'draft') this.setState({ source: 'script' });
    this.setMarkup(markup);
    this.update('replacing');
  }

  /** The stop may be from an earlier figure, if a recording ended while the author was typing. */
  editStop(edited: Stop, change: Partial<Pick<Stop, 'caption' | 'isCut'>>): void {
    const { markup, figure, work } = this.state;
    const stop = figure?.recording.stops.find(
      (each) => each.step === edited.step && nameOfStop(each) === nameOfStop(edited),
    );
    if (figure === undefined || stop === undefined || work === 'replacing') return;

    this.setMarkup(editStop(markup, figure.recording.stops, stop, change));
    this.update('updating');
  }

  setAttributes(changes: Attributes): void {
    const { source, markup, mistake } = this.state;
    this.setMarkup(editAttributes(markup, changes));

    // They only make sense together, so none of them follows the page from now on.
    const { view, show, highlight, layer, lanes } =
      findScenes(this.state.markup)[0]?.attributes ?? {};
    if (source === 'draft') this.choices.attributes = { view, show, highlight, layer, lanes };

    if (mistake === undefined) this.update('updating');
    else if (source === 'draft') this.draft();
    else this.update('replacing');
  }

  /** For attributes that the recording doesn't depend on, such as the theme. */
  setLook(changes: Attributes): void {
    this.choices.look = { ...this.choices.look, ...changes };
    this.setMarkup(editAttributes(this.state.markup, changes));
    this.update('updating');
  }

  private setMarkup(markup: string): void {
    this.edited.set(this.state.source, markup);
    this.setState({ markup });
  }

  /** @throws a `ScriptError`. */
  private parse(): Pick<Figure, 'scene' | 'script'> {
    const [scene] = findScenes(this.state.markup);
    if (scene === undefined) fail(0, mistakes.noScene());
    if ('src' in scene.attributes) fail(0, mistakes.noSource());

    return { scene, script: parseScript(scene, this.page.settings.state.language) };
  }

  /** Brings the preview up to date with the markup, and records only if it must. */
  private update(work: EditorState['work']): void {
    try {
      const { script } = this.parse();
      const key = footageKey(script);
      const { figure } = this.state;
      if (figure !== undefined && footageKey(figure.script) === key)
        return this.show(figure.footage);

      // The steps are the same, so the old footage can show the new words in the meantime.
      if (figure !== undefined && work === 'updating') {
        this.noteEdits(figure.footage, script);
        this.setState({ figure: { ...figure, recording: applyCaptions(figure.footage, script) } });
      }

      if (this.job?.key !== key) this.start(work, (signal) => this.record(script, signal), key);
    } catch (error) {
      this.report(error);
    }
  }

  private async record(script: Script, signal: AbortSignal): Promise<void> {
    const footage = await recordInWorker(script, signal);

    // Other parts can have other stops.
    const { work, markup } = this.state;
    if (work === 'updating' && this.isDrafted)
      this.setMarkup(this.captions.write(markup, footage, script));
    this.show(footage);
  }

  private get isDrafted(): boolean {
    return ['draft', 'script'].includes(this.state.source);
  }

  private noteEdits(footage: Footage, script: Script): void {
    if (!this.isDrafted) return;

    this.captions.read(footage, script);
    this.page.saver.captionsChanged(this.captions.save());
  }

  private show(footage: Footage): void {
    const { scene, script } = this.parse();
    const figure = { scene, script, footage, recording: applyCaptions(footage, script) };

    this.close();
    this.noteEdits(footage, script);
    this.setState({ figure, mistake: undefined, work: 'none' });
  }

  private start(
    work: EditorState['work'],
    run: (signal: AbortSignal) => Promise<void>,
    key = '',
  ): void {
    const abort = new AbortController();
    this.close();
    this.job = { abort, key };
    this.setState({ work, mistake: undefined });

    run(abort.signal).catch((error: unknown) => abort.signal.aborted || this.report(error));
  }

  private report(error: unknown): void {
    const unexpected = { line: 0, sentence: mistakes.stopped({ why: String(error) }) };
    this.close();
    this.setState({
      mistake: error instanceof ScriptError ? error.mistake : unexpected,
      work: 'none',
    });
  }
}
