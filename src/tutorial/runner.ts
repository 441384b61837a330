// Runs blocks in a cluster's terminal, one command at a time. The page and `terrarium check` share it.
import type { Command, TerminalPlace } from '#actions/command.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { BlockRun } from './block-run.ts';
import type { Block } from './block.ts';
import { claimsOf } from './claims.ts';
import { commandLine } from './commands.ts';
import type { Cluster, Reader } from './context.ts';
import { forgiveCd, homeName } from './files.ts';
import { fillIn } from './fill-in.ts';
import { LabCluster } from './lab-cluster.ts';
import { findLocalhostPorts } from './localhost-ports.ts';
import { PageFiles } from './page-files.ts';
import { findPlaceholders, suggestedKinds } from './placeholders.ts';
import { TerminalState } from './terminal-state.ts';

/** Commands that run until they are interrupted. */
const streaming =
  /\b(kubectl|k) (.* )?(proxy|port-forward|(get|events) (.* )?(-w|--watch\S*)|logs (.* )?(-f|--follow))( |$)|^watch |\b(tail|journalctl) (.* )?-f|\bwhile (true|:|sleep)|\bping (?!.*-c)/;
const needsRunningPod = /\b(exec|logs|attach|cp|port-forward|curl|wget|ep|endpoint\w*|podIP)\b/;
/**
 * Commands that run on the laptop even if a pod's shell is open. Tutorials often mention exiting
 * that shell only in prose, or say "in another terminal".
 */
const laptopOnly = /(^|\$\()(kubectl|k|helm|minikube|kind|k3d) /;
/** Commands that may connect to localhost. A script can contain anything. */
const mayConnect = /\b(curl|wget|nc|telnet)\b|\.sh\b/;
const addOnCheckMs = 2000;
const streamStartMs = 2000;
const maxSettleMs = 90_000;

const quoted = (name: string) => `'${name.replaceAll("'", "'\\''")}'`;

function isChanging({ metadata, spec, status }: Pod): boolean {
  if (metadata.deletionTimestamp !== undefined) return true;
  if (spec?.nodeName === undefined || /Succeeded|Failed/.test(status?.phase ?? '')) return false;

  const containers = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ];
  if (containers.some(({ state }) => /BackOff|Err/.test(state?.waiting?.reason ?? '')))
    return false;
  return containers.length === 0 || containers.some(({ ready }) => !ready);
}

