// A world and its inputs with their virtual times, which can be saved and replayed. It has no
// scene; live-run.ts adds one.
import { applyAction } from '#actions/actions.ts';
import { home } from '#actions/home.ts';
import type { World } from '#kernel/world.ts';
import { downloadPath, failedDownloadPath } from '#wire/downloads.ts';
import { validateCommand } from './commands.ts';
import { GatewayClient } from './gateway-client.ts';
import { maxObjects, ObjectCount, type Host } from './object-limit.ts';
import type { EtcdEvent } from '#programs/control-plane/etcd/events.ts';
import type { OpenedWorld, OpenWorld } from './open-world.ts';
import type { Command, ExternalRequestHead, HomeFile } from '#actions/command.ts';
import type { SkippedInput } from '../protocol.ts';
import type { RecordedInput, Run } from '#actions/run.ts';
import type { Refusal } from '#actions/refusal.ts';
import { snapshotNameOf } from './snapshot-names.ts';
import { Terminals } from './terminals.ts';

/** Thrown by `perform` if a command can't run right now. The command is not recorded. */
export class RefusedCommand extends Error {
  readonly refusal: Refusal;

  constructor(refusal: Refusal) {
    super(`${refusal.key} ${JSON.stringify(refusal.params)}`);
    this.refusal = refusal;
  }
}

/** An input whose unread request body may still be dropped. */
interface SavedInput extends RecordedInput {
  command: Command;
}

/**
 * A world with its inputs. The inputs of the given run are queued, and `advance` plays each at its
 * time.
 */
export class RecordedRun {
  readonly world: World;
  readonly terminals: Terminals;
  readonly gatewayClient: GatewayClient;
  readonly opened: OpenedWorld;
  readonly objectCount = new ObjectCount();
  /** The virtual time at which the run begins. */
  readonly startMs: number;
  private readonly base: Run;
  private readonly inputs: RecordedInput[] = [];
  private waiting: RecordedInput[];
  /** Open external requests. A body that no program reads is dropped from the recording. */
  private readonly openRequests = new Map<number, SavedInput>();
  /** Whether new inputs are recorded. Turn it off to save memory. */
  recording = true;
  /** Called with each input as it is recorded, so that it can be saved elsewhere. */
  onInput: ((input: RecordedInput) => void) | undefined;
  /** Inputs that could not be replayed, e.g. because another version recorded them. */
  readonly leftOut: SkippedInput[] = [];

  constructor(open: OpenWorld, run: Run) {
    const { start: _start, ...booted } = run;
    this.base = snapshotNameOf(run) === undefined ? booted : run;
    this.waiting = [...run.inputs];
    this.opened = open(run);

    const { world, machines, gateway } = this.opened;
    this.world = world;
    this.startMs = world.nowMs;
    world.onEvent('etcd.revision', (data) =>
      this.objectCount.see((data as EtcdEvent & { readonly type: 'etcd.revision' }).changes),
    );
    this.terminals = new Terminals(world);
    this.gatewayClient = new GatewayClient(
      world,
      gateway,
      machines.find((machine) => machine.role === 'client')?.name ?? 'laptop',
    );

    this.gatewayClient.onOver = (id, bodyWasRead) => {
      const kept = this.openRequests.get(id);
      this.openRequests.delete(id);
      if (!bodyWasRead && kept?.command.do === 'request')
        kept.command = { ...kept.command, request: withoutBody(kept.command.request) };
    };
  }

  get nowMs(): number {
    return this.world.nowMs;
  }
  /** The run so far, in replayable form. */
  get run(): Run {
    return { ...this.base, inputs: [...this.inputs, ...this.waiting] };
  }
  /** The number of inputs that haven't been played yet. */
  get waitingCount(): number {
    return this.waiting.length;
  }

  objectLimit(host: Host): number {
    return maxObjects(host, this.base.nodes);
  }

  /** Call between slices of time. @throws `TooManyObjects`. */
  checkSize(host: Host): void {
    // A queued input may still scale down, as when the user corrected a typo.
    if (this.waiting.length > 0) this.objectCount.checkStored(this.objectLimit(host));
    else this.objectCount.checkWanted(this.objectLimit(host));
  }

  /** The number of inputs that have been played. */
  protected get playedCount(): number {
    return this.inputs.length;
  }

