// Reads the objects specified by -f and -k: files, folders, standard input and kustomizations.
import { decodeObject } from '#api/meta/decode.ts';
import { joinWildcards } from '#lang/regex/wildcards.ts';
import { normalizePath } from '#kernel/machine/path.ts';
import { explainUnreachable, readDownload } from '#wire/downloads.ts';
import type { KubectlEvent, RejectedObject } from './events.ts';
import { jsonKindOf } from '#lang/go/go-value.ts';
import { jsonProblem } from '#lang/json/json-problem.ts';
import { closingQuoteOf, parseJson } from '#lang/json/parse-json.ts';
import { readDocuments, SeparatorError } from '#lang/yaml/documents.ts';
import { YamlError } from '#lang/yaml/parse-yaml.ts';
import type { Task } from '#kernel/task.ts';
import type { Info } from './builder.ts';
import { typeMetaOf, type Mapping } from './discovery.ts';
import {
  CommandError,
  InputError,
  NoResourceMatch,
  throwAll,
  SchemaDownloadError,
} from './errors.ts';
import { goJson, quote } from '#lang/go/go-text.ts';
import type { ApiObject, Json } from '#api/meta/object.ts';
import { isObject, isList } from '#lib/json.ts';
import type { Kubectl } from './kubectl.ts';
import kustomize from './kustomize.deferred.ts';
import { mappingOf } from './mappings.ts';
import { verifySupport } from './write-flags.ts';
import { asJson, asObject } from './objects.ts';
import type { KubectlKustomized } from './events.ts';

export interface FileOptions {
  readonly filenames: readonly string[];
  readonly kustomize?: string;
  readonly recursive?: boolean;
  /**
   * Checks apiVersion and kind first, as `--validate=strict` does, and reads the server's schema.
   */
  readonly validate?: 'strict' | 'warn' | 'ignore';
  /** Runs without a server (--local), so mappings are guessed. */
  readonly local?: boolean;
  /** A namespaced object keeps the namespace from its file, even if that is empty. */
  readonly keepsNamespace?: boolean;
}

interface Raw {
  readonly source: string;
  readonly value: Json;
}

export function filesGiven(k: Kubectl): boolean {
  return k.flags.list('filename').length > 0 || k.flags.string('kustomize') !== '';
}

/**
 * Reads the objects from -f and -k. Errors are collected, so that valid objects in the same stream
 * are still processed.
 */
export function* readFiles(
  k: Kubectl,
  options: FileOptions,
): Task<{ readonly infos: Info[]; readonly errors: unknown[] }> {
  const infos: Info[] = [];
  const errors: unknown[] = [];
  const raws: Raw[] = [];
  if (options.kustomize !== undefined && options.kustomize !== '') {
    if (options.filenames.length > 0)
      throw new CommandError('only one of -f or -k can be specified');
    for (const value of kustomizationOf(k, options.kustomize))
      raws.push({ source: options.kustomize, value: asJson(value) });
  }

  const isUrl = (name: string): boolean => /^https?:\/\//.test(name);
  const paths = new Map<string, { readonly full: string; readonly shown: string }[]>();
  const missing: unknown[] = [];
  for (const name of options.filenames) {
    if (name === '-' || isUrl(name)) continue;

    const matches = matchingPaths(k, name);
    if (matches.length === 0) missing.push(new InputError(`the path "${name}" does not exist`));
    else paths.set(name, matches);
  }

  // If any path is missing, read nothing.
  throwAll(missing);
  for (const name of options.filenames) {
    try {
      if (name === '-') readStream(yield* readStdin(k), 'STDIN', raws);
      else if (isUrl(name) && k.outside.download !== undefined)
        readStream(yield* k.outside.download(name), name, raws);
      else if (isUrl(name)) readStream(downloaded(k, name), name, raws);
      else
        for (const match of paths.get(name) ?? [])
          for (const path of filesAt(k, match, options.recursive === true))
            readStream(k.host.disk.readText(path.full) ?? '', path.shown, raws);
    } catch (error) {
      errors.push(error);
    }
  }

  const rejected: RejectedObject[] = [];
  for (const raw of raws) {
    try {
      for (const value of flattenList(raw.value))
        infos.push(yield* toInfo(k, value, raw.source, options));
    } catch (error) {
      errors.push(error);
      if (options.validate !== undefined) rejected.push(...describeRejected(k, raw.value, error));
    }
  }

  const objects = infos.map(({ mapping: { kind, resource }, namespace, name }) => ({
    kind,
    resource,
    namespace,
    name,
  }));
  k.host.trace.emit<KubectlEvent>({
    type: 'kubectl.loaded',
    source: options.kustomize || options.filenames.join(),
    objects,
    rejected,
    unreadable: errors.length,
  });

  return { infos, errors };
}

/** Empty if the document doesn't say which object it is, or isn't at fault. */
function describeRejected(k: Kubectl, value: Raw['value'], error: unknown): RejectedObject[] {
  if (error instanceof SchemaDownloadError) return [];
  if (!(error instanceof CommandError) || !isObject(value) || !isObject(value['metadata']))
    return [];

  const [kind, name] = [textOf(value['kind']), textOf(value['metadata']['name'])];
  const namespace = textOf(value['metadata']['namespace']) || k.namespace;
  return kind === '' || name === '' ? [] : [{ kind, namespace, name, message: error.message }];
}

