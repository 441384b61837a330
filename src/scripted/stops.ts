// Turns footage into a figure: gives each stop its caption and the time to read it, and drops those
// that are cut. It runs no simulation, so Share does it again after every edit.
import { Mask } from '#actions/mask.ts';
import { applyDiff } from '#scene/record/diff.ts';
import type { SceneDiff, SceneRecord } from '#scene/record/records.ts';
import { keepEarlierPaths } from './request-frames.ts';
import { frameMs, limits, readingMs, shownSteps } from './script.ts';
import type { Footage, RecordedFrame, Recording, Script, Segment, Step, Stop } from './script.ts';
import { fail, mistakes, type Mistake } from './texts.ts';

const lastFrameMs = 1200;
/** For a caption that comes back within its step, as in a crash loop. */
const rereadMs = 800;
export const noChange: SceneDiff = { added: [], updated: [], removed: [] };

/** Copies that keep a frame on screen for `count` more. */
export const repeatsOf = (frame: RecordedFrame, count: number): RecordedFrame[] =>
  Array.from({ length: count }, () => ({ ...frame, diff: noChange, dots: [], isRepeat: true }));

export const framesToRead = (text: string, isKnown: boolean): number =>
  Math.ceil(Math.min(readingMs(text), isKnown ? rereadMs : Infinity) / frameMs);

export function diffBetween(
  before: ReadonlyMap<string, SceneRecord>,
  after: typeof before,
): SceneDiff {
  const changed = [...after.values()].filter((record) => before.get(record.id) !== record);
  return {
    added: changed.filter(({ id }) => !before.has(id)),
    updated: changed.filter(({ id }) => before.has(id)),
    removed: [...before.values()].filter(({ id }) => !after.has(id)),
  };
}

/** What a step's `captions` and `cut` say about one of its frames. */
export function lookUpCaption(
  { captions = {}, cut = [] }: Step,
  { segment, caption }: RecordedFrame,
): Pick<Stop, 'key' | 'caption' | 'isCut'> {
  if (segment === undefined) return { key: undefined, caption, isCut: cut === true };

  const key = [...segment.states, segment.key].find((each) => Object.hasOwn(captions, each));
  if (key === undefined) return { key, caption: segment.text, isCut: true };

  return { key, caption: captions[key] ?? '', isCut: cut === true || cut.includes(key) };
}

interface Clip extends Omit<Stop, 'first' | 'last'> {
  readonly segments: Segment[];
  readonly frames: RecordedFrame[];
}

/** Neighboring segments that share a state's caption are one stop. */
function divide({ frames }: Footage, steps: readonly Step[]): readonly Clip[] {
  const clips: Clip[] = [];

  for (const frame of frames) {
    const { step, segment } = frame;
    const { key, caption, isCut } = lookUpCaption(steps[step - 1] as Step, frame);
    let clip = clips.at(-1);
    if (
      clip?.step !== step ||
      clip.key !== key ||
      clip.caption !== caption ||
      clip.isCut !== isCut
    ) {
      clip = { step, key, caption, isCut, segments: [], frames: [] };
      clips.push(clip);
    }

    if (segment !== undefined && segment.key !== clip.segments.at(-1)?.key)
      clip.segments.push(segment);
    clip.frames.push(frame);
  }

  return clips;
}

/**
 * Whether the clip is a chapter that the script doesn't know, between a chapter and a stop that it
 * plays. A later release may tell more chapters, and cutting those would leave a jump in a published figure.
 */
function playsUntold(clips: readonly Clip[], at: number, { cut = [] }: Step): boolean {
  const isUntold = ({ key, segments: [segment] }: Clip) =>
    key === undefined &&
    segment?.chapter !== undefined &&
    cut !== true &&
    !cut.includes(segment.key);
  const clip = clips[at] as Clip;
  const previous = clips.slice(0, at).findLast((each) => !isUntold(each));
  if (!isUntold(clip) || previous?.step !== clip.step || previous.isCut) return false;

  // What `before` or a state says would turn false.
  const tellsEvent = previous.key === previous.segments[0]?.key && previous.key !== 'before';
  return tellsEvent && clips.slice(at).some(({ step, isCut }) => step === clip.step && !isCut);
}

