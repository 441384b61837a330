// Serializes a simulated response for an external client.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { bytesOfText } from '#lib/byte-text.ts';
import type { ExternalResponse } from '#session/protocol.ts';
import { wantsIndentedJson } from '#wire/http/http-text.ts';
import type { Listener } from './external-requests.ts';
import { protobufType, writeProtobuf, writeWatchFrame } from '../protobuf/write-body.ts';
import { kinds } from '#api/registry.ts';

export function wantsPrettyJson({ url = '', headers }: IncomingMessage): boolean {
  const [path = '', query] = url.split('?');
  return wantsIndentedJson(
    path,
    new URLSearchParams(query).get('pretty') ?? '',
    headers['user-agent'],
  );
}

/**
 * Whether the client accepts only protobuf and we can provide it. Clients that also accept JSON get
 * JSON, and the rest get a 406.
 */
export function needsProtobuf({ url = '', headers }: IncomingMessage): boolean {
  if (headers.accept !== protobufType) return false;

  const group = url.startsWith('/api/v1/') ? '' : /^\/apis\/([^/]+)\/[^/]+\/./.exec(url)?.[1];
  // Exclude signing requests, whose certificates are rewritten as text on the way out.
  return (
    group !== 'apiextensions.k8s.io' &&
    group !== 'certificates.k8s.io' &&
    kinds.some((kind) => kind.group === group)
  );
}

/** Converts a JSON response or watch to protobuf before passing it to `listener`. */
export function asProtobuf(listener: Listener): Listener {
  return {
    ...listener,
    respond(answer) {
      const body = writeProtobuf(answer.body);
      const isWatch = answer.streaming && answer.headers['content-type']?.includes('json') === true;
      const headers = {
        ...answer.headers,
        'content-type': isWatch ? `${protobufType};stream=watch` : protobufType,
      };
      listener.respond(isWatch || body !== undefined ? { ...answer, headers, body } : answer);
    },
    data: (frame) => listener.data(writeWatchFrame(frame) ?? frame),
  };
}

export interface Writing {
  /** Transforms the text just before it is written. */
  readonly translate?: ((text: string) => string) | undefined;
  readonly indented?: boolean;
}

/** `onFail` is called only if nothing has been written yet. */
export function writeAnswer(
  outgoing: ServerResponse,
  onFail: (message: string) => void,
  { translate, indented = false }: Writing = {},
): Listener {
  let isJson = false;
  const translated = (bytes: Uint8Array): Uint8Array =>
    translate === undefined
      ? bytes
      : Buffer.from(translate(Buffer.from(bytes).toString('utf8')), 'utf8');

  return {
    respond: (answer) => {
      isJson = begin(outgoing, answer, translated, indented);
    },
    data: (frame) => void outgoing.write(translated(frameBytes(frame, isJson))),
    end: () => void outgoing.end(),
    fail: (message) => {
      if (outgoing.headersSent) outgoing.destroy();
      else onFail(message);
    },
  };
}

/**
 * Writes the head, and the body of a non-streaming response. Returns whether stream frames are JSON
 * lines.
 */
function begin(
  outgoing: ServerResponse,
  { status, headers: given, body, streaming }: ExternalResponse & { readonly answer: 'respond' },
  translated: (bytes: Uint8Array) => Uint8Array,
  indented: boolean,
): boolean {
  const headers: Record<string, string> = {};
  for (const [name, value] of Object.entries(given)) headers[name] = headerText(value);
  delete headers['content-length'];
  delete headers['transfer-encoding'];
  delete headers['connection'];

  const bytes = body === undefined ? undefined : translated(bytesOf(body, indented));
  if (headers['content-type'] === undefined && bytes !== undefined)
    headers['content-type'] =
      typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json';
  // A 304 response has no content length (RFC 9110).
  if (!streaming && status !== 304) headers['content-length'] = String(bytes?.length ?? 0);
  outgoing.writeHead(status, headers);
  if (streaming) outgoing.flushHeaders();
  if (bytes !== undefined && bytes.length > 0) outgoing.write(bytes);
  return (headers['content-type'] ?? '').includes('json');
}

/**
 * Encodes a header as UTF-8, one character per byte as Node expects. Control characters become
 * spaces.
 */
function headerText(value: string): string {
  return Buffer.from(value.replace(/[\u0000-\u0008\u000a-\u001f\u007f]/g, ' '), 'utf8').toString(
    'latin1',
  );
}

function bytesOf(body: unknown, indented = false): Uint8Array {
  if (body instanceof Uint8Array) return body;
  if (typeof body === 'string') return bytesOfText(body);
  return Buffer.from(
    indented ? JSON.stringify(body, null, 2) : JSON.stringify(body) + '\n',
    'utf8',
  );
}

export function frameBytes(frame: unknown, isJson: boolean): Uint8Array {
  if (frame instanceof Uint8Array) return frame;
  if (typeof frame === 'string') return isJson ? Buffer.from(frame, 'utf8') : bytesOfText(frame);

  // Strip the trace cause from watch events.
  const { type, object } = frame as { readonly type?: unknown; readonly object?: unknown };
  return Buffer.from(
    JSON.stringify(type === undefined || object === undefined ? frame : { type, object }) + '\n',
    'utf8',
  );
}
