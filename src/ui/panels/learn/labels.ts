// The labels of tasks and exams.
import { defineTexts, type Sentence } from '#text/text.ts';
import type { ExamPlan } from '#lesson/exam.ts';

export const practiceLabels = defineTexts('practice:', {
  about:
    'Each task gives you a goal, and any working solution counts. Names and causes change with each attempt.',
  assigned: 'Assigned by your teacher',
  unknown: 'The task in this link does not exist.',

  'kind.build': 'Build',
  'kind.repair': 'Repair',
  'kind.survive': 'Harden',

  onYourOwn: 'on your own',
  withHelp: 'with help',
  doneAlone: 'solved unaided',
  exerciseAlone: 'last exercise solved unaided',
  offer: 'Practice on your own · {{minutes}} min',
  preparing: 'Preparing the cluster…',
  goals: 'What gets checked',
  check: 'Check',
  checking: 'Checking…',
  notYet: 'Not yet. The checks ran on a copy, so your cluster is unchanged.',
  stale: 'This result is from before your last command.',

  'saw.lost': 'Requests lost: {{lost}} of {{all}}',
  'saw.stopped': 'The visitors were stopped.',
  'saw.gone': '{{name}} no longer exists.',
  'saw.replaced': '{{name}} was deleted and recreated.',
  'saw.changed': '{{name}} has a different {{field}}.',
  'saw.there': 'It exists.',
  'saw.value': 'Found: {{value}}',

  showSolution: 'Show a solution',
  solution: 'One solution',
  needs: 'Related lessons ({{done}} of {{all}} done)',
  all: 'All tasks',
  restart: 'Start again',
  another: 'Try a similar task',
  nextLesson: 'Next lesson',
  copy: 'Copy a link',

  'result.alone': 'Solved unaided',
  'result.helped': 'Done with help. It will be in your review list tomorrow.',
  'result.missed': 'Missed. It will be in your review list tomorrow.',

  'attempt.title': 'Your attempt',
  'attempt.start': 'Task started',
  'attempt.replay': 'Replay it with the picture',
  'attempt.none': 'You didn’t run any commands.',

  'exam.about':
    'Tasks are weighted according to the curriculum (v1.35). CKAD builds mostly on “Use it”, and CKA on all three tracks. You have only the terminal and the editor. Afterward, you can replay each attempt with the picture.',
  'exam.disclaimer':
    'This is practice. Terrarium is not affiliated with the CNCF, the Linux Foundation or their exams, and uses none of their questions.',
  'exam.short': '{{name}} practice, short',
  'exam.full': '{{name}} practice, full',
  'exam.size': '{{tasks}} tasks · {{minutes}} min',
  'exam.place': '{{name}} practice · {{at}} of {{all}}',
  'exam.left': '{{time}} left',
  'exam.questions': 'Exam tasks',
  'exam.flag': 'Flag',
  'exam.flagged': 'flagged',
  'exam.next': 'Next task',
  'exam.handIn': 'Submit',
  'exam.handInNow': 'Submit now',
  'exam.goOn': 'Continue the exam',
  'exam.sure': 'This ends the exam. Not started: {{untouched}}. Flagged: {{flagged}}.',
  'exam.grading': 'Checking task {{at}} of {{all}}…',
  'exam.passed': 'You reached the passing score of {{mark}}%.',
  'exam.failed': 'The passing score is {{mark}}%.',
  'exam.review': 'Review',
  'exam.back': 'Back to results',
});

export const examTitle = ({ curriculum, size }: Omit<ExamPlan, 'seed'>): Sentence =>
  practiceLabels[`exam.${size}`]({ name: curriculum.toUpperCase() });
