// crictl: shows a node's sandboxes, containers and images through the runtime's socket, in the
// format of cri-tools.
import { readOptions, refuseUse, type Options } from '#client/options.ts';
import type { Host } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import type { ContainerStatus, ImageRecord } from '#wire/node/cri.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import { applet } from './applet.ts';
import { installedRuntime } from '#wire/node/runtimes.ts';
import {
  age,
  type CallRuntime,
  runtimeCaller,
  newestFirst,
  printLog,
  RuntimeError,
  size,
  table,
} from '#client/runtime-cli.ts';
import { formatTime } from '#lib/time.ts';
import { osOf } from '../os-of.ts';

const shortId = (id: string): string => id.replace(/^sha256:/, '').slice(0, 13);

export const crictl = applet('crictl', function* (host, args) {
  // The options after the container's id belong to the command.
  const idAt =
    args[0] === 'exec' ? args.findIndex((arg, index) => index > 0 && !arg.startsWith('-')) : -1;
  const own = idAt < 0 ? args : [...args.slice(0, idAt), '--', ...args.slice(idAt)];
  const { operands, ...options } = readOptions(
    own,
    'i|interactive t|tty a|all q|quiet f|follow|force r|runtime-endpoint= name= tail= timeout= prune',
  );
  const endpoint = options.values.get('r');
  const criSocket = endpoint?.replace('://', ':') ?? installedRuntime(host.disk).criSocket;
  if (osOf(host) === undefined) {
    host.output.error(
      `FATA[0000] validate service connection: ${criSocket}: no such file or directory\n`,
    );

    return 1;
  }

  const [verb = '', ...rest] = operands;
  const http = new HttpClient(host, criSocket, { family: 'runtime' });
  const ask = runtimeCaller(http);
  try {
    return yield* run(host, ask, verb, rest, { operands, ...options });
  } catch (error) {
    if (error instanceof RuntimeError) host.output.error(`FATA[0000] ${error.message}\n`);
    else if (error instanceof NetworkError)
      host.output.error(
        `FATA[0000] validate service connection: connect to the runtime at ${criSocket}: ${error.message}\n`,
      );
    else throw error;
    return 1;
  } finally {
    http.close();
  }
});

function* run(
  host: Host,
  ask: CallRuntime,
  verb: string,
  ids: readonly string[],
  options: Options,
): Task<number> {
  switch (verb) {
    case 'ps':
      return yield* listContainers(host, ask, options);
    case 'pods':
      return yield* listSandboxes(host, ask, options);
    case 'images':
    case 'image':
      return yield* listImages(host, ask, options);
    case 'version': {
      const { runtimeName, runtimeVersion } = yield* ask('RuntimeService/Version', {});
      host.output.write(
        `Version:  0.1.0\nRuntimeName:  ${runtimeName}\nRuntimeVersion:  ${runtimeVersion}\nRuntimeApiVersion:  v1\n`,
      );

      return 0;
    }
    case 'stats':
      return yield* showStats(host, ask, ids[0] ?? '');
    case 'inspect':
      return yield* inspectContainers(host, ask, ids, options);
    case 'logs':
      return yield* showLogs(host, ask, ids[0] ?? '', options);
    case 'exec': {
      const { id: containerId } = yield* findContainer(ask, ids[0] ?? '');
      const { stdout, stderr, exitCode } = yield* ask('RuntimeService/ExecSync', {
        containerId,
        cmd: ids.slice(1),
        timeoutSeconds: 0,
      });
      host.output.write(stdout);
      host.output.error(stderr);
      return exitCode === 0 ? 0 : 1;
    }
    case 'pull': {
      const { imageRef } = yield* ask('ImageService/PullImage', { image: ids[0] ?? '' });
      host.output.write(`Image is up to date for ${imageRef.replace(/^.*@/, '')}\n`);
      return 0;
    }
    case 'rmi':
      return yield* removeImages(host, ask, ids, options);
    case 'info': {
      const { runtimeReady, networkReady, networkMessage } = yield* ask(
        'RuntimeService/Status',
        {},
      );
      const conditions = [
        { message: '', reason: '', status: runtimeReady, type: 'RuntimeReady' },
        {
          message: networkMessage,
          reason: networkReady ? '' : 'NetworkPluginNotReady',
          status: networkReady,
          type: 'NetworkReady',
        },
      ];
      host.output.write(`${JSON.stringify({ status: { conditions } }, undefined, 2)}\n`);
      return 0;
    }
    case 'stop':
      for (const id of ids) {
        const { id: containerId } = yield* findContainer(ask, id);
        yield* ask('RuntimeService/StopContainer', {
          containerId,
          timeoutSeconds: Number(options.values.get('timeout') ?? 0),
        });
        host.output.write(`${id}\n`);
      }

      return 0;
    case 'rm':
      return yield* removeContainers(host, ask, ids, options);
    default:
      throw refuseUse(
        `crictl ${verb}`.trim(),
        'It knows ps, pods, images, version, stats, inspect, logs, exec, stop, rm, info, pull and rmi.',
      );
  }
}

