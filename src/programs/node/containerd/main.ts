// containerd: a node's container runtime. Listens on the CRI socket and manages sandboxes,
// containers and images.
import { notSimulated } from '#lib/not-simulated.ts';
import { describeGaps } from '#client/settings/start.ts';
import { fakeDigest } from '#kernel/hash.ts';
import type { Host, PrivilegedHost, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { type CriMethods, type PullImageRequest } from '#wire/node/cri.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { serveHttp, type StreamReply } from '#wire/http/http-server.ts';
import { parseImageName } from '#wire/images/image-name.ts';
import { defaultConfig, parseRuntimeConfig, type RuntimeConfig } from './config.ts';
import type { ContainerdEvent, RuntimeView } from './events.ts';
import {
  findImage,
  imageFolder,
  imageRecord,
  imageReference,
  listImages,
  removeImage,
  storeImage,
} from './image-store.ts';
import { pullImage } from './pull.ts';
import { containerStatus, sandboxStatus, rootOf } from './records.ts';
import { RpcFailure } from './rpc-failure.ts';
import { Runtime } from './runtime.ts';
import { attach, containerEvents, exec, execSync, portForward } from './streaming.ts';
import { installedRuntime } from '#wire/node/runtimes.ts';
import { dockerContainers } from './docker.ts';

type Request<Method extends keyof CriMethods> = CriMethods[Method][0];

export const containerd: Program = {
  name: 'containerd',
  *main(host: Host, args) {
    const privileged = host as PrivilegedHost;
    const installed = installedRuntime(host.disk);
    const config = parseRuntimeConfig(installed, host.disk.readText(installed.configPath));
    if (args.length > 0) return runCommand(host, config, args.join(' '));
    if (config.gaps.length > 0) host.output.error(`${describeGaps(installed.unit, config.gaps)}\n`);

    const runtime = new Runtime(privileged, config);
    runtime.recover();
    host.usage.memoryBytes = 60 << 20;
    host.trace.emit<ContainerdEvent>({
      type: 'containerd.started',
      runtimeName: config.runtimeName,
      recovered: runtime.store.containers.size,
    });

    const pulls = new PullQueue(privileged, runtime);
    host.trace.expose('runtime', (): RuntimeView => ({
      sandboxes: [...runtime.store.sandboxes.values()].map(sandboxStatus),
      containers: [...runtime.store.containers.values()].map(containerStatus),
      images: listImages(host.disk).flatMap(({ repoTags, repoDigests }) =>
        repoTags.length > 0 ? repoTags : repoDigests,
      ),
      pulls: pulls.images(),
    }));

    const listener = host.network.listen(installed.socket, { family: 'runtime' });
    yield* serveHttp(host, listener, (request) => answer(runtime, pulls, request));
    return 0;
  },
};

/** Handles a user's invocation of the binary. Only its unit starts the daemon. */
function runCommand(
  { output }: Host,
  { runtimeName, runtimeVersion }: RuntimeConfig,
  line: string,
): number {
  const answers = new Map([
    ['--version', `containerd github.com/containerd/containerd/v2 ${runtimeVersion}\n`],
    ['config default', defaultConfig],
  ]);
  const text = runtimeName === 'containerd' ? answers.get(line) : undefined;
  if (text === undefined)
    output.error(
      `${notSimulated(`containerd ${line}`, 'It knows --version and config default.')}\n`,
    );
  else output.write(text);
  return text === undefined ? 1 : 0;
}

function* answer(
  runtime: Runtime,
  pulls: PullQueue,
  request: HttpRequest,
): Task<HttpResponse | StreamReply> {
  try {
    const reply = yield* dispatch(
      runtime,
      pulls,
      request.path.replace(/^\/runtime\.v1\./, ''),
      request.body,
    );

    return isStream(reply) ? reply : { status: 200, headers: {}, body: reply };
  } catch (error) {
    if (error instanceof RpcFailure)
      return { status: 500, headers: {}, body: { code: error.code, message: error.message } };
    throw error;
  }
}

function isStream(reply: object): reply is StreamReply {
  return 'run' in reply && 'response' in reply;
}

function* dispatch(
  runtime: Runtime,
  pulls: PullQueue,
  method: string,
  body: unknown,
): Task<object> {
  const { host, config } = runtime;
  if (!config.servesCri)
    throw new RpcFailure('Unimplemented', `unknown service runtime.v1.${method.split('/')[0]}`);
  switch (method as keyof CriMethods) {
    case 'RuntimeService/Version':
      return { runtimeName: config.runtimeName, runtimeVersion: config.runtimeVersion };
    case 'RuntimeService/Status': {
      const isReady = runtime.sandboxes.networkConfig.read() !== undefined;
      return {
        runtimeReady: true,
        networkReady: isReady,
        networkMessage: isReady ? '' : 'Network plugin returns error: cni plugin not initialized',
      };
    }
    case 'RuntimeService/UpdateRuntimeConfig':
      runtime.sandboxes.networkConfig.setPodCidr(
        (body as Request<'RuntimeService/UpdateRuntimeConfig'>).podCidr,
      );

      return {};
    case 'RuntimeService/RunPodSandbox':
      return {
        podSandboxId: yield* runtime.sandboxes.run(
          (body as Request<'RuntimeService/RunPodSandbox'>).config,
        ),
      };
    case 'RuntimeService/StopPodSandbox':
      yield* runtime.sandboxes.stop(
        (body as Request<'RuntimeService/StopPodSandbox'>).podSandboxId,
      );

      return {};
    case 'RuntimeService/RemovePodSandbox':
      yield* runtime.sandboxes.remove(
        (body as Request<'RuntimeService/RemovePodSandbox'>).podSandboxId,
      );

      return {};
    case 'RuntimeService/ListPodSandbox':
      return { items: [...runtime.store.sandboxes.values()].map(sandboxStatus) };
    case 'RuntimeService/CreateContainer': {
      const request = body as Request<'RuntimeService/CreateContainer'>;
      return {
        containerId: yield* runtime.containers.create(request.podSandboxId, request.config),
      };
    }
    case 'RuntimeService/StartContainer':
      yield* runtime.containers.start(
        (body as Request<'RuntimeService/StartContainer'>).containerId,
      );

      return {};
    case 'RuntimeService/UpdateContainerResources': {
      const request = body as Request<'RuntimeService/UpdateContainerResources'>;
      runtime.containers.updateResources(request.containerId, request.resources);
      return {};
    }
    case 'RuntimeService/StopContainer': {
      const request = body as Request<'RuntimeService/StopContainer'>;
      yield* runtime.containers.stop(request.containerId, request.timeoutSeconds);
      return {};
    }
    case 'RuntimeService/RemoveContainer':
      yield* runtime.containers.remove(
        (body as Request<'RuntimeService/RemoveContainer'>).containerId,
      );

      return {};
    case 'RuntimeService/ListContainers':
      return { containers: [...runtime.store.containers.values()].map(containerStatus) };
    case 'Docker/ListContainers':
      return { containers: dockerContainers(runtime) };
    case 'RuntimeService/ListContainerStats': {
      const running = [...runtime.store.containers.values()].filter(
        (record) => record.state === 'CONTAINER_RUNNING',
      );

      return {
        stats: running.map((record) => ({
          id: record.id,
          ...runtime.containers.usageOf(record.id),
          diskBytes: host.os.allocatedBytes(rootOf(record.id)),
        })),
      };
    }
    case 'RuntimeService/ExecSync': {
      const request = body as Request<'RuntimeService/ExecSync'>;
      return yield* execSync(runtime, request.containerId, request.cmd, request.timeoutSeconds);
    }
    case 'RuntimeService/Exec':
      return exec(runtime, body as Request<'RuntimeService/Exec'>);
    case 'RuntimeService/Attach':
      return attach(runtime, (body as Request<'RuntimeService/Attach'>).containerId);
    case 'RuntimeService/PortForward': {
      const request = body as Request<'RuntimeService/PortForward'>;
      return portForward(runtime, request.podSandboxId, request.port);
    }
    case 'RuntimeService/GetContainerEvents':
      return containerEvents(runtime);
    case 'ImageService/ListImages':
      return { images: listImages(host.disk) };
    case 'ImageService/ImageStatus': {
      const found = findImage(host.disk, (body as Request<'ImageService/ImageStatus'>).image);
      return found === undefined ? {} : { image: imageRecord(found) };
    }
    case 'ImageService/PullImage':
      return { imageRef: yield* pulls.pull(body as PullImageRequest) };
    case 'ImageService/RemoveImage': {
      const removed = removeImage(host.disk, (body as Request<'ImageService/RemoveImage'>).image);
      if (removed !== undefined)
        host.trace.emit<ContainerdEvent>({ type: 'containerd.image-removed', image: removed });
      return {};
    }
    default:
      throw new RpcFailure('Unknown', `unknown method ${method}`);
  }
}

/** Concurrent pulls of one image share a download. */
class PullQueue {
  readonly #host: PrivilegedHost;
  readonly #runtime: Runtime;
  readonly #running = new Map<
    string,
    { readonly done: ReturnType<PrivilegedHost['tasks']['latch']> }
  >();

  constructor(host: PrivilegedHost, runtime: Runtime) {
    this.#host = host;
    this.#runtime = runtime;
  }

  images(): readonly string[] {
    return [...this.#running.keys()];
  }

  *pull(request: PullImageRequest): Task<string> {
    if (this.#runtime.config.instant) return this.#createImageOnDemand(request.image);

    const key = request.image;
    const running = this.#running.get(key);
    if (running !== undefined) {
      yield* running.done.wait();

      const found = findImage(this.#host.disk, request.image);
      if (found !== undefined) return imageReference(found.name, found.image);
    }

    const entry = { done: this.#host.tasks.latch() };
    this.#running.set(key, entry);
    try {
      return yield* pullImage(this.#host, this.#runtime.config, request);
    } finally {
      this.#running.delete(key);
      entry.done.set();
    }
  }

  /** With `instant`, creates any requested image on demand. */
  #createImageOnDemand(text: string): string {
    const name = parseImageName(text);
    if ('problem' in name)
      throw new RpcFailure(
        'InvalidArgument',
        `failed to parse image reference "${text}": ${name.problem}`,
      );

    // If another tag of this image is present, use its program.
    const repository = name.canonical.replace(/[:@][^/]*$/, '');
    const sibling = this.#host.disk
      .list(imageFolder)
      .find((path) => path.startsWith(`${imageFolder}/${repository}:`));
    const known =
      sibling === undefined
        ? undefined
        : findImage(this.#host.disk, sibling.slice(imageFolder.length + 1));
    const image =
      known !== undefined && known.image.program !== this.#runtime.config.instantProgram
        ? { ...known.image, digest: `sha256:${fakeDigest(name.canonical)}` }
        : {
            program: this.#runtime.config.instantProgram,
            args: [],
            sizeBytes: 0,
            digest: name.digest ?? `sha256:${fakeDigest(name.canonical)}`,
          };
    storeImage(this.#host.disk, name.canonical, image);
    return imageReference(name.canonical, image);
  }
}
