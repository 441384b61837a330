// Evaluates one check against the current cluster, using only the scene's records.
import type { ObjectRecord, PodRecord, SceneRecord, TrafficRecord } from '../../record/records.ts';
import type { CheckBody, Comparison } from './goal.ts';

/** A goal's measured value, as data that the page renders as text. */
export type CurrentValue =
  /** `starting`: pods that will count once they're ready. */
  | {
      readonly kind: 'count';
      readonly value: number;
      readonly comparison: Comparison;
      readonly starting: number;
      /** The pods that count, if the goal counts pods. */
      readonly names?: readonly string[];
    }
  /** `isEarly`: the traffic has not run for long enough to count. */
  | { readonly kind: 'percent'; readonly value: number; readonly isEarly: boolean }
  | { readonly kind: 'ready'; readonly value: 'True' | 'False' | 'Unknown' }
  | { readonly kind: 'state'; readonly value: string }
  /** The tail of a script's output. `isLate`: the script timed out. */
  | {
      readonly kind: 'output';
      readonly value: string;
      readonly isLate: boolean;
    }
  | {
      readonly kind: 'lost';
      readonly value: number;
      readonly of: number;
      readonly wasStopped: boolean;
    }
  /** An object that had to stay unchanged. `field` is '' if the object is gone. */
  | { readonly kind: 'changed'; readonly value: string; readonly field: string };

/** Whether a goal is currently met, and the measured value. */
export interface Measured {
  readonly met: boolean;
  /** Undefined if there is no value yet. */
  readonly now: CurrentValue | undefined;
}

/** Access to the scene's current records. */
export interface Records {
  records(): Iterable<SceneRecord>;
}

/** Measures a goal that depends only on the cluster's current state. */
export function measure(body: CheckBody, view: Records): Measured {
  switch (body.word) {
    case 'ready': {
      const owned = pods(view, body.namespace, {}).filter((pod) => isOwnedBy(view, pod, body));

      return counted(
        owned.filter((pod) => pod.mark === 'ready').length,
        body.count,
        owned.filter(isStarting).length,
      );
    }
    case 'pods':
      return countPods(body, view);
    case 'placed': {
      const ready = pods(view, body.namespace, body.selector).filter((pod) => pod.mark === 'ready');
      return counted(new Set(ready.map((pod) => pod.node)).size, body.nodes);
    }
    case 'node': {
      for (const record of view.records())
        if (record.table === 'node' && record.name === body.name)
          return { met: record.ready === body.ready, now: { kind: 'ready', value: record.ready } };
      return unmet;
    }
    case 'object': {
      const named = objects(view).filter(
        ({ kind, name, namespace }) =>
          kind === body.kind &&
          name === body.name &&
          (body.namespace === '' || namespace === body.namespace),
      );
      const found = named.some(
        ({ summary, wantedPods = 0 }) =>
          (body.summary === '' || ` ${summary} `.includes(` ${body.summary} `)) &&
          (body.replicas === undefined || compare(wantedPods, body.replicas)),
      );

      return {
        met: found === body.exists,
        now: named[0] && { kind: 'state', value: body.summary === '' ? '' : named[0].summary },
      };
    }
    case 'objects':
      return counted(
        objects(view).filter((each) => each.kind === body.kind && each.namespace === body.namespace)
          .length,
        body.count,
      );
    case 'http':
      return measureTraffic(body, view);
    case 'machines': {
      const found = [...view.records()].filter(
        (each) => each.table === 'machine' && each.role === body.role && each.on === body.on,
      );

      return counted(found.length, body.count);
    }
    case 'process':
      return measureProcess(body, view);
    case 'standby': {
      let waiting = 0;
      for (const record of view.records())
        if (
          record.table === 'process' &&
          record.name === body.process &&
          record.state === 'running' &&
          record.standby
        )
          waiting++;
      return counted(waiting, body.count);
    }
    case 'restarted': {
      const running = [...view.records()]
        .filter((each) => each.table === 'process')
        .filter(({ state }) => state === 'running');

      return counted(
        running.filter(
          ({ name, incarnation }) => name.split('/')[0] === body.process && incarnation > 1,
        ).length,
        body.count,
      );
    }
    case 'etcd':
      return measureEtcd(body, view);
    default:
      return unmet;
  }
}

const maxNames = 12;
const unmet: Measured = { met: false, now: undefined };

function countPods(body: CheckBody & { readonly word: 'pods' }, view: Records): Measured {
  const there = pods(view, body.namespace, body.selector).filter(
    (pod) =>
      body.names?.includes(pod.name) !== false &&
      (body.node === '' || pod.node === nodeNameOf(body.node)) &&
      (body.notNode === '' || pod.node !== nodeNameOf(body.notNode)),
  );
  const alike = there.filter(
    (pod) =>
      compare(pod.restarts, body.restarts) &&
      (body.image === '' || pod.containers.some((container) => container.image === body.image)),
  );
  const matching = alike.filter(
    (pod) =>
      (body.mark === '' || pod.mark === body.mark) &&
      (body.status === '' || pod.status === body.status),
  );
  const starting = body.mark === 'ready' ? alike.filter(isStarting).length : 0;
  const isLeaving = body.mark === '' && matching.some(({ mark }) => mark === 'terminating');
  const names = matching.slice(0, maxNames).map(({ name }) => name);
  return {
    met: isReached(matching.length, body.count, starting > 0 || isLeaving),
    now: { kind: 'count', value: matching.length, comparison: body.count, starting, names },
  };
}

