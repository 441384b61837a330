// Reads the --encryption-provider-config file, with the real server's errors.
import { decodeBase64Bytes } from '#lib/base64.ts';
import type { KnownFile } from '#client/settings/known.ts';
import { readSettingsFile } from '#client/settings/settings-file.ts';
import { readRequiredFile } from '#client/settings/start.ts';
import type { Host } from '#kernel/host.ts';
import { PlainError } from '#kernel/plain-error.ts';
import { Encryption, type Provider } from './encryption.ts';

const keyLengths = { aescbc: [16, 24, 32], aesgcm: [16, 24, 32], secretbox: [32] };
type Cipher = keyof typeof keyLengths;
const ciphers = Object.keys(keyLengths) as readonly Cipher[];
const simulatedResources = ['secrets', 'configmaps'];
const wildcards = ['*.', '*.*'];

const encryptionFile: KnownFile = {
  apiVersion: 'apiserver.config.k8s.io/v1',
  kind: 'EncryptionConfiguration',
  simulated: `resources[].resources:list resources[].providers[].identity:map ${ciphers
    .map(
      (cipher) =>
        `resources[].providers[].${cipher}.keys[].name resources[].providers[].${cipher}.keys[].secret`,
    )
    .join(' ')}`,
  others: 'resources[].providers[].kms:map',
};

type ProviderEntry = { readonly identity?: object; readonly kms?: object } & {
  readonly [cipher in Cipher]?: {
    readonly keys?: readonly { readonly name?: string; readonly secret?: string }[];
  };
};
interface EncryptionFile {
  readonly resources?: readonly {
    readonly resources?: readonly string[];
    readonly providers?: readonly ProviderEntry[];
  }[];
}

/** Adds ignored settings to `gaps`. */
export function readEncryption(host: Host, path: string | undefined, gaps: string[]): Encryption {
  const byResource = new Map<string, readonly Provider[]>();
  if (!path) return new Encryption(host, byResource);
  try {
    const text = readRequiredFile(
      host,
      path,
      `error while loading file: error reading encryption provider configuration file "${path}": `,
    );
    const file = readSettingsFile<EncryptionFile>(encryptionFile, text);
    if (file.strictError !== undefined)
      throw new PlainError(
        `error decoding encryption provider configuration file "${path}": ${file.strictError}`,
      );
    gaps.push(...file.gaps);
    file.values.resources?.forEach(({ resources = [], providers = [] }, index) => {
      const own = providers.flatMap((entry, at) =>
        readProviders(entry, `resources[${index}].providers[${at}]`),
      );

      for (const resource of resources) {
        if (!simulatedResources.includes(resource))
          gaps.push(
            `encryption of ${resource} (only ${simulatedResources.join(' and ')} are encrypted)`,
          );
        for (const each of simulatedResources)
          if (each === resource || wildcards.includes(resource))
            byResource.set(each, [...(byResource.get(each) ?? []), ...own]);
      }
    });

    return new Encryption(host, byResource);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    throw new PlainError(`error while parsing file: ${error.message}`);
  }
}

/** One provider for each key. */
function readProviders(entry: ProviderEntry, path: string): readonly Provider[] {
  if (Object.keys(entry).length !== 1)
    throw new PlainError(
      `${path}: Invalid value: must contain exactly one of the providers kms, aesgcm, aescbc, secretbox and identity`,
    );
  if (entry.identity !== undefined) return ['identity'];

  const cipher = ciphers.find((each) => entry[each] !== undefined);
  if (cipher === undefined) return [];

  const keys = entry[cipher]?.keys ?? [];
  if (keys.length === 0)
    throw new PlainError(`${path}.${cipher}.keys: Required value: at least one keys is required`);
  return keys.map(({ name, secret = '' }, index) => {
    const at = `${path}.${cipher}.keys[${index}]`;
    if (!name)
      throw new PlainError(`${at}.name: Required value: name is a mandatory field for a key`);

    const key = decodeBase64Bytes(secret);
    const invalid = `${at}.secret: Invalid value: "REDACTED"`;
    if (key === undefined) throw new PlainError(`${invalid}: secrets must be base64 encoded`);
    if (!keyLengths[cipher].includes(key.length))
      throw new PlainError(
        `${invalid}: secret is not of the expected length, got ${key.length}, expected one of [${keyLengths[cipher].join(' ')}]`,
      );
    return { prefix: `k8s:enc:${cipher}:v1:${name}:`, key };
  });
}
