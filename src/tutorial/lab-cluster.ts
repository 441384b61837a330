// Makes the cluster behave like the local ones that labs assume. Each add-on starts when it's first
// needed, which keeps the first command fast, and Services answer on localhost.
import { markAutomatic } from '#actions/automatic-line.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { ApiObject } from '#api/meta/object.ts';
import type { BlockRun } from './block-run.ts';
import type { Cluster, Reader } from './context.ts';
import { relayArgumentsFor } from './localhost-ports.ts';
import {
  addOnKinds,
  findAssumedContext,
  findComingClaims,
  findNeededAddOns,
  type Installation,
} from './needed-add-ons.ts';
import type { TerminalState } from './terminal-state.ts';

const background = { isBackground: true } as const;
/** How long the relay takes to open its ports, or to close them. */
const relayMs = 100;

interface Occasion {
  readonly nextCommand?: string;
  /** The text that the next command is about to apply. */
  readonly manifest?: string;
  /** The command that has just ended, if it isn't simulated. */
  readonly unsimulated?: string;
}

export class LabCluster {
  private readonly cluster: Cluster;
  private readonly openTerminal: () => TerminalState;
  private installer: TerminalState | undefined;
  /** An add-on is started only once, so that a tutorial can delete it. */
  private readonly started = new Set<string>();
  /** Installations share a terminal, so each waits for the previous one. */
  private installing: Promise<void> = Promise.resolve();
  private relay: TerminalState | undefined;
  private relayArguments = '';

  constructor(cluster: Cluster, openTerminal: () => TerminalState) {
    this.cluster = cluster;
    this.openTerminal = openTerminal;
  }

  /** Resolves when the add-ons that the objects or the occasion need are ready. */
  async startAddOns(run: BlockRun, reader: Reader, occasion: Occasion = {}): Promise<void> {
    const { nextCommand = '', manifest = '', unsimulated } = occasion;
    const stored = await this.objects();
    const objects = [...stored, ...findComingClaims(manifest, stored)];
    const addOns = findNeededAddOns(objects, nextCommand, reader.pageCommands, unsimulated);
    const context = findAssumedContext(nextCommand, reader.pageCommands);

    for (const addOn of context === undefined ? addOns : [context, ...addOns]) {
      if (this.started.has(addOn.name)) continue;

      this.started.add(addOn.name);
      if (addOn !== context) run.noteAddOn(addOn.name);
      this.installing = this.installing
        .then(() => this.install(addOn))
        .catch((error: Error) => run.fail(error.message));
    }

    await this.installing;
  }

  /** Forwards localhost's ports to the current Services, except for the ports that `isTaken`. */
  async forwardPorts(isTaken: (port: number) => boolean): Promise<void> {
    const wanted = relayArgumentsFor(await this.objects(), isTaken);
    if (wanted === this.relayArguments) return;

    await this.releasePorts();
    if (wanted === '') return;

    this.relay ??= this.openTerminal();
    this.relayArguments = wanted;
    await this.start(this.relay, `port-relay ${wanted}`);
    await this.pause();
  }

  /** Frees localhost's ports, for a command that opens one itself. */
  async releasePorts(): Promise<void> {
    if (this.relay === undefined || this.relayArguments === '') return;

    this.relayArguments = '';
    await this.cluster.send({ do: 'interrupt', ...this.relay.place }, background);
    await this.pause();
  }

  private async objects(): Promise<readonly ApiObject[]> {
    return (await this.cluster.query({ query: 'objects', kinds: addOnKinds })) ?? [];
  }

  private async start(terminal: TerminalState, line: string, stdin?: string): Promise<void> {
    terminal.markBusy();
    await this.cluster.send(
      { do: 'run', ...terminal.place, line, ...definedFields({ stdin }) },
      background,
    );
  }

  private async pause(): Promise<void> {
    const untilMs = this.cluster.nowMs() + relayMs;
    while (this.cluster.nowMs() < untilMs) await this.cluster.tick();
  }

  /** @throws if the add-on doesn't become ready. */
  private async install({ name, line, stdin }: Installation): Promise<void> {
    const terminal = (this.installer ??= this.openTerminal());
    let output = '';
    terminal.onPrint = (text) => (output += text);

    await this.start(terminal, markAutomatic(line), stdin);
    this.cluster.setFastForward?.(true);
    while (terminal.isBusy) await this.cluster.tick();
    this.cluster.setFastForward?.(false);

    if (terminal.exitCode !== 0)
      throw new Error(`Terrarium couldn't start ${name}: ${output.trim().split('\n').at(-1)}`);
  }
}
