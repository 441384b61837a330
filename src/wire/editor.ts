// Lets a simulated program ask the user to edit text. The program emits a trace event and waits;
// the session shows an editor, and returns what the user saves.
import { notSimulated } from '#lib/not-simulated.ts';
import type { Host, Mailbox } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { World } from '#kernel/world.ts';

export interface EditRequest {
  /** The name of the file or object being edited, e.g. `deployment.apps/web`. */
  readonly what: string;
  readonly text: string;
  /** The editor whose key bindings the user expects. */
  readonly keys: 'vi' | 'nano';
}

/** `editor` is the waiting process's pid. */
export interface EditorEvent extends EditRequest {
  readonly type: 'editor.opened';
  readonly editor: number;
  /** Why the text could not be written. */
  readonly problem?: string;
}

/** The editor's status message about another file, and that file's text if it was read. */
interface EditorReply {
  readonly message: string;
  readonly text?: string;
}

export interface EditorReplyEvent extends EditorReply {
  readonly type: 'editor.replied';
  readonly editor: number;
}

/** File access for the program that opened an editor. */
export interface EditorFiles {
  /**
   * Writes the open file. On failure, returns the reason, and the editor reopens with that text.
   */
  write(text: string): string | undefined;
  otherFile(other: NonNullable<EditorStep['other']>, text: string): EditorReply;
}

/**
 * The user's action in an editor: `:w` sets both fields, `:wq` only the text, and `:q!` neither.
 */
export interface EditorStep {
  readonly text?: string;
  readonly staysOpen?: true;
  /** Reads or writes this file instead of the open one. The editor stays open. */
  readonly other?: { readonly verb: 'read' | 'write' | 'overwrite'; readonly name: string };
}

const view = 'editor';
const noFiles: EditorReply = { message: notSimulated('other files in this editor') };

/**
 * Waits until the user closes the editor, and returns the last saved text. A process can open only
 * one editor at a time.
 */
export function* editText(host: Host, request: EditRequest, files?: EditorFiles): Task<string> {
  const steps = host.tasks.mailbox<EditorStep>();
  host.trace.expose(view, () => steps);

  const open = (again?: Partial<EditorEvent>) =>
    host.trace.emit<EditorEvent>({ type: 'editor.opened', editor: host.pid, ...request, ...again });
  const cause = open();
  let written = request.text;
  try {
    for (;;) {
      const { text, staysOpen, other } = (yield* steps.take()) ?? {};
      // Attribute the following work to the command that opened the editor.
      host.trace.follow(cause);
      if (other !== undefined) {
        const reply = files?.otherFile(other, text ?? '') ?? noFiles;
        host.trace.emit<EditorReplyEvent>({ type: 'editor.replied', editor: host.pid, ...reply });
        continue;
      }

      if (text !== undefined) {
        const problem = files?.write(text);
        if (problem !== undefined) {
          open({ text, problem });
          continue;
        }

        written = text;
      }

      if (staysOpen === undefined) return written;
    }
  } finally {
    steps.close();
  }
}

/**
 * The mailbox for the user's editor actions, or undefined if that process isn't waiting for text.
 */
export function findEditor(
  world: World,
  machine: string,
  editor: number,
): Mailbox<EditorStep> | undefined {
  const process = world
    .machine(machine)
    .processes()
    .find(({ pid }) => pid === editor);
  const steps =
    process && (world.view(machine, process.name, view) as Mailbox<EditorStep> | undefined);

  return steps?.closed === false ? steps : undefined;
}
