// The stops of a command that sends requests: one for each decision on the way. Such a command changes
// nothing, so it has no chapters.
import type { Command } from '#actions/command.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { PodOnPath, TracedRequest } from '#scene/tell/story/traced-requests.ts';
import { shortList, shortMachine, shortPod } from '#scene/record/names.ts';
import type { ElementId } from '#scene/tell/story/story.ts';
import { parseRef, type Ref } from '#scene/model/catalog.ts';
import { requestStages, type RequestStage, type ShownRequest } from './script.ts';

const texts = defineTexts('figureRequest', {
  resolved: 'CoreDNS resolves {{name}} to {{address}}.',
  resolvedService: "CoreDNS resolves {{name}} to the Service's ClusterIP, {{address}}.",
  answered: 'The response is HTTP {{status}}.',

  atPort: 'A client calls port {{port}} of {{node}}.',
  atEmptyNode: 'A client calls port {{port}} of {{node}}, which has no {{name}} pod.',
  atExternal: "A client calls Service {{name}}'s external address, which leads to {{node}}.",
  balanced: 'A client calls the load balancer, which passes the request to {{node}}.',
  atIngress: 'A client requests {{url}}, which reaches the ingress controller.',
  atGateway: "A client requests {{url}}, which reaches the Gateway's controller.",
  toRouter: '{{caller}} requests {{url}}.',
  toService: '{{caller}} calls Service {{name}}.',
  toPod: '{{caller}} calls {{name}} directly.',
  toDns: '{{caller}} sends a DNS query.',
  toOther: '{{caller}} sends a request.',
  several: 'The command sends several requests.',

  matched: "{{route}}'s rule for {{rule}} matches, and sends the request to Service {{name}}.",
  matchedOnly: "{{route}}'s rule for {{rule}} matches.",
  byDefault: 'No rule matches, so {{route}} sends it to its default backend, Service {{name}}.',
  unmatched: 'No rule matches, so the controller answers 404.',
  split: 'The controller splits the requests between the Services {{names, and}}.',

  forwarded: "kube-proxy's rules forward the request to {{name}} on {{node}}.",
  forwardedHere: "kube-proxy's rules forward the request to {{name}} on the same node.",
  picked: "The controller picks {{name}}, one of the Service's {{pods}} ready pods.",
  passedOn: 'The controller forwards the request to {{name}}.',
  reached: 'The request reaches {{name}} on {{node}}.',
  spread: 'The requests are spread over {{pods}} pods.',
  spreadSample: 'The first {{requests}} requests are spread over {{pods}} pods.',
  repeated: 'Each of the {{requests}} requests takes this path.',
  some: "Some of the requests get through, and others don't.",
  none: 'None of the requests gets through.',

  allowed: 'NetworkPolicy {{policy}} allows this call from {{caller}}, so it reaches {{name}}.',
  allowedByOne: 'A NetworkPolicy allows this call from {{caller}}, so it reaches {{name}}.',
  allowedIn: 'A NetworkPolicy allows this call, so it reaches {{name}}.',
  denied: "NetworkPolicy {{policy}} doesn't allow this call from {{caller}}, so it's dropped.",
  deniedByAll: "No NetworkPolicy lets in this call from {{caller}}, so it's dropped.",
  deniedIn: "No NetworkPolicy lets this call in, so it's dropped.",
  deniedOut:
    'A NetworkPolicy limits what {{caller}} may call, so the packet is dropped on its way out.',

  noEndpoints: 'The Service has no ready pod, so the request is refused.',
  noBackend: 'The Service has no ready pod, so the controller answers with an error.',
  ownAnswer: 'The controller answers the request itself, so no pod gets it.',
  notLocal:
    'The traffic policy is Local, and the Service has no ready pod on {{node}}, so the request is dropped.',
  closedPort: 'Nothing listens on port {{port}} at that address, so the request is refused.',
  unreachable: "{{node}} doesn't answer, so the request gets no response.",
  unanswered: "The request doesn't get through.",

  relayed: 'To answer, {{name}} calls {{names, and}}.',
  relayFailed: 'A call to {{names, and}} fails.',
  visitors: 'Visitors send {{rate, request|requests}} a second to {{name}}.',
  noVisitors: 'Visitors stop sending requests to {{name}}.',
});

