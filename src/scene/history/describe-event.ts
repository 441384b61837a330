// Describes one trace event as a sentence, for the chain in the Why tab. Minor events have none, and
// neither have the stages of a request: `why.ts` tells its write instead.
import { trafficTexts } from '#actions/kinds/traffic.ts';
import { defineTexts, withDetails } from '#actions/text.ts';
import type { KernelEvent, TraceEvent } from '#kernel/world.ts';
import type { ClientEvent } from '#client/events.ts';
import type { CalicoEvent } from '#programs/addons/calico/events.ts';
import type { ClusterAutoscalerEvent } from '#programs/cloud/cluster-autoscaler/events.ts';
import type { ContainerdEvent } from '#programs/node/containerd/events.ts';
import type { EtcdEvent } from '#programs/control-plane/etcd/events.ts';
import type { GatewayEvent } from '#programs/outside/gateway/events.ts';
import type { ApiserverEvent } from '#programs/control-plane/kube-apiserver/events.ts';
import type {
  ControllerManagerEvent,
  Decision,
} from '#programs/control-plane/kube-controller-manager/events.ts';
import type { KubeProxyEvent } from '#programs/node/kube-proxy/events.ts';
import type { SchedulerEvent } from '#programs/control-plane/kube-scheduler/events.ts';
import type { KubectlEvent } from '#programs/tools/kubectl/events.ts';
import type { KubeletEvent } from '#programs/node/kubelet/events.ts';
import type { LoadBalancerEvent } from '#programs/outside/load-balancer/events.ts';
import type { LocalPathProvisionerEvent } from '#programs/addons/local-path-provisioner/events.ts';
import type { ShellEvent } from '#programs/tools/shell/events.ts';
import type { TrafficEvent } from '#programs/outside/traffic/events.ts';
import { parseKey } from './reducers/stored-object.ts';
import type { OverloadReport, WorkloadEvent } from '#programs/workloads/events.ts';
import type { CorednsEvent } from '#programs/addons/coredns/events.ts';
import type { HelmEvent } from '#programs/tools/helm/events.ts';
import type { IngressEvent } from '#programs/addons/ingress-nginx/events.ts';
import type { AssumedEvent } from '#wire/assumed-event.ts';
import type { LookupFailedEvent } from '#wire/dns.ts';
import type { Sentence } from './sentences.ts';
import type { EtcdctlEvent } from '#programs/tools/etcdctl/events.ts';

/** The data of the trace events that the scene reads. Switch on `type` to narrow it. */
export type TracedEvent =
  | KernelEvent
  | AssumedEvent
  | LookupFailedEvent
  | EtcdctlEvent
  | ClientEvent
  | CalicoEvent
  | ClusterAutoscalerEvent
  | ContainerdEvent
  | CorednsEvent
  | EtcdEvent
  | LocalPathProvisionerEvent
  | GatewayEvent
  | HelmEvent
  | IngressEvent
  | ApiserverEvent
  | ControllerManagerEvent
  | KubeProxyEvent
  | SchedulerEvent
  | KubectlEvent
  | KubeletEvent
  | LoadBalancerEvent
  | ShellEvent
  | TrafficEvent
  | OverloadReport
  | WorkloadEvent;

const shellTexts = defineTexts('shell', {
  line: {
    en: 'You ran a command on {{machine}}: {{line}}',
    ko: '{{machine}}에서 실행했어요: {{line}}',
  },
});

const kubectlTexts = defineTexts('kubectl', {
  request: {
    en: 'kubectl sends {{verb}} {{path}}.',
    ko: 'kubectl이 {{verb}} {{path}} 요청을 보내요.',
  },
});

const gatewayTexts = defineTexts('gateway', {
  request: {
    en: 'A client outside the cluster sends {{verb}} {{path}}.',
    ko: '클러스터 바깥의 클라이언트가 {{verb}} {{path}} 요청을 보내요.',
  },
  command: {
    en: '{{command}}, outside the cluster, sends {{verb}} {{path}}.',
    ko: '클러스터 바깥에서 {{command, 이}} {{verb}} {{path}} 요청을 보내요.',
  },
});

