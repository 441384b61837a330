// The overviews of a dot and of a connection: who tells whom what, and why.
import { defineTexts, type Sentence } from '#text/text.ts';
import { first } from '#lib/order.ts';
import type { MessageEvent, Place, TraceEvent } from '#kernel/world.ts';
import { cutsRaft } from '../../record/network-rules.ts';
import { shortMachine, shortPod } from '../../record/names.ts';
import type { WireRecord } from '../../record/records.ts';
import type { TraceStore } from '../../record/trace-store.ts';
import { containerOfProcess } from '../../record/well-known.ts';
import { messageLabels, messagePurposes, messageStakes } from '../../record/message-kinds.ts';
import { ofType } from '../../model/snapshot.ts';
import { lastRequest, requestLabel } from './api-server.ts';
import type { Block, BlockOf, Box, Fact, Overview, SelectedCall, Sources } from './model.ts';
import { noteMore } from './blocks.ts';
import { podBox } from './boxes.ts';
import { isPast, recentEvents, walkTrace } from './sources.ts';
import { ago, common } from './texts.ts';
import { frameOf, readMessage, requestLines, type ReadMessage } from './read-message.ts';

const texts = defineTexts('overview.message', {
  data: 'Data',
  unknown: '{{from, part, The}} sends this request to {{to, part, the}}.',
  previous: 'Previous message',
  earlier: '{{seconds}} s earlier',
  answer: 'Response',
  took: 'Duration',
  result: 'Result',
  lost: 'lost in transit',
  connected: 'connected',
  closed: 'not connected',
  off: '{{machine}} is powered off',
  idle: 'no recent requests',
  cut: 'cut',
  identity: 'Client',
  span: 'In the last {{seconds}} s',
  count: { one: '1 message', other: '{{count}} messages' },
  quiet: 'No request was sent here recently.',
  followers: 'Followers talk only to the leader. They need this connection for an election.',
  kubectl: 'kubectl connects only while a command runs.',
  forwards: 'The load balancer checks this API server, and forwards its clients’ requests.',
  stores: 'The API server keeps every object in etcd, and watches it for changes.',
  viaService:
    'A request from {{from, part}} to Service {{service}}. The node’s Service rules pick the endpoint.',
  direct: 'A request from {{from, part}} straight to {{address}}.',
});

/** How far to look for related messages. */
const windowMs = 30_000;
const maxKinds = 6;

const messageOf = (event: TraceEvent | undefined) =>
  event?.data.type === 'net.message' ? (event.data as MessageEvent) : undefined;

const isSame = (a: Place, b: Place): boolean => a.machine === b.machine && a.process === b.process;

function placeBox({ machine, process }: Place): Box {
  const label = common.program({ program: containerOfProcess(process) });
  const isWholeMachine = machine === process || machine === 'laptop';
  return isWholeMachine
    ? { label, id: `machine:${machine}` }
    : { label, note: shortMachine(machine), id: `process:${machine}/${process}` };
}

/** A load balancer only passes a message on, so this looks for the one that it received. */
function senderOf(trace: TraceStore, event: TraceEvent, message: MessageEvent): Place {
  const received = messageOf(trace.event(trace.ancestor(event.cause, 'net.message', 4)));
  return received !== undefined && received.body === message.body ? received.from : message.from;
}

const fullName = ({ topic = '', name = '' }: ReadMessage): string => `${topic} ${name}`.trim();

function purposeOf(trace: TraceStore, event: TraceEvent, message: MessageEvent): Sentence {
  const read = readMessage(message);
  const sender = senderOf(trace, event, message);
  const from = containerOfProcess(sender.process);
  if (read === undefined)
    return texts.unknown({ from, to: containerOfProcess(message.to.process) });

  return messagePurposes[read.kind]({
    from,
    machine: shortMachine(sender.machine),
    peer: shortMachine(message.to.machine),
    name: fullName(read),
  });
}

function findNear(
  trace: TraceStore,
  event: TraceEvent,
  step: 1 | -1,
  matches: (other: TraceEvent) => boolean,
) {
  for (const other of walkTrace(trace, event.id + step, step)) {
    if (Math.abs(other.atMs - event.atMs) > windowMs) break;
    if (matches(other)) return other;
  }

  return undefined;
}

