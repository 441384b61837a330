// How full a story's progress bar is. A story is written while the cluster runs, so its length isn't
// known in advance. Each step therefore takes a share of what is left, and keeps that position.

/** The usual number of steps in a beat. It only affects how evenly the bar fills. */
const stepsPerBeat = 1.5;

interface Outline {
  readonly beats: readonly string[];
  readonly steps: readonly { readonly beat: string }[];
}

/**
 * Adds a position between 0 and 1 for each step that has none yet. Returns `positions` itself if
 * there is no such step.
 */
export function withNewSteps(
  positions: readonly number[],
  { beats, steps }: Outline,
): readonly number[] {
  if (steps.length <= positions.length) return positions;

  const extended = [...positions];
  for (const { beat } of steps.slice(positions.length)) {
    const reached = extended.at(-1) ?? 0;
    const beatsLeft = beats.length - beats.indexOf(beat);
    // More beats usually turn up, so leave room for some even in the last known one.
    const stepsLeft = (beatsLeft + 2) * stepsPerBeat;
    extended.push(reached + (1 - reached) / stepsLeft);
  }

  return extended;
}
