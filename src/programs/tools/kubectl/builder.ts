// Turns resource arguments (`pods`, `deploy/web`) into the objects to act on, as cli-runtime's
// resource.Builder does.
import { ApiError } from '#client/api-error.ts';
import type { Task } from '#kernel/task.ts';
import { type Mapping, typeMetaOf } from './discovery.ts';
import { CommandError, withMessage } from './errors.ts';
import { quote } from '#lang/go/go-text.ts';
import type { ApiObject, ListOf } from '#api/meta/object.ts';
import type { Kubectl } from './kubectl.ts';
import { withKindOf } from './objects.ts';

/** An object's location on the server. */
export interface Place {
  readonly mapping: Mapping;
  readonly namespace: string;
  readonly name: string;
}

/** One object that a command acts on. */
export interface Info<T extends ApiObject = ApiObject> extends Place {
  /** `STDIN`, a path, or '' when it came from the server. */
  readonly source: string;
  readonly object: T;
}

export const missingResource =
  'You must provide one or more resources by argument or filename.\nExample resource specifications include:\n' +
  "   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'";

/** The resources specified by the arguments, before they are fetched. */
export interface Wanted {
  readonly kind: 'names' | 'lists';
  readonly items: readonly { readonly mapping: Mapping; readonly name: string }[];
  /** Set for a single `TYPE NAME`, whose object is printed by itself rather than in a List. */
  readonly single: boolean;
}

export interface WantedOptions {
  readonly args: readonly string[];
  readonly selector?: string;
  readonly fieldSelector?: string;
  readonly all?: boolean;
  /** `TYPE` alone means all of them (get, describe). */
  readonly allowEmptySelector?: boolean;
  readonly allNamespaces?: boolean;
}

export function* resolveWanted(k: Kubectl, options: WantedOptions): Task<Wanted> {
  const { args } = options;
  const selecting =
    options.all === true || (options.selector ?? '') !== '' || (options.fieldSelector ?? '') !== '';
  const slashes = args.filter((arg) => arg.includes('/')).length;
  if (slashes > 0 && slashes !== args.length) {
    throw new CommandError(
      "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
    );
  }

  if (slashes > 0) {
    const tuples: { resource: string; name: string }[] = [];
    for (const arg of args) {
      const parts = arg.split('/');
      if (parts.length !== 2)
        throw new CommandError('arguments in resource/name form may not have more than one slash');

      const [resource = '', name = ''] = parts;
      if (resource === '' || name === '' || resource.includes(','))
        throw new CommandError(
          'arguments in resource/name form must have a single resource and name',
        );
      tuples.push({ resource, name });
    }

    if (selecting)
      throw new CommandError(
        'selectors and the all flag cannot be used when passing resource/name arguments',
      );

    const items: { mapping: Mapping; name: string }[] = [];
    for (const tuple of tuples) {
      const mapping = yield* k.discovery.find(tuple.resource);
      if (mapping.namespaced && options.allNamespaces === true)
        throw new CommandError('a resource cannot be retrieved by name across all namespaces');
      items.push({ mapping, name: tuple.name });
    }

    return { kind: 'names', items, single: items.length === 1 };
  }

  if (args.length === 0) {
    if (selecting)
      throw new CommandError('at least one resource must be specified to use a selector');
    throw new CommandError(missingResource);
  }

  const types = yield* expandTypes(k, args[0] as string);
  const names = args.slice(1);
  if (names.length === 0) {
    if (!selecting && options.allowEmptySelector !== true) {
      for (const type of types) yield* k.discovery.find(type);
      throw new CommandError('resource(s) were provided, but no name was specified');
    }

    const items: { mapping: Mapping; name: string }[] = [];
    for (const type of types) items.push({ mapping: yield* k.discovery.find(type), name: '' });
    return { kind: 'lists', items, single: false };
  }

  if (selecting) throw new CommandError('name cannot be provided when a selector is specified');
  // An empty name, often from an unset variable, must not address the whole collection.
  if (names.includes('')) throw new CommandError('resource name may not be empty');

  const items: { mapping: Mapping; name: string }[] = [];
  for (const type of types) {
    const mapping = yield* k.discovery.find(type);
    if (mapping.namespaced && options.allNamespaces === true)
      throw new CommandError('a resource cannot be retrieved by name across all namespaces');
    for (const name of names) items.push({ mapping, name });
  }

  return { kind: 'names', items, single: items.length === 1 };
}

