// docker's image commands on the laptop: build, tag, push, pull, save, remove, login. Images are
// stored under /var/lib/docker/images.
import { notSimulated } from '#lib/not-simulated.ts';
import { encodeBase64 } from '#lib/base64.ts';
import { sha256Hex } from '#lib/sha256.ts';
import { shellWord } from '#lib/shell-word.ts';
import { ignoring } from '#client/api-error.ts';
import { runAttached } from '#client/attached.ts';
import { readOptions } from '#client/options.ts';
import type { Host, PrivilegedHost, Program } from '#kernel/host.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import type { Task } from '#kernel/task.ts';
import { DnsError, findInHosts, resolve } from '#wire/dns/dns-resolver.ts';
import type { HttpResponse } from '#wire/http/http.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import {
  familiarName,
  type ImageName,
  parseImageName,
  registryMachineOf,
} from '#wire/images/image-name.ts';
import { builtImagesPath } from '#wire/images/missing-images.ts';
import type { ImageContent } from '#images/image-content.ts';
import { finishBuild, parseDockerfile } from './dockerfile.ts';
import { buildStages } from './stages.ts';
import { installedRuntime } from '#wire/node/runtimes.ts';
import { writeArchive } from '#wire/files/tar.ts';
import { dockerOnNode } from './on-node.ts';

const imageFolder = '/var/lib/docker/images';
const configPath = '/root/.docker/config.json';

class DockerError extends Error {}

type Config = { readonly auths?: Readonly<Record<string, { readonly auth: string }>> };
const readConfig = ({ disk }: Host): Config =>
  JSON.parse(disk.readText(configPath) ?? '{}') as Config;
const keyOf = (registry: string): string =>
  registry === 'docker.io' ? 'https://index.docker.io/v1/' : registry;

function parseName(text: string): ImageName {
  const name = parseImageName(text);
  if ('problem' in name)
    throw new DockerError(`invalid argument "${text}" for "-t, --tag" flag: ${name.problem}`);
  return name;
}

function* call(
  host: Host,
  registry: string,
  method: 'GET' | 'PUT',
  path: string,
  body?: unknown,
  auth?: string,
): Task<HttpResponse> {
  const known = auth ?? readConfig(host).auths?.[keyOf(registry)]?.auth;
  try {
    const [address = ''] = yield* resolve(host, registryMachineOf(registry));
    const client = new HttpClient(host, `${address}:443`, { family: 'image', timeoutMs: 30_000 });
    const headers = {
      host: registry,
      ...(known === undefined ? {} : { authorization: `Basic ${known}` }),
    };
    const response = yield* client.call({
      method,
      path,
      headers,
      ...(body === undefined ? {} : { body }),
    });
    client.close();
    return response;
  } catch (error) {
    if (!(error instanceof NetworkError) && !(error instanceof DnsError)) throw error;
    throw new DockerError(
      `Error response from daemon: Get "https://${registry}/v2/": ${error.message}`,
    );
  }
}

function* fetchImage(host: Host, name: ImageName): Task<ImageContent> {
  const response = yield* call(
    host,
    name.registry,
    'GET',
    `/v2/${name.repository}/manifests/${name.digest ?? name.tag ?? 'latest'}`,
  );
  if (response.status < 400) return response.body as ImageContent;

  const short = familiarName(name.canonical);
  throw new DockerError(
    response.status === 404
      ? `Error response from daemon: manifest for ${short} not found: manifest unknown: manifest unknown`
      : `Error response from daemon: pull access denied for ${short.replace(/:[^:]*$/, '')}, repository does not exist or may require 'docker login'`,
  );
}

const localImage = ({ disk }: Host, name: ImageName): ImageContent | undefined =>
  disk.read(`${imageFolder}/${name.canonical}`) as ImageContent | undefined;

function* nameImage(host: Host, name: ImageName, image: ImageContent): Task<void> {
  host.disk.write(`${imageFolder}/${name.canonical}`, image);

  const path = `${builtImagesPath}${name.repository}/${name.tag ?? 'latest'}`;
  // Ignore errors: the real docker needs no registry for this, so an unreachable one must not cause
  // a failure.
  const tell = ignoring(
    (error) => error instanceof DockerError,
    call(host, name.registry, 'PUT', path),
  );
  yield* host.tasks.timeout(1000, tell);
}

