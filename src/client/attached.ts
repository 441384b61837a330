// Lets a tool hand its terminal to another program, as `minikube ssh`, `docker exec` and `chroot`
// do.
import type { ChildOptions, ExitCode, Host, ProcessHandle } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';

/** Runs a program on this process's own input and output. */
export function* runAttached(
  host: Host,
  options: ChildOptions,
  spawn: (options: ChildOptions) => ProcessHandle = (all) => host.spawnChild(all),
): Task<ExitCode> {
  const input = host.tasks.mailbox<string>();

  function* feed(): Task<void> {
    for (let text = yield* host.input.read(); text !== undefined; text = yield* host.input.read())
      input.put(text);
    input.close();
  }

  const child = spawn({
    ...options,
    input,
    onOutput: (stream, text) => host.output[stream === 'stdout' ? 'write' : 'error'](text),
  });
  const feeder = host.tasks.spawn('input', feed());
  try {
    return (yield* child.wait()).code;
  } finally {
    feeder.cancel();
    child.signal('SIGTERM');
  }
}
