// The OpenAPI documents that the server serves, generated from the structure. Real kubectl needs
// them for validation, explain and apply.
import type { CustomKind, KindDeclaration } from './contract.ts';
import { definedFields, nonEmpty, omitEmpty } from '#lib/defined-fields.ts';
import { findDefinition, fullDefinitionName, shortDefinitionName } from './meta/structure.ts';
import { type Node, type OpenApiDialect, refTo, schemasOf } from './openapi-schemas.ts';

/** The parts of a kind that the documents use. */
export type DescribedKind = Pick<
  KindDeclaration,
  'group' | 'version' | 'kind' | 'resource' | 'namespaced' | 'verbs' | 'subresources' | 'definition'
> & { readonly custom?: Pick<CustomKind, 'openApi' | 'listKind'> };

/** `api/v1`, `apis/apps/v1` */
export const openApiPathOf = (group: string, version: string): string =>
  group === '' ? `api/${version}` : `apis/${group}/${version}`;

const parameter = (name: string): Node => ({
  name,
  in: 'query',
  schema: { type: 'string', uniqueItems: true },
});
const writeParameters = ['dryRun', 'fieldManager', 'fieldValidation'].map(parameter);
const patchParameters = [
  ...writeParameters,
  { name: 'force', in: 'query', schema: { type: 'boolean', uniqueItems: true } },
];
/** Clients use these to determine whether a kind supports strategic merge. Custom kinds don't. */
const patchTypes = [
  'application/apply-patch+yaml',
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
];
const customPatchTypes = patchTypes.filter((each) => !each.includes('strategic'));

function operation(
  kind: DescribedKind,
  action: string,
  parameters: readonly Node[],
  definition: string,
  body: readonly string[] = [],
): Node {
  const content = (types: readonly string[], name: string): Node =>
    Object.fromEntries(types.map((type) => [type, { schema: { $ref: refTo(name, 'v3') } }]));

  return {
    tags: [kind.group === '' ? 'core_v1' : kind.group],
    ...definedFields({
      parameters: nonEmpty(parameters),
      requestBody:
        body.length === 0
          ? undefined
          : {
              content: content(
                body,
                body.length > 1 ? 'io.k8s.apimachinery.pkg.apis.meta.v1.Patch' : definition,
              ),
              required: true,
            },
    }),
    responses: { '200': { description: 'OK', content: content(['application/json'], definition) } },
    'x-kubernetes-action': action,
    'x-kubernetes-group-version-kind': {
      group: kind.group,
      version: kind.version,
      kind: kind.kind,
    },
  };
}

function pathsOf(kind: DescribedKind, definition: string): Readonly<Record<string, Node>> {
  const root = `/${openApiPathOf(kind.group, kind.version)}`;
  const collection = kind.namespaced
    ? `${root}/namespaces/{namespace}/${kind.resource}`
    : `${root}/${kind.resource}`;
  const can = (verb: string): boolean => kind.verbs.includes(verb);
  const list =
    kind.custom === undefined &&
    findDefinition(`${shortDefinitionName(definition)}List`) === undefined
      ? definition
      : `${definition}List`;
  const namespace = kind.namespaced
    ? [
        {
          name: 'namespace',
          in: 'path',
          required: true,
          schema: { type: 'string', uniqueItems: true },
        },
      ]
    : [];
  const paths: Record<string, Node> = {
    [collection]: {
      ...omitEmpty({ parameters: namespace }),
      ...definedFields({
        get: can('list')
          ? operation(
              kind,
              'list',
              [
                'continue',
                'fieldSelector',
                'labelSelector',
                'limit',
                'resourceVersion',
                'watch',
              ].map(parameter),
              list,
            )
          : undefined,
        post: can('create')
          ? operation(kind, 'post', writeParameters, definition, ['*/*'])
          : undefined,
        delete: can('deletecollection')
          ? operation(kind, 'deletecollection', [], 'io.k8s.apimachinery.pkg.apis.meta.v1.Status')
          : undefined,
      }),
    },
  };

  if (can('get') || can('delete')) {
    paths[`${collection}/{name}`] = {
      parameters: [
        { name: 'name', in: 'path', required: true, schema: { type: 'string', uniqueItems: true } },
        ...namespace,
      ],
      ...definedFields({
        get: can('get') ? operation(kind, 'get', [], definition) : undefined,
        put: can('update')
          ? operation(kind, 'put', writeParameters, definition, ['*/*'])
          : undefined,
        delete: can('delete')
          ? operation(kind, 'delete', [], 'io.k8s.apimachinery.pkg.apis.meta.v1.Status')
          : undefined,
        patch: can('patch')
          ? operation(
              kind,
              'patch',
              patchParameters,
              definition,
              kind.custom === undefined ? patchTypes : customPatchTypes,
            )
          : undefined,
      }),
    };
  }

  return paths;
}

/**
 * /openapi/v3: the URL of each group version's document. `hashOf` returns its content hash, so that
 * clients can cache it.
 */
