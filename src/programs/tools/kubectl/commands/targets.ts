// Finds the objects that a command acts on.
import type { Task } from '#kernel/task.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { fetchWanted, itemsOf, missingResource, resolveWanted, type Info } from '../builder.ts';
import type { Mapping } from '../discovery.ts';
import { CommandError, ManyErrors, throwAll } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { filesGiven, readFiles } from '../manifest-files.ts';

/**
 * Fetches the objects specified by the arguments or files. With `asGiven`, objects from files are
 * used without fetching. `selector` replaces the flag of that name for commands where it means
 * something else. `T` has the fields that the command reads after checking the kind.
 */
export function* fetchTargets<T extends ApiObject = ApiObject>(
  k: Kubectl,
  args: readonly string[],
  options: {
    readonly selectAll?: boolean;
    readonly keepGoing?: boolean;
    readonly asGiven?: boolean;
    readonly selector?: string;
  } = {},
): Task<{ infos: Info<T>[]; errors: unknown[] }> {
  const flags = k.flags;
  const local = flags.has('local') && flags.bool('local');
  if (local && !filesGiven(k))
    throw new CommandError(
      'you must specify resources by --filename when --local is set.\n' +
        "Example resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'",
    );

  const selector = options.selector ?? (flags.has('selector') ? flags.string('selector') : '');
  const fieldSelector = flags.has('field-selector') ? flags.string('field-selector') : '';
  const all = flags.has('all') && flags.bool('all');
  const allNamespaces = flags.has('all-namespaces') && flags.bool('all-namespaces');
  if (flags.has('filename') && filesGiven(k)) {
    const files = yield* readFiles(k, {
      filenames: flags.list('filename'),
      kustomize: flags.string('kustomize'),
      recursive: flags.bool('recursive'),
      ...(local ? { local } : {}),
    });
    if (local || options.asGiven === true)
      return { infos: files.infos as Info<T>[], errors: files.errors };

    const infos: Info<T>[] = [];
    const errors = [...files.errors];
    for (const info of files.infos) {
      try {
        infos.push({
          ...info,
          object: yield* k.call('GET', k.path(info.mapping, info.namespace, info.name)),
        });
      } catch (error) {
        errors.push(error);
      }
    }

    if (infos.length === 0 && errors.length === 0) throw new Error(missingResource);
    if (options.keepGoing !== true) throwAll(errors);
    return { infos, errors };
  }

  const wanted = yield* resolveWanted(k, {
    args,
    selector,
    fieldSelector,
    all,
    allNamespaces,
    ...(options.selectAll === true ? { allowEmptySelector: true } : {}),
  });
  const found = yield* fetchWanted(k, wanted, { selector, fieldSelector, allNamespaces });
  if (options.keepGoing !== true && found.errors.length > 0)
    throw found.errors.length === 1 ? found.errors[0] : new ManyErrors(found.errors);
  return { infos: found.infos as Info<T>[], errors: found.errors };
}

export function* listObjects<T extends ApiObject>(
  k: Kubectl,
  mapping: Mapping,
  namespace: string,
  query: Readonly<Record<string, string | undefined>> = {},
): Task<T[]> {
  return itemsOf<T>(yield* k.call('GET', k.path(mapping, namespace), { query }), mapping);
}
