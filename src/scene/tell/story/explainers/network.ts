// A command's network requests, and its streams to a pod. Each hop of the `path` close-up is a step.
import { parseAddress } from '#wire/address.ts';
import { defineTexts, type Sentence } from '#text/text.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { isolates } from '#api/networking/policy-rules.ts';
import { enforcesPolicies } from '../../../model/add-ons.ts';
import { podsOn } from '../../../model/closeups/match/nodes.ts';
import {
  describeArrival,
  pathModel,
  streams,
  type HopKind,
  type Stop,
} from '../../../model/closeups/network/path.ts';
import type { Call } from '../../../model/closeups/subject.ts';
import type { Beat } from '../beats.ts';
import type { Snapshot } from '../../../model/snapshot.ts';
import { aboutStandIn } from '../states/workloads.ts';
import {
  effectsOf,
  hasType,
  isDial,
  dialTypes,
  remoteOf,
  responseTo,
  type Effect,
  type Dial,
} from '../../../judge/effects/effect.ts';
import { programOf } from '../../../judge/effects/read-effect.ts';
import { defineExplainer, keyOf, lastOf, type Draft, type StoryContext } from '../explainer.ts';
import { actorElementId, apiServerElementId, arrow } from '../step.ts';
import { machineElementId, componentElementId, podElementId } from '../story.ts';
import { shortList, shortMachine, shortPod } from '../../../record/names.ts';
import { printedBy } from '../../../judge/effects/printed.ts';
import { commandCloseUp } from './client.ts';
import { kindTerms } from './kinds.ts';

const texts = defineTexts('explain.network', {
  dns: "By default, a pod's **DNS search list** completes a short name with its own namespace first.",
  nat: "Nothing listens on a **Service's address**. It exists only in the rules that kube-proxy writes.",
  proxy: 'An **ingress controller** is a reverse proxy. It connects to the pods directly.',
  route: "Packets are **routed** directly between machines, using each machine's routing table.",
  policy:
    'A dropped packet gets no reply, so the client sees a **timeout** instead of "connection refused".',
  localPort:
    '**localhost** is this machine. `kubectl proxy` and `port-forward` connect a local port to the cluster.',
  query: 'Port 53 is for **DNS queries**. A request to a name must wait for the answer.',
  loopback: 'The containers of a pod share one network, so **localhost** reaches any of them.',
  arrival: 'A connection succeeds only if a process **listens** on that port.',
  api: 'Logs and streams are **subresources** of a pod, with permissions of their own.',
  kubelet: 'kubectl never connects to a kubelet. The API server acts as a **proxy**.',
  container: 'The data is **streamed** from the node. None of it is stored in etcd.',
  forwards: 'kubectl forwards local port {{local}} to port {{remote}} of pod {{pod}}.',
  aboutTunnel: 'Every connection will use this **tunnel** for as long as the command runs.',
  aboutPicked:
    'kubectl picked **one pod** from `{{target}}`. Every connection will be tunneled to it, without load balancing.',
  toProxy: '`kubectl proxy` on port {{port}} adds your credentials to requests that it forwards.',
  toTunnel:
    '`kubectl port-forward` listens on port {{port}}, and opens a tunnel for this connection.',
  allowed:
    'Traffic to {{name}} is limited by NetworkPolicy {{policies, and}}, but this connection gets through.',
  unrestricted: 'No NetworkPolicy selects {{name}} for ingress, so it accepts any client.',
  unresolved: "{{machine}} can't resolve `{{name}}`, so no request is sent.",
  aboutServiceName: 'CoreDNS resolves **Service names**, and by default only pods ask it.',
  aboutIngressHost:
    'An Ingress creates no **DNS record**. Add the name to `/etc/hosts`, or use `curl --resolve`.',
  didForward: 'Forwarded a local port to {{names, and}}',
  didConnect: 'Connected to {{names, and}}',
  didFail: "Couldn't reach {{names, and}}",
  didResolve: 'Resolved {{names, and}}',
  didStream: 'Opened a stream to {{names, and}}',
  caller: 'This is a separate **connection**, opened by {{name}}.',
});

