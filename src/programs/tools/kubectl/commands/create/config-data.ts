// kubectl create configmap | secret generic | secret tls | secret docker-registry
import { folderMarker } from '#wire/files/folder-marker.ts';
import { bytesOf, encodeBase64, encodeBase64Bytes } from '#lib/base64.ts';
import { omitEmpty } from '#lib/defined-fields.ts';
import { isConfigMapKey, isEnvVarName } from '#api/meta/names.ts';
import type { Command } from '../../command.ts';
import { CommandError, InputError } from '../../errors.ts';
import { flag } from '#client/pflag.ts';
import { quote } from '#lang/go/go-text.ts';
import type { Kubectl } from '../../kubectl.ts';
import { generatedNameHash } from '#lib/sha256.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { absolute } from '../../manifest-files.ts';
import { mappings } from '../../mappings.ts';
import { createAndPrint, oneName } from './create-object.ts';
import { createFlags } from './workloads.ts';

const sourceFlags = [
  flag.bool('append-hash', 'End the name with a hash of the data.'),
  flag.array('from-env-file', 'Take the entries from a file of key=value lines.'),
  flag.array(
    'from-file',
    'Take an entry from a file, as path or key=path. A folder gives one for each file.',
  ),
  flag.array('from-literal', 'One entry, as key=value.'),
];

function collectData(
  k: Kubectl,
  kind: 'ConfigMap' | 'Secret',
  defaultKey?: string,
): Record<string, string> {
  const { flags } = k;
  const listOf = (name: string): readonly string[] => (flags.has(name) ? flags.list(name) : []);
  const data = new Map<string, string>();
  const add = (key: string, value: string): void => {
    const problems = isConfigMapKey(key);
    if (problems.length > 0)
      throw new CommandError(
        kind === 'Secret'
          ? `${quote(key)} is not valid key name for a Secret ${problems.join(';')}`
          : `${quote(key)} is not a valid key name for a ConfigMap: ${problems.join(',')}`,
      );
    if (data.has(key))
      throw new CommandError(
        `cannot add key ${quote(key)}, another key by that name already exists in Data for ${kind} ${quote(k.flags.args[0] ?? '')}`,
      );
    data.set(key, value);
  };

  if (
    listOf('from-env-file').length > 0 &&
    (listOf('from-file').length > 0 || listOf('from-literal').length > 0)
  )
    throw new CommandError('from-env-file cannot be combined with from-file or from-literal');
  for (const literal of listOf('from-literal')) {
    const equals = literal.indexOf('=');
    if (equals <= 0)
      throw new CommandError(`invalid literal source ${literal}, expected key=value`);
    add(literal.slice(0, equals), literal.slice(equals + 1));
  }

  for (const source of listOf('from-file')) addFiles(k, source, defaultKey, add);
  for (const path of listOf('from-env-file')) addEnvFile(k, path, add);
  return Object.fromEntries(data);
}

type AddKey = (key: string, value: string) => void;

/** `source` is [KEY=]PATH. A folder adds each file in it under the file's name. */
function addFiles(k: Kubectl, source: string, defaultKey: string | undefined, add: AddKey): void {
  const equals = source.indexOf('=');
  if (equals >= 0 && equals !== source.lastIndexOf('='))
    throw new CommandError("key names or file paths cannot contain '='");
  if (equals === 0) throw new CommandError(`key name for file path ${source.slice(1)} missing`);
  if (equals === source.length - 1)
    throw new CommandError(`file path for key name ${source.slice(0, -1)} missing`);

  const path = equals < 0 ? source : source.slice(equals + 1);
  const full = absolute(k, path);
  const content = readFile(k, full);
  if (content !== undefined)
    return add(
      equals < 0 ? (defaultKey ?? (path.split('/').pop() as string)) : source.slice(0, equals),
      content,
    );

  const inside = k.host.disk
    .list(full)
    .filter((file) => file.startsWith(`${full}/`) && !file.slice(full.length + 1).includes('/'));
  if (inside.length === 0) throw new InputError(`error reading ${path}: no such file or directory`);
  if (equals >= 0) throw new CommandError('cannot give a key name for a directory path');
  for (const file of inside)
    if (file !== `${full}/${folderMarker}`)
      add(file.slice(full.length + 1), k.host.disk.readText(file) ?? '');
}

function readFile({ host }: Kubectl, path: string): string | undefined {
  return path === '/dev/null' ? '' : host.disk.readText(path);
}

/** Each line is KEY=VALUE, or a KEY whose value comes from the environment. */
function addEnvFile(k: Kubectl, path: string, add: AddKey): void {
  const content = readFile(k, absolute(k, path));
  if (content === undefined)
    throw new InputError(`error reading ${path}: no such file or directory`);
  for (const raw of content.split('\n')) {
    const line = raw.replace(/^\s+/, '');
    if (line === '' || line.startsWith('#')) continue;

    const equals = line.indexOf('=');
    const key = equals < 0 ? line : line.slice(0, equals);
    const problems = isEnvVarName(key);
    if (problems.length > 0)
      throw new CommandError(`"${key}" is not a valid key name: ${problems.join(';')}`);
    add(key, equals < 0 ? (k.host.env[key] ?? '') : line.slice(equals + 1));
  }
}

const encoded = (text: string): string => encodeBase64Bytes(bytesOf(text));

function hashed<T extends ApiObject>(k: Kubectl, object: T): T {
  if (!k.flags.bool('append-hash')) return object;
  return {
    ...object,
    metadata: { ...object.metadata, name: `${object.metadata.name}-${generatedNameHash(object)}` },
  };
}

