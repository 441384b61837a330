// kubectl get --watch.
import type { ApiStream, WatchEvent } from '#client/contract.ts';
import type { Task } from '#kernel/task.ts';
import { explainListError, itemsOf, listQuery, type ListOptions } from '../builder.ts';
import { typeMetaOf } from '../discovery.ts';
import { CommandError, isNetworkError } from '../errors.ts';
import { goJson } from '#lang/go/go-text.ts';
import type { ApiObject, ListOf, Status } from '#api/meta/object.ts';
import type { Kubectl } from '../kubectl.ts';
import { filesGiven } from '../manifest-files.ts';
import { withoutManagedFields, type ObjectPrinter } from '../printers/print-object.ts';
import { tableOptions, TabWriter } from '../printers/tab-writer.ts';
import { writeTable, type Table } from '../printers/table.ts';
import { tableAccept, styleOf, asTable, type GetTarget } from './get-table.ts';
import { withKindOf } from '../objects.ts';

type Answer = Table | ApiObject | ListOf<ApiObject>;

/**
 * Receives the next event. With --request-timeout, the timeout or any other network error ends the
 * watch quietly.
 */
function* receiveUntil(k: Kubectl, stream: ApiStream, endsMs: number | undefined): Task<unknown> {
  if (endsMs === undefined) return yield* stream.receive();
  try {
    return yield* stream.receive(Math.max(1, endsMs - k.host.clock.nowMs()));
  } catch (error) {
    if (!isNetworkError(error)) throw error;
    stream.close();
    return undefined;
  }
}

export function* watch(
  k: Kubectl,
  targets: readonly GetTarget[],
  options: ListOptions,
  printer: ObjectPrinter | undefined,
): Task<number> {
  if (targets.length !== 1)
    throw new CommandError(
      filesGiven(k)
        ? 'watch is only supported on individual resources and resource collections, but a list of resources is found'
        : 'you may only specify a single resource type',
    );

  const target = targets[0] as GetTarget;
  if (k.flags.string('sort-by') !== '')
    k.err(
      k.flags.bool('watch')
        ? 'warning: --watch requested, --sort-by will be ignored for watch events received'
        : 'warning: --watch-only requested, --sort-by will be ignored',
    );

  const path = k.path(target.mapping, target.namespace);
  const fieldSelector = target.name === '' ? options.fieldSelector : `metadata.name=${target.name}`;
  const headers: Record<string, string> =
    printer === undefined && k.flags.bool('server-print') ? { accept: tableAccept } : {};
  const query = {
    ...listQuery({ ...options, fieldSelector: fieldSelector ?? '' }),
    includeObject: k.flags.string('sort-by') === '' ? undefined : 'Object',
  };
  const show = eventPrinter(k, target, options, printer);
  let listed: Answer;
  try {
    listed =
      target.name === ''
        ? yield* k.call('GET', path, { headers, query })
        : yield* k.call('GET', k.path(target.mapping, target.namespace, target.name), { headers });
  } catch (error) {
    throw target.name === '' ? explainListError(error, target.mapping, options) : error;
  }

  // Watch from the version of the list, or of the single object.
  const resourceVersion = listed.metadata?.resourceVersion ?? '0';
  if (!k.flags.bool('watch-only')) {
    if (printer === undefined) {
      if (listed.kind !== 'Table' || ((listed as Table).rows ?? []).length > 0)
        show(listed, 'ADDED');
    } else if (target.name !== '') show(listed, 'ADDED');
    else
      for (const item of itemsOf(listed as ListOf<ApiObject>, target.mapping)) show(item, 'ADDED');
  }

  const watchQuery = { ...query, limit: undefined };
  const endsMs = k.timeoutMs === undefined ? undefined : k.host.clock.nowMs() + k.timeoutMs;
  const stream = yield* k.stream(
    'GET',
    path,
    { ...watchQuery, watch: 'true', resourceVersion },
    undefined,
    headers,
  );

  for (;;) {
    const event = (yield* receiveUntil(k, stream, endsMs)) as WatchEvent | undefined;
    // When the server closes a long-running watch, kubectl exits.
    if (event === undefined) return 0;
    if (event.type === 'ERROR') {
      stream.close();
      throw new CommandError(String((event.object as Partial<Status>).message ?? 'watch failed'));
    }

    if (event.type === 'BOOKMARK') continue;
    show(withKindOf(typeMetaOf(target.mapping), event.object), event.type);
  }
}

/** Returns a function that prints one event. A table gets its header only once. */
function eventPrinter(
  k: Kubectl,
  target: GetTarget,
  options: ListOptions,
  printer: ObjectPrinter | undefined,
) {
  const withEvents = k.flags.bool('output-watch-events');
  const writer = new TabWriter(tableOptions);
  let headersDone = false;
  // The server sends the columns only with the first event of a watch.
  let columnDefinitions: NonNullable<Table['columnDefinitions']> = [];
  return (object: Answer, event: string): void => {
    if (printer !== undefined) {
      const format = k.flags.string('output');
      if (!withEvents || format === 'name') k.out(printer(object));
      else if (format === 'json') k.out(`{"type":"${event}","object":${goJson(object)}}\n`);
      else k.out(printer({ type: event, object: withoutManagedFields(object) }));
      return;
    }

    const table = asTable(k, object);
    if (table.columnDefinitions?.length) columnDefinitions = table.columnDefinitions;
    writeTable(
      writer,
      { ...table, columnDefinitions },
      styleOf(
        k,
        target.mapping,
        k.flags.bool('show-kind'),
        options.allNamespaces === true,
        withEvents ? event.padEnd(8) : undefined,
      ),
      !headersDone,
    );
    headersDone = true;
    k.out(writer.flush());
  };
}