const apiserverTexts = defineTexts('apiserver', {
  refused: {
    en: 'The API server rejects the request with {{code}}: {{message}}',
    ko: 'API 서버가 요청을 거부해요({{code}}): {{message}}',
  },
});

const decidedTexts = defineTexts('decided', {
  'new-set': {
    en: 'The {{controller}} controller creates ReplicaSet {{name}} for the new pod template of {{key}}.',
    ko: '{{controller}} 컨트롤러가 {{key}}의 새 파드 템플릿으로 {{name}} 레플리카셋을 만들어요.',
  },
  'scale-set': {
    en: 'The {{controller}} controller scales ReplicaSet {{name}} from {{from}} to {{to, pod|pods}}.',
    ko: '{{controller}} 컨트롤러가 {{name}} 레플리카셋의 파드를 {{from}}개에서 {{to}}개로 바꿔요.',
  },
  'too-few': {
    en: 'Desired pods for {{key}}: {{wanted}}. Missing: {{count}}. The {{controller}} controller creates them.',
    ko: '{{key}}에 필요한 파드는 {{wanted}}개인데 {{count}}개가 모자라요. 그래서 새로 만들어요.',
  },
  'too-many': {
    en: 'Desired pods for {{key}}: {{wanted}}. Extra: {{count}}. The {{controller}} controller deletes them.',
    ko: '{{key}}에 필요한 파드는 {{wanted}}개예요. 초과한 {{count}}개는 컨트롤러가 삭제해요.',
  },
  nodes: {
    en: 'Nodes missing a {{key}} pod: {{creating}}. Pods to delete: {{removing}}.',
    ko: '{{key}} 파드가 없는 노드는 {{creating}}개, 삭제할 파드는 {{removing}}개예요.',
  },
  create: {
    en: 'The {{controller}} controller creates {{kind}} {{name}} for {{key}}.',
    ko: '{{controller}} 컨트롤러가 {{key}}에 속한 {{name}} {{kind, kind}}의 생성을 요청해요.',
  },
  'delete-ended': {
    en: 'The {{controller}} controller deletes pod {{name}}, which has exited.',
    ko: '{{controller}} 컨트롤러가 이미 종료된 {{name}} 파드를 삭제해요.',
  },
  'delete-surplus': {
    en: 'The {{controller}} controller deletes pod {{name}} to scale down {{key}}.',
    ko: '{{controller}} 컨트롤러가 {{key}}의 파드 수를 줄이려고 {{name}} 파드를 삭제해요.',
  },
  'delete-old': {
    en: 'The {{controller}} controller deletes pod {{name}}, which runs an old revision.',
    ko: '{{controller}} 컨트롤러가 이전 리비전의 {{name}} 파드를 삭제해요.',
  },
  'no-owner': {
    en: 'The {{controller}} controller deletes {{kind}} {{key}} because its owner was deleted.',
    ko: '{{controller}} 컨트롤러가 소유자가 없어진 {{key}} {{kind, kind}}의 삭제를 요청해요.',
  },
  message: {
    en: 'The {{controller}} controller handles {{key}}: {{message}}',
    ko: '{{controller}} 컨트롤러가 {{key, 을}} 처리해요: {{message}}',
  },
});

/** Descriptions of API writes, shown in the "why" view. */
export const writeTexts = defineTexts('write', {
  create: {
    en: '{{who}} creates {{kind}} {{name}}.',
    ko: '{{who, 이}} {{name}} {{kind, kind}}의 생성을 요청해요.',
  },
  update: {
    en: '{{who}} updates {{kind}} {{name}}.',
    ko: '{{who, 이}} {{name}} {{kind, kind}}의 변경을 요청해요.',
  },
  delete: {
    en: '{{who}} deletes {{kind}} {{name}}.',
    ko: '{{who, 이}} {{name}} {{kind, kind}}의 삭제를 요청해요.',
  },
});

