// Chooses the map's arrows for each frame of a figure. They build up from stop to stop, and a step's
// result has them all, each with the number of its stop.
import type { RecordedFrame, Recording, Segment } from '#scripted/script.ts';
import { chapterOfStop, firstStopNumber } from '#scripted/stops.ts';
import { atMoment, noDiagram, type Diagram, type LitChapter } from '../map/arrows/diagram.ts';

const numberedAs = (number: number, chapter: Segment['chapter']): LitChapter => ({
  chapter: chapter && { ...chapter, number },
  arrows: chapter?.diagram ?? [],
});

const whole = (lit: readonly LitChapter[]): Diagram => ({
  ...noDiagram,
  lit: lit.filter(({ chapter }) => chapter !== undefined),
  showsEveryNumber: true,
});

/** `own` is the frame's stop, and `earlier` are those before it in its step. */
function diagramAt(
  { motion, segment }: RecordedFrame,
  own: LitChapter,
  earlier: readonly LitChapter[],
): Diagram {
  const hop = motion?.hop?.arrows ?? [];
  const faint = earlier.flatMap(({ arrows }) => arrows);
  if (segment?.isLeadIn) return atMoment(undefined, hop, [], faint);
  if (segment?.key === 'result' && hop.length === 0) return whole(earlier);

  return atMoment(own.chapter, hop, own.arrows, faint);
}

/** One for each frame. Neighbors that are alike share theirs, so that it's placed only once. */
export function planDiagrams({ frames, stops, isNumbered }: Recording): readonly Diagram[] {
  if (isNumbered)
    return frames.map(({ staging }) =>
      whole(staging.notes.map(({ chapter }, at) => numberedAs(at + 1, chapter))),
    );

  const played = stops.filter(({ isCut }) => !isCut);
  const firstNumber = firstStopNumber({ stops });
  const told = played.map((stop, at) => numberedAs(firstNumber + at, chapterOfStop(stop)));
  let last: { readonly inputs: readonly unknown[]; readonly diagram: Diagram } | undefined;

  return frames.map((frame, index) => {
    const at = played.findLastIndex(({ first }) => first <= index);
    const { motion, segment } = frame;
    const inputs = [at, motion?.root, motion?.hop?.number, segment?.key, segment?.isLeadIn];
    if (last === undefined || inputs.some((each, place) => each !== last?.inputs[place])) {
      const earlier = told.filter(
        (_, each) => each < at && played[each]?.step === played[at]?.step,
      );
      last = { inputs, diagram: diagramAt(frame, told[at] ?? numberedAs(0, undefined), earlier) };
    }

    return last.diagram;
  });
}
