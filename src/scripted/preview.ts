// How a figure's last frame would look in either picture. It needs no second recording.
import { applyDiff } from '#scene/record/diff.ts';
import type { SceneRecord } from '#scene/record/records.ts';
import { stage } from './parts.ts';
import { showRequests } from './request-frames.ts';
import { undirected, type Footage, type RecordedFrame, type Recording } from './script.ts';
import { diffBetween } from './stops.ts';

/** A recording of one frame, without words. `show` are the names to draw. */
export function previewOf(
  footage: Footage,
  view: 'machines' | 'apps',
  show: readonly string[],
): Recording {
  const table = new Map<string, SceneRecord>();
  for (const { diff } of footage.frames) applyDiff(table, diff);

  const last = footage.frames.at(-1) as RecordedFrame;
  const direction = { ...undirected, show: show.map((name) => ({ name, line: 0 })) };
  const frame: RecordedFrame = {
    ...last,
    step: 1,
    diff: diffBetween(new Map(), table),
    staging: stage(direction, [...table.values()], new Set(), view),
    apps: view === 'apps' ? footage.lastApps : undefined,
    details: undefined,
    motion: undefined,
    dots: [],
  };

  const frames = last.requests?.length ? showRequests([frame], last.requests) : [frame];
  return { ...footage, frames, stops: [], timeline: undefined };
}
