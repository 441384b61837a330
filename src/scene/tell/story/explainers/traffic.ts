// Why visitors' requests fail, and when they succeed again. `causes/` finds where a request stopped.
import { defineTexts } from '#text/text.ts';
import { isTerminating } from '#api/core/pod-state.ts';
import type { Pod, Service } from '#api/generated/core-v1.ts';
import type { KernelEvent } from '#kernel/world.ts';
import type { Entry } from '../../../model/catalog.ts';
import { routerOf, type FailedCall } from '../../../model/causes/failed-requests.ts';
import { affectsLink } from '../../../record/network-rules.ts';
import { outageOf } from '../../../model/closeups/match/nodes.ts';
import type { Snapshot } from '../../../model/snapshot.ts';
import type { Call } from '../../../model/closeups/subject.ts';
import { placeOf } from '../../../judge/effects/traffic-watch.ts';
import { defineExplainer, nameOf, type Draft } from '../explainer.ts';
import { shortList, shortMachine } from '../../../record/names.ts';
import { elementIdOf } from '../step.ts';
import { machineElementId } from '../story.ts';
import { kindTerms } from './kinds.ts';
import { pathModel } from '../../../model/closeups/network/path.ts';
import { ofAutoscaling } from '../../../judge/settings/autoscaling.ts';
import { ofLimit } from '../../../judge/settings/containers.ts';
import {
  ofClosedPort,
  ofStoppedCall,
  ofTargetPort,
  ofUnevenLoad,
} from '../../../judge/settings/services.ts';
import { sourceOfPod, type Setting } from '../../../judge/settings/setting.ts';
import { factsOf } from '../../../model/facts/facts.ts';

const texts = defineTexts('explain.traffic', {
  onlyOff:
    "Requests fail: every endpoint of {{service}} is on {{nodes, and}}, which can't be reached.",
  someOff:
    "Some requests fail: {{nodes, and}} can't be reached. Service {{service}} has {{dead}} of its {{total}} endpoints there.",
  unanswered: "Requests fail when they're sent to {{nodes}}, which doesn't answer.",
  lateBetween: 'Requests fail when their packets take too long between {{from}} and {{to}}.',
  lostBetween: 'Requests fail when their packets are lost between {{from}} and {{to}}.',
  aboutStale:
    "A Service doesn't check its **endpoints**. It sends traffic to a pod for as long as it's listed as Ready.",
  empty: 'Requests fail: Service {{service}} has no ready endpoint.',
  gap: "Requests failed: a node's rules had no endpoint for Service {{service}}.",
  aboutEmpty: 'A Service without **endpoints** rejects connections.',
  dropped: 'Requests fail: NetworkPolicy {{policy}} applies, and no rule allows them.',
  stopped: 'A request fails: Service {{service}} sent it to {{pod}}, which had already stopped.',
  stale:
    'Requests fail: kube-proxy on {{node}} gets no updates, so its rules still lead to a stopped pod.',
  aboutLag:
    'A pod can stop before kube-proxy updates its rules. A short **preStop** sleep closes that gap.',
  closed:
    "A request fails: Service {{service}} sent it to {{pod}}, which wasn't listening on port {{port}}.",
  overloaded: "Requests fail: {{pod}} doesn't get enough CPU to keep up.",
  serverError: 'Requests fail with HTTP {{status}} from {{pod}}: `{{reason}}`.',
  fails: 'Requests to {{target}} start failing: `{{error}}`.',
  again: 'Requests to {{target}} start failing again.',
  meanwhile: 'Meanwhile, requests to {{target}} start failing: `{{error}}`.',
  recovered:
    'Requests to {{target}} succeed again, with no failures for {{seconds, second|seconds}}.',
  answeredWith: 'Requests to {{target}} get a response, with HTTP status {{code}}.',
  unaffected: 'Meanwhile, requests to {{target}} still succeed.',
  aboutDataPlane:
    "Traffic needs only the pods and each node's rules. It doesn't pass through the **control plane**.",
  didFail: 'Requests to {{names, and}} failed',
});

/** What a step is built from: the call that failed, and the cluster a moment later. */
interface Failure {
  readonly call: FailedCall;
  readonly snapshot: Snapshot;
  /** The Service whose rule handled the call, if it still exists. */
  readonly service: Entry<Service> | undefined;
}

/** The close-up of the call's own path, if it failed while connecting. */
function pathOf({ evidence }: FailedCall): { name: 'path'; call: Call } | undefined {
  const { machine, atMs, data: traced } = evidence;
  const data = traced as KernelEvent;
  if (data.type !== 'net.failed' && data.type !== 'net.unanswered') return undefined;
  return { name: 'path', call: { ...data, machine, atMs, lookups: [], error: data.code } };
}

const visitors = machineElementId('traffic');

