// Stage 4 of a story: where its objects stand, open problems, and one thing to try next.
import { traitsOf } from '#actions/fault-traits.ts';
import { joinSentences } from '#text/formats.ts';
import { defineText, defineTexts, type Sentence } from '#text/text.ts';
import { sameJson } from '#lib/equality.ts';
import { parseRef, type Ref } from '../../model/catalog.ts';
import { isUntrackedWrite } from '../../record/request.ts';
import type { SummaryModel, SummaryRow } from '../../model/closeups/summary.ts';
import type { TracedEvent } from '../../record/describe-event.ts';
import { isolates, sidesOf } from '../../record/network-rules.ts';
import { findProblems } from '../../judge/diagnosis/find-problems.ts';
import { type Problem, problemsOf } from '../../judge/diagnosis/problem.ts';
import {
  effectsOf,
  isHelmRecord,
  machinesNamedBy,
  userWrites,
  type Effect,
} from '../../judge/effects/effect.ts';
import { hasLateWrite } from '../../judge/effects/unanswered.ts';
import { justBefore, nameOf, objectsOf, type Draft, type StoryContext } from './explainer.ts';
import { shortList, shortMachine } from '../../record/names.ts';
import { type Story, type StoryStep, objectElementId, wasBlocked } from './story.ts';
import type { Offer } from '../../model/offer.ts';

import type { Command } from '#actions/command.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import { kindAndName } from '../../model/closeups/match/objects.ts';
import { mergeResults, refsIn } from './explainers/read-result.ts';
import { fitLines, maxRows, shorten } from '../../model/closeups/annotated.ts';
import type { Subject } from '../../model/closeups/close-up.ts';
import { withoutUsual } from '../../model/closeups/usual-values.ts';
import { paginate, sectionsOf } from './reference/sections.ts';
import { drawsSubject } from './picture.ts';
import { nameOfView, subjectOf } from './views.ts';
import { elementIdOf } from './step.ts';
import { stateOf } from './states/states.ts';
import {
  errorOf,
  failureCodeOf,
  hasEnded,
  hasFailed,
  outputOf,
  wasStopped,
  printedBy,
} from '../../judge/effects/printed.ts';
import { needsRepair, type Blocker } from '../../judge/effects/blocker.ts';
import { describeObstacle } from './explainers/blocked.ts';
import { standingOf, type Input } from '../../judge/standing.ts';
import { errorResult, waitingResult, requestResult } from './result.ts';
import { statusesOf, statusHeading } from './status.ts';
import { factsOf } from '../../model/facts/facts.ts';
import { describeNodes } from '../../model/facts/node.ts';
import type { Application } from '../../model/application.ts';
import { describeTemplate } from '../../judge/diagnosis/rules/configuration/refused.ts';
import { isOptionalKind } from '../../model/missing-crd.ts';
import { workloadState } from '../../model/facts/workload-state.ts';
import { findOpenProbe } from '../../judge/diagnosis/probes.ts';

const texts = defineTexts('end', {
  failed: 'The command ended with exit code {{code}}.',
  blocked: 'The command failed.',
  storedLate: 'The command failed, but its write was committed later.',
  back: { one: '{{machines}} is back.', other: '{{machines, and}} are back.' },
  skipped: {
    one: '{{kinds}} was skipped, because its CRD isn’t installed.',
    other: '{{kinds, and}} were skipped, because their CRDs aren’t installed.',
  },
  unsuccessful: "The request didn't succeed.",
  interrupted: 'The command ran until it was stopped.',

  running: 'The command is still running.',
  finished: 'The command finished.',
  unchanged: 'The command changed no object.',
  error: 'The command failed: `{{error}}`',
  read: 'You read {{names, and}}. Reading changes nothing.',
  listed: 'You listed {{resources, and}}. Reading changes nothing.',
  exec: 'Your command ran inside {{names, and}}.',
  log: 'You read the logs from {{names, and}}.',
});
const didRun = defineText('did.run', 'Ran {{line}}');
const titles = defineTexts('title.command', {
  title: 'What this command did',
});
const offers = defineTexts('offer.fault', {
  powerOn: 'Power on {{nodes, and}}',
  reconnect: 'Restore the network',
  undo: 'Undo the fault',
});

const maxProblems = 3;
const unsettled = ['starting', 'updating', 'failing', 'failed'];

export interface Outcome {
  readonly drafts: readonly Draft[];
  /** What the line's main command returned. */
  readonly answer: Sentence | undefined;
  readonly rows: readonly SummaryRow[];
  readonly endMs: number;
  readonly isIncomplete: boolean;
}

