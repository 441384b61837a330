// Puts the rows under their namespaces' headings, and decides which namespaces are folded.
import { namespaceId } from '#scene/draw/map/focus.ts';
import { isSystemNamespace } from '#scene/model/application.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import type { Fit, MapContent } from './content.ts';
import { createRow, isFailing, type Row } from './rows.ts';
import { measure } from '../layout/wrap.ts';
import { append } from '#lib/collections.ts';

export interface Section {
  /** Its heading. Its pods are those of the rows that are folded into it. */
  readonly heading: Row | undefined;
  readonly isFolded: boolean;
  /** The rows that are drawn as the heading's squares. */
  readonly foldedRows: readonly Row[];
  readonly rows: readonly Row[];
  /** What is left out at the start of each row's name. */
  readonly prefix: string;
}

/** The longest prefix of whole words that every name has, such as `photoalbum-`. */
export function sharedPrefix(names: readonly string[]): string {
  const [first = '', ...others] = names;
  const prefixes = [...first.matchAll(/-/g)].map(({ index }) => first.slice(0, index + 1));
  if (others.length === 0) return '';
  return prefixes.findLast((prefix) => others.every((name) => name.startsWith(prefix))) ?? '';
}

/** The room that a row's count takes beside its name. */
const countWidth = 44;

function prefixOf(rows: readonly Row[], side: number): string {
  const names = rows.filter(({ name }) => name !== '').map(({ name }) => name);
  return names.every((name) => measure(name, true) + countWidth <= side) ? '' : sharedPrefix(names);
}

type Sharing = Pick<Fit, 'areExtrasFolded' | 'side'>;

function isFolded(namespace: string, rows: readonly Row[], content: MapContent, fit: Sharing) {
  const { focus, leadingNamespaces } = content;
  if (focus.subject.includes(namespaceId(namespace))) return false;
  if (focus.folded.includes(namespaceId(namespace)) || isSystem({ namespace })) return true;

  const hasSubject = rows.some(({ elementId }) => focus.subject.includes(elementId));
  // Pods that no API object describes have no namespace, and so no heading to fold into.
  const makesWay = namespace !== '' && leadingNamespaces?.includes(namespace) === false;
  return (isSystemNamespace(namespace) || makesWay) && !hasSubject && fit.areExtrasFolded;
}

/** After a node's boot, its pods are Unknown for a moment. That isn't worth unfolding a row for. */
const isRebooting = ({ pods, hasProblem }: Row): boolean =>
  hasProblem !== true && pods.some(({ status }) => status === 'Unknown');

function sectionOf(
  namespace: string,
  all: readonly Row[],
  content: MapContent,
  fit: Sharing,
): Section {
  const { focus, involvedPods } = content;
  const folds = isFolded(namespace, all, content, fit);
  // Each runtime counts its own system pods.
  const hasSquares = !isSystem({ namespace });
  // A namespace that made way may be above the open rows, so its failures show in its squares and
  // push nothing down.
  const showsFailures =
    isSystemNamespace(namespace) && !focus.folded.includes(namespaceId(namespace));
  const standsOut = (row: Row) =>
    focus.subject.includes(row.elementId) ||
    (showsFailures && isFailing(row) && !isRebooting(row)) ||
    (!hasSquares && row.pods.some(({ id }) => involvedPods.has(id)));

  const rows = folds ? all.filter(standsOut) : all;
  const foldedRows = folds && hasSquares ? all.filter((row) => !rows.includes(row)) : [];
  // A lesson that leaves things out hasn't introduced namespaces either. But below another
  // namespace's heading, its rows would seem to belong to that.
  const own = content.rows.filter((row) => !isSystemNamespace(row.namespace));
  const isFirst = own[0]?.namespace === namespace;
  // Nor does a figure of chosen workloads need to name their only namespace.
  const isAlone =
    focus.narrowed?.rows !== undefined && own.every((row) => row.namespace === namespace);
  const isImplied = namespace === 'default' && !focus.subject.includes(namespaceId(namespace));
  const isUnnamed =
    namespace === '' || (focus.only !== undefined && (isImplied || isAlone) && isFirst);
  const isEmpty = rows.length === 0 && foldedRows.length === 0;

  const heading = createRow('namespace', namespaceId(namespace), {
    namespace,
    name: namespace,
    caption: content.namespaceLabels?.[namespace],
    pods: foldedRows.flatMap(({ pods }) => pods),
    hasProblem: foldedRows.some(isFailing),
    ready: all.reduce((sum, { ready }) => sum + ready, 0),
    desired: all.reduce((sum, { desired, ready }) => sum + (desired ?? ready), 0),
  });

  return {
    heading: isUnnamed || isEmpty ? undefined : heading,
    isFolded: folds,
    foldedRows,
    rows,
    prefix: prefixOf(rows, fit.side),
  };
}

const reserved = createRow('reserved', 'reserved');

/** The user's namespaces in the order in which they got their first row, and then the cluster's. */
export function sectionsOf(content: MapContent, fit: Sharing): readonly Section[] {
  const byNamespace = new Map<string, Row[]>();
  for (const row of content.rows) append(byNamespace, row.namespace, row);
  if (content.reservesRow) append(byNamespace, reserved.namespace, reserved);

  const sections = [...byNamespace].map(([namespace, rows]) => ({
    rank: Number(isSystemNamespace(namespace)) + Number(isSystem({ namespace })),
    section: sectionOf(namespace, rows, content, fit),
  }));

  return sections.sort((a, b) => a.rank - b.rank).map(({ section }) => section);
}
