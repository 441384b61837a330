// The actions behind menus and buttons. If an action has an equivalent terminal command, the action
// prints it.
import type { OtherFile, Command, HomeFile } from '#actions/command.ts';
import { definedFields } from '#lib/defined-fields.ts';
import type { InFlightMessage } from '#session/protocol.ts';
import { containerOfProcess } from '#scene/record/well-known.ts';
import type { FaultRecord, PodRecord, TrafficRecord } from '#scene/record/records.ts';
import type { Offer } from '#scene/model/offer.ts';
import { say } from '../../i18n/say.ts';
import { draftPathOf, findUnsavedIn } from '../files/draft-store.ts';
import { containerProcess } from '../mirror/scene-store.ts';
import type { Accepted } from '../connection/session-client.ts';
import { offerStoryOf } from './story-offer.ts';
import { isLive } from '../mirror/run-store.ts';
import {
  browserTerminal,
  idOf,
  placeOf,
  type OpenEdit,
  type TerminalId,
} from '../mirror/terminal-store.ts';
import type { EventId } from '../base/types.ts';
import type { MenuEntry } from '#actions/action-kind.ts';
import type { Action } from '#actions/actions.ts';
import type { Page } from '../page.ts';
import { messageOf } from '../base/errors.ts';
import { isStepping } from '../mirror/story-store.ts';
import { inPresent, LeftStory, presentTexts, returnToPresent } from './present.ts';
import { showResult } from './show-panel.ts';
import { deskLabels } from '../../labels/desk.ts';

/** Shows that a command is waiting for the worker. Returns what to call once it has been answered. */
function showWaiting({ run, notices, terminal }: Page, command: Command): (() => void) | undefined {
  const isStarting = run.state.phase === 'starting' || notices.state.download === 'awaited';
  if (!isStarting && isLive(run.state)) return undefined;

  run.noteAwaited();
  if (command.do !== 'run' && command.do !== 'input') return undefined;

  return terminal.showWaitingLine(
    idOf(command),
    command.do === 'run' ? command.line : command.text.trimEnd(),
  );
}

/**
 * Sends the command, and shows `line` in the terminal. `hasStory` marks a button's click, whose
 * result comes into view. With `isAskedFor`, its story opens. If the run rejects the command, this
 * shows a notice and resolves to undefined.
 */
async function send(
  page: Page,
  command: Command,
  line?: string,
  hasStory = false,
  isAskedFor = false,
): Promise<Accepted | undefined> {
  // Close the inspector, so that the user can see what happens next.
  if (hasStory) page.view.selectFromMenu(undefined);

  const { tellsAtOnce, openStory } = page.story.state;
  // An embed's reader goes from one story straight to the next.
  const hadStory = openStory !== undefined || page.part(LeftStory).isActing;
  const readsOn = hadStory && !page.can.showActivity;
  const tells = hasStory && tellsAtOnce && (isAskedFor || readsOn);
  if (tells) page.story.awaitStory();
  else if (hasStory) showResult(page);

  const removeEcho = showWaiting(page, command);
  page.files.versions.noteSending(command);
  try {
    const accepted = await page.session.command(command, tells);
    if (line !== undefined) page.terminal.showNote(line);
    if (command.do === 'run' && !hasStory && isStepping(page.story.state))
      page.terminal.showNote(say(presentTexts.answer()), idOf(command));
    if (tells || page.can.showActivity) return accepted;

    if (hasStory)
      page.story.offerStory({
        root: accepted.event,
        line: command.do === 'run' ? command.line : '',
      });
    else if (command.do === 'run') page.errors.catch(offerStoryOf(page, accepted.event, command));
    return accepted;
  } catch (problem) {
    if (tells) page.story.stopAwaitingStory();
    page.notices.showProblem(messageOf(problem));
    return undefined;
  } finally {
    removeEcho?.();
  }
}

/** Injects or repairs a fault. `line` is the equivalent shell command. */
function inject(page: Page, command: Command, line?: string): void {
  page.errors.catch(send(page, command, line, true));
}

type Attachments = Pick<Command & { readonly do: 'run' }, 'file' | 'mayFetch'>;

