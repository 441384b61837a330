// The programs, user and files that a container gets from its image. For an unknown image they are
// inferred from the pod.
import { definedFields } from '#lib/defined-fields.ts';
import type { ContainerConfig } from '#wire/node/cri.ts';
import { standIn, standInUser } from '#images/image-content.ts';
import { findImageProgram, type ImageFacts, isForeign } from '#images/image-facts.ts';
import type { CommandDecision } from './command.ts';
import type { StoredImage } from './image-store.ts';
import { type ContainerFiles, readFile } from './script-command.ts';
import { parseAccounts } from '#images/accounts.ts';

export function imageUserOf(
  image: StoredImage,
  config: ContainerConfig,
): { readonly imageUser?: number } {
  if (image.user !== undefined) return { imageUser: Number(image.user) };
  return image.isStandIn === true && config.expected?.isNonRoot === true
    ? { imageUser: standInUser }
    : {};
}

/**
 * The groups that the image assigns to the container's user, primary group first. Absent for root
 * and for users that the image doesn't define.
 */
export function imageGroupsOf(
  { files, user }: StoredImage,
  { runAsUser }: ContainerConfig,
): { readonly imageGroups?: readonly number[] } {
  const account = parseAccounts(files?.['/etc/passwd']).find(
    ({ id }) => id !== 0 && id === (runAsUser ?? Number(user)),
  );
  if (account === undefined) return {};

  const groups = parseAccounts(files?.['/etc/group']).filter(({ extra }) =>
    extra.split(',').includes(account.name),
  );

  return { imageGroups: [Number(account.extra), ...groups.map(({ id }) => id)] };
}

export function computeImageFacts(
  files: ContainerFiles,
  image: StoredImage,
  config: ContainerConfig,
  command: CommandDecision,
  podUid: string,
): { readonly imageFacts?: ImageFacts } {
  const { programs, server, isStandIn, exposedPorts, onlyProgram, missingTools } = image;
  if (onlyProgram !== undefined) return { imageFacts: { image: config.image, onlyProgram } };
  if (
    programs === undefined &&
    server === undefined &&
    isStandIn !== true &&
    !('program' in command && command.program === standIn)
  )
    return {};

  const words = 'problem' in command ? [] : [command.argv0 ?? command.program, ...command.args];
  const removedFiles = [...words.join(' ').matchAll(/\brm (?:-\w+ )*(\/[^\s;&|]+)/g)].map(
    ([, path = '']) => path,
  );
  // Only `kubectl run` and `kubectl debug` set this. Their user is watching, so report what we
  // can't simulate as an error.
  const isAttended = config.stdinOnce === true;
  return {
    imageFacts: {
      image: config.image,
      isCommand: true,
      ...definedFields({
        declaredBy: isAttended ? undefined : { podUid, container: config.metadata.name },
        podCommand: 'problem' in command ? undefined : command.argv0,
        isPartlyKnown: isAttended ? undefined : image.isPartlyKnown,
        removedFiles: removedFiles.length === 0 ? undefined : removedFiles,
        programs,
        server,
        exposedPorts,
        missingTools,
        isStandIn: isStandIn || undefined,
        expected: config.expected,
      }),
      servers: findServers(words, (path) => readFile(files, path).text),
    },
  };
}

const nameOf = (word: string): string => word.slice(word.lastIndexOf('/') + 1);

/**
 * The long-running programs in a container's command: the program itself, or a script's last,
 * background and `exec` commands. `readScript` reads a script file.
 */
export function findServers(words: readonly string[], readScript: ReadScript): readonly string[] {
  const commands = findCommands(words, readScript);
  return commands
    .filter(({ goesOn }, at) => goesOn || at === commands.length - 1)
    .map(({ name }) => name);
}

/** Every program that a command runs, including in a script's conditions and substitutions. */
export function findNamedPrograms(
  words: readonly string[],
  readScript: ReadScript,
): readonly string[] {
  const separate = (script: string): string =>
    script.replace(/[(`)]|(?<=^|[\s;])(if|elif|while|until|!|\{|timeout +\d+s?)(?=\s)/g, ';');

  return findCommands(words, readScript, separate)
    .map(({ name }) => name)
    .filter((name) => /^\w[\w.+-]*$/.test(name));
}

type ReadScript = (path: string) => string | undefined;

interface Command {
  readonly name: string;
  readonly goesOn: boolean;
}

function findCommands(
  words: readonly string[],
  readScript: ReadScript,
  prepare = (script: string) => script,
): readonly Command[] {
  const [first = standIn, ...rest] = words;
  if (nameOf(first) === 'env')
    return findCommands(
      rest.slice(rest.findIndex((word) => !/^-|^\w+=/.test(word))),
      readScript,
      prepare,
    );
  if (!['sh', 'bash', 'ash'].includes(nameOf(first)))
    return [{ name: nameOf(first), goesOn: true }];

  const at = rest.findIndex(
    (word, index) => !/^[-+]/.test(word) && !/^[-+][a-z]*o$/.test(rest[index - 1] ?? ''),
  );
  if (at < 0) return [];

  const isInline = rest.slice(0, at).some((word) => /^-[a-z]*c[a-z]*$/.test(word));
  const text = rest[at] as string;
  // `-c /scripts/start.sh` runs a script file too.
  const script = isInline && !/^\/\S+$/.test(text) ? text : readScript(text);
  return commandsOfScript(prepare(script ?? (isInline ? text : '')));
}

function commandsOfScript(script: string): readonly Command[] {
  const parts = script
    .replace(/\\\n/g, ' ')
    .replace(/^\s*#.*$/gm, '')
    .split(/(&&|\|\||[;&|\n])/);
  const commands: Command[] = [];
  for (let at = 0; at < parts.length; at += 2) {
    const words = (parts[at] as string).trim().split(/\s+/);
    const name =
      words.find((word) => !/^(exec|env|nohup|then|do|else|time|\w+=.*)$/.test(word)) ?? '';
    if (name !== '' && name !== 'fi')
      commands.push({
        name: nameOf(name),
        goesOn: parts[at + 1] === '&' || words.includes('exec'),
      });
  }

  return commands;
}

/**
 * The programs that a user's command finds in a container. For an unknown image, these are the
 * programs that its command, probes and hooks name.
 */
export function findTypedPrograms(
  files: ContainerFiles,
  facts: ImageFacts,
  config: ContainerConfig,
): Readonly<Record<string, string>> {
  const programs = new Map(Object.entries(facts.programs ?? {}));
  if (isForeign(facts))
    for (const words of [[...config.command, ...config.args], ...(config.expected?.commands ?? [])])
      for (const name of findNamedPrograms(words, (path) => readFile(files, path).text))
        if (name !== standIn) programs.set(name, findImageProgram(facts, name) ?? standIn);
  return Object.fromEntries(programs);
}
