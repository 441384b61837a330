// One remote command for exec or attach, over either a WebSocket or SPDY streams.
import { ByteTextDecoder, bytesOfText } from '#lib/byte-text.ts';
import type { ExternalResponse } from '#session/protocol.ts';
import type { ExternalRequestHead } from '#actions/command.ts';
import { forTerminal, LineDiscipline } from './line-discipline.ts';
import type { OpenRequest, ExternalRequests } from '../proxy/external-requests.ts';

export interface Channels {
  /** Upgrades the connection. */
  accept(): void;
  /** Rejects the request with a plain HTTP response. */
  reject(code: number, body: string, type: string): void;
  stdout(data: Uint8Array): void;
  stderr(data: Uint8Array): void;
  /** Sends the final Status. */
  finish(status: object): void;
}

/**
 * Parses a flag as the API server does: anything but false is true (the Python client sends True).
 */
export const isTrue = (value: string): boolean => value !== '0' && value.toLowerCase() !== 'false';
export const isOn = (query: ExternalRequestHead['query'], flag: string): boolean =>
  query.some(([name, value]) => name === flag && isTrue(value));

interface ExecFrame {
  readonly stdout?: string;
  readonly stderr?: string;
  readonly exitCode?: number;
  readonly error?: string;
}

export class RemoteCommand {
  private readonly channels: Channels;
  private readonly request: OpenRequest;
  private readonly decoder = new ByteTextDecoder();
  private readonly terminal: LineDiscipline | undefined;
  private readonly attached: boolean;
  private accepted = false;
  private ended = false;

  constructor(requests: ExternalRequests, head: ExternalRequestHead, channels: Channels) {
    this.channels = channels;
    this.attached = head.path.endsWith('/attach');

    const tty = isOn(head.query, 'tty');
    if (tty)
      this.terminal = new LineDiscipline({
        input: (text) => this.request.send({ stdin: text }),
        endOfInput: () => this.eof(),
        echo: (text) => this.out('stdout', text),
      });
    this.request = requests.begin(head, {
      respond: (answer) => this.respond(answer),
      data: (frame) => this.take(frame as ExecFrame),
      end: () => this.finish({ metadata: {}, status: 'Success' }),
      fail: (message) => {
        if (this.accepted) this.finish(failure(message));
        else channels.reject(502, message, 'text/plain');
      },
    });
  }

  stdin(data: Uint8Array): void {
    const text = this.decoder.decode(data);
    if (text === '') return;
    if (this.terminal === undefined) this.request.send({ stdin: text });
    else this.terminal.type(text);
  }

  eof(): void {
    const rest = this.decoder.decode(new Uint8Array(), true);
    if (rest !== '') this.request.send({ stdin: rest });
    this.request.send({ eof: true });
  }

  /** Handles a resize message from the client, such as `{"Width":80,"Height":24}`. */
  resize(text: string): void {
    try {
      const { Width, Height } = JSON.parse(text) as {
        readonly Width?: unknown;
        readonly Height?: unknown;
      };
      if (typeof Width === 'number' && typeof Height === 'number')
        this.request.send({ resize: { width: Width, height: Height } });
    } catch {
      // Not a valid size, so ignore it.
    }
  }

  hangUp(): void {
    this.ended = true;
    this.request.hangUp();
  }

  private respond(answer: ExternalResponse & { readonly answer: 'respond' }): void {
    // As in the real API server, its own errors are plain responses, while backend errors go over
    // the upgraded connection.
    const failed = !answer.streaming || answer.status >= 300;
    const { body } = answer;
    const text = typeof body === 'string' ? body : JSON.stringify(body ?? {});
    if (failed && answer.status < 500)
      return this.channels.reject(
        answer.status,
        text,
        typeof body === 'string' ? 'text/plain' : 'application/json',
      );
    this.accepted = true;
    this.channels.accept();
    if (failed) this.finish(typeof body === 'object' && body !== null ? body : failure(text));
  }

  private take({ stdout, stderr, exitCode, error }: ExecFrame): void {
    if (stdout !== undefined)
      this.out('stdout', this.terminal === undefined ? stdout : forTerminal(stdout));
    if (stderr !== undefined) this.out('stderr', stderr);
    if (error !== undefined) this.finish(failure(error));
    // An attached client did not start the command and does not get its exit code.
    if (exitCode !== undefined)
      this.finish(
        exitCode === 0 || this.attached ? { metadata: {}, status: 'Success' } : exited(exitCode),
      );
  }

  private out(stream: 'stdout' | 'stderr', text: string): void {
    if (!this.ended && this.accepted) this.channels[stream](bytesOfText(text));
  }

  private finish(status: object): void {
    if (this.ended) return;
    this.ended = true;
    this.channels.finish(status);
  }
}

function exited(code: number): object {
  return {
    metadata: {},
    status: 'Failure',
    reason: 'NonZeroExitCode',
    message: `command terminated with non-zero exit code: exit status ${code}`,
    details: { causes: [{ reason: 'ExitCode', message: String(code) }] },
  };
}

function failure(message: string): object {
  return { metadata: {}, status: 'Failure', reason: 'InternalError', message, code: 500 };
}
