// sshd: starts a shell for each connection. It loads with the cluster; the shell loads lazily.
import type { Connection, Disk, Mailbox, PrivilegedHost, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { isFolder, whyUnreadable } from './files.ts';

export const sshPort = 22;

/**
 * A message from ssh. The first opens the session, and the rest carry input in chunks, as the shell
 * requests it.
 */
export type SshRequest =
  | { readonly command: string | undefined }
  | { readonly input: string | undefined };
/**
 * A request from scp to read a file, or to write `value` to `path`. If that is a folder, the file
 * is named `name`.
 */
export type CopyRequest = {
  readonly path: string;
  readonly name?: string;
  readonly value?: unknown;
  /** If set, a folder is read or written as `files`. */
  readonly isRecursive?: boolean;
  readonly files?: FolderContent;
};
/** A folder's files, by relative path with a leading slash. */
type FolderContent = readonly (readonly [path: string, value: unknown])[];
export type CopyReply = Pick<CopyRequest, 'value' | 'files'> & { readonly problem?: string };
export type SshReply =
  | { readonly text: string; readonly stream: 'stdout' | 'stderr' }
  /** The shell is requesting input. */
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

function* serve({ os, disk, hostname, tasks }: PrivilegedHost, connection: Connection): Task<void> {
  const opened = (yield* connection.receive()) as SshRequest | CopyRequest | undefined;
  if (opened !== undefined && 'path' in opened)
    connection.send(yield* copyFile(disk, opened), 'scp');
  if (opened === undefined || !('command' in opened)) return connection.close();

  const { command } = opened;
  const input = tasks.mailbox<string>();
  const reply = (message: SshReply): void => connection.send(message, 'ssh');
  const env = {
    HOME: '/root',
    PWD: '/root',
    USER: 'root',
    HOSTNAME: hostname,
    PATH: '/usr/local/bin:/usr/bin:/bin',
  };
  const shell = os.spawn({
    program: 'bash',
    privileged: true,
    args: command === undefined ? [] : ['-c', command],
    env: command === undefined ? { ...env, TERM: 'xterm', TERRARIUM_TTY: '1' } : env,
    input: onDemandInput(input, () => reply({ wantsInput: true })),
    onOutput: (stream, text) => reply({ text, stream }),
  });
  const reader = tasks.spawn('input', receive(connection, input));
  // Wait for the shell or the connection to end, whichever comes first.
  yield* tasks.race<unknown>(shell.wait(), reader.join());
  if (shell.exit === undefined) shell.signal('SIGKILL');
  else reply({ exitCode: shell.exit.code });
  connection.close();
}

function readForCopy(disk: Disk, path: string): unknown {
  const found = disk.mayRead(path) ? disk.read(path) : undefined;
  // Copy a log file, because its array keeps growing.
  return Array.isArray(found) ? [...found] : found;
}

export function* copyFile(disk: Disk, request: CopyRequest): Task<CopyReply> {
  const { path, name, value, files } = request;
  if (name === undefined) {
    const found = readForCopy(disk, path);
    if (found !== undefined) return { value: found };
    if (request.isRecursive !== true || !isFolder(disk, path))
      return { problem: `${path}: ${whyUnreadable(disk, path)}` };

    const below = disk
      .list(path)
      .map((each) => [each.slice(path.length), readForCopy(disk, each)] as const);

    return { files: below.filter(([, content]) => content !== undefined) };
  }

  const target = isFolder(disk, path) ? `${path}/${name}` : path;
  for (const [below, content] of files ?? [['', value]]) {
    try {
      disk.write(target + below, content);
    } catch (error) {
      return { problem: (error as Error).message };
    }

    yield* disk.sync(target + below);
  }

  return {};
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

/** Requests input only when the remote command reads. Unread lines stay with the local shell. */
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
