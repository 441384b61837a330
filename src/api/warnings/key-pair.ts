// Finds the error that Go's tls.X509KeyPair reports for the PEM blocks of a TLS Secret. It doesn't
// check that the key matches the certificate.
const blockTypes = (pem: string): readonly string[] =>
  [...pem.matchAll(/-----BEGIN ([A-Z\d ]+)-----[^]*?-----END \1-----/g)].map(
    ([, type = '']) => type,
  );
const isKey = (type: string): boolean => type.endsWith('PRIVATE KEY');
const skipped = (types: readonly string[]): string =>
  `input after skipping PEM blocks of the following types: [${types.join(' ')}]`;

export function findKeyPairProblem(certificate: string, key: string): string | undefined {
  const certificates = blockTypes(certificate);
  if (certificates.length === 0) return 'failed to find any PEM data in certificate input';
  if (certificates.length === 1 && certificates.every(isKey))
    return 'failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched';
  if (!certificates.includes('CERTIFICATE'))
    return `failed to find "CERTIFICATE" PEM block in certificate ${skipped(certificates)}`;

  const keys = blockTypes(key);
  if (keys.length === 0) return 'failed to find any PEM data in key input';
  if (keys.join() === 'CERTIFICATE')
    return 'found a certificate rather than a key in the PEM for the private key';
  return keys.some(isKey)
    ? undefined
    : `failed to find PEM block with type ending in "PRIVATE KEY" in key ${skipped(keys)}`;
}
