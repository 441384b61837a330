// Prepares a tutorial's cluster: installs its add-ons and runs the author's setup commands.
import { markAutomatic } from '#actions/automatic-line.ts';
import { backupManifestPath } from '#actions/home.ts';
import { addOns, type AddOn } from '#api/add-ons/add-ons.ts';
import { BlockRun } from './block-run.ts';
import type { Block } from './block.ts';
import { splitScript } from './commands.ts';
import type { Reader } from './context.ts';
import type { Runner } from './runner.ts';

export interface Setup {
  /** The add-ons to start up front, separated by spaces or commas. With `none`, no others start. */
  readonly addOns: string;
  /** Images that fail to pull, separated in the same way. */
  readonly missingImages: string;
  readonly script: string;
}

const plain = 'none';
const wordsOf = (list: string): string[] => list.match(/[^\s,]+/g) ?? [];

function addOnBlocks(name: string): Block[] {
  if (!Object.hasOwn(addOns, name))
    throw new Error(
      `add-ons: "${name}" isn't one of ${[...Object.keys(addOns), plain].join(', ')}.`,
    );

  const { kinds, manifest } = addOns[name as AddOn];
  return [kinds, manifest].flatMap((text) =>
    text === undefined ? [] : { kind: 'manifest', text },
  );
}

/** @throws if an add-on is unknown or a command fails. */
export async function setUp(runner: Runner, setup: Setup, reader: Reader): Promise<void> {
  // The home folder is the lab's, and `kubectl apply -f .` reads everything in it.
  await runner.run(
    { kind: 'shell', commands: [markAutomatic(`rm -f ${backupManifestPath}`)] },
    new BlockRun(),
    { ...reader, findFiles: async () => [] },
  );

  const names = wordsOf(setup.addOns);
  if (!names.includes(plain)) runner.actAsLabCluster();
  for (const image of wordsOf(setup.missingImages)) await runner.markMissing(image);

  const blocks = names.filter((name) => name !== plain).flatMap(addOnBlocks);
  const commands = splitScript(setup.script);
  if (commands.length > 0) blocks.push({ kind: 'shell', commands });
  for (const block of blocks) {
    const run = new BlockRun();
    await runner.run(block, run, { ...reader, chooseValues: async () => new Map() });
    if (run.failure !== undefined) throw new Error(`setup failed: ${run.state.output.trim()}`);
    await runner.settle();
  }
}
