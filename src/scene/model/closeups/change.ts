// The close-up of any write: who changed which fields, and which relations changed as a result.
import { isActive } from '#api/core/pod-state.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import type { NetworkPolicy } from '#api/generated/networking-v1.ts';
import { appliesTo } from '#api/networking/policy-rules.ts';
import { sameJson } from '#lib/equality.ts';
import { matchesMap } from '#api/meta/labels.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { EventId } from '#kernel/host.ts';
import { referencesOf } from '../relations.ts';
import { objectOfKey } from '../../record/describe-event.ts';
import { shortList, shortPod, spokenName } from '../../record/names.ts';
import { maskedValue } from './configuration/config.ts';
import { kindAndName } from './match/objects.ts';
import { truncate, type Truncated } from './pod-tile.ts';
import type { Snapshot } from '../snapshot.ts';
import { shorten } from './annotated.ts';
import { withoutUsual } from './usual-values.ts';
import { valueAt } from '#lib/value-at.ts';

/** The write to an etcd key in this event. */
export interface ChangeSubject {
  readonly name: 'change';
  readonly key: string;
  readonly event: EventId;
  readonly actor: string;
  /** A value that the step is about, such as a condition's type. Its item is never cut off. */
  readonly focus?: string | undefined;
}

/** A line of YAML. `path` is the field that it belongs to. */
export interface DiffLine {
  readonly sign: '+' | '-' | '';
  readonly path: readonly string[];
  readonly text: string;
}

type Relation = 'ownedBy' | 'selectedBy' | 'selects' | 'uses';

export interface ChangeModel {
  readonly name: 'change';
  readonly actor: string;
  readonly verb: 'creates' | 'updates' | 'deletes';
  readonly kind: string;
  readonly objectName: string;
  readonly lines: Truncated<DiffLine>;
  /** `before` and `after` are lists of names, or '' for nothing. */
  readonly relations: readonly {
    readonly relation: Relation;
    readonly before: string;
    readonly after: string;
  }[];
}

/** Fields that the API server updates on every write, or that the card's heading already shows. */
const noise =
  /^(apiVersion|kind|metadata\.(name|generateName|namespace|uid|resourceVersion|generation|creationTimestamp|managedFields|annotations\.(kubectl\.kubernetes\.io\/last-applied-configuration|deprecated\.daemonset.*)|ownerReferences\.\d+\.(apiVersion|uid|controller|blockOwnerDeletion))|.*\.(last\w+Time|observedGeneration))$/;
const maxLength = 70;
const contextLength = 16;
const meaningfulIfEmpty = ['emptyDir', 'podSelector', 'namespaceSelector'];
const maxLines = 11;
/** A later variable or source wins, init containers run in turn, and the first rule that matches decides. */
const orderedLists = ['env', 'envFrom', 'initContainers', 'containers', 'rules', 'sources'];

const isNested = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' &&
  value !== null &&
  (!Array.isArray(value) || value.some((item) => typeof item === 'object'));

function formatValue(value: unknown): string {
  const items = Array.isArray(value)
    ? value.map((item) => item || JSON.stringify(item))
    : undefined;

  return shorten(items ? `[${items.join(', ')}]` : String(value) || '""', maxLength);
}

/**
 * Drops most of the common prefix of two long strings, which would otherwise be truncated before
 * they differ. What is left begins with a whole line or word, if one starts nearby.
 */
function fromDifference(before: unknown, after: unknown): readonly unknown[] {
  if (typeof before !== 'string' || typeof after !== 'string') return [before, after];

  let same = 0;
  while (same < before.length && before[same] === after[same]) same++;
  if (same < maxLength / 2 || Math.max(before.length, after.length) <= maxLength)
    return [before, after];

  const lineStart = before.lastIndexOf('\n', same - 1) + 1;
  if (lineStart > 0 && same - lineStart < maxLength / 2) {
    const [old, now] = [before.slice(lineStart), after.slice(lineStart)];
    const isOneLine = old.replace(/.*/, '') === now.replace(/.*/, '');
    return [old, now].map((text) => `… ${isOneLine ? text.split('\n')[0] : text}`);
  }

  const start = same - contextLength;
  const wordStart = before.slice(start - 1, same).indexOf(' ');
  return [before, after].map((text) => `…${text.slice(start + Math.max(0, wordStart))}`);
}