  /**
   * Replaces the queued inputs, so that the run's inputs are `inputs`. Returns false and changes
   * nothing if this world has played different inputs, or is already past the time of the next one.
   */
  continueWith(inputs: readonly RecordedInput[]): boolean {
    const later = inputs.slice(this.inputs.length);
    const isOnTheWay =
      this.inputs.every((input, at) => isSameInput(input, inputs[at])) &&
      (later[0]?.atMs ?? Infinity) >= this.nowMs;
    if (isOnTheWay) this.waiting = later;
    return isOnTheWay;
  }

  /**
   * Runs up to and including `untilMs`, playing inputs as they come due. `stopWhen` can stop it
   * after any event.
   */
  advance(untilMs: number, stopWhen?: () => boolean): void {
    for (;;) {
      const next = this.waiting[0];
      if (next === undefined || next.atMs > untilMs) break;
      this.world.run(next.atMs, stopWhen);
      if (this.world.nowMs < next.atMs || (stopWhen !== undefined && stopWhen())) return;
      this.waiting.shift();
      this.replay(next);
      if (stopWhen !== undefined && stopWhen()) return;
    }

    this.world.run(untilMs, stopWhen);
  }

  /** Runs the next kernel event or queued input. Returns false if there is none. */
  step(): boolean {
    const next = this.waiting[0];
    if (next !== undefined && next.atMs <= this.world.nextEventMs) {
      this.advance(next.atMs);
      return true;
    }

    return this.world.step();
  }

  /** Performs a recorded input now. A rejected input is skipped and the run continues. */
  replay({ atMs, command }: RecordedInput): void {
    try {
      this.perform(command);
    } catch (error) {
      if (!(error instanceof RefusedCommand)) throw error;
      this.leftOut.push({ atMs, refusal: error.refusal });
    }
  }

  /**
   * Performs a command after all events that are currently due, so that a replay has the same
   * order. Throws RefusedCommand.
   */
  perform(command: Command): unknown {
    const { world } = this;
    this.record(command);
    this.act(command);
    world.run(world.nowMs);
    return undefined;
  }

  protected record(command: Command): number {
    const { world } = this;
    world.run(world.nowMs);

    const refusal = validateCommand(world, command);
    if (refusal !== undefined) throw new RefusedCommand(refusal);

    const atMs = world.nowMs;
    this.keep({ atMs, command });
    return atMs;
  }

  private keep(input: SavedInput): void {
    const { command } = input;
    if (this.recording) this.inputs.push(input);
    this.onInput?.(input);
    if (command.do === 'request') this.openRequests.set(command.id, input);
  }

  protected act(command: Command): void {
    const { world, terminals } = this;
    switch (command.do) {
      case 'run':
        if (command.file !== undefined) this.save(command.machine, [command.file]);
        for (const { url, text } of command.downloads ?? [])
          world.machine(command.machine).writeFile(downloadPath(url), text);
        return terminals.run(command);
      case 'download':
        if (command.text !== undefined)
          world.machine(command.machine).writeFile(downloadPath(command.url), command.text);
        else
          world
            .machine(command.machine)
            .writeFile(failedDownloadPath(command.url.split('/')[2] ?? ''), '');
        return terminals.answerFetch(command);
      case 'input':
        return terminals.type(command, command.text);
      case 'interrupt':
        return terminals.interrupt(command, command.isForced === true);
      case 'edit':
        return terminals.edit(command);
      case 'save':
        for (const name of command.removes ?? [])
          world.machine(command.machine).removeFile(`${home}/${name}`);
        return this.save(command.machine, command.files);
      case 'request':
      case 'request-data':
      case 'request-end':
        return this.gatewayClient.perform(command);
      case 'webhook-answer':
        return this.opened.webhooks.answer(command.id, command.answer);
      default:
        return applyAction(world, command);
    }
  }

  private save(machine: string, files: readonly HomeFile[]): void {
    for (const { name, text } of files)
      this.world.machine(machine).writeFile(`${home}/${name}`, text);
  }
}

/**
 * Two worlds share their command objects, except that each drops the unread body of a request
 * independently. A Redo brings the page's copies.
 */
function isSameInput({ atMs, command }: RecordedInput, other: RecordedInput | undefined): boolean {
  if (other?.atMs !== atMs) return false;
  return (
    other.command === command ||
    (command.do === 'request' &&
      other.command.do === 'request' &&
      other.command.id === command.id) ||
    JSON.stringify(other.command) === JSON.stringify(command)
  );
}

function withoutBody({
  body: _body,
  bytes: _bytes,
  unread: _unread,
  ...head
}: ExternalRequestHead): ExternalRequestHead {
  return head;
}
