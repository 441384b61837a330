// Determines which of the author's files a command reads.
import { home, isHomeName } from '#actions/home.ts';
import { commandLine, manifestArguments } from './commands.ts';

const otherInputs =
  /(?:--from-(?:env-)?file[ =](?:[\w.-]+=)?|(?:^|[;&|(] *)(?:cat|cd|source|bash|sh|kubectl kustomize) +|(?<!<)< +|(?:^|helm .* )(?=\.\/))([\w.~][\w./-]*)(?=[\s;)]|$)/g;

/** The paths that the command reads but doesn't write, exactly as they appear in it. */
export function inputPaths(command: string): string[] {
  const line = commandLine(command);
  const others = [...line.matchAll(otherInputs)].map(([, path = '']) => path);
  const written = [...line.matchAll(/(?:> *|tee | -[oO] )(?:\.\/)?([\w./-]+)/g)].map(
    ([, path]) => path,
  );

  return [...new Set([...manifestArguments(command), ...others])].filter(
    (path) => !/[:$*]/.test(path) && !written.includes(path),
  );
}

/**
 * The path relative to the home folder ('' for the folder itself). Undefined for a path outside it.
 */
export function homeName(path: string, directory: string): string | undefined {
  const absolute = (/^[~/]/.test(path) ? path : `${directory}/${path}`).replace(/^~/, home);
  const parts: string[] = [];
  for (const part of absolute.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }

  const name = parts.slice(1).join('/');
  return `/${parts[0]}` === home && (name === '' || isHomeName(name)) ? name : undefined;
}
