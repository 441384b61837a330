// Reads the kubeconfig file as client-go's clientcmd does, and writes it back for `kubectl config`.
import { ascending } from '#lib/order.ts';
import { definedFields, nonEmpty, omitEmpty } from '#lib/defined-fields.ts';
import { packageVersion } from '#images/releases.ts';
import { decodeBase64 } from '#lib/base64.ts';
import { parseYaml, YamlError } from '#lang/yaml/parse-yaml.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import type { Host } from '#kernel/host.ts';
import { CommandError, ConfigError } from './errors.ts';
import type { ParsedFlags } from '#client/pflag.ts';
import { globalFlags } from './global-flags.ts';

export type Fields = Readonly<Record<string, unknown>>;

const lists = ['clusters', 'users', 'contexts'] as const;
type List = (typeof lists)[number];
const innerOf = { clusters: 'cluster', users: 'user', contexts: 'context' } as const;

export interface KubeconfigFile {
  /** The file that receives new entries. */
  readonly path: string;
  /** --kubeconfig named it. */
  readonly explicit: boolean;
  readonly exists: boolean;
  /** The merged files of $KUBECONFIG. The first file to define an entry wins. */
  readonly document: Fields;
  readonly sources: readonly { readonly path: string; readonly document: Fields }[];
}

/** The server and the credentials. Certificates are PEM strings. */
export interface Target {
  readonly server: string;
  readonly certificateAuthority?: string;
  readonly clientCertificate?: string;
  readonly clientKey?: string;
  readonly insecure: boolean;
  readonly token?: string;
  readonly tokenFile?: string;
  readonly username?: string;
  readonly password?: string;
  readonly tlsServerName?: string;
  readonly impersonate?: {
    readonly user: string;
    readonly groups: readonly string[];
    readonly uid?: string;
    readonly extra?: Readonly<Record<string, readonly string[]>>;
  };
  /** From the flags, or else the context, or else the pod, or else `default`. */
  readonly namespace: string;
  /** Inside a pod, which settings came from the pod. */
  readonly inCluster?: { readonly namespace: boolean; readonly configuration: boolean };
  /** Whether -n was given. */
  readonly namespaceGiven: boolean;
  readonly userAgent: string;
}

/** With `editing`, a missing file counts as empty. */
export function readKubeconfig(
  host: Pick<Host, 'env' | 'disk'>,
  flags: ParsedFlags,
  editing = false,
): KubeconfigFile {
  const explicit = flags.changed('kubeconfig') && flags.string('kubeconfig') !== '';
  const fromEnv = (host.env['KUBECONFIG'] ?? '').split(':').filter((each) => each !== '');
  const defaultPaths =
    fromEnv.length > 0 ? [...new Set(fromEnv)] : [`${host.env['HOME'] ?? '/root'}/.kube/config`];
  const paths = explicit ? [flags.string('kubeconfig')] : defaultPaths;
  const sources: { path: string; document: Fields }[] = [];
  for (const path of paths) {
    const text = host.disk.readText(absolutePath(host, path));
    if (text !== undefined) sources.push({ path, document: parseKubeconfig(path, text) });
    else if (explicit && !editing)
      throw new CommandError(`stat ${path}: no such file or directory`);
  }

  return {
    path: sources[0]?.path ?? (paths[paths.length - 1] as string),
    explicit,
    exists: sources.length > 0,
    document:
      sources.length === 1
        ? (sources[0] as { document: Fields }).document
        : merged(sources.map((each) => each.document)),
    sources,
  };
}

const absolutePath = (host: Pick<Host, 'env'>, path: string): string =>
  path.startsWith('/') ? path : `${host.env['PWD'] ?? ''}/${path}`;

function parseKubeconfig(path: string, text: string): Fields {
  try {
    const value = parseYaml(text);
    if (value === null || value === undefined) return {};
    if (typeof value !== 'object' || Array.isArray(value)) {
      const jsonType = Array.isArray(value) ? 'array' : typeof value;
      throw new CommandError(
        `error loading config file "${path}": couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonType} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`,
      );
    }

    const { apiVersion = 'v1', users } = value as {
      readonly apiVersion?: unknown;
      readonly users?: unknown;
    };
    if (apiVersion !== 'v1')
      throw new CommandError(
        `error loading config file "${path}": no kind "Config" is registered for version "${String(apiVersion)}" in scheme "k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50"`,
      );
    return Array.isArray(users) ? { ...value, users: users.map(withExecMode) } : value;
  } catch (error) {
    if (error instanceof YamlError)
      throw new CommandError(`error loading config file "${path}": ${error.message}`);
    throw error;
  }
}

