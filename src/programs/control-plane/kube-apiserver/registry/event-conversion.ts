// Events are served in two forms (core and events.k8s.io) and stored in one.
import type { StoredObject } from '../storage/watch-cache.ts';
import type { Fields } from '../admission/plugin.ts';

/** Renames the listed top-level fields and keeps the others. */
function rename(
  object: StoredObject,
  apiVersion: string,
  pairs: readonly (readonly [string, string])[],
): StoredObject {
  const out: Record<string, unknown> = {};
  const names = new Map(pairs.map(([from, to]) => [from, to]));
  for (const [field, value] of Object.entries(object)) out[names.get(field) ?? field] = value;
  out['apiVersion'] = apiVersion;
  return out as StoredObject;
}

const eventFields: readonly (readonly [string, string])[] = [
  ['regarding', 'involvedObject'],
  ['note', 'message'],
  ['reportingController', 'reportingComponent'],
  ['deprecatedSource', 'source'],
  ['deprecatedFirstTimestamp', 'firstTimestamp'],
  ['deprecatedLastTimestamp', 'lastTimestamp'],
  ['deprecatedCount', 'count'],
];

/**
 * Fields that core events always have. events.k8s.io omits them when empty, except for the source.
 */
const withRequiredFields = ({
  deprecatedSource = {},
  reportingController = '',
  reportingInstance = '',
}: StoredObject): Fields => ({
  deprecatedSource,
  reportingController,
  reportingInstance,
});
const isLeftOut = ([field, value]: readonly [string, unknown]): boolean =>
  value === '' && (field === 'reportingComponent' || field === 'reportingInstance');

/** events.k8s.io always includes the series count; core events omit a zero. */
function countedSeries({ series }: StoredObject, countMode: 'always' | 'if any'): Fields {
  if (series === undefined || series === null) return {};

  const { count = 0, ...rest } = series as Fields;
  return { series: countMode === 'always' || count !== 0 ? { count, ...rest } : rest };
}

export const eventToStorage = (event: StoredObject): StoredObject =>
  rename(
    { ...event, ...withRequiredFields(event), ...countedSeries(event, 'if any') },
    'v1',
    eventFields,
  );

export function eventFromStorage(event: StoredObject): StoredObject {
  const compacted = Object.fromEntries(
    Object.entries(event).filter((each) => !isLeftOut(each)),
  ) as unknown as StoredObject;

  return rename(
    { ...compacted, ...countedSeries(event, 'always') },
    'events.k8s.io/v1',
    eventFields.map(([a, b]) => [b, a]),
  );
}
