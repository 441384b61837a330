// Settings of a container that the node can't apply: security profiles that it lacks, and mounts of
// the wrong type.
import type { Disk } from '#kernel/host.ts';
import type { ContainerConfig } from '#wire/cri.ts';
import { RpcFailure } from './rpc-failure.ts';
import type { ContainerFiles } from './script-command.ts';

/**
 * Throws RpcFailure. A seccomp profile must exist, but is not enforced. No AppArmor profile can be
 * loaded here.
 */
export function requireProfiles(
  disk: Disk,
  { seccompPath: path, appArmorProfile }: ContainerConfig,
): void {
  if (appArmorProfile !== undefined)
    throw new RpcFailure(
      'Unknown',
      `failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found ${appArmorProfile}`,
    );
  if (path !== undefined && disk.read(path) === undefined)
    throw new RpcFailure(
      'Unknown',
      `failed to create containerd container: cannot load seccomp profile "${path}": open ${path}: no such file or directory`,
    );
}

/** runc's error for a folder mounted over a file in the image, or a file over a folder. */
export function findWrongMount({
  disk,
  mounts,
  imageFiles,
}: ContainerFiles): { readonly problem: string } | undefined {
  if (imageFiles === undefined) return undefined;

  const paths = Object.keys(imageFiles);
  const wrong = mounts.find(({ containerPath, hostPath }) => {
    const at = containerPath.replace(/\/$/, '');
    if (imageFiles[at] !== undefined) return disk.read(hostPath) === undefined;
    return (
      paths.some((path) => path.startsWith(at) && path[at.length] === '/') &&
      disk.read(hostPath) !== undefined
    );
  });
  if (wrong === undefined) return undefined;

  const { hostPath: from, containerPath: to } = wrong;
  return {
    problem: `error mounting "${from}" to rootfs at "${to}": mount ${from}:${to} (via /proc/self/fd/6), flags: 0x5001: not a directory`,
  };
}
