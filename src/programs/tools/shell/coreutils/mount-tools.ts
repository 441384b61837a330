// mount and umount for tmpfs, plus nsenter and chroot, which a container uses to run a command on
// its node.
import { runAttached } from '#client/attached.ts';
import { readOptions, refuseOption, refuseUse } from '#client/options.ts';
import type { ChildOptions, Host, ProcessHandle, Program } from '#kernel/host.ts';
import { readImageFacts } from '#images/image-facts.ts';
import { absolutePath, isFolder } from '../files.ts';
import { applet, simple } from './applet.ts';
import { listMounts } from './df.ts';
import type { Task } from '#kernel/task.ts';
import { osOf } from '../os-of.ts';

function fail(host: Host, message: string): number {
  host.output.error(`${message}\n`);
  return 1;
}

const mount = simple('mount', (host, args) => {
  const { values, operands } = readOptions(args, 't= o=');
  const [device, target] = operands;
  if (target === undefined) {
    const cgroup = 'cgroup on /sys/fs/cgroup type cgroup2 (ro,nosuid,nodev,noexec,relatime)';
    for (const line of [...listMounts(host.disk), cgroup])
      if (!values.has('t') || line.includes(` type ${values.get('t')} `))
        host.output.write(`${line}\n`);
    return 0;
  }

  const os = osOf(host);
  const path = absolutePath(host, target);
  if (os === undefined) return fail(host, 'mount: permission denied (are you root?)');
  // The kernel's own file systems, which node agents mount, are empty here.
  if (!/^(tmpfs|bpf|debugfs|tracefs)$/.test(values.get('t') ?? ''))
    throw refuseUse('this kind of mount', 'It knows -t tmpfs, bpf, debugfs and tracefs.');
  if (!isFolder(host.disk, path))
    return fail(host, `mount: mounting ${device} on ${target} failed: No such file or directory`);
  os.mountTmpfs(path);
  return 0;
});

const umount = simple('umount', (host, args) => {
  const [target = ''] = readOptions(args, 'f l').operands;
  const isDone = osOf(host)?.unmount(absolutePath(host, target));
  return isDone
    ? 0
    : fail(
        host,
        `umount: can't unmount ${target}: ${isDone === false ? 'Invalid argument' : 'Operation not permitted'}`,
      );
});

/** Runs a command, or else a shell, on this process's input and output. */
function runCommand(
  host: Host,
  words: readonly string[],
  spawn?: (options: ChildOptions) => ProcessHandle,
): Task<number> {
  const isShell = /^((\S*\/)?(ba)?sh)?$/.test(words.join(' '));
  const terminal = isShell && host.env['TERM'] !== undefined ? { TERRARIUM_TTY: '1' } : {};
  const program = isShell && words[0]?.endsWith('bash') ? 'bash' : 'sh';
  const args = isShell ? [] : ['-c', '"$@"', 'sh', ...words];
  return runAttached(host, { program, args, env: { ...host.env, ...terminal, PWD: '/' } }, spawn);
}

const chroot = applet('chroot', function* (host, args) {
  const [folder = '', ...words] = readOptions(args, '', { stopsAtOperand: true }).operands;
  try {
    return yield* runCommand(host, words, (options) =>
      host.spawnChild({ ...options, chroot: absolutePath(host, folder) }),
    );
  } catch (error) {
    return fail(
      host,
      `chroot: cannot change root directory to '${folder}': ${(error as Error).message}`,
    );
  }
});

const nsenterWord = /^(\d+|--|-[tamuinpC]+\d*|--(target|all|mount|uts|ipc|net|pid|cgroup)(=.*)?)$/;

/**
 * Always enters all namespaces of the node. The target is PID 1 or the process of a unit, such as
 * the kubelet.
 */
const nsenter = applet('nsenter', function* (host, args) {
  const os = osOf(host);
  const at = args.findIndex((arg) => !/^(-|\d+$)/.test(arg));
  // An unknown image that enters individual namespaces through their files runs its own program
  // there. The stand-in runs instead.
  if (
    readImageFacts(host.env)?.isStandIn === true &&
    at > 0 &&
    args.slice(0, at).every((arg) => /^--\w+=\//.test(arg))
  )
    return yield* runCommand(host, args.slice(at));

  const unknown = args.slice(0, at < 0 ? undefined : at).find((arg) => !nsenterWord.test(arg));
  if (unknown !== undefined) throw refuseOption(unknown, 'It knows the target and its namespaces.');
  if (os === undefined) return fail(host, 'nsenter: setns(): Operation not permitted');

  const target = Number(/\d+/.exec(args.slice(0, at).join(' '))?.[0]);
  if (at < 0 || (target !== 1 && !os.units().some(({ pid }) => pid === target)))
    return fail(host, 'usage: nsenter -t 1 -a -- COMMAND');
  return yield* runCommand(host, args.slice(at), (options) =>
    os.spawn({ ...options, privileged: true }),
  );
});

export const mountTools: readonly Program[] = [mount, umount, nsenter, chroot];