/** A pod that is waiting to be scheduled has no node. */
function nodeNameOf(name: string): string {
  return name === 'none' ? '' : name;
}

function measureProcess(body: CheckBody & { readonly word: 'process' }, view: Records): Measured {
  let state = 'exited';
  for (const record of view.records()) {
    if (
      record.table !== 'process' ||
      record.machine !== body.machine ||
      record.name.split('/')[0] !== body.process
    )
      continue;
    if (record.state === 'running' || record.state === 'frozen') state = record.state;
  }

  return { met: state === body.state, now: { kind: 'state', value: state } };
}

function measureEtcd(body: CheckBody & { readonly word: 'etcd' }, view: Records): Measured {
  let healthy = 0;
  let hasLeader = false;
  const followed = new Map<string, number>();
  for (const record of view.records()) {
    if (record.table !== 'process' || record.raft === null || record.state !== 'running') continue;
    healthy++;

    const leader = `${record.raft.leader} ${record.raft.term}`;
    followed.set(leader, (followed.get(leader) ?? 0) + 1);
    if (record.raft.role === 'leader') hasLeader = true;
  }

  const count = counted(body.agreed ? Math.max(0, ...followed.values()) : healthy, body.healthy);
  return {
    met: count.met && hasLeader === body.leader && (!body.agreed || followed.size === 1),
    now: count.now,
  };
}

function measureTraffic(body: CheckBody & { readonly word: 'http' }, view: Records): Measured {
  const found = [...view.records()].find(
    (record): record is TrafficRecord =>
      record.table === 'traffic' && record.target === body.target && record.ratePerSecond > 0,
  );
  const seconds = found?.seconds.slice(-body.seconds) ?? [];
  let ok = 0;
  let all = 0;
  for (const second of seconds) {
    const { code = 0, count = 0 } = second.status ?? {};
    ok += code >= 400 ? second.ok - count : second.ok;
    all += second.ok + second.failed;
  }

  if (all === 0) return unmet;

  const percent = (ok * 100) / all;
  return {
    met: seconds.length >= body.seconds && compare(percent, body.success),
    now: { kind: 'percent', value: Math.floor(percent), isEarly: seconds.length < body.seconds },
  };
}

function isStarting(pod: PodRecord): boolean {
  return pod.mark === 'creating' || pod.mark === 'running';
}

/** The pods in a namespace that have all of these labels. */
export function pods(
  view: Records,
  namespace: string,
  selector: Readonly<Record<string, string>>,
): readonly PodRecord[] {
  const found: PodRecord[] = [];
  for (const record of view.records())
    if (
      record.table === 'pod' &&
      record.namespace === namespace &&
      Object.entries(selector).every(([key, value]) => record.labels[key] === value)
    )
      found.push(record);
  return found;
}

function objects(view: Records): readonly ObjectRecord[] {
  return [...view.records()].filter((record): record is ObjectRecord => record.table === 'object');
}

/** A Deployment owns its pods through a ReplicaSet. */
function isOwnedBy(view: Records, { owner }: PodRecord, wanted: { kind: string; name: string }) {
  const workload =
    owner?.kind === 'ReplicaSet'
      ? objects(view).find(({ uid }) => uid === owner.uid)?.owner
      : owner;

  return workload?.kind === wanted.kind && workload.name === wanted.name;
}

/** Whether `value` satisfies the comparison. */
export function compare(value: number, { op, value: wanted }: Comparison): boolean {
  switch (op) {
    case '=':
      return value === wanted;
    case '!=':
      return value !== wanted;
    case '>=':
      return value >= wanted;
    case '<=':
      return value <= wanted;
    case '>':
      return value > wanted;
    case '<':
      return value < wanted;
  }
}

/**
 * Whether the goal asks for an exact count, which may be met only briefly. For example, scaling to
 * five passes through three.
 */
const isExact = ({ op, value }: Comparison): boolean => op === '=' && value > 0;

/**
 * An exact count is not reached while pods that would change it are still starting or terminating.
 */
function isReached(value: number, comparison: Comparison, isChanging: boolean): boolean {
  return compare(value, comparison) && !(isChanging && isExact(comparison));
}

/** `starting` is the number of pods that will count once they are ready. */
export function counted(value: number, comparison: Comparison, starting = 0): Measured {
  const met = isReached(value, comparison, starting > 0);
  return { met, now: { kind: 'count', value, comparison, starting } };
}
