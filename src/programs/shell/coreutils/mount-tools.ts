// mount and umount for tmpfs, and nsenter, with which a privileged container runs a command on its node.
import type { Host, Program } from '../../../kernel/host.ts';
import { absolutePath, isFolder } from '../files.ts';
import { osOf } from '../shell.ts';
import { applet, getopt, simple } from './applet.ts';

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

/** Always enters all namespaces of the node's PID 1. The command gets no input. */
const nsenter = applet('nsenter', function* (host, args) {
  const os = osOf(host);
  const at = args.findIndex((arg) => !/^(-|\d+$)/.test(arg));
  if (os === undefined) return fail(host, 'nsenter: setns(): Operation not permitted');
  if (at < 0 || !/(^|\D)1(\D|$)/.test(args.slice(0, at).join(' '))) return fail(host, 'usage: nsenter -t 1 -a -- COMMAND');
  const child = os.spawn({
    program: 'sh',
    args: ['-c', '"$@"', 'sh', ...args.slice(at)],
    privileged: true,
    onOutput: (stream, text) => host.output[stream === 'stdout' ? 'write' : 'error'](text),
  });
  return (yield* child.wait()).code;
});

export const mountTools: readonly Program[] = [mount, umount, nsenter];
