// One world's network: its connections, the routes and faults that apply to packets, and their
// trace events.
import type {
  DialOptions,
  TrafficClass,
  ListenOptions,
  NetworkErrorShape,
  PathHop,
  Random,
  SocketStatus,
  Transport,
} from '../host.ts';
import type { NetworkProcess } from './network-process.ts';
import type { Runner } from '../runner.ts';
import type { Task } from '../task.ts';
import { Timer } from '../waits.ts';
import type { FaultRule, KernelEvent, Place, DeliveryDecision } from '../world.ts';
import { splitAddress } from './cidr.ts';
import { Delivery, Socket, type SocketServices, type SocketOwner } from './connection.ts';
import { Conntrack } from './conntrack.ts';
import { decideVerdict } from './faults.ts';
import { SimListener } from './listener.ts';
import { NetworkError } from './network-error.ts';
import {
  type DroppedPacket,
  route,
  routesBack,
  type Namespace,
  type RoutedMachine,
  type RouteResult,
  type RouteWorld,
} from './route.ts';

const ownerOf = (holder: SocketOwner): Pick<SocketStatus, 'pid' | 'process'> => ({
  pid: (holder as NetworkProcess).pid,
  process: holder.place.process,
});

/** The two sockets of connection n have the ids 2n and 2n + 1. */
const connectionIdOf = (socket: Socket) => socket.id >> 1;
const peerIdOf = (socket: Socket) => socket.id ^ 1;
const isDialer = (socket: Socket) => (socket.id & 1) === 0;
/** A message is mixed into the history hash as one of these codes. */
export const messageCodes = { delivered: 1, lost: 2 };

/** The delays between connection attempts. TCP doubles its timeout each time (RFC 6298). */
const synRetryMs = [1000, 2000, 4000, 8000, 16_000, 32_000];
const defaultDialTimeoutMs = 30_000;
const localLatencyMs = 0.02;

export interface FabricWorld {
  readonly runner: Runner;
  readonly random: Random;
  machineByAddress(address: string): RoutedMachine | undefined;
  emit(place: Place, event: KernelEvent): number;
  report(place: Place, event: KernelEvent): void;
  readonly tracing: boolean;
  countEvent(kind: number): number;
}

export class Fabric implements SocketServices, RouteWorld {
  readonly runner: Runner;
  readonly faults = new Map<string, FaultRule>();
  /** All open sockets, by id. */
  readonly ends = new Map<number, Socket>();
  readonly conntrack = new Conntrack();
  latency: (from: string, to: string) => number;
  private readonly world: FabricWorld;
  private nextConnection = 0;
  private nextPort = 32_768;

  constructor(world: FabricWorld, latency: (from: string, to: string) => number) {
    this.world = world;
    this.runner = world.runner;
    this.latency = latency;
  }

  get nowMs(): number {
    return this.runner.queue.nowMs;
  }
  get random(): Random {
    return this.world.random;
  }
  machineByAddress(address: string): RoutedMachine | undefined {
    return this.world.machineByAddress(address);
  }

  private oneWayMs(from: string, to: string): number {
    return from === to ? localLatencyMs : this.latency(from, to);
  }

  private verdictFor(
    from: Place,
    to: Place,
    family: TrafficClass,
    transport: Transport,
  ): DeliveryDecision {
    if (this.faults.size === 0 || from.machine === to.machine) return 'pass';
    return decideVerdict(
      this.faults.values(),
      { from, to, family, transport, bytes: 0 },
      this.random,
    );
  }

  planDelivery(
    from: Socket,
    to: Socket,
  ): { readonly verdict: DeliveryDecision; readonly latencyMs: number } {
    return {
      verdict: this.verdictFor(from.holder.place, to.holder.place, from.family, from.transport),
      latencyMs: this.oneWayMs(from.holder.machineName, to.holder.machineName),
    };
  }

  traceMessage(
    from: Socket,
    to: Socket,
    family: TrafficClass,
    note: string,
    body: unknown,
    arriveMs: number,
    lost: boolean,
  ): number {
    if (!this.world.tracing)
      return this.world.countEvent(lost ? messageCodes.lost : messageCodes.delivered);
    return this.world.emit(from.holder.place, {
      type: 'net.message',
      connection: connectionIdOf(from),
      from: from.holder.place,
      to: to.holder.place,
      family,
      note,
      arriveMs,
      lost,
      body,
    });
  }

