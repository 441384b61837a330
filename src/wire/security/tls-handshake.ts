// The TLS handshake. It consists of a connection's first messages, so a layer 4 load balancer
// passes it through. Also issues certificates and stores them as PEM text. The cryptography is
// simulated: signing needs the private key, and verifying needs the CA's public key.
import { hashBasis, mixHash } from '#kernel/hash.ts';
import { memoize } from '#lib/memoize.ts';
import { decodeBase64, encodeBase64 } from '#lib/base64.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { formatTime } from '#lib/time.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Connection, Host, Random } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { Certificate, KeyPair, TlsIdentity } from './tls.ts';
import {
  foreignPublicKey,
  isForeignKey,
  readForeignCertificates,
  readForeignKey,
  verifyForeignSignature,
} from './x509.ts';

export type TlsMessage =
  | {
      readonly kind: 'tls-client-hello';
      readonly serverName: string;
      readonly authorities?: string | undefined;
    }
  /** The server is outside the world. The relay performs the real handshake for each request. */
  | { readonly kind: 'tls-relayed' }
  | {
      readonly kind: 'tls-server-hello';
      readonly certificate: Certificate | undefined;
      readonly proof: string;
      readonly asksCertificate: boolean;
    }
  | {
      readonly kind: 'tls-finished';
      readonly certificate: Certificate | undefined;
      readonly proof: string;
    }
  | { readonly kind: 'tls-alert'; readonly text: string };

export type ClientAuth = 'none' | 'request' | 'require';

// ---------------------------------------------------------------- simulated cryptography

/** 128 bits as hexadecimal digits; good enough to tell keys and contents apart. */
export function digest(text: string): string {
  let out = '';
  for (let part = 0; part < 4; part++) {
    let h = Math.imul(0x9e3779b1, part + 1) ^ hashBasis;
    for (let i = 0; i < text.length; i++) h = mixHash(h, text.charCodeAt(i)) ^ (h >>> 15);
    h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
    h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
    out += ((h ^ (h >>> 16)) >>> 0).toString(16).padStart(8, '0');
  }

  return out;
}

export const publicKeyOf = memoize((privateKey: string): string => {
  if (isForeignKey(privateKey)) return foreignPublicKey(privateKey);
  return digest(`public key of ${privateKey}`);
});

/** Signs `content`. Only a holder of the private key calls this. */
export function sign(content: string, privateKey: string): string {
  return digest(`${publicKeyOf(privateKey)} signed ${content}`);
}

export function verifySignature(content: string, signature: string, publicKey: string): boolean {
  if (isForeignKey(publicKey)) return false;
  return signature === digest(`${publicKey} signed ${content}`);
}

function contentOf(certificate: Omit<Certificate, 'signature'>): string {
  const c = certificate;
  return JSON.stringify([
    c.serial,
    c.subject.commonName,
    c.subject.organizations,
    c.issuer,
    c.publicKey,
    c.notBeforeMs,
    c.notAfterMs,
    c.isCa,
    c.usages,
    c.dnsNames,
    c.ipAddresses,
  ]);
}

// ---------------------------------------------------------------- issuing

export interface CertificateRequest {
  readonly commonName: string;
  readonly organizations?: readonly string[];
  readonly isCa?: boolean;
  readonly usages?: Certificate['usages'];
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
  /** The requester's key, when signing a certificate signing request. */
  readonly publicKey?: string;
}

/** The signer: a name and a key. */
export interface Authority {
  readonly certificate: Pick<Certificate, 'subject'>;
  readonly privateKey: string;
}

/**
 * Signs a certificate; without `authority` it's self-signed (a root). `random` generates the serial
 * and the private key.
 */
export function issueCertificate(
  random: Pick<Random, 'hex'>,
  request: CertificateRequest,
  authority?: Authority,
): KeyPair {
  const privateKey = request.publicKey === undefined ? random.hex(32) : '';
  const unsigned: Omit<Certificate, 'signature'> = {
    serial: random.hex(16),
    subject: { commonName: request.commonName, organizations: request.organizations ?? [] },
    issuer: authority?.certificate.subject.commonName ?? request.commonName,
    publicKey: request.publicKey ?? publicKeyOf(privateKey),
    notBeforeMs: request.notBeforeMs,
    notAfterMs: request.notAfterMs,
    isCa: request.isCa ?? false,
    usages: request.usages ?? [],
    dnsNames: request.dnsNames ?? [],
    ipAddresses: request.ipAddresses ?? [],
  };

  return {
    certificate: signCertificate(unsigned, authority?.privateKey ?? privateKey),
    privateKey,
  };
}

/** Adds or replaces the signature. `privateKey` is the issuer's. */
export function signCertificate(
  unsigned: Omit<Certificate, 'signature'>,
  privateKey: string,
): Certificate {
  return { ...unsigned, signature: sign(contentOf(unsigned), privateKey) };
}

