// An image registry that serves manifests and layers through the distribution API. It has every
// image except those marked as missing (decision 15). A push writes a record to
// /var/lib/registry/<host>/<repository>/<tag>.
import { decodeBase64 } from '#lib/base64.ts';
import type { Host, Program } from '#kernel/host.ts';
import { jsonResponse } from '#wire/http/http-responses.ts';
import type { HttpRequest, HttpResponse } from '#wire/http/http.ts';
import { serveHttp } from '#wire/http/http-server.ts';
import {
  builtImagesPath,
  findMissingImage,
  isWholeRepository,
  type MissingImage,
  missingImages,
} from '#wire/images/missing-images.ts';
import { packageFolder, packageHost } from '#images/package-repository.ts';
import { isImplausibleVersion } from '#images/known/known-images.ts';
import type { ImageContent } from '#images/image-content.ts';
import { findOwner, isWrongPassword, rememberLogin, userOf } from './accounts.ts';
import type { RegistryEvent } from './events.ts';
import { inventDigest, publicImage } from './public-images.ts';

/** Optional file with the number of anonymous manifest pulls allowed per address in six hours. */
const pullLimitPath = '/etc/registry/pull-limit';
/** Holds a file for each repository that a push has made private. */
const privateFolder = '/var/lib/registry-private';
/** Optional file of additional missing images, one per line. */
const missingPath = '/etc/registry/missing';
/** Holds a file for each name that was given to an image on the laptop. */
const builtFolder = '/var/lib/registry-built';
const registryFolder = '/var/lib/registry';

export const registry: Program = {
  name: 'registry',
  *main(host) {
    const listener = host.network.listen(':443', { family: 'image' });
    host.trace.expose('missing', () => ({
      text: readMissing(host)
        .map(({ name }) => `${name}\n`)
        .join(''),
    }));

    const pulls = new PullCounter(host);
    yield* serveHttp(host, listener, function* (request, peer) {
      return answer(host, request, pulls, peer.remote);
    });

    return 0;
  },
};

function answer(
  host: Host,
  request: HttpRequest,
  pulls: PullCounter,
  remote: string,
): HttpResponse {
  // The old name of Kubernetes' registry redirects to the new one.
  const site = (request.headers['host'] ?? '')
    .replace(/^registry-1\./, '')
    .replace(/^k8s\.gcr\.io$/, 'registry.k8s.io');

  if (site === packageHost) {
    const text = host.disk.readText(`${packageFolder}${request.path}`);
    return text === undefined
      ? { status: 404, headers: {} }
      : { status: 200, headers: { 'content-type': 'text/plain' }, body: text };
  }

  if (request.method === 'PUT' && request.path.startsWith(builtImagesPath)) {
    host.disk.write(`${builtFolder}/${site}/${request.path.slice(builtImagesPath.length)}`, true);
    return { status: 204, headers: {} };
  }

  const account = credentials(request);
  if (account !== '' && isWrongPassword(host.disk, site, account))
    return failure(401, 'UNAUTHORIZED', 'incorrect username or password');
  if (request.path === '/v2/' || request.path === '/v2') {
    if (account !== '') rememberLogin(host.disk, site, account);
    return jsonResponse(200, {});
  }

  const match = /^\/v2\/(.+)\/(manifests|blobs)\/([^/]+)$/.exec(request.path);
  if (match === null) return failure(404, 'NOT_FOUND', 'page not found');

  const [, repository = '', what = '', reference = ''] = match;
  const full = `${site}/${repository}`;
  const owner = findOwner(host.disk, full);
  // A name with a port is a self-hosted registry, which has no accounts.
  const needsAccount =
    !site.includes(':') &&
    (request.method === 'PUT' || host.disk.read(`${privateFolder}/${full}`) === true);
  if (owner === undefined ? needsAccount && account === '' : account !== owner)
    return failure(401, 'UNAUTHORIZED', 'authentication required');
  if (request.method === 'PUT' && what === 'manifests')
    return push(host, request, site, repository, reference);
  if (what === 'blobs') {
    host.trace.emit<RegistryEvent>({ type: 'registry.blob', repository, digest: reference });
    return { status: 200, headers: { 'content-type': 'application/octet-stream' } };
  }

  const found = find(host, full, reference);
  const image = typeof found === 'string' ? undefined : found;
  const limit = host.disk.readText(pullLimitPath);
  if (
    image !== undefined &&
    limit !== undefined &&
    account === '' &&
    !pulls.allow(remote, Number(limit))
  ) {
    host.trace.emit<RegistryEvent>({
      type: 'registry.manifest',
      repository: full,
      reference,
      status: 429,
    });

    const refusal = failure(
      429,
      'TOOMANYREQUESTS',
      'You have reached your unauthenticated pull rate limit. https://www.docker.com/increase-rate-limit',
    );

    return { ...refusal, headers: { ...refusal.headers, 'docker-content-digest': image.digest } };
  }

  // Docker Hub doesn't distinguish a missing repository from a private one.
  const statusIfMissing = found === 'no such repository' && site === 'docker.io' ? 401 : 404;
  const status = image === undefined ? statusIfMissing : 200;
  host.trace.emit<RegistryEvent>({
    type: 'registry.manifest',
    repository: full,
    reference,
    status,
  });
  if (image === undefined)
    return status === 401
      ? failure(401, 'UNAUTHORIZED', 'authentication required')
      : failure(404, 'MANIFEST_UNKNOWN', `manifest unknown: ${reference}`);
  return {
    status: 200,
    headers: {
      'content-type': 'application/vnd.oci.image.manifest.v1+json',
      'docker-content-digest': image.digest,
    },
    body: image,
  };
}