/** More kinds of request than this get one summary. */
const maxKinds = 3;
const dnsPort = 53;

/** One stop. Its picture has the paths of `requests`, each as far as it has been told. */
export interface Decision {
  readonly stage: RequestStage;
  readonly leg: ElementId;
  readonly sentences: readonly Sentence[];
  readonly requests: readonly ShownRequest[];
}

/** What is said at each stage. A stage without a sentence is part of the stop before it. */
type Told = Partial<Record<RequestStage, readonly Sentence[] | undefined>>;

const nameOf = (ref: Ref): string => parseRef(ref).name;
const podName = (pod: PodOnPath | undefined): string => shortPod(pod?.name ?? '');

/** Undefined for a client outside the cluster. */
const callerOf = ({ caller, callerNode }: TracedRequest): string | undefined =>
  caller ? nameOf(caller.workload) : callerNode && shortMachine(callerNode);

/** Addresses belong on the Network layer, and `localhost` says nothing about the cluster. */
function urlOf({ host, path }: NonNullable<TracedRequest['routing']>): string {
  const name = host.replace(/:\d+$/, '');
  return /\.[a-z][^.]*$/i.test(name) ? name + path : path;
}

function describeLookup({ lookup }: TracedRequest): Sentence | undefined {
  return lookup && (lookup.isClusterIp ? texts.resolvedService : texts.resolved)(lookup);
}

/** Undefined unless there's one request, and it has reached a pod and got an HTTP response. */
export function describeAnswer([only, ...others]: readonly TracedRequest[]): Sentence | undefined {
  if (only?.status === undefined || others.length > 0 || isStopped(only)) return undefined;
  return texts.answered({ status: String(only.status) });
}

function describeEntrance({ entrance, service, routing }: TracedRequest): Sentence {
  if (routing)
    return (routing.kind === 'Ingress' ? texts.atIngress : texts.atGateway)({
      url: urlOf(routing),
    });
  if (entrance === undefined) return texts.several();

  const [node, port] = [shortMachine(entrance.node), String(entrance.port)];
  if (entrance.isBalanced) return texts.balanced({ node });
  if (service && entrance.kind && entrance.kind !== 'node port')
    return texts.atExternal({ name: nameOf(service.ref), node });

  const { name, nodes = [] } = service?.workload ?? {};
  const isElsewhere = name !== undefined && nodes.length > 0 && !nodes.includes(entrance.node);
  return isElsewhere ? texts.atEmptyNode({ node, port, name }) : texts.atPort({ node, port });
}

function describeCall(request: TracedRequest): Sentence {
  const { routing, service, callee } = request;
  const caller = callerOf(request);
  if (caller === undefined) return describeEntrance(request);
  if (routing) return texts.toRouter({ caller, url: urlOf(routing) });
  if (request.port === dnsPort) return texts.toDns({ caller });
  if (service) return texts.toService({ caller, name: nameOf(service.ref) });

  return callee ? texts.toPod({ caller, name: podName(callee) }) : texts.toOther({ caller });
}

