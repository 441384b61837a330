// Issues certificates from the cluster's CA for approved requests to the kubernetes.io signers, or
// records why it can't.
import { encodeBase64 } from '#lib/base64.ts';
import type { RequestFacts } from '#api/certificates/request-facts.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { encodeCertificate, issueCertificate, loadKeyPair } from '#wire/security/tls-handshake.ts';
import type { KeyPair } from '#wire/security/tls.ts';
import type { ControllerContext } from '../shared/context.ts';
import { decideSigning } from './decide.ts';
import { condition, putStatus, type SigningRequest } from './request.ts';

const name = 'certificatesigningrequest-signing-controller';
const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
/**
 * Certificates are backdated to allow for clock skew. Those shorter than eight hours still get
 * their full lifetime.
 */
const backdateMs = 5 * minuteMs;
const shortMs = 8 * hourMs;

export function startCertificateSigner(context: ControllerContext): void {
  const client = context.client('certificate-controller');
  const requests = context.informer(refs.signingRequests);
  const queue = context.queue('certificate');
  requests.onChange(({ type, object }) => {
    if (type !== 'delete') queue.add(object.metadata.name);
  });

  function* reconcile(key: string): Task<void> {
    const request = requests.get(key);
    if (request === undefined) return;

    const decision = decideSigning(request);
    if (decision.action === 'skip') return;
    if (decision.action === 'reject') {
      yield* putStatus(client, request, 'status', {
        ...request.status,
        conditions: [
          ...(request.status?.conditions ?? []),
          condition('Failed', 'SignerValidationFailure', decision.reason, context.now()),
        ],
      });
      context.decided(name, key, 'failed', { says: 'message', message: decision.reason });
      return;
    }

    const { facts } = decision;
    const authority = readAuthority();
    if (authority === undefined) return;
    yield* putStatus(client, request, 'status', {
      ...request.status,
      certificate: encodeBase64(encodeCertificate(issue(request, facts, authority).certificate)),
    });
    context.decided(name, key, 'signed', {
      says: 'message',
      message: `certificate for ${JSON.stringify(facts.commonName)}`,
    });
  }

  function issue({ spec }: SigningRequest, facts: RequestFacts, authority: KeyPair): KeyPair {
    const wallMs = context.wallMs();
    const maxMs = context.flags.durationMs('cluster-signing-duration', 8760 * hourMs);
    const lifeMs =
      spec.expirationSeconds === undefined
        ? maxMs
        : Math.min(maxMs, Math.max(10 * minuteMs, spec.expirationSeconds * 1000));
    const usages = (spec.usages ?? []).filter(
      (usage): usage is 'client auth' | 'server auth' =>
        usage === 'client auth' || usage === 'server auth',
    );
    const { commonName, organizations, dnsNames, ipAddresses, publicKey } = facts;
    const notAfterMs = Math.min(
      wallMs + (lifeMs < shortMs ? lifeMs : lifeMs - backdateMs),
      authority.certificate.notAfterMs,
    );

    return issueCertificate(
      context.host.random,
      {
        commonName,
        organizations,
        dnsNames,
        ipAddresses,
        publicKey,
        usages,
        notBeforeMs: wallMs - backdateMs,
        notAfterMs,
      },
      authority,
    );
  }

  function readAuthority(): KeyPair | undefined {
    const { flags, host } = context;
    try {
      return loadKeyPair(
        host,
        flags.get('cluster-signing-cert-file') ?? '',
        flags.get('cluster-signing-key-file') ?? '',
      );
    } catch {
      // Without the flags, requests stay approved and are never issued.
      return undefined;
    }
  }

  context.start({ name, queue, workers: 5, watches: [requests], reconcile });
}
