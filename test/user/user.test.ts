// Runs the simulated user on a `Page` with a real session. README.md says how to read a failure.
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { encodeLink } from '#session/links/encode-link.ts';
import { newRun } from '#session/run/opening.ts';
import { seedsFrom } from '#test/testing/seeds.ts';
import { startPage } from '#ui/app/start-page.ts';
import { startTexts } from '#ui/i18n/i18n.ts';
import { Page } from '#ui/store/page.ts';
import { commandsOf, playSequence } from './commands.ts';
import type { Driver } from './driver.ts';
import { Browser, Tab } from './fake-browser.ts';
import { Model } from './model.ts';
import { PageDriver } from './page-driver.ts';
import { otherSequences, workspaceSequences } from './sequences.ts';
import { userOfSeed, users, type User } from './users.ts';

async function visit(
  preset: User['preset'],
  work: (driver: Driver) => Promise<void>,
): Promise<void> {
  const driver = await PageDriver.open(preset);
  await work(driver).finally(() => driver.quit());
}

it.each(Object.entries({ ...workspaceSequences, ...otherSequences }))('%s', (_, sequence) =>
  visit('bare', (driver) => playSequence(driver, sequence)),
);

it("an app's first visitors don't follow the user to another cluster", () =>
  visit('default', (driver) => playSequence(driver, 'leaveBeforeVisitors()')));

it('a fork that is redone after a reload leaves unsaved text where it is', () =>
  visit('bare', async (driver) => {
    const edits = 'type(a.yaml),apply(),type(a.yaml),apply(),type(a.yaml)';
    await playSequence(driver, `${edits},scrub(1),continueFromHere(),undo(),reload(),redo()`);
    expect(Object.keys((await driver.look()).unsaved)).toEqual(['a.yaml']);
  }));

it('Apply waits for an upload, and applies nothing if that brings no file', async () => {
  const driver = await PageDriver.open('bare');
  const applied = async () =>
    (await driver.look()).history.flatMap(
      (input) => /kubectl apply -f ([\w.]+)/.exec(input)?.[1] ?? [],
    );

  try {
    await driver.applyDuringUpload('id_rsa', '-----BEGIN OPENSSH PRIVATE KEY-----\n');
    expect(await applied()).toEqual([]);

    await driver.applyDuringUpload('a.yaml', '# mine\n');
    expect(await applied()).toEqual(['a.yaml']);
  } finally {
    await driver.quit();
  }
});

it("a link's worker starts at once, even without a core to spare", async () => {
  const browser = await Browser.launch();
  const tab = new Tab(browser.profile, `#run=${encodeLink({ run: newRun('bare') })}`);
  const openPort = vi.fn(() => tab.openPort());
  const started = tab.run(() =>
    startPage(new Page({ href: tab.url.href, openPort }), startTexts('en')),
  );

  try {
    expect(openPort).toHaveBeenCalledOnce();
  } finally {
    await started;
    tab.close();
    await browser.quit();
  }
});

it.each(seedsFrom('USER_SEEDS', 120).map((seed) => [seed, userOfSeed(seed)] as const))(
  'seed %i, the %s',
  async (seed, name) => {
    const { preset, maxCommands, weights, usesPlainHttp }: User = users[name];
    const commands = fc.commands([commandsOf(weights)], { maxCommands, size: 'max' });
    const keepsWork = fc.property(commands, (steps) =>
      visit(preset, async (real) => {
        if (usesPlainHttp) await real.usePlainHttp();

        const model = new Model(await real.look());
        if (usesPlainHttp) model.sharedHistories = [];
        await fc.asyncModelRun(() => ({ model, real }), steps);
      }),
    );

    await fc.assert(keepsWork, { seed, numRuns: 1, plugins: [fc.unbiased()] });
  },
);
