// The API proxy: forwards real HTTP and HTTPS requests into the simulated cluster. The proxy
// decides which requests to let through; the API server authenticates them.
import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { setDefaultHighWaterMark } from 'node:stream';
import { AccessRules, type Admit } from './access-rules.ts';
import { ClientIdentity } from '../identity/client-identity.ts';
import type { ProxyIdentity } from '../identity/proxy-identity.ts';
import type { ClusterControl } from '../control/cluster-control.ts';
import { answerControl, controlPath } from '../control/control-request.ts';
import { answerWithError, replacingAnswer, type FailingWrites } from '../control/failing-writes.ts';
import { guardRequests } from './guard.ts';
import type { ExternalRequests } from './external-requests.ts';
import { IssuedCertificates } from '../identity/issued-certificates.ts';
import { PortTls } from '../streams/port-tls.ts';
import { headOf, readBytes, withBody } from './request-head.ts';
import { sendStatus } from './refusal.ts';
import { attachStreams } from '../streams/stream-upgrade.ts';
import { asProtobuf, needsProtobuf, wantsPrettyJson, writeAnswer } from './write-answer.ts';

export interface ProxyOptions {
  readonly host: string;
  /** The ports to listen on: 0 for any port, or undefined to disable. */
  readonly https: number | undefined;
  readonly http: number | undefined;
  readonly identity: ProxyIdentity;
  /** Other hostnames that clients may use to reach this server. */
  readonly allowedHosts?: readonly string[];
  /** Serves `/terrarium/v1/`. */
  readonly control?: ClusterControl;
  /** Handles upgraded connections that aren't for the API. */
  readonly beforeUpgrade?: (
    incoming: IncomingMessage,
    socket: import('node:stream').Duplex,
    head: Buffer,
  ) => boolean;
}

export interface RunningProxy {
  readonly https: number | undefined;
  readonly http: number | undefined;
  close(): void;
}

/** Go's limit. `kubectl exec` puts its whole command in the request line. */
const maxHeaderSize = 1 << 20;
const methods = new Set(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS']);
const maxBodyBytes = 3 * 1024 * 1024;
/**
 * A response that is larger than a socket's buffer makes Node's HTTP server pause the socket until
 * it's sent. A client that already has the response then sends its next request to the paused
 * parser, and Node may drop the connection (HPE_PAUSED). So buffers must hold whole responses. TLS
 * sockets have no separate size option.
 */
const socketBufferBytes = 64 * 1024 * 1024;

export async function startApiProxy(
  requests: ExternalRequests,
  options: ProxyOptions,
): Promise<RunningProxy> {
  const rules = new AccessRules([options.host, ...(options.allowedHosts ?? [])]);
  const issued = new IssuedCertificates(options.identity.authority);
  const clients = new ClientIdentity(options.identity, issued);
  const admit: Admit = (incoming, head) => {
    const foreign = rules.refuse(incoming);
    if (foreign !== undefined) return { code: 403, reason: 'Forbidden', message: foreign };
    if (!methods.has(head.method))
      return {
        code: 405,
        reason: 'MethodNotAllowed',
        message: `method ${head.method} is not served here`,
      };
    return clients.identify(incoming.socket, head);
  };

  const answer = guardRequests((incoming, outgoing) => {
    const foreign = rules.refuse(incoming);
    if (foreign !== undefined) return sendStatus(outgoing, 403, 'Forbidden', foreign);

    const { control } = options;
    if (control !== undefined && incoming.url?.startsWith(controlPath) === true)
      return answerControl(control, admit, incoming, outgoing);
    return receive(requests, admit, issued, control?.failingWrites, incoming, outgoing);
  });
  const { identity } = options;
  const portTls = new PortTls(identity, clients);
  const servers: Server[] = [];
  setDefaultHighWaterMark(false, socketBufferBytes);

  const open = async (server: Server, port: number): Promise<number> => {
    server.keepAliveTimeout = 60_000;
    server.requestTimeout = 0;
    attachStreams(
      server,
      requests,
      { admit, portTls },
      (incoming, socket, head) =>
        rules.refuse(incoming) === undefined &&
        options.beforeUpgrade?.(incoming, socket, head) === true,
    );
    servers.push(server);
    return await listen(server, port, options.host);
  };

  const close = (): void => {
    for (const server of servers) {
      server.close();
      server.closeAllConnections();
    }
  };

  try {
    const https =
      options.https === undefined
        ? undefined
        : await open(
            createSecureServer(
              {
                cert: identity.server.certificatePem,
                key: identity.server.keyPem,
                ca: identity.authority.certificatePem,
                maxHeaderSize,
                requestCert: true,
                rejectUnauthorized: false,
              },
              answer,
            ),
            options.https,
          );
    const http =
      options.http === undefined
        ? undefined
        : await open(createServer({ maxHeaderSize }, answer), options.http);

    return { https, http, close };
  } catch (error) {
    close();
    throw error;
  }
}

function listen(server: Server, port: number, host: string): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : port);
    });
  });
}

async function receive(
  requests: ExternalRequests,
  admit: Admit,
  issued: IssuedCertificates,
  failingWrites: FailingWrites | undefined,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  const head = admit(incoming, headOf(incoming));
  if ('code' in head) return sendStatus(outgoing, head.code, head.reason, head.message);

  const bytes = await readBytes(incoming, maxBodyBytes);
  if (bytes === 'gone') return;
  if (bytes === 'too large')
    return sendStatus(
      outgoing,
      413,
      'RequestEntityTooLarge',
      `Request entity too large: limit is ${maxBodyBytes}`,
      'keep-alive',
    );
  // Every response has an audit id, even without auditing. The API server's own id overrides this
  // one.
  outgoing.setHeader('audit-id', head.headers['audit-id'] ?? randomUUID());

  const hasSigningRequests = issued.concerns(head.path);
  const isProtobuf = needsProtobuf(incoming);
  const whole = withBody(
    isProtobuf ? { ...head, headers: { ...head.headers, accept: 'application/json' } } : head,
    bytes,
  );
  const writer = writeAnswer(
    outgoing,
    (message) => sendStatus(outgoing, 502, 'BadGateway', message),
    {
      translate: hasSigningRequests ? (text) => issued.outgoing(text) : undefined,
      indented: wantsPrettyJson(incoming),
    },
  );
  const listener = isProtobuf ? asProtobuf(writer) : writer;
  const failed = failingWrites?.take(whole);
  if (failed?.isDone === false) return answerWithError(listener, failed.error);

  const request = requests.begin(
    hasSigningRequests && whole.body !== undefined
      ? { ...whole, body: issued.incoming(whole.body) }
      : whole,
    failed === undefined ? listener : replacingAnswer(listener, failed.error),
  );
  outgoing.on('close', () => request.hangUp());
}
