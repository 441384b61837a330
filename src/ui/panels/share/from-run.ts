// Writes what a user watched as a scene's markup, for Share → Figure: every input at its own time,
// in their picture. A first recording, the rehearsal, finds the captions.
import { Document, parseDocument, visit } from 'yaml';
import type { Command } from '#actions/command.ts';
import type { RecordedInput, Run } from '#actions/run.ts';
import { isAction } from '#actions/actions.ts';
import { isAside } from '#actions/aside.ts';
import type { Sentence } from '#actions/text.ts';
import type { SceneRecord } from '#scene/history/records.ts';
import { controlPlaneId, isRowId, type Focus } from '#scene/map/focus.ts';
import { fixedGroups, type TimelineModel } from '#scene/timeline/model.ts';
import { parseRef } from '#scene/view/catalog.ts';
import { demoNamespace } from '#scene/view/subject.ts';
import type { Answer, InputOutcome } from '#session/answers.ts';
import { shopRun } from '#session/run/opening.ts';
import type { Query } from '#session/protocol.ts';
import { withAddOnNames } from '#scripted/add-on-names.ts';
import { findScenes, inertYaml } from '#scripted/markup.ts';
import { limits, type Moment, type Script } from '#scripted/script.ts';
import { workloadsIn } from '#scene/map/situations.ts';

/** By default, a draft shows at most this many of the latest entries. */
const usualEntries = 10;

/** A step as it's written in a script. */
type Written = Readonly<Record<string, unknown>>;

/** What the author has in front of them. */
export interface Watching {
  readonly run: Run;
  readonly momentMs: number;
  readonly view: Script['view'];
  readonly focus: Focus;
  /** The names of the timeline's groups, if they aren't the ones that open by themselves. */
  readonly lanes?: readonly string[] | undefined;
  readonly language: 'en' | 'ko';
  /** Asks the page's session. */
  readonly ask: <Q extends Query>(query: Q) => Promise<Answer<Q> | undefined>;
}

/** An input that a figure can show. The others happen unseen. */
export interface DraftEntry extends RecordedInput {
  /** Its index among the run's inputs. */
  readonly index: number;
  /** Its flag on the timeline, if it has one. */
  readonly label?: Sentence | undefined;
}

export interface Outline {
  readonly attributes: Written;
  /** Those that will be shown have empty `captions`. */
  readonly steps: readonly Written[];
  readonly entries: readonly DraftEntry[];
  /** The one at which the figure begins. */
  readonly first: DraftEntry;
  /** Whether long pauses were cut to stay within a script's limit. */
  readonly isShortened: boolean;
  /** The page's, at the moment shown. */
  readonly records: readonly SceneRecord[];
}

/** The script's own word for a command, if that means exactly the same. */
function actionOf(command: Command): Written {
  if (command.do === 'power') return { [command.on ? 'power-on' : 'power-off']: command.machine };

  const isPlainLine = command.do === 'run' && Object.keys(command).length === 3;
  if (!isPlainLine) return { input: withAddOnNames(command) };

  const { line, machine } = command;
  return machine === 'laptop' ? { run: line } : { run: line, on: machine };
}

function isEntry({ atMs, command }: RecordedInput, before?: RecordedInput, outcome?: InputOutcome) {
  if (command.do === 'run') return outcome?.isRead === false && !isAside(command.line);
  // A lesson's setup and a copy's files aren't something that the user did.
  if (!isAction(command) || ['spawn', 'restore-files'].includes(command.do)) return false;

  // Faults that are injected together are one entry.
  return before?.atMs !== atMs || before.command.do !== command.do;
}