const schedulerTexts = defineTexts('scheduler', {
  decided: {
    en: 'The scheduler picks {{node}} for pod {{pod}}, out of {{candidates}} nodes that fit.',
    ko: '스케줄러가 {{pod}} 파드를 실행할 곳으로 {{node}} 노드를 골라요(후보 {{candidates}}개).',
  },
  only: {
    en: 'The scheduler picks {{node}} for pod {{pod}}: no other node fits.',
    ko: '스케줄러가 {{pod}} 파드를 실행할 곳으로 {{node}} 노드를 골라요. 조건에 맞는 유일한 노드예요.',
  },
  unschedulable: {
    en: "Pod {{pod}} doesn't fit on any node: {{message}}",
    ko: '{{pod}} 파드를 실행할 노드가 없어요: {{message}}',
  },
  bound: {
    en: 'The scheduler assigns pod {{pod}} to {{node}}.',
    ko: '스케줄러가 {{pod}} 파드를 {{node}} 노드에 배정해요.',
  },
  preempting: {
    en: 'The scheduler makes room for pod {{pod}} on {{node}}. Pods preempted: {{victims}}.',
    ko: '스케줄러가 {{pod}} 파드를 위해 {{node}} 노드에서 파드 {{victims}}개를 축출해요.',
  },
});

const kubeProxyTexts = defineTexts('kube-proxy', {
  rules: {
    en: 'kube-proxy on {{node}} rewrites its {{mode}} rules. Service ports changed: {{services}}.',
    ko: '{{node}}의 kube-proxy가 {{mode}} 규칙을 새로 써요. 바뀐 서비스 포트는 {{services}}개예요.',
  },
});

const kubeletTexts = defineTexts('kubelet', {
  'pod-seen': {
    en: 'The kubelet on {{node}} sees that pod {{pod}} is assigned to it.',
    ko: '{{node}}의 kubelet이 이 노드에 배정된 {{pod}} 파드를 감지해요.',
  },
  rejected: {
    en: 'The kubelet rejects pod {{pod}}: {{reason}}',
    ko: 'kubelet이 {{pod}} 파드를 거부해요: {{reason}}',
  },
  'volumes-mounted': {
    en: {
      one: 'The kubelet mounts {{count}} volume for pod {{pod}}.',
      other: 'The kubelet mounts {{count}} volumes for pod {{pod}}.',
    },
    ko: 'kubelet이 {{pod}} 파드에 볼륨 {{count}}개를 마운트해요.',
  },
  'mount-failed': {
    en: 'The kubelet cannot mount a volume for pod {{pod}}: {{message}}',
    ko: 'kubelet이 {{pod}} 파드의 볼륨을 마운트하지 못했어요: {{message}}',
  },
  deleting: {
    en: 'The kubelet on {{node}} sees that pod {{pod}} is being deleted.',
    ko: '{{node}}의 kubelet이 {{pod}} 파드의 삭제 요청을 감지해요.',
  },
  'pod-removed': {
    en: 'Pod {{pod}} has been removed from {{node}}.',
    ko: '{{node}}에서 {{pod}} 파드가 완전히 삭제됐어요.',
  },
  killing: {
    en: 'The kubelet stops container {{container}} in pod {{pod}}.',
    ko: 'kubelet이 {{pod}} 파드의 {{container}} 컨테이너를 멈춰요.',
  },
  'container-started': {
    en: 'Container {{container}} in pod {{pod}} is running.',
    ko: '{{pod}} 파드의 {{container}} 컨테이너가 실행돼요.',
  },
  'container-restarted': {
    en: 'Container {{container}} in pod {{pod}} restarts (restart {{restart}}).',
    ko: '{{pod}} 파드의 {{container}} 컨테이너가 다시 시작돼요({{restart}}번째 재시작).',
  },
  'container-failed': {
    en: 'Container {{container}} in pod {{pod}} cannot start: {{reason}}',
    ko: '{{pod}} 파드의 {{container}} 컨테이너를 시작하지 못했어요: {{reason}}',
  },
  'container-died': {
    en: 'Container {{container}} in pod {{pod}} exited with code {{code}}.',
    ko: '{{pod}} 파드의 {{container}} 컨테이너가 종료됐어요(종료 코드 {{code}}).',
  },
  backoff: {
    en: 'The kubelet waits {{seconds}} s before restarting {{container}} in pod {{pod}}.',
    ko: 'kubelet이 {{pod}} 파드의 {{container}} 컨테이너를 다시 시작하기 전에 {{seconds}}초 기다려요.',
  },
  'probe-passed': {
    en: 'Container {{container}} in pod {{pod}} passes its {{probe}} probe.',
    ko: '{{pod}} 파드의 {{container}} 컨테이너가 {{probe}} 프로브를 통과했어요.',
  },
  'probe-failed': {
    en: 'Container {{container}} in pod {{pod}} fails its {{probe}} probe.',
    ko: '{{pod}} 파드의 {{container}} 컨테이너가 {{probe}} 프로브에 실패했어요.',
  },
  status: {
    en: 'The kubelet reports that pod {{pod}} is {{phase}}.',
    ko: 'kubelet이 {{pod}} 파드의 상태를 {{phase, 으로}} 보고해요.',
  },
  'status-ready': {
    en: 'The kubelet reports that pod {{pod}} is ready.',
    ko: 'kubelet이 {{pod}} 파드를 준비된 상태로 보고해요.',
  },
  'node-ready': {
    en: 'The kubelet reports that {{node}} is Ready.',
    ko: 'kubelet이 {{node}} 노드의 상태를 Ready로 보고해요.',
  },
  'node-not-ready': {
    en: 'The kubelet reports that {{node}} is not Ready: {{reason}}',
    ko: 'kubelet이 {{node}} 노드의 상태를 NotReady로 보고해요: {{reason}}',
  },
  pulling: {
    en: '{{runtime}} pulls {{image}} for pod {{pod}}.',
    ko: '{{pod}} 파드에 필요한 {{image}} 이미지를 받아요.',
  },
});

