// A forwarded port. Node's HTTP parser turns the client's HTTP or HTTPS bytes into simulated
// requests. Other protocols are passed through as text.
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { Duplex } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import type { TLSSocket } from 'node:tls';
import type { ExternalResponse } from '#session/protocol.ts';
import type { ExternalRequestHead } from '#actions/command.ts';
import type { HttpFrame } from '#wire/http/http.ts';
import type { TlsMessage } from '#wire/security/tls-handshake.ts';
import { guardRequests } from '../proxy/guard.ts';
import type { Listener, OpenRequest, ExternalRequests } from '../proxy/external-requests.ts';
import { beginsTls, notTls, type PortTls, type ServerHello } from './port-tls.ts';
import { headOf, readBytes, withBody } from '../proxy/request-head.ts';
import { writeAnswer } from '../proxy/write-answer.ts';

export interface PortClient {
  write(data: Buffer): void;
  /** Sends a message on the error channel. */
  error(message: string): void;
  /** Closes the client's connection. */
  close(): void;
}

const maxBodyBytes = 16 * 1024 * 1024;
const httpStart = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|CONNECT|TRACE) /;
/**
 * Simulated connections have no half-close. After the client stops writing, the connection closes
 * once it is idle for this long.
 */
const lastAnswerMs = 2000;
const parser = createServer(
  guardRequests((incoming, outgoing) => {
    const connection = connections.get(incoming.socket as unknown as Duplex);
    if (connection === undefined) return void outgoing.destroy();
    return connection.serve(incoming, outgoing);
  }),
);
parser.keepAliveTimeout = 0;
parser.requestTimeout = 0;
parser.headersTimeout = 0;

const connections = new WeakMap<Duplex, ForwardedPort>();

/** One connection to one port of a pod. */
export class ForwardedPort {
  private readonly duplex: Duplex;
  private readonly client: PortClient;
  private readonly request: OpenRequest;
  private readonly answers = new Map<number, Listener>();
  private readonly tls: PortTls;
  private nextStream = 1;
  private begun = false;
  private wantsTls = false;
  /** Set once the program in the pod has accepted the client's TLS handshake. */
  private secure: { readonly socket: TLSSocket; shown: boolean } | undefined;
  private done = false;
  /** Set while the connection carries plain text. */
  private decoder: StringDecoder | undefined;
  private lastAnswer: NodeJS.Timeout | undefined;

