// The labels around the problem list. Each problem provides its own text.
import { defineTexts } from '#actions/text.ts';

export const texts = defineTexts('problems', {
  notes: { en: { one: '1 note', other: '{{count}} notes' }, ko: '참고 {{count}}개' },
  more: { en: 'and {{count}} more', ko: '그 밖에 {{count}}개' },
  assumed: {
    en: 'This is an assumption: Terrarium doesn’t run the real image.',
    ko: '추정이에요. Terrarium은 실제 이미지를 실행하지 않아요.',
  },
  log: { en: 'From the logs:', ko: '로그 내용:' },
  status: { en: 'From the status:', ko: '상태 메시지:' },
  request: { en: 'The last error was:', ko: '마지막 오류:' },
  because: { en: 'Impact', ko: '영향' },
  stillWorks: { en: 'Still working', ko: '정상 동작 중' },
  why: { en: 'Explain', ko: '설명 보기' },
  line: { en: 'Go to the line', ko: '해당 줄로 이동' },
  lesson: { en: 'Open the related lesson', ko: '관련 수업 열기' },
  commands: { en: 'Check it with these commands', ko: '확인 명령' },
  tryRepair: { en: 'Try a fix', ko: '수정안 시험하기' },
  trying: { en: 'Trying it on a copy of your cluster…', ko: '클러스터 복사본에서 시험하는 중…' },
  helps: {
    en: 'This fix worked on a copy of your cluster',
    ko: '클러스터 복사본에서 이 수정으로 해결됐어요',
  },
  recreate: {
    en: 'Applying it wasn’t enough. The object had to be recreated, as with `kubectl replace --force`.',
    ko: '적용만으로는 부족했어요. `kubectl replace --force`처럼 해당 오브젝트를 새로 만들어야 했어요.',
  },
  fails: {
    en: 'The usual fix didn’t work on a copy of your cluster: {{left}}.',
    ko: '일반적인 수정안은 복사본에서 효과가 없었어요: {{left}}.',
  },
  gone: {
    en: 'The problem went away before the fix could be tested.',
    ko: '수정안을 시험하기 전에 문제가 사라졌어요.',
  },
  take: { en: 'Put it in {{name}}', ko: '{{name}}에 반영하기' },
  applyNow: {
    en: 'It’s in the file. Now press Apply.',
    ko: '파일에 반영했어요. 이제 적용을 누르세요.',
  },
  lacks: { en: 'This cluster is missing add-ons', ko: '이 클러스터에 없는 애드온' },
  install: { en: 'Add {{names, and}}', ko: '{{names, and}} 추가' },
  added: { en: 'Added for you', ko: '대신 추가했어요' },
  addedWhy: {
    en: '{{names, and, capital}}, as most clusters have.',
    ko: '대부분의 클러스터에 있는 애드온이에요({{names, and}}).',
  },
  undo: { en: 'Undo', ko: '되돌리기' },
});

export const addOnNames = defineTexts('add-on', {
  ingress: { en: 'an ingress controller', ko: '인그레스 컨트롤러' },
  metrics: { en: 'metrics-server', ko: 'metrics-server' },
  storage: { en: 'a StorageClass', ko: '스토리지클래스' },
  'standard-storage': { en: 'the StorageClass standard', ko: 'standard 스토리지클래스' },
  'load-balancer': { en: 'a load balancer', ko: '로드 밸런서' },
});
