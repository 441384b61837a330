// Decides what the tutor says. The first rule that has a remark wins. Facts about the learner's
// files and cluster come first, and the sample solution last, since it's only one valid answer.
import { defineTexts } from '#actions/text.ts';
import { refOf } from '#scene/apps/catalog.ts';
import type { Problem } from '#scene/diagnosis/problem.ts';
import type { NetChange } from '#scene/goals/changes.ts';
import type { LearnerCommand } from '#session/protocol.ts';
import type { LessonView } from '../judge.ts';
import { actionsBetween } from '../on-call.ts';
import { describeWords, type Difference } from './differences.ts';
import { describePart } from './failures.ts';
import { isHarmless, lineOf, splitCommand, type Progress } from './path.ts';
import type { Remark } from './remark.ts';
import { findUnapplied } from './unapplied.ts';
import { commandsOf, compareWords } from './words.ts';

export const ruleTexts = defineTexts('tutor', {
  unsaved: {
    en: '`{{name}}` has unsaved changes, so the command used the old version.',
    ko: '`{{name}}` 파일을 아직 저장하지 않아서, 명령이 고치기 전의 내용을 읽었어요.',
  },
  unapplied: {
    en: '`{{name}}` is saved, but you haven’t applied it yet.',
    ko: '`{{name}}` 파일을 저장했지만 아직 적용하지 않았어요.',
  },
  apply: {
    en: 'Apply it with `kubectl apply {{flag}}`.',
    ko: '`kubectl apply {{flag}}` 명령으로 적용하세요.',
  },
  unchanged: {
    en: 'Nothing changed, because the cluster already matches the file.',
    ko: '바뀐 것이 없어요. 파일의 내용이 클러스터에 있는 것과 같아요.',
  },
  otherReading: {
    en: 'That command worked, but it doesn’t show what this step asks for.',
    ko: '명령은 잘 실행됐지만, 이 단계에서 찾는 내용은 나오지 않아요.',
  },
  skipped: {
    en: 'That’s the right command, but there’s something to do first.',
    ko: '맞는 명령이지만, 그보다 먼저 해야 할 일이 있어요.',
  },
  again: {
    en: '`{{line}}` is right, but you ran it too early. Run it again.',
    ko: '맞는 명령이지만 너무 일렀어요. 지금 다시 실행하세요: `{{line}}`',
  },
  ran: { en: 'You ran `{{line}}`.', ko: '이 명령을 실행했어요: `{{line}}`' },
});
const texts = ruleTexts;

/** What the rehearsals have found since the learner's last change. It fills in as they finish. */
export interface Review {
  readonly key: string;
  shouldWait?: boolean;
  /** Waiting doesn't meet the goals. */
  waitingFails?: boolean;
  /** The objects that have changed during this step. */
  changes?: readonly NetChange[];
  difference?: Difference | undefined;
  /** The ids of the goals that the solution no longer meets. */
  unreachable?: readonly string[];
}

export interface Evidence {
  readonly turns: readonly LearnerCommand[];
  readonly progress: Progress;
  readonly review: Review;
  readonly moments: LessonView['moments'];
  /** What the last command's own text and output say. It needs no rehearsal. */
  readonly lastCommand: Remark | undefined;
  /** Diagnosed problems that occur neither before nor after the solution. */
  readonly newProblems: readonly Problem[];
  readonly isDeadEnd: boolean;
  /** The step changes nothing, and a goal is still waiting for terminal output. */
  readonly isReadOnlyStep: boolean;
  /** The solution's command lines. */
  readonly wanted: readonly string[];
  readonly solutionLength: number;
  /** The step's text. */
  readonly visible: string;
  readonly readFailure: (turn: LearnerCommand) => Remark | undefined;
}

type Rule = (evidence: Evidence) => Remark | undefined;

/** These rules stay silent until a rehearsal has shown that the cluster doesn't just need time. */
const ifWaitingFails = (...list: readonly Rule[]): readonly Rule[] =>
  list.map((rule) => (evidence) => (evidence.review.waitingFails ? rule(evidence) : undefined));

const rules: readonly Rule[] = [
  mistakeInCommand,
  ...ifWaitingFails(unappliedEdit, problemInChangedObject),
  failedConnection,
  ...ifWaitingFails(
    contradictsInstructions,
    applyChangedNothing,
    wrongArgument,
    incompleteCommand,
    problemElsewhere,
    differsFromSolution,
    outputNotAskedFor,
    skippedCommand,
    solutionHadNoEffect,
  ),
  commandBeforeDeadEnd,
];

/** Undefined if the work is only unfinished, or if there's nothing specific to say. */
export function findRemark(evidence: Evidence): Remark | undefined {
  for (const rule of rules) {
    const remark = rule(evidence);
    if (remark !== undefined) return remark;
  }
  return undefined;
}