const beats: Readonly<Record<HopKind, Beat>> = {
  dns: 'dns',
  nat: 'service',
  proxy: 'service',
  route: 'routing',
  policy: 'policy',
  arrival: 'response',
  api: 'request',
  kubelet: 'kubelet',
  container: 'kubelet',
};

const hostOf = (address: string) => parseAddress(address).host;
const portOf = (address: string) => address.slice(address.lastIndexOf(':') + 1);
const isLoopback = (address: string) => address.startsWith('127.');

function lookupsOf(answers: readonly Effect<'coredns.answered'>[]): Call['lookups'] {
  const addresses = answers.filter(({ data }) => data.queryType !== 'AAAA');
  const all = addresses.map(({ data }) => ({
    name: data.name.replace(/\.$/, ''),
    addresses: data.values,
  }));
  const found = all.findIndex((each) => each.addresses.length > 0);
  return found < 0 ? all : all.slice(0, found + 1);
}

/** The pod of the process that dialed. A container's process is named `container/pod`. */
const callerOf = (dial: Dial, story: StoryContext): Pod | undefined =>
  podsOn(story.at(dial), dial.place.machine).find(({ metadata }) =>
    dial.place.process.split('/').includes(metadata.name),
  );

const findTunnel = (effects: readonly Effect[]) =>
  effectsOf(effects, 'answer').find(({ data }) => data.request.subresource === 'portforward');

function callOf(dial: Dial, story: StoryContext): Call {
  const { effects } = story;
  const { data } = dial;
  const remote = remoteOf(dial);
  // Every pod has the same loopback address, so the picture uses the pod's own.
  const podIP = isLoopback(remote) ? callerOf(dial, story)?.status?.podIP : undefined;
  const source = podIP ?? data.source;
  const target = podIP === undefined ? data.target : remote.replace(hostOf(remote), podIP);
  const answers = effectsOf(effects, 'coredns.answered').filter(
    (each) => each.event < dial.event && hostOf(each.data.from) === source,
  );
  const name = answers
    .findLast((each) => each.data.values.includes(hostOf(remote)))
    ?.data.name.split('.')[0];
  const lookups = lookupsOf(answers.filter((each) => each.data.name.split('.')[0] === name));
  const call = { machine: dial.place.machine, source, remote, target, lookups };
  if ('code' in data) return { ...call, path: data.path, error: data.code };
  if (data.type === 'net.dropped') {
    const { direction, policies } = data;
    return {
      ...call,
      machine: data.from.machine,
      path: data.dial?.path ?? [],
      drop: { direction, policies },
    };
  }

  return { ...call, path: data.path, status: responseTo(dial, effects)?.data.status };
}

/** For some connections, what they are for matters more than the term of each hop. */
function aboutCall({ remote, path }: Call, isFromPod: boolean): Sentence | undefined {
  const isRewritten = path.some(({ rule }) => rule !== undefined);
  if (isLoopback(remote) && !isRewritten) return isFromPod ? texts.loopback() : texts.localPort();
  return isFromPod && remote.endsWith(':53') ? texts.query() : undefined;
}

/** A response from a stand-in says little about the real application. */
function aboutResponder(snapshot: Snapshot, key: string | undefined): Sentence | undefined {
  const pod = key === undefined ? undefined : snapshot.pod(key)?.pod;
  return pod && aboutStandIn(pod, snapshot);
}

function* hopsOf(call: Call, effect: Effect, story: StoryContext): Iterable<Draft> {
  const { hops = [], stops = [] } = pathModel(story.at(effect), { name: 'path', call }) ?? {};
  const elementIdAt = (stop: Stop | undefined, machine = call.machine) =>
    stop?.pod ? podElementId(stop.pod.key) : machineElementId(machine);
  const [from, to] = [elementIdAt(stops[0]), elementIdAt(stops.at(-1), call.path.at(-1)?.machine)];
  const port = `:${parseAddress(call.remote).port}`;
  const nodes = story
    .at(effect)
    .records('node')
    .map(({ machine }) => machine);
  const entry = call.path.find(({ machine }) => nodes.includes(machine))?.machine;

  for (const [hop, { kind, sentence, about, isFailure, hasResponse }] of hops.entries()) {
    const isAnswered = kind === 'arrival' && (about === undefined || hasResponse);
    const standIn = isAnswered
      ? aboutResponder(story.at(effect), stops.at(-1)?.pod?.key)
      : undefined;
    const travels = kind !== 'dns' && from !== to;
    yield {
      at: effect,
      beat: beats[kind],
      sentence,
      about: aboutCall(call, stops[0]?.pod !== undefined) ?? standIn ?? about ?? texts[kind](),
      closeUp: { name: 'path', call, hop },
      highlighted: [from],
      arrows: travels
        ? [{ ...arrow(from, to, port, isFailure && call.status === undefined), entry }]
        : [],
    };
  }
}

