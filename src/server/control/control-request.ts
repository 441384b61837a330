// The HTTP side of `ClusterControl`: JSON in, JSON out, errors as Kubernetes Status objects.
import type { IncomingMessage, ServerResponse } from 'node:http';
import { kubeconfigCertificate } from '#session/run/gateway-client.ts';
import { TooManyObjects } from '#session/run/object-limit.ts';
import type { Admit } from '../proxy/access-rules.ts';
import { ControlError, type ClusterControl } from './cluster-control.ts';
import { sendStatus } from '../proxy/refusal.ts';
import { headOf, readBytes } from '../proxy/request-head.ts';

export const controlPath = '/terrarium/v1/';
const maxBodyBytes = 16 * 1024 * 1024;

/**
 * Only the generated kubeconfig's administrator may call this, because RBAC doesn't work while the
 * cluster is broken.
 */
export async function answerControl(
  control: ClusterControl,
  admit: Admit,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  const head = admit(incoming, headOf(incoming));
  if ('code' in head) return sendStatus(outgoing, head.code, head.reason, head.message);
  if (head.certificate !== kubeconfigCertificate)
    return sendStatus(outgoing, 401, 'Unauthorized', 'use the credentials in the kubeconfig');
  if (head.method !== 'POST') return sendStatus(outgoing, 405, 'MethodNotAllowed', 'use POST');

  const bytes = await readBytes(incoming, maxBodyBytes);
  if (bytes === 'gone') return;
  if (bytes === 'too large')
    return sendStatus(
      outgoing,
      413,
      'RequestEntityTooLarge',
      `the limit is ${maxBodyBytes} bytes`,
      'keep-alive',
    );
  try {
    const result = await control.call(
      head.path.slice(controlPath.length),
      JSON.parse(bytes.toString() || '{}'),
    );
    outgoing
      .writeHead(200, { 'content-type': 'application/json' })
      .end(JSON.stringify(result ?? {}) + '\n');
  } catch (error) {
    const isCallers = error instanceof ControlError || error instanceof TooManyObjects;
    if (!(isCallers || error instanceof SyntaxError)) throw error;
    sendStatus(outgoing, 400, 'BadRequest', error.message);
  }
}