const identityOf = (item: unknown) =>
  valueAt(item, ['name']) ?? valueAt(item, ['key']) ?? valueAt(item, ['type']);

/** Items are compared by identity, because an insertion shifts the positions of all later ones. */
function diffItems(
  before: readonly unknown[],
  after: readonly unknown[],
  path: readonly string[],
): readonly DiffLine[] {
  const unmatched = before.filter((item) => !after.some((each) => sameJson(each, item)));
  const changed = after.flatMap((item, index) => {
    if (before.some((each) => sameJson(each, item))) return [];

    const at = unmatched.findIndex((each) => identityOf(each) === identityOf(item));
    return diffItem(at < 0 ? undefined : unmatched.splice(at, 1)[0], item, [
      ...path,
      String(index),
    ]);
  });
  const removed = unmatched.flatMap((item, at) =>
    diffItem(item, undefined, [...path, String(after.length + at)]),
  );

  if (removed.length + changed.length > 0 || !orderedLists.includes(path.at(-1) ?? ''))
    return [...removed, ...changed];

  // Only the order has changed, so the first item that moved leaves its place and takes the new one.
  const from = before.findIndex((item, at) => !sameJson(item, after[at]));
  const to = after.findIndex((item) => sameJson(item, before[from]));
  return [
    ...diffItem(before[from], undefined, [...path, String(from)]),
    ...diffItem(undefined, before[from], [...path, String(to)]),
  ];
}

/** An item has a dash in place of a heading. A changed item starts with an unchanged field. */
function diffItem(before: unknown, after: unknown, path: readonly string[]): readonly DiffLine[] {
  const lines = diffFields(before, after, false, path).slice(1);
  if (lines.length > 0 && isNested(before) && isNested(after)) {
    const field = ['name', 'type', ...Object.keys(after)].find(
      (name) => name in after && typeof after[name] !== 'object' && after[name] === before[name],
    );
    if (field !== undefined)
      lines.unshift({
        sign: '',
        path: [...path, field],
        text: `  ${field}: ${formatValue(after[field])}`,
      });
  }

  return lines.map((line, at) => (at === 0 ? { ...line, text: `-${line.text.slice(1)}` } : line));
}

/** The fields that differ, nested under their parent fields. With `isSecret`, data is masked. */
export function diffFields(
  before: unknown,
  after: unknown,
  isSecret = false,
  path: readonly string[] = [],
): readonly DiffLine[] {
  if (sameJson(before, after) || noise.test(path.join('.'))) return [];

  const key = path.at(-1);
  if (!isNested(before) && !isNested(after)) {
    const isMasked = isSecret && (path[0] === 'data' || path[0] === 'stringData');
    const line = (sign: DiffLine['sign'], value: unknown) =>
      value === undefined || value === null
        ? []
        : [{ sign, path, text: `${key}: ${isMasked ? maskedValue : formatValue(value)}` }];
    const [old, now] = fromDifference(before, after);
    return [...line('-', old), ...line('+', now)];
  }

  const [old = {}, now = {}] = [before, after].map((value) => (isNested(value) ? value : {}));
  const isList = Array.isArray(before ?? after);
  const lines = isList
    ? diffItems(Object.values(old), Object.values(now), path)
    : Object.keys({ ...old, ...now }).flatMap((name) =>
        diffFields(old[name], now[name], isSecret, [...path, name]),
      );
  if (lines.length === 0 && meaningfulIfEmpty.includes(key ?? ''))
    return [{ sign: after ? '+' : '-', path, text: `${key}: {}` }];
  if (key === undefined || lines.length === 0) return lines;

  const indented = lines.map((line) => ({ ...line, text: `  ${line.text}` }));
  return [{ sign: '', path, text: `${key}:` }, ...indented];
}

