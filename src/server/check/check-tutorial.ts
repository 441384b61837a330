// Runs the blocks of a Markdown tutorial in a simulated cluster, and checks each command.
import type { Run } from '#actions/run.ts';
import type { Answer } from '#session/answers.ts';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { openingMs } from '#session/run/opening.ts';
import type { Query, TerminalOutput } from '#session/protocol.ts';
import { answer, type Question } from '#session/queries/queries.ts';
import { BlockRun } from '#tutorial/block-run.ts';
import {
  allCommands,
  candidatesFor,
  findMissingImages,
  parseBlocks,
  type Block,
} from '#tutorial/block.ts';
import type { Cluster, Reader } from '#tutorial/context.ts';
import {
  findMarkdownBlocks,
  markdownParser,
  unwrapMkDocs,
  type MarkdownBlock,
} from '#tutorial/markdown.ts';
import { Runner } from '#tutorial/runner.ts';
import { setUp, type Setup } from '#tutorial/setup.ts';
import { splitIntoSteps, type Step } from './steps.ts';

export const verdicts = ['passed', 'failed', 'not simulated', 'needs input', 'skipped'] as const;
export type StepVerdict = (typeof verdicts)[number];

export interface StepResult {
  readonly line: number;
  readonly title: string;
  readonly verdict: StepVerdict;
  /** What was substituted, what is missing, or why the step was interrupted or skipped. */
  readonly notes: readonly string[];
  readonly output: string;
}

export interface CheckOptions extends Pick<Reader, 'findFiles' | 'folder'> {
  readonly run: Run;
  readonly setup: Setup;
  /** Text to replace in every block, such as `<pod-name>`. */
  readonly values: ReadonlyMap<string, string>;
  /**
   * Fills in a placeholder with the first matching live object, and does the same for a missing
   * or outdated file.
   */
  readonly picksFirst: boolean;
  /** Simulated time between two blocks, after the pods have settled. */
  readonly pauseMs: number;
  readonly download: (url: string) => Promise<string | undefined>;
}

const damages = { invalid: 'not valid YAML', excerpt: 'only a part of it' };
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
      // The tutorial's readers will run it in a page.
      live.checkSize('page');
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

interface ParsedPage {
  readonly sources: readonly MarkdownBlock[];
  readonly blocks: readonly (Block | undefined)[];
}

/** Simulates the reader for one step, and records what it did. */
class ScriptedReader implements Reader {
  readonly notes: string[] = [];
  needsInput = false;
  readonly pageCommands: readonly string[];
  readonly missingImages: readonly string[];
  readonly folder: string | undefined;
  private readonly options: CheckOptions;
  private readonly above: readonly (Block | undefined)[];

  /** `at` is the index of the block that it reads. */
  constructor(options: CheckOptions, { sources, blocks }: ParsedPage, at: number) {
    this.options = options;
    this.pageCommands = allCommands(blocks);
    this.missingImages = findMissingImages(sources);
    this.folder = options.folder;
    this.above = blocks.slice(0, at);
  }

  readonly findFiles: Reader['findFiles'] = async (name, isManifest) => {
    const files = await this.options.findFiles(name, isManifest);
    const [text] = candidatesFor({ name, isManifest }, this.above);
    if (files.length > 0 || !this.options.picksFirst || text === undefined) return files;
    this.notes.push(`used the manifest above for ${name}`);
    return [{ name, text }];
  };

  readonly chooseValues: Reader['chooseValues'] = async (_, placeholders) => {
    const values = new Map<string, string>();
    for (const { text, choices } of placeholders) {
      const value = this.options.picksFirst ? choices[0] : undefined;
      if (value === undefined) return this.lack(`${text} needs a value`);
      this.notes.push(`used ${value} for ${text}`);
      values.set(text, value);
    }

    return values;
  };