/** Moves the lines of a command that took several inputs, such as a here-document, to the one that ran it. */
function joinLines(
  inputs: readonly DraftEntry[],
  outcomes: readonly (InputOutcome | undefined)[],
): readonly DraftEntry[] {
  const typed = inputs.flatMap(({ command, index }) =>
    command.do === 'run'
      ? command.line
          .split('\n')
          .map((text) => ({ text, index, shell: `${command.machine}/${command.terminal}` }))
      : [],
  );

  for (const { index } of inputs) {
    const whole = outcomes[index]?.line.split('\n') ?? [];
    const first = typed.find((each) => each.index === index);
    if (first === undefined) continue;

    const lines = typed.filter(({ shell }) => shell === first.shell);
    const at = lines.indexOf(first);
    const start = whole
      .map((_, back) => at - back)
      .find((from) => whole.every((text, offset) => lines[from + offset]?.text === text));
    for (const line of lines.slice(start ?? at, at)) line.index = index;
  }

  return inputs.flatMap((input) => {
    const { command, index } = input;
    if (command.do !== 'run') return input;

    const lines = typed.filter((each) => each.index === index).map(({ text }) => text);
    // A new terminal's first input also says whose variables it inherits.
    if (lines.length === 0 && command.copyOf === undefined) return [];

    return { ...input, command: { ...command, line: lines.join('\n') } };
  });
}

/** The same times, with the longest pauses cut until the last time is within a script's limit. */
function shorten(timesMs: readonly number[], maxPauseMs = 7 * 60_000): readonly number[] {
  if ((timesMs.at(-1) ?? 0) <= limits.sceneMinutes * 60_000) return timesMs;

  let nowMs = 0;
  const cut = timesMs.map(
    (atMs, at) => (nowMs += Math.min(maxPauseMs, atMs - (timesMs[at - 1] ?? 0))),
  );

  return shorten(cut, maxPauseMs * 0.8);
}

/** Rounded up, so that an input still follows the events that it followed on the page. */
const timeOf = (atMs: number): string => `${Math.ceil(atMs * 1000 - 1e-3) / 1e6}s`;

/** A workload's name in a script, from `Kind/namespace/name`. */
function nameOf(ref: string): string {
  const { namespace, name } = parseRef(ref);
  return namespace === 'default' ? name : `${namespace}/${name}`;
}

/** The user's own workloads and whatever they have open, and whatever else changed in the meantime. */
function directionOf(
  { view, focus, lanes }: Watching,
  { groups }: TimelineModel,
  isCreation: boolean,
): Written {
  if (view === 'timeline') return { view, lanes: lanes?.join(' ') };

  const isOpen = (id: string) => focus.subject.includes(`object:${id}`);
  const workloads = groups.filter(({ workload }) => workload !== undefined);
  const own = workloads.filter(({ workload }) => workload?.namespace !== demoNamespace);
  const isAboutOwn = own.some(({ isNotable }) => isNotable);
  const drawn = workloads.filter(
    (each) => own.includes(each) || isOpen(each.id) || (each.isNotable && !isAboutOwn),
  );
  const names = drawn.map(({ id }) => nameOf(id));
  const listed = (all: readonly string[]) => all.slice(-limits.names).join(' ') || undefined;
  if (view === 'apps') return { view, show: listed(names) };

  const hasChanged = (name: string) => groups.some(({ id, isNotable }) => id === name && isNotable);
  // Slow motion took them through every component, unless an open row or a layer had the room.
  const followsCreation = isCreation && focus.layer === 'status' && !focus.subject.some(isRowId);
  const hasControlPlane =
    followsCreation || focus.subject.includes(controlPlaneId) || hasChanged('control-plane');
  const parts = [
    hasControlPlane ? 'control-plane' : [],
    followsCreation ? 'kubelet' : [],
    hasChanged('workers') ? 'workers' : [],
  ];

  return {
    show: listed([...names, ...parts.flat()]),
    highlight: listed(drawn.filter(({ id }) => isOpen(id)).map(({ id }) => nameOf(id))),
    layer: focus.layer === 'status' ? undefined : focus.layer,
  };
}

