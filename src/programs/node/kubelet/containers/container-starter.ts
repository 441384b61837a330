// Starts a pod's containers, unless they have to wait for a crash backoff, an image or the Service
// variables. The cause becomes the container's waiting reason.
import { isSidecar } from '#api/core/pod-resources.ts';
import type { Container, EphemeralContainer, Pod } from '#api/generated/core-v1.ts';
import type { PrivilegedHost } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { ContainerStatus, ImageRecord } from '#wire/node/cri.ts';
import { endWait, reportHold, startWait } from '#wire/waits.ts';
import { createBackoff, backoffText } from './backoff.ts';
import { computeExpectedProgram } from './expected-program.ts';
import {
  makeContainerConfig,
  makeSandboxConfig,
  requireNonRoot,
  wantsNonRoot,
} from './container-config.ts';
import { ConfigError } from '#api/core/container-env.ts';
import type { KubeletEvent } from '../events.ts';
import { runHook } from './handlers.ts';
import type { ImageProblem, Images } from './images.ts';
import type { KubeletContext } from '../context.ts';
import { latestContainer, type PodRuntime } from './pod-runtime.ts';
import { RuntimeFailure } from './runtime-client.ts';
import { isStaticPod, podKey } from '../types.ts';
import { imageOf } from '../volumes/volumes.ts';
import type { PodOwner } from '../pods/pod-owner.ts';
import type { DeviceClaims } from '../devices/device-claims.ts';

interface Dependencies extends KubeletContext {
  readonly images: Images;
  readonly devices: DeviceClaims | undefined;
}

export class ContainerStarter {
  readonly #kubelet: Dependencies;
  readonly #host: PrivilegedHost;
  readonly #owner: PodOwner;
  readonly #crashes = createBackoff();

  constructor(kubelet: Dependencies, owner: PodOwner) {
    this.#kubelet = kubelet;
    this.#host = kubelet.host;
    this.#owner = owner;
  }

  /**
   * Returns the running container's id, or undefined if it has to wait. Throws RuntimeFailure if
   * the runtime refuses to create or start it. `beforeKills` is the state when this sync began.
   */
  *start(
    pod: Pod,
    container: Container,
    sandboxId: string,
    podIP: string,
    beforeKills: PodRuntime,
  ): Task<string | undefined> {
    const { uid, report } = this.#owner;
    const kubelet = this.#kubelet;
    // Wait for the Services, or the container would never get their variables. Static pods do not
    // wait. This comes first because the backoff counts every attempt that it lets through.
    if (!kubelet.areServicesKnown && !isStaticPod(pod)) {
      this.#owner.requeueAfter(100);
      return undefined;
    }

    const previous = latestContainer(kubelet.runtime.pod(uid), container.name);
    if (this.#isInBackoff(container, previous, beforeKills)) return undefined;

    const problem =
      (yield* pullVolumes(kubelet, pod, container)) ??
      (yield* kubelet.images.ensure(pod, container));

    if (problem !== undefined) {
      this.#keep(container, problem.reason, problem.message, problem.retryMs);
      return undefined;
    }

    const attempt = this.#nextAttempt(container, previous);
    const containerId = yield* this.#create(pod, container, sandboxId, podIP, attempt);
    if (containerId === undefined) return undefined;
    try {
      yield* kubelet.runtime.call(
        'RuntimeService/StartContainer',
        { containerId },
        `StartContainer ${container.name}`,
      );
    } catch (error) {
      if (error instanceof RuntimeFailure) this.#noteFailure(container, 'RunContainerError', error);
      throw error;
    }

    report.clearWait(container);
    kubelet.record(pod, 'Normal', 'Started', 'Container started', container.name);
    this.#host.trace.emit<KubeletEvent>({
      type: 'kubelet.container-started',
      pod: podKey(pod),
      uid,
      container: container.name,
      id: containerId,
      restart: attempt,
    });

