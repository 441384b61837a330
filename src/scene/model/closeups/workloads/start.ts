// The close-up of a pod's startup: what the kubelet has set up so far, and where it is stuck.
import type { Container, Pod } from '#api/generated/core-v1.ts';
import type { TraceEvent } from '#kernel/world.ts';
import { isSameImage, parseImageName } from '#wire/images/image-name.ts';
import { describeProbe } from '../../apps/pod-interior.ts';
import { podTile, type PodTile } from '../pod-tile.ts';
import { ofType, type Snapshot } from '../../snapshot.ts';

export interface StartSubject {
  readonly name: 'start';
  readonly pod: string;
}

type StageState = 'done' | 'now' | 'failed' | 'ahead';

export interface StartStage {
  readonly stage: 'volumes' | 'sandbox' | 'address' | 'image' | 'init' | 'container' | 'ready';
  readonly state: StageState;
  /** The volumes' names, the address, the image, the container's name, or the readiness probe. */
  readonly what: string;
  /** The kubelet's message, if the stage failed. */
  readonly failure: string | undefined;
  /**
   * Set if the image was downloaded. Undefined if the node already had it, or doesn't have it yet.
   */
  readonly download: { readonly bytes: number; readonly tookMs: number } | undefined;
}

export interface StartContainer {
  readonly name: string;
  readonly isRunning: boolean;
  readonly image: string;
  readonly registry: string;
  readonly imageStage: StartStage;
  readonly runStage: StartStage;
}

export interface StartModel {
  readonly name: 'start';
  readonly pod: PodTile;
  readonly hasSandbox: boolean;
  readonly isHostNetwork?: boolean | undefined;
  /** '' while it has none. */
  readonly address: string;
  readonly isReady: boolean;
  readonly containers: readonly StartContainer[];
  /** In the order that the kubelet runs them. */
  readonly stages: readonly StartStage[];
  /** The kubelet's backoff before it retries a failed stage, unless a container has started since. */
  readonly backOffMs: number | undefined;
}

/** A stage that is neither done nor failed is `ahead`, until `startModel` finds the current one. */
function stageOf(
  stage: StartStage['stage'],
  what: string,
  isDone: boolean,
  failure?: string,
): StartStage {
  const unfinished = failure === undefined ? 'ahead' : 'failed';
  return {
    stage,
    what,
    state: isDone ? 'done' : unfinished,
    failure: isDone ? undefined : failure,
    download: undefined,
  };
}

function containerOf(
  snapshot: Snapshot,
  pod: Pod,
  podEvents: readonly TraceEvent[],
  container: Container,
): StartContainer {
  const { name, image = '' } = container;
  const isInit =
    pod.spec?.initContainers?.includes(container) === true && container.restartPolicy !== 'Always';
  const events = podEvents.filter(({ data }) => 'container' in data && data.container === name);
  // After a reboot, the pod starts over in a new sandbox.
  const sandbox = ofType(podEvents, 'kubelet.sandbox-created').at(-1);
  const pulling = ofType(events, 'kubelet.pulling').find(({ id }) => id > (sandbox?.id ?? 0));
  const pulled = ofType(snapshot.events(`pulls/${pod.spec?.nodeName}`), 'containerd.pulled').find(
    ({ id, data }) => id > (pulling?.id ?? Infinity) && isSameImage(data.image, image),
  )?.data;
  const run = ofType(
    events,
    'kubelet.container-started',
    'kubelet.container-died',
    'kubelet.container-failed',
  ).at(-1)?.data;
  const pullFailure = ofType(events, 'kubelet.pull-failed').at(-1)?.data.message;
  const hasImage = pulled !== undefined || (run !== undefined && pullFailure === undefined);

  const hasSucceeded = run?.type === 'kubelet.container-died' && run.exitCode === 0;
  let failure: string | undefined;
  if (run?.type === 'kubelet.container-died') failure = `${run.reason}, exit code ${run.exitCode}`;
  if (run?.type === 'kubelet.container-failed' && hasImage) failure = run.message;

  const isRunning = run?.type === 'kubelet.container-started';
  const parsed = parseImageName(image);
  return {
    name,
    isRunning,
    image,
    registry: 'registry' in parsed ? parsed.registry : '',
    imageStage: {
      ...stageOf('image', image, hasImage, pullFailure),
      download:
        pulled?.isCached === false ? { bytes: pulled.sizeBytes, tookMs: pulled.tookMs } : undefined,
    },
    runStage: stageOf(
      isInit ? 'init' : 'container',
      name,
      hasSucceeded || (isRunning && !isInit),
      failure,
    ),
  };
}

