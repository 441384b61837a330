// The close-up of any write: who changed which fields, and which relations changed as a result.
import { isActive } from '#api/core/pod-state.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import type { NetworkPolicy } from '#api/generated/networking-v1.ts';
import { sameJson } from '#api/meta/equality.ts';
import { matchesLabelSelector, matchesMap } from '#api/meta/labels.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { referencesOf } from '../apps/relations.ts';
import { objectOfKey } from '../describe-event.ts';
import { shortList, shortPod, spokenName } from '../story/names.ts';
import { maskedValue } from './config.ts';
import { kindAndName } from './match/objects.ts';
import { truncate, type Truncated } from './pod-tile.ts';
import type { Snapshot } from './snapshot.ts';
import type { SubjectOf } from './subject.ts';

/** A line of YAML. `path` is the field that it belongs to. */
export interface DiffLine {
  readonly sign: '+' | '-' | '';
  readonly path: readonly string[];
  readonly text: string;
}

export type Relation = 'ownedBy' | 'selectedBy' | 'selects' | 'uses';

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

/** The API server maintains these on every write, or the card's heading shows them. */
const noise =
  /^(apiVersion|kind|metadata\.(name|generateName|namespace|uid|resourceVersion|generation|creationTimestamp|managedFields|annotations\.kubectl\.kubernetes\.io\/last-applied-configuration|ownerReferences\.\d+\.(apiVersion|uid|controller|blockOwnerDeletion))|.*\.(last\w+Time|observedGeneration))$/;
const maxLength = 44;
const maxLines = 11;

const isNested = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' &&
  value !== null &&
  (!Array.isArray(value) || value.some((item) => typeof item === 'object'));

function formatValue(value: unknown): string {
  const items = Array.isArray(value)
    ? value.map((item) => item || JSON.stringify(item))
    : undefined;
  const text = (items ? `[${items.join(', ')}]` : String(value) || '""').replace(/\s+/g, ' ');
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

/** The fields that differ, below the fields that lead to them. With `isSecret`, data is masked. */
export function diffFields(
  before: unknown,
  after: unknown,
  isSecret = false,
  path: readonly string[] = [],
): readonly DiffLine[] {
  if (sameJson(before, after) || noise.test(path.join('.'))) return [];
  const key = path.at(-1);
  if (!isNested(before) && !isNested(after)) {
    const isMasked = isSecret && path[0] === 'data';
    const line = (sign: DiffLine['sign'], value: unknown) =>
      value === undefined || value === null
        ? []
        : [{ sign, path, text: `${key}: ${isMasked ? maskedValue : formatValue(value)}` }];
    return [...line('-', before), ...line('+', after)];
  }
  const [old = {}, now = {}] = [before, after].map((value) => (isNested(value) ? value : {}));
  const isList = Array.isArray(before ?? after);
  const lines = Object.keys({ ...old, ...now }).flatMap((name) => {
    const inner = diffFields(old[name], now[name], isSecret, [...path, name]);
    // An item of a list has a dash in place of a heading.
    return (isList ? inner.slice(1) : inner).map((line, at) =>
      isList && at === 0 ? { ...line, text: `-${line.text.slice(1)}` } : line,
    );
  });
  if (key === 'emptyDir' && lines.length === 0)
    return [{ sign: after ? '+' : '-', path, text: 'emptyDir: {}' }];
  if (key === undefined || lines.length === 0) return lines;
  const indented = lines.map((line) => ({ ...line, text: `${isList ? '' : '  '}${line.text}` }));
  return [{ sign: '', path, text: `${key}:` }, ...indented];
}

/** The lines within a field, moved to the left margin. */
function linesOfField(lines: readonly DiffLine[], field: string): readonly DiffLine[] {
  let margin = 0;
  return lines
    .filter(({ path }) => path.includes(field))
    .map((line) => {
      if (line.path.at(-1) === field) margin = line.text.indexOf(field);
      return { ...line, text: line.text.slice(margin) };
    });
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
    ({ spec }) => matchesLabelSelector(spec?.podSelector ?? {}, labels),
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

export function changeModel(
  now: Snapshot,
  { key, event, actor, field }: SubjectOf<'change'>,
): ChangeModel {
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
    .filter((each) => each.before !== each.after && field === undefined);
  const all = diffFields(before, after, kind === 'Secret');
  const lines = field === undefined ? all : linesOfField(all, field);
  const isContent = ({ path }: DiffLine) => path[0] !== 'metadata' && path[0] !== 'status';
  return {
    name: 'change',
    actor,
    verb,
    kind,
    objectName: spokenName(kind, key.slice(key.lastIndexOf('/') + 1)),
    lines: truncate(lines, maxLines - relations.length, isContent),
    relations,
  };
}
