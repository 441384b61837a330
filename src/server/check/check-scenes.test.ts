// `terrarium check` plays a post's scenes, and reports a mistake with its line in the post.
import { expect, test } from 'vitest';
import { checkScenes, withoutScenes } from './check-scenes.ts';

const scene = (steps: string) =>
  `<terrarium-scene>\n\n~~~steps\n${steps}\n~~~\n\n</terrarium-scene>\n`;

test('each scene gets a verdict, and its blocks are kept from the tutorial', async () => {
  const post = `# Post\n${scene('- say: a')}${scene('- say: b\n- run: kubectl get nope')}`;
  const results = [];
  for await (const result of checkScenes(post, { findFiles: async () => [] })) results.push(result);

  expect(results).toMatchObject([
    { line: 2, verdict: 'passed' },
    { line: 13, verdict: 'failed' },
  ]);
  expect(withoutScenes(post)).toBe(`# Post${'\n'.repeat(16)}`);
});

const inline =
  '<terrarium-scene><script type="text/steps">\n- say: a\n\n- say: b\n</script></terrarium-scene>';

test.each([
  [inline, true, 'failed'],
  [inline, false, 'passed'],
  [inline.replace('<script', '\n\n<script'), true, 'passed'],
  [scene('- say: a\n\n- say: b'), true, 'passed'],
])('%j, with Markdown %s, has %s', async (post, isMarkdown, verdict) => {
  const results = [];
  for await (const result of checkScenes(post, { findFiles: async () => [] }, isMarkdown))
    results.push(result);

  expect(results).toMatchObject([{ verdict }]);
});