function relationsOf(
  snapshot: Snapshot,
  object: ApiObject | undefined,
): Record<Relation, string[]> {
  if (object === undefined) return { ownedBy: [], selectedBy: [], selects: [], uses: [] };

  const { namespace = '', labels, ownerReferences = [] } = object.metadata;
  const isPod = object.kind === 'Pod';
  const services = (isPod ? snapshot.list<Service>('Service', namespace) : []).filter(
    ({ spec }) => spec.selector !== undefined && matchesMap(spec.selector, labels),
  );
  const policies = (isPod ? snapshot.list<NetworkPolicy>('NetworkPolicy', namespace) : []).filter(
    (policy) => appliesTo(policy, labels),
  );
  const selector = object.kind === 'Service' ? (object as Service).spec?.selector : undefined;
  return {
    ownedBy: ownerReferences.map(({ kind, name }) => `${kind} ${name}`),
    selectedBy: [...services, ...policies].map(({ kind, metadata }) => `${kind} ${metadata.name}`),
    selects: (selector ? snapshot.list<Pod>('Pod', namespace) : [])
      .filter((pod) => isActive(pod) && matchesMap(selector, pod.metadata.labels))
      .map(({ metadata }) => shortPod(metadata.name)),
    uses: isPod ? [] : referencesOf(object).map(({ target }) => kindAndName(target)),
  };
}

/** The lines of the list items that have this value, and the headings above them. */
function linesAbout(lines: readonly DiffLine[], value: string): readonly DiffLine[] {
  const items = lines
    .filter(({ text }) => text.endsWith(`: ${value}`))
    .map(({ path }) => path.slice(0, -1));
  const isRelated = ({ path }: DiffLine) =>
    items.some((item) => item.every((key, at) => key === (path[at] ?? key)));

  return lines.filter(isRelated);
}

export function changeModel(now: Snapshot, subject: ChangeSubject): ChangeModel {
  const { key, event, actor, focus } = subject;
  const snapshot = now.at(Infinity, event);
  const versions = snapshot.versionsOf<ApiObject>(key);
  const before = versions.at(-2)?.object;
  const after = versions.at(-1)?.object;
  const { kind } = after ?? before ?? objectOfKey(key);
  let verb: ChangeModel['verb'] = 'updates';
  if (before === undefined) verb = 'creates';
  else if (
    after === undefined ||
    after.metadata.deletionTimestamp !== before.metadata.deletionTimestamp
  )
    verb = 'deletes';

  const [was, is] = [relationsOf(snapshot, before), relationsOf(snapshot, after)];
  const relations = (['ownedBy', 'selectedBy', 'selects', 'uses'] as const)
    .map((relation) => ({
      relation,
      before: shortList(was[relation]),
      after: shortList(is[relation]),
    }))
    .filter((each) => each.before !== each.after);
  // For a create or delete, hide the defaults, which would crowd out what the author wrote.
  const [from, to] = before && after ? [before, after] : [before, after].map(withoutUsual);
  const lines = diffFields(from, to, kind === 'Secret');
  const focused = focus === undefined ? [] : linesAbout(lines, focus);
  const isContent = ({ path }: DiffLine) => path[0] !== 'metadata' && path[0] !== 'status';
  const wrapped = Math.min(4, lines.filter(({ text }) => text.length > 40).length);
  const limit = maxLines - relations.length - wrapped;
  return {
    name: 'change',
    actor,
    verb,
    kind,
    objectName: spokenName(kind, key.slice(key.lastIndexOf('/') + 1)),
    lines:
      focused.length > 0
        ? truncate(lines, Math.min(limit, focused.length), (line) => focused.includes(line))
        : truncate(lines, limit, isContent),
    relations,
  };
}