function describeUnreachable({ call, snapshot, service }: Failure, machine: string): Draft {
  const node = shortMachine(machine);
  const endpoints = service === undefined ? [] : snapshot.application().endpointsOf(service);
  const dead = endpoints
    .flatMap(({ nodeName }) => nodeName ?? [])
    .filter((each) => outageOf(snapshot, each) !== undefined);

  // The machine that a packet doesn't reach may be healthy, with the fault on the way to it.
  const from = routerOf(call);
  const rules = snapshot
    .faults()
    .flatMap(({ rule }) => (rule && affectsLink(rule, from ?? '', machine) ? rule : []));
  const isLate = rules.length > 0 && rules.every(({ kind }) => kind === 'slow');
  const describe = isLate ? texts.lateBetween : texts.lostBetween;
  if (from !== undefined && from !== machine && outageOf(snapshot, machine) === undefined)
    return {
      sentence: describe({ from: shortMachine(from), to: node }),
      closeUp: pathOf(call),
      highlighted: [visitors, machineElementId(from), machineElementId(machine)],
    };

  if (service === undefined || !dead.includes(machine))
    return {
      sentence: texts.unanswered({ nodes: node }),
      closeUp: pathOf(call),
      highlighted: [visitors, machineElementId(machine)],
    };

  const nodes = shortList(dead.map(shortMachine));
  const params = { service: service.name, nodes, dead: dead.length, total: endpoints.length };
  const isTotal = dead.length === endpoints.length;
  return {
    sentence: isTotal ? texts.onlyOff(params) : texts.someOff(params),
    about: texts.aboutStale(),
    closeUp: pathOf(call),
    highlighted: [visitors, elementIdOf(service.ref), ...dead.map(machineElementId)],
  };
}

function describeEmpty({ call, snapshot, service }: Failure): Draft | undefined {
  if (service === undefined) return undefined;

  const params = { service: service.name };
  const isStillEmpty = snapshot.application().endpointsOf(service).length === 0;
  return {
    sentence: isStillEmpty ? texts.empty(params) : texts.gap(params),
    about: texts.aboutEmpty(),
    object: service.ref,
    closeUp: isStillEmpty ? 'match' : pathOf(call),
    highlighted: [visitors, elementIdOf(service.ref)],
  };
}

function describeDropped([policy]: readonly string[]): Draft | undefined {
  if (policy === undefined) return undefined;

  const ref = `NetworkPolicy/${policy}`;
  return {
    sentence: texts.dropped({ policy: nameOf(ref) }),
    about: kindTerms.NetworkPolicy(),
    object: ref,
    closeUp: 'match',
  };
}

/** A preStop hook runs only when a pod is deleted, and not when its machine or its process dies. */
function wasDeleted(snapshot: Snapshot, namespace: string, { address }: FailedCall): boolean {
  return snapshot
    .histories<Pod>('Pod', namespace)
    .flat()
    .some(({ object }) => object?.status?.podIP === address.host && isTerminating(object));
}

/** Whether the pod was listening, but only on other ports, as with a wrong targetPort. */
function listensElsewhere({ call: { address, evidence }, snapshot }: Failure): boolean {
  const { observed } = snapshot.at(evidence.atMs).application();
  const addresses = observed.listenersOf(address.host) ?? [];
  return addresses.length > 0 && addresses.every((each) => !each.endsWith(`:${address.port}`));
}

/** The Service sent the call to a pod that didn't accept it. */
function describeRefused(failure: Failure): Draft | undefined {
  const { call, snapshot, service } = failure;
  const closeUp = pathOf(call);
  if (service === undefined || closeUp === undefined) return undefined;

  const pod = snapshot.at(call.evidence.atMs).application().podAt(call.address.host);
  const params = {
    service: service.name,
    pod: pod ? nameOf(pod.ref) : call.address.host,
    port: call.address.port ?? '',
  };
  const hasStopped = pod === undefined || (isTerminating(pod.object) && !listensElsewhere(failure));
  // Without a selector, an endpoint may never have been a pod.
  const isManual = pod === undefined && service.object.spec.selector === undefined;
  if (isManual || (!hasStopped && call.failure.kind !== 'closed-port'))
    return describeLastHop(failure);

  const { infrastructure } = snapshot.application();
  const router = routerOf(call) ?? '';
  const obstacles = [
    ...infrastructure.outagesOf(router, 'kube-proxy'),
    ...factsOf(infrastructure).obstaclesToApi(router),
  ];

  if (hasStopped && router !== '' && obstacles.length > 0) {
    const sentence = texts.stale({ node: shortMachine(router) });
    return { sentence, closeUp, highlighted: [visitors, machineElementId(router)] };
  }

  // No preStop hook can outlast a kube-proxy that is frozen.
  const { outages } = infrastructure;
  // Nor does it help if there is no other pod to take over.
  const hasOthers = snapshot.application().endpointsOf(service).length > 0;
  const isLag = hasStopped && hasOthers && outages.every(({ program }) => program !== 'kube-proxy');
  return {
    sentence: hasStopped ? texts.stopped(params) : texts.closed(params),
    about:
      isLag && wasDeleted(snapshot, service.namespace, call)
        ? texts.aboutLag()
        : texts.aboutStale(),
    closeUp,
    highlighted: [visitors, elementIdOf((pod ?? service).ref)],
  };
}

