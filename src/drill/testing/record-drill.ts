// Records the first run in which a pair's flawed application fails its drill.
import type { TraceEvent } from '#kernel/world.ts';
import type { TracedEvent } from '#scene/describe-event.ts';
import { openCluster } from '#session/open-cluster.ts';
import type { OpenWorld } from '#session/open-world.ts';
import { usualAssumptions } from '../assumptions.ts';
import { drills } from '../drills.ts';
import { computeVerdict } from '../outcome.ts';
import { setUp } from '../set-up.ts';
import type { DrillCluster } from '../drill-cluster.ts';
import { observe } from '../trial.ts';
import { subjectOf } from './drill-here.ts';
import type { Pair } from './pairs.ts';
import type { RecordedDrill, RecordedEvent } from './recorded-drill.ts';

const neededKeys = /^\/registry\/(persistentvolumes\/|(?!events).*\/default\/)/;
const neededTypes =
  /^(net\.(failed|listening)|traffic\.failed|process\.exited|containerd\.(container-started|exited)|kubelet\.(sandbox-created|container-killing))$/;

/** The part of an event that blame depends on. Undefined if there is none. */
function reduce(data: TracedEvent): TracedEvent | undefined {
  if (data.type === 'workload.called') return data.reason === undefined ? undefined : data;
  if (data.type !== 'etcd.revision') return neededTypes.test(data.type) ? data : undefined;

  const changes = data.changes.filter(({ key }) => neededKeys.test(key));
  return changes.length === 0 ? undefined : { ...data, changes };
}

export function recordDrill({ name, careless, drill, preset }: Pair): RecordedDrill {
  const subject = subjectOf(careless, preset);
  const setup = { subject, assumptions: usualAssumptions, seed: subject.settings.seed };
  for (let index = 0; ; index++) {
    const events: RecordedEvent[] = [];
    let cluster: DrillCluster | undefined;
    const open: OpenWorld = (run) => {
      const opened = openCluster(run);
      // A failure is traced back through its causes, so each kept event points to its nearest kept
      // cause.
      const nearestKept = new Map<TraceEvent['id'], TraceEvent['id']>();
      const record = (event: TraceEvent): void => {
        const data = reduce(event.data as TracedEvent);
        const cause = nearestKept.get(event.cause) ?? event.cause;
        nearestKept.set(event.id, data === undefined ? cause : event.id);
        if (data === undefined) return;

        const off = opened.world.machines.filter(({ on }) => !on).map((machine) => machine.name);
        events.push({ ...event, data, cause, off, failedNodes: cluster?.failedNodes ?? [] });
      };

      // Wrap the drill's listener, because a world has only one.
      const listen = opened.world.onTrace.bind(opened.world);
      opened.world.onTrace = (listener) =>
        listen((event) => {
          record(event);
          listener?.(event);
        });

      return opened;
    };

    const ready = (cluster = setUp(open, setup).cluster);
    const target = drills[drill].targets(ready)[index];
    if (target === undefined) throw new Error(`"${name}" does not fail its drill`);

    const before = events.splice(0);
    const startMs = ready.nowMs;
    const outcome = observe(ready, () => drills[drill].perform(ready, target.id, usualAssumptions));
    if (computeVerdict(outcome, 0) !== 'fails') continue;

    const { epochMs, drilled, calls, nowMs: endMs, recorded } = ready;
    const { machines } = recorded.opened;
    return {
      epochMs,
      machines,
      drilled,
      calls: [...calls],
      before,
      during: events,
      startMs,
      endMs,
    };
  }
}
