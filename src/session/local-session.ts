// A session in the caller's own thread, with the same client that the page uses. The caller supplies
// the clock, and calls `session.advance()`.
import type { Answer } from './answers.ts';
import { SessionConnection, type SessionEvent } from './connection.ts';
import type { Query } from './protocol.ts';
import { Session } from './session.ts';

type Options = Omit<ConstructorParameters<typeof Session>[0], 'send'>;

export class LocalSession {
  readonly session: Session;
  readonly connection: SessionConnection;

  constructor(options: Options, onEvent: (event: SessionEvent) => void) {
    this.connection = new SessionConnection((message) => this.session.receive(message), onEvent);
    this.session = new Session({ ...options, send: (message) => this.connection.receive(message) });
  }

  /** Finishes any replay, search or trial that is under way. */
  settle(): void {
    while (this.session.busy) this.session.advance();
  }

  /** Undefined if the answer needs time, as a trial's does, unless `wait` provides that time. */
  query<Q extends Query>(query: Q, wait?: () => void): Answer<Q> | undefined {
    let result: Answer<Q> | undefined;
    this.connection.query(query, (answer) => (result = answer));
    wait?.();
    return result;
  }
}
