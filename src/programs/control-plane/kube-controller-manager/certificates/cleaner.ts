// Deletes old requests: decided ones an hour after the decision, undecided ones after a day, and
// signed ones as soon as their certificate expires.
import { decodeBase64 } from '#lib/base64.ts';
import { parseTime } from '#lib/time.ts';
import { ApiError } from '#client/api-error.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { decodeCertificates } from '#wire/security/tls-handshake.ts';
import type { ControllerContext } from '../shared/context.ts';
import { conditionOf, type SigningRequest } from './request.ts';

const hourMs = 3_600_000;

/** The reason to delete the request now, or undefined. */
export function deletionReason(request: SigningRequest, wallMs: number): string | undefined {
  const olderThan = (time: string | undefined, ms: number): boolean =>
    wallMs - (parseTime(time) ?? wallMs) > ms;
  const certificate = request.status?.certificate ?? '';
  if (
    certificate !== '' &&
    decodeCertificates(decodeBase64(certificate) ?? '').some(
      ({ notAfterMs }) => notAfterMs < wallMs,
    )
  )
    return 'its certificate expired';
  for (const type of ['Approved', 'Denied', 'Failed'] as const) {
    const decided = conditionOf(request, type);
    if (
      decided !== undefined &&
      (type !== 'Approved' || certificate !== '') &&
      olderThan(decided.lastUpdateTime, hourMs)
    )
      return `${type.toLowerCase()} an hour ago`;
  }

  const open = (request.status?.conditions ?? []).length === 0;
  return open && olderThan(request.metadata.creationTimestamp, 24 * hourMs)
    ? 'nobody decided for a day'
    : undefined;
}

export function startCertificateCleaner(context: ControllerContext): void {
  const name = 'certificatesigningrequest-cleaner-controller';
  const client = context.client('certificate-controller');
  const requests = context.informer(refs.signingRequests);

  function* sweep(): Task<void> {
    for (const request of requests.list()) {
      const why = deletionReason(request, context.wallMs());
      if (why === undefined) continue;
      try {
        yield* client.delete(refs.signingRequests, '', request.metadata.name);
        context.decided(name, request.metadata.name, 'deleted', { says: 'message', message: why });
      } catch (error) {
        // The next sweep tries again.
        if (!(error instanceof ApiError || error instanceof NetworkError)) throw error;
      }
    }
  }

  context.start({ name, periodMs: hourMs, watches: [requests], reconcile: sweep });
}