/** In the simulation, kubectl can read only the URLs that the page has fetched. */
function downloaded(k: Kubectl, url: string): string {
  const text = readDownload(k.host.disk, url);
  if (text !== undefined) return text;

  const site = url.replace(/^https?:\/\//, '').replace(/[:/].*$/, '');
  throw new InputError(
    `Get "${url}": dial tcp: lookup ${site}: no such host\n${explainUnreachable(k.host.disk, site)}`.trimEnd(),
  );
}

/** Builds the objects of a local kustomization folder. */
export function kustomizationOf(k: Kubectl, folder: string): ApiObject[] {
  // A path with a trailing slash only tests whether the folder exists.
  const read = (path: string): string | undefined => {
    if (!path.endsWith('/')) return k.host.disk.readText(path);
    return k.host.disk.list(path.slice(0, -1)).length > 0 ? '' : undefined;
  };

  const full = absolute(k, folder);
  try {
    const objects = kustomize().buildKustomization(read, full, (text) => k.err(text));
    k.host.trace.emit<KubectlKustomized>({
      type: 'kubectl.kustomized',
      fields: read(`${full}/kustomization.yaml`)?.match(/^\w+(?=:)/gm) ?? [],
      objects: objects.map(({ kind, metadata }) => `${kind} ${metadata?.name}`),
    });

    return objects;
  } catch (error) {
    // The error shows the folder as the user typed it.
    throw error instanceof CommandError
      ? new InputError(error.message.replace(`on '${full}'`, `on '${folder}'`))
      : error;
  }
}

export function* readStdin(k: Kubectl): Task<string> {
  let text = '';
  for (;;) {
    const chunk = yield* k.host.input.read();
    if (chunk === undefined) return text;
    text += chunk;
  }
}

export function absolute(k: Kubectl, path: string): string {
  if (path.startsWith('/')) return path;
  if (path.startsWith('~/')) return `${k.host.env['HOME'] ?? '/root'}${path.slice(1)}`;
  return normalizePath(`${k.host.env['PWD'] ?? ''}/${path}`);
}

/** The file or folder with this name, or else the matches of the name as a glob. */
function matchingPaths(k: Kubectl, name: string): { full: string; shown: string }[] {
  const { disk } = k.host;
  const full = absolute(k, name).replace(/(.)\/+$/, '$1');
  if (disk.readText(full) !== undefined || disk.list(full).length > 0)
    return [{ full, shown: name }];

  const wild = full.search(/[*?[]/);
  if (wild < 0) return [];

  const base = full.slice(0, full.lastIndexOf('/', wild));
  const depth = full.split('/').length;
  const pieces = full
    .split('*')
    .map((piece) => piece.replace(/[.+^${}()|\\]/g, '\\$&').replaceAll('?', '[^/]'));
  const pattern = new RegExp(`^${joinWildcards(pieces, '[^/]')}$`);
  const found = new Set(disk.list(base).map((path) => path.split('/').slice(0, depth).join('/')));
  return [...found]
    .filter((path) => pattern.test(path))
    .map((path) => ({
      full: path,
      shown: name.startsWith('/') ? path : path.slice(full.length - name.length),
    }));
}

function filesAt(
  k: Kubectl,
  { full, shown }: { readonly full: string; readonly shown: string },
  recursive: boolean,
): { full: string; shown: string }[] {
  if (k.host.disk.readText(full) !== undefined) return [{ full, shown }];

  const prefix = full === '/' ? '/' : `${full}/`;
  const files = k.host.disk
    .list(full)
    .filter(
      (path) =>
        path.startsWith(prefix) &&
        /\.(json|yaml|yml)$/.test(path) &&
        (recursive || !path.slice(prefix.length).includes('/')),
    );
  if (files.length === 0)
    throw new InputError(
      `error reading [${shown}]: recognized file extensions are [.json .yaml .yml]`,
    );
  return files.map((path) => ({
    full: path,
    shown: `${shown.replace(/\/+$/, '')}/${path.slice(prefix.length)}`,
  }));
}

/**
 * Parses every document of a stream. Throws on the first that cannot be read, as kubectl's decoder
 * stops there.
 */
function readStream(text: string, source: string, raws: Raw[]): void {
  const trimmed = text.trimStart();
  if (trimmed.startsWith('{')) {
    try {
      raws.push({ source, value: parseJson(text) as Json });
      return;
    } catch {
      const values = jsonValues(trimmed);
      if (values !== undefined) {
        for (const value of values) raws.push({ source, value });
        return;
      }

      if (jsonProblem(trimmed) === 'unexpected end of JSON input')
        throw new InputError(`error parsing ${source}: unexpected EOF`);
      // It's flow-style YAML or malformed, so leave it to the YAML parser.
    }
  }

  try {
    for (const value of readDocuments(text)) if (value !== null) raws.push({ source, value });
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;

    const step = error instanceof SeparatorError ? '' : 'error converting YAML to JSON: ';
    throw new InputError(`error parsing ${source}: ${step}${error.message}`);
  }
}

/** Parses concatenated JSON objects. Returns undefined for any other input. */
function jsonValues(text: string): Json[] | undefined {
  const values: Json[] = [];
  let depth = 0;
  let start = 0;
  for (let at = 0; at < text.length; at++) {
    const c = text[at];
    if (c === '"') at = closingQuoteOf(text, at);
    else if (c === '{' || c === '[') {
      if (depth++ === 0) start = at;
    } else if (c === '}' || c === ']') {
      if (--depth > 0) continue;
      try {
        values.push(parseJson(text.slice(start, at + 1)) as Json);
      } catch {
        return undefined;
      }
    } else if (depth === 0 && !/\s/.test(c as string)) return undefined;
  }

  return depth === 0 ? values : undefined;
}

function flattenList(value: Json): Json[] {
  if (!isObject(value)) return [value];

  const { apiVersion = '', kind, items } = value;
  if (typeof kind !== 'string' || !kind.endsWith('List') || !isList(items)) return [value];

  const itemKind = kind.slice(0, -'List'.length);
  const typed = (item: Json): Json =>
    isObject(item) && item['kind'] === undefined && itemKind !== ''
      ? { apiVersion, kind: itemKind, ...item }
      : item;

  return items.map(typed).flatMap(flattenList);
}

const textOf = (value: Json | undefined): string => (typeof value === 'string' ? value : '');

function* toInfo(k: Kubectl, value: Json, source: string, options: FileOptions): Task<Info> {
  const validates = options.validate === 'strict' || options.validate === 'warn';
  const invalid = (problem: string) =>
    new InputError(
      `error validating "${source}": error validating data: ${problem}; if you choose to ignore these errors, turn validation off with --validate=false`,
    );
  const undecodable = (problem: string) =>
    new InputError(`unable to decode ${quote(source)}: ${problem}`);

  if (!isObject(value)) {
    if (validates) throw invalid('invalid object to validate');
    throw undecodable(
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${value === null ? 'number' : jsonKindOf(value)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`,
    );
  }

  const missing = ['apiVersion', 'kind']
    .filter((field) => textOf(value[field]) === '')
    .map((field) => `${field} ${(value[field] ?? '') === '' ? 'not set' : "isn't string type"}`);
  if (validates && missing.length > 0)
    throw invalid(missing.length === 1 ? missing.join() : `[${missing.join(', ')}]`);

  const [apiVersion, kind] = [textOf(value['apiVersion']), textOf(value['kind'])];
  if (kind === '') throw undecodable(`Object 'Kind' is missing in '${goJson(value)}'`);
  if (validates) yield* verifySupport(k, apiVersion, source);

  const metadata = value['metadata'] ?? {};
  if (!isObject(metadata))
    throw undecodable(
      `json: cannot unmarshal ${jsonKindOf(metadata)} into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta`,
    );

  // kubectl checks the types in every object's metadata. Any kind's definition will do for that.
  const { error } = decodeObject({ metadata }, 'core.v1.ConfigMap');
  if (error !== undefined) throw undecodable(error);

  const [name, namespace] = [textOf(metadata['name']), textOf(metadata['namespace'])];
  const mapping =
    options.local === true
      ? guessMapping(apiVersion, kind)
      : yield* k.discovery.forKind(apiVersion, kind);

  if (mapping === undefined) {
    const served = (yield* k.discovery.resources()).find((each) => each.kind === kind);
    throw new NoResourceMatch(
      `${apiVersion} ${kind}`,
      `resource mapping not found for name: ${quote(name)} namespace: ${quote(namespace)} from ${quote(source)}: no matches for kind ${quote(kind)} in version ${quote(apiVersion)}\nensure CRDs are installed first`,
      served && typeMetaOf(served).apiVersion,
    );
  }

  const info = {
    mapping,
    namespace,
    name,
    source,
    object: asObject(value['metadata'] === null ? { ...value, metadata } : value),
  };

  return options.local === true || (options.keepsNamespace === true && mapping.namespaced)
    ? info
    : withNamespace(k, info);
}

function guessMapping(apiVersion: string, kind: string): Mapping {
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  return mappingOf(group, version, `${kind.toLowerCase()}s`, kind);
}

function withNamespace(k: Kubectl, info: Info): Info {
  if (!info.mapping.namespaced) {
    if (info.namespace === '') return info;

    const { namespace: _, ...metadata } = info.object.metadata;
    return { ...info, namespace: '', object: { ...info.object, metadata } };
  }

  if (info.namespace === '') {
    return {
      ...info,
      namespace: k.namespace,
      object: { ...info.object, metadata: { ...info.object.metadata, namespace: k.namespace } },
    };
  }

  if (k.target.namespaceGiven && info.namespace !== k.namespace) {
    throw new InputError(
      `the namespace from the provided object "${info.namespace}" does not match the namespace "${k.namespace}". You must pass '--namespace=${info.namespace}' to perform this operation.`,
    );
  }

  return info;
}
