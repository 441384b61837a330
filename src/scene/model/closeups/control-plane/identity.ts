// The close-up of an identity: a request's certificate or token, and what the API server made of it.
import type { EventId } from '#kernel/host.ts';
import type {
  Credential,
  CredentialReport,
} from '#programs/control-plane/kube-apiserver/events.ts';
import { ofType, type Snapshot } from '../../snapshot.ts';

/** `arrival` is the event in which the API server received the request; the default is the latest command's. */
export interface IdentitySubject {
  readonly name: 'identity';
  readonly arrival?: EventId;
}

export interface IdentityModel {
  readonly name: 'identity';
  readonly client: string;
  readonly server: string;
  readonly credential: Credential;
  /** The date on the API server's clock, at the moment shown. */
  readonly wallMs: number;
  /** The virtual time of the request. */
  readonly sentMs: number;
  /** In the API server's order. It stops at the first that fails. */
  readonly checks: readonly { readonly check: 'dates' | 'signer'; readonly hasPassed: boolean }[];
  /** The API server's reason for a 401, if none of the checks gives it. */
  readonly otherProblem: string | undefined;
  /** Undefined after a 401. With impersonation, `user` isn't the credential's. */
  readonly authorization:
    | {
        readonly user: string;
        readonly action: string;
        readonly isAllowed: boolean;
        readonly role: string | undefined;
      }
    | undefined;
}

function failedCheck({ presented: { validity }, problem, wallMs }: CredentialReport) {
  if (problem === undefined) return undefined;
  if (/unknown authority|^invalid bearer token$/.test(problem)) return 'signer';

  // An expired CA gets the same message as an expired certificate, so compare the dates.
  const isOutside = validity && (wallMs < validity.fromMs || wallMs > validity.untilMs);
  return isOutside ? 'dates' : undefined;
}

const checkOrder = { certificate: ['dates', 'signer'], token: ['signer', 'dates'] } as const;

export function identityModel(
  snapshot: Snapshot,
  subject: IdentitySubject,
): IdentityModel | undefined {
  const followed = snapshot.request(subject.arrival ?? snapshot.latestLogin());
  if (followed?.credential === undefined) return undefined;

  const { request, credential: report, events, atMs } = followed;
  const failed = failedCheck(report);
  const order = checkOrder[report.presented.kind];
  const made =
    report.problem === undefined
      ? order
      : order.slice(0, order.findIndex((each) => each === failed) + 1);

  // Everyone may ask about themselves, so `whoami` and `can-i` would only suggest wider permissions.
  const isAboutSelf = request.resource.startsWith('selfsubject');
  const verdict = ofType(events, 'apiserver.authorized').findLast(
    ({ data }) => !(isAboutSelf && data.allowed),
  )?.data;
  const resource = [request.resource || request.path, request.subresource]
    .filter(Boolean)
    .join('/');

  return {
    name: 'identity',
    client: request.client,
    server: request.server,
    credential: report.presented,
    wallMs: report.wallMs + snapshot.atMs - atMs,
    sentMs: atMs,
    checks: made.map((check) => ({ check, hasPassed: check !== failed })),
    otherProblem: failed === undefined ? report.problem : undefined,
    authorization: verdict && {
      user: verdict.user,
      action: `${verdict.verb} ${resource}`,
      isAllowed: verdict.allowed,
      role: / of (?:Cluster)?Role "([^"]+)"/.exec(verdict.reason)?.[1],
    },
  };
}
