// Determines which of the author's files a command reads.
import { home, isHomeName } from '#actions/home.ts';
import { tryParseYaml } from '#lang/yaml/parse-yaml.ts';
import { commandLine, manifestArguments } from './commands.ts';

/** Programs whose operands are files or folders. */
const fileTools =
  /^(cat|cd|source|\.|(ba)?sh|ls|tree|chmod|cp|mv|rm|diff|head|tail|less|more|wc|base64|vim?|nano)$/;
const fileFlags = /(?:--from-(?:env-)?file[ =](?:[\w.-]+=)?|(?<!<)< +|kubectl kustomize +)(\S+)/g;
/** A word that is a path, whichever program gets it. */
const obviousPath =
  /^\.\.?\/|\w\.(ya?ml|json|conf|properties|env|txt|html|toml|ini|sh|crt|key|pem)$/;

const pathKeys = /^(resources|bases|components|patchesStrategicMerge|path|files|envs)$/;

/** The paths that one program of a pipeline or a list may read. */
function operandsOf(part: string): string[] {
  const [program = '', ...words] = part
    .replace(/^\s*(sudo +)?/, '')
    .trim()
    .split(/\s+/);
  const flagged = [...part.matchAll(fileFlags)].map(([, path = '']) => path);
  if (/^(echo|printf|touch|mkdir)$/.test(program)) return flagged;

  // The words after `--` are a command for a container.
  const own = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
  const operands = own.filter((word) => !/^[-+<>]|^\d+$/.test(word));
  if (operands.length === 0 && /^(ls|tree)$/.test(program)) return ['.'];

  // A Helm chart is a folder, whose name looks like any other word.
  const readsChart = program === 'helm' && /^(install|upgrade|template|lint)$/.test(words[0] ?? '');
  const paths =
    fileTools.test(program) || readsChart
      ? operands
      : [program, ...operands].filter((word) => obviousPath.test(word));

  return [...manifestArguments(part), ...flagged, ...paths];
}

/** The paths that the command reads but doesn't write, relative to the directory where it starts. */
export function inputPaths(command: string): string[] {
  const line = commandLine(command).replace(/(^|\s)# .*|<<.*?\w+['"]?/gm, '');
  const written = [...line.matchAll(/(?:> *|tee | -[oO] | -(?:key)?out )(?:\.\/)?([\w./-]+)/g)].map(
    ([, path]) => path,
  );

  const paths: string[] = [];
  let directory = '';
  for (const part of line.split(/[|;&\n()]/)) {
    const own = operandsOf(part)
      // A pattern needs the whole folder.
      .map((path) => path.replace(/[^/]*\*.*/, '.').replace(/^\.\/(?=.)/, ''))
      .filter((path) => /^[\w.~/][\w./-]*$/.test(path) && !written.includes(path))
      .map((path) => (/^[~/]/.test(path) ? path : directory + path));
    paths.push(...own);
    // A `cd` whose errors are redirected may well fail, as in `forgiveCd`.
    if (/^\s*cd [^>]*$/.test(part) && own[0] !== undefined) directory = `${own[0]}/`;
  }

  return [...new Set(paths)];
}

/** The local paths that a kustomization refers to, relative to its folder. */
export function kustomizationInputs(text: string): string[] {
  const paths: string[] = [];
  const collect = (value: unknown, key: string): void => {
    if (Array.isArray(value)) for (const item of value) collect(item, key);
    else if (typeof value === 'object' && value !== null)
      for (const [name, item] of Object.entries(value)) collect(item, name);
    else if (typeof value === 'string' && pathKeys.test(key)) paths.push(value.replace(/^.*=/, ''));
  };

  collect(tryParseYaml(text).value, '');

  return paths.filter((path) => /^[\w.][\w./-]*$/.test(path));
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

/**
 * A lab often starts with a `cd` from the root of its repository into its own folder. Here, that
 * folder's files are in the working directory already, so the command must not fail.
 */
export function forgiveCd(command: string, folder: string | undefined): string {
  const folderName = folder?.split(/[\\/]/).findLast(Boolean);
  const [cd, path] = /^cd +([\w.~/-]+)(?= *(?:$|&&|;| #))/.exec(command) ?? [];
  if (cd === undefined || path?.replace(/\/$/, '').split('/').at(-1) !== folderName) return command;

  const note = `Terrarium: the files of ${folderName} are in this directory.`;
  return `${cd} 2>/dev/null || echo "${note}"${command.slice(cd.length)}`;
}