/** Where there are NetworkPolicies, a connection that succeeds needs an explanation too. */
function* allowingPolicies(call: Call, dial: Dial, story: StoryContext): Iterable<Draft> {
  const snapshot = story.at(dial);
  const app = snapshot.application();
  const [source, target] = [app.podAt(call.source), app.podAt(call.target)];
  const isBetweenPods = source !== undefined && target !== undefined && source !== target;
  if (dial.data.type !== 'net.opened' || !isBetweenPods || !enforcesPolicies(app)) return;

  const key = `${target.namespace}/${target.name}`;
  const policies = app.catalog.list('NetworkPolicy', target.namespace);
  const { labels } = target.object.metadata;
  const selecting = policies.filter(({ object }) => isolates(object, labels, 'ingress'));
  const shown = selecting.find(({ object }) => object.spec?.ingress) ?? policies[0];
  if (shown === undefined) return;

  const params = { name: shortPod(key), policies: shortList(selecting.map(({ name }) => name)) };
  yield {
    at: dial,
    beat: 'policy',
    sentence: (selecting.length > 0 ? texts.allowed : texts.unrestricted)(params),
    about: kindTerms.NetworkPolicy(),
    object: shown.ref,
    closeUp: 'match',
    highlighted: [podElementId(key)],
  };
}

/** Whether the connection goes to a port that `kubectl proxy` or `port-forward` has opened. */
const isToKubectl = ({ data }: Dial): boolean =>
  data.type === 'net.opened' && /^kubectl(-\d+)?$/.test(data.to.process);

/** At the other end of a port-forward, the runtime connects to `localhost` inside the pod. */
const isTunnelEnd = (dial: Dial): boolean =>
  dial.actor === 'containerd' && remoteOf(dial).startsWith('localhost:');

/** The API server passes a read on to another server. The read's own step says so. */
const isRelay = (dial: Dial, { command }: StoryContext): boolean =>
  dial.actor === 'kube-apiserver' &&
  effectsOf(command, 'answer').some(({ data }) => data.request.group === 'metrics.k8s.io');

/** Whether the call's target has passed it on, as an ingress controller does. */
const isProxied = ({ target }: Call, story: StoryContext): boolean =>
  story.effects
    .filter(isDial)
    .filter(({ data }) => hostOf(data.source) === hostOf(target))
    .map((dial) => pathModel(story.at(dial), { name: 'path', call: callOf(dial, story) }))
    .some((model) => model?.hops.some(({ kind }) => kind === 'proxy'));

/** A server's error response, if it made lookups or calls of its own first. Those are told before it. */
function lateErrorOf(dial: Dial, story: StoryContext): Effect | undefined {
  const { data } = dial;
  const response = responseTo(dial, story.effects);
  if (response === undefined || response.data.status < 500) return undefined;

  const between = story.effects.filter(({ event }) => event > dial.event && event < response.event);
  const callers = [
    ...between.filter(isDial).map((each) => each.data.source),
    ...effectsOf(between, 'coredns.answered').map((each) => each.data.from),
  ];

  return callers.map(hostOf).includes(hostOf(data.target)) ? response : undefined;
}