/** `steps` describe the open problems of the objects that a command wrote. */
export type Conclusion = Pick<Story, 'steps' | 'end' | 'hasFailed' | 'remedy'>;

/** The cluster at the end of a story, and what in it concerns that story. */
interface EndState {
  readonly snapshot: Snapshot;
  readonly problems: readonly Problem[];
  readonly isFault: boolean;
  /** Whether a workload that the user asked for isn't up. */
  readonly isUnsettled: boolean;
  /** The workloads that the story's writes belong to. */
  readonly touched: readonly Ref[];
  /** The list's current problems about the objects that the command wrote or affected. */
  readonly ownProblems: readonly Problem[];
  /** The problems of the objects that the command only read. */
  readonly readProblems: readonly Problem[];
}

export function titleOf({ root, effects }: StoryContext): Pick<Story, 'title' | 'line'> {
  const data = root.data as TracedEvent;
  const title = effectsOf(effects, 'fault')[0]?.data.sentence ?? titles.title();
  if (data.type === 'gateway.request') return { title, line: data.command ?? '' };
  return { title, line: data.type === 'shell.line' ? data.line : '' };
}

/** One button for those of the repairs that are still needed, and are of the first one's kind. */
function offerRepairs(repairs: readonly Command[], now: Snapshot): Offer | undefined {
  const needed = [...new Set(repairs)].filter((undo) => !now.isNeedlessRepair(undo));
  const commands = needed.filter((each) => each.do === needed[0]?.do);
  const [command, ...then] = commands;
  if (command === undefined) return undefined;

  const nodes = commands.flatMap((each) => (each.do === 'power' ? shortMachine(each.machine) : []));
  if (nodes.length > 0)
    return { label: offers.powerOn({ nodes: shortList(nodes.sort()) }), command, then };
  return { label: command.do === 'heal' ? offers.reconnect() : offers.undo(), command, then };
}

const commandsOf = ({ command, then = [] }: Offer): readonly Command[] => [command, ...then];

const repairsOf = (blocker: Blocker | undefined): readonly Command[] =>
  blocker?.outages.flatMap(({ remedy }) => remedy?.command ?? []) ?? [];

/** Undoes the story's faults that are still active at `atMs`. A command offers those that block it. */
export function remedyOf(
  { effects, at }: Pick<StoryContext, 'effects' | 'at'>,
  atMs: number,
  blocker?: Blocker,
): Offer | undefined {
  const faults = effectsOf(effects, 'fault');
  const active = faults.filter(
    ({ data: { logged } }) => logged !== undefined && atMs < logged.toMs,
  );
  const repairs =
    faults.length > 0 ? active.flatMap(({ data }) => data.undo ?? []) : repairsOf(blocker);

  return repairs.length > 0 ? offerRepairs(repairs, at({ atMs })) : undefined;
}

/** The settings that a problem lies in, above what Kubernetes itself reports. */
function settingsCloseUp(
  app: Application,
  { places: [place], evidence }: Problem,
): Subject | undefined {
  const object = place && app.catalog.find(place.object)?.object;
  if (place === undefined || object === undefined) return undefined;

  const all = sectionsOf(undefined, withoutUsual(object)).filter(({ path }) => path[0] === 'spec');
  const field = place.field.map(String);
  const named = all.filter(({ path }) => path.every((key, at) => key === (field[at] ?? key)));
  const others = evidence === undefined ? all.filter((each) => each.field !== 'metadata') : [];
  const isNamed = field.length > 0 && named.length > 0;
  const [{ lines } = { lines: [] }] = paginate(isNamed ? named : others);
  if (lines.length === 0 && evidence === undefined) return undefined;

  const output = evidence && outputOf(evidence.source, evidence.text, 3);
  const title = { kind: object.kind, name: nameOf(place.object) };
  return { name: 'annotated', title, ...fitLines(lines, maxRows - (output ? 6 : 0)), output };
}

