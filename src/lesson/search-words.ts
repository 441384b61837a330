// Reduces a query in English or Korean to the words that say what it's about.
import { escapeRegExp } from './tutor/words.ts';

const maxWords = 12;

const fillers = new Set(
  `a about am an and any are as at be been between but by can could did difference do does for from
  get gets getting go goes got happen happens has have how i i'm if in into is it it's its just let
  long make me mean means my need of on or our out please say says see should so something stuck take
  that the their them there they this to until up vs want was way we what what's when where which who
  why will with would you your anything really stuff thing things
  가 거 건 것 게 그 내 내가 는 대 더 도 돼 돼요 되나요 되는 되면 때 를 무슨 무엇 뭐 뭐가 뭐야 뭐예요 뭔가요 뭘 방법 법 수
  싶어 싶어요 싶은데 안 어디 어디서 어디에 어떡해요 어떤 어떻게 언제 왜 은 을 이 있나요 있는 있어요 제 좀 차이 차이가
  하고 하나요 하는 하려면 하면 하죠 할 해 해야 해요 했는데 궁금해요 나요 다 못 알려줘 하게`.split(
    /\s+/,
  ),
);

/**
 * Words that mean about the same in a question. An English one has to match a word's stem, and a
 * Korean one its beginning, because the last syllable of a verb changes with its ending.
 */
const synonyms = [
  'die died dying dead down fail failure crash broke broken killed 죽 꺼지 꺼져 꺼진 꺼졌 고장 장애 다운되 다운돼',
  'hang hung frozen freeze unresponsive deadlock 멈추 멈춰 멈췄 멈춘 먹통',
  'move moved reschedule evict 옮기 옮겨 옮길 이동 축출',
  'maintenance drain 점검 유지보수 드레인 비우 비워 빼',
  'delete remove 삭제 지우 지워 지웠 지운 제거',
  'revert undo rollback 롤백 되돌 원복',
  'previous old older earlier 이전 예전',
  'automatic automatically auto autoscale itself 자동 알아서 오토',
  'talk communicate connect reach call access 통신 연결 접속 접근 호출',
  'outside external internet public 외부 밖 바깥 인터넷',
  'block deny prevent forbid restrict stop 막 차단 금지 못하게',
  'lose lost losing gone disappear vanish wiped 사라 없어지 없어져 없어졌 날아 날라 유실',
  'keep persist survive preserve 유지 보존 남기 남아',
  'store save saved 저장 보관',
  'disk storage 디스크 스토리지',
  'database db mysql postgres 데이터베이스 디비',
  'password credential sensitive 비밀번호 패스워드 비번 민감',
  'setting config configuration 설정',
  'env variable 환경변수 변수',
  'machine server computer node 서버 머신 컴퓨터 노드',
  'app application program frontend backend 앱 애플리케이션 어플 프로그램',
  'site website 사이트 웹사이트',
  'copies instance replica',
  'several multiple many 여러',
  'add increase grow scale more 늘리 늘려 늘어 늘릴 증가 확장 증설 스케일',
  'traffic load spike 트래픽 부하',
  'memory ram oom 메모리',
  'night nightly daily hourly hour morning periodically regularly cron 매일 매시간 매주 주기적 정기적 새벽 밤마다 예약',
  'specific certain particular 특정 원하는 지정',
  'few some small percent percentage fraction 일부 소수 퍼센트 비율 조금',
  'user someone people colleague coworker teammate developer 사용자 유저 사람 동료 팀원 개발자',
  'error wrong problem 오류 에러 문제',
  'change edit modify 바꾸 바꿔 바꿨 바뀌 바뀐 변경 수정',
  'separate isolate split 분리 격리 나누 나눠',
  'download pull 다운로드 가져오 가져와 받아',
  'install setup 설치 구축',
  'restore recover 복구 복원 되살',
  'downtime interruption 중단 무중단 끊',
  'cost bill money 비용 요금',
  'every each all 모든 전부 전체 모두',
  'label 레이블 라벨',
  'root 루트',
  'shell bash 셸 쉘',
  'yaml 야믈',
  'kubernetes k8s 쿠버네티스',
  '실행 띄우 띄워 띄울 돌리 돌려 뜨 떠',
  '계속 자꾸 반복',
  '확인 조회 보나 보려 보고 보는 봐 볼',
  '만들 만드 만든 생성 생기 생겨',
  '올리 올려 올릴 업그레이드 업데이트',
  '자원 리소스',
].map((group) => group.split(' '));

/** A plural or a verb's ending. Short words, such as DNS, have none. */
const englishEnding = /(?<=^[a-z]{4,})(ies|ing|e[ds]?|y)$|(?<=^[a-z]{2,}[a-rt-z])s$/;
/** 하다, 되다 or 시키다 after a noun, in any form. */
const koreanVerb = /(?<=..)[하해했한할합되돼됐된될됩][가-힣]*$|(?<=..)시[키켜킬][가-힣]*$/;
const koreanEnding =
  /(?<=..)들?(에서|에게|한테|으로|이란|이랑|끼리|마다|부터|까지|처럼|별로|인데|인가요|이에요|예요|나요|[어아]?요|는데|[으려]?면|[은는이가을를의에와과란랑로도만고게지])[는도만]?$/;
/** Whatever is attached to an English word, as in `Pending이에요`. */
const attachedKorean = /(?<=[a-z])[가-힣]+$/;

function stemOf(word: string): string {
  const bare = word.replace(attachedKorean, '');
  const ending = [englishEnding, koreanVerb, koreanEnding].find((each) => each.test(bare));
  return ending === undefined ? bare : bare.replace(ending, '');
}

/** The distinct stems of a text's words, without those that every question has. */
export function stemsOf(text: string): readonly string[] {
  const words =
    text
      .normalize()
      .toLowerCase()
      .replaceAll('’', "'")
      // People write "back up" and "roll out" as two words, and the course's terms have one.
      .replace(/\b(back|roll) (up|back|out)\b/g, '$1$2')
      .replace(/(?<=\p{L})[.!]+(?=\s|$)/gu, '')
      .match(/[^\s?,"“”`]+/g) ?? [];

  const meaningful = words.filter((word) => !fillers.has(word));
  return [...new Set((meaningful.length > 0 ? meaningful : words).map(stemOf))].slice(0, maxWords);
}

const isKorean = (word: string): boolean => /^[가-힣]/.test(word);

const synonymStems = synonyms.map((group) =>
  group.map((word) => (isKorean(word) ? word : stemOf(word))),
);

export function synonymsOf(stem: string): readonly string[] {
  const isSame = (word: string) => (isKorean(word) ? stem.startsWith(word) : stem === word);
  return synonymStems.find((group) => group.some(isSame)) ?? [];
}

/** Matches any of these stems. A short one has to begin a word: "ip" isn't in "script". */
export function patternOf(stems: readonly string[]): RegExp {
  const sources = stems.map((stem) => {
    if (/^[가-힣]$/.test(stem)) return `(?<![가-힣])${stem}`;
    return (/^[a-z]{1,4}$/i.test(stem) ? '\\b' : '') + escapeRegExp(stem);
  });

  return new RegExp(sources.join('|'), 'i');
}