  closed(end: Socket, error: NetworkErrorShape | undefined): void {
    if (!this.ends.delete(end.id)) return;
    (end.holder as NetworkProcess).ends.delete(end);
    this.conntrack.closed(end, this.nowMs);
    if (!this.ends.has(peerIdOf(end)))
      this.world.emit(end.holder.place, {
        type: 'net.closed',
        connection: connectionIdOf(end),
        ...(error === undefined ? {} : { error: error.message }),
      });
    else if (this.faults.size > 0 && end.family === 'data' && isDialer(end))
      this.world.report(end.holder.place, {
        type: 'net.abandoned',
        connection: connectionIdOf(end),
      });
  }

  listen(process: NetworkProcess, address: string, options: ListenOptions): SimListener {
    const transport = options.transport ?? 'tcp';
    if (address.startsWith('unix:')) return this.listenUnix(process, address, options);

    const { ip, port: wanted } = splitAddress(address);
    const namespace = process.namespace;
    const wildcard = ip === '' || ip === '0.0.0.0' || ip === '::' || ip === '[::]';
    if (
      !wildcard &&
      ip !== 'localhost' &&
      !ip.startsWith('127.') &&
      !namespace.addresses.includes(ip)
    )
      throw new NetworkError(
        'EADDRNOTAVAIL',
        `listen ${transport} ${address}: bind: cannot assign requested address`,
      );

    const port = wanted === 0 ? this.ephemeral() : wanted;
    const portText = address.endsWith(':*') ? '*' : port;
    const key = `${transport}/${portText}`;
    const open = (namespace.ports.get(key) ?? []) as SimListener[];
    const clash = open.some((each) => each.ip === '' || wildcard || each.ip === ip);
    if (clash)
      throw new NetworkError(
        'EADDRINUSE',
        `listen ${transport} ${address}: bind: address already in use`,
      );

    const listener = new SimListener(this.runner, {
      address: `${wildcard ? '0.0.0.0' : ip}:${portText}`,
      ip: wildcard ? '' : ip,
      port,
      family: options.family,
      holder: process,
      onClose: (closed) => {
        namespace.ports.set(
          key,
          ((namespace.ports.get(key) ?? []) as SimListener[]).filter((each) => each !== closed),
        );
        process.listeners.delete(closed);
      },
    });
    namespace.ports.set(key, [...open, listener]);
    process.listeners.add(listener);
    if (transport === 'tcp')
      this.world.emit(process.place, {
        type: 'net.listening',
        ip: addressOf(process),
        address: listener.address,
      });
    return listener;
  }

  private listenUnix(
    process: NetworkProcess,
    address: string,
    options: ListenOptions,
  ): SimListener {
    const sockets = process.machine.sockets;
    if (sockets.has(address))
      throw new NetworkError(
        'EADDRINUSE',
        `listen unix ${address.slice(5)}: bind: address already in use`,
      );

    const listener = new SimListener(this.runner, {
      address,
      ip: address,
      port: 0,
      family: options.family,
      holder: process,
      onClose: (closed) => {
        sockets.delete(address);
        process.listeners.delete(closed);
      },
    });
    sockets.set(address, listener);
    process.listeners.add(listener);
    return listener;
  }

  private ephemeral(): number {
    this.nextPort = this.nextPort >= 60_999 ? 32_768 : this.nextPort + 1;
    return this.nextPort;
  }

  listenerAt(
    namespace: Namespace,
    transport: Transport,
    ip: string,
    port: number,
  ): SimListener | undefined {
    // A listener on `*` accepts connections to every port that isn't otherwise bound.
    const bound = namespace.ports.get(`${transport}/${port}`);
    const open = (bound ?? namespace.ports.get(`${transport}/*`)) as SimListener[] | undefined;
    const loopback = ip === '' || ip === 'localhost' || ip.startsWith('127.');
    return open?.find(
      (each) =>
        each.ip === '' ||
        each.ip === ip ||
        (loopback && (each.ip === 'localhost' || each.ip.startsWith('127.'))),
    );
  }

  /** Routes the packet and applies the fault rules. A lost reply counts as a lost packet. */
  tryRoute(
    process: NetworkProcess,
    transport: Transport,
    address: string,
    family: TrafficClass,
    start = process.namespace,
  ): RouteResult {
    const result = route(this, start, transport, address);
    if (result.kind !== 'reached') {
      if (result.dropped !== undefined)
        this.traceDrop(process, { remote: address, path: result.hops }, result.dropped);
      return result;
    }

    const target = result.namespace.machine;
    for (const link of result.links) {
      const from = { machine: link.from.name, process: process.name };
      const to = { machine: link.to.name, process: '' };
      if (
        this.verdictFor(from, to, family, transport) === 'drop' ||
        this.verdictFor(to, from, family, transport) === 'drop'
      )
        return { kind: 'lost', hops: result.hops, links: result.links };
    }

    if (target !== process.machine && !routesBack(this, target, result.source))
      return { kind: 'lost', hops: result.hops, links: result.links };
    return result;
  }

