// The actions of menus and buttons. Where the terminal has a command for an action, the action
// prints that command.
import { t } from 'i18next';
import type { OtherFile, Command, HomeFile } from '#actions/command.ts';
import type { InFlightMessage } from '#session/protocol.ts';
import type { FaultRecord, PodRecord } from '#scene/records.ts';
import type { Offer } from '#scene/story/story.ts';
import { draftPathOf, drafts, findUnsavedIn } from './drafts.ts';
import { containerProcess, scene } from './scene-store.ts';
import { session, type Accepted } from './session-client.ts';
import { offerStoryOf } from './story-offer.ts';
import { storyStore, awaitStory, offerStory, stopAwaitingStory } from './story-store.ts';
import { placeOf, showNote, type OpenEdit, type TerminalId } from './terminal-store.ts';
import { showProblem } from './notices.ts';
import { selectFromMenu } from './view-store.ts';
import type { EventId } from './types.ts';
import type { MenuEntry } from '#actions/action-kind.ts';
import type { Action } from '#actions/actions.ts';

/**
 * Sends the command and shows its line in the terminal. With `isTold` (a button press) its story
 * starts at once and the cluster pauses until then.
 */
async function send(
  command: Command,
  line?: string,
  isTold = false,
): Promise<Accepted | undefined> {
  // The inspector closes, so that the reader sees what follows.
  if (isTold) selectFromMenu(undefined);
  const tells = isTold && storyStore.getState().tellsAtOnce;
  if (tells) {
    awaitStory();
  }
  try {
    const accepted = await session.command(command, tells);
    // Shown after it is accepted: a command in the past forks the run, and with it the terminal.
    if (line !== undefined) showNote(line);
    if (!tells && isTold)
      offerStory({ root: accepted.event, line: command.do === 'run' ? command.line : '' });
    else if (!tells && command.do === 'run') void offerStoryOf(accepted.event, command);
    return accepted;
  } catch (problem) {
    if (tells) stopAwaitingStory();
    showProblem(problem instanceof Error ? problem.message : String(problem));
    return undefined;
  }
}

/** Breaks or repairs something, and tells what follows. `line` does the same when it is typed. */
function inject(command: Command, line?: string): void {
  void send(command, line, true);
}

function programOf(name: string): string {
  return name.split('/')[0] ?? name;
}

type Brought = Pick<Command & { readonly do: 'run' }, 'file' | 'downloads'>;

/** A machine's name stands for its first terminal. */
export function runLine(
  line: string,
  terminal: TerminalId = 'laptop',
  brought: Brought = {},
): Promise<Accepted | undefined> {
  const place = placeOf(terminal);
  const name =
    place.machine === 'laptop' && brought.file === undefined
      ? findUnsavedIn(line, drafts.all())
      : undefined;
  if (name !== undefined) showProblem(t('desk:files.readsSaved', { name }));
  return send({ do: 'run', ...place, line, ...brought });
}

/** A line that a button stands for: its story is told at once. */
export function runAndTell(
  line: string,
  file?: HomeFile,
  terminal: TerminalId = 'laptop',
): Promise<Accepted | undefined> {
  return send(
    { do: 'run', ...placeOf(terminal), line, ...(file === undefined ? {} : { file }) },
    undefined,
    true,
  );
}

/** An offer of a story: heal the wire, try something next. */
export async function takeOffer({
  command,
  then = [],
}: Omit<Offer, 'label'>): Promise<Accepted | undefined> {
  const accepted = await send(command, undefined, true);
  for (const more of then) await send(more);
  return accepted;
}

/** Sends input to the shell's foreground program. */
export function typeIn(terminal: TerminalId, text: string): void {
  void send({ do: 'input', ...placeOf(terminal), text });
}
/** Ctrl-C, which a program may catch, and ssh passes on. */
export function interrupt(terminal: TerminalId): void {
  void send({ do: 'interrupt', ...placeOf(terminal) });
}
/** Ends what runs in the terminal, whatever it is. */
export function stop(terminal: TerminalId): void {
  void send({ do: 'interrupt', ...placeOf(terminal), isForced: true });
}

/**
 * Writes the text of an editor that a program opened, closes that editor, or both. Its draft goes
 * once the run has the step. Resolves to false if the run refused the step.
 */
export async function stepEditor(
  edit: OpenEdit,
  step: { readonly text?: string; readonly staysOpen?: true; readonly other?: OtherFile },
): Promise<boolean> {
  const path = draftPathOf(edit);
  const draft = drafts.all()[path];
  const accepted = await send({ do: 'edit', machine: edit.machine, editor: edit.editor, ...step });
  const isSaved = accepted !== undefined && step.other === undefined;
  if (isSaved && drafts.all()[path] === draft) drafts.discard(path);
  return accepted !== undefined;
}

export function saveFiles(files: readonly HomeFile[]): Promise<Accepted | undefined> {
  return send({ do: 'save', machine: 'laptop', files });
}

