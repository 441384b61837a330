// The content of an image that wasn't pushed: a component of the cluster, a known image, or a
// stand-in.
import { fakeDigest } from '#kernel/hash.ts';
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import { catalog, type CatalogImage } from '#images/catalog.ts';
import { findMissingTools } from '#images/families.ts';
import { contentOf, type ImageContent, inventContent } from '#images/image-content.ts';
import { defaultPorts } from '#images/known/web.ts';
import { findKnownImage } from '#images/known/known-images.ts';

/** `full` is e.g. `docker.io/library/nginx`, and `reference` is a tag or a digest. */
export function publicImage(full: string, reference: string): ImageContent {
  const isDigest = reference.startsWith('sha256:');
  const digest = isDigest ? reference : inventDigest(`${full}:${reference}`);
  const component = catalog.find(({ repository }) => repository === full);
  if (component !== undefined)
    return {
      ...contentOfCatalogImage(component, isDigest ? (component.tags.at(-1) ?? '') : reference),
      digest,
    };

  const tag = isDigest ? 'latest' : reference;
  const known = findKnownImage(full, tag);
  if (known !== undefined) return contentOf(known, tag, digest);
  return {
    ...inventContent(digest),
    ...definedFields({
      missingTools: findMissingTools(full, tag),
      exposedPorts: defaultPorts.get(full),
    }),
  };
}

export function contentOfCatalogImage(entry: CatalogImage, tag: string): ImageContent {
  return {
    program: entry.program,
    args: entry.args ?? [],
    ...omitEmpty({ commandOnly: entry.commandOnly }),
    ...definedFields({
      env: entry.env?.(tag),
      user: entry.user,
      programs: entry.programs,
      files: entry.files,
      onlyProgram: entry.isDistroless && entry.program,
    }),
    sizeBytes: entry.sizeBytes,
    digest: inventDigest(`${entry.repository}:${tag}`),
  };
}

/** A stable stand-in for a content digest: 64 hex digits derived only from the text. */
export function inventDigest(text: string): string {
  return `sha256:${fakeDigest(text, (part) => Math.imul(part + 1, 0x9e3779b1))}`;
}
