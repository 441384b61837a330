// Stores each revision of a release as gzipped JSON in a Secret in its namespace.
import type { Secret } from '#api/generated/core-v1.ts';
import { decodeBase64, encodeBase64 } from '#lib/base64.ts';
import { ascending } from '#lib/order.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { gunzip, gzip } from '#wire/files/gzip.ts';
import { explained, HelmError } from '../errors.ts';
import { fromBase64, toBase64 } from '../files.ts';
import type { Cluster } from './cluster.ts';
import type { Release } from './release.ts';

const secretName = ({ name, version }: Release): string => `sh.helm.release.v1.${name}.v${version}`;

const labelsOf = ({ name, version, info }: Release) => ({
  name,
  owner: 'helm',
  status: info.status,
  version: String(version),
});

function secretOf(release: Release): Secret {
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: secretName(release), labels: labelsOf(release) },
    type: 'helm.sh/release.v1',
    // Helm encodes the release, and the API encodes every Secret's data again.
    data: { release: encodeBase64(toBase64(gzip(JSON.stringify(release)))) },
  };
}

/** Like Helm, this skips a Secret that it cannot read. */
function readRelease(secret: Secret): Release[] {
  const json = gunzip(fromBase64(decodeBase64(secret.data?.['release'] ?? '') ?? '') ?? '');
  try {
    const release = JSON.parse(json ?? '') as Partial<Release> | null;
    return release?.info?.status === undefined || release.chart?.metadata === undefined
      ? []
      : [release as Release];
  } catch {
    return [];
  }
}

/**
 * The revisions of one release or of all releases, oldest first. The namespace '' means all
 * namespaces.
 */
export function* listRevisions(
  { client }: Cluster,
  namespace: string,
  name?: string,
): Task<Release[]> {
  const query = { labelSelector: name === undefined ? 'owner=helm' : `name=${name},owner=helm` };
  const context =
    name === undefined ? 'list: failed to list' : 'query: failed to query with labels';
  const { items } = yield* explained(
    context,
    client.list<Secret>(refs.secrets, namespace, { query }),
  );

  return items.flatMap(readRelease).sort((a, b) => ascending(a.version, b.version));
}

/** Revision 0 means the latest. */
export function* findRevision(cluster: Cluster, name: string, revision = 0): Task<Release> {
  const found = (yield* listRevisions(cluster, cluster.namespace, name)).findLast(
    ({ version }) => revision === 0 || version === revision,
  );
  if (found === undefined) throw new HelmError('release: not found');
  return found;
}

export function* createRevision({ client }: Cluster, release: Release): Task<void> {
  yield* explained(
    'create: failed to create',
    client.create(refs.secrets, release.namespace, secretOf(release)),
  );
}

export function* updateRevision({ client }: Cluster, release: Release): Task<Release> {
  yield* explained(
    'update: failed to update',
    client.update(refs.secrets, release.namespace, secretOf(release)),
  );

  return release;
}

export function* deleteRevision({ client }: Cluster, release: Release): Task<void> {
  yield* client.delete(refs.secrets, release.namespace, secretName(release));
}