/** Expands `pods,svc`, and categories such as `all`. */
function* expandTypes(k: Kubectl, argument: string): Task<string[]> {
  const found: string[] = [];
  for (const type of argument.split(',')) {
    if (type.includes('.')) {
      found.push(type);
      continue;
    }

    const resources = yield* k.discovery.resources();
    const members = resources.filter((each) => each.categories.includes(type));
    if (members.length === 0) found.push(type);
    else
      for (const member of members) {
        const name = `${member.resource}.${member.version}.${member.group}`;
        if (
          !resources.some(
            (other) =>
              other.group === member.group &&
              other.resource === member.resource &&
              other !== member &&
              resources.indexOf(other) < resources.indexOf(member),
          )
        )
          found.push(name);
      }
  }

  if (found.length === 0) throw new CommandError('you must specify only one resource');
  return found;
}

export interface ListOptions {
  readonly selector?: string;
  readonly fieldSelector?: string;
  readonly allNamespaces?: boolean;
  readonly chunkSize?: number;
}

/** Rewords the error of a list request as kubectl's builder does. */
export function explainListError(error: unknown, mapping: Mapping, options: ListOptions): unknown {
  if (
    !(error instanceof ApiError) ||
    (error.status.reason !== 'BadRequest' && error.status.reason !== 'NotFound')
  )
    return error;

  const name = `${mapping.group}/${mapping.version}, Resource=${mapping.resource}`;
  let message = error.message;
  if (message === 'the server could not find the requested resource')
    message += ` (get ${mapping.group === '' ? mapping.resource : `${mapping.resource}.${mapping.group}`})`;

  const selector = options.selector ?? '';
  const fields = options.fieldSelector ?? '';
  if (selector === '' && fields === '')
    return withMessage(error, `Unable to list ${quote(name)}: ${message}`);
  return withMessage(
    error,
    `Unable to find ${quote(name)} that match label selector ${quote(selector)}, field selector ${quote(fields)}: ${message}`,
  );
}

export function listQuery(options: ListOptions): Record<string, string | undefined> {
  return {
    labelSelector:
      options.selector === undefined || options.selector === '' ? undefined : options.selector,
    fieldSelector:
      options.fieldSelector === undefined || options.fieldSelector === ''
        ? undefined
        : options.fieldSelector,
    limit: options.chunkSize === 0 ? undefined : String(options.chunkSize ?? 500),
  };
}

/** Lists all objects, page by page. */
export function* listAll(
  k: Kubectl,
  mapping: Mapping,
  options: ListOptions,
): Task<ListOf<ApiObject>> {
  const path = k.path(mapping, options.allNamespaces === true ? '' : k.namespace);
  let whole: ListOf<ApiObject> | undefined;
  let next = '';
  do {
    try {
      const page: ListOf<ApiObject> = yield* k.call('GET', path, {
        query: { ...listQuery(options), continue: next === '' ? undefined : next },
      });
      whole = whole === undefined ? page : { ...whole, items: [...whole.items, ...page.items] };
      next = page.metadata?.continue ?? '';
    } catch (error) {
      throw explainListError(error, mapping, options);
    }
  } while (next !== '');

  return whole;
}

/** List items have no kind, so add one. */
export function itemsOf<T extends ApiObject = ApiObject>(list: ListOf<T>, mapping: Mapping): T[] {
  return (list.items ?? []).map((item) =>
    item.kind === undefined ? withKindOf(typeMetaOf(mapping), item) : item,
  );
}

function* getOne(k: Kubectl, mapping: Mapping, name: string, subresource = ''): Task<ApiObject> {
  return yield* k.call('GET', k.path(mapping, k.namespace, name, subresource));
}

/** Fetches the requested objects and returns them together with any errors. */
export function* fetchWanted(
  k: Kubectl,
  wanted: Wanted,
  options: ListOptions,
): Task<{ readonly infos: Info[]; readonly errors: unknown[] }> {
  const infos: Info[] = [];
  const errors: unknown[] = [];
  for (const item of wanted.items) {
    try {
      if (wanted.kind === 'names') {
        const object = yield* getOne(k, item.mapping, item.name);
        infos.push({
          mapping: item.mapping,
          namespace: object.metadata?.namespace ?? '',
          name: object.metadata?.name ?? item.name,
          source: '',
          object,
        });
      } else {
        for (const object of itemsOf(yield* listAll(k, item.mapping, options), item.mapping)) {
          infos.push({
            mapping: item.mapping,
            namespace: object.metadata?.namespace ?? '',
            name: object.metadata.name,
            source: '',
            object,
          });
        }
      }
    } catch (error) {
      errors.push(error);
    }
  }

  return { infos, errors };
}
