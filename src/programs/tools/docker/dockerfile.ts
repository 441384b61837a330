// Applies a Dockerfile to its base image, as far as it affects a container: environment, user,
// files and command.
import { idOf } from '#images/accounts.ts';
import { type ImageContent, standIn } from '#images/image-content.ts';
import { findImageProgram } from '#images/image-facts.ts';

export interface Instruction {
  readonly name: string;
  readonly rest: string;
  readonly line: number;
}

export function parseDockerfile(text: string): readonly Instruction[] {
  const instructions: Instruction[] = [];
  const lines = text.split('\n');
  for (let at = 0; at < lines.length; at++) {
    const line = at + 1;
    let whole = (lines[at] as string).trim();
    if (whole === '' || whole.startsWith('#')) continue;
    while (whole.endsWith('\\') && at + 1 < lines.length)
      whole = `${whole.slice(0, -1)} ${(lines[++at] as string).trim()}`;
    const [, name = '', rest = ''] = /^(\S+)\s*([\s\S]*)$/.exec(whole) ?? [];
    instructions.push({ name: name.toUpperCase(), rest, line });
  }

  return instructions;
}

/** Undefined if the text is not JSON, in which case it's the instruction's shell form. */
function readJsonForm(text: string): string[] | undefined {
  try {
    const words = JSON.parse(text) as unknown;
    return Array.isArray(words) ? words.map(String) : undefined;
  } catch {
    return undefined;
  }
}

/** Parses `["node", "server.js"]`, or a shell command line. */
export const readCommand = (rest: string): readonly string[] =>
  readJsonForm(rest) ?? ['/bin/sh', '-c', rest];

export interface Build {
  readonly content: ImageContent;
  readonly entrypoint: readonly string[] | undefined;
  readonly command: readonly string[] | undefined;
}

/**
 * `copy` returns a source's files by relative path (`''` for a single file). Throws an Error with
 * docker's messages.
 */
export function applyInstruction(
  build: Build,
  { name, rest, line }: Instruction,
  copy: (source: string) => ReadonlyMap<string, string>,
): Build {
  const { content } = build;
  const workFolder = (content.workingDir ?? '').replace(/\/$/, '');
  switch (name) {
    case 'ENV': {
      const pairs = rest.includes('=')
        ? [...rest.matchAll(/([\w.]+)=("[^"]*"|\S*)/g)].map(([, key = '', value = '']) => [
            key,
            value.replace(/^"|"$/g, ''),
          ])
        : [rest.split(/\s+(.*)/)];

      return {
        ...build,
        content: {
          ...content,
          env: { ...content.env, ...(Object.fromEntries(pairs) as Record<string, string>) },
        },
      };
    }
    case 'USER': {
      const [word = ''] = rest.split(':');
      const user = `${idOf(word, content.files?.['/etc/passwd'])}`;
      return { ...build, content: { ...content, user, userName: word === user ? '' : word } };
    }
    case 'WORKDIR':
      return {
        ...build,
        content: { ...content, workingDir: rest.startsWith('/') ? rest : `${workFolder}/${rest}` },
      };
    case 'COPY':
    case 'ADD': {
      const paths = rest.replace(/^(--\S+\s+)*/, '');
      const words = readJsonForm(paths) ?? paths.split(/\s+/);
      const target = words.pop() ?? '';
      const folder = target.startsWith('/')
        ? target
        : `${workFolder}/${target.replace(/^\.\/?/, '')}`;
      const files: Record<string, string> = { ...content.files };
      for (const source of words)
        for (const [path, text] of copy(source)) {
          const isFolder =
            folder.endsWith('/') ||
            words.length > 1 ||
            path !== '' ||
            Object.keys(files).some((each) => each.startsWith(`${folder}/`));
          const name = path === '' ? source.slice(source.lastIndexOf('/') + 1) : path;
          files[isFolder ? `${folder.replace(/\/$/, '')}/${name}` : folder] = text;
        }

      return { ...build, content: { ...content, files } };
    }
    case 'CMD':
      return { ...build, command: readCommand(rest) };
    case 'ENTRYPOINT':
      return { ...build, entrypoint: readCommand(rest), command: undefined };
    case 'EXPOSE': {
      const ports = (rest.match(/\d+/g) ?? []).map(Number);
      return {
        ...build,
        content: { ...content, exposedPorts: [...(content.exposedPorts ?? []), ...ports] },
      };
    }
    case 'LABEL':
    case 'VOLUME':
    case 'HEALTHCHECK':
    case 'STOPSIGNAL':
    case 'SHELL':
    case 'ONBUILD':
    case 'MAINTAINER':
      return build;
    default:
      throw new Error(`dockerfile parse error on line ${line}: unknown instruction: ${name}`);
  }
}

/** The finished image. If the base image lacks its program, a stand-in runs instead. */
export function finishBuild(build: Build, digest: string): ImageContent {
  const { entrypoint, command } = build;
  // The Dockerfile may have added any tool.
  const content = { ...build.content, missingTools: [] };
  const words = [...(entrypoint ?? []), ...(command ?? [])];
  if (words.length === 0) return { ...content, digest };

  const [first = '', ...args] = words;
  const name = first.slice(first.lastIndexOf('/') + 1);
  const isShell = ['sh', 'bash', 'ash'].includes(name);
  const held = findImageProgram(content, name);
  const program = held ?? (isShell ? name : standIn);
  return {
    ...content,
    program,
    args,
    commandOnly: entrypoint === undefined,
    wrapped: false,
    ...(program === standIn || isShell ? { isStandIn: true } : {}),
    digest,
  };
}
