// Passes external requests to the `gateway` process on the client machine, which is started on the
// first request. The run records the requests. Responses go to `onAnswer`, and are discarded during
// a replay.
import { decodeBase64Bytes } from '#lib/base64.ts';
import { hasDuplicateFields } from '#lang/json/json-duplicates.ts';
import { parseJson } from '#lang/json/parse-json.ts';
import type { Mailbox, ProcessHandle } from '#kernel/host.ts';
import type { World } from '#kernel/world.ts';
import { type HttpFrame, type HttpRequest, UnreadableBody } from '#wire/http/http.ts';
import type { GatewayInbox, ExternalRequest, ShownCertificate } from '#wire/external.ts';
import type { TlsMessage } from '#wire/security/tls-handshake.ts';
import type { ExternalResponse } from '../protocol.ts';
import type { ExternalCommand, ExternalData, ExternalRequestHead } from '#actions/command.ts';

/** Selects the client certificate in the laptop's kubeconfig. */
export const kubeconfigCertificate = 'kubeconfig';

export class GatewayClient {
  onAnswer: ((id: number, answer: ExternalResponse) => void) | undefined;
  /**
   * Called when a request ends. If no program read its body, the body can be dropped without
   * changing the history.
   */
  onOver: ((id: number, bodyWasRead: boolean) => void) | undefined;
  private readonly world: World;
  private readonly inbox: GatewayInbox;
  private readonly machine: string;
  private process: ProcessHandle | undefined;
  private readonly streams = new Map<number, Mailbox<unknown>>();
  private readonly bodies = new Map<number, LateBody>();

  constructor(world: World, inbox: GatewayInbox, machine: string) {
    this.world = world;
    this.inbox = inbox;
    this.machine = machine;
  }

  /** The ids of requests that are still open. */
  openIds(): readonly number[] {
    return [...this.streams.keys()];
  }

  perform(command: ExternalCommand): void {
    switch (command.do) {
      case 'request':
        return this.begin(command.id, command.request);
      case 'request-data':
        return this.streams.get(command.id)?.put(frameOf(command.data), 0);
      case 'request-end':
        return this.finish(command.id);
    }
  }

  private begin(id: number, head: ExternalRequestHead): void {
    if (this.streams.has(id)) return;

    const requests = this.requests();
    const late = new LateBody(head);
    this.bodies.set(id, late);
    if (requests === undefined) {
      this.dropBody(id);
      return this.answer(id, { answer: 'fail', message: `machine ${this.machine} has no power` });
    }

    const upstream = this.world.mailbox<unknown>();
    this.streams.set(id, upstream);

    const done = (answer: ExternalResponse): void => {
      this.streams.delete(id);
      this.dropBody(id);
      this.answer(id, answer);
    };

    requests.put(
      {
        request: requestOf(head, late),
        certificate: head.certificate,
        upstream,
        respond: ({ status, headers, body }, streaming) =>
          this.answer(id, {
            answer: 'respond',
            status,
            headers,
            streaming,
            ...(body === undefined ? {} : { body }),
          }),
        data: (data) => this.answer(id, { answer: 'data', data }),
        end: () => done({ answer: 'end' }),
        fail: (message) => done({ answer: 'fail', message }),
      },
      0,
    );
  }

  private answer(id: number, answer: ExternalResponse): void {
    this.onAnswer?.(id, answer);
  }

  private finish(id: number): void {
    this.streams.get(id)?.close();
    this.streams.delete(id);
    this.dropBody(id);
  }

  private dropBody(id: number): void {
    const body = this.bodies.get(id);
    if (body === undefined) return;
    this.bodies.delete(id);
    this.onOver?.(id, body.drop());
  }

  /** The gateway's mailbox. If the gateway died, fails its open requests and restarts it. */
  private requests(): Mailbox<ExternalRequest> | undefined {
    if (this.process !== undefined && this.process.exit === undefined) return this.inbox.requests;
    for (const id of [...this.streams.keys()]) {
      this.finish(id);
      this.answer(id, { answer: 'fail', message: 'the gateway has ended' });
    }

    if (!this.world.machine(this.machine).on) return undefined;

    const requests = this.world.mailbox<ExternalRequest>();
    this.inbox.requests = requests;
    this.process = this.world.spawn(this.machine, { program: 'gateway', privileged: true });
    return requests;
  }
}

function frameOf(data: ExternalData): unknown {
  if (data.tls !== undefined)
    return 'certificate' in data.tls
      ? ({ shown: data.tls.certificate } satisfies ShownCertificate)
      : ({ kind: 'tls-client-hello', serverName: data.tls.serverName } satisfies TlsMessage);
  if (data.http !== undefined)
    return {
      kind: 'request',
      stream: data.stream ?? 1,
      request: requestOf(data.http),
      open: false,
    } satisfies HttpFrame;
  return data.text ?? data;
}

const halfCharacter = /\\u[dD][89a-fA-F]/;

/** Replaces lone surrogates with U+FFFD, as Go's decoder does. */
function wellFormed(_name: string, value: unknown): unknown {
  return typeof value === 'string'
    ? value.replace(
        /[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g,
        '\ufffd',
      )
    : value;
}

/** A request body that is parsed lazily, on first read. Most rejections happen before then. */
class LateBody {
  private head: ExternalRequestHead | undefined;
  private value: unknown;

  constructor(head: ExternalRequestHead) {
    this.head = head;
  }

  read(): unknown {
    if (this.head !== undefined) this.value = bodyOf(this.head);
    this.head = undefined;
    return this.value;
  }

  /** Discards the body unless it was read. Returns whether it was read. */
  drop(): boolean {
    const wasRead = this.head === undefined;
    this.head = undefined;
    return wasRead;
  }
}

/** Converts an external request into the simulation's form. Its body is parsed on first read. */
export function requestOf(head: ExternalRequestHead, late = new LateBody(head)): HttpRequest {
  const { method, path, query, headers } = head;
  if (head.bytes === undefined && (head.body === undefined || head.body === ''))
    return { method, path, query, headers };
  return {
    method,
    path,
    query,
    headers,
    get body() {
      return late.read();
    },
  };
}

/**
 * Inside the simulation, bodies are values. JSON is parsed here, even if it was converted from
 * protobuf. Other text is left as is, so that the API server can parse or reject it.
 */
function bodyOf({ headers, body = '', bytes, unread }: ExternalRequestHead): unknown {
  if (bytes !== undefined)
    return new UnreadableBody(
      decodeBase64Bytes(bytes.slice(0, 44)) ?? [],
      unread?.problem,
      unread?.apiVersion,
      unread?.kind,
    );

  const type = ((headers['content-type'] ?? '').split(';')[0] as string).trim();
  if (type !== '' && !type.endsWith('json') && type !== 'application/vnd.kubernetes.protobuf')
    return body;
  try {
    const value = parseJson(body, halfCharacter.test(body) ? wellFormed : undefined);
    // Pass the raw text if it has duplicate fields, so that the API server can report them. Do the
    // same for a JSON string, which would look like an unparsed body.
    return typeof value === 'string' || hasDuplicateFields(body) ? body : value;
  } catch {
    return body;
  }
}
