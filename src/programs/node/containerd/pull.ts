// Pulls an image from its registry: the manifest, then every layer. Error messages match
// containerd's.
import type { PrivilegedHost } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { encodeBase64 } from '#lib/base64.ts';
import type { PullImageRequest } from '#wire/node/cri.ts';
import { DnsError, resolve } from '#wire/dns/dns-resolver.ts';
import type { HttpResponse } from '#wire/http/http.ts';
import { HttpClient } from '#wire/http/http-client.ts';
import { type ImageName, parseImageName, registryMachineOf } from '#wire/images/image-name.ts';
import type { RuntimeConfig } from './config.ts';
import type { ContainerdEvent } from './events.ts';
import {
  findImage,
  imageFolder,
  imageReference,
  type StoredImage,
  storeImage,
} from './image-store.ts';
import { RpcFailure } from './rpc-failure.ts';

/**
 * A manifest as our registries serve it: the image's record, with its layers when it has several.
 */
interface Manifest extends Omit<StoredImage, 'digest'> {
  readonly digest?: string;
  readonly layers?: readonly {
    readonly digest: string;
    readonly sizeBytes?: number;
    readonly size?: number;
  }[];
  readonly config?: Partial<StoredImage>;
}

/** Returns the reference by digest. Throws RpcFailure. */
export function* pullImage(
  host: PrivilegedHost,
  config: RuntimeConfig,
  request: PullImageRequest,
): Task<string> {
  const name = parseImageName(request.image);
  if ('problem' in name)
    throw new RpcFailure(
      'InvalidArgument',
      `failed to parse image reference "${request.image}": ${name.problem}`,
    );

  const startedMs = host.clock.nowMs();
  host.trace.emit<ContainerdEvent>({
    type: 'containerd.pull-started',
    image: name.canonical,
    registry: name.registry,
  });

  try {
    const image = yield* fetchImage(host, config, name, request);
    const isCached = findImage(host.disk, name.canonical)?.image.digest === image.digest;
    if (!isCached) {
      storeImage(host.disk, name.canonical, image);
      yield* host.disk.sync(`${imageFolder}/${name.canonical}`);
    }

    const tookMs = host.clock.nowMs() - startedMs;
    host.trace.emit<ContainerdEvent>({
      type: 'containerd.pulled',
      image: name.canonical,
      registry: name.registry,
      sizeBytes: image.sizeBytes,
      tookMs,
      isCached,
    });

    return imageReference(name.canonical, image);
  } catch (error) {
    if (!(error instanceof RpcFailure)) throw error;
    host.trace.emit<ContainerdEvent>({
      type: 'containerd.pull-failed',
      image: name.canonical,
      registry: name.registry,
      message: error.message,
    });
    throw error;
  }
}

