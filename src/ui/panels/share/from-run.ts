// Writes what a user watched as a figure's markup: every input at its own time,
// in their picture. Its footage then gives the captions.
import { Document, parseDocument, visit } from 'yaml';
import type { Language } from '#text/languages.ts';
import type { Command } from '#actions/command.ts';
import type { RecordedInput, Run } from '#actions/run.ts';
import { isAction } from '#actions/actions.ts';
import { isFollowUp } from '#actions/undo-step.ts';
import { addOnsFile, isAutomatic, markAutomatic } from '#actions/automatic-line.ts';
import type { Sentence } from '#text/text.ts';
import type { SceneRecord, PodRecord } from '#scene/record/records.ts';
import { controlPlaneId, type Focus, type LayerName } from '#scene/draw/map/focus.ts';
import { type TimelineModel } from '#scene/judge/availability/timeline.ts';
import { parseRef, refOf } from '#scene/model/catalog.ts';
import { isBuiltIn, rankRecords } from '#scene/model/subject.ts';
import type { Answer, InputOutcome } from '#session/answers.ts';
import { shopRun } from '#session/run/opening.ts';
import type { Query } from '#session/protocol.ts';
import { withAddOnNames } from '#scripted/add-on-names.ts';
import { findScenes, inertYaml, type FoundScene } from '#scripted/markup.ts';
import { compareEnding } from '#scripted/ending.ts';
import { parseScript } from '#scripted/parse-script.ts';
import { deedOf, findChangeBefore, findPoint } from './draft-point.ts';
import { tidyInputs } from './tidy-inputs.ts';
import { limits, type Footage, type Script } from '#scripted/script.ts';
import { revisionOf, workloadsIn } from '#scripted/situations.ts';
import type { Chapter } from '#scene/tell/story/chapters.ts';
import { podElementId, type ElementId } from '#scene/tell/story/story.ts';
import type { AppGraph } from '#scene/model/apps/graph.ts';
import type { MapDetails } from '#scene/draw/map/details.ts';
import { nameToShow, oneBoxName } from '#scripted/parts.ts';
import { findSharedServices } from '#scripted/remarks.ts';
import { isAuthorsTaint } from '#scripted/taints.ts';
import { podVerdict } from '#scene/model/facts/verdicts.ts';
import { factsOfRecords } from '#scene/model/facts/facts.ts';
import type { Setting } from '#scene/judge/settings/setting.ts';
import { labels } from '#scene/draw/map/layers.ts';
import { tickMs, type Attributes, type UnusedCaption } from '#scripted/edit-script.ts';
import {
  neighborsOf,
  partsOnPath,
  suitsApps,
  workloadsBehind,
  workloadsOnPath,
  type Subject,
} from './draft-picture.ts';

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
  readonly language: Language;
  /** Asks the page's session. */
  readonly ask: <Q extends Query>(query: Q) => Promise<Answer<Q> | undefined>;
}

/** An input that a figure can show. The others happen unseen. */
export interface DraftEntry extends RecordedInput {
  /** Its index among the run's inputs. */
  readonly index: number;
  /** Its flag on the timeline, if it has one. */
  readonly label?: Sentence | undefined;
  /** Its time in the script, which may have shorter pauses. */
  readonly stepMs?: number | undefined;
}

export interface Outline {
  readonly attributes: Written;
  /** What each picture would draw, if the author chooses it instead. */
  readonly pictures: Partial<Record<Script['view'], Attributes>>;
  /** Those that will be shown have empty `captions`. */
  readonly steps: readonly Written[];
  /** The same as a person would write them, which changes the history a little. */
  readonly tidySteps: readonly Written[];
  readonly entries: readonly DraftEntry[];
  /** The one at which the figure begins. */
  readonly first: DraftEntry;
  /** If that is a request, the change before it. */
  readonly changeBefore: DraftEntry | undefined;
  /** Whether long pauses were cut to stay within a script's limit. */
  readonly isShortened: boolean;
  /** The page's, at the moment shown. */
  readonly records: readonly SceneRecord[];
}

/** The script's own word for a command, if that means exactly the same. */
function actionOf(command: Command): Written {
  if (command.do === 'power') return { [command.on ? 'power-on' : 'power-off']: command.machine };
  if (command.do === 'traffic' && command.name === 'client' && Object.keys(command).length === 4) {
    const { target, ratePerSecond: rate } = command;
    if (rate > 0 && rate <= limits.trafficRate) return { traffic: { target, rate } };
  }

  const isPlainLine = command.do === 'run' && Object.keys(command).length === 3;
  if (!isPlainLine) return { input: withAddOnNames(command) };

  const { line, machine } = command;
  return machine === 'laptop' ? { run: line } : { run: line, on: machine };
}

