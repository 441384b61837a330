// An object was deleted a while ago, and a finalizer keeps it.
import { defineTexts } from '#actions/text.ts';
import type { Rule } from '../problem.ts';

const texts = defineTexts('problem.finalizer-holds', {
  title: {
    en: '{{name}} is stuck terminating',
    ko: '파이널라이저 때문에 {{name, 이}} 남아 있어요',
  },
  usual: {
    en: '{{kind}} `{{name}}` was deleted, but stays until a controller removes its finalizer `{{finalizer}}`.',
    ko: '`{{name}}` {{kind, kind, 은}} 삭제됐지만, 컨트롤러가 `{{finalizer}}` 파이널라이저를 지울 때까지 남아 있어요.',
  },
});

export const finalizerHolds: Rule = {
  name: 'finalizer-holds',
  level: 'warning',
  lesson: 'operators',
  *find(app) {
    for (const entry of app.catalog.all()) {
      const { deletionTimestamp, finalizers: [finalizer] = [] } = entry.object.metadata;
      if (finalizer !== undefined && app.since(deletionTimestamp) > 60_000)
        yield {
          about: entry,
          title: texts.title({ name: entry.name }),
          sentence: texts.usual({ kind: entry.kind, name: entry.name, finalizer }),
          field: ['metadata', 'finalizers'],
        };
    }
  },
};
