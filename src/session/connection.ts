// The client side of the session protocol. It assigns ids to commands and queries, and matches each
// reply to its request. The page, the figures and `local-session.ts` all use it.
import type { Command } from '#actions/command.ts';
import type { Answer } from './answers.ts';
import type { Control, FromSession, Query, ToSession } from './protocol.ts';

export type CommandReply = Extract<FromSession, { readonly kind: 'accepted' | 'refused' }>;
/** A message that isn't the reply to a command or a query. */
export type SessionEvent = Exclude<FromSession, CommandReply | { readonly kind: 'answer' }>;

/** Replies go to callbacks, not promises, so that they stay in order with the events. */
export class SessionConnection {
  private readonly post: (message: ToSession) => void;
  private readonly onEvent: (event: SessionEvent) => void;
  private readonly commands = new Map<number, (reply: CommandReply) => void>();
  private readonly queries = new Map<number, (answer: unknown) => void>();
  private nextId = 1;

  constructor(post: (message: ToSession) => void, onEvent: (event: SessionEvent) => void) {
    this.post = post;
    this.onEvent = onEvent;
  }

  command(command: Command, startsStory: boolean, onReply: (reply: CommandReply) => void): void {
    const id = this.nextId++;
    this.commands.set(id, onReply);
    this.post({ kind: 'command', id, command, ...(startsStory ? { startsStory } : {}) });
  }

  query<Q extends Query>(query: Q, onAnswer: (answer: Answer<Q> | undefined) => void): void {
    const id = this.nextId++;
    this.queries.set(id, onAnswer as (answer: unknown) => void);
    this.post({ kind: 'query', id, query });
  }

  control(control: Control): void {
    this.post({ kind: 'control', control });
  }

  /** Call this with every message from the session. */
  receive(message: FromSession): void {
    switch (message.kind) {
      case 'accepted':
      case 'refused':
        return take(this.commands, message.id)?.(message);
      case 'answer':
        return take(this.queries, message.id)?.(message.answer);
      default:
        return this.onEvent(message);
    }
  }

  /** Rejects the pending commands, and responds to the pending queries with undefined. */
  cancelPending(): void {
    for (const id of this.commands.keys())
      this.receive({ kind: 'refused', id, refusal: { key: 'no-run', params: {} } });
    for (const id of this.queries.keys()) this.receive({ kind: 'answer', id, answer: undefined });
  }
}

function take<T>(pending: Map<number, T>, id: number): T | undefined {
  const found = pending.get(id);
  pending.delete(id);
  return found;
}
