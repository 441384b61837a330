// Recomputes one pod's status when its inputs change, and passes changes to the status manager.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import type { Container, Pod, PodStatus } from '#api/generated/core-v1.ts';
import type { KubeletEvent } from '../events.ts';
import type { Refusal } from '../pods/admission.ts';
import type { KubeletContext } from '../context.ts';
import { computePodStatus } from './pod-status.ts';
import type { PodProbes } from '../containers/probes.ts';
import type { PodResources } from '../pods/resize.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { sameJson } from '#lib/equality.ts';
import { TerminationMessages } from './termination-messages.ts';
import { podKey } from '../types.ts';
import type { StatusManager } from './status-manager.ts';
import type { MirrorPods } from '../pods/mirror-pods.ts';

interface Dependencies extends KubeletContext {
  readonly statuses: StatusManager;
  readonly mirrors: MirrorPods;
}

/** The current state of the reported pod. */
export interface ReportedPod {
  readonly uid: string;
  readonly pod: Pod;
  readonly source: 'api' | 'file';
  /** Whether all of the pod's containers have stopped. */
  readonly isTerminated: boolean;
  readonly probes: PodProbes;
  readonly resources: PodResources;
}

export class PodReport {
  readonly messages: TerminationMessages;
  readonly #kubelet: Dependencies;
  readonly #subject: ReportedPod;
  /** Each container's waiting reason, by name. */
  readonly #waiting = new Map<string, { readonly reason: string; readonly message: string }>();
  /** Incremented whenever this report's own state changes. */
  #version = 0;
  /** The inputs of the last computed status. */
  #basis: readonly unknown[] | undefined;
  #status: PodStatus | undefined;
  #failure: Refusal | undefined;

  constructor(kubelet: Dependencies, about: ReportedPod) {
    this.#kubelet = kubelet;
    this.#subject = about;
    this.messages = new TerminationMessages(kubelet.host.disk, about.uid);
  }

  get status(): PodStatus | undefined {
    return this.#status;
  }

  get isOver(): boolean {
    return isTerminalPhase(this.#status?.phase);
  }

  /** Starts from the status in the API, which an earlier kubelet may have written. */
  begin(status: PodStatus | undefined): void {
    this.#status = status;
  }

  /**
   * Recomputes the status if its inputs have changed, and sends any difference to the API server.
   */
  publish(): void {
    const { pod, uid, probes, resources, isTerminated } = this.#subject;
    const seen = this.#kubelet.runtime.pod(uid);
    const gates = pod.spec.readinessGates === undefined ? undefined : pod.status;
    const basis = [
      seen,
      pod.metadata.deletionTimestamp,
      pod.metadata.generation ?? pod.spec,
      this.#version,
      probes.version,
      isTerminated,
      this.#failure,
      gates,
    ];
    if (this.#basis?.every((each, index) => each === basis[index]) === true) return;
    this.#basis = basis;

    const next = this.#withResize(
      computePodStatus({
        pod: resources.actual(pod),
        runtime: this.messages.addTo(seen),
        old: this.#status ?? pod.status,
        nowMs: this.#kubelet.host.clock.wallMs(),
        hostIPs: this.#kubelet.addresses,
        runtimeName: this.#kubelet.runtime.runtimeName,
        waiting: this.#waiting,
        isReady: (container, id) => probes.isReady(container, id),
        isStarted: (container, id) => probes.isStarted(container, id),
        isTerminal: isTerminated,
        ...(this.#failure === undefined ? {} : { failure: this.#failure }),
      }),
    );
    if (sameJson(this.#status, next) && this.#kubelet.statuses.get(uid) !== undefined) return;
    this.#set(next);
  }

  /** Marks the pod as Failed, with this reason. */
  fail(failure: Refusal, isDisruption = false): void {
    this.#failure = failure;
    if (!isDisruption) return;

    const condition = {
      type: 'DisruptionTarget',
      status: 'True',
      reason: 'TerminationByKubelet',
      message: failure.message,
      lastTransitionTime: this.#kubelet.timeText(),
    } as const;
    this.#status = {
      ...this.#status,
      conditions: [
        ...(this.#status?.conditions ?? []).filter(({ type }) => type !== condition.type),
        condition,
      ],
    };
  }

  /** The pod failed before it started. */
  reject(refusal: Refusal): void {
    const { pod } = this.#subject;
    const { generation } = pod.metadata;
    const message = `Pod was rejected: ${refusal.message}`;
    this.fail({ reason: refusal.reason, message });

    const startTime = this.#status?.startTime ?? this.#kubelet.timeText();
    this.#set({
      // After a reboot, the old status may show containers that no longer run.
      ...definedFields({ qosClass: pod.status?.qosClass }),
      ...(generation === undefined ? {} : { observedGeneration: generation }),
      phase: 'Failed',
      reason: refusal.reason,
      message,
      startTime,
    });
  }

  /** Sets a container's waiting reason. */
  setWaitingReason(container: Container, reason: string, message: string): void {
    this.#waiting.set(container.name, { reason, message });
    this.#version++;
    this.publish();
  }

  /** Clears the waiting reason of a container that is now running. */
  clearWait(container: Container): void {
    if (this.#waiting.delete(container.name)) this.#version++;
  }

  /** Sets the resize condition; undefined removes it. Returns whether it changed. */
  noteResize(condition: PodResources['condition']): boolean {
    const { resources } = this.#subject;
    if (sameJson(resources.condition, condition)) return false;
    resources.condition = condition;
    this.#version++;
    this.publish();
    return true;
  }

  #set(status: PodStatus): void {
    this.#status = status;

    const { pod, uid, source } = this.#subject;
    const containers = (status.containerStatuses ?? []).map((each) => {
      const state =
        (['running', 'terminated'] as const).find((name) => each.state[name] !== undefined) ??
        'waiting';

      return {
        name: each.name,
        state,
        reason: each.state.waiting?.reason ?? each.state.terminated?.reason ?? '',
        ready: each.ready,
        restarts: each.restartCount,
      };
    });
    const ready =
      status.conditions?.find((condition) => condition.type === 'Ready')?.status === 'True';
    this.#kubelet.host.trace.emit<KubeletEvent>({
      type: 'kubelet.status',
      pod: podKey(pod),
      uid,
      phase: status.phase ?? 'Pending',
      ready,
      containers,
    });

    const apiUid = source === 'api' ? uid : this.#kubelet.mirrors.apiUid(pod);
    this.#kubelet.statuses.set(pod, uid, apiUid, status);
  }

  #withResize(status: PodStatus): PodStatus {
    const {
      pod,
      resources: { condition },
    } = this.#subject;
    const conditions = (status.conditions ?? []).filter(
      ({ type }) => type !== 'PodResizePending' && type !== 'PodResizeInProgress',
    );
    if (condition === undefined)
      return conditions.length === (status.conditions ?? []).length
        ? status
        : { ...status, conditions };

    const { generation } = pod.metadata;
    return {
      ...status,
      conditions: [
        ...conditions,
        {
          ...condition,
          status: 'True',
          lastProbeTime: null,
          lastTransitionTime: this.#kubelet.timeText(),
          ...(generation === undefined ? {} : { observedGeneration: generation }),
        },
      ],
    };
  }
}