/** `from` is the index of the input at which to begin. Undefined if there is nothing to show. */
export async function outlineRun(watching: Watching, from?: number): Promise<Outline | undefined> {
  const { run, momentMs, language, ask } = watching;
  const outcomes = (await ask({ query: 'input-outcomes' })) ?? [];
  const isShop = run.start === 'shop';
  const watched = run.inputs
    .map((input, index) => ({ ...input, index }))
    .filter(({ atMs }) => atMs <= momentMs)
    .slice(isShop ? shopRun().inputs.length : 0);
  const inputs = joinLines(watched, outcomes);
  const entries = inputs.filter((each, at) => isEntry(each, inputs[at - 1], outcomes[each.index]));
  const first = entries.find(({ index }) => index === from) ?? entries.slice(-usualEntries)[0];
  if (first === undefined) return undefined;

  const timesMs = shorten([...inputs.map(({ atMs }) => atMs), momentMs]);
  const steps = inputs.map((input, at) => ({
    at: timeOf(timesMs[at] ?? 0),
    ...actionOf(input.command),
    ...(entries.includes(input) && input.index >= first.index ? { captions: {} } : { hide: true }),
  }));
  const endMs = timesMs.at(-1) ?? 0;

  // Asked for by name, the demo's workloads get groups of their own.
  const records = (await ask({ query: 'records', atMs: momentMs })) ?? [];
  const range = { fromMs: first.atMs, toMs: momentMs };
  const usual = await ask({ query: 'timeline', range });
  const names = [
    ...workloadsIn(records),
    ...(usual?.groups ?? []).flatMap((it) => it.workload ?? []),
  ];
  const lanes = [...fixedGroups, ...names.map(({ name }) => name)];
  const timeline = await ask({ query: 'timeline', range, lanes });

  const before = (await ask({ query: 'records', atMs: first.atMs })) ?? [];
  const isCreation =
    first === entries.at(-1) && workloadsIn(records).length > workloadsIn(before).length;

  return {
    attributes: {
      preset: isShop ? 'shop' : run.preset,
      seed: run.seed,
      nodes: run.nodes,
      runtime: run.runtime,
      proxy: run.proxyMode,
      equipped: run.equipped ? '' : undefined,
      ...(timeline && directionOf(watching, timeline, isCreation)),
      lang: language,
    },
    steps: [...steps, { at: timeOf(endMs), hide: true }],
    entries: entries.map((entry) => ({
      ...entry,
      label: timeline?.flags.find(({ root }) => root === outcomes[entry.index]?.root)?.labels[0],
    })),
    first,
    isShortened: endMs < momentMs,
    records,
  };
}

/** The outline as an element. `moments` are from the recording of that element without them. */
export function markupOf({ attributes, steps }: Outline, moments: readonly Moment[] = []): string {
  const lines = [...new Set(moments.map(({ line }) => line))];
  const shown = steps.filter((step) => 'captions' in step);
  const captioned = steps.map((step) => {
    const number = shown.indexOf(step);
    if (number === -1) return step;

    // Only the first step needs to say how things stood.
    const captions = moments
      .filter(({ line, key }) => line === lines[number] && (key !== 'before' || number === 0))
      .filter(({ key, text }) => key !== 'before' || text !== '')
      .map(({ key, text }) => [key, text.slice(0, limits.captionLength)]);

    return { ...step, captions: Object.fromEntries(captions) };
  });

  const head = Object.entries(attributes)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}="${value}"`))
    .join(' ');
  const text = inertYaml(new Document(captioned, { aliasDuplicateObjects: false }));
  return `<terrarium-scene ${head} autoplay><script type="text/steps">\n${text}</script></terrarium-scene>`;
}

/** The element in an example's file, with each `{en: …, ko: …}` replaced by its text in one language. */
export function exampleIn(language: 'en' | 'ko', file: string): string {
  const { markup = '', steps = '' } = findScenes(file)[0] ?? {};
  const document = parseDocument(steps);
  visit(document, { Map: (_, map) => (map.has('en') ? map.get(language, true) : undefined) });

  return markup.replace(steps, () => document.toString({ lineWidth: 0 }));
}
