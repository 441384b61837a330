// The parts of openssl that courses use. It creates simulated keys, signing requests and
// certificates, and prints the last two.
import { parseSigningRequest } from '#api/certificates/request-facts.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import { encodeBase64 } from '#lib/base64.ts';
import { readOptions, type Options } from '#client/options.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import {
  decodeCertificates,
  decodePrivateKey,
  encodeCertificate,
  encodePem,
  encodePrivateKey,
} from '#wire/security/tls-handshake.ts';
import {
  issueCertificate,
  publicKeyOf,
  type Authority,
  type CertificateRequest,
} from '#wire/security/tls-handshake.ts';
import type { Certificate } from '#wire/security/tls.ts';
import { absolutePath, readFileText } from '../files.ts';
import { applet, readAll } from './applet.ts';
import { formatDate } from './system-tools.ts';

class OpensslError extends Error {}

type Names = Pick<
  CertificateRequest,
  'commonName' | 'organizations' | 'dnsNames' | 'ipAddresses' | 'publicKey'
>;

/** Returns the command's output, which is printed or written to `-out`. */
type Command = (host: Host, options: Options) => Task<string>;

const commands = new Map<string, readonly [known: string, run: Command]>([
  ['genrsa', ['out=', genrsa]],
  [
    'req',
    [
      'new x509 nodes noenc sha256 newkey= key= keyout= subj= addext= days= in= out= text noout',
      req,
    ],
  ],
  [
    'x509',
    [
      'req CA= CAkey= CAcreateserial sha256 days= in= out= text noout subject issuer dates startdate enddate',
      x509,
    ],
  ],
]);

export const openssl = applet('openssl', function* (host, [name = '', ...args]) {
  try {
    const command = commands.get(name);
    if (command === undefined)
      throw new OpensslError(
        notSimulated(`openssl ${name}`.trim(), `It knows ${[...commands.keys()].join(', ')}.`),
      );

    const [known, run] = command;
    // openssl's long options have a single dash.
    const options = readOptions(
      args.map((arg) => arg.replace(/^-(?=\w\w)/, '--')),
      known,
    );
    const text = yield* run(host, options);
    const file = options.values.get('out');
    if (file === undefined) host.output.write(text);
    else host.disk.write(absolutePath(host, file), text);
    return 0;
  } catch (error) {
    if (!(error instanceof OpensslError)) throw error;
    host.output.error(`${error.message}\n`);
    return 1;
  }
});

function load<T>(
  host: Host,
  what: string,
  file: string,
  decode: (text: string) => T | undefined,
): T {
  const found = decode(readFileText(host.disk, absolutePath(host, file)) ?? '');
  if (found === undefined)
    throw new OpensslError(`Could not open file or uri for loading ${what} from ${file}`);
  return found;
}

function* loadInput<T>(
  host: Host,
  what: string,
  { values }: Options,
  decode: (text: string) => T | undefined,
): Task<T> {
  const file = values.get('in');
  const found = file === undefined ? decode(yield* readAll(host)) : load(host, what, file, decode);
  if (found === undefined) throw new OpensslError(`Could not read ${what} from <stdin>`);
  return found;
}

const decodeCertificate = (text: string): Certificate | undefined => decodeCertificates(text)[0];

function decodeRequest(text: string): Names | undefined {
  const facts = parseSigningRequest(encodeBase64(text));
  return typeof facts === 'string' ? undefined : facts;
}

function* genrsa({ random }: Host): Task<string> {
  return encodePrivateKey(random.hex(32));
}

function* req(host: Host, options: Options): Task<string> {
  const { flags, values, lists } = options;
  if (!['new', 'newkey', 'x509'].some((flag) => flags.has(flag))) {
    const request = yield* loadInput(host, 'X509 request', options, decodeRequest);
    const text = flags.has('text')
      ? `Certificate Request:\n    Data:\n        Subject: ${subjectText(request)}\n${alternativeNames(request)}`
      : '';

    return flags.has('noout') ? text : text + encodePem('CERTIFICATE REQUEST', request);
  }

  const find = (flag: string, pattern: RegExp): string[] =>
    [...(lists.get(flag) ?? []).join().matchAll(pattern)].map(([, value = '']) => value);
  const [commonName] = find('subj', /\/CN=([^/]+)/g);
  if (commonName === undefined)
    throw new OpensslError(
      notSimulated("openssl's questions about the subject", 'Add -subj "/CN=NAME/O=GROUP".'),
    );

  const keyFile = values.get('key');
  const privateKey =
    keyFile === undefined
      ? host.random.hex(32)
      : load(host, 'private key', keyFile, decodePrivateKey);
  if (keyFile === undefined)
    host.disk.write(
      absolutePath(host, values.get('keyout') ?? 'privkey.pem'),
      encodePrivateKey(privateKey),
    );

  const names = {
    commonName,
    organizations: find('subj', /\/O=([^/]+)/g),
    dnsNames: find('addext', /DNS:([^,\s]+)/g),
    ipAddresses: find('addext', /IP:([^,\s]+)/g),
    publicKey: publicKeyOf(privateKey),
  };
  if (!flags.has('x509')) return encodePem('CERTIFICATE REQUEST', names);
  return encodeCertificate(
    issue(host, options, { ...names, isCa: true }, { certificate: { subject: names }, privateKey }),
  );
}

