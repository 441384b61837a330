// Runs the blocks of a Markdown tutorial in a simulated cluster, and checks each one.
import type { Run } from '#actions/run.ts';
import type { Answer } from '#session/answers.ts';
import { LiveRun } from '#session/live-run.ts';
import { openCluster } from '#session/open-cluster.ts';
import { openingMs } from '#session/opening.ts';
import type { Query, TerminalOutput } from '#session/protocol.ts';
import { answer, type Question } from '#session/queries.ts';
import { BlockRun } from '#tutorial/block-run.ts';
import { candidatesFor, parseBlocks, type Block } from '#tutorial/block.ts';
import { fillIn } from '#tutorial/fill-in.ts';
import { findMarkdownBlocks, markdownParser, type MarkdownBlock } from '#tutorial/markdown.ts';
import { Runner, type Cluster, type Reader } from '#tutorial/runner.ts';
import { setUp, type Setup } from '#tutorial/setup.ts';

export const verdicts = ['passed', 'failed', 'not simulated', 'needs input'] as const;

export interface BlockResult {
  readonly line: number;
  readonly block: Block;
  readonly verdict: (typeof verdicts)[number];
  /** What was substituted, what is missing, or why the block was interrupted. */
  readonly notes: readonly string[];
  readonly output: string;
}

export interface CheckOptions extends Pick<Reader, 'findFiles'> {
  readonly run: Run;
  readonly setup: Setup;
  /** Text to replace in every block, such as `<pod-name>`. */
  readonly values: ReadonlyMap<string, string>;
  /**
   * Fills in a placeholder with the first matching live object, and does the same for a missing
   * file.
   */
  readonly picksFirst: boolean;
  /** Simulated time between two blocks, after the pods have settled. */
  readonly pauseMs: number;
  readonly download: (url: string) => Promise<string | undefined>;
}

const tickMs = 50;
const timeoutMinutes = 11;

function startCluster(run: Run): Cluster {
  const live = new LiveRun(openCluster, run);
  live.advance(openingMs(run.preset, run.nodes));

  let listener: ((output: TerminalOutput) => void) | undefined;

  function deliver(): void {
    for (const output of live.terminals.take()) listener?.(output);
  }

  return {
    nowMs: () => live.nowMs,
    async tick() {
      live.advance(live.nowMs + tickMs);
      deliver();
    },
    async send(command) {
      const { event } = live.perform(command);
      deliver();
      return event;
    },
    query: async <Q extends Query>(query: Q) =>
      answer(live, query as Question, Infinity) as Answer<Q>,
    onOutput: (each) => (listener = each),
  };
}

/** Simulates the reader for one block, and records what it did. */
class ScriptedReader implements Reader {
  readonly notes: string[] = [];
  needsInput = false;
  private readonly options: CheckOptions;
  private readonly above: readonly (Block | undefined)[];

  constructor(options: CheckOptions, above: readonly (Block | undefined)[] = []) {
    this.options = options;
    this.above = above;
  }

  readonly findFiles: Reader['findFiles'] = async (name, isManifest) => {
    const files = await this.options.findFiles(name, isManifest);
    const [text] = candidatesFor({ name, isManifest }, this.above);
    if (files.length > 0 || !this.options.picksFirst || text === undefined) return files;
    this.notes.push(`used the manifest above for ${name}`);
    return [{ name, text }];
  };

  readonly fillIn: Reader['fillIn'] = async (original, placeholders) => {
    const values = new Map<string, string>();
    for (const { text, choices } of placeholders) {
      const value = this.options.picksFirst ? choices[0] : undefined;
      if (value === undefined) return this.lack(`${text} needs a value`);
      this.notes.push(`used ${value} for ${text}`);
      values.set(text, value);
    }

    return fillIn(original, values);
  };

  readonly download = async (url: string) =>
    (await this.options.download(url)) ?? this.lack(`${url} wasn't downloaded`);

  readonly givesUp = (waitedMs: number, isEditing: boolean): boolean => {
    const isLate = waitedMs > timeoutMinutes * 60_000;
    if (isEditing) this.lack('opens an editor');
    if (isLate) this.notes.push(`still running after ${timeoutMinutes} simulated minutes`);
    return isEditing || isLate;
  };

  private lack(note: string): undefined {
    this.needsInput = true;
    this.notes.push(note);
  }
}

function judge(
  source: MarkdownBlock,
  run: BlockRun,
  reader: ScriptedReader,
): BlockResult['verdict'] {
  if (reader.needsInput) return 'needs input';
  if (run.state.isNotSimulated) return 'not simulated';

  const hasFailed = run.failure !== undefined;
  if (source.expectsFailure)
    reader.notes.push(hasFailed ? 'failed as expected' : 'should have failed');
  return hasFailed === source.expectsFailure ? 'passed' : 'failed';
}

/** @throws if the setup fails. */
export async function* checkTutorial(
  markdown: string,
  options: CheckOptions,
): AsyncGenerator<BlockResult> {
  const sources = findMarkdownBlocks(markdownParser().parse(markdown)).map((source) => {
    let { text } = source;
    for (const [name, value] of options.values) text = text.replaceAll(name, () => value);
    return { ...source, text };
  });
  const blocks = parseBlocks(sources);
  const runner = new Runner(startCluster(options.run));
  await setUp(runner, options.setup, new ScriptedReader(options));
  for (const [at, source] of sources.entries()) {
    const block = blocks[at];
    if (block === undefined) continue;

    const run = new BlockRun();
    const reader = new ScriptedReader(options, blocks.slice(0, at));
    await runner.run(block, run, reader);
    await runner.settle();
    await runner.wait(options.pauseMs);
    await runner.reportGaps(run);

    const verdict = judge(source, run, reader);
    yield { line: source.line, block, verdict, notes: reader.notes, output: run.state.output };
  }
}