/** An add-on that the author has asked for is ours too. With the mark, a figure tells none of its chapters. */
function markAddOns(command: Command): Command {
  if (command.do !== 'run' || command.file?.name !== addOnsFile || isAutomatic(command.line))
    return command;
  return { ...command, line: markAutomatic(command.line) };
}

/** A command that needs the cluster to answer, and then ends. */
const clusterRead =
  /^(kubectl|k) (-n \S+ )?(get|describe|logs|top|events) (?!.*(?<= )(-w|-f|--watch|--follow)\b)/;

/** Whether it shows what still works during a fault. */
function isReadDuringFault(index: number, outcomes: readonly (InputOutcome | undefined)[]) {
  const { line = '', isMistake } = outcomes[index] ?? {};
  const latest = outcomes.findLast((each, at) => at < index && each?.effect !== undefined);
  return latest?.effect === 'fault' && !isMistake && clusterRead.test(line);
}

function isEntry(
  { atMs, command, index }: DraftEntry,
  before: RecordedInput | undefined,
  outcomes: readonly (InputOutcome | undefined)[],
) {
  if (isFollowUp(command)) return false;
  if (command.do === 'run')
    return outcomes[index]?.isRead === false || isReadDuringFault(index, outcomes);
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
const timeOf = (atMs: number, partsOfSecond: number): string =>
  `${Math.ceil((atMs * partsOfSecond) / 1000 - 1e-9 * partsOfSecond) / partsOfSecond}s`;

/** A workload's name in a script, from `Kind/namespace/name`. */
function nameOf(ref: string): string {
  const { namespace, name } = parseRef(ref);
  return namespace === 'default' ? name : `${namespace}/${name}`;
}

/** The page's records at each entry that is shown, and at the end. */
type States = readonly (readonly SceneRecord[])[];

/** The ids of the workloads whose pods differed in some respect. */
function findVaried(states: States, valueOf: (pod: PodRecord) => unknown): readonly string[] {
  const all = states.flatMap((records) => workloadsIn(records));
  const podsOf = (id: string) => all.flatMap((each) => (each.id === id ? each.pods : []));
  return all.map(({ id }) => id).filter((id) => new Set(podsOf(id).map(valueOf)).size > 1);
}

const countShares = (records: readonly SceneRecord[]): number =>
  findSharedServices(records, workloadsIn(records)).flatMap(({ shares }) => shares).length;

/** What a draft's stops are about. */
interface Shown extends Subject {
  readonly states: States;
  readonly graph: Pick<AppGraph, 'spaces'>;
  /** The commands among them. */
  readonly lines: readonly string[];
  readonly chapters: readonly Chapter[];
  /** What each row would say if it were open. */
  readonly rows: MapDetails['rows'];
  /** The layer for the fields that the first action wrote. */
  readonly layer: LayerName;
}

/** Only an open row has revisions, a budget and an autoscaler. */
function needsOpenRow(ref: string, { states, rows }: Shown): boolean {
  return (
    findVaried(states, revisionOf).includes(nameOf(ref)) ||
    rows[`object:${ref}`]?.open?.summary[0] !== undefined
  );
}

/** The layer that shows what decided, or what changed. */
function chooseLayer({ states, chapters, layer }: Shown): LayerName {
  const isAboutRoom = ({ kind, settings }: Chapter) =>
    kind === 'node-autoscaler' ||
    settings.some(({ field }) => field.includes('requests') || field.includes('priorityClassName'));
  if (chapters.some(isAboutRoom)) return 'resources';

  const isAboutLabels = ({ field }: Setting) => labels.fields?.test(field.join('.'));
  const hasTaint = states
    .at(-1)
    ?.some((each) => each.table === 'node' && each.taints.some(isAuthorsTaint));
  const isAboutPlace = ({ kind, settings }: Chapter) =>
    (kind === 'scheduler' && hasTaint === true) ||
    (['scheduler', 'stop'].includes(kind) && settings.some(isAboutLabels));
  if (chapters.some(isAboutPlace)) return 'labels';
  if (chapters.some(({ kind }) => kind === 'storage')) return 'storage';

  const imagesOf = ({ containers }: PodRecord) => containers.map(({ image }) => image).join();
  return findVaried(states, imagesOf).length > 0 ? 'versions' : layer;
}

/** Whether a fault touches a master, or whatever else the control plane runs on. */
function hasControlPlaneFault(records: readonly SceneRecord[]): boolean {
  const { machines, outages } = factsOfRecords(records).infrastructure;
  return machines
    .filter(({ role }) => role === 'master' || role === 'etcd')
    .some(({ name }) => outages.some((outage) => outage.machines.includes(name)));
}

/** The actors of the stops. The control plane is one box, unless its machines matter. */
function partsOf({ states, lines, chapters }: Shown, isSubject: boolean): readonly string[] {
  const nameOfPart = (id: ElementId) => nameToShow(id, states.at(-1) ?? []);
  const actors = chapters.flatMap(({ actor = '' }) => nameOfPart(actor) ?? []);
  const isInside = (name: string) => [oneBoxName, 'control-plane', 'kubectl'].includes(name);
  const others = actors.filter((name) => !isInside(name));

  const isAboutEtcd = lines.some((line) => /\betcd[cu]tl\b/.test(line));
  if (isSubject || isAboutEtcd) return ['control-plane', ...others];
  if (!actors.some(isInside)) return others;
  if (actors.includes('control-plane') || states.some(hasControlPlaneFault))
    return ['control-plane', ...others];

  const ends = chapters.flatMap(({ arrows }) => arrows).flatMap(({ from, to }) => [from, to]);
  const hasClient = [...actors, ...ends.map(nameOfPart)].includes('kubectl');
  return [oneBoxName, ...(hasClient ? ['kubectl'] : []), ...others];
}

/** The ids of the workloads that had such a pod. */
const idsWith = (states: States, isIt: (pod: PodRecord) => boolean): readonly string[] =>
  states
    .flatMap((records) => workloadsIn(records))
    .flatMap(({ id, pods }) => (pods.some(isIt) ? id : []));

/** The ids of the workloads that the entries wrote or cut off from a Service, or that a stop tells of. */
function findInvolved({ states, chapters, graph, written }: Shown): readonly string[] {
  const served = (states[0] ?? [])
    .filter((each) => each.table === 'object')
    .filter(({ namespace, labels: own }) =>
      written.includes(refOf('Service', namespace, own['kubernetes.io/service-name'] ?? '')),
    )
    .flatMap(({ namespace, readyPods = [] }) =>
      readyPods.map((name) => podElementId(`${namespace}/${name}`)),
    );
  const pods = [...served, ...chapters.flatMap(({ acting }) => acting)];

  return [
    ...workloadsBehind(graph, written).map(nameOf),
    ...idsWith(states, ({ namespace, name }) =>
      pods.includes(podElementId(`${namespace}/${name}`)),
    ),
  ];
}

/** The entries' subjects with their neighbors, and whatever the user has open. */
function directionOf(
  { view, focus, lanes }: Watching,
  { groups }: TimelineModel,
  shown: Shown,
): Attributes {
  if (view === 'timeline') return { view, lanes: lanes?.join(' ') };

  const after = shown.states.at(-1) ?? [];
  const { compare } = rankRecords(after);
  const isOpen = (id: string) => focus.subject.includes(`object:${id}`);
  const workloads = groups.flatMap(({ id, isNotable, workload }) =>
    workload && !isBuiltIn(workload) ? { id, isNotable, ...workload } : [],
  );
  const layer = focus.layer === 'status' ? chooseLayer(shown) : focus.layer;
  const hasChanged = (name: string) => groups.some(({ id, isNotable }) => id === name && isNotable);
  const isFailure = hasChanged('control-plane') || hasChanged('workers');

  // A crash loop goes on by itself, whatever the entries do.
  const restless = idsWith(
    shown.states.slice(0, 1),
    (pod) => podVerdict(pod) === 'failing' || pod.restarts > 1,
  );
  const calm = workloads.filter(({ id }) => !restless.includes(nameOf(id)));
  const involved = findInvolved(shown);
  const subjects = workloads
    .filter((each) => involved.includes(nameOf(each.id)) || (each.isNotable && calm.includes(each)))
    .map(({ id }) => id);
  // A request's own path says what it calls.
  const neighbors =
    isFailure || shown.requests.length > 0 ? [] : neighborsOf(shown.graph, subjects);

  // The point of a failure or a node's change is what happens to the app, even if that is nothing.
  const isOfNode =
    subjects.length === 0 && shown.written.some((ref) => parseRef(ref).kind === 'Node');
  const candidates = calm.length > 0 ? calm : workloads;
  const [main] = isFailure || isOfNode ? candidates.toSorted(compare) : [];
  const drawn = workloads.filter(
    (each) => each === main || isOpen(each.id) || [...subjects, ...neighbors].includes(each.id),
  );
  const refs = [...drawn.map(({ id }) => id), ...workloadsOnPath(shown.requests)];
  const names = [...new Set(refs.map(nameOf))];
  const listed = (all: readonly string[]) => all.slice(-limits.names).join(' ') || undefined;
  if (view === 'apps') return { view, show: listed(names) };

  const hasControlPlane = focus.subject.includes(controlPlaneId) || hasChanged('control-plane');
  const actors = partsOf(shown, hasControlPlane);
  const parts = [
    hasChanged('workers') ? 'workers' : [],
    actors,
    partsOnPath(shown.requests),
  ].flat();
  // The control plane's wires end at the nodes' components, so nodes without one would float.
  const floats =
    [oneBoxName, 'control-plane'].some((name) => parts.includes(name)) &&
    (names.length > 0 || parts.includes('workers')) &&
    !parts.includes('kube-proxy');
  const open = drawn.filter(({ id }) => isOpen(id) || needsOpenRow(id, shown));

  return {
    show: listed([...new Set([...names, ...parts, ...(floats ? ['kubelet'] : [])])]),
    highlight: listed(open.map(({ id }) => nameOf(id))),
    layer: layer === 'status' ? undefined : layer,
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
  const inputs = joinLines(watched, outcomes).map((each) => ({
    ...each,
    command: markAddOns(each.command),
  }));
  const entries = inputs.filter((each, at) => isEntry(each, inputs[at - 1], outcomes));
  const deeds = await Promise.all(
    entries.map(async ({ command, index }) => {
      const { root = 0, effect, isRead, chapters = [] } = outcomes[index] ?? {};
      const calls = effect === undefined ? await ask({ query: 'calls', root }) : [];
      // Without an effect, only a command that was blocked has chapters.
      return deedOf(command, effect, isRead === true || (calls?.[0] ?? chapters[0]) !== undefined);
    }),
  );

  const chosen = entries.findIndex(({ index }) => index === from);
  const start = chosen >= 0 ? chosen : Math.max(findPoint(deeds), entries.length - usualEntries);
  const first = entries[start];
  if (first === undefined) return undefined;

  const timesMs = shorten([...inputs.map(({ atMs }) => atMs), momentMs]);
  const timed = inputs.map((input, at) => ({
    ...input,
    atMs: timesMs[at] ?? 0,
    isShown: entries.includes(input) && input.index >= first.index,
  }));
  const endMs = timesMs.at(-1) ?? 0;
  const stepsOf = (some: Readonly<typeof timed>, partsOfSecond: number) => [
    ...some.map(({ atMs, command, isShown }) => ({
      at: timeOf(atMs, partsOfSecond),
      ...actionOf(command),
      ...(isShown ? { captions: {} } : { hide: true }),
    })),
    { at: timeOf(endMs, partsOfSecond), hide: true },
  ];

  const records = (await ask({ query: 'records', atMs: momentMs })) ?? [];
  const range = { fromMs: first.atMs, toMs: momentMs };
  const timeline = await ask({ query: 'timeline', range });

  const earlier = await Promise.all(
    entries.slice(start).map(({ atMs }) => ask({ query: 'records', atMs })),
  );
  const subject = workloadsIn(records).map(({ row }) => row);
  const apps = await ask({ query: 'apps', map: { subject, layer: 'status' } });
  const roots = entries.flatMap(
    ({ index }) => (index >= first.index && outcomes[index]?.root) || [],
  );
  const [requests, stories] = await Promise.all([
    Promise.all(roots.map((root) => ask({ query: 'requests', root }))),
    Promise.all(roots.map((root) => ask({ query: 'story', root }))),
  ]);
  const written = await ask({ query: 'focus', of: outcomes[first.index]?.root ?? 0 });
  const shown = {
    states: [...earlier.map((each = []) => each), records],
    lines: entries
      .slice(start)
      .flatMap(({ command }) => (command.do === 'run' ? command.line : [])),
    chapters: entries
      .flatMap(({ index }) => outcomes[index]?.chapters ?? [])
      .filter(({ atMs }) => atMs >= first.atMs && atMs <= momentMs),
    graph: { spaces: apps?.spaces ?? [] },
    rows: apps?.map?.rows ?? {},
    // A request's path says more than the addresses along it.
    layer: (requests.flat().length === 0 && written?.layer) || 'status',
    requests: requests.flatMap((each = []) => each),
    hasFault: entries.slice(start).some(({ index }) => outcomes[index]?.effect === 'fault'),
    hasSharedService: countShares(records) > countShares(earlier[0] ?? []),
    written: stories.flatMap((story) => story?.subjects ?? []),
  };

  const labeled = entries.map((entry) => ({
    ...entry,
    stepMs: timesMs[inputs.indexOf(entry)],
    label: timeline?.flags.find(({ root }) => root === outcomes[entry.index]?.root)?.labels[0],
  }));

  const directionIn = (view: Script['view']) =>
    timeline && directionOf({ ...watching, view }, timeline, shown);
  const view = watching.view === 'machines' && suitsApps(shown) ? 'apps' : watching.view;

  return {
    attributes: {
      preset: isShop ? 'shop' : run.preset,
      seed: run.seed,
      nodes: run.nodes,
      runtime: run.runtime,
      proxy: run.proxyMode,
      equipped: run.equipped ? '' : undefined,
      ...directionIn(view),
      lang: language,
    },
    pictures: { machines: directionIn('machines') ?? {}, apps: directionIn('apps') ?? {} },
    steps: stepsOf(timed, 1e6),
    tidySteps: stepsOf(
      tidyInputs(timed, ({ isShown }) => isShown),
      10,
    ),
    entries: labeled,
    first,
    changeBefore: labeled[findChangeBefore(deeds, start)],
    isShortened: endMs < momentMs,
    records,
  };
}

/** The earliest entry before the draft's first that one of these captions was written for. */
export function findEntryOf(
  captions: readonly UnusedCaption[],
  { entries, first }: Outline,
): DraftEntry | undefined {
  return entries.find(
    ({ index, stepMs = NaN }) =>
      index < first.index && captions.some((each) => Math.abs(each.stepMs - stepMs) < 2 * tickMs),
  );
}

export function markupOf(attributes: Written, steps: readonly Written[]): string {
  const head = Object.entries(attributes)
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}="${value}"`))
    .join(' ');
  const text = inertYaml(new Document(steps, { aliasDuplicateObjects: false }));
  return `<terrarium-scene ${head} autoplay><script type="text/steps">\n${text}</script></terrarium-scene>`;
}

/** A generated pod name or a pod's or Service's address, which only the exact history is sure to repeat. */
const generatedName = /-[bcdfghjklmnpqrstvwxz2456789]{5}\b|\b(10|172)(\.\d+){3}\b/g;

/** Records the tidy steps, and the exact ones if those don't end as the page did. The markup has no captions yet. */
export async function recordDraft(outline: Outline, record: (script: Script) => Promise<Footage>) {
  const attempt = async (steps: readonly Written[]) => {
    const markup = markupOf(outline.attributes, steps);
    const script = parseScript(findScenes(markup)[0] as FoundScene, 'en');
    return { markup, script, footage: await record(script) };
  };

  const tidy = await attempt(outline.tidySteps);
  const names = outline.tidySteps.flatMap(
    ({ run, input }) => JSON.stringify([run, input]).match(generatedName) ?? [],
  );
  const seen = tidy.footage.frames.flatMap(({ diff }) => [...diff.added, ...diff.updated]);
  const exists = (name: string) =>
    seen.some((each) =>
      each.table === 'pod'
        ? each.name.endsWith(name) || each.ip === name
        : each.table === 'object' && each.summary.includes(name),
    );

  const isFaithful = names.every(exists) && !compareEnding(tidy.footage, outline.records);
  return isFaithful ? tidy : attempt(outline.steps);
}

/** The element in an example's file, with each `{en: …, ko: …}` replaced by its text in one language. */
export function exampleIn(language: Language, file: string): string {
  const { markup = '', steps = '' } = findScenes(file)[0] ?? {};
  const document = parseDocument(steps);
  visit(document, {
    Map: (_, map) =>
      map.has('en') ? map.get(map.has(language) ? language : 'en', true) : undefined,
  });

  return markup.replace(steps, () => document.toString({ lineWidth: 0 }));
}
