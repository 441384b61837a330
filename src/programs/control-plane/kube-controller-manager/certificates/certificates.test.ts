import { describe, expect, it } from 'vitest';
import type { RequestFacts } from '#api/certificates/request-facts.ts';
import type { CertificateSigningRequest } from '#api/generated/certificates-v1.ts';
import { encodeBase64 } from '#lib/base64.ts';
import { formatTime } from '#lib/time.ts';
import { deletionReason } from './cleaner.ts';
import { approvalSubresource, decideSigning } from './decide.ts';
import { kubeletClientSigner, type SigningRequest } from './request.ts';

const facts = (parts: Partial<RequestFacts> = {}): RequestFacts => ({
  commonName: 'system:node:n1',
  organizations: ['system:nodes'],
  subject: [],
  dnsNames: [],
  ipAddresses: [],
  emailAddresses: [],
  uris: [],
  publicKey: '',
  ...parts,
});
const request = (signerName: string, ...usages: string[]): SigningRequest => ({
  apiVersion: 'certificates.k8s.io/v1',
  kind: 'CertificateSigningRequest',
  metadata: { name: 'a' },
  spec: { request: '', signerName, usages } as CertificateSigningRequest['spec'],
});
const client = ['client auth', 'digital signature', 'key encipherment'];
const server = ['server auth', 'digital signature'];

/** A node's client certificate request, with the given conditions and changes. */
function nodeRequest(
  types: readonly string[],
  spec: object = {},
  subject: Partial<RequestFacts> = {},
): SigningRequest {
  const base = request(kubeletClientSigner, ...client);
  const body = encodeBase64(JSON.stringify(facts(subject)));
  const pem = `-----BEGIN CERTIFICATE REQUEST-----\n${body}\n-----END CERTIFICATE REQUEST-----`;
  return {
    ...base,
    spec: { ...base.spec, request: encodeBase64(pem), ...spec },
    status: { conditions: types.map((type) => ({ type, status: 'True' })) },
  };
}

describe('automatic approval', () => {
  it.each([
    ['system:node:n1', 'selfnodeclient'],
    ['system:node:n2', 'nodeclient'],
    ['system:bootstrap:abcdef', 'nodeclient'],
  ])("requires that %s, who asks for n1's certificate, may create %s", (username, subresource) =>
    expect(approvalSubresource(nodeRequest([], { username }))).toBe(subresource),
  );

  it.each([
    ['an approved request', nodeRequest(['Approved'])],
    ['a denied request', nodeRequest(['Denied'])],
    ['another signer', nodeRequest([], { signerName: 'kubernetes.io/kube-apiserver-client' })],
    ['a malformed request', nodeRequest([], { request: 'eA==' })],
    ['an extra usage', nodeRequest([], { usages: [...client, 'server auth'] })],
    ['a missing usage', nodeRequest([], { usages: ['client auth'] })],
    ['an extra group', nodeRequest([], {}, { organizations: ['system:nodes', 'system:masters'] })],
    ['an IP address', nodeRequest([], {}, { ipAddresses: ['10.0.0.1'] })],
    ['an email address', nodeRequest([], {}, { emailAddresses: ['a@example.com'] })],
    ['a URI', nodeRequest([], {}, { uris: ['spiffe://a'] })],
  ])('is not given to %s', (_, csr) => expect(approvalSubresource(csr)).toBeUndefined());
});

describe('signers', () => {
  const approved = nodeRequest(['Approved']);
  it.each([
    ['a pending request', nodeRequest([])],
    ['a denied request', nodeRequest(['Approved', 'Denied'])],
    ['a failed request', nodeRequest(['Approved', 'Failed'])],
    ['a signed request', { ...approved, status: { ...approved.status, certificate: 'eA==' } }],
    ['a malformed request', nodeRequest(['Approved'], { request: 'eA==' })],
    ['a custom signer', nodeRequest(['Approved'], { signerName: 'example.com/mine' })],
  ])('skip %s', (_, csr) => expect(decideSigning(csr)).toEqual({ action: 'skip' }));

  it.each([
    ['kubernetes.io/kube-apiserver-client', ['client auth'], {}, undefined],
    [
      'kubernetes.io/kube-apiserver-client',
      ['server auth'],
      {},
      'invalid usage for client certificate: server auth',
    ],
    [
      'kubernetes.io/kube-apiserver-client',
      ['digital signature'],
      {},
      'missing required usage for client certificate: client auth',
    ],
    ['kubernetes.io/kube-apiserver-client-kubelet', client, {}, undefined],
    [
      'kubernetes.io/kube-apiserver-client-kubelet',
      server,
      {},
      'usages did not match [client auth digital signature key encipherment]',
    ],
    [
      'kubernetes.io/kube-apiserver-client-kubelet',
      client,
      { organizations: ['x'] },
      'subject organization is not system:nodes',
    ],
    [
      'kubernetes.io/kube-apiserver-client-kubelet',
      client,
      { commonName: 'n1' },
      'subject common name does not begin with system:node:',
    ],
    [
      'kubernetes.io/kube-apiserver-client-kubelet',
      client,
      { dnsNames: ['a'] },
      'DNS subjectAltNames are not allowed',
    ],
    ['kubernetes.io/kubelet-serving', server, { ipAddresses: ['10.0.0.1'] }, undefined],
    ['kubernetes.io/kubelet-serving', server, {}, 'DNS or IP subjectAltName is required'],
    ['kubernetes.io/legacy-unknown', [], { organizations: [] }, undefined],
  ] as const)('%s for %j of %j: %s', (signerName, usages, parts, reason) =>
    expect(decideSigning(nodeRequest(['Approved'], { signerName, usages }, parts))).toMatchObject(
      reason === undefined ? { action: 'sign' } : { action: 'reject', reason },
    ),
  );
});

describe('old requests', () => {
  const hour = 3_600_000;
  const at = (ms: number): string => formatTime(1_767_225_600_000 + ms);
  const decided = (type: string, certificate = ''): SigningRequest => ({
    ...request('x'),
    metadata: { name: 'a', creationTimestamp: at(0) },
    status: {
      certificate,
      conditions: type === '' ? [] : [{ type, status: 'True', lastUpdateTime: at(0) }],
    },
  });
  it.each([
    ['', 23 * hour, undefined],
    ['', 25 * hour, 'nobody decided for a day'],
    ['Denied', hour - 1000, undefined],
    ['Denied', hour + 1000, 'denied an hour ago'],
    ['Failed', hour + 1000, 'failed an hour ago'],
    ['Approved', 30 * hour, undefined],
  ] as const)('%s after %d ms: %s', (type, ms, why) =>
    expect(deletionReason(decided(type), 1_767_225_600_000 + ms)).toBe(why),
  );
  it('signed ones an hour after their approval', () =>
    expect(deletionReason(decided('Approved', 'eA=='), 1_767_225_600_000 + hour + 1000)).toBe(
      'approved an hour ago',
    ));
});
