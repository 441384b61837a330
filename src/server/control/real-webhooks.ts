// Forwards the relay's calls to real webhooks on this machine's loopback interface, and passes the
// responses to the run as inputs (decision 3).
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { checkServerIdentity } from 'node:tls';
import { parseDuration } from '#lib/time.ts';
import {
  maxWebhookMs,
  type WebhookAnswer,
  type WebhookCall,
  type WebhookLine,
} from '#wire/webhook-line.ts';
import type { Pump } from '../pump.ts';
import { readBytes } from '../proxy/request-head.ts';

const maxAnswerBytes = 16 * 1024 * 1024;

/**
 * `ports` are the ports that the user currently allows. A saved run may specify others, and must
 * not be able to reach them.
 */
export function callRealWebhooks(line: WebhookLine, pump: Pump, ports: readonly number[]): void {
  line.onCall = (id, call) => {
    // Run in real time during the call. Otherwise the API server's timeout could expire before the
    // webhook responds.
    const release = pump.keepToRealTime();
    const asked = ports.includes(call.port) ? ask(call) : Promise.resolve({ error: refused(call) });
    void asked.then((answer) => {
      release();
      pump.perform({ do: 'webhook-answer', id, answer });
    });
  };
}

async function ask(call: WebhookCall): Promise<WebhookAnswer> {
  const { method, path, query, headers, body } = call.request;
  const search = new URLSearchParams(query.map(([name, value]) => [name, value]));
  try {
    const sent = request({
      // Go trusts every certificate in a bundle, and envtest puts the server's own certificate
      // there.
      allowPartialTrustChain: true,
      host: '127.0.0.1',
      port: call.port,
      method,
      path: `${path}?${search}`,
      headers: { ...headers, host: `${call.serverName}:${call.port}` },
      ca: [call.authorities],
      checkServerIdentity: (_, certificate) => checkServerIdentity(call.serverName, certificate),
      // Use a new connection for each call, because tests restart their servers and change their
      // certificates.
      agent: false,
      signal: AbortSignal.timeout(
        Math.min(parseDuration(search.get('timeout') ?? '') ?? Infinity, maxWebhookMs),
      ),
    });
    const [response] = (await once(sent.end(JSON.stringify(body)), 'response')) as [
      IncomingMessage,
    ];
    // Any later error truncates the response, which `readBytes` reports.
    sent.on('error', () => undefined);

    const bytes = await readBytes(response, maxAnswerBytes);
    if (typeof bytes !== 'string')
      return { status: response.statusCode ?? 0, body: bytes.toString() };
    sent.destroy();
    return {
      error:
        bytes === 'gone'
          ? 'unexpected EOF'
          : `Terrarium reads at most ${maxAnswerBytes} bytes of an answer`,
    };
  } catch (error) {
    return { error: inWordsOfGo(error as NodeJS.ErrnoException, call) };
  }
}

const refused = ({ port }: WebhookCall): string =>
  `dial tcp 127.0.0.1:${port}: connect: connection refused`;

function inWordsOfGo({ code = '', message }: NodeJS.ErrnoException, call: WebhookCall): string {
  const unverified = 'tls: failed to verify certificate: x509: certificate';
  if (code === 'ECONNREFUSED') return refused(call);
  if (code === 'ABORT_ERR') return 'context deadline exceeded';
  if (code === 'ECONNRESET') return 'EOF';
  if (code === 'EPROTO' && message.includes('wrong version number'))
    return 'http: server gave HTTP response to HTTPS client';
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `${unverified} is not valid for ${call.serverName}`;
  if (/^CERT_(HAS_EXPIRED|NOT_YET_VALID)$/.test(code))
    return `${unverified} has expired or is not yet valid`;
  return /SELF_SIGNED|UNABLE_TO_(VERIFY|GET_ISSUER)|SIGNATURE_FAILURE/.test(code)
    ? `${unverified} signed by unknown authority`
    : message;
}