export const connection = defineExplainer({
  name: 'connection',
  on: dialTypes,
  beat: 'routing',
  matches: (dial, story) => !isToKubectl(dial) && !isTunnelEnd(dial) && !isRelay(dial, story),
  key: (dial) => `${dial.data.source} ${remoteOf(dial)}`,
  *explain([dial], story) {
    const call = callOf(dial, story);
    const steps = [...hopsOf(call, dial, story)];
    const failsLater = lateErrorOf(dial, story) !== undefined;
    if (story.effects.find((each) => isDial(each) && !isToKubectl(each)) === dial) {
      const answer = steps.at(-1)?.sentence;
      // A proxy responds only after its own call, which the next steps show.
      const shown = failsLater || isProxied(call, story) ? steps.slice(0, -1) : steps;
      for (const step of shown) yield { ...step, answer };
      return yield* allowingPolicies(call, dial, story);
    }

    // A server's own downstream calls work the same way, so each is one expandable step.
    const { hops = [], stops = [] } = pathModel(story.at(dial), { name: 'path', call }) ?? {};
    yield* steps.filter((_, hop) => hops[hop]?.kind === 'proxy');
    if (failsLater) return;

    const about = texts.caller({ name: stops[0]?.title ?? '' });
    for (const last of steps.slice(-1)) yield { ...last, about, details: steps.slice(0, -1) };
  },
  summarize: (dial) => ({
    text: dial.data.type === 'net.opened' ? texts.didConnect : texts.didFail,
    name: remoteOf(dial),
    actor: programOf(
      dial.data.type === 'net.dropped' ? dial.data.from.process : dial.place.process,
    ),
  }),
});

export const lateError = defineExplainer({
  name: 'late-error',
  on: ['response'],
  beat: 'response',
  matches: ({ data }) => data.status >= 500,
  key: ({ place }) => place.process,
  *explain([response], story) {
    const dial = story.effects.filter(isDial).find((each) => lateErrorOf(each, story) === response);
    if (dial !== undefined) yield* [...hopsOf(callOf(dial, story), response, story)].slice(-1);
  },
});

export const localPort = defineExplainer({
  name: 'local-port',
  on: ['net.opened'],
  beat: 'command',
  isSupplementary: true,
  matches: isToKubectl,
  *explain([dial], { command: effects }) {
    const isTunnel = findTunnel(effects) !== undefined;
    // A port-forward whose tunnel can't be opened gives no response either.
    if (!isTunnel && effectsOf(effects, 'response').length === 0) return;

    const text = isTunnel ? texts.toTunnel : texts.toProxy;
    yield {
      at: dial,
      sentence: text({ port: portOf(dial.data.remote) }),
      about: texts.localPort(),
      closeUp: commandCloseUp(effects),
    };
  },
});

export const tunnelEnd = defineExplainer({
  name: 'tunnel-end',
  on: ['net.opened', 'net.failed'],
  beat: 'response',
  isToldAtEnd: true,
  matches: isTunnelEnd,
  *explain([dial], story) {
    const { data } = dial;
    const stream = findTunnel(story.command);
    if (stream === undefined) return;

    const pod = keyOf(stream);
    const status = responseTo(dial, story.command)?.data.status;
    const error = data.type === 'net.failed' ? data.code : undefined;
    const sentence = describeArrival(shortPod(pod), portOf(data.remote), { error, status });
    yield {
      sentence,
      about: aboutResponder(story.at(stream), pod) ?? texts.arrival(),
      object: stream.object,
      closeUp: { name: 'path', stream: 'portforward', server: stream.data.request.server },
      highlighted: [podElementId(pod)],
      answer: sentence,
    };
  },
});

/** A lookup that isn't followed by a connection: `nslookup`, or a name that doesn't exist. */
export const lookup = defineExplainer({
  name: 'lookup',
  on: ['coredns.answered'],
  beat: 'dns',
  key: ({ data }) => data.name.split('.')[0] ?? '',
  *explain(group, story) {
    const dialed = story.effects.filter(isDial).map((dial) => hostOf(remoteOf(dial)));
    const asked = group.filter(({ data }) => data.queryType !== 'PTR');
    if (asked.some(({ data }) => data.values.some((value) => dialed.includes(value)))) return;

    const call = {
      machine: '',
      source: hostOf(group[0].data.from),
      remote: '',
      target: '',
      path: [],
      lookups: lookupsOf(asked),
    };
    for (const step of hopsOf(call, lastOf(group), story))
      yield { ...step, answer: dialed.length > 0 ? undefined : step.sentence };
  },
  summarize: ({ data }) =>
    data.values.length > 0
      ? { text: texts.didResolve, name: data.name.split('.')[0] ?? '' }
      : undefined,
});