function problemStep({ snapshot }: EndState, problem: Problem, atMs: number): StoryStep {
  const app = snapshot.application();
  const { rule, object, sentence, affects, why } = problem;
  const table = { name: 'match', ref: object } as const;
  const isSelector =
    parseRef(object).kind === 'Service' && problem.places[0]?.field.includes('selector');
  const picture = why?.subject ?? (isSelector ? table : (settingsCloseUp(app, problem) ?? table));
  // A workload is drawn by its pods, so only the other objects have to appear by name. Its own name
  // doesn't mean the Service that shares it.
  const { namespace, name } = parseRef(object);
  const others = [...app.catalog.all()]
    .filter((each) => each.namespace === namespace || each.kind === 'PersistentVolume')
    .map(({ ref }) => ref)
    .filter((ref) => namespace !== '' && (why === undefined || parseRef(ref).name !== name));
  const refs = [object, ...affects];
  const pods = app.workloads.flatMap((each) =>
    refs.includes(each.ref) ? each.pods.slice(-4) : [],
  );

  return {
    id: `problem:${rule} ${object}`,
    event: 0,
    atMs,
    beat: 'problem',
    sentence,
    highlighted: [...refs.map(objectElementId), ...pods.map(({ ref }) => elementIdOf(ref))],
    arrows: [],
    closeUp: drawsSubject(picture, sentence, others, snapshot) ? picture : undefined,
  };
}

/** Set if all that went wrong is that kubectl skipped some objects, whose CRDs aren't installed. */
function describeSkipped({ command }: StoryContext, now: Snapshot): Sentence | undefined {
  const loaded = effectsOf(command, 'kubectl.loaded').map(({ data }) => data);
  const skipped = loaded.flatMap(({ rejected }) => rejected);
  if (skipped.length === 0 || loaded.length > 1) return undefined;

  // kubectl reports each object that it has applied.
  const [{ objects = [], unreadable = 0 } = {}] = loaded;
  const isRestApplied =
    objects.length > 0 &&
    unreadable === skipped.length &&
    effectsOf(command, 'kubectl.reported').length === objects.length;
  const { catalog } = now.application();
  if (!isRestApplied || !skipped.every(({ message }) => isOptionalKind(message, catalog)))
    return undefined;

  const kinds = [...new Set(skipped.map(({ kind }) => kind))];
  return texts.skipped({ kinds: shortList(kinds), count: kinds.length });
}

/** The command's own error, if it had one. */
function commandFailureOf(
  { effects, command }: StoryContext,
  { answer, drafts }: Outcome,
  now: Snapshot,
) {
  const error = errorOf(command);
  // Helm's own error names no file.
  const app = now.application();
  const unmapped = app.observed.refusals.find(
    ({ template, message }) => template && printedBy(command, 'stderr').includes(message),
  );
  if (unmapped !== undefined) return describeTemplate(app, unmapped);

  // Without an error message, an exit code may be the answer, as that of `kubectl auth can-i` is.
  const isAnswer = error === '' && answer !== undefined;
  // A reboot always ends the connection that asked for it.
  const hasRebooted = effectsOf(effects, 'fault').length > 0;
  if (hasFailed(command) && !isAnswer && !hasRebooted)
    return error === '' ? texts.failed({ code: failureCodeOf(command) }) : texts.error({ error });

  return drafts.some(({ isFailure }) => isFailure) ? texts.unsuccessful() : undefined;
}

/** The machines of the story's faults or repairs that have no fault left. */
function recoveredStatus({ effects }: StoryContext, now: Snapshot): Sentence | undefined {
  const machines = effectsOf(effects, 'fault').flatMap(({ data: { what }, place }) => {
    if ('rule' in what) return isolates(what.rule) ? sidesOf(what.rule)[0] : [];
    return what.type === 'machine.off' || what.type === 'machine.on' ? place.machine : [];
  });

  // A worker that has its power again isn't back until its kubelet can report.
  const facts = factsOf(now);
  const waiting = describeNodes(facts, [...new Set(machines)]).find(
    ({ name }) => name === 'stranded',
  );
  if (waiting !== undefined) return waiting.sentence;

  const outages = now.infrastructure.outages.flatMap((each) => each.machines);
  const back = [...new Set(machines)].filter((name) => !outages.includes(name)).map(shortMachine);

  return back.length > 0
    ? texts.back({ machines: shortList(back), count: back.length })
    : undefined;
}