/** The containers that `--name` and `--all` select. */
function* selectContainers(
  ask: CallRuntime,
  { flags, values }: Options,
): Task<readonly ContainerStatus[]> {
  const { containers } = yield* ask('RuntimeService/ListContainers', {});
  return containers
    .filter((each) => flags.has('a') || each.state === 'CONTAINER_RUNNING')
    .filter((each) => each.metadata.name.includes(values.get('name') ?? ''))
    .sort(newestFirst);
}

function* listContainers(host: Host, ask: CallRuntime, options: Options): Task<number> {
  const shown = yield* selectContainers(ask, options);
  const { items: sandboxes } = yield* ask('RuntimeService/ListPodSandbox', {});
  if (options.flags.has('q')) {
    for (const { id } of shown) host.output.write(`${id}\n`);
    return 0;
  }

  const rows = shown.map((each) => {
    const pod = sandboxes.find((sandbox) => sandbox.id === each.podSandboxId)?.metadata;
    const state = each.state.replace('CONTAINER_', '');
    return [
      shortId(each.id),
      shortId(each.imageRef.replace(/^.*@/, '')),
      age(host, each.createdAtMs),
      state.slice(0, 1) + state.slice(1).toLowerCase(),
      each.metadata.name,
      String(each.metadata.attempt),
      shortId(each.podSandboxId),
      pod?.name ?? 'unknown',
      pod?.namespace ?? 'unknown',
    ];
  });
  table(host, [
    ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE'],
    ...rows,
  ]);

  return 0;
}

function* listSandboxes(host: Host, ask: CallRuntime, { flags, values }: Options): Task<number> {
  const { items } = yield* ask('RuntimeService/ListPodSandbox', {});
  const shown = items
    .filter(({ metadata }) => metadata.name.includes(values.get('name') ?? ''))
    .sort(newestFirst);
  if (flags.has('q')) for (const { id } of shown) host.output.write(`${id}\n`);
  else
    table(host, [
      ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'],
      ...shown.map(({ id, createdAtMs, state, metadata }) => [
        shortId(id),
        age(host, createdAtMs),
        state === 'SANDBOX_READY' ? 'Ready' : 'NotReady',
        metadata.name,
        metadata.namespace,
        String(metadata.attempt),
        '(default)',
      ]),
    ]);
  return 0;
}

