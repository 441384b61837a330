// Chooses the tutor's remark. The first rule that returns one wins. Every remark rests on the learner's
// command, their cluster or the step's text. Differing from the solution is no mistake by itself.
import type { Command } from '#actions/command.ts';
import { defineTexts } from '#text/text.ts';
import { refOf } from '#scene/model/catalog.ts';
import type { Problem } from '#scene/judge/diagnosis/problem.ts';
import type { NetChange } from '#scene/judge/goals/changes.ts';
import type { Records } from '#scene/judge/goals/measure.ts';
import type { LearnerCommand } from '#session/protocol.ts';
import type { LessonView } from '../lesson-checker.ts';
import { actionsBetween, isReading } from '../on-call.ts';
import type { Detour } from './detour.ts';
import { describeWords, isSameObject, type Difference } from './differences.ts';
import { describePart, describePlace } from './failures.ts';
import { runFix } from './fixes.ts';
import { explainFault, faultOf, type FaultContext } from './faults.ts';
import {
  findBypass,
  findManagedTarget,
  findOverridden,
  findRepeatedSelector,
  findSwappedPair,
  findWrongNamespace,
  findWrongPort,
} from './misconceptions.ts';
import { describeBroken, describeNearMiss, describeStandIn, type OpenGoal } from './open-goals.ts';
import { firstLine, isHarmless, lineOf, splitCommand, type Progress } from './path.ts';
import type { Remark } from './remark.ts';
import { findUnapplied, findUnbuilt } from './unapplied.ts';
import { commandsOf, compareWords, mentions } from './words.ts';

export const ruleTexts = defineTexts('tutor', {
  unsaved: '`{{name}}` has unsaved changes, so the command used the old version.',
  unapplied: '`{{name}}` is saved, but you haven’t applied it yet.',
  unbuilt: 'You built the image before you edited `{{name}}`. Edits need a new build.',
  unchanged: 'Nothing changed, because the cluster already matches what you applied.',
  skipped: 'That’s the right command, but you skipped something before it.',
  again: 'That command is right, but it ran too early.',
  notEnough: 'That change doesn’t complete the step.',
  interrupt: 'To stop it, press Ctrl+C.',
  ran: 'You ran `{{line}}`.',
});
const texts = ruleTexts;

/**
 * What the rehearsals have found since the learner's last change. It's filled in as they finish.
 */
export interface Review {
  readonly key: string;
  shouldWait?: boolean;
  /** Set if the wait is longer than the step's own, in virtual milliseconds. */
  waitMs?: number;
  /** Waiting doesn't meet the goals. */
  waitingFails?: boolean;
  /** The objects that have changed during this step. */
  changes?: readonly NetChange[];
  /** The goals that waiting doesn't meet, and the cluster after that wait. */
  open?: { readonly goals: readonly OpenGoal[]; readonly view: Records };
  /** The ids of those goals. */
  openAfterWait?: readonly string[];
  difference?: Difference | undefined;
  /** The values that the learner set earlier in this step, and has since replaced. */
  replaced?: readonly string[];
  /** The ids of the goals that the solution no longer meets. */
  unreachable?: readonly string[];
  /** The solution works again once the learner's latest change is undone. */
  undoRescues?: boolean;
  detour?: Detour | undefined;
}

export interface Evidence {
  readonly turns: readonly LearnerCommand[];
  readonly progress: Progress;
  readonly review: Review;
  readonly view: LessonView;
  /** The remark based on the last command's own text and output. It needs no rehearsal. */
  readonly lastCommand: Remark | undefined;
  /** Diagnosed problems that occur neither before nor after the solution. */
  readonly newProblems: readonly Problem[];
  /** Problems that were there all along. Empty if the step is meant to cause or hide them. */
  readonly oldProblems: readonly Problem[];
  /** What the solution changes. Empty until it has been rehearsed. */
  readonly solutionChanges: readonly NetChange[];
  /** The file that the step's text tells the learner to apply. */
  readonly file: string | undefined;
  /** The last command is still running, and has been for a while. */
  readonly isHanging: boolean;
  readonly isDeadEnd: boolean;
  /** The learner has pressed Check since their last action. */
  readonly hasChecked: boolean;
  /** The learner is meant to find the cause alone, until a fix of theirs has failed. */
  readonly isUnaided: boolean;
  /** The teacher has hidden the solutions, so no remark may give the way away. */
  readonly withholds: boolean;
  readonly lessonId: string;
  /** The solution's command lines. */
  readonly wanted: readonly string[];
  readonly solution: readonly Command[];
  readonly faults: FaultContext;
  /** The step's text. */
  readonly visible: string;
  readonly readFailure: (turn: LearnerCommand) => Remark | undefined;
}

