// What the columns mean in tables that kubectl builds itself, keyed by `command COLUMN`.
import { defineTexts } from '#actions/text.ts';
import type { AnnotatedLine } from '../../closeups/annotated.ts';

const texts = defineTexts('printed-column', {
  'api-resources NAME': {
    en: 'The plural name, used in commands and in RBAC rules.',
    ko: '명령과 RBAC 규칙에 쓰는 복수형 이름이에요.',
  },
  'api-resources SHORTNAMES': {
    en: 'Abbreviations that kubectl accepts, such as `po` for pods.',
    ko: '파드의 `po`처럼 kubectl에서 쓸 수 있는 축약 이름이에요.',
  },
  'api-resources APIVERSION': {
    en: "The group and version for a manifest's `apiVersion`.",
    ko: '매니페스트의 `apiVersion`에 쓰는 그룹과 버전이에요.',
  },
  'api-resources NAMESPACED': {
    en: 'Whether its objects belong to a namespace or to the whole cluster.',
    ko: '오브젝트가 네임스페이스에 속하는지, 클러스터 전체에 속하는지 나타내요.',
  },
  'api-resources KIND': {
    en: "The value for a manifest's `kind`.",
    ko: '매니페스트의 `kind`에 쓰는 값이에요.',
  },
  'config CURRENT': {
    en: '`*` marks the context that commands use.',
    ko: '`*`가 붙은 컨텍스트를 명령에서 사용해요.',
  },
  'config AUTHINFO': {
    en: 'The kubeconfig user whose credentials are sent.',
    ko: '자격 증명을 보낼 kubeconfig 사용자예요.',
  },
  'config NAMESPACE': {
    en: 'The namespace for commands without `-n`. Empty means `default`.',
    ko: '`-n`이 없는 명령에 쓰는 네임스페이스예요. 비어 있으면 `default`예요.',
  },
  'rollout REVISION': {
    en: 'One version of the pod template. The highest is the current one.',
    ko: '파드 템플릿의 버전이에요. 번호가 가장 큰 것이 현재 버전이에요.',
  },
  'rollout CHANGE-CAUSE': {
    en: 'The `kubernetes.io/change-cause` annotation, if someone set it.',
    ko: '`kubernetes.io/change-cause` 어노테이션을 설정했다면 그 값이 나와요.',
  },
  'top CPU(cores)': {
    en: 'Recent CPU usage. `1000m` is one core.',
    ko: '최근 CPU 사용량이에요. `1000m`가 코어 하나예요.',
  },
  'top MEMORY(bytes)': {
    en: "The working set: memory that's in use and can't easily be freed.",
    ko: '사용 중이라 쉽게 회수할 수 없는 메모리(워킹 셋)예요.',
  },
});

/** A line for each known column whose heading is among the first lines of a command's output. */
export function describePrintedColumns(command: string, output: string): readonly AnnotatedLine[] {
  const headings = output.split('\n', 2).flatMap((line) => line.split(/\s+/));
  return Object.entries(texts).flatMap(([key, note]) => {
    const [owner, text = ''] = key.split(' ');
    return command.split(' ')[0] === owner && headings.includes(text) ? { text, note: note() } : [];
  });
}