/** A write or a fault ends with the status of its objects, and a read with what it returned. */
function headingOf(story: StoryContext, { answer }: Outcome, end: Snapshot): Sentence {
  const { root, effects, command } = story;
  const machines = effectsOf(effects, 'fault').flatMap(machinesNamedBy);
  const { objects } = standingOf(story, end);

  // `kubectl run --rm` leaves nothing behind but what it returned.
  if (answer !== undefined && [...objects.values()].every(({ isGone }) => isGone)) return answer;
  if (root.data.type === 'shell.line' && !hasEnded(command) && machines.length === 0)
    return texts.running();

  // A machine that a later input has powered off belongs in that input's story.
  const roots = [root.id, ...effectsOf(effects, 'fault').map(({ event }) => event)];
  const othersOff = end
    .faults()
    .flatMap(({ kind, machine, input }) =>
      traitsOf({ kind }).stopsMachine && input > root.id && !roots.includes(input) ? machine : [],
    );
  const ownMachines = machines.filter((machine) => !othersOff.includes(machine));

  const status = statusHeading({ objects, machines: ownMachines }, end);
  if (status !== undefined) return status;
  if (machines.length > 0) return recoveredStatus(story, end) ?? titleOf(story).title;

  return wasStopped(command) ? texts.interrupted() : readOnlyOutcome(effects, end);
}

/**
 * The new state of the one object that a command wrote. If that's the same as before, the new state
 * of whatever reacted, such as a Service that lost an endpoint.
 */
function findChangedState({ root, effects, at }: StoryContext, end: Snapshot) {
  const writes = effectsOf(effects, 'write').filter((write) => !isHelmRecord(write));
  const own = new Set(writes.flatMap(({ actor, object = '' }) => (actor === 'user' ? object : [])));
  const managesPods = writes.some(
    ({ data }) => data.object.kind === 'Pod' && data.action !== 'update',
  );
  if (own.size !== 1 || managesPods) return undefined;

  const start = at(justBefore(root));
  // Every namespace gets a ServiceAccount, which isn't what its creator asked for.
  const isNamespace = [...own].some((ref) => parseRef(ref).kind === 'Namespace');
  const reacted = isNamespace ? [] : writes.flatMap(({ workload }) => workload ?? []);
  for (const ref of new Set([...own, ...reacted])) {
    const state = stateOf(ref, end);
    if (state && !sameJson(state.sentence, stateOf(ref, start)?.sentence)) return { ...state, ref };
  }

  return undefined;
}

/** A step for a new state, unless the story has already shown its close-up. */
function stateSteps(
  change: ReturnType<typeof findChangedState>,
  { drafts, endMs }: Outcome,
): readonly StoryStep[] {
  const closeUp = change?.closeUp && subjectOf(change.closeUp, change.object);
  if (change === undefined || closeUp === undefined) return [];

  const { ref, sentence, about } = change;
  // Many steps use the text close-up, each for something else.
  const isShown = ({ closeUp: shown }: Draft) =>
    closeUp.name === 'annotated'
      ? sameJson(shown, closeUp)
      : shown !== undefined && nameOfView(shown) === closeUp.name;
  if (drafts.some(isShown)) return [];

  const step = { id: `state:${ref}`, event: 0, atMs: endMs, beat: 'result', arrows: [] };
  return [{ ...step, sentence, about, closeUp, highlighted: [elementIdOf(ref)] }];
}

function readOnlyOutcome(effects: readonly Effect[], end: Snapshot): Sentence {
  for (const stream of ['exec', 'log'] as const) {
    const opened = effectsOf(effects, 'answer').filter(
      ({ data }) => data.request.subresource === stream,
    );
    if (opened.length > 0) return texts[stream](objectsOf(opened));
  }

  const result = mainResult(effects);
  const isApply = effectsOf(effects, 'kubectl.reported').length > 0;
  const commands = effectsOf(effects, 'kubectl.parsed').map(({ data }) => data.command);
  // A node may react to a changed file in its next periodic check, which no story can trace.
  const usesApi =
    commands.length > 0 || effects.some(({ data }) => ['answer', 'rejection'].includes(data.type));
  // Helm's own record has no status, but it is a change.
  if (!usesApi || effectsOf(effects, 'write').length > 0) return texts.finished();
  if (effectsOf(effects, 'answer').some(({ data }) => isUntrackedWrite(data.request)))
    return texts.finished();

  // `delete -l`, `cluster-info` and kubeadm read objects too, but the user didn't ask for those.
  const isAskedFor = commands.some((command) => /^(get|describe|events|top)\b/.test(command));
  const isLookup = !isAskedFor && (commands.length === 0 || result?.request.verb === 'list');
  if (isApply || isLookup || result === undefined) return texts.unchanged();

  const [only = '', ...others] = new Set(
    effectsOf(effects, 'result')
      .filter(({ data }) => data === result || data.columns.length > 0)
      .flatMap(({ data }) => refsIn(data)),
  );
  const state = others.length === 0 ? stateOf(only, end) : undefined;
  if (state !== undefined) return state.sentence;
  if (result.request.verb === 'list') {
    const lists = effectsOf(effects, 'result').flatMap(({ data: { request } }) =>
      request.verb === 'list' ? request.resource : [],
    );

    return texts.listed({ resources: shortList(lists) });
  }

  return texts.read({ names: shortList(refsIn(result).map(kindAndName)) });
}