/**
 * Holds frames until there are `count`. If a state ends in mid-hop, that hop belongs to the next
 * caption, so the time then goes to the hops before it.
 */
function stretch(
  frames: readonly RecordedFrame[],
  count: number,
  isState: boolean,
): readonly RecordedFrame[] {
  const hopAt = (index: number) => frames[index]?.motion?.hop?.number;
  const hopEnds = frames
    .slice(0, -1)
    .filter((_, at) => hopAt(at) !== undefined && hopAt(at) !== hopAt(at + 1));
  const endsInHop = hopAt(frames.length - 1) !== undefined && hopEnds.length > 0;

  const held = isState && endsInHop ? hopEnds : frames.slice(-1);
  const repeats = Math.ceil((count - frames.length) / held.length);
  return frames.flatMap((frame) => [
    frame,
    ...repeatsOf(frame, held.includes(frame) ? repeats : 0),
  ]);
}

/** Between two chapters, the earlier caption stays until a pod changes, which could make it false. */
function captionLeadIn(
  frames: readonly RecordedFrame[],
  previous: RecordedFrame | undefined,
): readonly RecordedFrame[] {
  const isOngoing = previous?.segment?.chapter?.scope === 'ongoing';
  const changeAt = frames.findIndex(({ diff }) =>
    [...diff.added, ...diff.updated, ...diff.removed].some(({ table }) => table === 'pod'),
  );

  return frames.map((frame, at) => ({
    ...frame,
    caption: isOngoing || changeAt < 0 || at < changeAt ? (previous?.caption ?? '') : '',
  }));
}

function findUnknownKeys({ frames }: Footage, steps: readonly Step[]): readonly Mistake[] {
  return steps.flatMap(({ line, captions = {}, cut = [] }, at) => {
    const known = new Set(
      frames.flatMap(({ step, segment }) =>
        step === at + 1 && segment ? [segment.key, ...segment.states] : [],
      ),
    );
    const used = [...Object.keys(captions), ...(cut === true ? [] : cut)];
    const key = used.find((each) => !known.has(each));
    if (key === undefined) return [];

    return { line, sentence: mistakes.noStop({ key, known: [...known].join(', ') }) };
  });
}

/**
 * `script` must have the `footageKey` of the one that was recorded.
 * @throws a `ScriptError` if the result is far too long.
 */
export function applyCaptions(footage: Footage, script: Script): Recording {
  const steps = shownSteps(script);
  const frames: RecordedFrame[] = [];
  const stops: Stop[] = [];
  const table = new Map<string, SceneRecord>();
  let shown: ReadonlyMap<string, SceneRecord> = new Map();

  const clips = divide(footage, steps);
  for (const [index, { frames: recorded, ...stop }] of clips.entries()) {
    const { caption, isCut } = stop;
    const earlier = stops.filter((each) => !each.isCut && each.step === stop.step);
    const step = (frames.at(-1)?.step ?? 0) + (earlier.length === 0 ? 1 : 0);

    // A stop's first frame also brings the changes of the cut ones before it.
    const own = recorded.map((frame, at) => {
      applyDiff(table, frame.diff);

      const diff = at === 0 ? diffBetween(shown, table) : frame.diff;
      // The frame's clock runs on while a stop plays, so it would contradict the caption's time.
      const tellsTime = frame.segment?.isTimed === true && caption === frame.segment.text;
      return { ...frame, step, caption, diff, laterMs: tellsTime ? undefined : frame.laterMs };
    });

    // It leads in to the next stop, so that the one before it still ends on its own moment.
    if (playsUntold(clips, index, steps[stop.step - 1] as Step)) {
      const previous = frames.at(-1)?.caption ?? '';
      frames.push(...own.map((frame) => ({ ...frame, caption: previous })));
      shown = new Map(table);
    }

    const first = isCut ? frames.length : (stops.findLast((each) => !each.isCut)?.last ?? -1) + 1;
    if (!isCut) {
      // Without `captions`, the recorder has left time to read.
      const isKnown = earlier.some((each) => each.caption === caption);
      const isState = stop.key !== stop.segments[0]?.key;
      const leadIn = own.filter(({ segment }) => !isState && segment?.isLeadIn);
      const count = stop.key === undefined ? 0 : framesToRead(caption, isKnown);
      frames.push(...captionLeadIn(leadIn, frames.at(-1)));
      frames.push(...stretch(own.slice(leadIn.length), count, isState));
      shown = new Map(table);
    }

    stops.push({ ...stop, first, last: frames.length - 1 });
    if (frames.length > limits.frames) fail(0, mistakes.playsLong({ seconds: limits.playSeconds }));
  }

  // If every stop is cut, the figure is a still of the result.
  if (frames.length === 0) {
    const last = footage.frames.at(-1) as RecordedFrame;
    frames.push({ ...last, step: 1, caption: '', diff: diffBetween(shown, table) });
  }

  const warnings = [...footage.warnings, ...findUnknownKeys(footage, steps)];
  if (frames.findLastIndex(({ isRepeat }) => !isRepeat) * frameMs > limits.playSeconds * 1000)
    warnings.push({ line: 0, sentence: mistakes.playsLong({ seconds: limits.playSeconds }) });

  frames.push(...repeatsOf(frames.at(-1) as RecordedFrame, lastFrameMs / frameMs));
  return { ...footage, frames: maskWords(keepEarlierPaths(frames), footage), stops, warnings };
}