const containerdTexts = defineTexts('containerd', {
  sandbox: {
    en: '{{runtime}} on {{node}} creates a sandbox with its own network for pod {{pod}}.',
    ko: '{{node}}의 {{runtime, 이}} {{pod}} 파드의 샌드박스와 전용 네트워크를 만들어요.',
  },
  'sandbox-failed': {
    en: '{{runtime}} cannot create the sandbox for pod {{pod}}: {{message}}',
    ko: '{{pod}} 파드의 샌드박스를 만들지 못했어요: {{message}}',
  },
  'pull-started': {
    en: '{{runtime}} starts pulling {{image}} from {{registry}}.',
    ko: '{{runtime, 이}} {{registry}}에서 {{image}} 이미지를 받기 시작해요.',
  },
  pulled: {
    en: '{{runtime}} has pulled {{image}}: {{megabytes}} MB in {{seconds}} s.',
    ko: '{{runtime, 이}} {{image}} 이미지를 받았어요. {{megabytes}}MB에 {{seconds}}초 걸렸어요.',
  },
  'pull-failed': {
    en: '{{runtime}} cannot pull {{image}}: {{message}}',
    ko: '{{image}} 이미지를 받지 못했어요: {{message}}',
  },
  'container-started': {
    en: '{{runtime}} on {{node}} starts container {{container}}.',
    ko: '{{node}}의 {{runtime, 이}} {{container}} 컨테이너를 시작해요.',
  },
});

const calicoTexts = defineTexts('calico', {
  address: {
    en: 'The CNI plugin gives pod {{pod}} the address {{address}}.',
    ko: 'CNI 플러그인이 {{pod}} 파드에 IP 주소를 할당해요({{address}}).',
  },
});

const machineTexts = defineTexts('machine', {
  on: { en: '{{machine}} is on.', ko: '{{machine}}의 전원이 켜졌어요.' },
  off: { en: '{{machine}} is powered off.', ko: '{{machine}}의 전원이 꺼졌어요.' },
});

const processTexts = defineTexts('process', {
  exited: {
    en: '{{process}} on {{machine}} exited with code {{code}}.',
    ko: '{{machine}}의 {{process, 이}} 종료됐어요(종료 코드 {{code}}).',
  },
  killed: {
    en: '{{process}} on {{machine}} was killed.',
    ko: '{{machine}}의 {{process, 이}} 강제 종료됐어요.',
  },
  frozen: {
    en: '{{process}} on {{machine}} is frozen.',
    ko: '{{machine}}의 {{process, 이}} 일시 정지됐어요.',
  },
  thawed: {
    en: '{{process}} on {{machine}} has resumed.',
    ko: '{{machine}}의 {{process, 이}} 다시 실행돼요.',
  },
});