type Rule = (evidence: Evidence) => Remark | undefined;

/** These rules don't fire until a rehearsal has shown that the cluster doesn't just need time. */
const ifWaitingFails = (...list: readonly Rule[]): readonly Rule[] =>
  list.map((rule) => (evidence) => (evidence.review.waitingFails ? rule(evidence) : undefined));

const rules: readonly Rule[] = [
  // The last command, the files and the cluster.
  workedOnManagedObject,
  wrongNamespace,
  swappedPair,
  repeatedSelector,
  mistakeInCommand,
  hangsInWrongPlace,
  ...ifWaitingFails(wrongFault, unbuiltEdit, unappliedEdit, valueInWrongField),
  ...ifWaitingFails(problemInChangedObject, changeIsOverridden),
  wrongPort,
  // The step's text and goals.
  ...ifWaitingFails(contradictsInstructions),
  failedRequest,
  ...ifWaitingFails(
    brokenGoal,
    bypassedFile,
    applyChangedNothing,
    wrongArgument,
    incompleteCommand,
    problemElsewhere,
    problemRemains,
    nearMiss,
    skippedCommand,
    solutionHadNoEffect,
  ),
  // No cause is known, so the card names the unmet goal or offers a way back.
  commandBeforeDeadEnd,
  ...ifWaitingFails(attemptFellShort),
];

/** Undefined if the work is just unfinished, or if there's nothing specific to say. */
export function findRemark(evidence: Evidence): Remark | undefined {
  for (const rule of rules) {
    const remark = rule(evidence);
    if (remark === undefined || (remark.givesWayAway && evidence.withholds)) continue;
    if (!citesReplacedValue(remark, evidence)) return remark;
  }

  return undefined;
}

/** An old pod, or a diagnosis that lags behind, can still have a value that the learner has replaced. */
function citesReplacedValue(
  { sentence, facts = [] }: Remark,
  { review, turns }: Evidence,
): boolean {
  const cited = [sentence, ...facts].flatMap(({ params }) => Object.values(params));
  const lastLine = lineOf(turns.at(-1)?.command) ?? '';
  return (review.replaced ?? []).some((each) => cited.includes(each) && !mentions(lastLine, each));
}

function workedOnManagedObject({
  turns,
  progress,
  review,
  solutionChanges,
  wanted,
}: Evidence): Remark | undefined {
  const turn = turns.at(-1)?.exitCode === 0 ? progress.deviations.at(-1) : turns.at(-1);
  // Deleting or restarting pods can be part of the solution.
  const isExpected = wanted.some((line) => / delete po|rollout restart/.test(line));
  if (turn === undefined || isExpected) return undefined;
  if (turn.exitCode === 0 && (!review.waitingFails || turn !== progress.last)) return undefined;

  const untouched = solutionChanges.filter(
    (each) => !review.changes?.some((own) => isSameObject(own, each) && !isRestart(own)),
  );

  return findManagedTarget(turn, untouched);
}

const isRestart = ({ fields }: NetChange): boolean =>
  Object.keys(fields).every((path) => path.endsWith('/restartedAt'));

function wrongNamespace({ turns, wanted, visible }: Evidence): Remark | undefined {
  return findWrongNamespace(turns, wanted, visible);
}

function swappedPair({ turns, wanted }: Evidence): Remark | undefined {
  return findSwappedPair(lineOf(turns.at(-1)?.command) ?? '', wanted);
}

function repeatedSelector({ turns }: Evidence): Remark | undefined {
  return findRepeatedSelector(lineOf(turns.at(-1)?.command) ?? '');
}

function mistakeInCommand({ lastCommand }: Evidence): Remark | undefined {
  return lastCommand?.isSymptom ? undefined : lastCommand;
}