    return containerId;
  }

  /**
   * Whether the container has to wait because it exited recently. Like upstream's doBackOff, this
   * doesn't see a kill in the same sync. So a container that fails its liveness probe restarts at
   * once, until the delay has grown longer than the container lives.
   */
  #isInBackoff(
    container: Container,
    previous: ContainerStatus | undefined,
    beforeKills: PodRuntime,
  ): boolean {
    const { pod, uid } = this.#owner;
    if (previous?.state !== 'CONTAINER_EXITED' || this.#isCleanInit(container, previous))
      return false;

    const lastExit = beforeKills.containers.find(
      ({ metadata, state }) => metadata.name === container.name && state === 'CONTAINER_EXITED',
    );
    if (lastExit === undefined) return false;

    const key = `${container.name}_${container.image ?? ''}`;
    const nowMs = this.#host.clock.wallMs();
    const wait = {
      reason: 'restart-backoff',
      subject: podKey(pod),
      container: container.name,
    } as const;

    if (this.#crashes.remaining(key, lastExit.finishedAtMs, nowMs) <= 0) {
      endWait(this.#host, wait, 'expired');
      this.#crashes.next(key, nowMs);
      return false;
    }

    // The next sync sees the kill, so the wait counts from the latest exit.
    const leftMs = this.#crashes.remaining(key, previous.finishedAtMs, nowMs);
    const delayMs = this.#crashes.delay(key);
    const untilMs = this.#host.clock.nowMs() + leftMs;
    startWait(this.#host, { ...wait, sinceMs: untilMs - delayMs, untilMs });

    const fullName = `${pod.metadata.name}_${pod.metadata.namespace ?? 'default'}(${uid})`;
    this.#kubelet.record(
      pod,
      'Warning',
      'BackOff',
      `Back-off restarting failed container ${container.name} in pod ${fullName}`,
      container.name,
    );
    this.#owner.report.setWaitingReason(
      container,
      'CrashLoopBackOff',
      `back-off ${backoffText(delayMs)} restarting failed container=${container.name} pod=${fullName}`,
    );
    this.#host.trace.emit<KubeletEvent>({
      type: 'kubelet.backoff',
      pod: podKey(pod),
      uid,
      container: container.name,
      what: 'CrashLoopBackOff',
      delayMs,
    });
    this.#owner.requeueAfter(leftMs);
    return true;
  }

  /** An init container that completed in an earlier sandbox is rerun with no backoff. */
  #isCleanInit(container: Container, previous: ContainerStatus): boolean {
    return (
      previous.exitCode === 0 &&
      !isSidecar(container) &&
      this.#owner.pod.spec.initContainers?.includes(container) === true
    );
  }

  #nextAttempt(container: Container, previous: ContainerStatus | undefined): number {
    if (previous !== undefined) return previous.metadata.attempt + 1;

    const { status } = this.#owner.report;
    const known = [
      ...(status?.containerStatuses ?? []),
      ...(status?.initContainerStatuses ?? []),
    ].find((each) => each.name === container.name);

    return known?.containerID === undefined ? (known?.restartCount ?? 0) : known.restartCount + 1;
  }

  *#imageUser(container: Container): Task<Pick<ImageRecord, 'uid' | 'username'>> {
    return (
      (yield* this.#kubelet.runtime.call('ImageService/ImageStatus', {
        image: container.image ?? '',
      })).image ?? { uid: 0 }
    );
  }

  /**
   * The id of the container that an ephemeral one targets. Throws ConfigError if that was never
   * created.
   */
  #targetOf({
    targetContainerName: name,
  }: Pick<EphemeralContainer, 'name' | 'targetContainerName'>): string | undefined {
    if (!name) return undefined;

    const target = latestContainer(this.#kubelet.runtime.pod(this.#owner.uid), name);
    if (target === undefined) throw new ConfigError(`unable to find target container ${name}`);
    return target.id;
  }

  /** Returns the new container's id, or undefined if its configuration is still incomplete. */
  *#create(
    pod: Pod,
    container: Container,
    sandboxId: string,
    podIP: string,
    attempt: number,
  ): Task<string | undefined> {
    const kubelet = this.#kubelet;
    let config;
    try {
      if (wantsNonRoot(pod, container))
        requireNonRoot(pod, container, yield* this.#imageUser(container));
      config = {
        ...makeContainerConfig(kubelet, this.#owner, container, podIP, attempt),
        expected: computeExpectedProgram(pod, container, kubelet.services()),
      };

      const targetId = this.#targetOf(container);
      if (targetId !== undefined && config.sharesPids === undefined)
        config = { ...config, targetId };
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      kubelet.record(pod, 'Warning', 'Failed', `Error: ${error.message}`, container.name);

      const { namespace, name: podName } = pod.metadata;
      reportHold(this.#host, `Pod/${namespace}/${podName}`, {
        waitsFor: 'settings',
        message: error.message,
      });
      this.#keep(container, 'CreateContainerConfigError', error.message, 10_000);
      return undefined;
    }

    try {
      const sandboxConfig = makeSandboxConfig(kubelet, pod, 0);
      const { containerId } = yield* kubelet.runtime.call(
        'RuntimeService/CreateContainer',
        { podSandboxId: sandboxId, config, sandboxConfig },
        `CreateContainer ${container.name}`,
      );
      kubelet.record(pod, 'Normal', 'Created', 'Container created', container.name);
      return containerId;
    } catch (error) {
      if (error instanceof RuntimeFailure)
        this.#noteFailure(container, 'CreateContainerError', error);
      throw error;
    }
  }

  /** A container whose hook fails is killed. */
  *runPostStart(pod: Pod, container: Container, containerId: string): Task<void> {
    const hook = container.lifecycle?.postStart;
    if (hook === undefined) return;

    const problem = yield* runHook(this.#kubelet, pod, container, hook, containerId);
    if (problem === undefined) return;
    // The event omits the hook's output, which may contain secrets.
    this.#kubelet.record(
      pod,
      'Warning',
      'FailedPostStartHook',
      'PostStartHook failed',
      container.name,
    );
    this.#owner.report.setWaitingReason(container, 'PostStartHookError', problem);
    yield* this.#owner.termination.kill({
      id: containerId,
      name: container.name,
      message: `FailedPostStartHook`,
      reason: 'changed',
    });
  }

  #noteFailure(container: Container, reason: string, error: RuntimeFailure): void {
    const { pod, uid, report } = this.#owner;
    this.#kubelet.record(pod, 'Warning', 'Failed', `Error: ${error.description}`, container.name);
    this.#host.trace.emit<KubeletEvent>({
      type: 'kubelet.container-failed',
      pod: podKey(pod),
      uid,
      container: container.name,
      reason,
      message: error.description,
    });
    report.setWaitingReason(container, reason, error.description);
  }

  #keep(container: Container, reason: string, message: string, retryMs: number): void {
    this.#owner.report.setWaitingReason(container, reason, message);
    this.#owner.requeueAfter(retryMs);
  }
}

/** Pulls the images that the container mounts. */
function* pullVolumes(
  kubelet: Dependencies,
  pod: Pod,
  container: Container,
): Task<ImageProblem | undefined> {
  for (const mount of container.volumeMounts ?? []) {
    const image = imageOf(pod, mount.name);
    if (image?.reference === undefined) continue;

    const problem = yield* kubelet.images.ensure(pod, {
      name: container.name,
      image: image.reference,
      ...(image.pullPolicy === undefined ? {} : { imagePullPolicy: image.pullPolicy }),
    });
    if (problem !== undefined) return problem;
  }

  return undefined;
}