function outcomeOf(trace: TraceStore, event: TraceEvent, message: MessageEvent): readonly Fact[] {
  if (message.lost) return [{ label: texts.result(), value: texts.lost(), isBad: true }];

  const took = ({ arriveMs }: MessageEvent) => ({
    label: texts.took(),
    value: `${Math.round((arriveMs - event.atMs) * 100) / 100} ms`,
  });
  const request = frameOf(message);
  if (request?.kind !== 'request') return [took(message)];

  const statusIn = (other: MessageEvent | undefined) => {
    const frame = other?.connection === message.connection ? frameOf(other) : undefined;
    return frame?.kind === 'response' && frame.stream === request.stream
      ? frame.response.status
      : 0;
  };

  const answer = messageOf(findNear(trace, event, 1, (other) => statusIn(messageOf(other)) > 0));
  if (answer === undefined) return [{ label: texts.answer(), value: common.none() }];

  return [
    { label: texts.answer(), value: `HTTP ${statusIn(answer)}`, isBad: statusIn(answer) >= 400 },
    took(answer),
  ];
}

/** Undefined once the trace has dropped the message. */
export function messageOverview(sources: Sources, id: number): Overview | undefined {
  const { trace } = sources;
  const event = trace.event(id);
  const message = messageOf(event);
  if (event === undefined || message === undefined) return undefined;

  const read = readMessage(message);
  const lines = requestLines(message);
  const previous = findNear(trace, event, -1, (each) => {
    const other = messageOf(each);
    return other?.connection === message.connection && requestLines(other)[0] === lines[0];
  });
  // The network doesn't mark a message as lost if it reaches a machine that has no power.
  const { machine } = message.to;
  const isUnheard = sources.snapshotAt(event.atMs).isOff(machine);
  const facts: Fact[] = isUnheard
    ? [
        {
          label: common.status(),
          value: texts.off({ machine: shortMachine(machine) }),
          isBad: true,
        },
      ]
    : [...outcomeOf(trace, event, message)];
  if (previous !== undefined)
    facts.push({
      label: texts.previous(),
      value: texts.earlier({ seconds: Math.round((event.atMs - previous.atMs) / 10) / 100 }),
    });

  const login = findNear(
    trace,
    event,
    1,
    (each) =>
      each.data.type === 'apiserver.authenticated' &&
      messageOf(trace.event(trace.ancestor(each.id, 'net.message', 4)))?.body === message.body,
  );
  const user = login && ofType([login], 'apiserver.authenticated')[0]?.data.user;
  const blocks: Block[] = [
    {
      shape: 'exchange',
      from: placeBox(message.from),
      to: placeBox(message.to),
      arrows: [
        {
          label: read
            ? messageLabels[read.kind]({ name: read.topic ?? '' })
            : (lines[0]?.split(' ')[0] ?? ''),
          line: user && common.as({ user }),
          tone: message.lost || isUnheard ? 'bad' : 'accent',
        },
      ],
    },
  ];
  if (lines.length > 0) blocks.push({ shape: 'code', lines });

  return {
    sentMs: event.atMs,
    sentence: purposeOf(trace, event, message),
    stake: read && messageStakes[read.kind]?.(),
    facts,
    diagram: { name: 'message', blocks },
  };
}

