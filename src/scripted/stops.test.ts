// What `captions` and `cut` make of a step's footage, and the numbered still of the result.
import { expect, test } from 'vitest';
import { noFocus } from '#scene/draw/map/focus.ts';
import { findScenes, type FoundScene } from './markup.ts';
import { numberedStill } from './numbered-still.ts';
import { parseScript } from './parse-script.ts';
import type { Footage, RecordedFrame, Recording } from './script.ts';
import { applyCaptions, noChange, playedStops } from './stops.ts';

const actors: Readonly<Record<string, string | undefined>> = {
  before: undefined,
  'chapter-controllers': 'part:m-k8s/kube-controller-manager',
  'chapter-scheduler': 'part:m-k8s/kube-scheduler',
  'chapter-kubelet': 'part:w1-k8s/kubelet',
  result: undefined,
};

/** Plays one frame for each of those segments. */
function play(fields: string, notes: RecordedFrame['staging']['notes'] = []): Recording {
  const markup = `<terrarium-scene><script type="text/steps">\n- {run: ls, ${fields}}\n</script></terrarium-scene>`;
  const script = parseScript(findScenes(markup)[0] as FoundScene, 'en');
  const frames = Object.entries(actors).map(([key, actor]) => ({
    step: 1,
    diff: noChange,
    caption: '',
    staging: { focus: noFocus, lit: [], notes },
    segment: { key, states: [], text: key, chapter: actor && { actor, diagram: [] } },
  }));

  return applyCaptions({ frames, warnings: [], secretValues: [] } as unknown as Footage, script);
}

const playedIn = ({ frames }: Recording) => [
  ...new Set(frames.map(({ segment, caption }) => `${segment?.key}: ${caption}`)),
];

test('a chapter without a caption plays under the one before it, which keeps its own still', () => {
  const recording = play('captions: {chapter-controllers: A, chapter-kubelet: B}');
  const stills = playedStops(recording).map(({ last }) => recording.frames[last]?.segment?.key);

  expect(playedIn(recording)).toEqual([
    'chapter-controllers: A',
    'chapter-scheduler: A',
    'chapter-kubelet: B',
  ]);
  expect(stills).toEqual(['chapter-controllers', 'chapter-kubelet']);
});

test.each([
  ['only a state is told before it', 'captions: {before: A, result: B}'],
  ['no stop follows it', 'captions: {before: A, chapter-controllers: B}'],
  [
    'the chapter before it is cut',
    'captions: {chapter-controllers: A, result: B}, cut: [chapter-controllers]',
  ],
  [
    'the script says so',
    'captions: {chapter-controllers: A, chapter-kubelet: B}, cut: [chapter-scheduler]',
  ],
])('it is cut if %s', (_, fields) => {
  expect(playedIn(play(fields)).join()).not.toContain('chapter-scheduler');
});

const all =
  'captions: {before: A, chapter-controllers: B, chapter-scheduler: C, chapter-kubelet: D, result: E}';

test("a still numbers the actors of the stops that aren't cut, above the outcome", () => {
  expect(numberedStill(play(`${all}, cut: [chapter-scheduler]`))?.frames).toMatchObject([
    {
      caption: 'E',
      staging: {
        notes: [
          { text: 'B', targets: [actors['chapter-controllers']] },
          { text: 'D', targets: [actors['chapter-kubelet']] },
        ],
      },
    },
  ]);
  expect(numberedStill(play(`${all}, cut: [result]`))?.frames[0]?.caption).toBe('');
});

test.each([
  [all, [0, 1, 2, 3, 4]],
  [`${all}, cut: [before]`, [1, 2, 3, 4]],
  [`${all}, cut: [chapter-scheduler]`, [0, 1, 2, 3]],
])("a still's numbers are its stops': %s", (fields, numbers) => {
  const recording = play(fields);
  const stops = playedStops(recording);
  const notes = numberedStill(recording)?.frames[0]?.staging.notes ?? [];

  expect(stops.map(({ number }) => number)).toEqual(numbers);
  expect(notes.length).toBeGreaterThan(1);
  for (const [at, { text }] of notes.entries())
    expect(stops.find(({ caption }) => caption === text)?.number).toBe(at + 1);
});

test("a still isn't numbered if the author has notes, or only one actor is left", () => {
  expect(numberedStill(play(all, [{ text: 'Mine', targets: [] }]))).toBeUndefined();
  expect(numberedStill(play(`${all}, cut: [chapter-scheduler, chapter-kubelet]`))).toBeUndefined();
});