function readMissing({ disk }: Host): readonly MissingImage[] {
  return [
    ...(disk.readText(missingPath)?.match(/\S+/g) ?? []).map((name) => ({ name })),
    ...missingImages,
  ];
}

/** A repository that has been pushed to contains only what was pushed. */
function find(
  host: Host,
  full: string,
  reference: string,
): ImageContent | 'no such repository' | 'no such tag' {
  const isDigest = reference.startsWith('sha256:');
  const folder = `${registryFolder}/${full}`;
  const pushed = host.disk.list(folder).filter((path) => !path.includes('/', folder.length + 1));
  for (const path of pushed) {
    const image = host.disk.read(path) as ImageContent;
    if (isDigest ? image.digest === reference : path === `${folder}/${reference}`) return image;
  }

  if (pushed.length > 0) return 'no such tag';

  const missing = findMissingImage(`${full}${isDigest ? '@' : ':'}${reference}`, readMissing(host));
  if (missing === undefined) {
    if (isImplausibleVersion(full, reference)) return 'no such tag';

    const image = publicImage(full, reference);
    const isUnpushed =
      image.isStandIn === true && host.disk.read(`${builtFolder}/${full}/${reference}`) === true;

    return isUnpushed ? 'no such repository' : image;
  }

  return isWholeRepository(missing) ? 'no such repository' : 'no such tag';
}

const sixHoursMs = 6 * 3_600_000;

/** Counts each machine's recent pulls. */
class PullCounter {
  readonly #host: Host;
  readonly #pulls = new Map<string, number[]>();

  constructor(host: Host) {
    this.#host = host;
  }

  allow(remote: string, limit: number): boolean {
    const machine = remote.slice(0, remote.lastIndexOf(':'));
    const nowMs = this.#host.clock.nowMs();
    const recent = (this.#pulls.get(machine) ?? []).filter((atMs) => atMs > nowMs - sixHoursMs);
    const isAllowed = recent.length < limit;
    if (isAllowed) recent.push(nowMs);
    this.#pulls.set(machine, recent);
    return isAllowed;
  }
}

function push(
  host: Host,
  request: HttpRequest,
  site: string,
  repository: string,
  tag: string,
): HttpResponse {
  const body = request.body as Partial<ImageContent> | undefined;
  if (typeof body !== 'object' || typeof body.program !== 'string')
    return failure(400, 'MANIFEST_INVALID', 'manifest invalid');

  const image: ImageContent = {
    ...body,
    program: body.program,
    args: body.args ?? [],
    sizeBytes: body.sizeBytes ?? 40_000_000,
    digest: body.digest ?? inventDigest(`${site}/${repository}:${tag}@${host.clock.nowMs()}`),
  };
  host.disk.write(`${registryFolder}/${site}/${repository}/${tag}`, image);
  // Only Docker Hub makes a new repository public.
  if (site !== 'docker.io') host.disk.write(`${privateFolder}/${site}/${repository}`, true);
  host.trace.emit<RegistryEvent>({
    type: 'registry.pushed',
    repository: `${site}/${repository}`,
    tag,
    user: userOf(credentials(request)),
  });

  return { status: 201, headers: { 'docker-content-digest': image.digest } };
}

function credentials(request: HttpRequest): string {
  const header = request.headers['authorization'] ?? '';
  return header.startsWith('Basic ') ? (decodeBase64(header.slice(6)) ?? '') : '';
}

function failure(status: number, code: string, message: string): HttpResponse {
  return jsonResponse(status, { errors: [{ code, message }] });
}