/** Most lines are kubectl without a file, and their links and figures shouldn't carry one. */
function mayUseFiles(line: string): boolean {
  const isKubectl = /^\s*(kubectl|k) /.test(line);
  return !isKubectl || /\s-R?[fk]|file|\b(cp|kustomize)\b|[<>|;&$`\n]/.test(line);
}

/**
 * Examples and new files are open in the editor before they're on the laptop. This writes them
 * there if `line` could look for them, and returns their names.
 */
export function writeShownFiles(page: Page, line: string, terminal: TerminalId): readonly string[] {
  const { can, lesson, files } = page;
  const isFreePlay = can.showActivity && lesson.state.phase === 'list';
  const isAtLaptop = placeOf(terminal).machine === 'laptop' && terminal !== browserTerminal;
  if (!isFreePlay || !isAtLaptop || !mayUseFiles(line)) return [];

  const unwritten = files.takeUnwritten(line);
  if (unwritten.length > 0) page.errors.catch(saveFiles(page, unwritten));
  return unwritten.map(({ name }) => name);
}

/**
 * Runs a shell command. Resolves when the run accepts it, not when it finishes. Resolves to
 * undefined if the run rejects it. Warns if the command refers to a file with unsaved changes.
 */
export function runLine(
  page: Page,
  line: string,
  terminal: TerminalId = 'laptop',
  brought: Attachments = {},
): Promise<Accepted | undefined> {
  const place = placeOf(terminal);
  if (place.machine === 'laptop' && brought.file === undefined) {
    const written = writeShownFiles(page, line, terminal);
    const name = findUnsavedIn(line, page.drafts.state);
    if (name !== undefined && !written.includes(name))
      page.notices.showProblem(say(deskLabels['files.readsSaved']({ name })));
  }

  return send(page, { do: 'run', ...place, line, ...brought });
}

/** Runs a button's shell command, and opens its story. `file` is saved before the command runs. */
export function runAndTell(
  page: Page,
  line: string,
  file?: HomeFile,
  terminal: TerminalId = 'laptop',
): Promise<Accepted | undefined> {
  return send(
    page,
    { do: 'run', ...placeOf(terminal), line, ...(file === undefined ? {} : { file }) },
    undefined,
    true,
    true,
  );
}

/** Runs the shell command behind a menu item. */
export function runFromMenu(page: Page, line: string): void {
  inject(page, { do: 'run', ...placeOf('laptop'), line });
}

/**
 * Sends an offer's commands, such as a repair. With `hasStory`, the first command's story starts.
 */
export async function takeOffer(
  page: Page,
  { command, then = [] }: Omit<Offer, 'label'>,
  hasStory = true,
): Promise<Accepted | undefined> {
  // They are sent at once, so that one Undo takes them back.
  const [accepted] = await Promise.all([
    send(page, command, undefined, hasStory),
    ...then.map((more) => send(page, more)),
  ]);

  return accepted;
}

/** Sends input to the shell's foreground program. */
export function typeIn(page: Page, terminal: TerminalId, text: string): void {
  page.errors.catch(send(page, { do: 'input', ...placeOf(terminal), text }));
}

/**
 * Responds to a shell that is waiting for a download. Without `text`, its program runs without the
 * file.
 */
export async function answerFetch(
  page: Page,
  terminal: TerminalId,
  url: string,
  text: string | undefined,
): Promise<void> {
  await send(page, { do: 'download', ...placeOf(terminal), url, ...definedFields({ text }) });
}

/** Sends Ctrl-C. A program may catch it, and ssh forwards it. */
export function interrupt(page: Page, terminal: TerminalId): void {
  page.errors.catch(send(page, { do: 'interrupt', ...placeOf(terminal) }));
}

/** Kills whatever is running in the terminal. */
export function stop(page: Page, terminal: TerminalId): void {
  page.errors.catch(send(page, { do: 'interrupt', ...placeOf(terminal), isForced: true }));
}

/**
 * Saves the text of an editor that a program opened, closes that editor, or both. The draft is
 * discarded once the run accepts the step. Resolves to false if the run rejects it.
 */
export async function stepEditor(
  page: Page,
  edit: OpenEdit,
  step: { readonly text?: string; readonly staysOpen?: true; readonly other?: OtherFile },
): Promise<boolean> {
  const path = draftPathOf(edit);
  const draft = page.drafts.state[path];
  const accepted = await send(page, {
    do: 'edit',
    machine: edit.machine,
    editor: edit.editor,
    ...step,
  });
  const isSaved = accepted !== undefined && step.other === undefined;
  if (isSaved && page.drafts.state[path] === draft) page.drafts.discard(path);
  return accepted !== undefined;
}

/** Writes files to the laptop's home folder, as one input. Undefined if the run rejects it. */
export function saveFiles(
  page: Page,
  files: readonly HomeFile[],
  upload: Pick<Command & { readonly do: 'save' }, 'isUpload' | 'removes'> = {},
): Promise<Accepted | undefined> {
  return send(page, { do: 'save', machine: 'laptop', files, ...upload });
}

/** Saves the YAML on the laptop, applies it, and opens its story. */
export async function applyYaml(
  page: Page,
  text: string,
  name = 'my.yaml',
): Promise<EventId | undefined> {
  const accepted = await runAndTell(page, `kubectl apply -f ${name}`, { name, text });
  return accepted?.event;
}

/** Sends several actions together. The story is the last one's. */
export async function injectAll(page: Page, commands: readonly Command[]): Promise<void> {
  await Promise.all(commands.map((each) => send(page, each, undefined, each === commands.at(-1))));
}

/** Powers a machine on or off. */
export const power = (page: Page, machine: string, on: boolean) =>
  inject(page, { do: 'power', machine, on });
/** Adds a worker machine, which joins the cluster. */
export const addWorker = (page: Page) => inject(page, { do: 'add-worker' });
const signalNames = { kill: 'KILL', freeze: 'STOP', thaw: 'CONT' };

function signal(
  page: Page,
  action: keyof typeof signalNames,
  machine: string,
  process: string,
): void {
  const line = `ssh ${machine} pkill -${signalNames[action]} -x ${containerOfProcess(process)}`;
  inject(page, { do: action, machine, process }, line);
}

/** Sends SIGKILL. `process` is the name of a process record. */
export const kill = (page: Page, machine: string, process: string) =>
  signal(page, 'kill', machine, process);
/** Sends SIGSTOP. */
export const freeze = (page: Page, machine: string, process: string) =>
  signal(page, 'freeze', machine, process);
/** Sends SIGCONT. */
export const thaw = (page: Page, machine: string, process: string) =>
  signal(page, 'thaw', machine, process);

const addRule = (page: Page, name: string, rule: FaultRecord['rule']) =>
  inject(page, { do: 'fault', name, rule });
/** Cuts the connection between two machines. */
export const cut = (page: Page, a: string, b: string) =>
  addRule(page, `cut-${[a, b].sort().join('-')}`, { kind: 'cut', from: [a], to: [b] });
/** Delays the packets between two machines by 500 ms. */
export const slow = (page: Page, a: string, b: string) =>
  addRule(page, `slow-${a}-${b}`, { kind: 'slow', from: [a], to: [b], delayMs: 500 });
/** Drops 30% of the packets between two machines. */
export const lossy = (page: Page, a: string, b: string) =>
  addRule(page, `lossy-${a}-${b}`, { kind: 'lossy', from: [a], to: [b], probability: 0.3 });
/** Cuts a machine off from all others. */
export const isolate = (page: Page, machine: string) =>
  addRule(page, `cut-${machine}`, { kind: 'cut', from: [machine], to: ['*'] });
/** Removes the network fault with this name. */
export const heal = (page: Page, name: string) => inject(page, { do: 'heal', name });
/** Removes all network faults. */
export const healAll = (page: Page) => inject(page, { do: 'heal-all' });
/** Cuts all connections between these machines and all others. */
export function partition(page: Page, side: readonly string[]): void {
  inPresent(page, () => {
    const others = [...page.scene.state.machines.keys()].filter((name) => !side.includes(name));
    // One machine is simply disconnected, and its sentence needn't list all the others.
    const to = side.length === 1 ? ['*'] : others;
    if (side.length > 0 && others.length > 0)
      addRule(page, `partition-${side.join('-')}`, { kind: 'cut', from: side, to });
  });
}

type Message = Pick<InFlightMessage, 'id' | 'from' | 'to' | 'note'>;
/** Drops one in-flight message. */
export async function dropMessage(page: Page, { id, from, to, note }: Message): Promise<void> {
  await send(
    page,
    { do: 'message', id, action: 'drop' },
    `# drop: ${from.machine} -> ${to.machine} ${note}`,
  );
}

