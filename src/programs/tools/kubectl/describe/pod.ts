// kubectl describe pod
import { isTerminalPhase } from '#api/core/pod-state.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { translateTimestampSince } from '#lib/time.ts';
import type { Task } from '#kernel/task.ts';
import type { Subject } from './subject.ts';
import {
  describeContainers,
  describeResources,
  describeSpread,
  describeVolumes,
} from './pod-template.ts';
import {
  controllerText,
  DescribeWriter,
  eventsSection,
  labelsAndAnnotations,
  labelsMultiline,
  orNone,
  rfc1123,
  tolerationsMultiline,
} from './writer.ts';

export function* describePod({ k, object, events }: Subject<Pod>): Task<string> {
  const { metadata, spec, status = {} } = object;
  const w = new DescribeWriter();
  w.line(`Name:\t${metadata.name}`);
  w.line(`Namespace:\t${metadata.namespace}`);
  if (spec.priority !== undefined) w.line(`Priority:\t${spec.priority}`);
  if ((spec.priorityClassName ?? '') !== '')
    w.line(`Priority Class Name:\t${spec.priorityClassName}`);
  if ((spec.runtimeClassName ?? '') !== '') w.line(`Runtime Class Name:\t${spec.runtimeClassName}`);
  if ((spec.serviceAccountName ?? '') !== '')
    w.line(`Service Account:\t${spec.serviceAccountName}`);
  w.line(
    `Node:\t${(spec.nodeName ?? '') === '' ? '<none>' : `${spec.nodeName}/${status.hostIP ?? ''}`}`,
  );
  if (status.startTime !== undefined) w.line(`Start Time:\t${rfc1123(status.startTime)}`);
  labelsAndAnnotations(w, metadata);
  describeStatus(w, object, k.nowMs());

  const seccomp = spec.securityContext?.seccompProfile;
  if (seccomp !== undefined) {
    w.line(`SeccompProfile:\t${seccomp.type}`);
    if (seccomp.type === 'Localhost')
      w.line(`LocalhostProfile:\t${seccomp.localhostProfile ?? ''}`);
  }

  w.line(`IP:\t${status.podIP ?? ''}`);

  const ips = status.podIPs ?? [];
  w.line(ips.length === 0 ? 'IPs:\t<none>' : 'IPs:');
  for (const each of ips) w.at(1, `IP:\t${each.ip}`);
  const controller = controllerText(metadata);
  if (controller !== undefined) w.line(`Controlled By:\t${controller}`);
  if ((status.nominatedNodeName ?? '') !== '')
    w.line(`NominatedNodeName:\t${status.nominatedNodeName}`);
  if (spec.resources !== undefined && Object.keys(spec.resources).length > 0) {
    w.line('Resources:');
    describeResources(w, spec.resources, 1);
  }

  describePodContainers(w, object);
  describeConditions(w, object);
  describeVolumes(w, spec.volumes, '');
  w.line(`QoS Class:\t${orNone(status.qosClass)}`);
  labelsMultiline(w, 'Node-Selectors', spec.nodeSelector);
  tolerationsMultiline(w, 'Tolerations', spec.tolerations);
  describeSpread(w, spec.topologySpreadConstraints, '');
  eventsSection(w, events, k.nowMs());
  return w.text();
}

function describeStatus(w: DescribeWriter, { metadata, status = {} }: Pod, nowMs: number): void {
  if (metadata.deletionTimestamp !== undefined && !isTerminalPhase(status.phase)) {
    w.line(
      `Status:\tTerminating (lasts ${translateTimestampSince(metadata.deletionTimestamp, nowMs)})`,
    );
    w.line(`Termination Grace Period:\t${metadata.deletionGracePeriodSeconds ?? 0}s`);
  } else w.line(`Status:\t${status.phase ?? ''}`);
  if ((status.reason ?? '') !== '') w.line(`Reason:\t${status.reason}`);
  if ((status.message ?? '') !== '') w.line(`Message:\t${status.message}`);
}

function describePodContainers(w: DescribeWriter, pod: Pod): void {
  const { spec, status = {} } = pod;
  const resolve = (path: string): string => fieldValue(pod, path);
  if (spec.initContainers?.length)
    describeContainers(
      w,
      'Init Containers',
      spec.initContainers,
      status.initContainerStatuses ?? [],
      '',
      resolve,
    );
  describeContainers(w, 'Containers', spec.containers, status.containerStatuses ?? [], '', resolve);
  if (spec.ephemeralContainers?.length)
    describeContainers(
      w,
      'Ephemeral Containers',
      spec.ephemeralContainers,
      status.ephemeralContainerStatuses ?? [],
      '',
      resolve,
    );
}

/** The readiness gates, and then all conditions. */
function describeConditions(w: DescribeWriter, { spec, status = {} }: Pod): void {
  const gates = spec.readinessGates ?? [];
  if (gates.length > 0) {
    w.line('Readiness Gates:\n  Type\tStatus');
    for (const gate of gates)
      w.at(
        1,
        `${gate.conditionType} \t${(status.conditions ?? []).find((each) => each.type === gate.conditionType)?.status ?? '<none>'} `,
      );
  }

  const conditions = status.conditions ?? [];
  if (conditions.length > 0) {
    w.line('Conditions:\n  Type\tStatus');
    for (const each of conditions) w.at(1, `${each.type} \t${each.status} `);
  }
}

function fieldValue(pod: Pod, path: string): string {
  // kubectl resolves no other field paths.
  if (path === 'metadata.name') return pod.metadata.name;
  return path === 'metadata.namespace' ? (pod.metadata.namespace ?? '') : '';
}
