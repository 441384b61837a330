// kubectl debug: an ephemeral container in a pod, a changed copy of a pod, or a pod in a node's
// namespaces.
import type {
  Container,
  ContainerState,
  Node,
  Pod,
  SecurityContext,
} from '#api/generated/core-v1.ts';
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import { safeAlphabet } from '#api/meta/names.ts';
import type { Task } from '#kernel/task.ts';
import { ApiError } from '#client/api-error.ts';
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import { containerFlag, fileFlags, type Command } from '../command.ts';
import { CommandError, InputError, throwAll } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import type { Kubectl } from '../kubectl.ts';
import { absolute, filesGiven } from '../manifest-files.ts';
import { mappings } from '../mappings.ts';
import { attachTo } from './exec.ts';
import { watchUntil } from './wait.ts';
import { allContainers } from './pods.ts';
import { fetchTargets } from './targets.ts';
import { patchObject } from './patching.ts';

const profiles = ['legacy', 'general', 'baseline', 'netadmin', 'restricted', 'sysadmin'];

export const debugCommand: Command = {
  name: 'debug',
  use: 'debug (POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ] [options]',
  short: 'Debug a pod or a node with an image of your choice',
  long:
    'Look into a running workload or a node.\n\n  *  A pod: an ephemeral container with your tools joins it, without a restart.\n' +
    '  *  A pod with --copy-to: a copy of it starts, with another image, another command or one more container.\n' +
    "  *  A node: a pod starts there in the node's namespaces, with the node's file system at /host.",
  examples:
    '  # A shell beside the container of a pod\n  kubectl debug -it web --image=busybox --target=web\n\n' +
    '  # A copy with another command\n  kubectl debug web -it --copy-to=web-debug --container=web -- sh\n\n' +
    '  # A node\n  kubectl debug node/node-1 -it --image=busybox',
  flags: [
    ...fileFlags,
    containerFlag,
    flag.bool('arguments-only', "The words after -- are arguments for the image's own command."),
    flag.bool('attach', 'Attach to the container once it runs.'),
    flag.string('copy-to', 'Work on a copy of the pod, which gets this name.'),
    flag.string('custom', 'A file with container fields that override the profile.'),
    flag.array('env', 'Variables for the container, as NAME=value.'),
    flag.string('image', 'The image that has your tools.'),
    flag.string('image-pull-policy', 'When to pull the image: Always, IfNotPresent or Never.'),
    flag.bool('keep-annotations', 'The copy keeps the annotations.'),
    flag.bool('keep-init-containers', 'The copy keeps the init containers.', { value: 'true' }),
    flag.bool('keep-labels', 'The copy keeps the labels.'),
    flag.bool('keep-liveness', 'The copy keeps the liveness probes.'),
    flag.bool('keep-readiness', 'The copy keeps the readiness probes.'),
    flag.bool('keep-startup', 'The copy keeps the startup probes.'),
    flag.string('profile', `Options are ${profiles.map((each) => `"${each}"`).join(', ')}.`, {
      value: 'general',
    }),
    flag.bool('quiet', 'Print only what the container prints.', { short: 'q' }),
    flag.bool('replace', 'With --copy-to, delete the original.'),
    flag.bool('same-node', "With --copy-to, run the copy on the original's node."),
    flag.strings('set-image', 'With --copy-to, other images for its containers, as name=image.'),
    flag.bool('share-processes', "With --copy-to, the containers see each other's processes.", {
      value: 'true',
    }),
    flag.bool('stdin', "Keep the container's standard input open.", { short: 'i' }),
    flag.string('target', 'See the processes of this container.'),
    flag.bool('tty', 'Give the container a terminal.', { short: 't' }),
  ],
  *run(k, flags) {
    const dash = flags.argsBeforeDash;
    const names = dash < 0 ? flags.args : flags.args.slice(0, dash);
    const args = dash < 0 ? [] : flags.args.slice(dash);
    checkFlags(k, args);
    if (names.length === 0 && !filesGiven(k)) throw new CommandError('NAME is required for debug');

    const { infos, errors } = yield* fetchTargets(
      k,
      names[0]?.includes('/') === true || filesGiven(k) ? names : ['pods', ...names],
    );
    throwAll(errors);
    for (const info of infos) {
      if (info.mapping.kind === 'Node') yield* debugNode(k, info.object as Node, args);
      else if (info.mapping.kind !== 'Pod')
        throw new CommandError(
          `"${info.mapping.group}/${info.mapping.version}, Kind=${info.mapping.kind}" not supported by debug`,
        );
      else if (flags.string('copy-to') === '') yield* debugPod(k, info.object as Pod, args);
      else yield* debugCopy(k, info.object as Pod, args);
    }
  },
};