function issue(
  host: Host,
  { values }: Options,
  names: Names & { readonly isCa?: boolean },
  authority: Authority,
): Certificate {
  const days = values.get('days') ?? '30';
  if (!/^[1-9]\d{0,5}$/.test(days))
    throw new OpensslError(`Non-positive number "${days}" for option -days`);

  const notBeforeMs = host.clock.wallMs();
  return issueCertificate(
    host.random,
    { ...names, notBeforeMs, notAfterMs: notBeforeMs + Number(days) * 86_400_000 },
    authority,
  ).certificate;
}

/** As in openssl, the certificate does not inherit the request's alternative names. */
function* signRequest(host: Host, options: Options): Task<Certificate> {
  const request = yield* loadInput(host, 'certificate request', options, decodeRequest);
  const [certificateFile, keyFile] = [options.values.get('CA'), options.values.get('CAkey')];
  if (certificateFile === undefined || keyFile === undefined)
    throw new OpensslError('We need a private key to sign with, use -CA with -CAkey');

  const certificate = load(host, 'CA certificate', certificateFile, decodeCertificate);
  const privateKey = load(host, 'CA private key', keyFile, decodePrivateKey);
  if (publicKeyOf(privateKey) !== certificate.publicKey)
    throw new OpensslError('CA certificate and CA private key do not match');
  host.output.error(`Certificate request self-signature ok\nsubject=${subjectText(request)}\n`);
  return issue(
    host,
    options,
    { ...request, dnsNames: [], ipAddresses: [] },
    { certificate, privateKey },
  );
}

function* x509(host: Host, options: Options): Task<string> {
  const { flags } = options;
  const certificate = yield* flags.has('req')
    ? signRequest(host, options)
    : loadInput(host, 'certificate', options, decodeCertificate);
  const [startdate, enddate] = [
    `notBefore=${dateText(certificate.notBeforeMs)}\n`,
    `notAfter=${dateText(certificate.notAfterMs)}\n`,
  ];
  const parts: Readonly<Record<string, string>> = {
    text: describe(certificate),
    subject: `subject=${subjectText(certificate.subject)}\n`,
    issuer: `issuer=CN=${certificate.issuer}\n`,
    dates: startdate + enddate,
    startdate,
    enddate,
  };

  return (
    [...flags].map((flag) => parts[flag] ?? '').join('') +
    (flags.has('noout') ? '' : encodeCertificate(certificate))
  );
}

const dateText = (wallMs: number): string => formatDate(wallMs, '%b %e %H:%M:%S %Y GMT');
const subjectText = ({ commonName, organizations = [] }: Names): string =>
  [...organizations.map((each) => `O=${each}`), `CN=${commonName}`].join(', ');
const extension = (title: string, items: readonly string[]): string =>
  items.length === 0 ? '' : `            X509v3 ${title}\n                ${items.join(', ')}\n`;
const alternativeNames = ({ dnsNames = [], ipAddresses = [] }: Partial<Names>): string =>
  extension('Subject Alternative Name:', [
    ...dnsNames.map((name) => `DNS:${name}`),
    ...ipAddresses.map((ip) => `IP Address:${ip}`),
  ]);
const usageNames = {
  'server auth': 'TLS Web Server Authentication',
  'client auth': 'TLS Web Client Authentication',
};

/** Omits the key and signature numbers, which a simulated certificate does not have. */
function describe(certificate: Certificate): string {
  const { serial, issuer, subject, notBeforeMs, notAfterMs, usages, isCa } = certificate;
  return `Certificate:
    Data:
        Version: 3 (0x2)
        Serial Number:
            ${serial.replace(/..(?=.)/g, '$&:')}
        Issuer: CN=${issuer}
        Validity
            Not Before: ${dateText(notBeforeMs)}
            Not After : ${dateText(notAfterMs)}
        Subject: ${subjectText(subject)}
        X509v3 extensions:
${extension(
  'Extended Key Usage:',
  usages.map((usage) => usageNames[usage]),
)}${extension('Basic Constraints: critical', [isCa ? 'CA:TRUE' : 'CA:FALSE'])}${alternativeNames(certificate)}`;
}