  /**
   * Traces the drop on the machine whose filter dropped the packet. The event becomes the cause of
   * the sender's next steps.
   */
  private traceDrop(
    process: NetworkProcess,
    dial: { readonly remote: string; readonly path: RouteResult['hops'] },
    { machine, policies, direction, ...packet }: DroppedPacket,
  ): void {
    this.world.emit(
      { machine: machine.name, process: '' },
      {
        type: 'net.dropped',
        dial,
        from: process.place,
        source: packet.source,
        target: `${packet.target}:${packet.port}`,
        transport: packet.transport,
        direction,
        policies,
      },
    );
  }

  *dial(process: NetworkProcess, address: string, options: DialOptions): Task<Socket> {
    const transport = options.transport ?? 'tcp';
    if (address.startsWith('unix:')) return yield* this.dialUnix(process, address, options);

    const deadline = this.nowMs + (options.timeoutMs ?? defaultDialTimeoutMs);
    const wanted: TrafficClass = options.family ?? 'control';
    const start =
      options.namespace === undefined ? process.namespace : process.machine.find(options.namespace);

    for (let attempt = 0; ; attempt++) {
      const found = this.tryRoute(process, transport, address, wanted, start);
      try {
        if (found.kind === 'unreachable')
          throw new NetworkError(
            'ENETUNREACH',
            `dial ${transport} ${address}: connect: network is unreachable`,
          );
        if (found.kind === 'refused') {
          yield* this.runner.sleep(localLatencyMs);
          throw new NetworkError(
            'ECONNREFUSED',
            `dial ${transport} ${address}: connect: connection refused`,
          );
        }

        if (found.kind === 'reached') {
          const end = yield* this.connect(process, address, transport, options, found);
          if (end !== undefined) return end;
        }

        const waitMs = Math.min(
          synRetryMs[Math.min(attempt, synRetryMs.length - 1)] as number,
          deadline - this.nowMs,
        );
        const isDropped = found.kind !== 'reached' && found.dropped !== undefined;
        if (attempt === 0 && !isDropped)
          this.traceFailure('net.unanswered', wanted, process, address, found, 'ETIMEDOUT');
        if (waitMs > 0) yield* this.runner.sleep(waitMs);
        if (this.nowMs >= deadline)
          throw new NetworkError('ETIMEDOUT', `dial ${transport} ${address}: i/o timeout`);
      } catch (error) {
        if (error instanceof NetworkError)
          this.traceFailure('net.failed', wanted, process, address, found, error.code);
        throw error;
      }
    }
  }

  /** An application's failed dial is an event. A DNS query's is a report, and others are neither. */
  private traceFailure(
    type: 'net.failed' | 'net.unanswered',
    family: TrafficClass,
    process: NetworkProcess,
    remote: string,
    found: RouteResult,
    code: string,
  ): void {
    if (family !== 'data' && family !== 'dns') return;

    const target = found.kind === 'reached' ? `${found.ip}:${found.port}` : '';
    const failure = { type, source: addressOf(process), remote, target, path: found.hops, code };
    if (family === 'data') this.world.emit(process.place, failure);
    else this.world.report(process.place, failure);
  }

  /** Performs the handshake over a known route. Returns undefined if it is lost. */
  private *connect(
    process: NetworkProcess,
    address: string,
    transport: Transport,
    options: DialOptions,
    found: RouteResult & { kind: 'reached' },
  ): Task<Socket | undefined> {
    const machine = found.namespace.machine;
    const oneWayMs = this.oneWayMs(process.machine.name, machine.name);
    const roundTrip = transport === 'tcp';
    if (roundTrip) yield* this.runner.sleep(oneWayMs);
    if (!machine.on) return undefined;

    const listener = this.listenerAt(found.namespace, transport, found.ip, found.port);
    if (listener === undefined) {
      if (roundTrip) yield* this.runner.sleep(oneWayMs);
      throw new NetworkError(
        'ECONNREFUSED',
        `dial ${transport} ${address}: connect: connection refused`,
      );
    }

    const family = options.family ?? listener.family ?? 'control';
    const end = this.join(process, listener, {
      address,
      transport,
      family,
      path: found.hops,
      source: found.source,
      target: `${found.ip}:${found.port}`,
    });
    if (roundTrip) yield* this.runner.sleep(oneWayMs);
    if (options.keepAlive !== undefined && end.open)
      end.keepAlive(options.keepAlive.idleMs, options.keepAlive.timeoutMs);
    return end;
  }