function checkFlags(k: Kubectl, args: readonly string[]): void {
  const { flags } = k;
  const copies = flags.string('copy-to') !== '';
  if (
    copies &&
    flags.string('image') === '' &&
    flags.list('set-image').length === 0 &&
    args.length === 0
  )
    throw new CommandError('you must specify --image, --set-image or command arguments.');
  if (copies && flags.string('target') !== '')
    throw new CommandError(
      '--target is incompatible with --copy-to. Use --share-processes instead.',
    );
  if (!copies) {
    for (const name of ['set-image', 'replace', 'same-node'])
      if (flags.changed(name)) throw new CommandError(`--${name} may only be used with --copy-to.`);
    if (flags.string('image') === '')
      throw new CommandError('you must specify --image when not using --copy-to.');
  }

  if (flags.string('image') !== '' && /\s/.test(flags.string('image')))
    throw new CommandError(
      `invalid image name ${JSON.stringify(flags.string('image'))}: invalid reference format`,
    );

  const policy = flags.string('image-pull-policy');
  if (policy !== '' && !['Always', 'IfNotPresent', 'Never'].includes(policy))
    throw new CommandError(`invalid image pull policy: ${policy}`);
  if (flags.bool('tty') && !flags.bool('stdin'))
    throw new CommandError('-i/--stdin is required for containers with -t/--tty=true');
  if (!profiles.includes(flags.string('profile')))
    throw new CommandError(`unknown profile: ${flags.string('profile')}`);
  if (flags.string('profile') === 'legacy')
    k.err(
      '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".',
    );
}

const isAttached = (k: Kubectl): boolean =>
  k.flags.changed('attach') ? k.flags.bool('attach') : k.flags.bool('stdin') || k.flags.bool('tty');

/** The fields of the debug container that come from flags. */
function containerOf(k: Kubectl, name: string, args: readonly string[]): Container {
  const { flags } = k;
  const env = flags.list('env').map((pair) => {
    const equals = pair.indexOf('=');
    if (equals <= 0) throw new CommandError(`invalid env: ${pair}`);
    return { name: pair.slice(0, equals), value: pair.slice(equals + 1) };
  });
  // The API server rejects any other value.
  const imagePullPolicy = flags.string('image-pull-policy') as NonNullable<
    Container['imagePullPolicy']
  >;
  const invocation = flags.bool('arguments-only') ? { args } : { command: args };
  return {
    name,
    ...omitEmpty({ image: flags.string('image') }),
    ...(args.length === 0 ? {} : invocation),
    ...omitEmpty({ env, imagePullPolicy, stdin: flags.bool('stdin'), tty: flags.bool('tty') }),
    terminationMessagePolicy: 'File',
  };
}

/** The security context of a debugging profile. */
function securityOf(profile: string, where: 'pod' | 'copy' | 'node'): SecurityContext | undefined {
  switch (profile) {
    case 'general':
      return where === 'node' ? undefined : { capabilities: { add: ['SYS_PTRACE'] } };
    case 'netadmin':
      return { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } };
    case 'sysadmin':
      return { privileged: true };
    case 'restricted':
      return {
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
        runAsNonRoot: true,
        seccompProfile: { type: 'RuntimeDefault' },
      };
    default:
      return undefined;
  }
}

function customized(k: Kubectl, container: Container): Container {
  const path = k.flags.string('custom');
  if (path === '') return container;

  const text = k.host.disk.readText(absolute(k, path));
  if (text === undefined)
    throw new InputError(
      `must pass a container spec json file for custom profile: open ${path}: no such file or directory`,
    );
  return { ...container, ...(parseYaml(text) as object), name: container.name };
}

function withProfile(k: Kubectl, container: Container, where: 'pod' | 'copy' | 'node'): Container {
  const security = securityOf(k.flags.string('profile'), where);
  return customized(
    k,
    security === undefined ? container : { ...container, securityContext: security },
  );
}