export interface ExecPlugin extends Fields {
  readonly apiVersion?: string;
  readonly interactiveMode?: string;
  readonly env?: readonly { readonly name: string; readonly value: string | undefined }[] | null;
}

/** Old versions of exec plugins may read from the terminal if there is one. */
function withExecMode(
  entry: { readonly user?: { readonly exec?: ExecPlugin | null } } | null,
): unknown {
  const exec = entry?.user?.exec;
  return exec === undefined ||
    exec === null ||
    (exec.interactiveMode ?? '') !== '' ||
    !/\/v1(alpha1|beta1)$/.test(exec.apiVersion ?? '')
    ? entry
    : { ...entry, user: { ...entry?.user, exec: { ...exec, interactiveMode: 'IfAvailable' } } };
}

export const entriesOf = (document: Fields, list: List): readonly Fields[] =>
  Array.isArray(document[list]) ? (document[list] as readonly Fields[]) : [];

function merged(documents: readonly Fields[]): Fields {
  const result: Record<string, unknown> = {};
  for (const document of documents)
    for (const [key, value] of Object.entries(document))
      if (!Object.hasOwn(result, key) || result[key] === '' || result[key] === null)
        result[key] = value;
  for (const list of lists) {
    const found = new Map<unknown, Fields>();
    for (const document of documents)
      for (const entry of entriesOf(document, list))
        if (!found.has(entry['name'])) found.set(entry['name'], entry);
    if (found.size > 0) result[list] = [...found.values()];
  }

  return result;
}

const originOf = (file: KubeconfigFile, list: List, name: unknown): string =>
  file.sources.find(({ document }) =>
    entriesOf(document, list).some((entry) => entry['name'] === name),
  )?.path ?? file.path;

/** Writes each changed entry to the file that it came from (clientcmd's ModifyConfig). */
export function writeKubeconfig(
  host: Pick<Host, 'env' | 'disk'>,
  file: KubeconfigFile,
  after: Fields,
): void {
  const texts = new Map(file.sources.map((each) => [each.path, each.document]));
  const touched = new Set<string>();
  const change = (path: string, fields: Fields): void => {
    texts.set(path, { ...texts.get(path), ...fields });
    touched.add(path);
  };

  const differs = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);
  const current = (document: Fields | undefined): unknown => document?.['current-context'] ?? '';
  if (current(file.document) !== current(after))
    change(
      current(after) === ''
        ? (file.sources.find(({ document }) => current(document) !== '')?.path ?? file.path)
        : file.path,
      {
        'current-context': current(after),
      },
    );
  for (const key of ['preferences', 'extensions', 'kind', 'apiVersion'])
    if (differs(file.document[key], after[key])) change(file.path, { [key]: after[key] });
  for (const list of lists) {
    const [old, next] = [entriesOf(file.document, list), entriesOf(after, list)];
    for (const entry of next) {
      if (
        !differs(
          entry,
          old.find((each) => each['name'] === entry['name']),
        )
      )
        continue;

      const path = originOf(file, list, entry['name']);
      const here = entriesOf(texts.get(path) ?? {}, list);
      change(path, { [list]: [...here.filter((each) => each['name'] !== entry['name']), entry] });
    }

    for (const { name } of old as readonly { readonly name?: unknown }[]) {
      if (next.some((each) => each['name'] === name)) continue;

      const path = originOf(file, list, name);
      change(path, {
        [list]: entriesOf(texts.get(path) ?? {}, list).filter((each) => each['name'] !== name),
      });
    }
  }

  for (const path of touched)
    host.disk.write(absolutePath(host, path), printYaml(canonical(texts.get(path) ?? {})));
}

const orders: Readonly<Record<List, readonly string[]>> = {
  clusters: [
    'server',
    'tls-server-name',
    'insecure-skip-tls-verify',
    'certificate-authority',
    'certificate-authority-data',
    'proxy-url',
    'disable-compression',
  ],
  users: [
    'client-certificate',
    'client-certificate-data',
    'client-key',
    'client-key-data',
    'token',
    'tokenFile',
    'as',
    'as-uid',
    'as-groups',
    'as-user-extra',
    'username',
    'password',
    'auth-provider',
    'exec',
  ],
  contexts: ['cluster', 'user', 'namespace'],
};
/** Fields that are written even when empty. */
const alwaysWritten = new Set(['server', 'cluster', 'user']);