const faultTexts = defineTexts('fault', {
  added: { en: 'A network fault occurred.', ko: '네트워크에 장애가 생겼어요.' },
  removed: { en: 'A network fault was fixed.', ko: '네트워크 장애가 복구됐어요.' },
});

/** These events are also moments on the timeline. */
export const sharedMomentTexts = defineTexts('moment', {
  'lease-acquired': {
    en: '{{holder}} is now the leader ({{lease}}).',
    ko: '{{holder, 이}} 리더가 됐어요({{lease}}).',
  },
  'lease-lost': {
    en: '{{holder}} is no longer the leader ({{lease}}).',
    ko: '{{holder, 은}} 이제 리더가 아니에요({{lease}}).',
  },
  'node-silent': {
    en: '{{node}} has stopped sending heartbeats.',
    ko: '{{node}}에서 하트비트가 끊겼어요.',
  },
});

/**
 * The common kinds. A resource's name is the plural of its kind; describe-event.test.ts checks that
 * against the API.
 */
const kinds = `Pod Node Service Endpoints EndpointSlice Deployment ReplicaSet StatefulSet DaemonSet Job CronJob Namespace ConfigMap
  Secret ServiceAccount Lease Event PersistentVolumeClaim PersistentVolume StorageClass Ingress IngressClass NetworkPolicy
  IPAddress ServiceCIDR Role RoleBinding ClusterRole ClusterRoleBinding PodDisruptionBudget HorizontalPodAutoscaler
  ControllerRevision ReplicationController PodTemplate LimitRange ResourceQuota PriorityClass RuntimeClass
  CustomResourceDefinition APIService CertificateSigningRequest FlowSchema PriorityLevelConfiguration ValidatingAdmissionPolicy
  ValidatingAdmissionPolicyBinding MutatingAdmissionPolicy MutatingAdmissionPolicyBinding ValidatingWebhookConfiguration
  MutatingWebhookConfiguration CSIDriver CSINode CSIStorageCapacity VolumeAttachment VolumeAttributesClass DeviceClass
  ResourceClaim ResourceClaimTemplate ResourceSlice`;

function pluralOf(kind: string): string {
  if (kind === 'Endpoints') return kind.toLowerCase();
  if (kind.endsWith('s')) return `${kind}es`.toLowerCase();
  return (kind.endsWith('y') ? `${kind.slice(0, -1)}ies` : `${kind}s`).toLowerCase();
}

const singular: ReadonlyMap<string, string> = new Map(
  kinds.split(/\s+/).map((kind) => [pluralOf(kind), kind]),
);

/**
 * A resource's kind, such as `Deployment` for `deployments`. An unknown resource is returned
 * unchanged.
 */
export const kindOf = (resource: string): string => singular.get(resource) ?? resource;

/** Parses `/registry/deployments/default/web` into `Deployment` and `default/web`. */
export function objectOfKey(key: string): {
  readonly kind: string;
  readonly name: string;
  readonly resource: string;
} {
  const parts = parseKey(key, null);
  if (parts === undefined) return { kind: '', name: key, resource: '' };
  return {
    kind: kindOf(parts.resource),
    name: parts.namespace === '' ? parts.name : `${parts.namespace}/${parts.name}`,
    resource: parts.resource,
  };
}

/**
 * A user's display name: `system:kube-scheduler` becomes kube-scheduler, and a controller's service
 * account becomes the controller's name.
 */
export function displayNameOf(user: string): string {
  if (user.startsWith('system:serviceaccount:')) return user.slice(user.lastIndexOf(':') + 1);
  if (user.startsWith('system:node:')) return `kubelet ${user.slice('system:node:'.length)}`;
  return user.startsWith('system:') ? user.slice('system:'.length) : user;
}

function tenths(value: number): number {
  return Math.round(value * 10) / 10;
}