/** A list of at most one, because a pod that has only its service account token gets no such stage. */
function volumeStages({ spec }: Pod, events: readonly TraceEvent[], hasSandbox: boolean) {
  const volumes = (spec.volumes ?? [])
    .map(({ name }) => name)
    .filter((name) => !name.startsWith('kube-api-access-'));
  const failure = ofType(events, 'kubelet.mount-failed').at(-1)?.data.message;
  if (volumes.length === 0 && failure === undefined) return [];

  const isMounted = hasSandbox || ofType(events, 'kubelet.volumes-mounted').length > 0;
  return [stageOf('volumes', volumes.join(', '), isMounted, failure)];
}

function readyStage({ spec }: Pod, events: readonly TraceEvent[], isReady: boolean): StartStage {
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  const probe = containers.find((each) => each.readinessProbe !== undefined)?.readinessProbe;
  const last = ofType(events, 'kubelet.probe').findLast(({ data }) => data.probe === 'readiness');
  const failure = last?.data.success === false ? last.data.output : undefined;

  return stageOf('ready', probe ? describeProbe(probe) : '', isReady, failure);
}

/** Marks the stage that is under way. A story's step is about the one that has just finished. */
function withCurrent(stages: readonly StartStage[], { event }: Snapshot): readonly StartStage[] {
  const next = stages.findIndex(({ state }) => state !== 'done');
  const current = stages[next];
  const isStep = event !== undefined && event.data.type !== 'kubelet.pod-seen';
  if (current?.state !== 'ahead' || (isStep && next > 0)) return stages;

  return stages.with(next, { ...current, state: 'now' });
}

export function startModel(snapshot: Snapshot, subject: StartSubject): StartModel | undefined {
  const pod = snapshot.pod(subject.pod)?.pod;
  if (pod?.spec?.nodeName === undefined) return undefined;

  const events = snapshot.eventsOfPod(pod);
  const sandbox = ofType(events, 'kubelet.sandbox-created').at(-1)?.data;
  const sandboxFailure = ofType(events, 'kubelet.sandbox-failed').at(-1)?.data.message;
  const assigned = ofType(events, 'calico.address').find(({ data }) => data.change === 'assigned');
  const shared = sandbox && pod.spec.hostNetwork ? pod.status?.hostIP : undefined;
  const address = sandbox?.ip || (shared ?? assigned?.data.address ?? '');
  const hasSandbox = sandbox !== undefined || assigned !== undefined;

  const containers = [...(pod.spec.initContainers ?? []), ...pod.spec.containers].map((container) =>
    containerOf(snapshot, pod, events, container),
  );

  // Prefer the kubelet's status, which reaches the API server slightly later.
  const tile = podTile(snapshot, pod);
  const isReady = ofType(events, 'kubelet.status').at(-1)?.data.ready ?? tile.state === 'ready';

  const wait = ofType(events, 'kubelet.backoff', 'kubelet.container-started').at(-1)?.data;

  const stages = [
    ...volumeStages(pod, events, hasSandbox),
    stageOf('sandbox', '', hasSandbox, sandboxFailure),
    stageOf('address', address, hasSandbox),
    ...containers.flatMap(({ imageStage, runStage }) => [imageStage, runStage]),
    readyStage(pod, events, isReady),
  ];

  return {
    name: 'start',
    pod: tile,
    hasSandbox,
    isHostNetwork: pod.spec.hostNetwork,
    address,
    isReady,
    containers,
    backOffMs: wait?.type === 'kubelet.backoff' ? wait.delayMs : undefined,
    stages: withCurrent(stages, snapshot),
  };
}
