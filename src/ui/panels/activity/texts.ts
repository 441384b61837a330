// The words of Activity.
import { defineTexts } from '#actions/text.ts';

export const texts = defineTexts('activity', {
  title: {
    en: 'A complete Kubernetes cluster in your browser',
    ko: '브라우저 안에서 돌아가는 완전한 쿠버네티스 클러스터',
  },
  welcome: {
    en: 'Apply this YAML or paste your own, and watch what the cluster does with it. Then break something. You can undo everything.',
    ko: '이 YAML을 적용하거나 직접 붙여 넣고, 클러스터가 하는 일을 지켜보세요. 그다음에는 장애를 내 보세요. 모두 되돌릴 수 있어요.',
  },
  deploy: { en: 'Deploy an app', ko: '앱 배포하기' },
  tour: { en: 'Take the ten-minute tour', ko: '10분 둘러보기' },
  continue: { en: 'Continue the course', ko: '이어서 배우기' },
  article: { en: 'Read: How Kubernetes works', ko: '읽기: 쿠버네티스의 동작 원리' },
  applied: { en: 'You applied {{file}}', ko: '{{file}} 파일을 적용했어요' },
  running: { en: 'Waiting for an answer…', ko: '응답을 기다리고 있어요…' },
  paused: {
    en: 'The cluster is paused. Press Play to see what happens.',
    ko: '클러스터가 일시 정지 상태예요. 재생을 누르면 결과를 볼 수 있어요.',
  },
  restoring: {
    en: 'Restoring your cluster and its history. Anything that you do now runs afterward.',
    ko: '클러스터와 기록을 복원하고 있어요. 지금 하는 작업은 복원이 끝난 뒤에 실행돼요.',
  },
  earlier: { en: 'Show earlier entries', ko: '이전 기록 보기' },
  stepThrough: { en: 'Step through', ko: '단계별 보기' },
  done: { en: 'Done', ko: '닫기' },
  step: { en: 'Step {{step}}', ko: '{{step}}단계' },
  stepOf: { en: 'Step {{step}} of {{count}}', ko: '{{step}}/{{count}}단계' },
  gone: {
    en: 'The history of this entry is no longer available.',
    ko: '이 기록의 자세한 내용은 더 이상 남아 있지 않아요.',
  },
  goToLine: { en: 'Go to line {{line}}', ko: '{{line}}번째 줄 보기' },
  secondMaster: { en: 'Power off another', ko: '한 대 더 끄기' },
  sendVisitors: { en: 'Send visitors to {{name}}', ko: '{{name}}에 방문자 보내기' },
  output: { en: 'Full output', ko: '전체 출력' },
  problems: { en: 'See Problems', ko: '문제 보기' },
  linkTitle: { en: 'Opening a shared moment', ko: '공유받은 장면을 여는 중이에요' },
  linkText: {
    en: 'The cluster replays everything the sender did, then stops at the moment they chose.',
    ko: '보낸 사람이 한 일을 처음부터 다시 실행하고 있어요. 공유한 시점에 이르면 멈춰요.',
  },
  bareTitle: { en: 'Machines without a cluster', ko: '클러스터를 만들기 전의 머신' },
});
