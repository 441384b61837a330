// Says what stands in for what, for as long as an object from `additions.ts` is in the cluster.
import { defineTexts } from '#actions/text.ts';
import type { Rule } from '../../problem.ts';

/** Its value is what does the work instead. Applying the real object removes it. */
export const placeholderAnnotation = 'terrarium/placeholder';

const texts = defineTexts('problem.placeholder', {
  title: '{{kind}} {{name}} is a placeholder',
  Secret: 'Its values are made up. On a real cluster, create this Secret before you apply the app.',
  class: '`{{substitute}}` stands in for `{{name}}`, and may behave differently.',
});

export const placeholder: Rule = {
  name: 'placeholder',
  level: 'note',
  *find({ catalog }) {
    for (const kind of ['Secret', 'StorageClass', 'IngressClass'])
      for (const about of catalog.list(kind)) {
        const substitute = about.object.metadata.annotations?.[placeholderAnnotation];
        if (substitute === undefined) continue;

        const { name } = about;
        yield {
          about,
          title: texts.title({ kind, name }),
          sentence: kind === 'Secret' ? texts.Secret() : texts.class({ name, substitute }),
        };
      }
  },
};
