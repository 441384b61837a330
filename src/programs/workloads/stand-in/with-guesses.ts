// Applies the rule in `images/guesses.ts` to a whole program that a pod starts. The shell applies
// it to each step of a script.
import { ErrorTail, type Guesses, guessesOf } from '#images/guesses.ts';
import { standIn as standInName } from '#images/image-content.ts';
import { imageVariable } from '#images/image-facts.ts';
import type { ExitCode, Host, Program } from '#kernel/host.ts';
import { normalizePath } from '#kernel/machine/path.ts';
import type { Task } from '#kernel/task.ts';
import { standIn } from './main.ts';

/**
 * Wraps the program so that, in a pod, it doesn't fail because of something that Terrarium can't
 * know.
 */
export const withGuesses = (program: Program): Program => ({
  ...program,
  main(host, args) {
    const guesses = guessesOf(host);
    return guesses === undefined ? program.main(host, args) : run(program, host, args, guesses);
  },
});

function* run(
  program: Program,
  host: Host,
  args: readonly string[],
  guesses: Guesses,
): Task<ExitCode> {
  const { facts } = guesses;
  const { output, env, argv0 } = host;
  const errors = new ErrorTail();
  const tapped: Host = {
    ...host,
    // Only the outermost program of a container is its command.
    env: { ...env, [imageVariable]: JSON.stringify({ ...facts, isCommand: false }) },
    output: {
      isTerminal: output.isTerminal,
      write: (text) => output.write(text),
      error: errors.tap((text) => output.error(text)),
    },
  };
  const endStep = guesses.beginStep();
  const code = yield* program.main(tapped, args);
  const toPath = (word: string) =>
    normalizePath(word.startsWith('/') ? word : `${env['PWD'] ?? ''}/${word}`);
  if (code !== 0) guesses.readErrors([argv0, ...args], errors, code, toPath);

  const isGuessed = endStep(code);
  if (code !== 0 && (!isGuessed || code > 128)) return code;
  if (code !== 0) guesses.forgive();

  const isMain = facts.isCommand === true || facts.servers?.includes(argv0.replace(/^.*\//, ''));
  if (!isMain || facts.expected?.ends !== false || !guesses.hasAssumed || guesses.hasServed)
    return 0;

  // The part that we could not run may be the one that keeps running, so a stand-in takes over.
  const standInFacts = JSON.stringify({ ...facts, servers: [standInName] });
  return yield* standIn.main(
    { ...host, argv0: standInName, env: { ...env, [imageVariable]: standInFacts } },
    args,
  );
}