/** Delays one in-flight message by a number of virtual milliseconds. */
export async function delayMessage(
  page: Page,
  { id, from, to, note }: Message,
  delayMs: number,
): Promise<void> {
  await send(
    page,
    { do: 'message', id, action: 'delay', delayMs },
    `# hold ${delayMs} ms: ${from.machine} -> ${to.machine} ${note}`,
  );
}

/**
 * Deletes a folder, then kills the machine's etcd, which only detects the loss when it rereads its
 * files.
 */
export async function loseDisk(page: Page, machine: string, folder: string): Promise<void> {
  if (page.run.state.past) await returnToPresent(page);

  const etcd = page.scene.state.processes.get(`process:${machine}/etcd`);
  await send(page, { do: 'wipe-disk', machine, folder }, `ssh ${machine} rm -rf ${folder}`);
  if (etcd?.state === 'running') await send(page, { do: 'kill', machine, process: etcd.name });
}

/** Sends the actions of a menu entry in order. The story is the first one's. */
export async function runMenuEntry(
  page: Page,
  { actions: [first, ...rest], shellLine }: MenuEntry<Action>,
): Promise<void> {
  if (first !== undefined) await send(page, first, shellLine, true);
  for (const action of rest) await send(page, action);
}

/** Runs a pod on the node that allocates `bytes` of memory. */
export function exhaustMemory(page: Page, node: string, bytes: number): void {
  const place = `--overrides='{"spec":{"nodeName":"${node}"}}'`;
  const stress = `stress --vm 1 --vm-bytes ${Math.floor(bytes / 2 ** 20)}M`;
  const earlier = [...page.scene.state.pods.values()].map(({ name }) =>
    Number(/^greedy-(\d+)$/.exec(name)?.[1] ?? 0),
  );
  const name = `greedy-${earlier.reduce((a, b) => Math.max(a, b), 0) + 1}`;
  page.errors.catch(
    runLine(page, `kubectl run ${name} --image=polinux/stress ${place} --command -- ${stress}`),
  );
}

