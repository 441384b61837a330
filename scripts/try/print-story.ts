// `npm run -s story < script` prints a story as text. The files in src/scene/tell/story/testdata show the
// format of a script.
import { readFileSync } from 'node:fs';
import { playStory } from '#scene/tell/story/testing/play.ts';

const usage =
  'A script is a line such as `default seed 1`, then lines such as `60s kubectl get pods`.';

if (process.argv.length > 2) {
  console.log(`usage: npm run -s story < SCRIPT\n${usage}`);
  process.exit(process.argv[2] === '--help' ? 0 : 2);
}

const [script = ''] = readFileSync(0, 'utf8').split('----\n');
try {
  process.stdout.write(playStory(script));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  console.error(usage);
  process.exitCode = 1;
}
