// sshd: starts a shell for each connection. It is the only file here that loads with the cluster; the shell loads lazily.
import type { Connection, Mailbox, PrivilegedHost, Program } from '../../kernel/host.ts';
import type { Task } from '../../kernel/task.ts';

export const sshPort = 22;

/** From ssh: the first message opens the session; then the input, piece by piece, as the shell asks for it. */
export type SshRequest = { readonly command: string | undefined } | { readonly input: string | undefined };
export type SshReply =
  | { readonly text: string; readonly stream: 'stdout' | 'stderr' }
  /** The shell wants to read. */
  | { readonly wantsInput: true }
  | { readonly exitCode: number };

export const sshd: Program = {
  name: 'sshd',
  *main(host) {
    host.usage.memoryBytes = 5 << 20;
    const listener = host.network.listen(`:${sshPort}`, { family: 'control' });
    for (;;) {
      const connection = yield* listener.accept();
      if (connection === undefined) return 0;
      host.tasks.spawn('session', serve(host as PrivilegedHost, connection));
    }
  },
};

function* serve({ os, hostname, tasks }: PrivilegedHost, connection: Connection): Task<void> {
  const opened = (yield* connection.receive()) as SshRequest | undefined;
  if (opened === undefined || !('command' in opened)) return connection.close();
  const { command } = opened;
  const input = tasks.mailbox<string>();
  const reply = (message: SshReply): void => connection.send(message, 'ssh');
  const env = { HOME: '/root', PWD: '/root', USER: 'root', HOSTNAME: hostname, PATH: '/usr/local/bin:/usr/bin:/bin' };
  const shell = os.spawn({
    program: 'bash',
    privileged: true,
    args: command === undefined ? [] : ['-c', command],
    env: command === undefined ? { ...env, TERM: 'xterm', TERRARIUM_TTY: '1' } : env,
    input: onDemandInput(input, () => reply({ wantsInput: true })),
    onOutput: (stream, text) => reply({ text, stream }),
  });
  const reader = tasks.spawn('input', receive(connection, input));
  // Whichever ends first: the shell, or the connection.
  yield* tasks.race<unknown>(shell.wait(), reader.join());
  if (shell.exit === undefined) shell.signal('SIGKILL');
  else reply({ exitCode: shell.exit.code });
  connection.close();
}

function* receive(connection: Connection, input: Mailbox<string>): Task<void> {
  for (;;) {
    const message = (yield* connection.receive()) as SshRequest | undefined;
    if (message === undefined) return;
    if (!('input' in message)) continue;
    if (message.input === undefined) input.close();
    else input.put(message.input);
  }
}

/** Lines that a command does not read stay with the shell that ssh was typed into. */
function onDemandInput(input: Mailbox<string>, ask: () => void): Mailbox<string> {
  return {
    get size() {
      return input.size;
    },
    get closed() {
      return input.closed;
    },
    put: (text) => input.put(text),
    poll: () => input.poll(),
    close: () => input.close(),
    *take(timeoutMs) {
      if (input.size === 0 && !input.closed) ask();
      return yield* input.take(timeoutMs);
    },
  };
}
