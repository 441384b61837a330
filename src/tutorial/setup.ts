// Prepares a tutorial's cluster: installs its add-ons and runs the author's setup commands.
import { addOns, type AddOn } from '#api/add-ons/add-ons.ts';
import { BlockRun } from './block-run.ts';
import type { Block } from './block.ts';
import { splitScript } from './commands.ts';
import type { Reader, Runner } from './runner.ts';

export interface Setup {
  /** Names, separated by spaces or commas. */
  readonly addOns: string;
  readonly script: string;
}

function addOnBlocks(name: string): Block[] {
  if (!Object.hasOwn(addOns, name))
    throw new Error(`add-ons: "${name}" isn't one of ${Object.keys(addOns).join(', ')}.`);

  const { kinds, manifest } = addOns[name as AddOn];
  return [kinds, manifest].flatMap((text) =>
    text === undefined ? [] : { kind: 'manifest', text },
  );
}

/** @throws if an add-on is unknown or a command fails. */
export async function setUp(runner: Runner, setup: Setup, reader: Reader): Promise<void> {
  const blocks = (setup.addOns.match(/[^\s,]+/g) ?? []).flatMap(addOnBlocks);
  const commands = splitScript(setup.script);
  if (commands.length > 0) blocks.push({ kind: 'shell', commands });
  for (const block of blocks) {
    const run = new BlockRun();
    await runner.run(block, run, { ...reader, fillIn: async (text) => text });
    if (run.failure !== undefined) throw new Error(`setup failed: ${run.state.output.trim()}`);
    await runner.settle();
  }
}
