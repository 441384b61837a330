// Determines where a Markdown tutorial comes from.
import { sourceOf } from '../../panels/terminal/addresses.ts';

export interface Tutorial {
  readonly markdown: string;
  /** Where it was downloaded from. Relative links and files resolve against this. */
  readonly url?: URL;
  /** Its path in its GitHub repository, or among the files that the reader has opened. */
  readonly name?: string | undefined;
}

interface Named {
  readonly name: string;
}

/** The sanitizer puts this before every id, so that a document can't shadow the page's own names. */
export const idPrefix = 'user-content-';

export const isMarkdown = (name: string): boolean => /\.(md|markdown)$/i.test(name);

/** Returns text with a broken `%` escape as it is, because the sign may be part of the name. */
export function decodeUrlPart(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The URL of the raw Markdown. Undefined unless it's on this site or on a public https site. */
export function tutorialUrl(typed: string, pageUrl: string): URL | undefined {
  if (!URL.canParse(typed, pageUrl)) return undefined;

  const url = new URL(typed, pageUrl);
  url.hash = '';
  if (url.origin === new URL(pageUrl).origin) return url;

  const folder = /^(https:\/\/github\.com\/[^/]+\/[^/]+)(?:\/tree\/(.+?))?\/?$/.exec(url.href);
  return sourceOf(folder ? `${folder[1]}/blob/${folder[2] ?? 'HEAD'}/README.md` : url.href);
}

/** The Markdown files, with the topmost README first. */
export function listChapters<File extends Named>(files: readonly File[]): File[] {
  const rank = ({ name }: File) => 2 * name.split('/').length - Number(/readme/i.test(name));
  return files
    .filter(({ name }) => isMarkdown(name))
    .sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name, 'en', { numeric: true }));
}

/**
 * The file or folder with this name, next to the chapter or else in the nearest folder above it.
 * Many labs give their paths from the root of the repository.
 */
export function findAbove<File extends Named>(
  chapter: string,
  name: string,
  files: readonly File[],
): File[] {
  const folder = chapter.slice(0, chapter.lastIndexOf('/') + 1);
  const found = files
    .filter((file) => `${file.name}/`.startsWith(name === '' ? folder : `${folder}${name}/`))
    .map((file) => ({ ...file, name: file.name.slice(folder.length) }));

  return found.length > 0 || folder === '' ? found : findAbove(folder.slice(0, -1), name, files);
}

/** Where a downloaded tutorial is in its GitHub repository, and the URL that lists all of its files. */
export function repositoryOf({ origin, pathname }: URL) {
  const [, root, repository, ref, path = ''] =
    /^(\/([^/]+\/[^/]+)(?:\/refs\/\w+)?\/([^/]+)\/)(.*)/.exec(pathname) ?? [];
  if (origin !== 'https://raw.githubusercontent.com' || root === undefined) return undefined;

  return {
    root: origin + root,
    path: decodeUrlPart(path),
    listing: `https://api.github.com/repos/${repository}/git/trees/${ref}?recursive=1`,
  };
}