  readonly confirmReplace: Reader['confirmReplace'] = async (name, doubt) => {
    // There's no reader here, so any edits came from the tutorial's own commands.
    if (doubt === 'edited') return true;
    if (doubt === 'unrelated') {
      this.notes.push(`replaced ${name}, which had other objects`);
      return true;
    }

    if (doubt !== 'outdated') {
      this.lack(`kept ${name}, because this block is ${damages[doubt]}`);
      return false;
    }

    if (this.options.picksFirst) this.notes.push(`updated ${name} with the manifest above`);
    else this.lack(`${name} is older than a manifest above. Name the file above that manifest`);
    return this.options.picksFirst;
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

interface Attempt {
  readonly step: Step;
  readonly run: BlockRun;
  readonly reader: ScriptedReader;
}

function verdictOf({ step, run, reader }: Attempt): StepVerdict {
  if (step.block === undefined) return step.isManual ? 'needs input' : 'skipped';
  if (reader.needsInput) return 'needs input';
  if (run.state.isNotSimulated) return 'not simulated';
  return run.failure === undefined ? 'passed' : 'failed';
}

function resultOf(attempt: Attempt): StepResult {
  const { step, run, reader } = attempt;
  const { output, addOns = [], standIns = [] } = run.state;
  const notes = [
    ...step.notes,
    ...reader.notes,
    ...addOns.map((name) => `started ${name}`),
    ...standIns.map((image) => `assumed that the image ${image} exists, and ran a stand-in`),
  ];

  return { line: step.line, title: step.title, verdict: verdictOf(attempt), notes, output };
}

/** In a block that is marked `expect-failure`, at least one command must fail. */
function expectFailure(results: readonly StepResult[]): StepResult[] {
  const last = results.findLast(({ verdict }) => verdict !== 'skipped');
  const allPassed = results.every(({ verdict }) => verdict === 'passed' || verdict === 'skipped');

  return results.map((result): StepResult => {
    if (result.verdict === 'failed')
      return { ...result, verdict: 'passed', notes: [...result.notes, 'failed as expected'] };
    if (allPassed && result === last)
      return { ...result, verdict: 'failed', notes: [...result.notes, 'should have failed'] };
    return result;
  });
}

/** Each step has its own run, so that one step's trouble can't hide the result of another. */
async function runSteps(runner: Runner, attempts: readonly Attempt[], pauseMs: number) {
  let previous: BlockRun | undefined;
  for (const { step, run, reader } of attempts) {
    if (step.block === undefined) continue;

    if (previous !== undefined) await runner.pauseBefore(allCommands([step.block]).join(), run);
    await runner.run(step.block, run, reader);
    previous = run;
  }

  if (previous === undefined) return;

  await runner.settle();
  await runner.wait(pauseMs);
  await runner.reportGaps(previous);
}

function readSources(markdown: string, values: CheckOptions['values']): MarkdownBlock[] {
  return findMarkdownBlocks(markdownParser().parse(unwrapMkDocs(markdown))).map((source) => {
    let { text } = source;
    for (const [name, value] of values) text = text.replaceAll(name, () => value);
    return { ...source, text };
  });
}

/** @throws if the setup fails. */
export async function* checkTutorial(
  markdown: string,
  options: CheckOptions,
): AsyncGenerator<StepResult> {
  const sources = readSources(markdown, options.values);
  const blocks = parseBlocks(sources);
  const runner = new Runner(startCluster(options.run));
  await setUp(runner, options.setup, new ScriptedReader(options, { sources, blocks }, 0));

  for (const [at, source] of sources.entries()) {
    const attempts = splitIntoSteps(source, blocks[at]).map((step) => ({
      step,
      run: new BlockRun(),
      reader: new ScriptedReader(options, { sources, blocks }, at),
    }));
    await runSteps(runner, attempts, options.pauseMs);

    const results = attempts.map(resultOf);
    yield* source.expectsFailure ? expectFailure(results) : results;
  }
}
