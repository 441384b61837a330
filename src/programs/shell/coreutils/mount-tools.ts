// mount and umount for tmpfs, and nsenter and chroot, with which a container runs a command on its node.
import type { ChildOptions, Host, Program } from '../../../kernel/host.ts';
import { absolutePath, isFolder } from '../files.ts';
import { osOf } from '../shell.ts';
import { applet, getopt, simple } from './applet.ts';
import type { Task } from '../../../kernel/task.ts';

function fail(host: Host, message: string): number {
  host.output.error(`${message}\n`);
  return 1;
}

const mount = simple('mount', (host, args) => {
  const { values, operands } = getopt(args, 't:o:');
  const [device, target] = operands;
  if (target === undefined) {
    if ((values.get('t') ?? 'cgroup2') === 'cgroup2')
      host.output.write('cgroup on /sys/fs/cgroup type cgroup2 (ro,nosuid,nodev,noexec,relatime)\n');
    return 0;
  }
  const os = osOf(host);
  const path = absolutePath(host, target);
  if (os === undefined) return fail(host, 'mount: permission denied (are you root?)');
  if (values.get('t') !== 'tmpfs') return fail(host, 'mount: Terrarium mounts only -t tmpfs');
  if (!isFolder(host.disk, path)) return fail(host, `mount: mounting ${device} on ${target} failed: No such file or directory`);
  os.mountTmpfs(path);
  return 0;
});

const umount = simple('umount', (host, args) => {
  const [target = ''] = getopt(args, '').operands;
  const isDone = osOf(host)?.unmount(absolutePath(host, target));
  return isDone ? 0 : fail(host, `umount: can't unmount ${target}: ${isDone === false ? 'Invalid argument' : 'Operation not permitted'}`);
});

/** Options for a child that runs a command, or else a shell, on this process's input and output. Cancel `feeder` when it has ended. */
function attached(host: Host, words: readonly string[]) {
  const input = host.tasks.mailbox<string>();
  function* feed(): Task<void> {
    for (let text = yield* host.input.read(); text !== undefined; text = yield* host.input.read()) input.put(text);
    input.close();
  }
  const options: ChildOptions = {
    program: 'sh',
    args: words.length === 0 ? [] : ['-c', '"$@"', 'sh', ...words],
    env: { ...host.env, PWD: '/' },
    input,
    onOutput: (stream, text) => host.output[stream === 'stdout' ? 'write' : 'error'](text),
  };
  return { options, feeder: host.tasks.spawn('input', feed()) };
}

const chroot = applet('chroot', function* (host, [folder = '', ...words]) {
  const { options, feeder } = attached(host, words);
  try {
    return (yield* host.spawnChild({ ...options, chroot: absolutePath(host, folder) }).wait()).code;
  } catch (error) {
    return fail(host, `chroot: cannot change root directory to '${folder}': ${(error as Error).message}`);
  } finally {
    feeder.cancel();
  }
});

/** Always enters all namespaces of the node's PID 1. */
const nsenter = applet('nsenter', function* (host, args) {
  const os = osOf(host);
  const at = args.findIndex((arg) => !/^(-|\d+$)/.test(arg));
  if (os === undefined) return fail(host, 'nsenter: setns(): Operation not permitted');
  if (at < 0 || !/(^|\D)1(\D|$)/.test(args.slice(0, at).join(' '))) return fail(host, 'usage: nsenter -t 1 -a -- COMMAND');
  const { options, feeder } = attached(host, args.slice(at));
  try {
    return (yield* os.spawn({ ...options, privileged: true }).wait()).code;
  } finally {
    feeder.cancel();
  }
});

export const mountTools: readonly Program[] = [mount, umount, nsenter, chroot];
