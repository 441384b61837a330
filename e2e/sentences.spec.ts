// Plays the story scripts in the page, and checks that no chapter's sentence covers anything lit or
// red. A link holds a script's setup, and its last action is made by hand, as a first visitor would.
import { readdirSync, readFileSync } from 'node:fs';
import type { Command } from '#actions/command.ts';
import { encodeLink } from '#session/links/encode-link.ts';
import { expect, test, type Terrarium } from './helpers/page.ts';
import { watchSentences } from './helpers/sentences.ts';

const folder = 'src/scene/story/testdata';
/** A shell line and a power button are the actions that need no dialog. */
const endsByHand = /\n[\d.]+s[?!]? ((kubectl|helm) .*|(off|on) [mw]\d?-k8s)\n$/;
const scripts = readdirSync(folder)
  .filter((name) => name.endsWith('.txt'))
  .map((name) => [name, ...readFileSync(`${folder}/${name}`, 'utf8').split('----')] as const)
  // A `!` marks the action whose story is told, so the script can end there.
  .map(([name, script = '', story = '']) => [name, script.replace(/(\ds! .*\n)[^]*/, '$1'), story])
  .filter(([, script = '', story = '']) => endsByHand.test(script) && story.includes('[chapter 1]'))
  // Each takes half a minute, so `SENTENCE_STRIDE=1` has to ask for all of them.
  .filter((_, at) => at % Number(process.env['SENTENCE_STRIDE'] ?? 6) === 0);

async function perform(terrarium: Terrarium, command: Command | undefined): Promise<void> {
  if (command?.do === 'power')
    return terrarium.page.locator(`[data-power="${command.machine}"]`).click();
  if (command?.do !== 'run') throw new Error(`There is no button for ${command?.do}`);

  const { line, stdin } = command;
  if (stdin !== undefined) await terrarium.openFile('input.yaml', stdin);
  await terrarium.type(stdin === undefined ? line : line.replace(/-f -(?= |$)/, '-f input.yaml'));
  await terrarium.panel('activity');
}

/** Runs in the page. It skips each countdown, and holds once the newest entry has nothing more to play. */
function isAtRest(): boolean {
  const has = (selector: string) => document.querySelector(selector) !== null;
  if (has('[data-replay]')) return false;
  if (has('[data-conclusion]')) return true;

  document.querySelector<HTMLElement>('[data-skip-countdown]')?.click();
  return !has('[data-countdown]') && has('[data-chapter-number]');
}

test.use({ viewport: { width: 1366, height: 650 } });

for (const [name, script = ''] of scripts)
  test(`${name}: no sentence covers anything lit @long`, async ({ terrarium, page }) => {
    // Loaded here, so that listing the tests doesn't load the simulation.
    const { playActions } = await import('#scene/story/testing/play.ts');
    const { live, root, startMs } = playActions(script);
    live.advance(startMs + 15_000);
    test.skip(live.latestChange(root - 1) === undefined, 'what changes nothing is not played');

    const setup = { ...live.run, inputs: live.run.inputs.slice(0, -1) };
    await terrarium.open(`#run=${encodeLink({ run: setup, momentMs: startMs })}`);
    await terrarium.up([]);
    await terrarium.press('page:time.play');

    const sentences = await watchSentences(page);
    await perform(terrarium, live.run.inputs.at(-1)?.command);
    await expect(page.locator('[data-replay]')).toBeVisible();
    await page.waitForFunction(isAtRest);

    expect((await sentences()).faults).toEqual([]);
  });
