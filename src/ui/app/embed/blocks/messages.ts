// The messages between a page's runnable blocks and the frame that holds their cluster. They are
// internal: both ends always come from the same build.
import type { HomeFile } from '#actions/command.ts';
import type { BlockState } from '#tutorial/block-run.ts';
import type { Block } from '#tutorial/block.ts';
import type { Doubt, Reader } from '#tutorial/context.ts';
import type { Placeholder } from '#tutorial/placeholders.ts';
import type { Settings } from '../../../storage/settings.ts';

export type Question =
  | {
      readonly wants: 'values';
      readonly text: string;
      readonly placeholders: readonly Placeholder[];
    }
  | { readonly wants: 'files'; readonly name: string; readonly isManifest: boolean }
  | { readonly wants: 'replace'; readonly name: string; readonly doubt: Doubt }
  | { readonly wants: 'download'; readonly url: string };

export type PageFacts = Pick<Reader, 'pageCommands' | 'missingImages' | 'folder'>;

export interface Reply {
  readonly text?: string | undefined;
  readonly files?: readonly HomeFile[];
  readonly values?: ReadonlyMap<string, string> | undefined;
  readonly isConfirmed?: boolean | undefined;
}

/** `id` identifies one run of one block. The author's setup commands have id 0. */
export type ToFrame =
  /** With `settles`, `released` is sent only after the pods have settled. */
  | {
      readonly type: 'run';
      readonly id: number;
      readonly block: Block;
      readonly settles: boolean;
      readonly about: PageFacts;
    }
  | { readonly type: 'stop' | 'explain'; readonly id: number }
  | { readonly type: 'reply'; readonly id: number; readonly reply: Reply }
  | { readonly type: 'appearance'; readonly settings: Settings }
  | { readonly type: 'leave-story' };

export type FromFrame =
  | { readonly type: 'ready' }
  | { readonly type: 'failed'; readonly message: string }
  /** The terminal needs the reader's attention. */
  | { readonly type: 'attention'; readonly canWait?: true }
  | { readonly type: 'story'; readonly isOpen: boolean }
  | { readonly type: 'state'; readonly id: number; readonly state: BlockState }
  | { readonly type: 'question'; readonly id: number; readonly question: Question }
  | { readonly type: 'has-story'; readonly id: number }
  /** The next block may start. */
  | { readonly type: 'released'; readonly id: number; readonly hasFailed: boolean };