/**
 * The document as Go writes it: entries sorted by name, fields in struct order, and empty optional
 * fields omitted.
 */
export function canonical(document: Fields): Fields {
  const {
    apiVersion: _a,
    kind: _k,
    preferences,
    clusters: _c,
    users: _u,
    contexts: _x,
    'current-context': current,
    ...rest
  } = document;

  const written = (list: List): unknown => {
    const entries = [...entriesOf(document, list)].sort((a, b) =>
      ascending(text(a['name']), text(b['name'])),
    );
    if (entries.length === 0) return null;
    return entries.map((entry) => {
      const from = (entry[innerOf[list]] ?? {}) as Fields;
      const fields: Record<string, unknown> = {};
      for (const field of [...orders[list], ...Object.keys(from)]) {
        const value = from[field];
        if (value !== '' && value !== false && value !== null && value !== undefined)
          fields[field] = value;
        else if (alwaysWritten.has(field) && orders[list].includes(field)) fields[field] = '';
      }

      return { name: entry['name'], [innerOf[list]]: fields };
    });
  };

  const hasPreferences = Object.keys((preferences ?? {}) as object).length > 0;
  return {
    kind: 'Config',
    apiVersion: 'v1',
    ...(hasPreferences ? { preferences } : {}),
    clusters: written('clusters'),
    users: written('users'),
    contexts: written('contexts'),
    'current-context': text(current),
    ...rest,
  };
}

/** The inner object of the entry `name` in `clusters`, `users` or `contexts`. */
export function entryOf(document: Fields, list: List, name: string): Fields | undefined {
  const found = entriesOf(document, list).find((entry) => entry['name'] === name);
  return found === undefined ? undefined : ((found[innerOf[list]] ?? {}) as Fields);
}

export const namesOf = (document: Fields, list: List): string[] =>
  entriesOf(document, list).map((entry) => String(entry['name'] ?? ''));

/** The folder against which an entry's relative paths resolve, with a trailing slash. */
export function folderOf(file: KubeconfigFile, list: List, name: string): string {
  const path = originOf(file, list, name);
  return path.slice(0, path.lastIndexOf('/') + 1);
}

const text = (value: unknown): string => (typeof value === 'string' ? value : '');

const globalFlag = (flags: ParsedFlags, name: string): string =>
  flags.global(globalFlags.find((each) => each.name === name));

/** The current context with its cluster and user, unless flags choose others. */
function selectContext(document: Fields, flags: ParsedFlags) {
  const given = (name: string): string => globalFlag(flags, name);
  const contextName = given('context') || text(document['current-context']);
  const context = entryOf(document, 'contexts', contextName);
  if (context === undefined && contextName !== '')
    throw new ConfigError(`context was not found for specified context: ${contextName}`);

  const clusterName = given('cluster') || text(context?.['cluster']);
  const userName = given('user') || text(context?.['user']);
  const cluster = entryOf(document, 'clusters', clusterName) ?? {};
  const user = entryOf(document, 'users', userName) ?? {};
  if (given('cluster') !== '' && entryOf(document, 'clusters', clusterName) === undefined)
    throw new CommandError(`no server found for cluster "${clusterName}"`);
  if (given('user') !== '' && entryOf(document, 'users', userName) === undefined)
    throw new CommandError(`auth info "${userName}" does not exist`);

  return { clusterName, cluster, userName, user, namespace: text(context?.['namespace']) };
}

/** The bearer token and the basic authentication. The pod's token is the last resort. */
function credentialsOf(
  user: Fields,
  flags: ParsedFlags,
  podTokenFile: string | undefined,
): Pick<Target, 'token' | 'tokenFile' | 'username' | 'password'> {
  const token = globalFlag(flags, 'token') || text(user['token']);
  const tokenFile = text(user['tokenFile']) || podTokenFile;
  const bearer = token === '' ? definedFields({ tokenFile }) : { token };

  const username = globalFlag(flags, 'username') || text(user['username']);
  if (username === '') return bearer;
  return { ...bearer, username, password: globalFlag(flags, 'password') || text(user['password']) };
}