/** The main subject of a read-only command. */
function mainResult(effects: readonly Effect[]) {
  const isRead = ({ data }: Effect) =>
    data.type !== 'write' &&
    (data.type !== 'answer' || ['get', 'list', 'watch'].includes(data.request.verb));

  const results = effectsOf(effects, 'result').map(({ data }) => data);
  const [first] = results;
  return first && effects.every(isRead) ? mergeResults(first, results) : undefined;
}

/** The objects that a command read, and their workloads, whose problems explain a status such as Pending. */
function findRead(effects: readonly Effect[], app: Application): readonly Ref[] {
  const result = mainResult(effects);
  const refs = result === undefined ? [] : refsIn(result);
  const owners = app.workloads.filter(({ pods }) => pods.some(({ ref }) => refs.includes(ref)));

  return [...refs, ...owners.map(({ ref }) => ref)];
}

/** The summary's only row, for a command that left no trace in the cluster. */
function commandRow(story: StoryContext): SummaryRow {
  const sentence = didRun({ line: shorten(titleOf(story).line, 50) });
  return { depth: 0, actor: 'user', sentence, objects: [], afterMs: 0, step: 1 };
}

/** The definitions that hold anywhere. One with parameters needs its step. */
function termsOf(drafts: readonly Draft[]): readonly Sentence[] {
  const general = drafts
    .flatMap(({ about }) => about ?? [])
    .filter(({ params }) => Object.keys(params).length === 0);

  return [...new Map(general.map((each) => [each.key, each])).values()];
}

/** Problems can share a headline, such as one that names every lost node. */
function headlinesOf(problems: readonly Problem[]): readonly Sentence[] {
  return problems
    .map(({ headline }) => headline)
    .filter((headline, index, all) => all.findIndex((each) => sameJson(each, headline)) === index)
    .slice(0, maxProblems);
}

function inspectEnd(story: StoryContext, endMs: number): EndState {
  const { effects } = story;
  const isFault = effects[0]?.data.type === 'fault';
  const snapshot = story.at({ atMs: endMs });
  const app = snapshot.application();
  const problems = findProblems(app, 0);

  const standing = standingOf(story, snapshot);
  const written = standing.subjects;
  const isUnsettled = app.workloads
    .filter(({ ref }) => written.includes(ref) && !standing.objects.get(ref)?.isMerelyLabeled)
    .some(
      (each) =>
        unsettled.includes(workloadState(app, each).health) ||
        findOpenProbe(app, each) === 'failing',
    );
  const touched = effectsOf(effects, 'write').flatMap(({ workload }) => workload ?? []);
  const ownProblems = isFault ? [] : standing.ownProblems(problems);
  const readProblems = problemsOf(problems, findRead(effects, app));

  return { snapshot, problems, isFault, isUnsettled, touched, ownProblems, readProblems };
}

function summarize(
  story: StoryContext,
  outcome: Outcome,
  end: EndState,
  isFailure: boolean,
): SummaryModel {
  // A fault or a failed call has no objects of its own, so any open problem may be relevant.
  const hasCalled = story.effects.some(({ data }) => data.type.startsWith('net.'));
  const isFailedCall = isFailure && hasCalled && end.touched.length === 0;
  const openProblems = end.problems.filter(({ level }) => level !== 'note');

  return {
    name: 'summary',
    rows: outcome.rows.length > 0 ? outcome.rows : [commandRow(story)],
    terms: termsOf(outcome.drafts),
    problems: headlinesOf(
      end.isFault || isFailedCall ? openProblems : [...end.ownProblems, ...end.readProblems],
    ),
    isIncomplete: outcome.isIncomplete,
  };
}

/** One thing to try next. Fixing a problem comes before exploring. */
function nextOfferOf({ drafts }: Outcome, { ownProblems }: EndState): Offer | undefined {
  const fixable = ownProblems.find(({ remedy }) => remedy !== undefined);
  if (fixable !== undefined) return fixable.remedy;

  return drafts.find(({ next }) => next !== undefined)?.next;
}

