// What common shell programs do, regardless of their flags.
import { defineTexts, type Sentence } from '#actions/text.ts';

const toolTexts = defineTexts('tool', {
  awk: {
    en: '`awk` processes text line by line, often to pick columns.',
    ko: '`awk` 명령은 텍스트를 줄 단위로 처리해요. 열을 고를 때 자주 써요.',
  },
  base64: {
    en: "`base64` encodes or decodes Base64, which isn't encryption.",
    ko: '`base64` 명령은 Base64로 인코딩하거나 디코딩해요. 암호화는 아니에요.',
  },
  bash: {
    en: '`bash` is a shell: it runs commands and scripts.',
    ko: '`bash` 명령은 셸을 열어 명령어나 스크립트를 실행해요.',
  },
  cat: {
    en: '`cat` outputs the contents of files or its input.',
    ko: '`cat` 명령은 파일이나 입력의 내용을 출력해요.',
  },
  chmod: {
    en: '`chmod` changes file permissions.',
    ko: '`chmod` 명령은 파일 권한을 바꿔요.',
  },
  cp: {
    en: '`cp` copies files.',
    ko: '`cp` 명령은 파일을 복사해요.',
  },
  curl: {
    en: '`curl` sends a request to a URL.',
    ko: '`curl` 명령은 URL로 요청을 보내요.',
  },
  cut: {
    en: '`cut` extracts part of each line.',
    ko: '`cut` 명령은 각 줄의 일부를 추출해요.',
  },
  date: {
    en: '`date` prints or sets the date and time.',
    ko: '`date` 명령은 날짜와 시각을 출력하거나 설정해요.',
  },
  df: {
    en: '`df` shows how full filesystems are.',
    ko: '`df` 명령은 파일시스템 사용량을 보여 줘요.',
  },
  diff: {
    en: '`diff` compares files line by line.',
    ko: '`diff` 명령은 파일을 줄 단위로 비교해요.',
  },
  dig: {
    en: '`dig` queries DNS records.',
    ko: '`dig` 명령은 DNS 레코드를 조회해요.',
  },
  echo: {
    en: '`echo` outputs the text you give it.',
    ko: '`echo` 명령은 주어진 텍스트를 출력해요.',
  },
  env: {
    en: '`env` lists environment variables, or sets them for a command.',
    ko: '`env` 명령은 환경 변수를 나열하거나 실행할 명령에 설정해요.',
  },
  envsubst: {
    en: '`envsubst` substitutes environment variables in text.',
    ko: '`envsubst` 명령은 텍스트에 환경 변수 값을 채워요.',
  },
  export: {
    en: '`export` makes shell variables available to the programs you run.',
    ko: '`export` 명령은 셸 변수를 환경 변수로 내보내요.',
  },
  find: {
    en: '`find` searches directories for files.',
    ko: '`find` 명령은 디렉터리에서 파일을 찾아요.',
  },
  grep: {
    en: '`grep` filters lines by a pattern.',
    ko: '`grep` 명령은 패턴으로 줄을 필터링해요.',
  },
  head: {
    en: '`head` outputs the beginning of its input.',
    ko: '`head` 명령은 입력의 앞부분을 출력해요.',
  },
  helm: {
    en: '`helm` manages applications packaged as charts of Kubernetes manifests.',
    ko: '`helm` 명령은 차트로 패키징한 애플리케이션을 관리해요.',
  },
  hostname: {
    en: '`hostname` shows or sets how the host is identified on the network.',
    ko: '`hostname` 명령은 호스트 이름 등을 확인하거나 설정해요.',
  },
  id: {
    en: "`id` shows a user's identity and groups.",
    ko: '`id` 명령은 사용자와 그룹 정보를 보여 줘요.',
  },
  ip: {
    en: '`ip` shows or changes network interfaces, addresses and routes.',
    ko: '`ip` 명령은 네트워크 설정을 확인하거나 바꿔요.',
  },
  jq: {
    en: '`jq` filters and transforms JSON.',
    ko: '`jq` 명령은 JSON을 필터링하고 변환해요.',
  },
  kill: {
    en: '`kill` sends a signal to a process.',
    ko: '`kill` 명령은 프로세스에 시그널을 보내요.',
  },
  kustomize: {
    en: '`kustomize` builds manifests from base files and patches.',
    ko: '`kustomize` 명령은 기본 파일과 패치로 매니페스트를 만들어요.',
  },
  ls: {
    en: '`ls` lists files and directories.',
    ko: '`ls` 명령은 파일과 디렉터리를 나열해요.',
  },
  mkdir: {
    en: '`mkdir` creates directories.',
    ko: '`mkdir` 명령은 디렉터리를 만들어요.',
  },
  mount: {
    en: '`mount` lists or attaches filesystems.',
    ko: '`mount` 명령은 파일시스템을 나열하거나 마운트해요.',
  },
  nc: {
    en: '`nc` opens or listens for network connections.',
    ko: '`nc` 명령은 네트워크 연결을 열거나 기다려요.',
  },
  nslookup: {
    en: '`nslookup` looks up a name or address in DNS.',
    ko: '`nslookup` 명령은 DNS에서 이름이나 주소를 조회해요.',
  },
  openssl: {
    en: '`openssl` handles keys, certificates and other cryptography.',
    ko: '`openssl` 명령은 키, 인증서 등 암호화 관련 작업에 써요.',
  },
  ping: {
    en: "`ping` checks whether a host answers ICMP packets. A ClusterIP usually doesn't.",
    ko: '`ping` 명령은 호스트가 ICMP에 응답하는지 확인해요. ClusterIP는 보통 응답하지 않아요.',
  },
  printenv: {
    en: '`printenv` prints environment variables.',
    ko: '`printenv` 명령은 환경 변수를 출력해요.',
  },
  printf: {
    en: '`printf` outputs formatted text.',
    ko: '`printf` 명령은 형식에 맞춰 텍스트를 출력해요.',
  },
  ps: {
    en: '`ps` lists processes.',
    ko: '`ps` 명령은 프로세스를 나열해요.',
  },
  rm: {
    en: '`rm` deletes files.',
    ko: '`rm` 명령은 파일을 삭제해요.',
  },
  sed: {
    en: '`sed` transforms text, such as by search and replace.',
    ko: '`sed` 명령은 치환 등의 규칙으로 텍스트를 편집해요.',
  },
  sh: {
    en: '`sh` is a shell: it runs commands and scripts.',
    ko: '`sh` 명령은 셸을 열어 명령어나 스크립트를 실행해요.',
  },
  sleep: {
    en: '`sleep` waits for the given time.',
    ko: '`sleep` 명령은 주어진 시간 동안 기다려요.',
  },
  sort: {
    en: '`sort` puts lines in order.',
    ko: '`sort` 명령은 줄을 정렬해요.',
  },
  tail: {
    en: '`tail` outputs the end of its input.',
    ko: '`tail` 명령은 입력의 뒷부분을 출력해요.',
  },
  tee: {
    en: '`tee` copies its input to files and to its output.',
    ko: '`tee` 명령은 입력을 파일에 쓰면서 출력도 해요.',
  },
  touch: {
    en: '`touch` creates empty files or updates their timestamps.',
    ko: '`touch` 명령은 빈 파일을 만들거나 파일 시각을 갱신해요.',
  },
  tr: {
    en: '`tr` replaces or deletes characters.',
    ko: '`tr` 명령은 문자를 바꾸거나 지워요.',
  },
  uniq: {
    en: '`uniq` filters or counts adjacent duplicate lines.',
    ko: '`uniq` 명령은 연속된 중복 줄을 거르거나 집계해요.',
  },
  watch: {
    en: '`watch` runs a command repeatedly and shows its output.',
    ko: '`watch` 명령은 같은 작업을 반복하며 결과를 보여 줘요.',
  },
  wc: {
    en: '`wc` counts lines, words or bytes.',
    ko: '`wc` 명령은 줄, 단어, 바이트 수를 계산해요.',
  },
  wget: {
    en: '`wget` fetches a URL.',
    ko: '`wget` 명령은 URL의 내용을 가져와요.',
  },
  whoami: {
    en: "`whoami` prints the current user's name.",
    ko: '`whoami` 명령은 현재 사용자 이름을 출력해요.',
  },
  xargs: {
    en: '`xargs` turns its input into arguments for another command.',
    ko: '`xargs` 명령은 입력을 다른 명령의 인자로 넘겨요.',
  },
  yq: {
    en: '`yq` filters and transforms YAML.',
    ko: '`yq` 명령은 YAML을 필터링하고 변환해요.',
  },
});

export const describeTool = (program: string): Sentence | undefined =>
  Object.hasOwn(toolTexts, program) ? toolTexts[program as keyof typeof toolTexts]() : undefined;