export const createConfigMap: Command = {
  name: 'configmap',
  aliases: ['cm'],
  use: 'create configmap NAME [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none] [options]',
  short: 'Create a ConfigMap from files or values',
  examples:
    '  # From literals\n  kubectl create configmap settings --from-literal=color=blue --from-literal=size=3',
  flags: [...createFlags, ...sourceFlags],
  *run(k) {
    const name = oneName(k);
    const found = Object.entries(collectData(k, 'ConfigMap'));
    // Bytes that aren't valid UTF-8 arrive as lone surrogates.
    const isText = ([, value]: readonly [string, string]): boolean =>
      !/(^|[^\ud800-\udbff])[\udc80-\udcff]/.test(value);
    const data = Object.fromEntries(found.filter(isText));
    const binaryData = Object.fromEntries(
      found.filter((each) => !isText(each)).map(([key, value]) => [key, encoded(value)]),
    );
    const object = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name },
      ...omitEmpty({ data, binaryData }),
    };
    yield* createAndPrint(k, mappings.configMaps, hashed(k, object), {
      failure: 'failed to create configmap: ',
    });
  },
};

const secretGeneric: Command = {
  name: 'generic',
  use: 'create secret generic NAME [--type=string] [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none] [options]',
  short: 'Create a Secret from files or values',
  flags: [...createFlags, ...sourceFlags, flag.string('type', "The Secret's type.")],
  *run(k, flags) {
    const name = oneName(k);
    const plain = collectData(k, 'Secret');
    const data = Object.fromEntries(
      Object.entries(plain).map(([key, value]) => [key, encoded(value)]),
    );
    const type = flags.string('type');
    yield* createAndPrint(
      k,
      mappings.secrets,
      hashed(k, {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name },
        ...omitEmpty({ type, data }),
      }),
      {
        failure: 'failed to create secret ',
      },
    );
  },
};

const secretTls: Command = {
  name: 'tls',
  use: 'create secret tls NAME --cert=path/to/cert/file --key=path/to/key/file [--dry-run=server|client|none] [options]',
  short: 'Create a Secret from a certificate and its key',
  flags: [
    ...createFlags,
    flag.bool('append-hash', 'End the name with a hash of the data.'),
    flag.string('cert', "The certificate's PEM file."),
    flag.string('key', "The key's PEM file."),
  ],
  *run(k, flags) {
    const name = oneName(k);
    if (flags.string('key') === '' || flags.string('cert') === '')
      throw new CommandError('key and cert must be specified');

    const read = (path: string): string => {
      const text = k.host.disk.readText(absolute(k, path));
      if (text === undefined)
        throw new InputError(`Cannot read file ${path}, open ${path}: no such file or directory`);
      return text;
    };

    const [cert, key] = [read(flags.string('cert')), read(flags.string('key'))];
    if (!/-----BEGIN [\w ]*CERTIFICATE-----/.test(cert))
      throw new CommandError('tls: failed to find any PEM data in certificate input');
    if (!/-----BEGIN [\w ]*PRIVATE KEY-----/.test(key))
      throw new CommandError('tls: failed to find any PEM data in key input');

    const object = {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name },
      type: 'kubernetes.io/tls',
      data: { 'tls.crt': encodeBase64(cert), 'tls.key': encodeBase64(key) },
    };
    yield* createAndPrint(k, mappings.secrets, hashed(k, object), {
      failure: 'failed to create secret ',
    });
  },
};

const secretRegistry: Command = {
  name: 'docker-registry',
  use: 'create secret docker-registry NAME --docker-username=user --docker-password=password --docker-email=email [--docker-server=string] [--from-file=[key=]source] [--dry-run=server|client|none] [options]',
  short: 'Create a Secret for pulling private images',
  flags: [
    ...createFlags,
    flag.bool('append-hash', 'End the name with a hash of the data.'),
    flag.string('docker-email', "The account's email address."),
    flag.string('docker-password', "The account's password."),
    flag.string('docker-server', "The registry's address.", {
      value: 'https://index.docker.io/v1/',
    }),
    flag.string('docker-username', "The account's name."),
    flag.array('from-file', 'A Docker configuration file, as path or key=path.'),
  ],
  *run(k, flags) {
    const name = oneName(k);
    if (flags.list('from-file').length > 0) {
      const data = Object.fromEntries(
        Object.entries(collectData(k, 'Secret', '.dockerconfigjson')).map(([key, value]) => [
          key,
          encoded(value),
        ]),
      );

      return void (yield* createAndPrint(
        k,
        mappings.secrets,
        hashed(k, {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name },
          type: 'kubernetes.io/dockerconfigjson',
          data,
        }),
        { failure: 'failed to create secret ' },
      ));
    }

    if (
      flags.string('docker-server') === '' ||
      flags.string('docker-username') === '' ||
      flags.string('docker-password') === ''
    )
      throw new CommandError(
        'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
      );

    const username = flags.string('docker-username');
    const password = flags.string('docker-password');
    const email = flags.string('docker-email');
    const entry = {
      username,
      password,
      ...(email === '' ? {} : { email }),
      auth: encodeBase64(`${username}:${password}`),
    };
    // In the order of Go's struct.
    const text = JSON.stringify({ auths: { [flags.string('docker-server')]: entry } });
    yield* createAndPrint(
      k,
      mappings.secrets,
      hashed(k, {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name },
        type: 'kubernetes.io/dockerconfigjson',
        data: { '.dockerconfigjson': encodeBase64(text) },
      }),
      { failure: 'failed to create secret ' },
    );
  },
};

export const createSecret: Command = {
  name: 'secret',
  use: 'create secret (docker-registry | generic | tls) [options]',
  short: 'Create a Secret',
  commands: [secretRegistry, secretGeneric, secretTls],
};
