// A figure as one picture: its last frame, with each stop's number on that stop's actor, and the
// captions as the key.
import { verbatim } from '#text/text.ts';
import { applyDiff } from '#scene/record/diff.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import type { Arrow, ElementId } from '#scene/tell/story/story.ts';
import { drawnAs, isInControlPlane } from './parts.ts';
import type { RecordedFrame, Recording, Stop } from './script.ts';
import { diffBetween } from './stops.ts';

/** A chapter knows who acted, and a request its leg. In a script of the author's own, that is what they have highlighted. */
function actorsOf(
  { key, segments: [segment], last }: Stop,
  { frames }: Recording,
): readonly ElementId[] {
  if (segment === undefined) return frames[last]?.staging.lit ?? [];
  if (segment.leg !== undefined) return segment.key === key ? [segment.leg] : [];

  const actor = segment.key === key ? segment.chapter?.actor : undefined;
  return actor === undefined ? [] : [drawnAs(actor)];
}

/** The first message between the control plane and each part outside it, without its label. */
function arrowsOf(stops: readonly Stop[]): readonly Arrow[] {
  const outerEnd = ({ from, to }: Arrow) => (isInControlPlane(from) ? to : from);
  const crossing = stops
    .flatMap(({ segments }) => segments[0]?.chapter?.arrows ?? [])
    .filter(({ from, to, lost }) => !lost && isInControlPlane(from) !== isInControlPlane(to));

  return crossing
    .filter((arrow) => crossing.find((each) => outerEnd(each) === outerEnd(arrow)) === arrow)
    .map((arrow) => ({ ...arrow, text: verbatim('') }));
}

/**
 * A recording of one frame, whose notes are the stops. Undefined if the author has notes of their own, or the
 * stops aren't a sequence of actors. The caller must check that the picture has a place for every note.
 */
export function numberedStill(recording: Recording): Recording | undefined {
  const { frames, timeline } = recording;
  if (timeline !== undefined || frames.some(({ staging }) => staging.notes.length > 0))
    return undefined;

  // How things stood before is no step, and the outcome stands below the key.
  const told = recording.stops.filter(({ isCut, caption }) => !isCut && caption !== '');
  const hasActor = (stop: Stop) => actorsOf(stop, recording).length > 0;
  const numbered = told.filter((stop, at) => hasActor(stop) || (at > 0 && at < told.length - 1));
  if (!numbered.every(hasActor)) return undefined;

  // Numbers that all stand on one part show no way through the picture.
  const notes = numbered.map((stop) => ({
    text: stop.caption,
    targets: actorsOf(stop, recording),
  }));
  if (new Set(notes.map(({ targets }) => targets[0])).size < 2) return undefined;

  const table = new Map<string, SceneRecord>();
  for (const { diff } of frames) applyDiff(table, diff);

  const last = frames.at(-1) as RecordedFrame;
  const { staging, motion } = last;
  // The masters have their connections drawn anyway.
  const arrows = staging.focus.narrowed?.isOneBox ? arrowsOf(numbered) : [];
  const hop = { beat: '', arrows, acting: [], number: 0, travelMs: 0 };
  const frame: RecordedFrame = {
    ...last,
    step: 1,
    diff: diffBetween(new Map(), table),
    staging: { ...staging, lit: last.segment?.leg ? staging.lit : [], notes },
    motion: motion && { ...motion, hop },
    caption: numbered.at(-1) === told.at(-1) ? '' : last.caption,
    command: undefined,
    laterMs: undefined,
  };

  return { ...recording, frames: [frame], stops: [], isNumbered: true };
}