export function callOverview({ shown }: Sources, { call, failure }: SelectedCall): Overview {
  const { host, port } = call.address;
  const pods = shown.records('pod');
  const caller = pods.find(({ name }) => call.from.process.endsWith(`/${name}`));
  // Pods on the host's network share their node's address.
  const [callee, another] = pods.filter(({ ip, mark }) => ip === host && mark !== 'done');
  const from = call.from.machine === 'traffic' ? 'visitors' : shortPod(call.from.process);
  const service = call.service?.replace(/.*\//, '');
  const address = port === undefined ? host : `${host}:${port}`;

  return {
    sentence:
      service === undefined ? texts.direct({ from, address }) : texts.viaService({ from, service }),
    facts: [
      { label: texts.result(), value: failure ?? texts.connected(), isBad: failure !== undefined },
      { label: common.address(), value: address },
    ],
    diagram: {
      name: 'message',
      blocks: [
        {
          shape: 'exchange',
          from: caller ? podBox(caller) : { label: common.program({ program: from }) },
          to: callee && !another ? podBox(callee) : { label: host },
          arrows: [
            { label: service ? `Service ${service}` : address, tone: failure ? 'bad' : 'accent' },
          ],
        },
      ],
    },
  };
}

type Ends = Pick<WireRecord, 'from' | 'to'>;

/** For the connections that no single kind of message sums up. */
function roleOf({ present }: Sources, { from, to }: Ends): Sentence | undefined {
  if (from.process === 'kubectl') return texts.kubectl();
  if (from.process === 'load-balancer') return texts.forwards();
  if (from.process === 'kube-apiserver' && to.process === 'etcd') return texts.stores();

  const followers = present.records('process').filter(({ raft }) => raft?.role === 'follower');
  const isFollower = (end: Place) =>
    followers.some(({ machine, name }) => isSame(end, { machine, process: name }));

  return isFollower(from) && isFollower(to) ? texts.followers() : undefined;
}

/** Why nothing gets through, although messages may still be sent. */
function obstacleOf({ present }: Sources, { from, to }: Ends): Sentence | undefined {
  const off = [from, to].find(({ machine }) => present.isOff(machine));
  if (off !== undefined) return texts.off({ machine: shortMachine(off.machine) });

  const isRaft = from.process === 'etcd' && to.process === 'etcd';
  const isCut = isRaft
    ? present.records('fault').some(({ rule }) => cutsRaft(rule, from.machine, to.machine))
    : present.infrastructure.cutsBetween(from.machine, to.machine).length > 0;

  return isCut ? texts.cut() : undefined;
}

export function connectionOverview(sources: Sources, ends: Ends): Overview {
  const { present, trace } = sources;
  const { from, to } = ends;
  const joins = (each: Ends) =>
    (isSame(each.from, from) && isSame(each.to, to)) ||
    (isSame(each.from, to) && isSame(each.to, from));

  const { events, spanMs } = recentEvents(sources, windowMs);
  const sent = events.flatMap((event) => {
    const message = messageOf(event);
    if (message === undefined || !joins(message)) return [];

    const read = readMessage(message);
    return read || frameOf(message)?.kind === 'request'
      ? { event, message, read, isBack: isSame(message.to, from) }
      : [];
  });
  const kinds = [
    ...Map.groupBy(
      sent,
      ({ read, message, isBack }) =>
        `${isBack} ${read ? read.kind + read.topic : requestLines(message)[0]}`,
    ).values(),
  ]
    .flatMap((group) => (group[0] === undefined ? [] : { ...group[0], count: group.length }))
    .sort((a, b) => b.count - a.count)
    .sort(first(({ read }) => read !== undefined))
    .sort(first(({ read }) => read !== undefined && read.kind in messageStakes));

  const obstacle = obstacleOf(sources, ends);
  const arrows: BlockOf<'exchange'>['arrows'][number][] = kinds
    .slice(0, maxKinds)
    .map(({ event, message, read, isBack, count }) => ({
      label: read
        ? messageLabels[read.kind]({ name: read.topic ?? '' })
        : (requestLines(message)[0] ?? texts.data()),
      note: `×${count}`,
      tone: message.lost || obstacle ? 'bad' : undefined,
      id: `message:${event.id}`,
      isBack,
    }));
  const last =
    from.process === 'kubectl' && arrows.length === 0 ? lastRequest(sources, present) : undefined;
  if (last !== undefined)
    arrows.push({ label: requestLabel(last), note: ago(present.atMs - last.atMs) });
  if (arrows.length === 0) arrows.push({ label: texts.idle(), tone: obstacle && 'bad' });

  const wire = present.records('wire').find(joins);
  const facts: Fact[] = [
    {
      label: common.status(),
      value: obstacle ?? (wire ? texts.connected() : texts.closed()),
      isBad: obstacle !== undefined,
    },
    {
      label: texts.span({ seconds: Math.ceil(spanMs / 1000) }),
      value: texts.count({ count: sent.length }),
    },
  ];
  // A load balancer's connections carry the identities of all its clients, and each controller has its own.
  if (wire?.identity && !['load-balancer', 'kube-controller-manager'].includes(from.process))
    facts.push({ label: texts.identity(), value: wire.identity });

  const [main] = kinds;
  const role = roleOf(sources, ends);
  return {
    isPresent: isPast(sources),
    sentence: role ?? (main ? purposeOf(trace, main.event, main.message) : texts.quiet()),
    stake: role === undefined && main?.read ? messageStakes[main.read.kind]?.() : undefined,
    facts,
    diagram: {
      name: 'connection',
      blocks: [
        { shape: 'exchange', from: placeBox(from), to: placeBox(to), arrows },
        ...noteMore(kinds.length - maxKinds),
      ],
    },
  };
}
