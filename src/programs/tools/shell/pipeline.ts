// Runs a pipeline: each stage in its own subshell and task, with its output piped to the next.
import type { ExitCode, Mailbox } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { ExitShell } from './control.ts';
import { runForked } from './fork.ts';
import { checkForks, HeldText, loadOf, writerTo } from './limits.ts';
import type { Shell } from './shell-api.ts';
import type { Streams } from './streams.ts';
import type { Command, Pipeline } from './syntax.ts';

const sigpipeExitCode = 141;

/** Returns the last stage's status, or with `pipefail`, the last one that isn't 0. */
export function* runPipeline(
  shell: Shell,
  { commands }: Pipeline,
  streams: Streams,
): Task<ExitCode> {
  if (commands.length === 1) return yield* shell.runCommand(commands[0] as Command, streams);

  const { host } = shell;
  yield* checkForks(host, loadOf(host).forks);

  const stages = [];
  /** The stages that have ended with an error, by index. */
  const failed = new Set<number>();
  let input = streams.input;
  for (const [index, command] of commands.entries()) {
    const isLast = index === commands.length - 1;
    const pipe = isLast ? undefined : host.tasks.mailbox<string>();
    const unread = new HeldText(host);
    const write = pipe === undefined ? (text: string) => streams.out(text) : writerTo(pipe, unread);
    const own: Streams = {
      input,
      isTerminal: isLast && streams.isTerminal,
      out(text) {
        // Only a loop that feeds a failed reader gets SIGPIPE, as it would never end otherwise.
        if (command.type === 'while' && failed.has(index + 1)) throw new ExitShell(sigpipeExitCode);
        write(text);
      },
      err: (text) => streams.err(text),
    };
    const stage = prepareStage(shell, command, own, pipe, () => failed.add(index));
    const task = host.tasks.spawn(`pipe ${index}`, stage);
    stages.push({ task, unread });
    input = pipe;
  }

  let code = 0;
  try {
    for (const { task } of stages)
      code = ((yield* task.join()) ?? 130) || (shell.options.has('p') ? code : 0);
  } finally {
    for (const { unread } of stages) unread.resize(0);
  }

  return code;
}

/** The subshell joins the foreground right away, so that ^C reaches it before its task starts. */
function prepareStage(
  shell: Shell,
  command: Command,
  streams: Streams,
  pipe: Mailbox<string> | undefined,
  onFailure: () => void,
): Task<ExitCode> {
  const subshell = shell.subshell();
  const link = { kill: () => subshell.interrupt() };
  shell.foreground.add(link);

  function* run(): Task<ExitCode> {
    try {
      const code =
        (yield* runForked(subshell, subshell.runCommand(command, streams), streams)) ?? 0;
      if (code !== 0) onFailure();
      return code;
    } finally {
      pipe?.close();
      shell.foreground.delete(link);
    }
  }

  return run();
}
