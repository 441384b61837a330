// Kustomize builds objects on the user's machine, before anything is sent.
import { defineTexts } from '#text/text.ts';
import { fitLines, maxRows, rowsOf } from '../../../model/closeups/annotated.ts';
import { defineExplainer } from '../explainer.ts';
import { shortList } from '../../../record/names.ts';
import { outputOf } from '../../../judge/effects/printed.ts';

const texts = defineTexts('explain.kustomize', {
  builds: 'Kustomize builds {{names, and}}.',
  about:
    'A **kustomization** is processed by kubectl. The cluster only ever sees the resulting objects.',
  resources: 'The manifests and base directories to start from.',
  generator:
    'Builds an object from files or literals. By default, its name and references to it get a content hash.',
  options: 'Adds labels to generated objects, or turns off their hash.',
  patches: 'Changes fields without editing the original files.',
  renames: 'Renames the objects and updates references to them.',
  common: 'Applies to every object that supports it.',
  overrides: 'Overrides these values in matching workloads.',
  replacements: "Copies a field's value into other fields.",
});

const notes = [
  [/^(resources|bases|components)$/, texts.resources],
  [/Generator$/, texts.generator],
  [/^generatorOptions$/, texts.options],
  [/^patches/, texts.patches],
  [/^name(Prefix|Suffix)$/, texts.renames],
  [/^(namespace|labels|common\w+)$/, texts.common],
  [/^(images|replicas)$/, texts.overrides],
  [/^(replacements|vars)$/, texts.replacements],
] as const;

export const kustomization = defineExplainer({
  name: 'kustomization',
  on: ['kubectl.kustomized'],
  beat: 'command',
  isSupplementary: true,
  matches: ({ data }) => data.objects.length > 0,
  *explain([{ data }]) {
    const all = data.fields.flatMap((text) =>
      notes.flatMap(([name, note]) => (name.test(text) ? { text, note: note() } : [])),
    );
    const { lines, more } = fitLines(all, maxRows - 8);
    const output = outputOf(
      'kustomize build',
      data.objects.join('\n'),
      maxRows - 4 - rowsOf(lines),
    );
    yield {
      sentence: texts.builds({ names: shortList(data.objects) }),
      about: texts.about(),
      closeUp: { name: 'annotated', lines, more, output },
    };
  },
});
