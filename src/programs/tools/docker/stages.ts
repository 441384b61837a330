// Processes a Dockerfile: its stages, its arguments, and the files that one stage copies from
// another.
import type { PrivilegedHost } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { type ImageContent, standIn } from '#images/image-content.ts';
import { unknownBinary } from '#images/image-facts.ts';
import { applyInstruction, type Build, type Instruction, readCommand } from './dockerfile.ts';
import { runStep } from './run-step.ts';

export interface BuildContext {
  /** The files in the build context; see `applyInstruction`. */
  readonly copy: (source: string) => ReadonlyMap<string, string>;
  pull(image: string): Task<ImageContent>;
  /** Each is `NAME=value`. */
  readonly buildArgs: readonly string[];
  readonly target: string | undefined;
  log(line: string): void;
}

const scratch: ImageContent = {
  program: standIn,
  args: [],
  isStandIn: true,
  sizeBytes: 5_000_000,
  digest: '',
};

export function* buildStages(
  host: PrivilegedHost,
  instructions: readonly Instruction[],
  context: BuildContext,
): Task<Build> {
  const stages: { readonly name: string | undefined; build: Build }[] = [];
  const variables: Record<string, string> = {};

  function* findBuild(from: string): Task<Build> {
    const stage = stages.find(({ name }, at) => name === from.toLowerCase() || `${at}` === from);
    return (
      stage?.build ?? {
        content: from === 'scratch' ? scratch : yield* context.pull(from),
        entrypoint: undefined,
        command: undefined,
      }
    );
  }

  for (const [at, instruction] of instructions.entries()) {
    const stage = stages.at(-1);
    const { name } = instruction;
    if (name === 'FROM' && context.target !== undefined && stage?.name === context.target) break;
    context.log(` => [${at + 1}/${instructions.length}] ${name} ${instruction.rest}\n`);

    const env = { ...variables, ...stage?.build.content.env };
    const rest = /^(RUN|CMD|ENTRYPOINT)$/.test(name)
      ? instruction.rest
      : expand(instruction.rest, env);

    if (name === 'ARG') {
      const [key = '', fallback = variables[key] ?? ''] = rest.split(/=(.*)/);
      variables[key] =
        context.buildArgs.find((each) => each.startsWith(`${key}=`))?.slice(key.length + 1) ??
        fallback.replace(/^"|"$/g, '');
    } else if (name === 'FROM') {
      const [from = '', , alias] = rest.split(/\s+/).filter((word) => !word.startsWith('--'));
      stages.push({ name: alias?.toLowerCase(), build: yield* findBuild(from) });
    } else if (stage === undefined)
      throw new Error('ERROR: failed to build: no build stage in current context');
    else if (name === 'RUN') {
      const command = readCommand(rest.replace(/^(--\S+\s+)+/, ''));
      stage.build = {
        ...stage.build,
        content: yield* runStep(host, stage.build.content, command, variables),
      };
    } else {
      const from = name === 'COPY' ? /--from=(\S+)/.exec(rest)?.[1] : undefined;
      const copy =
        from === undefined ? context.copy : copyFrom((yield* findBuild(from)).content, context);
      stage.build = applyInstruction(stage.build, { ...instruction, rest }, copy);
    }
  }

  const last = stages.at(-1);
  if (last === undefined)
    throw new Error('ERROR: failed to build: failed to solve: the Dockerfile cannot be empty');
  if (context.target !== undefined && last.name !== context.target)
    throw new Error(
      `ERROR: failed to build: failed to solve: target stage "${context.target}" could not be found`,
    );
  return last.build;
}

/**
 * Expands `$NAME`, `${NAME}` and `${NAME:-fallback}`. Unknown names are left as is, because the
 * simulated image lacks many of the real one's variables.
 */
function expand(text: string, env: Readonly<Record<string, string>>): string {
  return text.replace(
    /\$(?:(\w+)|\{(\w+)(?::-([^}]*))?\})/g,
    (whole, plain?: string, braced?: string, fallback?: string) => {
      const value = env[plain ?? braced ?? ''];
      return value === undefined || value === '' ? (fallback ?? value ?? whole) : value;
    },
  );
}

/**
 * No compiler runs here, so a path that the stage lacks is treated as its build output, which runs
 * as a stand-in.
 */
function copyFrom({ files = {} }: ImageContent, context: BuildContext): BuildContext['copy'] {
  return (source) => {
    const path = source.replace(/^\/?/, '/').replace(/\/\.?$/, '');
    const single = files[path];
    if (single !== undefined) return new Map([['', single]]);

    const below = Object.entries(files).filter(([each]) => each.startsWith(`${path}/`));
    if (below.length > 0)
      return new Map(below.map(([each, text]) => [each.slice(path.length + 1), text]));
    context.log(
      ` => ${path} is missing, because Terrarium runs no compiler; a placeholder takes its place\n`,
    );

    return new Map([['', unknownBinary]]);
  };
}