function* listImages(host: Host, ask: CallRuntime, { flags }: Options): Task<number> {
  const { images } = yield* ask('ImageService/ListImages', {});
  const rows = images.flatMap((image) =>
    image.repoTags.map((tag) => {
      const colon = tag.lastIndexOf(':');
      return [tag.slice(0, colon), tag.slice(colon + 1), shortId(image.id), size(image.sizeBytes)];
    }),
  );
  if (flags.has('q')) for (const { id } of images) host.output.write(`${id}\n`);
  else table(host, [['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], ...rows]);
  return 0;
}

/** `--prune` removes the images that no container uses. */
function* removeImages(
  host: Host,
  ask: CallRuntime,
  names: readonly string[],
  { flags }: Options,
): Task<number> {
  const { images } = yield* ask('ImageService/ListImages', {});
  const { containers } = yield* ask('RuntimeService/ListContainers', {});
  const isUsed = ({ repoDigests, repoTags }: ImageRecord): boolean =>
    containers.some(({ imageRef }) => repoDigests.includes(imageRef)) ||
    repoTags.some((tag) => tag.includes('/pause:'));
  const imagesToRemove = flags.has('prune') ? images.filter((image) => !isUsed(image)) : [];
  for (const name of names) {
    const image =
      images.find(({ id }) => shortId(id) === name) ??
      (yield* ask('ImageService/ImageStatus', { image: name })).image;
    if (image === undefined) throw new RuntimeError(`no such image ${name}`);
    imagesToRemove.push(image);
  }

  for (const { repoTags, repoDigests } of imagesToRemove)
    for (const image of repoTags.length > 0 ? repoTags : repoDigests) {
      yield* ask('ImageService/RemoveImage', { image });
      host.output.write(`Deleted: ${image}\n`);
    }

  return 0;
}

function* removeContainers(
  host: Host,
  ask: CallRuntime,
  ids: readonly string[],
  { flags }: Options,
): Task<number> {
  if (ids.length === 0) throw refuseUse('crictl rm without an ID');
  for (const id of ids) {
    const { id: containerId, state } = yield* findContainer(ask, id);
    if (state === 'CONTAINER_RUNNING') {
      if (!flags.has('f'))
        throw new RuntimeError(`container "${id}" is running, please stop it first`);
      yield* ask('RuntimeService/StopContainer', { containerId, timeoutSeconds: 0 });
    }

    yield* ask('RuntimeService/RemoveContainer', { containerId });
    host.output.write(`${id}\n`);
  }

  return 0;
}

function* findContainer(ask: CallRuntime, id: string): Task<ContainerStatus> {
  const { containers } = yield* ask('RuntimeService/ListContainers', {});
  const found = containers.filter((each) => id !== '' && each.id.startsWith(id));
  if (found[0] === undefined)
    throw new RuntimeError(`rpc error: code = NotFound desc = could not find container "${id}"`);
  return found[0];
}

function* showLogs(
  host: Host,
  ask: CallRuntime,
  id: string,
  { flags, values }: Options,
): Task<number> {
  const { logPath } = yield* findContainer(ask, id);
  return yield* printLog(host, logPath, Number(values.get('tail') ?? Infinity), flags.has('f'));
}

/** CPU usage is measured over one second. */
function* showStats(host: Host, ask: CallRuntime, prefix: string): Task<number> {
  const { stats: before } = yield* ask('RuntimeService/ListContainerStats', {});
  yield* host.clock.sleep(1000);

  const { stats } = yield* ask('RuntimeService/ListContainerStats', {});
  const { containers } = yield* ask('RuntimeService/ListContainers', {});
  const rows = stats.flatMap(({ id, cpuMs, memoryBytes, diskBytes }) => {
    const name = containers.find((each) => each.id === id)?.metadata.name ?? '';
    const percent = (cpuMs - (before.find((each) => each.id === id)?.cpuMs ?? 0)) / 10;
    return id.startsWith(prefix)
      ? [[shortId(id), name, percent.toFixed(2), size(memoryBytes), size(diskBytes)]]
      : [];
  });
  table(host, [['CONTAINER', 'NAME', 'CPU %', 'MEM', 'DISK'], ...rows]);
  return 0;
}

function* inspectContainers(
  host: Host,
  ask: CallRuntime,
  ids: readonly string[],
  options: Options,
): Task<number> {
  const containers = ids.length === 0 ? [...(yield* selectContainers(ask, options))] : [];
  for (const id of ids) containers.push(yield* findContainer(ask, id));
  const shown = containers.map((each) => inspect(host, each));
  host.output.write(`${JSON.stringify(shown.length === 1 ? shown[0] : shown, undefined, 2)}\n`);
  return 0;
}

function inspect({ disk }: Host, container: ContainerStatus): object {
  const { id, metadata, state, exitCode, reason, message, image, imageRef, labels, logPath } =
    container;
  const isContainerd = installedRuntime(disk).name === 'containerd';
  const time = (ms: number): string => (ms === 0 ? '0001-01-01T00:00:00Z' : formatTime(ms));
  const [createdAt, startedAt, finishedAt] = [
    container.createdAtMs,
    container.startedAtMs,
    container.finishedAtMs,
  ].map(time);

  return {
    info: {
      pid: container.pid,
      ...(isContainerd ? { runtimeType: 'io.containerd.runc.v2' } : {}),
      sandboxID: container.podSandboxId,
    },
    status: {
      createdAt,
      exitCode,
      finishedAt,
      id,
      image: { image },
      imageRef,
      labels,
      logPath,
      message,
      metadata,
      reason,
      startedAt,
      state,
    },
  };
}
