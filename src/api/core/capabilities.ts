// The Linux capabilities of a container's process.
import type { SecurityContext } from '../generated/core-v1.ts';

/** In the order of their bits (linux/capability.h). */
const allCapabilities =
  `CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE
  NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT
  SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE
  AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ
  PERFMON BPF CHECKPOINT_RESTORE`.split(/\s+/);

/** What containerd gives every container. */
export const runtimeCapabilities =
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE NET_RAW SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  );

/**
 * The bounding set as a bit mask, unless it's the runtime's default. As in containerd, ALL is added
 * and dropped before the single capabilities are.
 */
export function capabilityMask({ privileged, capabilities }: SecurityContext): number | undefined {
  if (privileged !== true && capabilities === undefined) return undefined;

  const [add = [], drop = []] = [capabilities?.add, capabilities?.drop].map((names) =>
    names?.map((name) => name.toUpperCase()),
  );
  const isKept = (name: string) =>
    !drop.includes('ALL') && (add.includes('ALL') || runtimeCapabilities.includes(name));
  const has = (name: string) =>
    privileged === true || (!drop.includes(name) && (add.includes(name) || isKept(name)));

  return allCapabilities.reduceRight((mask, name) => 2 * mask + Number(has(name)), 0);
}

/** Whether the mask lacks CHOWN. Without it, even root can't change a file's owner. */
export const lacksChown = (mask: number | undefined): boolean =>
  mask !== undefined && mask % 2 === 0;