  /** `open`: the request that opens the port. */
  constructor(
    requests: ExternalRequests,
    tls: PortTls,
    open: ExternalRequestHead,
    client: PortClient,
  ) {
    this.tls = tls;
    this.client = client;
    this.duplex = new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, _encoding, callback) => {
        client.write(chunk);
        callback();
      },
      final: (callback) => {
        this.close();
        callback();
      },
      destroy: (_error, callback) => {
        this.close();
        callback(null);
      },
    });
    this.duplex.on('error', () => this.close());
    this.request = requests.begin(open, {
      respond: (answer) => {
        if (answer.status >= 300) this.fail(messageOf(answer));
      },
      data: (frame) =>
        this.take(frame as HttpFrame | TlsMessage | { readonly error: string } | string),
      end: () => this.end(),
      fail: (message) => this.fail(message),
    });
  }

  /**
   * Detects the protocol from the first bytes. TLS bytes are held until it's known whether the
   * pod's program supports TLS.
   */
  receive(data: Buffer): void {
    if (this.done || data.length === 0) return;
    if (!this.begun) {
      this.begun = true;
      this.wantsTls = beginsTls(data);
      if (this.wantsTls) this.request.send({ tls: { serverName: 'localhost' } });
      else if (httpStart.test(data.toString('latin1', 0, 8))) this.parse(this.duplex);
      else this.decoder = new StringDecoder('utf8');
    }

    if (this.decoder !== undefined) return this.request.send({ text: this.decoder.write(data) });
    this.duplex.push(data);
  }

  private parse(socket: Duplex): void {
    connections.set(socket, this);
    parser.emit('connection', socket);
  }

  /** The client has stopped writing. Pending responses are still sent. */
  finish(): void {
    if (this.decoder !== undefined || !this.begun) return this.awaitLastAnswer();
    if (!this.done && this.answers.size === 0) this.close();
    else this.duplex.push(null);
  }

  private awaitLastAnswer(): void {
    clearTimeout(this.lastAnswer);
    this.lastAnswer = setTimeout(() => this.close(), lastAnswerMs);
  }

  close(): void {
    clearTimeout(this.lastAnswer);
    if (this.done) return;
    this.done = true;
    this.request.hangUp();
    this.client.close();
    this.duplex.destroy();
  }

  async serve(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const bytes = await readBytes(incoming, maxBodyBytes);
    if (bytes === 'too large')
      return void outgoing.writeHead(413).end(`the limit is ${maxBodyBytes} bytes\n`);
    if (bytes === 'gone' || this.done) return void outgoing.destroy();

    const stream = this.nextStream;
    this.nextStream += 2;
    this.answers.set(
      stream,
      writeAnswer(outgoing, () => outgoing.destroy()),
    );

    const head = this.identified(headOf(incoming));
    this.request.send({
      http: withBody(
        { ...head, headers: { ...head.headers, host: incoming.headers.host ?? '' } },
        bytes,
      ),
      stream,
    });
  }

  /**
   * The first request completes the simulated handshake, because its headers may identify the
   * client.
   */
  private identified(head: ExternalRequestHead): ExternalRequestHead {
    const { secure } = this;
    if (secure === undefined) return head;

    const { certificate, ...rest } = this.tls.identify(secure.socket, head);
    if (!secure.shown) this.request.send({ tls: { certificate: certificate ?? '' } });
    secure.shown = true;
    return rest;
  }

  private fail(message: string): void {
    if (!this.done) this.client.error(message);
    this.close();
  }

  /** The program has closed the connection. Buffered data still goes to the client. */
  private end(): void {
    if (this.secure === undefined) this.close();
    else this.secure.socket.end();
  }

  private take(frame: HttpFrame | TlsMessage | { readonly error: string } | string): void {
    if (typeof frame === 'string') {
      this.client.write(Buffer.from(frame));
      if (this.lastAnswer !== undefined) this.awaitLastAnswer();
      return;
    }

    if ('error' in frame) return this.fail(frame.error);
    if (frame.kind === 'tls-server-hello') return this.begin(frame);
    // A plain HTTP server responds to a TLS hello with `goaway`.
    if (
      frame.kind === 'tls-alert' ||
      (frame.kind === 'goaway' && this.wantsTls && this.secure === undefined)
    )
      return this.refuse();
    if (!('stream' in frame)) return;

    const listener = this.answers.get(frame.stream);
    if (listener === undefined) return;
    switch (frame.kind) {
      case 'response':
        listener.respond({ answer: 'respond', ...frame.response, streaming: frame.open });
        if (frame.open) return;
        break;
      case 'data':
        return listener.data(frame.data);
      case 'end':
        break;
      case 'reset':
        this.answers.delete(frame.stream);
        return listener.fail(frame.reason);
      default:
        return;
    }

    this.answers.delete(frame.stream);
    listener.end();
  }

  private begin(hello: ServerHello): void {
    if (this.done || this.secure !== undefined) return;

    const socket = this.tls.accept(this.duplex, hello);
    socket.on('error', () => this.close());
    this.secure = { socket, shown: false };
    this.parse(socket);
  }

  /**
   * Closes the connection because the program doesn't support TLS (before the client's handshake)
   * or rejected the certificate (after it).
   */
  private refuse(): void {
    if (this.secure === undefined) this.client.write(notTls);
    this.close();
  }
}

function messageOf(answer: ExternalResponse & { readonly answer: 'respond' }): string {
  const { body } = answer;
  const message = (body as { readonly message?: unknown } | undefined)?.message;
  if (typeof message === 'string') return message;
  return typeof body === 'string' ? body.trim() : `status ${answer.status}`;
}