function* fetchImage(
  host: PrivilegedHost,
  config: RuntimeConfig,
  name: ImageName,
  request: PullImageRequest,
): Task<StoredImage> {
  const prefix = `failed to pull and unpack image "${name.canonical}"`;
  const reference = name.digest ?? name.tag ?? 'latest';
  const site = name.registry === 'docker.io' ? 'registry-1.docker.io' : name.registry;
  const path = `/v2/${name.repository}/manifests/${reference}`;
  const asked = `${prefix}: failed to resolve reference "${name.canonical}": failed to do request: Head "https://${site}${path}"`;
  const address = yield* findRegistry(host, name.registry, asked);
  const client = new HttpClient(host, `${address}:443`, { family: 'image', timeoutMs: 30_000 });
  const headers: Record<string, string> = {
    host: name.registry,
    accept: 'application/vnd.oci.image.manifest.v1+json',
  };
  if (request.auth !== undefined)
    headers['authorization'] =
      `Basic ${encodeBase64(`${request.auth.username}:${request.auth.password}`)}`;
  try {
    const response = yield* get(
      client,
      path,
      headers,
      `pull ${name.repository}:${reference}`,
      asked,
    );
    if (response.status === 401 || response.status === 403)
      throw new RpcFailure(
        'Unknown',
        `${prefix}: failed to resolve reference "${name.canonical}": ${refusedText(name, request, path)}`,
      );
    if (response.status === 429) {
      const message =
        (response.body as { readonly errors?: readonly { readonly message: string }[] } | undefined)
          ?.errors?.[0]?.message ?? '';
      const manifest = `https://${site}/v2/${name.repository}/manifests/${response.headers['docker-content-digest'] ?? reference}`;
      throw new RpcFailure(
        'Unknown',
        `${prefix}: failed to copy: httpReadSeeker: failed open: unexpected status code ${manifest}: 429 Too Many Requests - Server message: toomanyrequests: ${message}`,
      );
    }

    if (response.status === 404)
      throw new RpcFailure(
        'NotFound',
        `${prefix}: failed to resolve reference "${name.canonical}": ${name.canonical}: not found`,
      );
    if (response.status >= 400)
      throw new RpcFailure(
        'Unknown',
        `${prefix}: failed to resolve reference "${name.canonical}": unexpected status from HEAD request to https://${site}${path}: ${response.status} ${statusText(response.status)}`,
      );

    const manifest = response.body as Manifest;
    const image = readManifest(manifest, response);
    // Content that is already present isn't fetched again.
    if (findImage(host.disk, name.canonical)?.image.digest === image.digest) return image;

    const layers = manifest.layers ?? [{ digest: image.digest, sizeBytes: image.sizeBytes }];
    for (const layer of layers) {
      const blob = `/v2/${name.repository}/blobs/${layer.digest}`;
      const copying = `${prefix}: failed to copy: httpReadSeeker: failed open: failed to do request: Get "https://${site}${blob}"`;
      const answer = yield* get(
        client,
        blob,
        headers,
        `layer ${layer.digest.slice(0, 19)}`,
        copying,
      );
      if (answer.status >= 400)
        throw new RpcFailure(
          'Unknown',
          `${prefix}: failed to copy: httpReadSeeker: failed open: unexpected status code https://${site}${blob}: ${answer.status} ${statusText(answer.status)}`,
        );

      const size = layer.sizeBytes ?? layer.size ?? 0;
      // Time to download and unpack. A registry outage is noticed at the next layer.
      yield* host.clock.sleep(
        (size / config.bandwidth) * 1000 +
          40 +
          host.randomFor(`pull ${layer.digest} on ${host.machine}`).below(40),
      );
    }

    return image;
  } finally {
    client.close();
  }
}

function* findRegistry(host: PrivilegedHost, registry: string, asked: string): Task<string> {
  try {
    return (yield* resolve(host, registryMachineOf(registry)))[0] ?? '';
  } catch (error) {
    if (error instanceof DnsError)
      throw new RpcFailure('Unknown', `${asked}: dial tcp: ${error.message}`);
    throw error;
  }
}

function* get(
  client: HttpClient,
  path: string,
  headers: Readonly<Record<string, string>>,
  note: string,
  asked: string,
): Task<HttpResponse> {
  try {
    return yield* client.call({ method: 'GET', path, headers }, { note });
  } catch (error) {
    const { code } = error as { code?: string };
    if (code === undefined) throw error;
    throw new RpcFailure(
      code === 'ETIMEDOUT' ? 'DeadlineExceeded' : 'Unknown',
      `${asked}: ${(error as Error).message}`,
    );
  }
}

function readManifest(manifest: Manifest, response: HttpResponse): StoredImage {
  const { layers = [], config, ...own } = manifest;
  const source = { ...own, ...config };
  return {
    ...source,
    args: source.args ?? [],
    sizeBytes:
      source.sizeBytes ??
      layers.reduce((sum, layer) => sum + (layer.sizeBytes ?? layer.size ?? 0), 0),
    digest: manifest.digest ?? response.headers['docker-content-digest'] ?? 'sha256:unknown',
  };
}

function refusedText(
  { registry, repository }: ImageName,
  request: PullImageRequest,
  path: string,
): string {
  const denied = 'pull access denied, repository does not exist or may require authorization';
  if (registry === 'docker.io')
    return `${denied}: server message: insufficient_scope: authorization failed`;
  if (registry === 'quay.io')
    return `unexpected status from HEAD request to https://quay.io${path}: 401 UNAUTHORIZED`;
  if (registry === 'ghcr.io') {
    const scope = `repository%3A${repository.replaceAll('/', '%2F')}%3Apull`;
    const [token, status] =
      request.auth === undefined ? ['anonymous', '401 Unauthorized'] : ['oauth', '403 Forbidden'];

    return `failed to authorize: failed to fetch ${token} token: unexpected status from GET request to https://ghcr.io/token?scope=${scope}&service=ghcr.io: ${status}`;
  }

  return request.auth === undefined
    ? `${denied}: authorization failed: no basic auth credentials`
    : `${denied}: authorization failed: unauthorized: authentication required`;
}

function statusText(status: number): string {
  return (
    {
      400: 'Bad Request',
      429: 'Too Many Requests',
      500: 'Internal Server Error',
      502: 'Bad Gateway',
      503: 'Service Unavailable',
      504: 'Gateway Timeout',
    }[status] ?? ''
  );
}
