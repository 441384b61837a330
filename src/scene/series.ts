// Counts over time, derived from the scene's history. Used to answer "when was this true?" and "how
// do two runs differ?".
import type { Changes } from './diff.ts';
import type { PodRecord, SceneRecord } from './records.ts';

const measures = [
  'readyPods',
  'pods',
  'restarts',
  'readyNodes',
  'machinesOn',
  'podsOnNode',
  'etcdLeaders',
  'etcdTerm',
  'leases',
] as const;
/** The quantity that a series counts. */
export type Measure = (typeof measures)[number];

/** A step function. It is 0 before its first point. */
export interface Series {
  readonly id: string;
  readonly measure: Measure;
  /** A workload (`web`, `kube-system/coredns`), a machine, or '' for the whole cluster. */
  readonly subject: string;
  readonly points: readonly (readonly [atMs: number, value: number])[];
}

function workloadOf({ namespace, name, owner, labels }: PodRecord): string {
  const workload =
    owner === null || owner.kind === 'Node'
      ? name
      : owner.name.replace(`-${labels['pod-template-hash']}`, '');

  return namespace === 'default' ? workload : `${namespace}/${workload}`;
}

/** The amounts that one record adds to each series. */
function countsOf(
  record: SceneRecord | undefined,
): readonly (readonly [Measure, string, number])[] {
  switch (record?.table) {
    case 'pod':
      return [
        ['readyPods', workloadOf(record), Number(record.mark === 'ready')],
        ['pods', workloadOf(record), 1],
        ['restarts', workloadOf(record), record.restarts],
        ...(record.node === '' ? [] : [['podsOnNode', record.node, 1] as const]),
      ];
    case 'node':
      return [['readyNodes', '', Number(record.ready === 'True')]];
    case 'machine':
      return ['master', 'worker', 'etcd'].includes(record.role)
        ? [['machinesOn', '', Number(record.on)]]
        : [];
    case 'process':
      if (record.raft === null) return record.lease === '' ? [] : [['leases', record.machine, 1]];
      return [
        ['etcdLeaders', '', Number(record.state === 'running' && record.raft.role === 'leader')],
        ['etcdTerm', record.machine, record.raft.term],
      ];
    default:
      return [];
  }
}

/** All series in a history, with those for the default namespace and the cluster first. */
export function computeSeries(
  history: Iterable<{ readonly atMs: number; readonly changes: Changes }>,
): readonly Series[] {
  const all = new Map<string, Omit<Series, 'points'> & { readonly points: [number, number][] }>();
  const add = (record: SceneRecord | undefined, atMs: number, sign: number): void => {
    for (const [measure, subject, amount] of countsOf(record)) {
      const id = `${measure} ${subject}`;
      const series = all.get(id) ?? { id, measure, subject, points: [] };
      all.set(id, series);

      const { points } = series;
      const value = (points.at(-1)?.[1] ?? 0) + sign * amount;
      if (points.at(-1)?.[0] === atMs) points.pop();
      if (points.at(-1)?.[1] !== value) points.push([atMs, value]);
    }
  };

  for (const { atMs, changes } of history)
    for (const { before, after } of changes.values()) {
      add(before, atMs, -1);
      add(after, atMs, 1);
    }

  const rank = ({ measure, subject }: Series) =>
    measures.indexOf(measure) + (subject.includes('/') ? measures.length : 0);

  return [...all.values()].sort((a, b) => rank(a) - rank(b));
}

/** The value of a series at a virtual time. */
export const valueAt = ({ points }: Series, atMs: number): number =>
  points.findLast(([ms]) => ms <= atMs)?.[1] ?? 0;

/**
 * The periods during which the value satisfied `holds`, starting at the series' first point. `toMs`
 * is undefined for an ongoing period.
 */
export function findPeriods(
  { points }: Series,
  holds: (value: number) => boolean,
): readonly { fromMs: number; toMs?: number }[] {
  const periods: { fromMs: number; toMs?: number }[] = [];
  for (const [atMs, value] of points) {
    const last = periods.at(-1);
    const isOpen = last !== undefined && last.toMs === undefined;
    if (isOpen && !holds(value)) last.toMs = atMs;
    else if (!isOpen && holds(value)) periods.push({ fromMs: atMs });
  }

  return periods;
}

/** The same series in two runs: the actual run and a modified one. */
export interface Difference {
  /** When the two first differ. */
  readonly atMs: number;
  readonly actual: Series;
  readonly changed: Series;
}

/** The series that differ between two runs, earliest difference first. */
export function diffSeries(
  actualRun: readonly Series[],
  changedRun: readonly Series[],
): readonly Difference[] {
  const each = new Map([...actualRun, ...changedRun].map((series) => [series.id, series]));
  const differences = [...each.values()].flatMap((series) => {
    const within = (run: readonly Series[]) =>
      run.find(({ id }) => id === series.id) ?? { ...series, points: [] };
    const [actual, changed] = [within(actualRun), within(changedRun)];
    const times = [...actual.points, ...changed.points].map(([ms]) => ms).sort((a, b) => a - b);
    const atMs = times.find((ms) => valueAt(actual, ms) !== valueAt(changed, ms));
    return atMs === undefined ? [] : [{ atMs, actual, changed }];
  });

  return differences.sort((a, b) => a.atMs - b.atMs);
}
