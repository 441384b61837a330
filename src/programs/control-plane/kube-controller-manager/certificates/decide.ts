// Which certificate signing requests are approved automatically, and which are signed.
import { parseSigningRequest, type RequestFacts } from '#api/certificates/request-facts.ts';
import {
  hasCondition,
  kubeletClientProblem,
  kubeletClientSigner,
  signerRules,
  type SigningRequest,
} from './request.ts';

/**
 * The subresource that the requester must be allowed to create for an automatic approval. Undefined
 * if the request can't be approved automatically.
 */
export function approvalSubresource(
  request: SigningRequest,
): 'selfnodeclient' | 'nodeclient' | undefined {
  const { spec } = request;
  if (hasCondition(request, 'Approved') || hasCondition(request, 'Denied')) return undefined;
  if (spec.signerName !== kubeletClientSigner) return undefined;

  const facts = parseSigningRequest(spec.request);
  if (typeof facts === 'string') return undefined;
  if (kubeletClientProblem(facts, spec.usages ?? []) !== undefined) return undefined;
  return spec.username === facts.commonName ? 'selfnodeclient' : 'nodeclient';
}

export type SigningDecision =
  | { readonly action: 'skip' }
  | { readonly action: 'reject'; readonly reason: string }
  | { readonly action: 'sign'; readonly facts: RequestFacts };

const awaitsCertificate = (request: SigningRequest): boolean =>
  hasCondition(request, 'Approved') &&
  !hasCondition(request, 'Denied') &&
  !hasCondition(request, 'Failed') &&
  (request.status?.certificate ?? '') === '';

/** Skips requests for other signers, which have their own controllers. */
export function decideSigning(request: SigningRequest): SigningDecision {
  const rule = signerRules.get(request.spec.signerName);
  if (rule === undefined || !awaitsCertificate(request)) return { action: 'skip' };

  const facts = parseSigningRequest(request.spec.request);
  if (typeof facts === 'string') return { action: 'skip' };

  const reason = rule(facts, request.spec.usages ?? []);
  return reason === undefined ? { action: 'sign', facts } : { action: 'reject', reason };
}