export class Runner {
  readonly cluster: Cluster;
  /** The terminal that holds the tutorial's variables and working directory. */
  private current = new TerminalState(1);
  private readonly terminals = new Map([[1, this.current]]);
  /** The resources that each terminal's latest command holds while it runs. */
  private readonly claims = new Map<TerminalState, readonly string[]>();
  private readonly reportedGaps = new Set<string>();
  private readonly missingImages = new Set<string>();
  /** The value that the reader last chose for each placeholder. */
  private readonly chosen = new Map<string, string>();
  private readonly files: PageFiles;
  /** Undefined in a plain cluster. */
  private lab: LabCluster | undefined;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.files = new PageFiles(cluster);
    cluster.onOutput((output) => {
      if (output.machine === 'laptop') this.terminal(output.terminal ?? 1).update(output);
    });
  }

  /** Whether the next command would go to a shell in a pod or on a node. */
  get isAtInnerPrompt(): boolean {
    return this.current.innerPrompt !== undefined;
  }

  /** From now on, add-ons start when they're needed, and Services answer on localhost. */
  actAsLabCluster(): void {
    this.lab = new LabCluster(this.cluster, () => this.openTerminal());
  }

  async markMissing(image: string): Promise<void> {
    if (this.missingImages.has(image)) return;

    this.missingImages.add(image);
    await this.cluster.send({ do: 'missing-image', image });
  }

  /** Resolves when the next block may start. A streaming command keeps reporting to `run`. */
  async run(block: Block, run: BlockRun, reader: Reader): Promise<void> {
    await this.runParts(block, run, reader).catch((error: Error) => run.fail(error.message));
    await this.reportGaps(run);
    run.finish();
  }

  /** Provides the add-ons and ports that a command expects, whether it's in a block or typed. */
  async prepareCluster(line: string, run: BlockRun, reader: Reader, stdin = ''): Promise<void> {
    const applies = /\b(apply|create|install|upgrade) /.test(commandLine(line));
    const texts = applies
      ? [line, stdin, ...(await this.files.readInputs(line, this.current.directory))]
      : [];
    await this.lab?.startAddOns(run, reader, {
      nextCommand: commandLine(line),
      manifest: texts.join('\n'),
    });

    if (claimsOf(line).some((claim) => claim.startsWith('port '))) await this.lab?.releasePorts();
    else if (mayConnect.test(commandLine(line)))
      await this.lab?.forwardPorts((port) => this.holderOf(`port ${port}`) !== undefined);
  }

  /** Starts the add-ons that a typed command's objects need, also while it waits for them. */
  async followTyped(line: string, place: TerminalPlace, run: BlockRun, reader: Reader) {
    const terminal = this.terminal(place.terminal ?? 1);
    this.claims.set(terminal, claimsOf(line));

    do {
      await this.wait(addOnCheckMs);
      await this.lab?.startAddOns(run, reader);
    } while (terminal.isBusy && !streaming.test(line));
  }

  /** Warns once of each thing that was assumed: that an image exists, or that some code succeeded. */
  async reportGaps(run: BlockRun): Promise<void> {
    for (const image of (await this.cluster.query({ query: 'stand-in-images' })) ?? []) {
      if (!this.reportedGaps.has(image)) run.noteStandIn(image);
      this.reportedGaps.add(image);
    }

    const skipped = (await this.cluster.query({ query: 'skipped-steps' })) ?? [];
    const notes = skipped
      .map(({ container, step }) => `"${step}" in container ${container}`)
      .map((what) => `${notSimulated(what, 'It was assumed to succeed.')}\n`);

    for (const note of notes) {
      if (!this.reportedGaps.has(note)) run.print(note);
      this.reportedGaps.add(note);
    }
  }

  private async runParts(block: Block, run: BlockRun, reader: Reader): Promise<void> {
    for (const image of reader.missingImages) await this.markMissing(image);

    // With its own input, the command runs on the laptop even if a pod's shell is open.
    const stale = await this.files.changeFolder(reader.folder);
    if (stale.length > 0)
      await this.execute(`cd && rm -f -- ${stale.map(quoted).join(' ')}`, run, reader, '');

    const texts = block.kind === 'shell' ? block.commands : [block.text];
    for (const [at, original] of texts.entries()) {
      if (at > 0) await this.pauseBefore(original, run);

      const text = run.isStopped ? undefined : await this.fillIn(original, reader);
      if (text === undefined || run.isStopped) {
        run.isStopped = true;
        break;
      }

      if (block.kind === 'file') await this.save({ ...block, text }, run, reader);
      else if (block.kind === 'edit') await this.edit({ ...block, text }, run, reader);
      else if (block.kind === 'manifest') await this.apply(text, run, reader);
      else
        await this.execute(
          this.isAtInnerPrompt ? text : forgiveCd(text, reader.folder),
          run,
          reader,
        );
    }
  }

  /** Waits for new pods to start, as they did while the author typed a block's commands one by one. */
  async pauseBefore(command: string, run: BlockRun): Promise<void> {
    if (needsRunningPod.test(commandLine(command))) await this.settle(run);
  }

  async stop(run: BlockRun): Promise<void> {
    run.isStopped = true;
    for (const { place } of run.terminals.keys())
      await this.cluster.send({ do: 'interrupt', ...place, isForced: true });
  }

  /** Waits until no pod is starting or terminating, or until `run` is stopped. */
  async settle(run?: BlockRun): Promise<void> {
    const untilMs = this.cluster.nowMs() + maxSettleMs;
    // Require two quiet checks in a row, because a single one could fall between two pods of a
    // rollout.
    for (let quiet = 0; quiet < 2 && this.cluster.nowMs() < untilMs && run?.isStopped !== true;) {
      await this.wait(400);

      const pods = (await this.cluster.query({ query: 'objects', kinds: ['Pod'] })) ?? [];
      quiet = (pods as readonly Pod[]).some(isChanging) ? 0 : quiet + 1;
    }
  }

  async wait(durationMs: number): Promise<void> {
    const untilMs = this.cluster.nowMs() + durationMs;
    while (this.cluster.nowMs() < untilMs) await this.cluster.tick();
  }

  private terminal(number: number): TerminalState {
    const terminal = this.terminals.get(number) ?? new TerminalState(number);
    this.terminals.set(number, terminal);
    return terminal;
  }

  private openTerminal(): TerminalState {
    return this.terminal(Math.max(...this.terminals.keys()) + 1);
  }

  private async fillIn(text: string, reader: Reader): Promise<string | undefined> {
    const objects = (await this.cluster.query({ query: 'objects', kinds: suggestedKinds })) ?? [];
    const variables = await this.cluster.query({ query: 'shell-variables', ...this.current.place });
    // A shell in a pod has its own variables.
    const isInner = this.isAtInnerPrompt && !laptopOnly.test(text);

    const answersOnLocalhost = (address: string) => {
      const port = Number(/^(?:localhost|127\.0\.0\.1):(\d+)$/.exec(address)?.[1]);
      const isForwarded = this.lab !== undefined && findLocalhostPorts(objects).has(port);
      return isForwarded || this.holderOf(`port ${port}`) !== undefined;
    };

    const placeholders = findPlaceholders(
      text,
      objects,
      isInner ? undefined : (variables ?? []),
      this.chosen,
    ).filter((each) => !answersOnLocalhost(each.text));
    if (placeholders.length === 0) return text;

    const values = await reader.chooseValues(text, placeholders);
    if (values === undefined) return undefined;

    for (const [placeholder, value] of values) this.chosen.set(placeholder, value);
    return values.size === 0 ? text : fillIn(text, values);
  }

  private async save(block: Block & { kind: 'file' }, run: BlockRun, reader: Reader) {
    const { name: path, text, isEdited = false } = block;
    const name = homeName(path, this.current.directory);
    if (!name)
      return this.execute(`mkdir -p "$(dirname ${path})" && cat > ${path}`, run, reader, text);

    if (!(await this.files.save({ name, text }, isEdited, reader))) run.isStopped = true;
  }

  /** Merges the fragment into its file, or else opens the file for the reader to change. */
  private async edit(block: Block & { kind: 'edit' }, run: BlockRun, reader: Reader) {
    const inHome = homeName(block.name, this.current.directory);
    const name = inHome && (await this.files.locate(inHome, reader));
    if (name && block.mayMerge && (await this.files.merge({ name, text: block.text })))
      return run.print(`Terrarium: merged this block into ${name}.\n`);

    run.print(
      `Terrarium: this block can't be merged into ${block.name}. Make the change by hand.\n`,
    );
    await this.execute(`vi ${name ? `~/${quoted(name)}` : block.name}`, run, reader);
  }

  private async apply(manifest: string, run: BlockRun, reader: Reader): Promise<void> {
    await this.execute('kubectl apply -f -', run, reader, manifest);
    if (run.failure === undefined) await this.files.noteApplied(manifest);
  }

  private holderOf(claim: string): TerminalState | undefined {
    return [...this.claims].find(([{ isBusy }, claims]) => isBusy && claims.includes(claim))?.[0];
  }

  /** Stops the earlier command that holds a port or a temporary pod, as a reader would. */
  private async release(claim: string, run: BlockRun): Promise<void> {
    const holder = this.holderOf(claim);
    if (holder === undefined) return;
    run.print(`Terrarium: ending the earlier command that uses ${claim}.\n`);

    const { place, innerPrompt } = holder;
    await this.cluster.send(
      innerPrompt === undefined
        ? { do: 'interrupt', ...place }
        : { do: 'input', ...place, text: 'exit\n' },
    );

    const untilMs = this.cluster.nowMs() + maxSettleMs;
    while (holder.isBusy && !run.isStopped && this.cluster.nowMs() < untilMs)
      await this.cluster.tick();
  }

  private async execute(
    line: string,
    run: BlockRun,
    reader: Reader,
    stdin?: string,
  ): Promise<void> {
    const isInner = this.isAtInnerPrompt && stdin === undefined && !laptopOnly.test(line);
    const claims = claimsOf(line);
    if (!isInner) {
      await this.files.supply(line, this.current.directory, reader);
      await this.prepareCluster(line, run, reader, stdin);
    }

    for (const claim of claims) await this.release(claim, run);
    if (run.isStopped) return;

    const copyOf = this.current.isBusy && !isInner ? this.current.number : undefined;
    if (copyOf !== undefined) this.current = this.openTerminal();

    const terminal = this.current;
    // Print the inner prompt, to show the reader that this command doesn't run on the laptop.
    if (isInner) run.print(`${run.events.length === 0 ? terminal.innerPrompt : ''}${line}\n`);
    else this.claims.set(terminal, claims);
    terminal.markBusy();
    run.attach(terminal, line);

    const command: Command = isInner
      ? { do: 'input', ...terminal.place, text: `${line}\n` }
      : { do: 'run', ...terminal.place, line, mayFetch: true, ...definedFields({ stdin, copyOf }) };
    run.events.push(await this.cluster.send(command));
    await this.follow(line, terminal, run, reader);

    const isUnsimulated = terminal.exitCode !== 0 && run.state.isNotSimulated;
    await this.lab?.startAddOns(run, reader, { unsimulated: isUnsimulated ? line : '' });
  }

  /** Waits until the command exits, shows a prompt, or starts streaming. */
  private async follow(line: string, terminal: TerminalState, run: BlockRun, reader: Reader) {
    const { cluster } = this;
    const { place } = terminal;
    const startMs = cluster.nowMs();
    const isStreaming = streaming.test(commandLine(line));
    let checkedMs = 0;
    while (run.terminals.has(terminal)) {
      const waitedMs = cluster.nowMs() - startMs;
      const url = terminal.wantedUrl;
      if (url !== undefined) {
        terminal.wantedUrl = undefined;

        const text = await reader.download(url, place);
        if (run.terminals.has(terminal))
          await cluster.send({ do: 'download', ...place, url, ...definedFields({ text }) });
      } else if (terminal.innerPrompt !== undefined) {
        run.detach(terminal, (await cluster.query({ query: 'inner-exit-code', ...place })) ?? 0);
      } else if (terminal.unfinishedLines >= line.split('\n').length) {
        run.print('bash: syntax error: unexpected end of file\n');
        run.detach(terminal, 2);
        await cluster.send({ do: 'interrupt', ...place });
      } else if (isStreaming && waitedMs >= streamStartMs) {
        return;
      } else if (reader.givesUp?.(waitedMs, terminal.isEditing) === true) {
        return this.stop(run);
      } else if (terminal.isEditing && !run.state.isInteractive) {
        run.setInteractive(true);
      } else if (waitedMs >= checkedMs + addOnCheckMs) {
        // `helm install --wait` waits for objects that it has only just created.
        checkedMs = waitedMs;
        await this.lab?.startAddOns(run, reader);
      }

      await cluster.tick();
    }
  }
}
