// What an API field does. The English is what `kubectl explain` prints.
import type { SingleText } from '#text/text.ts';
import { allDescriptions, ownDescription } from '#api/meta/own-descriptions.ts';

const keyOf = (definition: string, field: string): string =>
  ['field', definition, field].filter((part) => part !== '').join('.');

/**
 * Describes a field of a definition such as `core.v1.Container`, or the definition itself if
 * `field` is ''. Common fields such as `spec` have a description in every definition.
 */
export function fieldDescription(definition: string, field: string): SingleText | undefined {
  const en = ownDescription(definition, field);
  if (en === '') return undefined;

  const isCommon = allDescriptions().get(definition)?.has(field) !== true;
  return { key: keyOf(isCommon ? '' : definition, field), en };
}

/** Every description, for the translators' catalogs. */
export const fieldTexts = (): readonly Required<SingleText>[] =>
  [...allDescriptions()].flatMap(([definition, fields]) =>
    [...fields].map(([field, en]) => ({ key: keyOf(definition, field), en })),
  );