function* build(host: Host, args: readonly string[]): Task<void> {
  const known =
    't|tag= f|file= build-arg= target= q|quiet push platform= label= progress= network= no-cache pull load rm';
  const { flags, values, lists, operands } = readOptions(args, known);
  const [tags, buildArgs] = [lists.get('t') ?? [], lists.get('build-arg') ?? []];
  const [file, target, isQuiet] = [values.get('f'), values.get('target'), flags.has('q')];
  const [folder = ''] = operands;
  if (folder === '')
    throw new DockerError("ERROR: docker: 'docker buildx build' requires 1 argument");

  const cwd = host.env['PWD'] ?? '/';
  const absolute = (path: string): string =>
    (path.startsWith('/') ? path : `${cwd}/${path}`)
      .replace(/\/\.(?=\/|$)|\/(?=\/)/g, '')
      .replace(/(.)\/$/, '$1');
  const root = absolute(folder);
  const text = host.disk.readText(file === undefined ? `${root}/Dockerfile` : absolute(file));
  if (text === undefined)
    throw new DockerError(
      `ERROR: failed to build: failed to solve: failed to read dockerfile: open ${file ?? 'Dockerfile'}: no such file or directory`,
    );

  const copy = (source: string): ReadonlyMap<string, string> => {
    const path = absolute(`${root}/${source}`);
    const single = host.disk.readText(path);
    if (single !== undefined) return new Map([['', single]]);
    if (source.includes('*')) {
      const parent = path.slice(0, path.lastIndexOf('/') + 1);
      const [start = '', end = ''] = path.split('*');
      const matches = host.disk
        .list(parent.slice(0, -1) || '/')
        .filter(
          (each) =>
            each.startsWith(start) && each.endsWith(end) && !each.includes('/', parent.length),
        );

      return new Map(
        matches.map((each) => [each.slice(parent.length), host.disk.readText(each) ?? '']),
      );
    }

    const below = host.disk
      .list(path)
      .map((each) => [each.slice(path.length + 1), host.disk.readText(each) ?? ''] as const);
    if (below.length === 0)
      throw new DockerError(
        `ERROR: failed to build: failed to solve: failed to compute cache key: "/${source}": not found`,
      );
    return new Map(below);
  };

  const made = yield* buildStages(host as PrivilegedHost, parseDockerfile(text), {
    copy,
    pull: function* (from) {
      return localImage(host, parseName(from)) ?? (yield* fetchImage(host, parseName(from)));
    },
    buildArgs,
    target,
    log: (line) => (isQuiet ? undefined : host.output.error(line)),
  });
  const { files } = made.content;
  const image = finishBuild(
    made,
    `sha256:${sha256Hex(`${text}${buildArgs.join('')}${target ?? ''}${JSON.stringify(files ?? {})}${made.content.digest}`)}`,
  );

  for (const tag of tags) {
    yield* nameImage(host, parseName(tag), image);
    if (!isQuiet) host.output.error(` => naming to ${parseName(tag).canonical}\n`);
  }

  if (isQuiet) host.output.write(`${image.digest}\n`);
  if (flags.has('push')) for (const tag of tags) yield* push(host, tag);
}

function* push(host: Host, text = ''): Task<void> {
  const name = parseName(text);
  const image = localImage(host, name);
  const repository = `${name.registry}/${name.repository}`;
  if (name.tag === 'latest' && !text.endsWith(':latest'))
    host.output.write('Using default tag: latest\n');
  host.output.write(`The push refers to repository [${repository}]\n`);
  if (image === undefined)
    throw new DockerError(
      `An image does not exist locally with the tag: ${familiarName(repository)}`,
    );
  yield* host.clock.sleep(image.sizeBytes / 60_000);

  const { status } = yield* call(
    host,
    name.registry,
    'PUT',
    `/v2/${name.repository}/manifests/${name.tag ?? 'latest'}`,
    image,
  );
  if (status >= 400)
    throw new DockerError(
      status === 401
        ? 'denied: requested access to the resource is denied'
        : `received unexpected HTTP status: ${status}`,
    );
  host.output.write(`${name.tag ?? 'latest'}: digest: ${image.digest} size: 1573\n`);
}

function* login(host: Host, args: readonly string[]): Task<void> {
  const { flags, values, operands } = readOptions(args, 'u|username= p|password= password-stdin');
  const [registry = 'docker.io'] = operands;
  const password = flags.has('password-stdin')
    ? (yield* host.input.read())?.trim()
    : values.get('p');
  const user = values.get('u');
  if (user === undefined || password === undefined)
    throw new DockerError('Error: Cannot perform an interactive login from a non TTY device');

  const auth = encodeBase64(`${user}:${password}`);
  const { status } = yield* call(host, registry, 'GET', '/v2/', undefined, auth);
  if (status === 401)
    throw new DockerError(
      `Error response from daemon: Get "https://${registry}/v2/": unauthorized: incorrect username or password`,
    );

  const config = readConfig(host);
  host.disk.write(
    configPath,
    `${JSON.stringify({ ...config, auths: { ...config.auths, [keyOf(registry)]: { auth } } }, undefined, '\t')}\n`,
  );
  host.output.write('Login Succeeded\n');
}

function requireImage(host: Host, text = ''): ImageContent {
  const image = localImage(host, parseName(text));
  if (image === undefined)
    throw new DockerError(`Error response from daemon: No such image: ${text}`);
  return image;
}

