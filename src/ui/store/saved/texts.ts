// The UI text for saved work.
import { defineTexts } from '#actions/text.ts';

export const savedTexts = defineTexts('kept', {
  redo: { en: 'Redo', ko: '다시 하기' },
  branched: {
    en: 'Your work after this point is saved in My clusters.',
    ko: '이 시점 이후의 작업은 내 클러스터에 저장돼 있어요.',
  },
  attempts: { en: 'Lessons, tasks and exams ({{count}})', ko: '수업, 실습, 시험 ({{count}})' },
  branches: { en: 'Before you went back ({{count}})', ko: '되돌리기 전의 상태 ({{count}})' },
  silent: {
    en: "The simulation isn't responding. Your computer may just be busy, so you can keep waiting.",
    ko: '시뮬레이션이 응답하지 않아요. 컴퓨터의 부하 때문일 수 있으니 더 기다려도 돼요.',
  },
  clockWentBack: {
    en: 'To load faster, the clock went back {{minutes}} min, to when the cluster became idle.',
    ko: '빨리 열려고 변화가 없던 {{minutes}}분만큼 시계를 되돌렸어요.',
  },
  fullReplay: { en: 'Replay it all', ko: '끝까지 재실행' },
  end: { en: 'Stop it', ko: '끝내기' },
});