function mistakeInCommand({ lastCommand }: Evidence): Remark | undefined {
  return lastCommand?.isSymptom ? undefined : lastCommand;
}

function unappliedEdit({ turns, progress }: Evidence): Remark | undefined {
  const name = findUnapplied(turns, progress.deviations);
  if (name === undefined) return undefined;
  const flag = name.endsWith('kustomization.yaml') ? '-k' : '-f';
  return { sentence: texts.unapplied({ name }), detail: texts.apply({ flag }) };
}

function problemInChangedObject({ newProblems, review, progress }: Evidence): Remark | undefined {
  // After a fault such as a power cut, it's the controllers that have changed the objects.
  if (progress.deviations.at(-1)?.command.do !== 'run') return undefined;
  const changed = review.changes?.map(({ kind, namespace, name }) => refOf(kind, namespace, name));
  const problem = newProblems.find(({ object }) => changed?.includes(object));
  return problem && { sentence: problem.sentence };
}

function failedConnection({ lastCommand }: Evidence): Remark | undefined {
  return lastCommand?.isSymptom ? lastCommand : undefined;
}

function contradictsInstructions({ review: { difference } }: Evidence): Remark | undefined {
  return difference?.isCertain ? difference : undefined;
}

function applyChangedNothing({ progress: { last } }: Evidence): Remark | undefined {
  const isUnchanged = last?.exitCode === 0 && /^(\S+ unchanged\n)+$/.test(last.output);
  return isUnchanged ? { sentence: texts.unchanged() } : undefined;
}

function wrongArgument(evidence: Evidence): Remark | undefined {
  const words = compareLastCommand(evidence);
  return words?.isCertain ? words : undefined;
}

function incompleteCommand(evidence: Evidence): Remark | undefined {
  const line = lineOf(evidence.progress.last?.command);
  return line === undefined ? undefined : describePart(line, evidence);
}

function problemElsewhere(evidence: Evidence): Remark | undefined {
  const [problem] = evidence.newProblems;
  // A beginner knows which button they clicked, but may not know the components in a diagnosis.
  const fault = evidence.progress.last?.command.do === 'run' ? undefined : describeFault(evidence);
  return problem && (fault ?? { sentence: problem.sentence });
}

function differsFromSolution(evidence: Evidence): Remark | undefined {
  const { difference, unreachable = [] } = evidence.review;
  if (evidence.progress.last === undefined) return undefined;
  if (!hasFinishedAttempt(evidence) && unreachable.length === 0) return undefined;
  return difference ?? compareLastCommand(evidence) ?? describeFault(evidence);
}

function outputNotAskedFor(evidence: Evidence): Remark | undefined {
  const hasRead = hasFinishedAttempt(evidence) && evidence.progress.last?.exitCode === 0;
  return hasRead && evidence.isReadOnlyStep ? { sentence: texts.otherReading() } : undefined;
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
  return line === undefined ? undefined : { sentence: texts.again({ line: firstLine(line) }) };
}

/** Tells the learner what Undo would revert. */
function commandBeforeDeadEnd({ isDeadEnd, progress }: Evidence): Remark | undefined {
  const line = isDeadEnd ? lineOf(progress.deviations.at(-1)?.command) : undefined;
  return line === undefined ? undefined : { sentence: texts.ran({ line: firstLine(line) }) };
}

const firstLine = (text: string): string => text.replace(/\n[^]*/, ' …');

function compareLastCommand({ progress, wanted, visible }: Evidence): Difference | undefined {
  const { last, deviations } = progress;
  if (last === undefined || !deviations.includes(last)) return undefined;
  const commands = commandsOf(lineOf(last.command) ?? '');
  const [nearest] = commands.flatMap((each) => compareWords(each, wanted) ?? []);
  return nearest && describeWords(nearest, visible);
}

/** Until the learner has done as much as the solution, a difference may be part of another approach. */
function hasFinishedAttempt({ turns, progress, solutionLength }: Evidence): boolean {
  const { deviations, remaining } = progress;
  const done = turns.flatMap((turn) => (isHarmless(turn) ? [] : splitCommand(turn.command)));
  return deviations.length > 0 && (done.length >= solutionLength || remaining.length <= 1);
}

/** The last button click as the timeline describes it, such as "You powered off w2." */
function describeFault({ progress, moments }: Evidence): Remark | undefined {
  const atMs = progress.deviations.findLast(({ command }) => command.do !== 'run')?.atMs;
  if (atMs === undefined) return undefined;
  const [moment] = actionsBetween(moments, atMs, atMs);
  return moment && { sentence: moment.sentence };
}
