// The process spec of a container and of commands exec'd in it: environment, root folder, mounts
// and user.
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import type { SpawnOptions, User } from '#kernel/host.ts';
import { readImageAttributes } from '#images/image-attributes.ts';
import { imageVariable } from '#images/image-facts.ts';
import { servicesFile } from '#wire/node/cri.ts';
import {
  cgroupSeenBy,
  type ContainerRecord,
  rootOf,
  type SandboxRecord,
  sandboxFolder,
} from './records.ts';

/** The environment for a process with a terminal. */
export const terminalEnv = { TERM: 'xterm', TERRARIUM_TTY: '1' };

export type ProcessSpec = ReturnType<typeof computeProcessSpec>;

export function computeProcessSpec(record: ContainerRecord, sandbox: SandboxRecord) {
  const { user } = userOf(record);
  const env: Record<string, string> = {
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    HOSTNAME: sandbox.config.hostname,
    HOME: (user?.uid ?? 0) === 0 ? '/root' : '/',
    ...record.imageEnv,
  };
  if (record.workingDir !== undefined) env['PWD'] = record.workingDir;
  for (const { name, value } of record.config.env) env[name] = value;
  const ports = record.config.annotations?.['io.kubernetes.container.ports'];
  if (record.config.tty === true && record.config.stdin === true) Object.assign(env, terminalEnv);
  if (ports !== undefined) env['TERRARIUM_PORTS'] = ports;
  if (record.imageFacts !== undefined) env[imageVariable] = JSON.stringify(record.imageFacts);

  const resolvConf =
    sandbox.config.dns === undefined
      ? '/etc/resolv.conf'
      : `${sandboxFolder(sandbox.id)}/resolv.conf`;
  const mounts: NonNullable<SpawnOptions['mounts']>[number][] = [
    { path: '/sys/fs/cgroup', source: cgroupSeenBy(record), readOnly: true },
    {
      path: '/proc/1/oom_score_adj',
      source: `${cgroupSeenBy(record)}/oom_score_adj`,
      readOnly: true,
    },
  ];
  if (record.imageFacts !== undefined)
    mounts.push({ path: servicesFile, source: servicesFile, readOnly: true });
  if (sandbox.config.sysctls !== undefined)
    mounts.push({
      path: '/proc/sys',
      source: `${sandboxFolder(sandbox.id)}/proc-sys`,
      readOnly: true,
    });

  const isMounted = (path: string) =>
    record.config.mounts.some(({ containerPath }) => containerPath === path);
  if (!isMounted('/etc/resolv.conf')) mounts.push({ path: '/etc/resolv.conf', source: resolvConf });

  const shm = sandbox.config.hostIpc === true ? '/dev/shm' : `${sandboxFolder(sandbox.id)}/shm`;
  if (!isMounted('/dev/shm')) mounts.push({ path: '/dev/shm', source: shm });
  for (const mount of record.config.mounts)
    mounts.push({
      path: mount.containerPath,
      source: mount.hostPath,
      readOnly: mount.readonly,
      ...omitEmpty({ propagation: mount.propagation }),
    });
  // An image's VOLUME gets a directory that lasts as long as the container, unless the pod mounts
  // something at exactly that path. It hides that part of any volume mounted further up.
  const { imageVolume } = record;
  if (
    imageVolume !== undefined &&
    !mounts.some(({ path }) => path.replace(/\/+$/, '') === imageVolume)
  )
    mounts.push({ path: imageVolume, source: rootOf(record.id) + imageVolume });
  return {
    env,
    hostname: sandbox.config.hostname,
    pidNamespace: {
      container: record.config.targetId ?? record.id,
      pod: sandbox.id,
      node: undefined,
    }[record.config.sharesPids ?? 'container'],
    root: rootOf(record.id),
    imageFiles: record.imageFiles,
    mounts,
    ...omitEmpty({
      namespace: sandbox.namespace,
      privileged: record.config.privileged,
      readOnlyRoot: record.config.readonlyRootfs,
    }),
    ...definedFields({ user }),
  };
}

/** Omits the user for root, the default. */
function userOf({ config, imageUser, imageGroups = [], imageEnv, imageFacts }: ContainerRecord): {
  readonly user?: User;
} {
  const uid = config.runAsUser ?? imageUser ?? 0;
  const gid = config.runAsGroup ?? imageGroups[0] ?? 0;
  const groups = [
    ...(config.supplementalGroups ?? []),
    ...(config.hasStrictGroups === true ? [] : imageGroups.slice(1)),
  ];
  // setgroups(2) sorts them.
  groups.sort((one, other) => one - other);

  // Assume that root owns the system folders, unless the image is unknown, has its own user, or
  // changed owners in its Dockerfile.
  const isMadeForRoot =
    imageUser === undefined &&
    imageFacts?.isStandIn !== true &&
    Object.keys(readImageAttributes(imageEnv)).length === 0;
  const limits = definedFields({
    noNewPrivileges: config.noNewPrivs,
    hasSeccomp: config.hasSeccomp,
    capabilities: config.capabilities,
    ownsNoSystemFiles: (uid !== 0 && isMadeForRoot) || undefined,
  });
  const isPlain = uid === 0 && gid === 0 && groups.length === 0 && Object.keys(limits).length === 0;
  return isPlain ? {} : { user: { uid, gid, groups, ...limits } };
}
