// kubectl events.
import type { ListOf } from '#api/meta/object.ts';
import type { Event } from '#api/generated/core-v1.ts';
import { translateTimestampSince } from '#lib/time.ts';
import { allNamespacesFlag, outputFlags, type Command } from '../command.ts';
import { CommandError } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { goSort } from '../go-sort.ts';
import type { Kubectl } from '../kubectl.ts';
import { mappings } from '../mappings.ts';
import { objectPrinter } from '../printers/print-object.ts';
import { TabWriter, tableOptions } from '../printers/tab-writer.ts';
import { itemsOf } from '../builder.ts';
import type { WatchEvent } from '#client/contract.ts';

export const eventsCommand: Command = {
  name: 'events',
  use: 'events [(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file] [--for TYPE/NAME] [--watch] [--types=Normal,Warning] [options]',
  short: 'List recent Events',
  flags: [
    ...outputFlags,
    allNamespacesFlag,
    flag.int('chunk-size', 'How many objects to fetch with one request; 0 is all.', {
      value: '500',
    }),
    flag.string('for', 'Only the events of this object, as kind/name.'),
    flag.bool('no-headers', 'Leave out the header line.'),
    flag.strings('types', 'Only these types: Normal, Warning.'),
    flag.bool('watch', 'Keep printing changes as they happen.', { short: 'w' }),
  ],
  *run(k, flags) {
    const types = flags
      .list('types')
      .map((each) => each.charAt(0).toUpperCase() + each.slice(1).toLowerCase());
    for (const type of types)
      if (type !== 'Normal' && type !== 'Warning')
        throw new CommandError('valid --types are Normal or Warning');
    let fieldSelector: string | undefined;
    const subject = flags.string('for');
    if (subject !== '') {
      const slash = subject.indexOf('/');
      if (slash < 0) throw new CommandError('--for must be in resource/name form');
      if (subject.includes('/', slash + 1))
        throw new CommandError('arguments in resource/name form may not have more than one slash');

      const { kind, group, version } = yield* k.discovery.find(
        subject.slice(0, slash).toLowerCase(),
      );
      const groupPrefix = group === '' ? '' : `${group}/`;
      fieldSelector = `involvedObject.kind=${kind},involvedObject.apiVersion=${groupPrefix}${version},involvedObject.name=${subject.slice(slash + 1)}`;
    }

    const path = k.path(mappings.events, flags.bool('all-namespaces') ? '' : k.namespace);
    const list: ListOf<Event> = yield* k.call('GET', path, {
      query: { fieldSelector, limit: String(flags.int('chunk-size')) },
    });
    const wanted = (event: Event): boolean =>
      types.length === 0 || types.includes(event.type ?? '');
    const found = itemsOf(list, mappings.events).filter(wanted);
    // Compare without the Z, which would sort after a decimal point.
    const events = goSort(
      found,
      (a, b) => lastTime(a).replace('Z', '') < lastTime(b).replace('Z', ''),
    );
    const printer = objectPrinter(k);
    const writer = new TabWriter(tableOptions);
    if (events.length === 0 && !flags.bool('watch')) {
      k.err(
        flags.bool('all-namespaces')
          ? 'No events found.'
          : `No events found in ${k.namespace} namespace.`,
      );

      return;
    }

    // kubectl built this list itself, so it has no name to print.
    if (flags.string('output') === 'name') return;
    if (printer !== undefined)
      k.out(
        printer({
          apiVersion: 'v1',
          kind: 'EventList',
          items: events.map((event) => ({
            ...event,
            firstTimestamp: event.firstTimestamp ?? null,
            lastTimestamp: event.lastTimestamp ?? null,
          })),
          metadata: {},
        }),
      );
    else {
      if (!flags.bool('no-headers'))
        writer.write(
          `${flags.bool('all-namespaces') ? 'NAMESPACE\t' : ''}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE\n`,
        );
      for (const event of events) writer.write(row(k, event));
      k.out(writer.flush());
    }

    if (!flags.bool('watch')) return;

    const stream = yield* k.stream('GET', path, {
      fieldSelector,
      watch: 'true',
      resourceVersion: list.metadata?.resourceVersion ?? '0',
    });

    for (;;) {
      const event = (yield* stream.receive()) as WatchEvent<Event> | undefined;
      if (event === undefined) return;
      if ((event.type === 'ADDED' || event.type === 'MODIFIED') && wanted(event.object)) {
        if (printer !== undefined) k.out(printer(event.object));
        else {
          writer.write(row(k, event.object));
          k.out(writer.flush());
        }
      }
    }
  },
};

function row(k: Kubectl, event: Event): string {
  const count = event.series?.count ?? event.count ?? 1;
  const first = event.firstTimestamp ?? event.eventTime;
  const age =
    count > 1
      ? `${translateTimestampSince(lastTime(event), k.nowMs())} (x${count} over ${translateTimestampSince(first, k.nowMs())})`
      : translateTimestampSince(event.firstTimestamp ?? event.eventTime, k.nowMs());
  const object = event.involvedObject ?? {};
  const namespace = k.flags.bool('all-namespaces') ? `${event.metadata.namespace}\t` : '';
  const message = String(event.message ?? '')
    .trimEnd()
    .replaceAll('\n', ' ');

  return `${namespace}${age}\t${event.type}\t${event.reason}\t${object.kind}/${object.name}\t${message}\n`;
}

function lastTime(event: Event): string {
  return event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? '';
}