function problemSteps(
  { effects }: StoryContext,
  end: EndState,
  atMs: number,
): readonly StoryStep[] {
  const isBlocked = effectsOf(effects, 'blocked').some(
    ({ data }) => data.objects.length > 0 && needsRepair(data),
  );
  const isTold = ({ outages = [] }: Problem) => isBlocked && outages.length > 0;

  // A rejection and a blocker already have their own steps.
  return [...new Set([...end.ownProblems, ...end.readProblems])]
    .filter((problem) => problem.rule !== 'refused' && !isTold(problem))
    .slice(0, maxProblems)
    .map((problem) => problemStep(end, problem, atMs));
}

/** A story's last steps and its closing card, from the cluster at its end. */
export function conclude(story: StoryContext, outcome: Outcome): Conclusion {
  const { endMs } = outcome;
  const end = inspectEnd(story, endMs);
  const { snapshot } = end;
  const skipped = describeSkipped(story, snapshot);
  const error = skipped ? undefined : commandFailureOf(story, outcome, snapshot);
  const { blocker, shortfall } = error === undefined ? standingOf(story, snapshot).wait : {};
  const hasProblem = end.ownProblems.length > 0 || end.isUnsettled;
  const isFailure = error !== undefined || ((blocker ?? shortfall) === undefined && hasProblem);

  const summary = summarize(story, outcome, end, isFailure);
  const change =
    end.isFault || isFailure || blocker || shortfall
      ? undefined
      : findChangedState(story, snapshot);
  const remedy = remedyOf(story, endMs, blocker ?? shortfall);
  const stop = error || wasStopped(story.command) ? findStop(story) : undefined;
  const next = remedy ?? remedyOf(story, endMs, stop?.data) ?? nextOfferOf(outcome, end);

  const result = error ? errorResult(story.command) : requestResult(story);
  let failure = error;
  let sentence = error ?? headingOf(story, outcome, snapshot);
  if (error && hasLateWrite(story.command)) {
    failure = texts.storedLate();
    sentence = joinSentences([failure, headingOf(story, outcome, snapshot)]);
  } else if (error && stop) {
    failure = texts.blocked();
    sentence = joinSentences([failure, describeObstacle(stop.data, story.at(stop))]);
  }

  if (skipped) sentence = joinSentences([sentence, skipped]);
  if (blocker) sentence = joinSentences([waitingResult(blocker).label, sentence], '. ');

  return {
    steps: [...stateSteps(change, outcome), ...problemSteps(story, end, endMs)],
    end: { sentence, failure, skipped, result, next, summary, atMs: endMs },
    hasFailed: isFailure,

    remedy,
  };
}

/** Where the command's last request was when it gave up. */
function findStop({ effects }: StoryContext): Effect<'blocked'> | undefined {
  const exit = effectsOf(effects, 'exit').at(-1);
  return effectsOf(effects, 'blocked').find(({ event }) => event === exit?.event);
}

/** Whether everything that a command changed was up at this moment. */
export function hasSucceeded(story: Input, moment: Snapshot): boolean {
  if (userWrites(story.effects).length === 0) return false;

  const statuses = statusesOf(standingOf(story, moment).objects, moment);

  return statuses.length > 0 && statuses.every(({ isSettled }) => isSettled);
}

/** A story is history, but it offers only the repairs that are still needed. Returns `told` if they all are. */
export function withCurrentOffers(told: Story, story: StoryContext, nowMs: number): Story {
  const { end } = told;
  const isFault = story.effects[0]?.data.type === 'fault';
  if (!isFault && told.remedy === undefined && end?.next === undefined) return told;

  const now = story.at({ atMs: nowMs });
  const stillNeeded = (offer: Offer | undefined) =>
    offer && commandsOf(offer).some((each) => now.isNeedlessRepair(each))
      ? offerRepairs(commandsOf(offer), now)
      : offer;

  // A command that has come to rest may get past its obstacle without a repair, such as by an eviction.
  const { shortfall, blocker = shortfall } =
    !isFault && end && told.remedy ? standingOf(story, now).wait : {};
  const remedy = isFault || end ? remedyOf(story, nowMs, blocker) : stillNeeded(told.remedy);
  const hasRecovered =
    told.hasFailed && end?.failure === undefined && wasBlocked(told) && hasSucceeded(story, now);
  const next = end?.next && !hasRecovered ? (remedy ?? stillNeeded(end.next)) : undefined;

  return sameJson([remedy, next], [told.remedy, end?.next])
    ? told
    : { ...told, remedy, end: end && { ...end, next } };
}
