// Scripts are played in a real cluster: every example, and the mistakes that authors make.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatText } from '#actions/formats.ts';
import { openCluster } from '#session/open-cluster.ts';
import { figureExamples } from '#ui/panels/share/figure-examples.ts';
import { exampleIn, sceneOfRun } from './from-run.ts';
import { findScenes, type FoundScene } from './markup.ts';
import { parseScript } from './parse-script.ts';
import { recordScript } from './record.ts';
import { describeMistake, ScriptError } from './texts.ts';

const sceneIn = (post: string) => findScenes(post)[0] as FoundScene;
const play = (post: string) => recordScript(parseScript(sceneIn(post), 'en'), openCluster);
const scene = (steps: string) =>
  `<terrarium-scene><script type="text/steps">\n${steps}\n</script></terrarium-scene>`;

function mistakeIn(steps: string, language: 'en' | 'ko' = 'en'): string {
  try {
    play(scene(steps));
    return 'none';
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    return describeMistake(error.mistake, ({ text, params }) => formatText(text, params, language));
  }
}

test('the menu lists every example', () => {
  const listed = Object.keys(figureExamples).map((name) => `${name}.html`);
  expect(readdirSync('public/figures').sort()).toEqual(listed.sort());
});

test.each(Object.keys(figureExamples))('the example %s meets its goals', (name) => {
  const file = readFileSync(`public/figures/${name}.html`, 'utf8');
  expect(play(file).warnings).toEqual([]);

  const korean = exampleIn('ko', file);
  expect(korean).not.toContain('en:');
  for (const { say } of parseScript(sceneIn(korean), 'ko').steps)
    expect(say ?? '가').toMatch(/[가-힣]/);
});

test.each([
  ['- say: a\n- power-off: @etcd-leader', /^Line 2: This isn't valid YAML/],
  ['- say: a\n- sya: b', /^Line 2: "sya" isn't known here/],
  ['- say: a\n  layer: pods', /^Line 2: layer: "pods" isn't one of/],
  ['- wait: 5', /^Line 1: wait needs a duration/],
  ['- wait: 9h', /^Line 1: wait is over the limit/],
  ['- say: &a x\n- say: *a', /^Line 2: .*ALIAS/],
  ['- say: a\n- power-off: w9', /^Line 2: No machine is "w9"/],
  ['- say: a\n  show: etdc', /^Line 2: Nothing is named "etdc"/],
  ['- run: kubectl get nope\n  hide: true', /^Line 1: The command failed/],
  ['- until: {ready: {deployment: web}}', /^Line 1: until: the goal wasn't met/],
])('%j is a mistake', (steps, message) => expect(mistakeIn(steps)).toMatch(message));

test('a mistake is also told in Korean', () => {
  expect(mistakeIn('- say: a\n- wait: 5', 'ko')).toMatch(/^2번째 줄: wait에는/);
});

test('a script gives the same recording every time, and its run gives the script back', () => {
  const post = scene('- run: kubectl run web --image=nginx\n  say: A pod\n- power-off: w1-k8s');
  const recording = play(post);
  expect(JSON.stringify(play(post))).toBe(JSON.stringify(recording));

  const { run } = recording;
  const { markup = '' } = sceneOfRun(run, run.inputs.at(-1)?.atMs ?? 0, 0, ['A pod']);
  expect(sceneIn(markup).steps).toBe(sceneIn(post).steps);
});

test("in Markdown, the steps' lines are known, and a quoted scene is ignored", () => {
  const real = '<terrarium-scene>\n\n```steps\n- say: b\n```\n\n</terrarium-scene>';
  const post = `\`\`\`html\n${scene('- say: a')}\n\`\`\`\n${real}`;
  expect(findScenes(post)).toMatchObject([{ steps: '- say: b\n', line: 6, linesBefore: 8 }]);
});
