// Sprig's functions for keys and certificates. They generate the simulation's own format, which its
// servers and clients accept. Source: Masterminds/sprig, crypto.go.
import { parseIp } from '#api/networking/ip.ts';
import {
  CallError,
  func,
  goType,
  isList,
  isNil,
  Struct,
  type Funcs,
  type Value,
} from '#lang/template/values.ts';
import type { Host } from '#kernel/host.ts';
import {
  type Authority,
  type CertificateRequest,
  decodeCertificates,
  decodePrivateKey,
  encodeCertificate,
  encodePrivateKey,
  issueCertificate,
  publicKeyOf,
} from '#wire/security/tls-handshake.ts';
import { fromBase64 } from '../files.ts';

const dayMs = 86_400_000;
const pairType = 'sprig.certificate';

const pairOf = (Cert: string, Key: string): Struct =>
  new Struct(pairType, `{${Cert} ${Key}}`, { Cert, Key });

function keyOf(pem: string): string {
  const key = decodePrivateKey(pem);
  if (key === undefined) throw new CallError('error parsing private key: no PEM data in input');
  return key;
}

function authorityOf(pair: Value): Authority {
  if (!(pair instanceof Struct) || pair.type !== pairType)
    throw new CallError(`wrong type for value; expected ${pairType}; got ${goType(pair)}`);

  const [certificate] = decodeCertificates(pair.fields.get('Cert') as string);
  if (certificate === undefined) throw new CallError('unable to decode certificate');
  return { certificate, privateKey: keyOf(pair.fields.get('Key') as string) };
}

function textsOf(list: Value): string[] {
  if (isNil(list)) return [];
  if (!isList(list))
    throw new CallError(`wrong type for value; expected []interface {}; got ${goType(list)}`);
  return list.map((item) => {
    if (typeof item !== 'string')
      throw new CallError(`error parsing name: ${goType(item)} is not a string`);
    return item;
  });
}

function namesOf(addresses: Value, names: Value) {
  const ipAddresses = textsOf(addresses);
  const wrong = ipAddresses.find((each) => parseIp(each) === undefined);
  if (wrong !== undefined) throw new CallError(`error parsing ip: ${wrong}`);
  return { ipAddresses, dnsNames: textsOf(names) };
}

export function certificateFunctions({ random, clock }: Pick<Host, 'random' | 'clock'>): Funcs {
  const newKey = (): string => encodePrivateKey(random.hex(32));

  /** Without `signer`, the certificate is self-signed. */
  function issue(
    commonName: string,
    days: bigint,
    more: Partial<CertificateRequest>,
    keyPem = newKey(),
    signer?: Authority,
  ): Struct {
    const privateKey = keyOf(keyPem);
    const notBeforeMs = Math.floor(clock.wallMs() / 1000) * 1000;
    const request: CertificateRequest = {
      commonName,
      usages: ['server auth', 'client auth'],
      notBeforeMs,
      notAfterMs: notBeforeMs + Number(days) * dayMs,
      publicKey: publicKeyOf(privateKey),
      ...more,
    };
    const itself = { certificate: { subject: { commonName, organizations: [] } }, privateKey };
    const { certificate } = issueCertificate(random, request, signer ?? itself);
    return pairOf(encodeCertificate(certificate), keyPem);
  }

  const leaf = ['string', 'any', 'any', 'int'] as const;
  return {
    genPrivateKey: func(['string'], (type) =>
      /^(|rsa|dsa|ecdsa|ed25519)$/.test(type) ? newKey() : `Unknown type ${type}`,
    ),
    genCA: func(['string', 'int'], (name, days) => issue(name, days, { isCa: true })),
    genCAWithKey: func(['string', 'int', 'string'], (name, days, key) =>
      issue(name, days, { isCa: true }, key),
    ),
    genSelfSignedCert: func(leaf, (name, ips, names, days) =>
      issue(name, days, namesOf(ips, names)),
    ),
    genSelfSignedCertWithKey: func([...leaf, 'string'], (name, ips, names, days, key) =>
      issue(name, days, namesOf(ips, names), key),
    ),
    genSignedCert: func([...leaf, 'any'], (name, ips, names, days, ca) =>
      issue(name, days, namesOf(ips, names), newKey(), authorityOf(ca)),
    ),
    genSignedCertWithKey: func([...leaf, 'any', 'string'], (name, ips, names, days, ca, key) =>
      issue(name, days, namesOf(ips, names), key, authorityOf(ca)),
    ),
    buildCustomCert: func(['string', 'string'], (certificate, key) => {
      const pair = pairOf(fromBase64(certificate) ?? '', fromBase64(key) ?? '');
      authorityOf(pair);
      return pair;
    }),
  };
}