/** Saves the YAML on the laptop, applies it there, and tells what follows. */
export async function applyYaml(text: string, name = 'my.yaml'): Promise<EventId | undefined> {
  const accepted = await runAndTell(`kubectl apply -f ${name}`, { name, text });
  return accepted?.event;
}

export const power = (machine: string, on: boolean) => inject({ do: 'power', machine, on });
const signal =
  (action: 'kill' | 'freeze' | 'thaw', name: string) => (machine: string, process: string) =>
    inject(
      { do: action, machine, process },
      `ssh ${machine} pkill -${name} -x ${programOf(process)}`,
    );
export const kill = signal('kill', 'KILL');
export const freeze = signal('freeze', 'STOP');
export const thaw = signal('thaw', 'CONT');

const addRule = (name: string, rule: FaultRecord['rule']) => inject({ do: 'fault', name, rule });
export const cut = (a: string, b: string) =>
  addRule(`cut-${[a, b].sort().join('-')}`, { kind: 'cut', from: [a], to: [b] });
export const slow = (a: string, b: string) =>
  addRule(`slow-${a}-${b}`, { kind: 'slow', from: [a], to: [b], delayMs: 500 });
export const lossy = (a: string, b: string) =>
  addRule(`lossy-${a}-${b}`, { kind: 'lossy', from: [a], to: [b], probability: 0.3 });
export const isolate = (machine: string) =>
  addRule(`cut-${machine}`, { kind: 'cut', from: [machine], to: ['*'] });
export const heal = (name: string) => inject({ do: 'heal', name });
export const healAll = () => inject({ do: 'heal-all' });
/** Cuts all connections between these machines and all others. */
export function partition(side: readonly string[]): void {
  const others = [...scene.store.getState().machines.keys()].filter((name) => !side.includes(name));
  if (side.length > 0 && others.length > 0)
    addRule(`partition-${side.join('-')}`, { kind: 'cut', from: side, to: others });
}

type Message = Pick<InFlightMessage, 'id' | 'from' | 'to' | 'note'>;
export async function dropMessage({ id, from, to, note }: Message): Promise<void> {
  await send(
    { do: 'message', id, action: 'drop' },
    `# drop: ${from.machine} -> ${to.machine} ${note}`,
  );
}
export async function delayMessage(
  { id, from, to, note }: Message,
  delayMs: number,
): Promise<void> {
  await send(
    { do: 'message', id, action: 'delay', delayMs },
    `# hold ${delayMs} ms: ${from.machine} -> ${to.machine} ${note}`,
  );
}

/**
 * Deletes a folder, then kills the machine's etcd: it notices only when it reads its files again.
 */
export async function loseDisk(machine: string, folder: string): Promise<void> {
  const etcd = scene.store.getState().processes.get(`process:${machine}/etcd`);
  await send({ do: 'wipe-disk', machine, folder }, `ssh ${machine} rm -rf ${folder}`);
  if (etcd?.state === 'running') await send({ do: 'kill', machine, process: etcd.name });
}
/** Sends the actions of a menu entry in order, and tells the story of the first. */
export async function runMenuEntry({
  actions: [first, ...rest],
  shellLine,
}: MenuEntry<Action>): Promise<void> {
  if (first !== undefined) await send(first, shellLine, true);
  for (const action of rest) await send(action);
}

/** Runs a pod that takes all the memory that the node has for pods. */
export function exhaustMemory(node: string, bytes: number): void {
  const place = `--overrides='{"spec":{"nodeName":"${node}"}}'`;
  const stress = `stress --vm 1 --vm-bytes ${Math.floor(bytes / 2 ** 20)}M`;
  const earlier = [...scene.store.getState().pods.values()].map(({ name }) =>
    Number(/^greedy-(\d+)$/.exec(name)?.[1] ?? 0),
  );
  const name = `greedy-${earlier.reduce((a, b) => Math.max(a, b), 0) + 1}`;
  void runLine(`kubectl run ${name} --image=polinux/stress ${place} --command -- ${stress}`);
}

export function deletePod(pod: PodRecord): void {
  void runAndTell(`kubectl delete pod ${pod.name} -n ${pod.namespace} --wait=false`);
}
export function killContainer(pod: PodRecord, container: string): void {
  const process = containerProcess(scene.store.getState(), pod, container);
  if (process !== undefined)
    inject(
      { do: 'kill', machine: pod.node, process: process.name },
      `ssh ${pod.node} 'crictl stop --timeout 0 $(crictl ps -q --name ${container})'`,
    );
}
export function cordon(node: string, on: boolean): void {
  void runAndTell(`kubectl ${on ? 'cordon' : 'uncordon'} ${node}`);
}
export function drain(node: string): void {
  void runAndTell(`kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`);
}
export function traffic(name: string, target: string, ratePerSecond: number): void {
  void send({ do: 'traffic', name, target, ratePerSecond });
}