/** On the laptop, a client such as etcdctl keeps waiting for a server that only a node has. */
function hangsInWrongPlace(evidence: Evidence): Remark | undefined {
  const turn = evidence.turns.at(-1);
  const wasInterrupted = (turn?.exitCode ?? 0) > 128;
  if (turn === undefined || !(evidence.isHanging || wasInterrupted)) return undefined;

  const remark = findWrongPlace(turn, evidence);
  return remark && { ...remark, suggestion: turn.isRunning ? texts.interrupt() : undefined };
}

function findWrongPlace({ command }: LearnerCommand, evidence: Evidence): Remark | undefined {
  // Editing a file on the laptop is often right.
  if (command.do !== 'run' || /^(sed|vim?|nano|cp) /.test(command.line)) return undefined;
  return command.machine === 'laptop' ? describePlace(command.line, evidence) : undefined;
}

/** Stays quiet once the learner has clicked something else, which may have repaired the fault. */
function wrongFault(evidence: Evidence): Remark | undefined {
  const { turns, progress, faults } = evidence;
  const click = turns.findLast(isClick);
  const fault = faultOf(click?.command);
  if (click === undefined || fault === undefined || !progress.deviations.includes(click))
    return undefined;

  const since = turns.findLastIndex((turn) => isClick(turn) && !faultOf(turn.command));
  const made = turns.slice(since + 1).flatMap(({ command }) => faultOf(command) ?? []);
  const [detail, suggestion] = explainFault(made, faults);
  const remark = detail && describeClick(evidence);
  return remark && { ...remark, detail, suggestion };
}

function unbuiltEdit({ turns }: Evidence): Remark | undefined {
  const name = findUnbuilt(turns);
  return name === undefined ? undefined : { sentence: texts.unbuilt({ name }) };
}

function changeIsOverridden({ progress, wanted, faults, view }: Evidence): Remark | undefined {
  const { last, deviations } = progress;
  if (last === undefined || !deviations.includes(last)) return undefined;

  const verb = / (delete|scale) /.exec(lineOf(last.command) ?? '')?.[0];
  const expected = verb === ' delete ' ? / delete po|rollout restart/ : / scale /;
  if (verb === undefined || wanted.some((line) => expected.test(line))) return undefined;
  return findOverridden(last.output, [...faults.before, ...view.records()]);
}

function brokenGoal({ review, progress }: Evidence): Remark | undefined {
  const sentence = review.open?.goals.map(describeBroken).find(Boolean);
  return sentence && progress.last && { sentence };
}

function nearMiss(evidence: Evidence): Remark | undefined {
  const { open } = evidence.review;
  if (open === undefined || !hasTried(evidence)) return undefined;

  const sentence = open.goals.map((goal) => describeNearMiss(goal, open.view)).find(Boolean);
  return sentence && { sentence };
}

/** For a machine, the title says what is down, and the sentence refers back to it. */
function describeProblem(problem: Problem, evidence: Evidence): Remark {
  const { object, title, facts, sentence } = problem;
  return {
    facts: /^(Machine|Node)\//.test(object) ? [title, ...facts] : facts,
    sentence,
    givesWayAway: isOfStep(problem, evidence),
  };
}

/** A problem's sentence says how to fix it. That's the solution, unless the learner has caused it. */
const isOfStep = (problem: Problem, { oldProblems, lessonId }: Evidence): boolean =>
  oldProblems.includes(problem) || problem.lesson === lessonId;

function unappliedEdit({ turns, progress, wanted }: Evidence): Remark | undefined {
  const name = findUnapplied(turns, progress.deviations);
  if (name === undefined) return undefined;

  const directory = /^(.*?)\/?kustomization\.yaml$/.exec(name)?.[1];
  // Applying a base's file directly would bypass the overlay.
  const overlay = /-k \S+/.exec(wanted.join(' '))?.[0];
  const flag = directory === undefined ? (overlay ?? `-f ${name}`) : `-k ${directory || '.'}`;
  return {
    sentence: texts.unapplied({ name }),
    candidates: [runFix(`kubectl apply ${flag}`, 'progress')],
  };
}

function valueInWrongField({ review: { difference } }: Evidence): Remark | undefined {
  return difference?.mistake === 'wrong-field' ? difference : undefined;
}

function problemInChangedObject(evidence: Evidence): Remark | undefined {
  const { newProblems, review, progress } = evidence;
  // After a fault such as a power cut, the object changes come from the controllers.
  if (progress.deviations.at(-1)?.command.do !== 'run') return undefined;

  const problem = findInChanged(newProblems, review);
  return problem && describeProblem(problem, evidence);
}

