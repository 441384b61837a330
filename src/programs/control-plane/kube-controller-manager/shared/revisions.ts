// ControllerRevisions: the history of templates that DaemonSets and StatefulSets keep.
import { sameJson } from '#lib/equality.ts';
import type { ControllerRevision } from '#api/generated/apps-v1.ts';
import type { PodTemplateSpec } from '#api/generated/core-v1.ts';
import { computePodTemplateHash } from '#api/meta/template-hash.ts';
import { canonicalText } from '#lib/hash.ts';
import type { ApiObject, OwnerReference } from '#api/meta/object.ts';
import { ignoring, isAlreadyExists, isNotFound } from '#client/api-error.ts';
import type { ApiClient } from '#client/contract.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { claimObjects, type Claim } from './adopt.ts';

/** The owner's revisions, including those that it adopts from a deleted predecessor. */
export function* claimHistory(
  claim: Omit<Claim<ControllerRevision>, 'ref'>,
): Task<readonly ControllerRevision[]> {
  const claimed = yield* claimObjects({ ...claim, ref: refs.controllerRevisions });
  return claimed.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
}

function byRevision(left: ControllerRevision, right: ControllerRevision): number {
  return left.revision - right.revision;
}

/**
 * A strategic merge patch that restores the template. Clients compare its bytes, so keys are in
 * Go's order.
 */
function templateData(template: PodTemplateSpec): {
  readonly spec: { readonly template: PodTemplateSpec };
} {
  return JSON.parse(canonicalText({ spec: { template: { ...template, $patch: 'replace' } } })) as {
    readonly spec: { readonly template: PodTemplateSpec };
  };
}

function sameData(revision: ControllerRevision, template: PodTemplateSpec): boolean {
  return sameJson(revision.data, { spec: { template: { ...template, $patch: 'replace' } } });
}

export interface RevisionRequest {
  readonly client: ApiClient;
  readonly owner: ApiObject;
  readonly reference: OwnerReference;
  readonly template: PodTemplateSpec;
  readonly existing: readonly ControllerRevision[];
  readonly collisionCount: number | undefined;
  /** Labels and annotations of the new revision, given its hash. */
  readonly labels: (hash: string) => Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>> | undefined;
}

/**
 * The revision of the current template. Reuses a matching old one under the newest number, or
 * creates one.
 */
export function* currentRevision(request: RevisionRequest): Task<ControllerRevision> {
  const { client, owner, template, existing } = request;
  const namespace = owner.metadata.namespace ?? '';
  const highest = existing.reduce((most, { revision }) => Math.max(most, revision), 0);
  const same = existing
    .filter((revision) => sameData(revision, template))
    .sort(byRevision)
    .at(-1);

  if (same !== undefined) {
    if (same.revision === highest) return same;
    return yield* client.update(refs.controllerRevisions, namespace, {
      ...same,
      apiVersion: 'apps/v1',
      kind: 'ControllerRevision',
      revision: highest + 1,
    });
  }

  const hash = computePodTemplateHash(template, request.collisionCount);
  const name = `${owner.metadata.name}-${hash}`;
  const revision: ControllerRevision = {
    apiVersion: 'apps/v1',
    kind: 'ControllerRevision',
    metadata: {
      name,
      namespace,
      labels: request.labels(hash),
      ...(request.annotations === undefined ? {} : { annotations: request.annotations }),
      ownerReferences: [request.reference],
    },
    data: templateData(template),
    revision: highest + 1,
  };

  try {
    return yield* client.create(refs.controllerRevisions, namespace, revision);
  } catch (error) {
    if (!isAlreadyExists(error)) throw error;
    return yield* client.get<ControllerRevision>(refs.controllerRevisions, namespace, name);
  }
}

/** Deletes the oldest unused revisions beyond `limit`. */
export function* truncateHistory(
  client: ApiClient,
  revisions: readonly ControllerRevision[],
  isLive: (revision: ControllerRevision) => boolean,
  limit: number,
): Task<void> {
  const unused = revisions.filter((revision) => !isLive(revision)).sort(byRevision);
  for (const { metadata } of unused.slice(0, Math.max(0, unused.length - limit))) {
    yield* ignoring(
      isNotFound,
      client.delete(refs.controllerRevisions, metadata.namespace ?? '', metadata.name),
    );
  }
}
