// Parses a certificate signing request. Real clients send PKCS #10 (DER in PEM); simulated programs
// send the same fields as JSON in PEM.
import ipaddr from 'ipaddr.js';
import { decodeBase64, decodeBase64Bytes, decodeUtf8 } from '#lib/base64.ts';
import { derOid, derParts, derTag, readDer, type DerValue } from '../meta/der.ts';

export interface RequestFacts {
  readonly commonName: string;
  readonly organizations: readonly string[];
  /**
   * The subject's attributes, as object identifier and value. A simulated request lists only its
   * organizations here.
   */
  readonly subject: readonly (readonly [string, string])[];
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
  readonly emailAddresses: readonly string[];
  readonly uris: readonly string[];
  /**
   * Identifies the requester's key: a simulated public key, or the DER of a real one in
   * hexadecimal.
   */
  readonly publicKey: string;
}

/** Parses `spec.request` (base64 of PEM). Returns Go's error message if it is invalid. */
export function parseSigningRequest(base64: string): RequestFacts | string {
  const pem = decodeBase64(base64);
  const block =
    pem === undefined ? null : /-----BEGIN ([A-Z ]+)-----([^-]*)-----END \1-----/.exec(pem);
  if (block === null || block[1] !== 'CERTIFICATE REQUEST')
    return 'PEM block type must be CERTIFICATE REQUEST';

  const bytes = decodeBase64Bytes((block[2] ?? '').replace(/\s+/g, ''));
  if (bytes === undefined) return 'PEM block type must be CERTIFICATE REQUEST';

  const isJson = bytes[0] === '{'.charCodeAt(0);
  return (
    (isJson ? fromJson(decodeUtf8(bytes)) : fromDer(bytes)) ??
    "asn1: structure error: tags don't match"
  );
}

function fromJson(text: string): RequestFacts | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }

  const given = value as Partial<RequestFacts>;
  if (typeof given.commonName !== 'string') return undefined;

  const texts = (list: unknown): readonly string[] =>
    Array.isArray(list) ? list.filter((each): each is string => typeof each === 'string') : [];
  const organizations = texts(given.organizations);
  return {
    commonName: given.commonName,
    organizations,
    subject: organizations.map((name) => [organizationOid, name]),
    dnsNames: texts(given.dnsNames),
    ipAddresses: texts(given.ipAddresses),
    emailAddresses: texts(given.emailAddresses),
    uris: texts(given.uris),
    publicKey: typeof given.publicKey === 'string' ? given.publicKey : '',
  };
}

const commonNameOid = '2.5.4.3';
const organizationOid = '2.5.4.10';
const extensionRequestOid = '1.2.840.113549.1.9.14';
const subjectAltNameOid = '2.5.29.17';
/** The tags of GeneralName (RFC 5280, 4.2.1.6). */
const nameTags = { email: 0x81, dns: 0x82, uri: 0x86, ip: 0x87 };

/**
 * RFC 2986: SEQUENCE { SEQUENCE { version, subject, public key, [0] attributes }, algorithm,
 * signature }.
 */
function fromDer(bytes: readonly number[]): RequestFacts | undefined {
  const [outer, trailing] = readDer(bytes) ?? [];
  const [info, algorithm, signature] = derParts(outer);
  const [version, subject, publicKey, attributes] = derParts(info);
  if (
    trailing !== undefined ||
    outer?.tag !== derTag.sequence ||
    version?.tag !== derTag.integer ||
    subject?.tag !== derTag.sequence ||
    publicKey?.tag !== derTag.sequence ||
    algorithm?.tag !== derTag.sequence ||
    signature?.tag !== derTag.bitString
  )
    return undefined;

  const names = subjectOf(subject);
  return {
    commonName: names.filter(([oid]) => oid === commonNameOid).at(-1)?.[1] ?? '',
    organizations: names.filter(([oid]) => oid === organizationOid).map(([, text]) => text),
    subject: names,
    ...alternativeNames(attributes),
    publicKey: hex(publicKey.bytes),
  };
}

/** A name is a sequence of sets of (type, value) pairs. */
const subjectOf = (subject: DerValue): readonly (readonly [string, string])[] =>
  derParts(subject)
    .flatMap(derParts)
    .flatMap((pair): (readonly [string, string])[] => {
      const [type, value] = derParts(pair);
      return type === undefined || value === undefined
        ? []
        : [[derOid(type), decodeUtf8(value.bytes)]];
    });

function alternativeNames(
  attributes: DerValue | undefined,
): Pick<RequestFacts, 'dnsNames' | 'ipAddresses' | 'emailAddresses' | 'uris'> {
  const found = {
    dnsNames: [] as string[],
    ipAddresses: [] as string[],
    emailAddresses: [] as string[],
    uris: [] as string[],
  };

  for (const attribute of derParts(attributes)) {
    const [type, values] = derParts(attribute);
    if (type === undefined || derOid(type) !== extensionRequestOid) continue;
    for (const extension of derParts(derParts(values)[0])) {
      const parts = derParts(extension);
      const content = parts.at(-1);
      if (parts[0] === undefined || content === undefined || derOid(parts[0]) !== subjectAltNameOid)
        continue;
      for (const name of derParts(readDer(content.bytes)?.[0])) {
        if (name.tag === nameTags.email) found.emailAddresses.push(decodeUtf8(name.bytes));
        else if (name.tag === nameTags.dns) found.dnsNames.push(decodeUtf8(name.bytes));
        else if (name.tag === nameTags.uri) found.uris.push(decodeUtf8(name.bytes));
        else if (name.tag === nameTags.ip) found.ipAddresses.push(addressText(name.bytes));
      }
    }
  }

  return found;
}

/** Like Go's net.IP, prints an address with an invalid length as `?` followed by its bytes. */
function addressText(bytes: readonly number[]): string {
  return bytes.length === 4 || bytes.length === 16
    ? ipaddr.fromByteArray([...bytes]).toString()
    : `?${hex(bytes)}`;
}

const hex = (bytes: readonly number[]): string =>
  bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('');