  private *dialUnix(process: NetworkProcess, address: string, options: DialOptions): Task<Socket> {
    yield* this.runner.sleep(localLatencyMs);

    const listener = process.machine.sockets.get(address);
    if (listener === undefined)
      throw new NetworkError(
        'ECONNREFUSED',
        `dial unix ${address.slice(5)}: connect: no such file or directory`,
      );
    return this.join(process, listener, {
      address,
      transport: 'tcp',
      family: options.family ?? listener.family ?? 'runtime',
      path: [],
      source: address,
      target: address,
    });
  }

  private join(
    process: NetworkProcess,
    listener: SimListener,
    options: {
      address: string;
      transport: Transport;
      family: TrafficClass;
      path: readonly PathHop[];
      source: string;
      target: string;
    },
  ): Socket {
    const id = this.nextConnection++ << 1;
    const server = listener.holder as NetworkProcess;
    const unix = options.address.startsWith('unix:');
    const client = unix ? options.source : `${options.source}:${this.ephemeral()}`;
    const { transport, family, path } = options;
    const near = new Socket(this, {
      transport,
      family,
      path,
      id,
      local: client,
      remote: options.address,
      holder: process,
      isMachineUp: process.machine.upCheck(),
      bootId: process.machine.bootId,
    });
    const far = new Socket(this, {
      transport,
      family,
      path,
      id: id + 1,
      local: options.target,
      remote: client,
      holder: server,
      isMachineUp: server.machine.upCheck(),
      bootId: server.machine.bootId,
    });
    near.peer = far;
    far.peer = near;
    this.ends.set(near.id, near);
    this.ends.set(far.id, far);
    process.ends.add(near);
    server.ends.add(far);

    const cause = this.world.emit(process.place, {
      type: 'net.opened',
      connection: id >> 1,
      from: process.place,
      to: server.place,
      source: addressOf(process),
      remote: options.address,
      target: options.target,
      path,
      family: options.family,
    });
    listener.offer(far, cause);
    return near;
  }

  sockets(namespace: Namespace): readonly SocketStatus[] {
    const found: SocketStatus[] = [];
    for (const [key, listeners] of namespace.ports)
      for (const { address, holder } of listeners as readonly SimListener[])
        found.push({
          transport: key.startsWith('udp') ? 'udp' : 'tcp',
          local: address,
          ...ownerOf(holder),
        });
    for (const { transport, local, remote, holder } of this.ends.values())
      if ((holder as NetworkProcess).namespace === namespace && !local.startsWith('unix:'))
        found.push({ transport, local, remote, ...ownerOf(holder) });
    return found;
  }

  /** Messages in flight, in the order in which they were sent. */
  inFlight(): Delivery[] {
    const found: Delivery[] = [];
    for (const due of this.runner.queue.planned())
      if (due instanceof Delivery && !due.message.fin) found.push(due);
    return found.sort((a, b) => a.cause - b.cause);
  }

  /**
   * Delays the message that was sent in event `id`, or drops it if `delayMs` is undefined. This
   * also affects the messages behind it on its connection. Returns false if the message is no
   * longer in flight.
   */
  intercept(id: number, delayMs: number | undefined): boolean {
    const all: Delivery[] = [];
    for (const due of this.runner.queue.planned()) if (due instanceof Delivery) all.push(due);
    const wanted = all.find((each) => each.cause === id && !each.message.fin);
    if (wanted === undefined) return false;

    const behind = all.filter(
      (each) =>
        each.from === wanted.from &&
        (each.atMs > wanted.atMs || (each.atMs === wanted.atMs && each.seq >= wanted.seq)),
    );
    behind.sort((a, b) => a.atMs - b.atMs || a.seq - b.seq);
    if (delayMs === undefined) wanted.from.lose(behind);
    else wanted.from.hold(behind, delayMs);
    this.world.emit(wanted.from.holder.place, {
      type: 'net.intercepted',
      message: id,
      ...(delayMs === undefined
        ? { what: 'dropped' }
        : { what: 'delayed', arriveMs: wanted.atMs + delayMs }),
    });

    return true;
  }

  /** Closes a dead process's sockets. The peers get a reset, except after a power loss. */
  release(process: NetworkProcess, silently: boolean): void {
    for (const listener of [...process.listeners]) {
      if (!silently) listener.close();
      else listener.open = false;
    }

    process.listeners.clear();
    for (const end of [...process.ends]) {
      if (silently) {
        end.vanish();
        this.closed(end, undefined);
      } else end.abort();
    }

    process.ends.clear();
  }

  later(delayMs: number, action: () => void): Timer {
    const timer = new Timer(action);
    this.runner.queue.after(delayMs, timer);
    return timer;
  }
}

const addressOf = (process: NetworkProcess): string => process.namespace.addresses[0] ?? '';
