// The UI text for the Markdown tutorial page.
import { defineTexts } from '#actions/text.ts';

export const texts = defineTexts('tutorial', {
  title: { en: 'Run a Kubernetes tutorial', ko: '쿠버네티스 튜토리얼 실행하기' },
  about: {
    en: 'Enter the URL of a Markdown file or a GitHub repository, or drop a file or folder here. Its commands run in a cluster simulated in this tab.',
    ko: '마크다운 파일이나 GitHub 저장소의 URL을 입력하거나, 파일 또는 폴더를 여기에 끌어다 놓으세요. 명령은 이 탭의 시뮬레이션 클러스터에서 실행돼요.',
  },
  consent: {
    en: 'Opening it downloads the tutorial, its images, and the files next to it that its commands use, from {{host}}.',
    ko: '열면 {{host}}에서 튜토리얼과 이미지, 명령에 필요한 파일을 내려받아요.',
  },
  url: { en: 'Tutorial URL', ko: '튜토리얼 URL' },
  open: { en: 'Open', ko: '열기' },
  example: { en: 'Try the example', ko: '예제 열기' },
  chapter: { en: 'Chapter', ko: '문서' },
  image: { en: 'Image: {{name}}', ko: '이미지: {{name}}' },
  loadImages: { en: 'Load images from {{host}}', ko: '{{host}}의 이미지 불러오기' },
  noChapter: {
    en: "The link points to {{name}}, which isn't among the files that you opened.",
    ko: '링크가 가리키는 {{name}} 파일이 열어 둔 파일 중에 없어요.',
  },
  reading: { en: 'Reading the Markdown…', ko: '마크다운을 읽는 중이에요…' },
  noParser: {
    en: "Part of this page couldn't be loaded. Check your connection, and reload.",
    ko: '페이지의 일부를 불러오지 못했어요. 연결을 확인하고 새로고침해 주세요.',
  },
  notRendered: {
    en: "This Markdown couldn't be displayed. It's too large, too complex, or nested too deeply.",
    ko: '이 마크다운을 표시하지 못했어요. 문서가 너무 크거나 복잡하거나, 중첩이 너무 깊어요.',
  },
  badUrl: { en: 'Enter a public https:// URL.', ko: '공개된 https:// URL을 입력해 주세요.' },
  failed: {
    en: "Couldn't load {{url}}. It must be a Markdown file that other sites are allowed to read (CORS).",
    ko: '{{url}} 문서를 불러오지 못했어요. 다른 사이트에서 읽을 수 있는(CORS) 마크다운 파일이어야 해요.',
  },
  incomplete: {
    en: "Some files couldn't be loaded from GitHub. If a command can't find one, download the repository and drop its folder here.",
    ko: 'GitHub에서 일부 파일을 불러오지 못했어요. 명령이 파일을 찾지 못하면 저장소를 내려받아 폴더를 여기에 끌어다 놓으세요.',
  },
  noMarkdown: { en: 'No Markdown file found.', ko: '마크다운 파일을 찾지 못했어요.' },
  unreadable: {
    en: "Couldn't read these files. Try a smaller folder.",
    ko: '파일을 읽지 못했어요. 더 작은 폴더로 시도해 보세요.',
  },
});
