// Keeps a record of each connection that an application leaves open after it got an answer.
import type { KernelEvent, MessageEvent, TraceEvent } from '#kernel/world.ts';
import type { HttpFrame } from '#wire/http/http.ts';
import type { ReducerContext } from '../reducer-context.ts';
import type { ConnectionRecord } from '../records.ts';

/**
 * A connection is kept once it carries a request at the first age, or is still open at the second.
 * By default a stand-in reuses one for a second, and closes it after four.
 */
const keptAfterMs = { used: 1500, idle: 5000 };

interface OpenConnection {
  readonly opened: KernelEvent & { readonly type: 'net.opened' };
  readonly sinceMs: number;
  isAnswered: boolean;
  isReused: boolean;
  /** When the client sent the oldest message that nothing has followed from the server. */
  askedMs: number | undefined;
  /** The server's machine has lost power, or the latest message didn't get through. */
  fault: 'power' | 'network' | undefined;
  shown: ConnectionRecord | undefined;
}

export class ConnectionReducer {
  private readonly open = new Map<number, OpenConnection>();
  private nextSweepMs = 0;

  /** Takes the events and the reports of the network, and the events of machines. */
  see(context: ReducerContext, event: TraceEvent): void {
    const data = event.data as KernelEvent;
    switch (data.type) {
      case 'net.opened':
        if (data.family === 'data')
          this.open.set(data.connection, {
            opened: data,
            sinceMs: event.atMs,
            isAnswered: false,
            isReused: false,
            askedMs: undefined,
            fault: undefined,
            shown: undefined,
          });
        return;
      case 'net.closed':
      case 'net.abandoned':
        return this.end(context, data.connection);
      case 'machine.off':
        for (const [id, each] of this.open) {
          if (each.opened.from.machine === data.name) this.end(context, id);
          else if (each.opened.to.machine === data.name) each.fault = 'power';
        }

        return;
      default:
    }
  }

  seeMessage(atMs: number, { connection, from, body, lost }: MessageEvent): void {
    const open = this.open.get(connection);
    if (open === undefined) return;

    if (open.fault !== 'power') open.fault = lost ? 'network' : undefined;

    const client = open.opened.from;
    if (from.process === client.process && from.machine === client.machine) {
      const isRequest = (body as HttpFrame | null | undefined)?.kind === 'request';
      open.isReused ||= isRequest && atMs - open.sinceMs >= keptAfterMs.used;
      open.askedMs ??= atMs;
    } else if (!lost) {
      open.isAnswered = true;
      open.askedMs = undefined;
    }
  }

  /** Records change once a second, so that the requests on a connection don't each cause a change. */
  sweep(context: ReducerContext): void {
    if (context.nowMs < this.nextSweepMs) return;
    this.nextSweepMs = context.nowMs + 1000;

    for (const open of this.open.values()) {
      const { opened, sinceMs, shown } = open;
      const isKept = open.isReused || context.nowMs - sinceMs >= keptAfterMs.idle;
      const stuckSinceMs = open.fault && open.askedMs;
      if (!open.isAnswered || !isKept || (shown && shown.stuckSinceMs === stuckSinceMs)) continue;

      const { connection, from, to, source, remote, target, path } = opened;
      const id = `connection:${connection}`;
      const ends = { from, to, source, remote, target, path };
      open.shown = { table: 'connection', id, ...ends, sinceMs, stuckSinceMs };
      context.put(open.shown);
    }
  }

  private end(context: ReducerContext, connection: number): void {
    const id = this.open.get(connection)?.shown?.id;
    this.open.delete(connection);
    if (id !== undefined) context.remove(id);
  }
}
