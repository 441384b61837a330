// Container image names, normalized the way docker and containerd do it: `nginx` is
// `docker.io/library/nginx:latest`.
import { memoize } from '#lib/memoize.ts';

export interface ImageName {
  /** `docker.io` */
  readonly registry: string;
  /** `library/nginx` */
  readonly repository: string;
  /** `latest` when neither a tag nor a digest is given. */
  readonly tag: string | undefined;
  readonly digest: string | undefined;
  /** `docker.io/library/nginx:latest` */
  readonly canonical: string;
}

/** Returns the parsed name, or an error worded as in distribution/reference. */
export const parseImageName = memoize(readImageName);

const hostLabel = '[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?';
const registryPattern = new RegExp(
  `^(?:${hostLabel}(?:\\.${hostLabel})*|\\[[a-fA-F0-9:]+\\])(?::\\d+)?$`,
);
const pathPattern = /^[a-z0-9]+((\.|_|__|-+)[a-z0-9]+)*(\/[a-z0-9]+((\.|_|__|-+)[a-z0-9]+)*)*$/;

function readImageName(text: string): ImageName | { readonly problem: string } {
  let rest = text;
  let digest: string | undefined;
  const at = rest.indexOf('@');
  if (at >= 0) {
    digest = rest.slice(at + 1);
    rest = rest.slice(0, at);
    if (!/^[a-z0-9]+:[0-9a-f]{32,}$/.test(digest)) return { problem: 'invalid reference format' };
  }

  let tag: string | undefined;
  const colon = rest.lastIndexOf(':');
  if (colon > rest.lastIndexOf('/')) {
    tag = rest.slice(colon + 1);
    rest = rest.slice(0, colon);
    if (!/^\w[\w.-]{0,127}$/.test(tag)) return { problem: 'invalid reference format' };
  }

  const slash = rest.indexOf('/');
  const first = slash < 0 ? '' : rest.slice(0, slash);
  const hasRegistry =
    first !== '' &&
    (first.includes('.') ||
      first.includes(':') ||
      first === 'localhost' ||
      first.toLowerCase() !== first);
  let registry = hasRegistry ? first : 'docker.io';
  if (registry === 'index.docker.io' || registry === 'registry-1.docker.io') registry = 'docker.io';

  let repository = hasRegistry ? rest.slice(slash + 1) : rest;
  if (registry === 'docker.io' && !repository.includes('/')) repository = `library/${repository}`;
  if (repository.toLowerCase() !== repository)
    return {
      problem: `invalid reference format: repository name (${repository}) must be lowercase`,
    };
  if (!pathPattern.test(repository)) return { problem: 'invalid reference format' };

  // What isn't a host, such as `YOUR_REGISTRY`, must be valid as a part of the path.
  if (!registryPattern.test(registry) && !pathPattern.test(registry))
    return {
      problem: pathPattern.test(registry.toLowerCase())
        ? 'repository name must be lowercase'
        : 'invalid reference format',
    };
  if (tag === undefined && digest === undefined) tag = 'latest';

  const canonical = `${registry}/${repository}${tag === undefined ? '' : `:${tag}`}${digest === undefined ? '' : `@${digest}`}`;
  return { registry, repository, tag, digest, canonical };
}

/** The name as docker prints it: `nginx:1.27` for `docker.io/library/nginx:1.27`. */
export const familiarName = (name: string): string => name.replace(/^docker\.io\/(library\/)?/, '');

/**
 * The machine that serves a registry. Docker Hub has one, Kubernetes and Google share one, and a
 * third serves all other hosts.
 */
export function registryMachineOf(registry: string): string {
  if (registry === 'docker.io') return registry;
  return /(^|\.)(registry\.k8s\.io|gcr\.io|pkg\.dev)$/.test(registry)
    ? 'registry.k8s.io'
    : 'quay.io';
}

/**
 * Whether two names refer to the same image, such as `nginx` and `docker.io/library/nginx:latest`.
 */
export function isSameImage(a: string, b = ''): boolean {
  const [one, other] = [parseImageName(a), parseImageName(b)];
  return 'canonical' in one && 'canonical' in other && one.canonical === other.canonical;
}