function wrongPort({ turns, wanted, view }: Evidence): Remark | undefined {
  const turn = turns.at(-1);
  const line = lineOf(turn?.command) ?? '';
  // Some requests of a solution are meant to fail.
  if (turn?.exitCode === 0 || wanted.includes(line.trim())) return undefined;
  return findWrongPort(line, view);
}

function failedRequest(evidence: Evidence): Remark | undefined {
  const { lastCommand, newProblems, oldProblems } = evidence;
  if (!lastCommand?.isSymptom) return undefined;

  const host = String(lastCommand.sentence.params['word']);
  const cause = [
    ...newProblems,
    ...(hasTried(evidence) || !evidence.isUnaided ? oldProblems : []),
  ].find(({ object }) => object.endsWith(`/${host}`));

  if (cause === undefined || lastCommand.detail !== undefined) return lastCommand;

  const givesWayAway = isOfStep(cause, evidence);
  if (givesWayAway && evidence.withholds) return lastCommand;
  return { ...lastCommand, detail: cause.sentence, givesWayAway };
}

function bypassedFile({
  progress,
  review,
  solutionChanges,
  wanted,
  file,
}: Evidence): Remark | undefined {
  const isOnTarget = review.changes?.some((own) =>
    solutionChanges.some((each) => isSameObject(own, each)),
  );
  if (!isOnTarget || progress.last?.exitCode !== 0) return undefined;
  return findBypass(lineOf(progress.last.command) ?? '', wanted, file);
}

/** The learner has changed the broken object, and it's still broken in the same way. */
function problemRemains(evidence: Evidence): Remark | undefined {
  if (!hasFinishedAttempt(evidence)) return undefined;

  const problem = findInChanged(evidence.oldProblems, evidence.review);
  return problem && describeProblem(problem, evidence);
}

function findInChanged(problems: readonly Problem[], { changes }: Review): Problem | undefined {
  const changed = changes?.map(({ kind, namespace, name }) => refOf(kind, namespace, name));
  return problems.find(({ object }) => changed?.includes(object));
}

function contradictsInstructions({ review: { difference }, view }: Evidence): Remark | undefined {
  if (difference === undefined) return undefined;

  // The map shows such a pod as ready, which would seem to contradict the failed goal.
  const { field, value } = difference.sentence.params;
  return {
    ...difference,
    suggestion: field === 'image' ? describeStandIn(value, view) : undefined,
  };
}

function applyChangedNothing({ progress: { last } }: Evidence): Remark | undefined {
  const isUnchanged = last?.exitCode === 0 && /^(\S+ unchanged\n)+$/.test(last.output);
  return isUnchanged ? { sentence: texts.unchanged() } : undefined;
}

function wrongArgument({ progress, wanted, visible }: Evidence): Remark | undefined {
  const { last, deviations } = progress;
  if (last === undefined || !deviations.includes(last)) return undefined;

  const commands = commandsOf(lineOf(last.command) ?? '');
  const [nearest] = commands.flatMap((each) => compareWords(each, wanted) ?? []);
  return nearest && describeWords(nearest, visible);
}

function incompleteCommand(evidence: Evidence): Remark | undefined {
  const { last } = evidence.progress;
  const line = lineOf(last?.command);
  if (last === undefined || line === undefined) return undefined;

  // A command that belongs in a pod or on a node can succeed on the laptop too.
  const isDeviation = evidence.progress.deviations.includes(last);
  return (isDeviation ? findWrongPlace(last, evidence) : undefined) ?? describePart(line, evidence);
}

function problemElsewhere(evidence: Evidence): Remark | undefined {
  const [problem] = evidence.newProblems;
  // A fault that `wrongFault` accepts is meant to cause problems.
  const isIntended = evidence.progress.deviations.some(({ command }) => faultOf(command));
  return problem === undefined || isIntended ? undefined : describeProblem(problem, evidence);
}

function skippedCommand({ progress }: Evidence): Remark | undefined {
  const { deviations, hasSkipped, remaining } = progress;
  if (deviations.length > 0 || !hasSkipped || remaining.length === 0) return undefined;
  return { sentence: texts.skipped() };
}

