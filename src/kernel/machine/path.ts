// Absolute file paths: their normal form, parents and containment.

/**
 * Matches paths that may need normalizing: a double slash, a segment that starts with a dot, or a
 * trailing slash.
 */
const needsNormalising = /\/(?:[/.]|$)/;

/** Returns an absolute path without `.`, `..`, or duplicate or trailing slashes. */
export function normalizePath(path: string): string {
  return path.charCodeAt(0) === 47 && !needsNormalising.test(path) ? path : makeNormal(path);
}

function makeNormal(path: string): string {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part === '..') parts.pop();
    else parts.push(part);
  }

  return '/' + parts.join('/');
}

export function isUnder(path: string, folder: string): boolean {
  return (
    folder === '/' ||
    path === folder ||
    (path.length > folder.length && path[folder.length] === '/' && path.startsWith(folder))
  );
}

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