function chooseName(k: Kubectl, pod: Pod): string {
  const given = k.flags.string('container');
  if (given !== '') return given;

  const taken = new Set(allContainers(pod).map((each) => each.name));
  let name: string;
  do name = `debugger-${k.host.random.letters(5, safeAlphabet)}`;
  while (taken.has(name));
  if (!k.flags.bool('quiet')) k.line(`Defaulting debug container name to ${name}.`);
  return name;
}

function* debugPod(k: Kubectl, pod: Pod, args: readonly string[]): Task<void> {
  const { flags } = k;
  const target = flags.string('target');
  if (target !== '' && !flags.bool('quiet'))
    k.line(
      `Targeting container "${target}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
    );

  const name = chooseName(k, pod);
  const fresh = {
    ...withProfile(k, containerOf(k, name, args), 'pod'),
    ...(target === '' ? {} : { targetContainerName: target }),
  };
  // If the name is taken, the real kubectl adds the profile's capabilities to the old container
  // again. The server rejects that.
  const old = pod.spec.ephemeralContainers?.find((each) => each.name === name);
  const add = [old, fresh].flatMap((each) => each?.securityContext?.capabilities?.add ?? []);
  const container =
    old === undefined ? fresh : { ...fresh, securityContext: { capabilities: { add } } };
  const info = {
    mapping: mappings.pods,
    namespace: pod.metadata.namespace ?? '',
    name: pod.metadata.name,
  };

  try {
    yield* patchObject(
      k,
      info,
      'strategic',
      {
        spec: {
          '$setElementOrder/ephemeralContainers': [
            ...(pod.spec.ephemeralContainers ?? []).map((each) => ({ name: each.name })),
            { name },
          ],
          ephemeralContainers: [container],
        },
      },
      { manager: 'kubectl-debug', subresource: 'ephemeralcontainers' },
    );
  } catch (error) {
    if (
      error instanceof ApiError &&
      error.code === 404 &&
      error.status.details?.name !== pod.metadata.name
    )
      throw new CommandError(
        `ephemeral containers are disabled for this cluster (error from server: ${JSON.stringify(error.message)}).`,
      );
    throw error;
  }

  if (isAttached(k)) yield* attach(k, pod.metadata.namespace ?? '', pod.metadata.name, name);
}

function* debugCopy(k: Kubectl, pod: Pod, args: readonly string[]): Task<void> {
  const { flags } = k;
  const { nodeName, ephemeralContainers: _, ...spec } = pod.spec;
  const isOnlyImages = flags.string('image') === '' && args.length === 0;
  // A copy that only changes images applies no profile, so its labels and probes are kept.
  const keeps = (name: string): boolean => isOnlyImages || flags.bool(name);
  let containers: Container[] = spec.containers.map((container) => {
    const { livenessProbe, readinessProbe, startupProbe, ...rest } = container;
    return {
      ...rest,
      ...definedFields({
        livenessProbe: keeps('keep-liveness') ? livenessProbe : undefined,
        readinessProbe: keeps('keep-readiness') ? readinessProbe : undefined,
        startupProbe: keeps('keep-startup') ? startupProbe : undefined,
      }),
    };
  });
  for (const pair of flags.list('set-image')) {
    const [name = '', image = ''] = pair.split('=');
    if (image === '')
      throw new CommandError(
        `parameter ${JSON.stringify(pair)} to set-image must be of the form NAME=IMAGE`,
      );
    containers = containers.map((container) =>
      name === '*' || container.name === name ? { ...container, image } : container,
    );
  }

  let name = flags.string('container');
  const existing = containers.find((container) => container.name === name);
  if (existing !== undefined) {
    const { command: __, args: ___, ...kept } = existing;
    const changes = containerOf(k, name, args);
    containers = containers.map((container) =>
      container === existing
        ? { ...(args.length > 0 && !flags.bool('arguments-only') ? kept : existing), ...changes }
        : container,
    );
  } else if (!isOnlyImages) {
    if (flags.string('image') === '')
      throw new CommandError(
        name === ''
          ? 'you must specify an existing container or a new image when specifying args.'
          : 'you must specify image when creating new container',
      );
    name = chooseName(k, pod);
    containers = [...containers, withProfile(k, containerOf(k, name, args), 'copy')];
  }

  const { initContainers, ...others } = spec;
  const copy = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: flags.string('copy-to'),
      namespace: pod.metadata.namespace ?? '',
      ...definedFields({
        labels: keeps('keep-labels') ? pod.metadata.labels : undefined,
        annotations: keeps('keep-annotations') ? pod.metadata.annotations : undefined,
      }),
    },
    spec: {
      ...others,
      ...definedFields({
        initContainers:
          flags.bool('keep-init-containers') && initContainers !== undefined
            ? initContainers
            : undefined,
      }),
      containers,
      ...definedFields({
        shareProcessNamespace:
          (flags.bool('share-processes') && !isOnlyImages) || flags.changed('share-processes')
            ? flags.bool('share-processes')
            : undefined,
        nodeName: flags.bool('same-node') ? nodeName : undefined,
      }),
    },
  };
  yield* k.call('POST', k.path(mappings.pods, pod.metadata.namespace), {
    body: copy,
    query: { fieldManager: 'kubectl-debug' },
  });
  if (flags.bool('replace'))
    yield* k.call('DELETE', k.path(mappings.pods, pod.metadata.namespace, pod.metadata.name), {
      body: { kind: 'DeleteOptions', apiVersion: 'v1' },
    });
  if (isAttached(k) && name !== '')
    yield* attach(k, pod.metadata.namespace ?? '', copy.metadata.name, name);
}

function* debugNode(k: Kubectl, node: Node, args: readonly string[]): Task<void> {
  const { flags } = k;
  const container = flags.string('container') || 'debugger';
  const name = `node-debugger-${node.metadata.name}-${k.host.random.letters(5, safeAlphabet)}`;
  const profile = flags.string('profile');
  const joins = profile !== 'baseline' && profile !== 'restricted';
  const mounts =
    joins && profile !== 'netadmin'
      ? { volumeMounts: [{ name: 'host-root', mountPath: '/host' }] }
      : {};
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec: {
      containers: [withProfile(k, { ...containerOf(k, container, args), ...mounts }, 'node')],
      ...definedFields({
        volumes:
          Object.keys(mounts).length > 0
            ? [{ name: 'host-root', hostPath: { path: '/' } }]
            : undefined,
      }),
      ...(joins
        ? { hostNetwork: true, hostPID: true, ...(profile === 'netadmin' ? {} : { hostIPC: true }) }
        : {}),
      nodeName: node.metadata.name,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
    },
  };
  if (!flags.bool('quiet'))
    k.line(
      `Creating debugging pod ${name} with container ${container} on node ${node.metadata.name}.`,
    );
  yield* k.call('POST', k.path(mappings.pods, k.namespace), {
    body: pod,
    query: { fieldManager: 'kubectl-debug' },
  });
  if (isAttached(k)) yield* attach(k, k.namespace, name, container);
}

/** Waits until the container has started, then attaches to it. */
function* attach(k: Kubectl, namespace: string, name: string, container: string): Task<void> {
  const statusOf = (pod: Pod): ContainerState | undefined =>
    [
      ...(pod.status?.containerStatuses ?? []),
      ...(pod.status?.ephemeralContainerStatuses ?? []),
      ...(pod.status?.initContainerStatuses ?? []),
    ].find((each) => each.name === container)?.state;
  const pod: Pod = yield* watchUntil(
    k,
    { mapping: mappings.pods, namespace, name },
    365 * 24 * 3600 * 1000,
    (now: Pod | undefined) => {
      if (now === undefined) throw new CommandError('pod deleted while waiting for the container');

      const state = statusOf(now);
      if (state?.waiting?.message) k.warn(`container ${container}: ${state.waiting.message}`);
      return state?.running !== undefined || state?.terminated !== undefined ? now : undefined;
    },
    () => new CommandError('timed out waiting for the condition'),
  );

  if (statusOf(pod)?.terminated !== undefined) {
    const text: unknown = yield* k.call('GET', k.path(mappings.pods, namespace, name, 'log'), {
      query: { container },
    });
    k.out(typeof text === 'string' ? text : '');
    return;
  }

  yield* attachTo(k, pod, container, k.flags.bool('stdin'), k.flags.bool('tty'));
}