export function openApiV3Index(
  groupVersions: readonly { readonly group: string; readonly version: string }[],
  hashOf: (path: string) => string,
): Node {
  const paths: Record<string, Node> = {};
  const groups = new Set(
    groupVersions.filter(({ group }) => group !== '').map(({ group }) => `apis/${group}`),
  );
  const roots = Object.keys(rootSchemas).filter(
    (path) => path !== 'api' || groupVersions.some(({ group }) => group === ''),
  );

  for (const path of [
    ...roots,
    ...groups,
    ...groupVersions.map(({ group, version }) => openApiPathOf(group, version)),
  ].sort()) {
    paths[path] = { serverRelativeURL: `/openapi/v3/${path}?hash=${hashOf(path)}` };
  }

  return { paths };
}

const commonDefinitions = [
  'meta.v1.DeleteOptions',
  'meta.v1.Status',
  'meta.v1.WatchEvent',
  'meta.v1.APIResourceList',
];
/** The response schemas of the root paths. */
const rootSchemas: Readonly<Record<string, string>> = {
  api: 'meta.v1.APIVersions',
  apis: 'meta.v1.APIGroupList',
  version: 'loose:io.k8s.apimachinery.pkg.version.Info',
};
const groupSchema = 'meta.v1.APIGroup';
const patchSchema = {
  description: 'The body of a PATCH request. Its content type decides its form.',
  type: 'object',
};

function rootsOf(kinds: readonly DescribedKind[]): string[] {
  const roots = [...commonDefinitions];
  for (const kind of kinds) {
    const name = shortDefinitionName(kind.definition);
    if (kind.custom !== undefined) {
      roots.push('meta.v1.ObjectMeta', 'meta.v1.ListMeta');
      if (kind.subresources.includes('scale')) roots.push('autoscaling.v1.Scale');
    }

    if (findDefinition(name) === undefined) continue;
    roots.push(name);
    if (findDefinition(`${name}List`) !== undefined) roots.push(`${name}List`);
    if (kind.subresources.includes('scale')) roots.push('autoscaling.v1.Scale');
    if (kind.subresources.includes('eviction')) roots.push('policy.v1.Eviction');
    if (kind.subresources.includes('token')) roots.push('authentication.v1.TokenRequest');
  }

  return roots;
}

/** Custom resource kinds provide their own schemas. */
function customSchemas(
  kinds: readonly DescribedKind[],
  dialect: OpenApiDialect,
): Readonly<Record<string, Node>> {
  const schemas: Record<string, Node> = {};
  for (const { custom, definition, group, version } of kinds) {
    if (custom === undefined) continue;

    const ref = (name: string): Node => ({ $ref: refTo(name, dialect) });
    schemas[definition] = custom.openApi(dialect);
    schemas[`${definition}List`] = {
      description: `${custom.listKind} is a list of ${definition.slice(definition.lastIndexOf('.') + 1)}`,
      type: 'object',
      required: ['items'],
      properties: {
        apiVersion: { type: 'string' },
        items: { type: 'array', items: ref(definition) },
        kind: { type: 'string' },
        metadata:
          dialect === 'v2'
            ? ref(`io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta`)
            : { allOf: [ref(`io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta`)] },
      },
      'x-kubernetes-group-version-kind': [{ group, kind: custom.listKind, version }],
    };
  }

  return schemas;
}

/** The API's title and version: `Kubernetes`, `v1.36.2`. */
export interface ApiInfo {
  readonly title: string;
  readonly version: string;
}

/** /openapi/v3/api, /apis, /version and /apis/GROUP: undefined for other paths. */
export function openApiV3RootDocument(path: string, info: ApiInfo): Node | undefined {
  const root = rootSchemaOf(path);
  if (root === undefined) return undefined;

  const schemas = schemasOf([root], 'v3');
  const name = root.startsWith('loose:') ? root.slice('loose:'.length) : fullDefinitionName(root);
  const get = {
    responses: {
      '200': {
        description: 'OK',
        content: { 'application/json': { schema: { $ref: refTo(name, 'v3') } } },
      },
    },
  };

  return { openapi: '3.0.0', info, paths: { [`/${path}/`]: { get } }, components: { schemas } };
}

/** /openapi/v3/apis/apps/v1 and the like, for the built-in kinds of one group version. */
export function openApiV3Document(kinds: readonly DescribedKind[], info: ApiInfo): Node {
  const paths: Record<string, Node> = {};
  for (const kind of kinds) Object.assign(paths, pathsOf(kind, kind.definition));

  let schemas: Node | undefined;
  return {
    openapi: '3.0.0',
    info,
    paths,
    // Built on first use, because every `kubectl apply` fetches the document without reading them.
    get components() {
      schemas ??= {
        ...schemasOf(rootsOf(kinds), 'v3'),
        ...customSchemas(kinds, 'v3'),
        'io.k8s.apimachinery.pkg.apis.meta.v1.Patch': patchSchema,
      };

      return { schemas };
    },
  };
}

/** /openapi/v2: all definitions. */
export function openApiV2Document(kinds: readonly DescribedKind[], info: ApiInfo): Node {
  return {
    swagger: '2.0',
    info,
    paths: {},
    definitions: {
      ...schemasOf([...rootsOf(kinds), ...Object.values(rootSchemas), groupSchema], 'v2'),
      ...customSchemas(kinds, 'v2'),
      'io.k8s.apimachinery.pkg.apis.meta.v1.Patch': patchSchema,
    },
  };
}

function rootSchemaOf(path: string): string | undefined {
  if (Object.hasOwn(rootSchemas, path)) return rootSchemas[path];
  if (/^apis\/[^/]+$/.test(path)) return groupSchema;
  return undefined;
}
