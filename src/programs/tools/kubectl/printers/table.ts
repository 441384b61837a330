// Prints the API server's Tables, or a NAME/AGE table if it sent none.
import type { ApiObject, ListMeta, ListOf, ObjectMeta } from '#api/meta/object.ts';
import { translateTimestampSince } from '#lib/time.ts';
import { goValue } from '#lang/go/go-value.ts';
import { formatLabels } from '#api/printing/cells.ts';
import type { TabWriter } from './tab-writer.ts';

export interface Table {
  readonly kind: 'Table';
  readonly metadata?: ListMeta;
  readonly columnDefinitions?: readonly {
    readonly name: string;
    readonly type: string;
    readonly format?: string;
    readonly priority?: number;
  }[];
  readonly rows?: readonly TableRow[];
}

export interface TableRow {
  readonly cells: readonly unknown[];
  /** The whole object, or only its metadata. */
  readonly object?: Pick<ApiObject, 'metadata'>;
}

export interface TableStyle {
  readonly wide: boolean;
  readonly noHeaders: boolean;
  readonly withNamespace: boolean;
  /** The name prefix, e.g. `deployment.apps/`, or '' for none. */
  readonly kindPrefix: string;
  readonly showLabels: boolean;
  readonly labelColumns: readonly string[];
  /** The event type (`ADDED`, ...), for --output-watch-events. */
  readonly event?: string;
}

export function writeTable(
  writer: TabWriter,
  table: Table,
  style: TableStyle,
  printHeaders: boolean,
): void {
  const columns = table.columnDefinitions ?? [];
  const shown = columns
    .map((column, index) => ({ column, index }))
    .filter(({ column }) => style.wide || (column.priority ?? 0) === 0);

  if (printHeaders && !style.noHeaders) {
    const headers = shown.map(({ column }) => String(column.name).toUpperCase());
    if (style.withNamespace) headers.unshift('NAMESPACE');
    if (style.event !== undefined) headers.unshift('EVENT');
    for (const label of style.labelColumns)
      headers.push((label.split('/').pop() as string).toUpperCase());
    if (style.showLabels) headers.push('LABELS');
    writer.write(headers.join('\t') + '\n');
  }

  const nameIndex = columns.findIndex(
    (column) => column.format === 'name' && column.type === 'string',
  );

  for (const row of table.rows ?? []) {
    const cells = shown.map(({ index }) => {
      const text = printCell(row.cells[index]);
      return style.kindPrefix !== '' && index === (nameIndex < 0 ? 0 : nameIndex)
        ? style.kindPrefix + text
        : text;
    });
    const metadata: Partial<ObjectMeta> = row.object?.metadata ?? {};
    if (style.withNamespace) cells.unshift(metadata.namespace ?? '');
    if (style.event !== undefined) cells.unshift(style.event);
    for (const label of style.labelColumns) cells.push(String(metadata.labels?.[label] ?? ''));
    if (style.showLabels) cells.push(formatLabels(metadata.labels));
    writer.write(cells.join('\t') + '\n');
  }
}

function printCell(cell: unknown): string {
  if (cell === null || cell === undefined) return '';
  if (typeof cell !== 'string') return goValue(cell);

  const end = cell.search(/[\f\n\r]/);
  return (end < 0 ? cell : `${cell.slice(0, end)}...`).replaceAll('\t', ' ');
}

/** A table of an object or list, for servers that returned the object itself. */
export function plainTable(object: ApiObject | ListOf<ApiObject>, nowMs: number): Table {
  const items = 'items' in object && Array.isArray(object.items) ? object.items : [object];
  return {
    kind: 'Table',
    metadata: object.metadata,
    columnDefinitions: [
      { name: 'Name', type: 'string', format: 'name', priority: 0 },
      { name: 'Age', type: 'string', priority: 0 },
    ],
    rows: items.map((item) => ({
      cells: [
        item.metadata?.name ?? '',
        translateTimestampSince(item.metadata?.creationTimestamp, nowMs),
      ],
      object: item,
    })),
  };
}
