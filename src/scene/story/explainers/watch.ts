// The rows that `kubectl get --watch` prints after its first table.
import { defineTexts, type Sentence } from '#actions/text.ts';
import { fitLines } from '../../closeups/annotated.ts';
import type { Effect } from '../effects/effect.ts';
import { defineExplainer } from '../explainer.ts';
import { spokenName } from '../names.ts';
import { elementIdOf } from '../step.ts';
import { cellLines, refsIn } from './read-result.ts';

const texts = defineTexts('explain.watch', {
  changed: {
    en: '{{kind}} {{name}} changes, so the watch prints another row.',
    ko: '{{kind, kind}} {{name, 이}} 바뀌어서 새 행이 출력돼요.',
  },
  status: {
    en: 'The watch prints another row: {{kind}} {{name}} now shows `{{status}}`.',
    ko: '새 행이 출력돼요. 이제 {{kind, kind}} {{name}}의 상태는 다음과 같아요: `{{status}}`.',
  },
  event: {
    en: 'The watch prints an Event for `{{object}}`, with the reason `{{reason}}`.',
    ko: '`{{object}}`의 `{{reason}}` 이벤트가 새 행에 출력돼요.',
  },
  removed: {
    en: '{{kind}} {{name}} is no longer in the list. The watch prints its last state.',
    ko: '{{kind, kind}} {{name, 이}} 목록에서 빠지고, 마지막 상태가 출력돼요.',
  },
  byComponent: {
    en: 'Each row is a **watch event**. This one comes from a write by the {{actor, part}}.',
    ko: '각 행은 **감시 이벤트**예요. 이번에는 {{actor, part, 이}} 오브젝트를 기록했어요.',
  },
  byUser: {
    en: 'Each row is a **watch event**. This one comes from another command.',
    ko: '각 행은 **감시 이벤트**예요. 이번에는 다른 명령이 오브젝트를 기록했어요.',
  },
});

const cellsOf = ({ data }: Effect<'watched'>) =>
  new Map(
    data.row.columns
      .filter(({ isWide }) => !isWide)
      .map(({ name, values: [value = ''] }) => [name, value]),
  );

function describe(effect: Effect<'watched'>, name: string): Sentence {
  const { kind } = effect.data.row.request;
  const {
    Status: status,
    Reason: reason = '',
    Object: object = '',
  } = Object.fromEntries(cellsOf(effect));
  if (effect.data.change === 'DELETED') return texts.removed({ kind, name });
  if (kind === 'Event') return texts.event({ object, reason });
  return status ? texts.status({ kind, name, status }) : texts.changed({ kind, name });
}

export const watchedChange = defineExplainer({
  name: 'watched-change',
  on: ['watched'],
  beat: 'response',
  isAside: true,
  // Only `kubectl get` asks for a table. Other commands watch without printing each change.
  matches: ({ data }) => data.row.columns.length > 0,
  // A row is worth a step if it differs from the earlier ones in more than its name and age.
  key(effect) {
    const lines = cellLines(effect.data.row.request.kind, cellsOf(effect));
    return effect.data.change === 'DELETED' ? 'removed' : lines.map(({ text }) => text).join();
  },
  *explain([effect]) {
    const { actor, data } = effect;
    const { kind } = data.row.request;
    const name = spokenName(kind, data.row.objects[0]?.metadata.name ?? '');
    const lines = cellLines(kind, cellsOf(effect));
    yield {
      at: effect,
      sentence: describe(effect, name),
      about: actor === '' ? texts.byUser() : texts.byComponent({ actor }),
      closeUp: { name: 'annotated', title: { kind, name }, ...fitLines(lines) },
      highlighted: refsIn(data.row).map(elementIdOf),
    };
  },
});
