// The words of the frame.
import { defineTexts } from '#actions/text.ts';

export const tabNames = defineTexts('tab', {
  card: { en: 'Lesson', ko: '수업' },
  activity: { en: 'Activity', ko: '활동' },
  files: { en: 'Files', ko: '파일' },
  terminal: { en: 'Terminal', ko: '터미널' },
  problems: { en: 'Problems', ko: '문제' },
  browser: { en: 'Browser', ko: '브라우저' },
  etcd: { en: 'etcd', ko: 'etcd' },
  closeup: { en: 'Close-up', ko: '클로즈업' },
  details: { en: 'Details', ko: '상세' },
});

export const texts = defineTexts('frame', {
  tabs: { en: 'Page sections', ko: '화면 영역' },
  news: { en: 'Has something new', ko: '새 내용 있음' },
  enlarge: { en: 'Enlarge over the picture', ko: '그림 위로 크게 보기' },
  restore: { en: 'Show the picture again', ko: '그림 다시 보기' },
  closeDetails: { en: 'Close Details', ko: '상세 닫기' },
  dismissCloseUp: { en: 'Keep the close-up behind', ko: '클로즈업 뒤로 보내기' },
  collapse: { en: 'Hide the left column', ko: '왼쪽 영역 숨기기' },
  expand: { en: 'Show the left column', ko: '왼쪽 영역 보이기' },
  worker: { en: 'Power off a worker', ko: '워커 끄기' },
  master: { en: 'Power off a master', ko: '마스터 끄기' },
  moreFailures: { en: 'More failures…', ko: '다른 장애…' },
  more: { en: 'More…', ko: '다른 장애…' },
  done: { en: 'Done', ko: '완료' },
  startOver: { en: 'Start over', ko: '처음부터' },
  leave: { en: 'Leave the lesson', ko: '수업 나가기' },
  clearChosen: { en: 'Clear', ko: '선택 해제' },
});