/** Runs `kubectl delete pod`. */
export function deletePod(page: Page, pod: PodRecord): void {
  runFromMenu(page, `kubectl delete pod ${pod.name} -n ${pod.namespace} --wait=false`);
}

/** Kills a container's main process. Does nothing if it has none. */
export function killContainer(page: Page, pod: PodRecord, container: string): void {
  const process = containerProcess(page.scene.state, pod, container);
  if (process !== undefined)
    inject(
      page,
      { do: 'kill', machine: pod.node, process: process.name },
      `ssh ${pod.node} 'crictl stop --timeout 0 $(crictl ps -q --name ${container})'`,
    );
}

/** Runs `kubectl cordon` or `uncordon`. */
export function cordon(page: Page, node: string, on: boolean): void {
  runFromMenu(page, `kubectl ${on ? 'cordon' : 'uncordon'} ${node}`);
}

/** Runs `kubectl drain`. */
export function drain(page: Page, node: string): void {
  runFromMenu(page, `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`);
}

type VisitorsClient = Pick<TrafficRecord, 'name' | 'target' | 'entrance'> & {
  readonly keepAlive?: true | undefined;
};

/** Starts or updates a client that calls `target` (`host:port`). A rate of 0 stops it. */
export function traffic(
  page: Page,
  { name, target, entrance, keepAlive }: VisitorsClient,
  ratePerSecond: number,
): void {
  page.errors.catch(
    send(page, {
      do: 'traffic',
      name,
      target,
      ratePerSecond,
      ...definedFields({ entrance, keepAlive }),
    }),
  );
}
