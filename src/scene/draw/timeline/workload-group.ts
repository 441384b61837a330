// A workload's group: a bar for each pod by revision, or with many pods, how many are ready.
import { defineTexts, verbatim, type Sentence } from '#text/text.ts';
import { shortMachine, shortImage } from '../../record/names.ts';
import { overlaps, type Interval } from '../../record/request-counts.ts';
import { valueAt, type Series } from '../../record/series.ts';
import { parseRef } from '../../model/catalog.ts';
import { changedSettings } from '../../model/changed-setting.ts';
import type {
  Group,
  Lane,
  LevelLane,
  State,
  StateLane,
} from '../../judge/availability/timeline.ts';
import type {
  PodState,
  PodTrack,
  Revision,
  WorkloadTrack,
} from '../../judge/availability/recorder.ts';
import { changesIn, spansOf, timesOf, state } from '../../judge/availability/spans.ts';

const texts = defineTexts('timeline.pods', {
  title: 'Pods of {{name}}',
  revision: 'Revision {{number}}',
  sameImage: 'same image',
  on: 'on {{node}}',
  readyOn: 'Ready on {{node}}',
  starting: 'starting',
  notReady: 'not ready',
  restart: 'restart {{restarts}}',
  restartNotReady: 'restart {{restarts}}, not ready',
  restartReady: 'Ready after restart {{restarts}}',
  killed: 'restarted: {{probe}} probe failed',
  refusing: 'Ready, but refusing requests',
  refusingShort: 'refusing',
  overloaded: 'overloaded',
  protected: 'Ready: a PDB blocks its eviction',
  protectedShort: 'eviction refused',
  down: 'down',
  backOff: 'back-off',
  stopped: 'stopped',
  stillListed: 'stopped, but still listed as Ready',
  stillReady: 'stopped, still Ready',
  notEvicted: 'stopped, not evicted',
  ready: '{{ready}} Ready',
  someReady: '{{ready}} of {{desired}} Ready',
  readyPods: 'Ready pods',
  desired: '{{desired}} desired',
  target: 'target {{target}}%, peak {{peak}}%',
  use: '{{percent}}% (target {{target}}%)',
});

/** Up to this many pods each get a row. More share rows, one after the other. */
const maxNamedPods = 8;
const usualMaxRows = 16;
const maxPods = 150;
const maxRevisionLanes = 4;
/** The API server, the scheduler and the controllers give each pod its own. */
const fieldsOfOnePod = ['nodeName', 'volumes', 'volumeMounts', 'hostname', 'ephemeralContainers'];

function describeState(stored: PodState, node: string | undefined): State {
  const { verdict, mark, status, restarts } = stored;
  const printed = verbatim(status);
  const restart = texts.restart({ restarts });
  switch (verdict) {
    case 'pending':
      return state('starting', printed);
    case 'creating':
      return mark === 'ready' ? describeStopped(stored) : state('starting', texts.starting());
    case 'running':
      if (restarts > 0) return state('warn', texts.restartNotReady({ restarts }), restart);
      return state('starting', texts.notReady());
    case 'ready':
      if (restarts > 0) return state('pod', texts.restartReady({ restarts }), restart);
      if (node === undefined) return state('pod', verbatim('Ready'));
      return state('pod', texts.readyOn({ node }), texts.on({ node }), verbatim(node));
    case 'exited':
      return state('plain', texts.stopped());
    case 'down':
      return describeStopped(stored);
    case 'failing':
      return state('trouble', printed, ...(status.endsWith('BackOff') ? [texts.backOff()] : []));
    case 'terminating':
      return state('plain', verbatim('Terminating'));
    case 'done':
      return state('plain', printed);
  }
}

/** The pod's process is gone or frozen, whatever its status says. */
function describeStopped({ mark }: PodState): State {
  if (mark === 'ready')
    return state('off', texts.stillListed(), texts.stillReady(), texts.stopped(), texts.down());

  if (mark === 'terminating') return state('off', verbatim('Terminating'));
  return state('off', texts.notEvicted(), texts.stopped(), texts.down());
}

