// docker on a node whose runtime is Docker: the containers of pods as the daemon sees them.
import { readOptions } from '#client/options.ts';
import { FlagError } from '#client/scan-flags.ts';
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
import type { ExitCode, Host } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import type { DockerContainer } from '#wire/node/cri.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import { familiarName } from '#wire/images/image-name.ts';
import { runtimes } from '#wire/node/runtimes.ts';

export function* dockerOnNode(
  host: Host,
  command: string,
  args: readonly string[],
): Task<ExitCode> {
  const http = new HttpClient(host, runtimes.docker.socket, { family: 'runtime' });
  try {
    return yield* run(host, runtimeCaller(http), command, args);
  } catch (error) {
    if (error instanceof RuntimeError)
      host.output.error(`Error response from daemon: ${error.message}\n`);
    else if (error instanceof NetworkError)
      host.output.error(
        'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?\n',
      );
    else if (error instanceof FlagError) host.output.error(`docker: ${error.message}\n`);
    else throw error;
    return 1;
  } finally {
    http.close();
  }
}

function* run(
  host: Host,
  ask: CallRuntime,
  command: string,
  args: readonly string[],
): Task<ExitCode> {
  const { flags, values, operands } = readOptions(
    args,
    command === 'logs' ? 'follow|f tail|n=' : 'all|a quiet|q filter|f=',
  );
  const { containers } = yield* ask('Docker/ListContainers', {});
  const named = operands
    .map((word) => {
      const found = containers.find(
        ({ id, name }) => name === word || (word !== '' && id.startsWith(word)),
      );
      if (found === undefined && ['logs', 'stop', 'kill'].includes(command))
        throw new RuntimeError(`No such container: ${word}`);
      return found;
    })
    .filter((each) => each !== undefined);
  const filter = /^name=(.*)/.exec(values.get('filter') ?? 'name=')?.[1];
  if (command === 'ps' && filter !== undefined) {
    const shown = containers
      .filter(({ name, isRunning }) => (isRunning || flags.has('all')) && name.includes(filter))
      .sort(newestFirst);
    const rows = shown.map((each) => rowOf(host, each));
    const head = ['CONTAINER ID', 'IMAGE', 'COMMAND', 'CREATED', 'STATUS', 'PORTS', 'NAMES'];
    table(host, flags.has('quiet') ? rows.map((row) => row.slice(0, 1)) : [head, ...rows], 10);
  } else if (command === 'images') yield* listImages(host, ask);
  else if (command === 'logs' && named[0] !== undefined)
    yield* printLog(
      host,
      named[0].logPath,
      Number(values.get('tail') ?? Infinity),
      flags.has('follow'),
    );
  else if ((command === 'stop' || command === 'kill') && named.length > 0) {
    for (const { id, isSandbox } of named) {
      if (isSandbox) yield* ask('RuntimeService/StopPodSandbox', { podSandboxId: id });
      else
        yield* ask('RuntimeService/StopContainer', {
          containerId: id,
          timeoutSeconds: command === 'stop' ? 10 : 0,
        });
    }

    host.output.write(`${operands.join('\n')}\n`);
  } else {
    host.output.error(
      'Usage on a node: docker ps [-a] [-q] [-f name=NAME] | images | logs [-f] [--tail N] ID | stop ID | kill ID\n',
    );

    return 1;
  }

  return 0;
}

function rowOf(
  host: Host,
  { id, image, command, createdAtMs, finishedAtMs, exitCode, isRunning, name }: DockerContainer,
): string[] {
  const created = age(host, createdAtMs);
  const exited = `Exited (${exitCode}) ${finishedAtMs === 0 ? '' : age(host, finishedAtMs)}`;
  const quoted = JSON.stringify(command.length > 20 ? `${command.slice(0, 19)}…` : command);
  return [
    id.slice(0, 12),
    image,
    quoted,
    created,
    isRunning ? `Up ${created.replace(' ago', '')}` : exited,
    '',
    name,
  ];
}

function* listImages(host: Host, ask: CallRuntime): Task<void> {
  const { images } = yield* ask('ImageService/ListImages', {});
  const rows = images.flatMap(({ id, repoTags, sizeBytes }) =>
    repoTags.map((tag) => [
      ...familiarName(tag).split(/:(?=[^:]*$)/),
      id.slice(7, 19),
      size(sizeBytes),
    ]),
  );
  table(host, [['REPOSITORY', 'TAG', 'IMAGE ID', 'SIZE'], ...rows], 10);
}
