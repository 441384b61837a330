// Decides when a deletion removes an object: immediately, after a grace period, or once its
// finalizers are gone.
import { isTerminalPhase } from '#api/core/pod-state.ts';
import { formatTime, parseTime } from '#lib/time.ts';
import { definitionsPrefix } from '../apiextensions/terminating.ts';
import { conflict, notFound } from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { fieldsOf, specOf } from '../admission/plugin.ts';
import { type DeleteOptions, withMeta } from './request.ts';
import { findFailedPrecondition, nameOf, type Target } from './target.ts';

const orphanFinalizer = 'orphan';
const foregroundFinalizer = 'foregroundDeletion';

export interface DeletionStep {
  /** The object to store; undefined when nothing changes. */
  readonly update: StoredObject | undefined;
  /** Whether to delete the key now, after the update if there is one. */
  readonly remove: boolean;
}

/** Kinds that do not support garbage collection. */
const withoutGarbageCollection = new Set(['events', 'events.events.k8s.io']);
/**
 * Kinds that orphan their dependents by default, as they did before the garbage collector existed.
 */
const orphaning = new Set(['replicationcontrollers', 'jobs.batch']);

export function decideDeletion(
  object: StoredObject,
  resource: string,
  group: string,
  options: DeleteOptions,
  nowMs: number,
): DeletionStep {
  const grace = decideGrace(object, resource, group, options, nowMs);
  if (grace === 'pending') return { update: undefined, remove: false };

  const name = group === '' ? resource : `${resource}.${group}`;
  const present = object.metadata.finalizers ?? [];
  const finalizers = withoutGarbageCollection.has(name)
    ? present
    : decideFinalizers(present, options, orphaning.has(name));
  const changed =
    finalizers !== object.metadata.finalizers &&
    !(finalizers.length === 0 && object.metadata.finalizers === undefined);
  const base = changed ? withMeta(object, { finalizers }) : object;
  if (grace === 'none') {
    if (finalizers.length === 0) return { update: undefined, remove: true };
    return { update: markDeleting(base, nowMs), remove: false };
  }

  const metadata = {
    deletionTimestamp: grace.deletionTimestamp,
    deletionGracePeriodSeconds: grace.seconds,
    ...(grace.first && (object.metadata.generation ?? 0) > 0
      ? { generation: (object.metadata.generation ?? 0) + 1 }
      : {}),
  };

  return {
    update: withMeta(base, metadata),
    remove: finalizers.length === 0 && grace.seconds === 0,
  };
}

function markDeleting(object: StoredObject, nowMs: number): StoredObject {
  const { deletionTimestamp, generation } = object.metadata;
  const metadata = {
    deletionTimestamp: deletionTimestamp ?? formatTime(nowMs),
    deletionGracePeriodSeconds: 0,
    ...(deletionTimestamp === undefined && (generation ?? 0) > 0
      ? { generation: (generation ?? 0) + 1 }
      : {}),
  };

  return withMeta(object, metadata);
}

type Grace =
  | 'none'
  | 'pending'
  | { readonly deletionTimestamp: string; readonly seconds: number; readonly first: boolean };

/**
 * Like rest.BeforeDelete. Only pods have a grace period, and once it has started it can only be
 * shortened.
 */
function decideGrace(
  object: StoredObject,
  resource: string,
  group: string,
  options: DeleteOptions,
  nowMs: number,
): Grace {
  const { deletionTimestamp, deletionGracePeriodSeconds } = object.metadata;
  if (deletionTimestamp !== undefined) {
    // A grace period of 0 means that an earlier delete did not finish. Remove the object now.
    if (deletionGracePeriodSeconds === undefined || deletionGracePeriodSeconds === 0) return 'none';

    const wanted = options.gracePeriodSeconds;
    if (wanted === undefined) return 'pending';
    if (wanted >= deletionGracePeriodSeconds) return 'pending';

    const startedMs = (parseTime(deletionTimestamp) ?? nowMs) - deletionGracePeriodSeconds * 1000;
    return {
      deletionTimestamp: formatTime(startedMs + wanted * 1000),
      seconds: wanted,
      first: false,
    };
  }

  if (resource !== 'pods' || group !== '') return 'none';

  const spec = specOf(object);
  let seconds =
    options.gracePeriodSeconds ??
    (spec['terminationGracePeriodSeconds'] as number | undefined) ??
    0;
  if (seconds < 0) seconds = 1;

  const phase = fieldsOf(object['status'])['phase'];
  if (spec['nodeName'] === undefined || spec['nodeName'] === '' || isTerminalPhase(phase))
    seconds = 0;
  return { deletionTimestamp: formatTime(nowMs + seconds * 1000), seconds, first: true };
}

/** Precedence: the request's options, then the existing finalizers, then the kind's default. */
function decideFinalizers(
  has: readonly string[],
  { orphanDependents, propagationPolicy }: DeleteOptions,
  orphansByDefault: boolean,
): readonly string[] {
  const legacyPolicy = orphanDependents ? 'Orphan' : 'Background';
  const asked = orphanDependents === undefined ? propagationPolicy : legacyPolicy;
  const already = has.find((each) => each === orphanFinalizer || each === foregroundFinalizer);
  const orphansUnlessAsked = already === undefined ? orphansByDefault : already === orphanFinalizer;
  const orphan = asked === undefined ? orphansUnlessAsked : asked === 'Orphan';
  const foreground = asked === undefined ? already === foregroundFinalizer : asked === 'Foreground';
  const rest = has.filter((each) => each !== orphanFinalizer && each !== foregroundFinalizer);
  const next = [...rest];
  if (orphan) next.push(orphanFinalizer);
  if (foreground) next.push(foregroundFinalizer);
  return next.length === has.length && next.every((each, index) => each === has[index])
    ? has
    : next;
}

/** Whether an update removed the last thing that a deleted object was waiting for. */
export function isDeletable(object: StoredObject, storagePrefix: string): boolean {
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers } = object.metadata;
  if (deletionTimestamp === undefined || (finalizers ?? []).length > 0) return false;
  if (storagePrefix === 'namespaces')
    return ((specOf(object)['finalizers'] ?? []) as readonly string[]).length === 0;
  return storagePrefix === definitionsPrefix || deletionGracePeriodSeconds === 0;
}

/**
 * Returns `object`. Throws NotFound if it is missing, and Conflict if a precondition of the
 * deletion fails.
 */
export function requireDeletable(
  target: Target,
  object: StoredObject | undefined,
  options: DeleteOptions,
  isMarked: boolean,
): StoredObject {
  if (object === undefined) throw notFound(nameOf(target), target.name);

  const mismatch = findFailedPrecondition(object, options, isMarked);
  if (mismatch === undefined) return object;
  // This is the only error where upstream reports the kind instead of the resource.
  throw conflict(
    { group: nameOf(target).group, resource: target.resource.declaration.kind },
    target.name,
    mismatch,
  );
}