/** What the pod's status doesn't show. */
function describeUnreported(pod: PodTrack, stored: PodState, atMs: number): State | undefined {
  const { preStop = [], symptoms = [], fatalProbes = [] } = pod;
  const { mark, restarts } = stored;
  if (valueAt(preStop, atMs)) return state('warn', verbatim('preStop'));

  const symptom = mark === 'ready' ? valueAt(symptoms, atMs) : undefined;
  if (symptom === 'overloaded') return state('trouble', texts.overloaded());
  if (symptom === 'protected') return state('good', texts.protected(), texts.protectedShort());

  const probe = fatalProbes.find(({ value }) => value?.restarts === restarts)?.value;
  if (probe !== undefined && (symptom !== undefined || mark === 'running'))
    return state('trouble', texts.killed(probe), texts.restart(probe));

  return symptom && state('trouble', texts.refusing(), texts.refusingShort());
}

interface Context {
  readonly range: Interval;
  readonly maxRows?: number | undefined;
}

function podSpans({ range }: Context, pod: PodTrack, namesNode: boolean) {
  const { states, preStop = [], symptoms = [], node } = pod;

  return spansOf(range, timesOf(states, preStop, symptoms), (atMs) => {
    const stored = valueAt(states, atMs);
    if (stored === undefined) return undefined;

    const unreported =
      stored.verdict === 'down' ? undefined : describeUnreported(pod, stored, atMs);
    const shown = unreported ?? describeState(stored, namesNode ? shortMachine(node) : undefined);

    return { ...shown, select: pod.id };
  });
}

function lifeOf({ states }: PodTrack): Interval {
  const last = states.at(-1);
  return { fromMs: states[0]?.atMs ?? 0, toMs: last?.value ? Infinity : (last?.atMs ?? 0) };
}

/** Puts each pod into the first row whose last pod is gone by then. */
function packRows(pods: readonly PodTrack[]): readonly (readonly PodTrack[])[] {
  const rows: PodTrack[][] = [];
  for (const pod of pods) {
    const free = rows.find((row) => lifeOf(row.at(-1) ?? pod).toMs <= lifeOf(pod).fromMs);
    if (free === undefined) rows.push([pod]);
    else free.push(pod);
  }

  return rows;
}

/** What sets a revision apart from the one before it, or the first one's image. */
function noteOf({ revisions }: WorkloadTrack, revision: Revision): Sentence {
  const all = [...revisions.values()];
  const previous = all[all.indexOf(revision) - 1] ?? revision;
  const changes = changedSettings(previous.spec, revision.spec, fieldsOfOnePod);
  const image = verbatim(shortImage(revision.spec.containers?.[0]?.image ?? '', 'tag'));
  return (
    changes.find(({ key }) => key !== image.key) ??
    changes[0] ??
    (previous === revision ? image : texts.sameImage())
  );
}

/** `zbj8w` for `hello-766486c5b6-zbj8w`. A StatefulSet's `web-0` stays as it is. */
const suffixOf = (pod: string): string => /-([a-z0-9]{5})$/.exec(pod)?.[1] ?? pod;

function podLanes(context: Context, track: WorkloadTrack, pods: readonly PodTrack[]) {
  const revisions = [...new Set(pods.map(({ revision }) => revision))];
  const isPacked = pods.length > maxNamedPods;
  const namesPods = revisions.length === 1 && !isPacked;

  return revisions.flatMap((revision) => {
    const own = pods.filter((pod) => pod.revision === revision);
    const rows = isPacked ? packRows(own) : own.map((pod) => [pod]);
    const name = texts.revision({ number: revision.number });
    const note = noteOf(track, revision);

    return rows.map((row, at): StateLane => {
      const pod = row[0] as PodTrack;
      const podName = verbatim(suffixOf(pod.name));
      const node = pod.node ? texts.on({ node: shortMachine(pod.node) }) : undefined;
      const head = {
        name: at === 0 && revisions.length > 1 ? name : undefined,
        note: at === 0 ? note : undefined,
        isFirst: at === 0,
      };

      return {
        kind: 'states',
        id: `pod/${pod.name}/${pod.id}`,
        ...(namesPods ? { name: podName, note: node } : head),
        title: row.length === 1 ? podName : name,
        revision: revision.number,
        spans: row.flatMap((each) => podSpans(context, each, !namesPods)),
        strays: row
          .flatMap(({ strayMs }) => strayMs ?? [])
          .filter((atMs) => atMs >= context.range.fromMs && atMs < context.range.toMs),
      };
    });
  });
}

function countAt({ desired: wanted }: WorkloadTrack, series: Series<number>, atMs: number) {
  const [ready = 0, desired] = [valueAt(series, atMs), valueAt(wanted, atMs)];
  if (desired === undefined && ready === 0) return undefined;

  const isShort = desired !== undefined && ready < desired;
  const label = isShort ? texts.someReady({ ready, desired }) : texts.ready({ ready });
  return { value: ready, goal: desired ?? ready, label };
}