/** Writes an archive that lists the images. It has no layers, because the images have none. */
function save(host: Host, args: readonly string[]): void {
  const { values, operands } = readOptions(args, 'o|output=');
  if (operands.length === 0)
    throw new DockerError(`${host.argv0}: '${host.argv0} save' requires at least 1 argument`);

  const manifest = operands.map((name) => ({
    Config: requireImage(host, name).digest,
    RepoTags: [name],
    Layers: [],
  }));
  const archive = writeArchive([
    { name: 'manifest.json', folder: false, content: `${JSON.stringify(manifest)}\n` },
  ]);
  const file = values.get('o');
  if (file === undefined) host.output.write(archive);
  else host.disk.write(file.startsWith('/') ? file : `${host.env['PWD'] ?? ''}/${file}`, archive);
}

function listImages({ disk, output }: Host): void {
  output.write('REPOSITORY                    TAG       IMAGE ID       SIZE\n');
  for (const path of disk.list(imageFolder)) {
    const { digest, sizeBytes } = disk.read(path) as ImageContent;
    const [, name = '', tag = ''] = /^(.*):([^:]*)$/.exec(path.slice(imageFolder.length + 1)) ?? [];
    const shown = familiarName(name);
    output.write(
      `${shown.padEnd(29)} ${tag.padEnd(9)} ${digest.slice(7, 19)}   ${(sizeBytes / 1e6).toFixed(1)}MB\n`,
    );
  }
}

function remove(host: Host, args: readonly string[]): void {
  for (const name of readOptions(args, 'f|force').operands) {
    requireImage(host, name);
    host.disk.remove(`${imageFolder}/${parseName(name).canonical}`);
    host.output.write(`Untagged: ${name}\n`);
  }
}

/** The nodes of kind and minikube are containers, so courses use this to enter a node. */
function enterNode(host: Host, args: readonly string[]): Task<number> {
  const [node = '', ...words] = readOptions(args, 'i|interactive t|tty', {
    stopsAtOperand: true,
  }).operands;
  if (findInHosts(host.disk.readText('/etc/hosts') ?? '', node).length === 0)
    throw new DockerError(
      notSimulated(
        `the container "${node}"`,
        `${host.argv0} exec enters a node by its name: see kubectl get nodes.`,
      ),
    );

  const isShell = /^(\S*\/)?(ba)?sh$/.test(words.join(' '));
  return runAttached(host, {
    program: 'ssh',
    args: [node, ...(isShell ? [] : words.map(shellWord))],
  });
}

const refuse = ({ argv0 }: Host, command: string): DockerError =>
  new DockerError(
    notSimulated(
      `${argv0} ${command}`,
      'Containers run only in the cluster: push the image, and use kubectl run.',
    ),
  );

export const docker: Program = {
  name: 'docker',
  *main(host, words) {
    const [command = '', ...args] =
      words[0] === 'buildx' || words[0] === 'image' ? words.slice(1) : words;
    const runtime = installedRuntime(host.disk);
    if (runtime.name === 'docker') return yield* dockerOnNode(host, command, args);
    // Nodes with a different runtime don't have docker.
    if (host.disk.exists(runtime.configPath)) {
      host.output.error(`${host.argv0}: command not found\n`);
      return 127;
    }

    try {
      const { operands } = readOptions(
        ['tag', 'push', 'pull', 'logout', 'ls', 'images'].includes(command) ? args : [],
        '',
      );

      switch (command) {
        case 'build':
          yield* build(host, args);
          return 0;
        case 'tag':
          yield* nameImage(host, parseName(operands[1] ?? ''), requireImage(host, operands[0]));
          return 0;
        case 'save':
          save(host, args);
          return 0;
        case 'push':
          yield* push(host, operands[0]);
          return 0;
        case 'pull': {
          const name = parseName(operands[0] ?? '');
          const image = yield* fetchImage(host, name);
          host.disk.write(`${imageFolder}/${name.canonical}`, image);
          host.output.write(
            `Digest: ${image.digest}\nStatus: Downloaded newer image for ${operands[0] ?? ''}\n${name.canonical}\n`,
          );

          return 0;
        }
        case 'rm':
        case 'rmi':
          if (words[0] === 'rm') throw refuse(host, 'rm');
          remove(host, args);
          return 0;
        case 'exec':
          return yield* enterNode(host, args);
        case 'login':
          yield* login(host, args);
          return 0;
        case 'logout':
          host.disk.remove(configPath);
          host.output.write('Removing login credentials for https://index.docker.io/v1/\n');
          return 0;
        case 'ls':
        case 'images':
          if (operands.length > 0)
            throw new DockerError(notSimulated('a filter of images', 'Use grep.'));
          listImages(host);
          return 0;
        default:
          if (command !== '' && command !== '--help')
            throw refuse(host, words.slice(0, words.length - args.length).join(' '));
          host.output.write(
            `Usage:  ${host.argv0} build|tag|push|pull|save|rmi|login|logout|images|exec\n`,
          );

          return 0;
      }
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      host.output.error(`${error.message}\n`);
      return 1;
    }
  },
};

/** For these commands, podman is the same program as docker. It even shares docker's images. */
export const podman: Program = { ...docker, name: 'podman' };
