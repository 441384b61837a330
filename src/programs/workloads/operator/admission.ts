// A stand-in's response to an admission request: it allows everything, and changes only an image
// that no pod could start with.
import type { Pod } from '#api/generated/core-v1.ts';
import { encodeBase64 } from '#lib/base64.ts';
import { findKnownOperator } from './known-operators.ts';

/**
 * The response's patch fields, or none if the object is unchanged. `image` and `args` are the
 * stand-in's own.
 */
export function decidePatch(
  image: string,
  args: readonly string[],
  object: unknown,
): { patchType?: string; patch?: string } {
  const { fillsImage } = findKnownOperator(image, args);
  const containers = (object as Partial<Pod> | undefined)?.spec?.containers;
  if (fillsImage === undefined || !Array.isArray(containers)) return {};

  const value = image.replace(/@.*/, '').replace(/[^/:]+(?=(:[^/]*)?$)/, fillsImage.name);
  const operations = containers.flatMap((container: { readonly image?: string } | null, at) =>
    container?.image === fillsImage.placeholder
      ? [{ op: 'replace', path: `/spec/containers/${at}/image`, value }]
      : [],
  );

  return operations.length === 0
    ? {}
    : { patchType: 'JSONPatch', patch: encodeBase64(JSON.stringify(operations)) };
}
