// Fetches and sorts the tables that `kubectl get` prints.
import type { ApiObject, ListOf } from '#api/meta/object.ts';
import type { Task } from '#kernel/task.ts';
import { explainListError, listQuery, type ListOptions } from '../builder.ts';
import { kindName, type Mapping } from '../discovery.ts';
import { CommandError } from '../errors.ts';
import type { Kubectl } from '../kubectl.ts';
import { sortBy } from '../printers/sort.ts';
import { plainTable, type Table, type TableRow, type TableStyle } from '../printers/table.ts';

export interface GetTarget {
  readonly mapping: Mapping;
  readonly namespace: string;
  /** '' for a list. */
  readonly name: string;
}

export const tableAccept =
  'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json';

export function sortedRows(rows: readonly TableRow[], field: string): TableRow[] | undefined {
  try {
    return sortBy(rows, field, (row) => row.object);
  } catch (error) {
    if (error instanceof CommandError && error.message.startsWith("couldn't find any field"))
      return undefined;
    throw error;
  }
}

export function styleOf(
  k: Kubectl,
  mapping: Mapping,
  withKind: boolean,
  allNamespaces: boolean,
  event?: string,
): TableStyle {
  return {
    wide: k.flags.string('output') === 'wide',
    noHeaders: k.flags.bool('no-headers'),
    withNamespace: allNamespaces && mapping.namespaced,
    kindPrefix: withKind ? `${kindName(mapping)}/` : '',
    showLabels: k.flags.bool('show-labels'),
    labelColumns: k.flags.list('label-columns'),
    ...(event === undefined ? {} : { event }),
  };
}

export function* fetchTable(
  k: Kubectl,
  target: GetTarget,
  options: ListOptions,
  withObjects: boolean,
): Task<Table> {
  const headers = k.flags.bool('server-print') ? { accept: tableAccept } : {};
  const includeObject = withObjects ? 'Object' : undefined;
  const path = k.path(
    target.mapping,
    target.namespace,
    target.name,
    target.name === '' ? '' : k.flags.string('subresource'),
  );
  if (target.name !== '')
    return asTable(k, yield* k.call('GET', path, { headers, query: { includeObject } }));

  let whole: Table | undefined;
  let next = '';
  do {
    let page: Table;
    try {
      page = asTable(
        k,
        yield* k.call('GET', path, {
          headers,
          query: { ...listQuery(options), includeObject, continue: next === '' ? undefined : next },
        }),
      );
    } catch (error) {
      throw explainListError(error, target.mapping, options);
    }

    whole =
      whole === undefined
        ? page
        : { ...whole, rows: [...(whole.rows ?? []), ...(page.rows ?? [])] };
    next = page.metadata?.continue ?? '';
  } while (next !== '');

  return whole;
}

export function asTable(k: Kubectl, answer: Table | ApiObject | ListOf<ApiObject>): Table {
  return answer.kind === 'Table'
    ? (answer as Table)
    : plainTable(answer as ApiObject | ListOf<ApiObject>, k.nowMs());
}