// ---------------------------------------------------------------- checking

/** By this machine's clock, a peer's certificate has expired or isn't valid yet. */
export interface OutOfDateReport {
  readonly type: 'tls.out-of-date';
}

/** Call it with what `verifyPeer` returned. The report is the evidence against a wrong clock. */
export function reportOutOfDate({ trace }: Pick<Host, 'trace'>, problem: string | undefined): void {
  if (problem?.includes('has expired or is not yet valid'))
    trace.report<OutOfDateReport>({ type: 'tls.out-of-date' });
}

export interface PeerExpectation {
  readonly trust: readonly Certificate[];
  readonly wallMs: number;
  readonly usage: 'client auth' | 'server auth';
  /** The hostname or address that a server's certificate must be valid for. */
  readonly serverName?: string;
}

const verified = new WeakMap<Certificate, WeakMap<Certificate, boolean>>();

function isSignedBy(certificate: Certificate, authority: Certificate): boolean {
  let known = verified.get(certificate);
  if (known === undefined) verified.set(certificate, (known = new WeakMap()));

  let answer = known.get(authority);
  if (answer === undefined) {
    answer =
      authority.isCa &&
      certificate.issuer === authority.subject.commonName &&
      (certificate.signedDigest === undefined
        ? verifySignature(contentOf(certificate), certificate.signature, authority.publicKey)
        : verifyForeignSignature(
            certificate.signedDigest,
            certificate.signature,
            authority.publicKey,
          ));
    known.set(authority, answer);
  }

  return answer;
}

function timeProblem({ notBeforeMs, notAfterMs }: Certificate, wallMs: number): string | undefined {
  if (wallMs < notBeforeMs)
    return `x509: certificate has expired or is not yet valid: current time ${formatTime(wallMs)} is before ${formatTime(notBeforeMs)}`;
  if (wallMs > notAfterMs)
    return `x509: certificate has expired or is not yet valid: current time ${formatTime(wallMs)} is after ${formatTime(notAfterMs)}`;
  return undefined;
}

/** Mirrors Go's Certificate.VerifyHostname. */
function nameProblem({ ipAddresses, dnsNames }: Certificate, name: string): string | undefined {
  if (/^[\d.]+$/.test(name) || name.includes(':')) {
    if (ipAddresses.includes(name)) return undefined;
    if (ipAddresses.length === 0)
      return `x509: cannot validate certificate for ${name} because it doesn't contain any IP SANs`;
    return `x509: certificate is valid for ${ipAddresses.join(', ')}, not ${name}`;
  }

  if (
    dnsNames.some(
      (each) =>
        each === name || (each.startsWith('*.') && name.slice(name.indexOf('.')) === each.slice(1)),
    )
  )
    return undefined;
  return `x509: certificate is valid for ${dnsNames.join(', ')}, not ${name}`;
}

/**
 * Whether a certificate is valid for `name`. Unlike Go, curl and nginx accept the common name if
 * there are no alternative names.
 */
export function coversName(certificate: Certificate, name: string): boolean {
  const hasNames = certificate.dnsNames.length + certificate.ipAddresses.length > 0;
  return (
    nameProblem(
      hasNames ? certificate : { ...certificate, dnsNames: [certificate.subject.commonName] },
      name,
    ) === undefined
  );
}

/**
 * Returns the `x509: ...` error for the peer's certificate, or undefined if it is valid. Like Go,
 * checks times and name before the signer.
 */
export function verifyPeer(
  certificate: Certificate,
  expected: PeerExpectation,
): string | undefined {
  const problem =
    timeProblem(certificate, expected.wallMs) ??
    (expected.serverName === undefined ? undefined : nameProblem(certificate, expected.serverName));
  if (problem !== undefined) return problem;

  const authority = expected.trust.find(
    (each) =>
      isSignedBy(certificate, each) ||
      (each.serial === certificate.serial && each.signature === certificate.signature),
  );
  if (authority === undefined) return 'x509: certificate signed by unknown authority';

  const authorityProblem = timeProblem(authority, expected.wallMs);
  if (authorityProblem !== undefined) return authorityProblem;
  if (certificate.usages.length > 0 && !certificate.usages.includes(expected.usage))
    return 'x509: certificate specifies an incompatible key usage';
  return undefined;
}

// ---------------------------------------------------------------- PEM

type PemLabel = 'CERTIFICATE' | 'RSA PRIVATE KEY' | 'PUBLIC KEY' | 'CERTIFICATE REQUEST';

