// Reads a boot snapshot as if its cluster had been booted on another date (decision 20). A test
// compares the result with a real boot on that date, so a new date format cannot go unnoticed.
import { decodeBase64, encodeBase64 } from '#lib/base64.ts';
import { memoize } from '#lib/memoize.ts';
import { formatTime, parseTime } from '#lib/time.ts';
import { assert } from '#kernel/assert.ts';
import type { SavedFile } from '#kernel/world.ts';
import { writeSnapshot } from '#programs/control-plane/etcd/snapshot-file.ts';
import type { Snapshot } from '#raft/message.ts';
import {
  decodeToken,
  encodeToken,
  type TokenClaims,
} from '#wire/security/service-account-token.ts';
import {
  decodeCertificates,
  encodeCertificate,
  publicKeyOf,
  signCertificate,
} from '#wire/security/tls-handshake.ts';
import { defaultEpochMs } from '#actions/run.ts';
import type { BootSnapshot } from './assemble-cluster.ts';
import { drawSecrets, type Secrets } from './secrets.ts';
import { parseShared } from './shared-json.ts';

const hourMs = 3_600_000;
const certificatePattern = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\n/g;
/** A kubeconfig holds its certificates in base64. */
const embeddedPattern = /(certificate(?:-authority)?-data: )(\S+)/g;
const timePattern = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/;

/**
 * `text` is the boot snapshot of an `equipped` cluster that was booted with `seed` at
 * `defaultEpochMs`. Only in such a cluster is every certificate issued by one of the cluster's CAs.
 * `epochMs` must be a whole second.
 */
export function parseAtDate(text: string, seed: number, epochMs: number): BootSnapshot {
  const byMs = epochMs - defaultEpochMs;
  assert(byMs % 1000 === 0, 'a boot snapshot is moved by a part of a second');

  const secrets = drawSecrets(seed, epochMs);
  const movePem = memoize((pem: string) => moveCertificate(pem, byMs, secrets));
  const moveCertificates = (value: string) => value.replace(certificatePattern, movePem);
  const moveBase64 = memoize((value: string) =>
    encodeBase64(moveCertificates(decodeBase64(value) as string)),
  );
  const firstDay = dayOf(defaultEpochMs);

  function move(value: unknown): unknown {
    if (typeof value === 'number') return isDuringBoot(value) ? value + byMs : value;
    if (typeof value !== 'string') return value;
    if (value === firstDay) return dayOf(epochMs);
    if (timePattern.test(value)) return moveTime(value, byMs);
    if (value.startsWith('eyJ')) return moveToken(value, byMs / 1000, secrets);
    if (!/certificate/i.test(value)) return value;
    return moveCertificates(value).replace(
      embeddedPattern,
      (_, key, data) => key + moveBase64(data),
    );
  }

  const start = parseShared(text, move) as BootSnapshot;
  const machines = start.world.machines.map((machine) => ({
    ...machine,
    files: machine.files.map(withNewChecksum),
  }));

  return { ...start, world: { ...start.world, machines } };
}

/** Other dates, such as release dates, are left unchanged. */
const isDuringBoot = (wallMs: number): boolean => Math.abs(wallMs - defaultEpochMs) < hourMs;

const dayOf = (wallMs: number): string => formatTime(wallMs).slice(0, 10);

function moveTime(time: string, byMs: number): string {
  const wallMs = parseTime(time) as number;
  if (!isDuringBoot(wallMs)) return time;

  const secondsLength = 'YYYY-MM-DDThh:mm:ss'.length;
  return formatTime(wallMs + byMs).slice(0, secondsLength) + time.slice(secondsLength);
}

function moveCertificate(pem: string, byMs: number, { authorities }: Secrets): string {
  const [old] = decodeCertificates(pem);
  const issuer = Object.values(authorities).find(
    ({ certificate }) => certificate.subject.commonName === old?.issuer,
  );
  assert(
    old !== undefined && issuer !== undefined,
    'no CA of the cluster has signed a certificate',
  );

  const moved = { ...old, notBeforeMs: old.notBeforeMs + byMs, notAfterMs: old.notAfterMs + byMs };
  return encodeCertificate(signCertificate(moved, issuer.privateKey));
}

/** Returns the text unchanged unless it's a bound service account token. */
function moveToken(token: string, bySeconds: number, { serviceAccountKey }: Secrets): string {
  const claims = decodeToken(token, [publicKeyOf(serviceAccountKey)]);
  if (claims === undefined || !('exp' in claims)) return token;

  const { exp, iat, nbf, 'kubernetes.io': own } = claims;
  const moved: TokenClaims = {
    ...claims,
    exp: exp + bySeconds,
    iat: iat + bySeconds,
    nbf: nbf + bySeconds,
    'kubernetes.io':
      own.warnafter === undefined ? own : { ...own, warnafter: own.warnafter + bySeconds },
  };

  return encodeToken(moved, serviceAccountKey);
}

function withNewChecksum(file: SavedFile): SavedFile {
  if (!file.path.endsWith('.snap')) return file;

  const { snapshot } = file.value as { readonly snapshot: Snapshot };
  return { ...file, value: writeSnapshot(snapshot) };
}