function describeRule({ routing }: TracedRequest): Sentence | undefined {
  if (routing === undefined) return undefined;
  if (routing.rule === undefined) return texts.unmatched();

  const { route: ref, match: rule, service } = routing.rule;
  const route = `${routing.kind} ${nameOf(ref)}`;
  const name = service?.replace(/.*\//, '');
  if (name === undefined) return rule === '' ? undefined : texts.matchedOnly({ route, rule });

  return rule === '' ? texts.byDefault({ route, name }) : texts.matched({ route, rule, name });
}

function describeChoice(request: TracedRequest): Sentence | undefined {
  const { routing, service, callee, proxyNode, policies, failure } = request;
  if (callee === undefined) return undefined;

  const [name, node] = [podName(callee), shortMachine(callee.node)];
  const pods = service?.readyPods ?? 0;
  // With one pod there's nothing to choose, and the policy is the point.
  if (policies.length > 0 && pods <= 1 && routing === undefined) return undefined;
  if (routing) return pods > 1 ? texts.picked({ name, pods }) : texts.passedOn({ name });
  // A hostPort's rule belongs to no Service, and isn't kube-proxy's.
  if (proxyNode === undefined || service === undefined)
    return failure ? undefined : texts.reached({ name, node });

  return proxyNode === callee.node
    ? texts.forwardedHere({ name })
    : texts.forwarded({ name, node });
}

function describePolicy(request: TracedRequest): Sentence | undefined {
  const { policies, failure, routing, callee } = request;
  const [only, ...others] = policies;
  const policy = only && others.length === 0 ? nameOf(only) : undefined;
  // Behind a controller, it's the controller's call that a policy judges.
  const caller = routing ? undefined : callerOf(request);

  if (failure?.kind === 'dropped') {
    if (failure.direction === 'egress')
      return caller === undefined ? texts.unanswered() : texts.deniedOut({ caller });
    if (caller === undefined) return texts.deniedIn();
    return policy ? texts.denied({ policy, caller }) : texts.deniedByAll({ caller });
  }

  const name = podName(callee);
  if (only === undefined) return undefined;
  if (caller === undefined) return texts.allowedIn({ name });
  return policy ? texts.allowed({ policy, caller, name }) : texts.allowedByOne({ caller, name });
}

/** Why it reached no pod, unless a policy or the lack of a rule has said so. */
function describeFailure(request: TracedRequest): Sentence | undefined {
  const { failure, routing, service, callee, proxyNode = '', port } = request;
  switch (failure?.kind) {
    case undefined:
      if (routing?.rule === undefined || callee !== undefined || port !== undefined) break;
      return service?.readyPods === 0 ? texts.noBackend() : texts.ownAnswer();
    case 'dropped':
      break;
    case 'no-endpoints':
      // Ready pods may lack the named port, or the node's rules may be out of date.
      return service?.readyPods === 0 ? texts.noEndpoints() : texts.unanswered();
    case 'no-local-endpoints':
      return texts.notLocal({ node: shortMachine(proxyNode) });
    case 'closed-port':
      return texts.closedPort({ port: String(port) });
    case 'unreachable':
      return texts.unreachable({ node: shortMachine(failure.machine) });
    default:
      return texts.unanswered();
  }

  return undefined;
}

const everyOnward = ({ onward }: TracedRequest): readonly TracedRequest[] =>
  onward.flatMap((each) => [each, ...everyOnward(each)]);

function describeOnward(request: TracedRequest): readonly Sentence[] | undefined {
  const namesOf = (some: readonly TracedRequest[]) =>
    shortList(
      some.flatMap(({ service, callee }) => service?.ref ?? callee?.workload ?? []).map(nameOf),
    );
  const names = namesOf(request.onward);
  if (names === '' || request.callee === undefined) return undefined;

  const relayed = texts.relayed({ name: podName(request.callee), names });
  const failed = namesOf(everyOnward(request).filter(({ failure }) => failure));
  return failed === '' ? [relayed] : [relayed, texts.relayFailed({ names: failed })];
}

const listed = (sentence: Sentence | undefined) => sentence && [sentence];

function tellOne(request: TracedRequest): Told {
  const { failure } = request;
  // An egress policy decides before the packet is on its way to any pod.
  const isHeldBack = failure?.kind === 'dropped' && failure.direction === 'egress';

  return {
    lookup: listed(describeLookup(request)),
    call: [describeCall(request)],
    rule: listed(describeRule(request)),
    service: listed(isHeldBack ? undefined : describeChoice(request)),
    arrival: listed(describePolicy(request) ?? describeFailure(request)),
    onward: describeOnward(request),
  };
}

/** Whether it ended anywhere but in a pod or at the address that it was sent to. */
export const isStopped = ({ failure, routing, port }: TracedRequest): boolean =>
  failure !== undefined || (routing !== undefined && port === undefined);

function summarize(requests: readonly TracedRequest[]): Sentence | undefined {
  const stopped = requests.filter(isStopped);
  if (stopped.length > 0) return stopped.length === requests.length ? texts.none() : texts.some();

  const pods = new Set(
    requests.flatMap(({ callee }) => (callee ? `${callee.namespace}/${callee.name}` : [])),
  ).size;
  if (pods < 2) return undefined;

  return requests[0]?.isSample
    ? texts.spreadSample({ requests: requests.length, pods })
    : texts.spread({ pods });
}

const areAlike = (values: readonly unknown[]): boolean =>
  new Set(values.map((each) => JSON.stringify(each))).size === 1;

/** Tells the stages that all of the requests share, and sums up the rest. */
function tellSeveral(requests: readonly TracedRequest[]): Told {
  const [first] = requests as [TracedRequest];
  const all = requests.map(tellOne);
  const shared = (stage: RequestStage) =>
    areAlike(all.map((told) => told[stage])) ? all[0]?.[stage] : undefined;

  if (areAlike(all.map((told) => ({ ...told, onward: undefined })))) {
    const told = all[0] as Told;
    if (requests.length === 1 || first.isSample) return told;

    const last = requestStages.findLast((stage) => stage !== 'onward' && told[stage]) ?? 'call';
    return { ...told, [last]: [...(told[last] ?? []), texts.repeated({ requests: all.length })] };
  }

  const services = new Set(requests.flatMap(({ service }) => service?.ref ?? []));
  const isSplit = shared('call') && first.routing && services.size > 1;
  return {
    lookup: shared('lookup'),
    call: shared('call') ?? [texts.several()],
    rule: isSplit ? [texts.split({ names: shortList([...services].map(nameOf)) })] : shared('rule'),
    service: listed(summarize(requests)),
  };
}

/** The stops for a command's requests, in order. Those with the same caller and address are told together. */
export function findDecisions(requests: readonly TracedRequest[]): readonly Decision[] {
  const kinds = new Map<string, TracedRequest[]>();
  for (const request of requests) {
    const key = JSON.stringify(describeCall(request));
    kinds.set(key, [...(kinds.get(key) ?? []), request]);
  }

  const groups = kinds.size > maxKinds ? [requests] : [...kinds.values()];
  return groups.flatMap((group, index) => {
    const told = tellSeveral(group);
    const stages = requestStages.filter((stage) => told[stage]);
    const earlier = groups
      .slice(0, index)
      .flat()
      .map((request) => ({ ...showWhole(request), isEarlier: true }));

    return stages.map((stage, at) => {
      const next = stages[at + 1];
      const stageCount = next ? requestStages.indexOf(next) : requestStages.length;
      const shown = group.map((request) => ({ request, stageCount }));
      const leg = legId(group[0] as TracedRequest, stage);
      const answer = next ? undefined : describeAnswer(group);
      const sentences = [...(told[stage] ?? []), ...(listed(answer) ?? [])];
      return { stage, leg, sentences, requests: [...earlier, ...shown] };
    });
  });
}

export const legId = ({ atMs }: TracedRequest, stage: RequestStage): ElementId =>
  `leg:${atMs}/${stage}`;

export const showWhole = (request: TracedRequest): ShownRequest => ({
  request,
  stageCount: requestStages.length,
});

export const hasReached = ({ stageCount }: ShownRequest, stage: RequestStage): boolean =>
  requestStages.indexOf(stage) < stageCount;

export function describeTraffic(command: Command | undefined): Sentence | undefined {
  if (command?.do !== 'traffic') return undefined;

  const { target, ratePerSecond: rate } = command;
  const name = target.replace(/\.[a-z].*|:\d+$/, '');
  return rate === 0 ? texts.noVisitors({ name }) : texts.visitors({ name, rate });
}