/** Frames repeat their words, so each text is masked once. */
function maskWords(frames: readonly RecordedFrame[], { secretValues }: Footage) {
  const mask = new Mask(secretValues);
  if (mask.isEmpty) return frames;

  const texts = frames.flatMap(({ caption, command }) => [caption, command?.line, command?.output]);
  const masked = new Map([...new Set(texts)].map((text = '') => [text, mask.apply(text)]));
  const of = (text: string) => masked.get(text) ?? '';

  return frames.map(({ command, ...frame }) => ({
    ...frame,
    caption: of(frame.caption),
    command: command && { ...command, line: of(command.line), output: of(command.output) },
  }));
}

/** An opening stop that only sets the scene is number 0, because the still's numbers begin after it. */
export function firstStopNumber({ stops }: Pick<Recording, 'stops'>): 0 | 1 {
  const opening = stops.find(({ isCut }) => !isCut);
  const isAction = opening?.key === 'action' && opening.segments[0]?.leg === undefined;
  return opening?.key === 'before' || isAction ? 0 : 1;
}

/** The stops that Back and Next go through, in every form of the figure. They cover all frames. */
export function playedStops({ stops, frames, secretValues }: Recording) {
  const mask = new Mask(secretValues);
  const kept = stops.filter(({ isCut }) => !isCut);
  const firstNumber = firstStopNumber({ stops });
  return (kept.length > 0 ? kept : [{ first: 0, caption: '' }]).map(({ first, caption }, at) => ({
    number: firstNumber + at,
    caption: mask.apply(caption),
    first,
    last: (kept[at + 1]?.first ?? frames.length) - 1,
  }));
}

/** Two scripts with the same key have the same footage. */
export function footageKey(script: Script): string {
  // A step without words of its own may keep the caption before it.
  const inherits = shownSteps(script).some(({ say, captions }) => (say ?? captions) === undefined);
  const steps = script.steps.map((step) =>
    inherits ? step : { ...step, cut: undefined, captions: step.captions && {} },
  );

  return JSON.stringify({ ...script, steps }, (name, value: unknown) =>
    name === 'line' && typeof value === 'number' ? undefined : value,
  );
}

/** Undefined unless the stop's caption is a chapter's. A state's caption can span several. */
export const chapterOfStop = ({ key, segments: [segment] }: Stop): Segment['chapter'] =>
  segment?.key === key ? segment?.chapter : undefined;

/** What a stop goes by within its step. Undefined in a step without `captions`. */
export const nameOfStop = ({ key, segments }: Stop) => key ?? segments[0]?.key;