/** Why a machine doesn't know a name, if the name belongs to something in the cluster. */
function aboutClusterName(effect: Effect<'dns.failed'>, story: StoryContext): Sentence | undefined {
  const { name } = effect.data;
  const { catalog } = story.at(effect).application();
  const rules = catalog.list('Ingress').flatMap(({ object }) => object.spec?.rules ?? []);
  if (rules.some(({ host }) => host === name)) return texts.aboutIngressHost();

  const isService = catalog
    .list('Service')
    .some((each) => `${each.name}.${each.namespace}.svc.cluster.local.`.startsWith(`${name}.`));

  return isService ? texts.aboutServiceName() : undefined;
}

/** A name from the cluster, used outside a pod. */
export const machineLookup = defineExplainer({
  name: 'machine-lookup',
  on: ['dns.failed'],
  beat: 'dns',
  isToldAtEnd: true,
  matches: (effect, story) => aboutClusterName(effect, story) !== undefined,
  key: ({ data }) => data.name,
  *explain([effect], story) {
    const { name } = effect.data;
    yield {
      sentence: texts.unresolved({ machine: shortMachine(effect.place.machine), name }),
      about: aboutClusterName(effect, story),
      closeUp: commandCloseUp(story.command, 'stderr', printedBy(story.command, 'stderr')),
      highlighted: [machineElementId(effect.place.machine)],
    };
  },
});

export const podStream = defineExplainer({
  name: 'pod-stream',
  on: ['answer'],
  beat: 'request',
  matches: ({ data }) => streams.some((stream) => stream === data.request.subresource),
  *explain([effect], story) {
    const { subresource: stream, server } = effect.data.request;
    const subject = { name: 'path', stream, server, pod: keyOf(effect) } as const;
    const node = story.at(effect).pod(subject.pod)?.pod.spec.nodeName ?? '';
    const stops = [
      actorElementId(effect),
      apiServerElementId(server),
      componentElementId(node, 'kubelet'),
      podElementId(subject.pod),
    ];
    const steps = (pathModel(story.at(effect), subject)?.hops ?? []).map(
      ({ kind, sentence }, hop): Draft => ({
        at: effect,
        beat: beats[kind],
        kind: kind !== 'container' || stream === 'exec' ? 'stream' : undefined,
        sentence,
        about: texts[kind](),
        closeUp: { name: 'path', stream, server, hop },
        highlighted: stops.slice(hop, hop + 2),
        arrows: hop < 2 ? [arrow(stops[hop] ?? '', stops[hop + 1] ?? '', stream)] : [],
      }),
    );
    const isOnlyTransport =
      !story.isMainCommand ||
      story.effects.some(
        (each) => isDial(each) || hasType(each, 'write') || hasType(each, 'coredns.answered'),
      );
    if (!isOnlyTransport || stream === 'portforward') return yield* steps;
    for (const last of steps.slice(-1)) yield { ...last, details: steps.slice(0, -1) };
  },
  summarize: () => ({ text: texts.didStream }),
});

export const portForward = defineExplainer({
  name: 'port-forward',
  on: ['kubectl.forwarding'],
  beat: 'routing',
  key: ({ data }) => String(data.local),
  *explain([effect], { command: effects }) {
    const { pod, target, local, remote } = effect.data;
    const server = effectsOf(effects, 'answer').at(-1)?.data.request.server ?? '';
    const isPicked = /^(?!(po|pods?)\/).*\//.test(target);
    yield {
      sentence: texts.forwards({ local, remote, pod: shortPod(pod) }),
      about: isPicked ? texts.aboutPicked({ target }) : texts.aboutTunnel(),
      object: `Pod/${pod}`,
      closeUp: { name: 'path', stream: 'portforward', server },
      highlighted: [actorElementId(effect), podElementId(pod)],
    };
  },
  summarize: ({ data }) => ({ text: texts.didForward, name: shortPod(data.pod) }),
});