/** PEM text whose base64 payload is `value` as JSON. */
export function encodePem(label: PemLabel, value: unknown): string {
  const text = encodeBase64(JSON.stringify(value));
  const lines: string[] = [];
  for (let i = 0; i < text.length; i += 64) lines.push(text.slice(i, i + 64));
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`;
}

/**
 * Cache of parsed PEM. All programs read the same few CAs repeatedly, and the results are
 * immutable.
 */
const read = new Map<PemLabel, Map<string, readonly unknown[]>>();
const maxCachedPems = 256;

/**
 * Decodes every block in the text with that label. Returns [] if there are none or they're
 * malformed.
 */
function decodePem<T>(label: PemLabel, text: string): readonly T[] {
  let ofLabel = read.get(label);
  if (ofLabel === undefined) read.set(label, (ofLabel = new Map()));

  let found = ofLabel.get(text);
  if (found === undefined) {
    if (ofLabel.size >= maxCachedPems) ofLabel.clear();
    ofLabel.set(text, (found = readPem(label, text)));
  }

  return found as readonly T[];
}

function readPem(label: PemLabel, text: string): readonly unknown[] {
  const found: unknown[] = [];
  const pattern = new RegExp(`-----BEGIN ${label}-----([^-]*)-----END ${label}-----`, 'g');
  for (const match of text.matchAll(pattern)) {
    try {
      const json = decodeBase64((match[1] ?? '').replace(/\s+/g, ''));
      if (json !== undefined) found.push(JSON.parse(json));
    } catch {
      // Skip a corrupt block.
    }
  }

  return found;
}

export const encodeCertificate = (certificate: Certificate): string =>
  encodePem('CERTIFICATE', certificate);
export const decodeCertificates = (text: string): readonly Certificate[] => {
  const ours = decodePem<Certificate>('CERTIFICATE', text);
  return ours.length > 0 ? ours : readForeignCertificates(text);
};

export const encodePrivateKey = (privateKey: string): string =>
  encodePem('RSA PRIVATE KEY', { privateKey });
export const decodePrivateKey = (text: string): string | undefined =>
  decodePem<{ privateKey: string }>('RSA PRIVATE KEY', text)[0]?.privateKey ?? readForeignKey(text);
export const encodePublicKey = (publicKey: string): string =>
  encodePem('PUBLIC KEY', { publicKey });
export const decodePublicKey = (text: string): string | undefined =>
  decodePem<{ publicKey: string }>('PUBLIC KEY', text)[0]?.publicKey;

/**
 * Reads `certFile` and `keyFile` from the disk. Throws a plain Error with the same message as Go's
 * tls.LoadX509KeyPair.
 */
export function loadKeyPair(host: Pick<Host, 'disk'>, certFile: string, keyFile: string): KeyPair {
  const certificate = decodeCertificates(readFile(host, certFile))[0];
  if (certificate === undefined)
    throw new Error('tls: failed to find any PEM data in certificate input');

  const privateKey = decodePrivateKey(readFile(host, keyFile));
  if (privateKey === undefined) throw new Error('tls: failed to find any PEM data in key input');
  if (publicKeyOf(privateKey) !== certificate.publicKey)
    throw new Error('tls: private key does not match public key');
  return { certificate, privateKey };
}

export function loadCertificates(host: Pick<Host, 'disk'>, file: string): readonly Certificate[] {
  return decodeCertificates(readFile(host, file));
}

function readFile(host: Pick<Host, 'disk'>, file: string): string {
  const text = host.disk.readText(file);
  if (text === undefined) throw new Error(`open ${file}: no such file or directory`);
  return text;
}

// ---------------------------------------------------------------- the handshake

/** A failed handshake, with Go's error message. */
class TlsError extends NetworkError {
  constructor(message: string) {
    super('EPROTO', message);
    this.name = 'TlsError';
  }
}

/** Proof that the sender holds the certificate's key, or that the API proxy has verified this. */
const proofOf = (own: TlsIdentity['own']): string => {
  if (own === undefined) return '';
  return own.privateKey === undefined ? own.certificate.publicKey : publicKeyOf(own.privateKey);
};

/** The dialer's last handshake message, with its certificate. */
export const finishedWith = (own: TlsIdentity['own']): TlsMessage => ({
  kind: 'tls-finished',
  certificate: own?.certificate,
  proof: proofOf(own),
});

const handshakeTimeoutMs = 10_000;

/**
 * The client side of the handshake. Returns the server's certificate. Throws TlsError, or
 * NetworkError if the connection breaks.
 */
export function* clientHandshake(
  host: Host,
  connection: Connection,
  identity: TlsIdentity,
  serverName: string,
): Task<Certificate | undefined> {
  const { authorities } = identity;
  connection.send(
    {
      kind: 'tls-client-hello',
      serverName,
      ...definedFields({ authorities }),
    } satisfies TlsMessage,
    'TLS client hello',
  );

  const answer = (yield* connection.receive(handshakeTimeoutMs)) as { kind?: string } | undefined;
  if (answer === undefined) {
    if (connection.open) throw new TlsError('net/http: TLS handshake timeout');
    throw brokenConnection(connection);
  }

  if (answer.kind === 'tls-alert')
    throw new TlsError(`remote error: tls: ${(answer as TlsMessage & { kind: 'tls-alert' }).text}`);
  if (answer.kind === 'tls-relayed') return undefined;
  if (answer.kind === 'goaway')
    throw new TlsError('http: server gave HTTP response to HTTPS client');
  if (answer.kind !== 'tls-server-hello')
    throw new TlsError('tls: first record does not look like a TLS handshake');

  const hello = answer as TlsMessage & { kind: 'tls-server-hello' };
  if (identity.trust !== undefined) {
    if (hello.certificate === undefined || hello.proof !== hello.certificate.publicKey)
      throw refuse(connection, 'bad certificate', 'tls: server did not present a certificate');

    const problem = verifyPeer(hello.certificate, {
      trust: identity.trust,
      wallMs: host.clock.wallMs(),
      usage: 'server auth',
      serverName,
    });
    reportOutOfDate(host, problem);
    if (problem !== undefined)
      throw refuse(connection, 'bad certificate', `tls: failed to verify certificate: ${problem}`);
  }

  if (hello.certificate !== undefined) identity.inspect?.(hello.certificate);
  connection.send(finishedWith(hello.asksCertificate ? identity.own : undefined), 'TLS finished');
  return hello.certificate;
}

function refuse(connection: Connection, alert: string, message: string): TlsError {
  connection.send({ kind: 'tls-alert', text: alert } satisfies TlsMessage, `TLS alert: ${alert}`);
  connection.close();
  return new TlsError(message);
}

export interface Accepted {
  readonly ok: boolean;
  readonly certificate?: Certificate;
  /** The first message, if the client did not use TLS. */
  readonly plain?: unknown;
  readonly problem?: string;
}

/**
 * The server side of the handshake. With clientAuth 'request', an untrusted certificate is also
 * returned, and the caller checks it (as the API server does).
 */
export function* serverHandshake(
  host: Host,
  connection: Connection,
  identity: TlsIdentity,
  clientAuth: ClientAuth,
): Task<Accepted> {
  const hello = (yield* connection.receive(handshakeTimeoutMs)) as TlsMessage | undefined;
  if (hello === undefined) return { ok: false, problem: 'EOF' };
  if (hello.kind !== 'tls-client-hello')
    return {
      ok: false,
      plain: hello,
      problem: 'tls: first record does not look like a TLS handshake',
    };

  const own = identity.ownFor?.(hello.serverName) ?? identity.own;
  connection.send(
    {
      kind: 'tls-server-hello',
      certificate: own?.certificate,
      proof: proofOf(own),
      asksCertificate: clientAuth !== 'none',
    } satisfies TlsMessage,
    'TLS server hello',
  );

  const finished = (yield* connection.receive(handshakeTimeoutMs)) as TlsMessage | undefined;
  if (finished === undefined) return { ok: false, problem: 'EOF' };
  if (finished.kind === 'tls-alert')
    return { ok: false, problem: `remote error: tls: ${finished.text}` };
  if (finished.kind !== 'tls-finished') return { ok: false, problem: 'tls: unexpected message' };

  const certificate = finished.certificate;
  if (certificate === undefined || clientAuth === 'none') {
    if (clientAuth !== 'require') return { ok: true };
    connection.send(
      { kind: 'tls-alert', text: 'certificate required' } satisfies TlsMessage,
      'TLS alert: certificate required',
    );

    return { ok: false, problem: "tls: client didn't provide a certificate" };
  }

  let problem: string | undefined =
    finished.proof === certificate.publicKey
      ? undefined
      : 'tls: invalid signature by the client certificate';
  if (problem === undefined && clientAuth === 'require' && identity.trust !== undefined) {
    problem = verifyPeer(certificate, {
      trust: identity.trust,
      wallMs: host.clock.wallMs(),
      usage: 'client auth',
    });
    reportOutOfDate(host, problem);
    if (problem !== undefined) problem = `tls: failed to verify certificate: ${problem}`;
  }

  if (problem === undefined) return { ok: true, certificate };

  const alert = alertFor(problem);
  connection.send({ kind: 'tls-alert', text: alert } satisfies TlsMessage, `TLS alert: ${alert}`);
  return { ok: false, problem };
}

/** Go's error message for a broken connection. */
export function brokenConnection(connection: Connection): NetworkError {
  const error = connection.error;
  if (error === undefined) return new NetworkError('ECONNRESET', 'EOF');
  return new NetworkError(error.code, error.message);
}

/** The TLS alert that tells the peer why its certificate was rejected. */
function alertFor(problem: string): string {
  if (problem.includes('unknown authority')) return 'unknown certificate authority';
  if (problem.includes('expired')) return 'expired certificate';
  return 'bad certificate';
}
