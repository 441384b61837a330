// Builds a diagram's blocks. A list that is too long is cut, and says how much it leaves out.
import type { Block, Box, Fan, Spoke, Words } from './model.ts';
import { common } from './texts.ts';

export const note = (text: Words): Block => ({ shape: 'note', text });

/** Counts what a list leaves out, if anything. */
export const noteMore = (count: number): Block[] =>
  count > 0 ? [note(common.more({ count }))] : [];

/** Rows under two headings. If they are only some of `total`, a note counts the rest. */
export function fanTable(left: Words, right: Words, fans: readonly Fan[], total = 0): Block[] {
  return [{ shape: 'fans', headings: [left, right], fans }, ...noteMore(total - fans.length)];
}

/** At most `limit` spokes. If there are more, the last one counts the rest. */
export function limitSpokes(spokes: readonly Spoke[], limit: number): readonly Spoke[] {
  if (spokes.length <= limit) return spokes;

  const rest = spokes.slice(limit - 1);
  const tone = rest.every((each) => each.tone === 'none') ? 'none' : undefined;
  return [...spokes.slice(0, limit - 1), { label: common.more({ count: rest.length }), tone }];
}

export function chips(title: Words, boxes: readonly Box[], limit: number): Block {
  const count = boxes.length - limit;
  const rest = count > 0 ? common.more({ count }) : undefined;
  return {
    shape: 'chips',
    title,
    boxes: boxes.slice(0, limit),
    note: boxes.length === 0 ? common.none() : rest,
  };
}