function impersonationOf(
  user: Fields,
  userName: string,
  flags: ParsedFlags,
): Target['impersonate'] {
  const asUser = globalFlag(flags, 'as') || text(user['as']);
  const asGroups =
    nonEmpty(flags.list('as-group')) ??
    (Array.isArray(user['as-groups']) ? (user['as-groups'] as string[]) : []);
  const extra: Record<string, string[]> = {};
  for (const pair of flags.list('as-user-extra'))
    (extra[pair.slice(0, pair.indexOf('='))] ??= []).push(pair.slice(pair.indexOf('=') + 1));
  if (
    asUser === '' &&
    (asGroups.length > 0 || flags.string('as-uid') !== '' || Object.keys(extra).length > 0)
  )
    throw new CommandError(
      `requesting uid, groups or user-extra for ${userName} without impersonating a user`,
    );

  if (asUser === '') return undefined;
  return { user: asUser, groups: asGroups, ...omitEmpty({ uid: flags.string('as-uid') }), extra };
}

export function resolveTarget(host: Pick<Host, 'env' | 'disk'>, flags: ParsedFlags): Target {
  const file = readKubeconfig(host, flags);
  const { clusterName, cluster, userName, user, namespace } = selectContext(file.document, flags);
  const given = (name: string): string => globalFlag(flags, name);

  const pem = (owner: Fields, field: string, flagName: string): string | undefined => {
    const fromFlag = given(flagName);
    const inline = fromFlag === '' ? text(owner[`${field}-data`]) : '';
    if (inline !== '') return decodeBase64(inline) ?? '';

    const name = fromFlag || text(owner[field]);
    if (name === '') return undefined;

    const full =
      name.startsWith('/') || fromFlag !== ''
        ? name
        : (owner === cluster
            ? folderOf(file, 'clusters', clusterName)
            : folderOf(file, 'users', userName)) + name;
    const content = host.disk.readText(full);
    if (content === undefined)
      throw new CommandError(
        `unable to read ${field} ${full} for ${userName} due to open ${full}: no such file or directory`,
      );
    return content;
  };

  const authority = pem(cluster, 'certificate-authority', 'certificate-authority');
  const certificate = pem(user, 'client-certificate', 'client-certificate');
  const key = pem(user, 'client-key', 'client-key');
  const pod = inClusterTarget(host);
  // The pod's token is never sent to a server specified by a flag or a kubeconfig. The pod's
  // namespace is still the default.
  const namedServer = given('server') || text(cluster['server']);
  const namedNamespace = given('namespace') || namespace;
  const inPod = namedServer === '' ? pod : undefined;

  const server = namedServer || inPod?.server || 'http://localhost:8080';
  const authorityText = authority ?? inPod?.authority;

  return {
    server: (/^https?:\/\//.test(server) ? server : `http://${server}`).replace(/\/+$/, ''),
    ...definedFields({
      certificateAuthority: authorityText,
      clientCertificate: certificate,
      clientKey: key,
    }),
    insecure: flags.changed('insecure-skip-tls-verify')
      ? flags.bool('insecure-skip-tls-verify')
      : cluster['insecure-skip-tls-verify'] === true,
    ...credentialsOf(user, flags, inPod?.tokenFile),
    ...omitEmpty({
      tlsServerName: given('tls-server-name') || text(cluster['tls-server-name']),
      impersonate: impersonationOf(user, userName, flags),
    }),
    namespace: namedNamespace || pod?.namespace || 'default',
    ...definedFields({
      inCluster: pod && { namespace: namedNamespace === '', configuration: inPod !== undefined },
    }),
    namespaceGiven: given('namespace') !== '',
    userAgent: `kubectl/${packageVersion(host.disk, 'kubectl')} (linux/amd64) kubernetes/terrarium`,
  };
}

function inClusterTarget(host: Pick<Host, 'env' | 'disk'>):
  | {
      readonly server: string;
      readonly authority: string;
      readonly tokenFile: string;
      readonly namespace: string;
    }
  | undefined {
  const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
  const address = host.env['KUBERNETES_SERVICE_HOST'];
  if (
    !address ||
    !host.env['KUBERNETES_SERVICE_PORT'] ||
    host.disk.readText(`${folder}/token`) === undefined
  )
    return undefined;
  return {
    server: `https://${address}:${host.env['KUBERNETES_SERVICE_PORT']}`,
    authority: host.disk.readText(`${folder}/ca.crt`) ?? '',
    tokenFile: `${folder}/token`,
    namespace:
      host.env['POD_NAMESPACE'] || host.disk.readText(`${folder}/namespace`)?.trim() || 'default',
  };
}
