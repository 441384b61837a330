// What the runner needs from its host, which is either the page or `terrarium check`.
import type { Command, HomeFile, TerminalPlace } from '#actions/command.ts';
import type { EventId } from '#kernel/host.ts';
import type { Answer } from '#session/answers.ts';
import type { Query, TerminalOutput } from '#session/protocol.ts';
import type { Placeholder } from './placeholders.ts';

export interface Cluster {
  /** Measures how long the runner has waited. */
  nowMs(): number;
  /** Advances simulated time slightly. */
  tick(): Promise<void>;
  /** A background command must not take the reader away from the terminal on display. */
  send(command: Command, options?: { readonly isBackground: true }): Promise<EventId>;
  query<Q extends Query>(query: Q): Promise<Answer<Q> | undefined>;
  onOutput(listener: (output: TerminalOutput) => void): void;
  /** For a cluster that runs in real time: runs it faster while the reader is only waiting. */
  setFastForward?(isOn: boolean): void;
}

/**
 * Why the runner isn't sure that it should replace a file. `edited`: the file has changes that
 * didn't come from a block. `outdated`: a later block has applied another version of its objects.
 * `invalid`: the file is valid YAML, and the block isn't. `excerpt`: the block only repeats some of
 * the file's lines. `unrelated`: the author's own file has none of the block's objects.
 */
export type Doubt = 'edited' | 'outdated' | 'invalid' | 'excerpt' | 'unrelated';

/** Supplies whatever a block is missing. */
export interface Reader {
  /** All commands on the page, including those that haven't run yet. */
  readonly pageCommands: readonly string[];
  /** The images that the page expects to fail to pull. */
  readonly missingImages: readonly string[];
  /** The path of the folder that holds the author's files, if it's known. */
  readonly folder: string | undefined;
  /** A value for each placeholder in the text. Undefined stops the block. */
  chooseValues(
    text: string,
    placeholders: readonly Placeholder[],
  ): Promise<ReadonlyMap<string, string> | undefined>;
  /** The author's file with this name, or the files in that folder. */
  findFiles(name: string, isManifest: boolean): Promise<readonly HomeFile[]>;
  confirmReplace(name: string, doubt: Doubt): Promise<boolean>;
  download(url: string, place: TerminalPlace): Promise<string | undefined>;
  /** Polled while a command runs. Returning true interrupts it and stops the block. */
  givesUp?(waitedMs: number, isEditing: boolean): boolean;
}
