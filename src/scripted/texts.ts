// The mistakes that a script can have, as its author reads them.
import { defineTexts, type Sentence } from '#actions/text.ts';

/** One mistake. `line` counts from 1 in the steps, and is 0 for an attribute. */
export interface Mistake {
  readonly line: number;
  readonly sentence: Sentence;
}

export const mistakes = defineTexts('figure', {
  atLine: { en: 'Line {{line}}: {{message}}', ko: '{{line}}번째 줄: {{message}}' },
  notYaml: {
    en: "This isn't valid YAML ({{code}}). Check the indentation, and put quotes around a value that starts with @ or contains a colon.",
    ko: '올바른 YAML이 아니에요({{code}}). 들여쓰기를 확인하고, @로 시작하거나 콜론이 있는 값은 따옴표로 감싸 주세요.',
  },
  notSteps: {
    en: 'Write the steps as a list, such as "- say: Hello".',
    ko: '단계는 "- say: 안녕하세요"처럼 목록으로 적어 주세요.',
  },
  noScene: {
    en: 'There is no <terrarium-scene> with steps here.',
    ko: '단계가 있는 <terrarium-scene>이 없어요.',
  },
  notOneOf: {
    en: '{{key}}: "{{value}}" isn\'t one of {{known}}.',
    ko: '{{key}}: "{{value}}" 값은 쓸 수 없어요. 가능한 값: {{known}}',
  },
  notWhole: {
    en: '{{key}}: "{{value}}" isn\'t a whole number from {{min}} to {{max}}.',
    ko: '{{key}}: "{{value}}" 대신 {{min}}부터 {{max}}까지의 정수를 적어 주세요.',
  },
  notNumber: {
    en: '{{key}}: "{{value}}" isn\'t a whole number.',
    ko: '{{key}}: "{{value}}" 대신 정수를 적어 주세요.',
  },
  combined: {
    en: "{{first}} can't be combined with {{second}}. To direct your own app, write steps instead.",
    ko: '{{first}} 속성과 {{second}} 속성은 함께 쓸 수 없어요. 내 앱으로 다이어그램을 만들려면 단계(steps)를 적어 주세요.',
  },
  notWithSteps: {
    en: "{{key}} can't be combined with steps, show, highlight, layer, notes or colors.",
    ko: '{{key}} 속성은 단계(steps)나 show, highlight, layer, notes, colors와 함께 쓸 수 없어요.',
  },
  conflict: {
    en: "{{first}} can't be combined with {{second}}. Remove one of them.",
    ko: '{{first}} 설정과 {{second}} 설정은 함께 쓸 수 없어요. 하나를 지워 주세요.',
  },
  notDrawn: {
    en: 'This figure doesn\'t draw "{{name}}". Change show or view: Apps has Services and Ingresses, but no machines or components.',
    ko: '이 다이어그램에는 "{{name}}" 부분이 그려지지 않아요. show나 view를 바꿔 주세요. Apps에는 서비스와 인그레스가 나오고, 머신과 컴포넌트는 나오지 않아요.',
  },
  noStop: {
    en: '"{{key}}" never happens in this step. Its stops are {{known}}.',
    ko: '이 단계에는 "{{key}}" 장면이 없어요. 가능한 장면: {{known}}',
  },
  playsLong: {
    en: 'The figure plays for more than {{seconds}} seconds. Cut some stops, or start it later.',
    ko: '재생 시간이 {{seconds}}초를 넘어요. 장면을 빼거나 시작점을 뒤로 옮겨 주세요.',
  },
  noSource: {
    en: 'src only works in your own page. Paste the manifest into a <script type="text/yaml"> instead.',
    ko: 'src는 내 페이지에서만 쓸 수 있어요. 매니페스트를 <script type="text/yaml"> 안에 붙여 넣어 주세요.',
  },
  unknownKey: {
    en: '"{{key}}" isn\'t known here. Use one of {{known}}.',
    ko: '여기에는 "{{key}}" 키를 쓸 수 없어요. 가능한 키: {{known}}',
  },
  missing: { en: '{{key}} is missing.', ko: '{{key}} 값이 빠졌어요.' },
  wrongValue: { en: '{{key}}: {{expected}}.', ko: '{{key}} 값의 형식이 올바르지 않아요.' },
  duration: {
    en: '{{key}} needs a duration, such as 20s or 5m.',
    ko: '{{key}}에는 20s나 5m 같은 시간을 적어 주세요.',
  },
  twoActions: {
    en: 'A step has one action. Start a new step for {{key}}.',
    ko: '한 단계에는 동작을 하나만 쓸 수 있어요. {{key}} 동작은 새 단계로 옮겨 주세요.',
  },
  untimed: {
    en: 'If one step has at, every step needs one, in the order of time.',
    ko: '한 단계에 at이 있으면 모든 단계에 시간순으로 at을 적어야 해요.',
  },
  tooMuch: {
    en: '{{key}} is over the limit of {{most}}.',
    ko: '{{key}}: 한도({{most}})를 넘었어요.',
  },
  noManifest: {
    en: "apply: the only file is my.yaml, the figure's own manifest.",
    ko: 'apply: 쓸 수 있는 파일은 다이어그램에 넣은 매니페스트인 my.yaml뿐이에요.',
  },
  trialGoal: {
    en: 'until: "{{key}}" only works in lessons.',
    ko: 'until: "{{key}}" 목표는 수업에서만 쓸 수 있어요.',
  },
  noPart: {
    en: 'Nothing is named "{{name}}". Use a workload, a machine or one of {{known}}.',
    ko: '"{{name}}" 이름을 찾을 수 없어요. 워크로드나 머신의 이름, 또는 다음 중 하나를 적어 주세요: {{known}}',
  },
  noMachine: {
    en: 'No machine is "{{name}}" at this step. The machines are {{known}}.',
    ko: '이 단계에는 "{{name}}" 머신이 없어요. 머신 목록: {{known}}',
  },
  refused: {
    en: "The cluster can't do this now ({{why}}).",
    ko: '지금은 클러스터에서 이 동작을 할 수 없어요({{why}}).',
  },
  failed: { en: 'The command failed: {{output}}', ko: '명령이 실패했어요: {{output}}' },
  failedUnasked: {
    en: 'The figure shows a command that failed. If it should, wait for its error with until and printed: {{output}}',
    ko: '다이어그램에 실패한 명령이 나와요. 의도한 것이라면 until과 printed로 이 오류를 기다려 주세요: {{output}}',
  },
  unfinished: {
    en: "The command didn't finish in {{minutes}} simulated minutes. End the step with until.",
    ko: '시뮬레이션 시간으로 {{minutes}}분이 지나도 명령이 끝나지 않았어요. until로 단계를 끝내 주세요.',
  },
  neverMet: {
    en: "until: the goal wasn't met in {{minutes}} simulated minutes.",
    ko: 'until: 시뮬레이션 시간으로 {{minutes}}분이 지나도 목표에 도달하지 못했어요.',
  },
  stuckAt: {
    en: "until: the goal wasn't met in {{minutes}} simulated minutes. Its last value was {{value}}.",
    ko: 'until: 시뮬레이션 시간으로 {{minutes}}분이 지나도 목표에 도달하지 못했어요. 마지막 값: {{value}}',
  },
  tooLong: {
    en: 'The figure is too long by this step. It may play for {{seconds}} seconds, and simulate {{minutes}} minutes.',
    ko: '이 단계에서 다이어그램이 너무 길어졌어요. 재생은 {{seconds}}초, 시뮬레이션은 {{minutes}}분까지 가능해요.',
  },
  stopped: { en: 'The simulation stopped: {{why}}', ko: '시뮬레이션이 멈췄어요: {{why}}' },
  tooSlow: {
    en: 'This figure takes too long to simulate on this device.',
    ko: '이 기기에서 시뮬레이션하기에는 너무 오래 걸리는 다이어그램이에요.',
  },
});

/** Thrown for a script's first mistake. */
export class ScriptError extends Error {
  constructor(readonly mistake: Mistake) {
    super(`line ${mistake.line}: ${mistake.sentence.key}`);
  }
}

export function fail(line: number, sentence: Sentence): never {
  throw new ScriptError({ line, sentence });
}

/** A mistake in one language. `linesBefore` is the number of lines above the steps in their file. */
export function describeMistake(
  { line, sentence }: Mistake,
  say: (sentence: Sentence) => string,
  linesBefore = 0,
): string {
  const message = say(sentence);
  return line === 0 ? message : say(mistakes.atLine({ line: line + linesBefore, message }));
}