/** A rollout of many pods changes its counts thousands of times, which no screen can show. */
function thin(times: readonly number[], { fromMs, toMs }: Interval): readonly number[] {
  const inside = times.filter((atMs) => atMs > fromMs && atMs < toMs).sort((a, b) => a - b);
  if (inside.length <= 60) return inside;

  return inside.filter(
    (atMs, at) => Math.floor(atMs / 1000) !== Math.floor((inside[at + 1] ?? 0) / 1000),
  );
}

function countLanes(context: Context, track: WorkloadTrack): readonly LevelLane[] {
  const { range, maxRows = usualMaxRows } = context;
  const stepsOf = (series: Series<number>) =>
    spansOf(range, thin(timesOf(series, track.desired), range), (atMs) =>
      countAt(track, series, atMs),
    );

  const steps = stepsOf(track.ready);
  const note = texts.desired({ desired: steps.at(-1)?.goal ?? 0 });
  const revisions = [...track.revisions.values()]
    .map((revision): LevelLane => ({
      kind: 'level',
      id: `revision/${track.ref}/${revision.number}`,
      name: texts.revision({ number: revision.number }),
      note: noteOf(track, revision),
      revision: revision.number,
      steps: stepsOf(revision.ready),
    }))
    .filter((lane) => lane.steps.some(({ value }) => value > 0));

  // A chart is as tall as two pods' rows.
  const latest = revisions.slice(-Math.min(maxRevisionLanes, Math.floor(maxRows / 2)));
  return [
    { kind: 'level', id: `ready/${track.ref}`, name: texts.readyPods(), note, steps },
    ...(revisions.length > 1 ? latest : []),
  ];
}

function metricLanes({ range }: Context, { ref, metric }: WorkloadTrack): readonly LevelLane[] {
  const steps = spansOf(range, timesOf(metric), (atMs) => {
    const reading = valueAt(metric, atMs);
    return reading && { value: reading.percent, goal: reading.target, label: texts.use(reading) };
  });
  const last = valueAt(metric, steps.at(-1)?.fromMs ?? -1);
  if (last === undefined) return [];

  const peak = Math.max(...steps.map(({ value }) => value));
  const name = verbatim(last.resource === 'cpu' ? 'CPU' : last.resource);
  return [
    {
      kind: 'level',
      id: `metric/${ref}`,
      name,
      note: texts.target({ target: last.target, peak }),
      steps,
    },
  ];
}

/** Ready against desired, as one line. */
export function readyLane(range: Interval, track: WorkloadTrack): StateLane {
  const firstReadyMs = track.ready.find(({ value }) => value)?.atMs ?? Infinity;
  const spans = spansOf(range, thin(timesOf(track.ready, track.desired), range), (atMs) => {
    const count = countAt(track, track.ready, atMs);
    if (count === undefined) return undefined;

    const { value, goal, label } = count;
    if (value >= goal) return state(value === 0 ? 'plain' : 'pod', label, verbatim(`${value}`));

    const tone = value === 0 ? 'trouble' : 'warn';
    return state(atMs < firstReadyMs ? 'starting' : tone, label, verbatim(`${value}/${goal}`));
  });

  return { kind: 'states', id: `workload/${track.ref}`, spans };
}

/** Undefined if the workload didn't exist during the range. */
export function workloadGroup(context: Context, track: WorkloadTrack): Group | undefined {
  const { range, maxRows = usualMaxRows } = context;
  const { namespace, name } = parseRef(track.ref);
  const summary = readyLane(range, track);
  const pods = [...track.pods].filter((pod) => overlaps(lifeOf(pod), range));
  if (pods.length === 0 && summary.spans.length === 0) return undefined;

  const areKnown = pods.length <= maxPods && track.forgottenMs <= range.fromMs;
  const fits = areKnown && pods.length > 0 && packRows(pods).length <= maxRows;
  const bars = fits ? podLanes(context, track, pods) : [];
  const lanes: readonly Lane[] = [
    ...metricLanes(context, track),
    ...(fits && bars.length <= maxRows ? bars : countLanes(context, track)),
  ];

  return {
    id: track.ref,
    title: texts.title({ name }),
    workload: { namespace, name },
    isNotable: changesIn([summary, ...lanes], range).length > 0,
    summary,
    lanes,
  };
}