function decisionSentence(controller: string, key: string, decision: Decision): Sentence {
  const facts = { controller, key, ...decision };
  switch (facts.says) {
    case 'new-set':
      return decidedTexts['new-set'](facts);
    case 'scale-set':
      return decidedTexts['scale-set'](facts);
    case 'too-few':
      return decidedTexts['too-few'](facts);
    case 'too-many':
      return decidedTexts['too-many'](facts);
    case 'nodes':
      return decidedTexts.nodes(facts);
    case 'create':
      return decidedTexts.create(facts);
    case 'delete-ended':
      return decidedTexts['delete-ended'](facts);
    case 'delete-surplus':
      return decidedTexts['delete-surplus'](facts);
    case 'delete-old':
      return decidedTexts['delete-old'](facts);
    case 'no-owner':
      return decidedTexts['no-owner'](facts);
    case 'message':
      return decidedTexts.message(facts);
  }
}

type Describer = (data: TracedEvent, machine: string) => Sentence | undefined;

/** By the event's source, which is the part of its type before the dot. */
const describers: Readonly<Record<string, Describer>> = {
  shell: describeClientEvent,
  gateway: describeClientEvent,
  kubectl: describeClientEvent,
  traffic: describeClientEvent,
  apiserver: describeControlPlaneEvent,
  controller: describeControlPlaneEvent,
  scheduler: describeControlPlaneEvent,
  lease: describeControlPlaneEvent,
  'kube-proxy': describeNodeEvent,
  calico: describeNodeEvent,
  containerd: describeNodeEvent,
  machine: describeKernelEvent,
  process: describeKernelEvent,
  fault: describeKernelEvent,
  kubelet: describeKubeletEvent,
};

export function describeEvent({ data, machine }: TraceEvent): Sentence | undefined {
  const source = data.type.slice(0, data.type.indexOf('.'));
  return describers[source]?.(data as TracedEvent, machine);
}

/** How a request starts, and how it reaches an API server. */
function describeClientEvent(data: TracedEvent, machine: string): Sentence | undefined {
  switch (data.type) {
    case 'shell.line':
      return shellTexts.line({ line: data.line, machine });
    case 'gateway.request':
      return (data.command === undefined ? gatewayTexts.request : gatewayTexts.command)({
        command: data.command ?? '',
        verb: data.method,
        path: data.path,
      });
    case 'kubectl.request':
      return kubectlTexts.request({ verb: data.verb, path: data.path.replace(/\?.*$/, '') });
    case 'traffic.started':
      return withDetails(trafficTexts.traffic({ target: data.target, rate: data.ratePerSecond }), {
        name: data.name,
      });
    default:
      return undefined;
  }
}

/** What the API server, the controllers and the scheduler decide. */
function describeControlPlaneEvent(data: TracedEvent): Sentence | undefined {
  switch (data.type) {
    case 'apiserver.refused':
      return apiserverTexts.refused({ code: data.code, message: data.message });
    case 'controller.decided':
      return decisionSentence(data.controller, data.key, data.decision);
    case 'scheduler.decided': {
      if (data.node === '')
        return schedulerTexts.unschedulable({ pod: data.pod, message: data.message });

      const candidates = data.feasibleCount;
      return candidates < 2
        ? schedulerTexts.only({ pod: data.pod, node: data.node })
        : schedulerTexts.decided({ pod: data.pod, node: data.node, candidates });
    }
    case 'scheduler.bound':
      return schedulerTexts.bound({ pod: data.pod, node: data.node });
    case 'scheduler.preempting':
      return schedulerTexts.preempting({
        pod: data.pod,
        node: data.node,
        victims: data.victims.length,
      });
    case 'lease.acquired':
      return sharedMomentTexts['lease-acquired']({ lease: data.lease, holder: data.identity });
    case 'lease.lost':
      return sharedMomentTexts['lease-lost']({ lease: data.lease, holder: data.identity });
    case 'controller.node-silent':
      return sharedMomentTexts['node-silent']({ node: data.node });
    default:
      return undefined;
  }
}

