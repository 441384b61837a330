// Content negotiation by the Accept header: plain JSON, Table, metadata only, YAML.
import { definedFields } from '#lib/defined-fields.ts';
import type { Json, ListMeta } from '#api/meta/object.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import type { HttpResponse } from '#wire/http/http.ts';
import type { ApiRequest } from '../registry/request.ts';
import type { ServedResource } from '../registry/resources.ts';
import { notAcceptable } from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';

export interface ResponseFormat {
  readonly kind: 'plain' | 'table' | 'metadata';
  readonly yaml: boolean;
  /** Whether aggregated discovery was requested. */
  readonly aggregated: boolean;
  /** The client requested Table or metadata as v1beta1, which differs from v1 only in name. */
  readonly metaVersion?: 'v1beta1';
}

const plain: ResponseFormat = { kind: 'plain', yaml: false, aggregated: false };
const memo = new Map<string, ResponseFormat | undefined>();
const accepted = 'application/json, application/yaml, application/vnd.kubernetes.protobuf';

/**
 * Chooses the response format. Throws 406 if none of the accepted formats is supported, e.g.
 * protobuf only.
 */
export function negotiate(accept: string | undefined): ResponseFormat {
  if (accept === undefined || accept === '' || accept === 'application/json') return plain;
  if (!memo.has(accept)) memo.set(accept, parseAccept(accept));

  const form = memo.get(accept);
  if (form === undefined) throw notAcceptable(accepted);
  return form;
}

/** Errors are YAML if the client requests it, and JSON otherwise. */
export function errorFormat(accept: string | undefined): ResponseFormat {
  return accept?.includes('yaml') === true ? (parseAccept(accept) ?? plain) : plain;
}

/** For responses that are neither stored nor listed, which have no Table or metadata-only form. */
export function requirePlain(accept: string | undefined): void {
  if (accept === undefined || accept === '' || accept === 'application/json') return;
  if (accept.split(',').every((part) => parseAccept(part)?.kind !== 'plain'))
    throw notAcceptable(accepted);
}

const transforms: Readonly<Record<string, 'table' | 'metadata'>> = {
  Table: 'table',
  PartialObjectMetadata: 'metadata',
  PartialObjectMetadataList: 'metadata',
};

function parseAccept(accept: string): ResponseFormat | undefined {
  for (const part of accept.split(',')) {
    const [type = '', ...parameters] = part
      .trim()
      .split(';')
      .map((each) => each.trim());
    const as = parameters.find((each) => each.startsWith('as='))?.slice(3);
    const version = parameters.find((each) => each.startsWith('v='))?.slice(2);
    const yaml = type === 'application/yaml';
    if (type !== 'application/json' && !yaml && type !== '*/*' && type !== 'application/*')
      continue;
    if (as === undefined) return { kind: 'plain', yaml, aggregated: false };

    const kind = transforms[as];
    if (kind !== undefined && version === 'v1') return { kind, yaml, aggregated: false };
    if (kind !== undefined && version === 'v1beta1')
      return { kind, yaml, aggregated: false, metaVersion: version };
    if (as === 'APIGroupDiscoveryList' && version === 'v2')
      return { kind: 'plain', yaml, aggregated: true };
  }

  return undefined;
}

/**
 * Responses are authenticated, so proxies must not cache them (apiserver's
 * filters/cachecontrol.go).
 */
const uncached = { 'cache-control': 'no-cache, private' };
export const jsonHeaders = { ...uncached, 'content-type': 'application/json' };
const yamlHeaders = { ...uncached, 'content-type': 'application/yaml' };

/** The plain text 404 for a path without a handler. */
export const noSuchPage: HttpResponse = {
  status: 404,
  headers: {
    ...uncached,
    'content-type': 'text/plain; charset=utf-8',
    'x-content-type-options': 'nosniff',
  },
  body: '404 page not found\n',
};

/**
 * Sets the requested meta.k8s.io version on a Table or partial metadata, and on the objects inside
 * it.
 */
export function inMetaVersion<T>(form: ResponseFormat, body: T): T {
  if (form.metaVersion === undefined || !isMeta(body)) return body;

  const apiVersion = `meta.k8s.io/${form.metaVersion}`;
  const { rows, items } = body;
  return {
    ...body,
    apiVersion,
    ...definedFields({
      rows: rows?.map((row) => ({ ...row, object: inMetaVersion(form, row.object) })),
      items: items?.map((item) => inMetaVersion(form, item)),
    }),
  };
}

function isMeta(body: unknown): body is {
  readonly apiVersion: string;
  readonly rows?: readonly { readonly object: unknown }[];
  readonly items?: readonly unknown[];
} {
  return (
    (body as { readonly apiVersion?: unknown } | null | undefined)?.apiVersion === 'meta.k8s.io/v1'
  );
}

export function respond(
  status: number,
  body: unknown,
  form: ResponseFormat = plain,
  warnings: readonly string[] = [],
): HttpResponse {
  let headers: Readonly<Record<string, string>> = form.yaml ? yamlHeaders : jsonHeaders;
  if (warnings.length > 0)
    headers = {
      ...headers,
      warning: [...new Set(warnings)].map((text) => `299 - ${JSON.stringify(text)}`).join(', '),
    };

  const versioned = inMetaVersion(form, body);
  return { status, headers, body: form.yaml ? printYaml(versioned) : versioned };
}

// ---------------------------------------------------------------- tables

export interface TableOptions {
  readonly includeObject: 'None' | 'Metadata' | 'Object';
}

export function tableOf(
  resource: ServedResource,
  objects: readonly StoredObject[],
  metadata: ListMeta,
  options: TableOptions,
  wallMs: number,
  withColumns = true,
): object {
  const { declaration } = resource;
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata,
    columnDefinitions: withColumns
      ? declaration.columns.map((column) => ({
          name: column.name,
          type: column.type,
          format: column.format ?? '',
          description: column.description,
          priority: column.priority,
        }))
      : null,
    rows: (declaration.compareRows === undefined
      ? objects
      : objects.toSorted(declaration.compareRows)
    ).map((object) => ({
      cells: declaration.row(object, wallMs) as readonly Json[],
      object: rowObject(object, options.includeObject),
    })),
  };
}

function rowObject(object: StoredObject, include: TableOptions['includeObject']): object | null {
  if (include === 'None') return null;
  return include === 'Object' ? object : metadataOf(object);
}

export const metadataOf = (object: StoredObject): StoredObject => ({
  kind: 'PartialObjectMetadata',
  apiVersion: 'meta.k8s.io/v1',
  metadata: object.metadata,
});

/** One object in the requested format. */
export function shape(
  resource: ServedResource,
  object: StoredObject,
  form: ResponseFormat,
  includeObject: TableOptions['includeObject'],
  wallMs: number,
): unknown {
  if (form.kind === 'plain' || object.kind === 'Status') return object;
  if (form.kind === 'metadata') return metadataOf(object);
  return tableOf(
    resource,
    [object],
    {
      ...(object.metadata.resourceVersion === undefined
        ? {}
        : { resourceVersion: object.metadata.resourceVersion }),
    },
    { includeObject },
    wallMs,
  );
}

/** How much of each object a table row carries, from the query parameter `includeObject`. */
export function includeObjectOf(request: ApiRequest): TableOptions['includeObject'] {
  const value = request.info.query.get('includeObject');
  return value === 'None' || value === 'Object' ? value : 'Metadata';
}