/** The path's own words for the place where it ends. */
function describeLastHop({ call, snapshot }: Failure): Draft | undefined {
  const closeUp = pathOf(call);
  const hop = closeUp && pathModel(snapshot, closeUp)?.hops.at(-1);
  return hop && { sentence: hop.sentence, about: hop.about, closeUp };
}

/** The call reached its pod, which answered too late or with an error. */
function describeServer({ call: { address, failure }, snapshot }: Failure): Draft | undefined {
  const app = snapshot.application();
  const pod = app.podAt(address.host);
  if (pod === undefined) return undefined;

  const params = { pod: nameOf(pod.ref) };
  const shown = { closeUp: undefined, highlighted: [visitors, elementIdOf(pod.ref)] };
  if (
    pod.object.spec.containers.some(({ name }) => app.observed.wasOverloaded(pod.uid, name, 5000))
  )
    return { ...shown, sentence: texts.overloaded(params) };
  if (failure.kind !== 'http' || failure.reason === undefined) return undefined;

  const { status, reason } = failure;
  return { ...shown, sentence: texts.serverError({ ...params, status, reason }) };
}

/** The settings that decided where the call went, or why its pod was too slow. */
function settingsOf(
  { failure, address, service: key }: FailedCall,
  snapshot: Snapshot,
): readonly Setting[] {
  const app = snapshot.application();
  const service = app.service(key);
  const pod = app.podAt(address.host);
  const workload = app.workloadOf(pod);
  if (pod === undefined || workload === undefined)
    return service === undefined ? [] : ofStoppedCall(app, service, failure);

  if (failure.kind === 'closed-port') {
    if (service === undefined || isTerminating(pod.object)) return [];

    const settings = ofClosedPort(app, service, pod);
    const isListening = Boolean(app.observed.listenersOf(address.host)?.length);
    return settings.length === 0 && isListening ? ofTargetPort(service, address.port) : settings;
  }

  const busy = pod.object.spec.containers.find(({ name }) =>
    app.observed.wasOverloaded(pod.uid, name, 5000),
  );
  if (busy === undefined) return service === undefined ? [] : ofStoppedCall(app, service, failure);

  return [
    ...ofUnevenLoad(app, workload),
    ...ofLimit(sourceOfPod(pod.object, workload.ref), busy.name, 'cpu'),
    ...ofAutoscaling(app, workload.ref),
  ];
}

function describeFailure(call: FailedCall, snapshot: Snapshot): Draft | undefined {
  // A cloud's load balancer has rules of its own, so its calls have no Service.
  const service = snapshot.application().service(call.service);
  const failure = { call, snapshot, service };

  switch (call.failure.kind) {
    case 'unreachable':
      return describeUnreachable(failure, call.failure.machine);
    case 'no-endpoints':
      return describeEmpty(failure);
    case 'dropped':
      return describeDropped(call.failure.policies);
    case 'closed-port':
    case 'unused-address':
      return describeRefused(failure);
    case 'no-local-endpoints':
    case 'source-range':
    case 'no-route':
      return describeLastHop(failure);
    case 'no-response':
    case 'http':
      return describeServer(failure);
    // The step then quotes the error, which says it all.
    case 'unknown':
      return undefined;
    default:
      return call.failure satisfies never;
  }
}

export const traffic = defineExplainer({
  name: 'traffic',
  on: ['traffic'],
  beat: 'traffic',
  key({ data: { state, target, call, isAdditional, isProven, relapses } }) {
    const place = call && isAdditional && placeOf(call);
    const parts = [state, target, state === 'failing' && isProven, place, relapses];
    return parts.filter(Boolean).join('-');
  },
  *explain([effect], story) {
    const { state, target, error, call, isAdditional = false, isProven, quietMs = 0 } = effect.data;
    if (state !== 'failing') {
      const entrance = story.at(effect).application().serviceNamed(target);
      const { code } = effect.data;
      const success =
        state === 'recovered'
          ? texts.recovered({ target, seconds: Math.floor(quietMs / 1000) })
          : texts.unaffected({ target });

      return yield {
        sentence: code === undefined ? success : texts.answeredWith({ target, code }),
        about: state === 'unaffected' ? texts.aboutDataPlane() : undefined,
        object: entrance?.ref,
        closeUp: entrance && 'match',
      };
    }

    if (effect.data.relapses) {
      if (!isAdditional) yield { sentence: texts.again({ target }), closeUp: undefined };
      return;
    }

    const explained = isProven && call && describeFailure(call, story.at(effect));
    const settings = isProven && call ? settingsOf(call, story.at(effect)) : undefined;
    if (explained) return yield { ...explained, settings, waitMs: 20_000 };

    // Without evidence of a cause, the step only reports the error.
    const sentence = (isProven ? texts.fails : texts.meanwhile)({ target, error });
    if (!isAdditional) yield { sentence, settings, closeUp: undefined, waitMs: 20_000 };
  },
  summarize: ({ data: { state, target, isProven } }) =>
    state === 'failing' && isProven ? { text: texts.didFail, name: target } : undefined,
});