/** The learner ran exactly the solution's commands, but one failed or came too early. */
function solutionHadNoEffect({ progress, review, readFailure }: Evidence): Remark | undefined {
  const { last, early, deviations, remaining } = progress;
  if (last === undefined || review.unreachable === undefined) return undefined;
  if (deviations.length > 0 || remaining.length > 0) return undefined;
  if (review.unreachable.length > 0) return readFailure(last);

  const line = lineOf(early ?? last.command);
  if (line === undefined) return undefined;

  const again = { ...runFix(firstLine(line), 'progress'), line };
  return { sentence: texts.again(), candidates: [again] };
}

/** Tells the learner what Undo would revert, unless they have changed something else since. */
function commandBeforeDeadEnd(evidence: Evidence): Remark | undefined {
  const { last, deviations } = evidence.progress;
  if (!evidence.isDeadEnd || last === undefined || !deviations.includes(last)) return undefined;
  if (isClick(last)) return describeClick(evidence);

  const line = lineOf(last.command);
  return line === undefined ? undefined : { sentence: texts.ran({ line: firstLine(line) }) };
}

/** It waits for the search for a dead end, which may yet find that a longer wait is enough. */
function attemptFellShort(evidence: Evidence): Remark | undefined {
  const { review, progress, isDeadEnd } = evidence;
  if (review.unreachable === undefined || isDeadEnd || !hasTried(evidence)) return undefined;

  // After one of the step's own commands, the learner is back on their way.
  const { last, deviations, remaining } = progress;
  if (last === undefined || !deviations.includes(last)) return undefined;

  // What the solution runs inside `$(…)`, a person runs first, to copy its output.
  const inner = `$(${lineOf(last.command)})`;
  if (remaining.some(({ command }) => lineOf(command)?.includes(inner))) return undefined;

  // No change completes a step that still asks the learner to look at something.
  if (remaining.some(({ command }) => isReading(lineOf(command) ?? ''))) return undefined;
  return (last.exitCode ?? 0) === 0 ? { sentence: texts.notEnough() } : undefined;
}

/** Until the learner has done as much as the solution, a difference may be part of another approach. */
function hasFinishedAttempt({ turns, progress, solution }: Evidence): boolean {
  const { deviations, remaining } = progress;
  const done = turns.flatMap((turn) => (isHarmless(turn) ? [] : splitCommand(turn.command)));
  const hasDoneAsMuch = countChanges(done) >= Math.max(1, countChanges(solution));
  // One of two faults isn't an attempt yet, whichever machine it hit.
  if (solution.some(faultOf) && !hasDoneAsMuch && done.every(faultOf)) return false;
  return deviations.length > 0 && (hasDoneAsMuch || remaining.length <= 1);
}

/** The learner has finished an attempt, and it was more than preparing files. */
function hasTried(evidence: Evidence): boolean {
  if (isInvestigating(evidence)) return false;

  const changes = evidence.progress.deviations.flatMap(({ command }) => splitCommand(command));
  return (
    countChanges(changes) > 0 &&
    (hasFinishedAttempt(evidence) || evidence.isDeadEnd || evidence.hasChecked)
  );
}

/** `isReading` can't know every way to read, such as a loop. The rehearsal shows what changed. */
function isInvestigating({ isUnaided, wanted, review, progress }: Evidence): boolean {
  const invitesReading = isUnaided || wanted.some(isReading);
  const staysInApi = ({ command, exitCode }: LearnerCommand) =>
    command.do === 'run' && exitCode === 0 && !/\b(ssh|docker|exec|apply) /.test(command.line);

  return invitesReading && review.changes?.length === 0 && progress.deviations.every(staysInApi);
}

/** Reading and preparing files don't count, since each approach needs a different amount of that. */
function countChanges(commands: readonly Command[]): number {
  return commands.filter((command) => {
    if (command.do !== 'run') return command.do !== 'save' && command.do !== 'edit';
    return !isReading(command.line) && /\b(kubectl|k|helm|ssh|docker) /.test(command.line);
  }).length;
}

/** The last button click as the timeline describes it, such as "You powered off w2." */
function describeClick({ progress, view }: Evidence): Remark | undefined {
  const click = progress.deviations.findLast(isClick);
  const [moment] = click ? actionsBetween(view.moments, click.atMs, click.atMs) : [];
  return moment && { sentence: moment.sentence };
}

const isClick = ({ command }: LearnerCommand): boolean =>
  !['run', 'save', 'edit'].includes(command.do);