/** What a node's runtime and network do for a pod. */
function describeNodeEvent(data: TracedEvent, machine: string): Sentence | undefined {
  switch (data.type) {
    case 'kube-proxy.rules':
      return kubeProxyTexts.rules({
        node: data.node,
        mode: data.mode,
        services: data.changes.length,
      });
    case 'calico.address':
      return data.change === 'assigned'
        ? calicoTexts.address({ pod: data.pod, address: data.address })
        : undefined;
    case 'containerd.sandbox':
      return data.change === 'created'
        ? containerdTexts.sandbox({ pod: data.pod, node: machine })
        : undefined;
    case 'containerd.sandbox-failed':
      return containerdTexts['sandbox-failed']({ pod: data.pod, message: data.message });
    case 'containerd.container-started':
      return containerdTexts['container-started']({ container: data.name, node: machine });
    case 'containerd.pull-started':
      return containerdTexts['pull-started']({ image: data.image, registry: data.registry });
    case 'containerd.pulled':
      return containerdTexts.pulled({
        image: data.image,
        megabytes: tenths(data.sizeBytes / 1e6),
        seconds: tenths(data.tookMs / 1000),
      });
    case 'containerd.pull-failed':
      return containerdTexts['pull-failed']({ image: data.image, message: data.message });
    default:
      return undefined;
  }
}

/** What happens to machines, processes and the network. */
function describeKernelEvent(data: TracedEvent, machine: string): Sentence | undefined {
  switch (data.type) {
    case 'machine.on':
      return machineTexts.on({ machine: data.name });
    case 'machine.off':
      return machineTexts.off({ machine: data.name });
    case 'process.exited':
      return data.signal === 'SIGKILL'
        ? processTexts.killed({ process: data.name, machine })
        : processTexts.exited({ process: data.name, machine, code: data.code });
    case 'process.frozen':
      return processTexts.frozen({ process: data.name, machine });
    case 'process.thawed':
      return processTexts.thawed({ process: data.name, machine });
    case 'fault.added':
      return faultTexts.added();
    case 'fault.removed':
      return faultTexts.removed();
    default:
      return undefined;
  }
}

/** A pod's life on its node. */
function describeKubeletEvent(data: TracedEvent, machine: string): Sentence | undefined {
  switch (data.type) {
    case 'kubelet.pod-seen':
      if (data.source === 'file') return undefined;
      if (data.change === 'add') return kubeletTexts['pod-seen']({ pod: data.pod, node: machine });
      return data.change === 'delete'
        ? kubeletTexts.deleting({ pod: data.pod, node: machine })
        : undefined;
    case 'kubelet.rejected':
      return kubeletTexts.rejected({ pod: data.pod, reason: data.reason });
    case 'kubelet.volumes-mounted':
      return data.volumes.length === 0
        ? undefined
        : kubeletTexts['volumes-mounted']({
            pod: data.pod,
            count: data.volumes.length,
          });
    case 'kubelet.mount-failed':
      return kubeletTexts['mount-failed']({ pod: data.pod, message: data.message });
    case 'kubelet.pulling':
      return kubeletTexts.pulling({ pod: data.pod, image: data.image });
    case 'kubelet.container-started':
      return data.restart > 0
        ? kubeletTexts['container-restarted']({
            container: data.container,
            pod: data.pod,
            restart: data.restart,
          })
        : kubeletTexts['container-started']({ container: data.container, pod: data.pod });
    case 'kubelet.container-failed':
      return kubeletTexts['container-failed']({
        container: data.container,
        pod: data.pod,
        reason: data.reason,
      });
    case 'kubelet.container-died':
      return kubeletTexts['container-died']({
        container: data.container,
        pod: data.pod,
        code: data.exitCode,
      });
    case 'kubelet.container-killing':
      return kubeletTexts.killing({ container: data.container, pod: data.pod });
    case 'kubelet.backoff':
      return kubeletTexts.backoff({
        container: data.container,
        pod: data.pod,
        seconds: Math.round(data.delayMs / 1000),
      });
    case 'kubelet.probe':
      if (!data.changed) return undefined;
      return (data.success ? kubeletTexts['probe-passed'] : kubeletTexts['probe-failed'])({
        probe: data.probe,
        container: data.container,
        pod: data.pod,
      });
    case 'kubelet.status':
      return (data.ready ? kubeletTexts['status-ready'] : kubeletTexts.status)({
        pod: data.pod,
        phase: data.phase,
      });
    case 'kubelet.pod-removed':
      return kubeletTexts['pod-removed']({ pod: data.pod, node: machine });
    case 'kubelet.node-status':
      return data.ready
        ? kubeletTexts['node-ready']({ node: data.node })
        : kubeletTexts['node-not-ready']({ node: data.node, reason: data.reason });
    default:
      return undefined;
  }
}
