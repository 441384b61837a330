// The generic registry: create, read, update and delete objects of any kind, with the rules that
// all kinds share. Writes are optimistic.
import type { Status } from '#api/meta/object.ts';
import { generatedName } from '#api/meta/names.ts';
import { formatTime } from '#lib/time.ts';
import { ApiError } from '#client/api-error.ts';
import { randomUuid } from '#client/uuid.ts';
import type { Host, Random } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { Admission } from '../admission/plugin.ts';
import type { ApiserverEvent } from '../events.ts';
import {
  alreadyExists,
  badRequest,
  generateNameConflict,
  notFound,
  resourceVersionTooLarge,
  success,
  plainError,
} from '../status.ts';
import { keyFor, type WatchCaches } from '../storage/watch-caches.ts';
import type { Storage } from '../storage/storage.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { terminatingDefinition } from '../apiextensions/terminating.ts';
import { type UpdateOptions, admitUpdate } from './admit-update.ts';
import { decideDeletion, isDeletable, requireDeletable } from './deletion.ts';
import { type KindHooks, createOnUpdate, returnsDeleted, isShortLived } from './kind-hooks.ts';
import { sameValue, withMeta, type ApiRequest, type DeleteOptions } from './request.ts';
import { computeWarnings } from '#api/warnings/warnings.ts';
import {
  asIfStored,
  convertVersions,
  fromStorageForm,
  readStorageForm,
  toStorageVersion,
} from './storage-version.ts';
import { ownMetadata, withoutDuplicateOwners, withoutName } from './system-metadata.ts';
import {
  findFailedPrecondition,
  type Target,
  nameOf,
  invalidObject,
  checkPreconditions,
  detailsOf,
  admissionRequest,
  storageKey,
} from './target.ts';
import { dropGatedFields } from '#api/limits/find-fields.ts';
const isTerminating = (object: StoredObject | undefined): boolean =>
  object?.metadata.deletionTimestamp !== undefined;

/** The stored object that a write is based on. It may be stale if it came from the watch cache. */
interface WriteBase {
  readonly object: StoredObject | undefined;
  readonly isFromEtcd: boolean;
}

type UpdateAttempt =
  | { readonly outcome: 'done' | 'unchanged'; readonly object: StoredObject }
  | { readonly outcome: 'rejected'; readonly error: ApiError }
  | { readonly outcome: 'conflict'; readonly current: StoredObject | undefined };

export class RestStore {
  private readonly host: Host;
  private readonly storage: Storage;
  private readonly watchCaches: WatchCaches;
  private readonly admission: Admission;
  private readonly hooks: ReadonlyMap<string, KindHooks>;
  private readonly eventLease: (() => Task<string>) | undefined;

  constructor(parts: {
    host: Host;
    storage: Storage;
    watchCaches: WatchCaches;
    admission: Admission;
    hooks: ReadonlyMap<string, KindHooks>;
    eventLease?: () => Task<string>;
  }) {
    this.host = parts.host;
    this.storage = parts.storage;
    this.watchCaches = parts.watchCaches;
    this.admission = parts.admission;
    this.hooks = parts.hooks;
    this.eventLease = parts.eventLease;
  }

  // ---------------------------------------------------------------- create

  *create(request: ApiRequest, target: Target, given: StoredObject): Task<StoredObject> {
    const { declaration } = target.resource;
    const of = nameOf(target);
    let object = withoutDuplicateOwners(this.fillSystemFields(given, target), request);
    const { name } = object.metadata;
    const generated = given.metadata.name === undefined || given.metadata.name === '';
    // Mutating admission sees only generateName, not the generated name.
    if (generated) object = withoutName(object);
    if (declaration.namespaced)
      yield* this.admission.prepare(
        admissionRequest(request, target, 'CREATE', object, undefined),
        request,
      );

    const sent = object;
    object = declaration.defaults(object) as StoredObject;

    const filled = filledFields(sent, object);
    if (filled.length > 0)
      this.host.trace.emit<ApiserverEvent>({
        type: 'apiserver.mutated',
        plugin: 'defaults',
        changes: filled,
        before: sent,
        after: object,
      });
    object = yield* this.admission.mutate(
      admissionRequest(request, target, 'CREATE', object, undefined),
      request,
    );
    if (generated) object = withMeta(object, { name: object.metadata.name ?? name });

    const hooks = this.hooks.get(declaration.storagePrefix);
    if (hooks?.authorize !== undefined) yield* hooks.authorize(request, target, object, undefined);
    object = dropGatedFields(object);
    object = (declaration.prepareForCreate?.(object, (text) => request.warnings.push(text)) ??
      object) as StoredObject;
    if (hooks?.prepare !== undefined) object = hooks.prepare(request, object);
    for (let attempt = 0; ; attempt++) {
      const errors = [
        ...declaration.validate(object, (text) => request.warnings.push(text)),
        ...(hooks?.validate?.(object, undefined) ?? []),
      ];
      if (errors.length > 0) throw invalidObject(target.resource, object.metadata.name, errors);
      if (declaration.custom === undefined)
        request.warnings.push(...computeWarnings(declaration.kind, object, undefined));
      this.host.trace.emit<ApiserverEvent>({ type: 'apiserver.validated', kind: declaration.kind });
      yield* this.admission.validate(
        admissionRequest(request, target, 'CREATE', object, undefined),
        request,
      );

      const key = keyFor(
        declaration.storagePrefix,
        declaration.namespaced ? target.namespace : '',
        object.metadata.name,
      );
      // Upstream rejects this in the storage layer, so admission runs first and a dry run passes.
      if (!request.dryRun && Number(given.metadata?.resourceVersion) > 0)
        throw plainError('resourceVersion should not be set on objects to be created');

      const completed = yield* this.complete(
        target,
        (hooks) => hooks.beforeCreate?.(object, request.dryRun),
        object,
      );

      if (request.dryRun) {
        const current = yield* this.storage.get(key);
        if (current !== undefined)
          throw alreadyExists(of, object.metadata.name, isTerminating(current));
        return asIfStored(target.resource, completed.object);
      }

      yield* convertVersions(target.resource, [completed.object], 'stored');

      const stored = toStorageVersion(target.resource, completed.object);
      const lease =
        this.eventLease !== undefined && isShortLived(declaration.storagePrefix)
          ? yield* this.eventLease()
          : undefined;
      const written = yield* this.storage.write(key, stored, 0, lease);
      if (written.ok) return yield* readStorageForm(target.resource, written.object);
      if (completed.undo !== undefined) yield* completed.undo();
      if (!generated)
        throw alreadyExists(of, object.metadata.name, isTerminating(yield* this.storage.get(key)));
      if (attempt >= 7) throw generateNameConflict(of, object.metadata.name);
      object = withMeta(object, {
        name: this.generateName(target, object.metadata.generateName ?? ''),
      });
    }
  }

  private fillSystemFields(given: StoredObject, target: Target): StoredObject {
    const { declaration } = target.resource;
    const rest = ownMetadata(given.metadata ?? {});
    const name =
      rest.name || (rest.generateName ? this.generateName(target, rest.generateName) : '');

    return {
      ...given,
      metadata: {
        ...rest,
        name,
        ...(declaration.namespaced ? { namespace: target.namespace } : {}),
        uid: randomUuid(this.randomFor('uid', target, name)),
        creationTimestamp: formatTime(this.host.clock.wallMs()),
      },
    };
  }

  private generateName(target: Target, base: string): string {
    const random = this.randomFor('name', target, base);
    return generatedName(base, (bound) => random.below(bound));
  }

  /**
   * The generator for a name or uid. Events use the process's own: their names include the time, so
   * each would add a subject that the world has to store.
   */
  private randomFor(what: 'name' | 'uid', { resource, namespace }: Target, name: string): Random {
    const { storagePrefix } = resource.declaration;
    return isShortLived(storagePrefix)
      ? this.host.random
      : this.host.randomFor(`${what} ${storagePrefix}/${namespace}/${name}`);
  }

  private *complete(
    target: Target,
    run: (
      hooks: KindHooks,
    ) => Task<{ readonly object: StoredObject; readonly undo?: () => Task<void> }> | undefined,
    object: StoredObject,
  ): Task<{ readonly object: StoredObject; readonly undo?: () => Task<void> }> {
    const hooks = this.hooks.get(target.resource.declaration.storagePrefix);
    const task = hooks === undefined ? undefined : run(hooks);
    return task === undefined ? { object } : yield* task;
  }

  // ---------------------------------------------------------------- read

  /** With `resourceVersion` "0" it reads the cache; otherwise the read is linearizable. */
  *get(target: Target, resourceVersion = ''): Task<StoredObject> {
    const key = storageKey(target);
    let found: StoredObject | undefined;
    if (resourceVersion !== '') {
      const cache = this.watchCaches.cache(target.resource.declaration.storagePrefix);
      if (!/^\d+$/.test(resourceVersion))
        throw badRequest(
          `resourceVersion: Invalid value: ${JSON.stringify(resourceVersion)}: strconv.ParseUint: parsing ${JSON.stringify(resourceVersion)}: invalid syntax`,
        );
      yield* cache.waitReady(3000);
      if (Number(resourceVersion) > 0 && !(yield* cache.waitFresh(Number(resourceVersion), 3000)))
        throw resourceVersionTooLarge(Number(resourceVersion), cache.revision);
      found = cache.get(key);
    }

    found ??= yield* this.storage.get(key);
    if (found === undefined) throw notFound(nameOf(target), target.name);
    return yield* readStorageForm(target.resource, found);
  }

  // ---------------------------------------------------------------- update

  /**
   * `change` builds the new object from the existing one, in the requested version. It is called
   * again after a conflict.
   */
  *update(
    request: ApiRequest,
    target: Target,
    change: (existing: StoredObject) => StoredObject,
    options: UpdateOptions,
  ): Task<{ readonly object: StoredObject; readonly created: boolean }> {
    let base = yield* this.readBase(target);
    while (base.object !== undefined) {
      const attempt = yield* this.tryUpdate(request, target, base.object, change, options);
      if (attempt.outcome === 'done') return { object: attempt.object, created: false };
      if (attempt.outcome === 'conflict') {
        base = { object: attempt.current, isFromEtcd: true };
        continue;
      }

      // A rejection or a no-op is final only if the cached object wasn't stale.
      const latest = base.isFromEtcd ? base : yield* this.readEtcd(target);
      if (latest.object?.metadata.resourceVersion === base.object.metadata.resourceVersion) {
        if (attempt.outcome === 'rejected') throw attempt.error;
        return { object: attempt.object, created: false };
      }

      base = latest;
    }

    if (options.createWhenMissing === undefined || target.subresource !== '')
      throw notFound(nameOf(target), target.name);
    return {
      object: yield* this.create(request, target, options.createWhenMissing()),
      created: true,
    };
  }

  /** Prefers the watch cache, but only etcd can confirm that the object does not exist. */
  private *readBase(target: Target): Task<WriteBase> {
    // Upstream has no cache for Events. Each pod creates five, so ours is populated only when a
    // client lists or watches them.
    if (isShortLived(target.resource.declaration.storagePrefix))
      return yield* this.readEtcd(target);

    const cache = this.watchCaches.cache(target.resource.declaration.storagePrefix);
    const object = cache.ready ? cache.get(storageKey(target)) : undefined;
    return object === undefined ? yield* this.readEtcd(target) : { object, isFromEtcd: false };
  }

  private *readEtcd(target: Target): Task<WriteBase> {
    return { object: yield* this.storage.get(storageKey(target)), isFromEtcd: true };
  }

  /** Runs admission, hooks and one conditional write based on `current`. */
  private *tryUpdate(
    request: ApiRequest,
    target: Target,
    current: StoredObject,
    change: (existing: StoredObject) => StoredObject,
    options: UpdateOptions,
  ): Task<UpdateAttempt> {
    const { resource } = target;
    const existing = yield* readStorageForm(resource, current);
    let admitted: StoredObject;
    try {
      admitted = yield* admitUpdate(
        {
          host: this.host,
          admission: this.admission,
          hooks: this.hooks.get(resource.declaration.storagePrefix),
          request,
          target,
          existing,
          options,
        },
        change(existing),
      );
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      return { outcome: 'rejected', error };
    }

    const { object: next, undo } = yield* this.complete(
      target,
      (hooks) => hooks.beforeUpdate?.(admitted, existing, request.dryRun),
      admitted,
    );
    if (request.dryRun) return { outcome: 'done', object: asIfStored(resource, next) };
    if (isDeletable(next, resource.declaration.storagePrefix)) {
      const removed = yield* this.storage.remove(storageKey(target), current);
      if (!removed.ok) return { outcome: 'conflict', current: removed.current };
      yield* this.afterDelete(target, removed.object);

      const last = withMeta(next, { resourceVersion: removed.object.metadata.resourceVersion });
      return { outcome: 'done', object: yield* readStorageForm(resource, last) };
    }

    yield* convertVersions(resource, [next], 'stored');

    const stored = toStorageVersion(resource, next);
    if (sameValue(stored, current) && !this.storage.etcd.encryption?.isStale(storageKey(target)))
      return { outcome: 'unchanged', object: existing };

    const written = yield* this.storage.write(
      storageKey(target),
      stored,
      Number(current.metadata.resourceVersion),
    );
    if (written.ok)
      return { outcome: 'done', object: yield* readStorageForm(resource, written.object) };
    if (undo !== undefined) yield* undo();
    return { outcome: 'conflict', current: written.current };
  }

  // ---------------------------------------------------------------- delete

  *delete(
    request: ApiRequest,
    target: Target,
    options: DeleteOptions,
  ): Task<StoredObject | Status> {
    const { resource } = target;
    const key = storageKey(target);
    const dryRun = request.dryRun || (options.dryRun?.includes('All') ?? false);
    let base = yield* this.readBase(target);
    if (
      base.object !== undefined &&
      !base.isFromEtcd &&
      findFailedPrecondition(base.object, options, false) !== undefined
    )
      base = { object: yield* this.storage.get(key), isFromEtcd: true };

    let current = requireDeletable(target, base.object, options, false);
    yield* this.admission.validate(
      admissionRequest(request, target, 'DELETE', undefined, current),
      request,
    );

    for (;;) {
      const step = decideDeletion(
        current,
        resource.declaration.resource,
        resource.declaration.group,
        options,
        this.host.clock.wallMs(),
      );
      if (dryRun)
        return step.remove
          ? this.deletedAnswer(target, current)
          : yield* readStorageForm(resource, step.update ?? current);
      if (step.update !== undefined && !sameValue(step.update, current)) {
        const written = yield* this.storage.write(
          key,
          step.update,
          Number(current.metadata.resourceVersion),
        );

        if (!written.ok) {
          current = requireDeletable(target, written.current, options, false);
          continue;
        }

        current = written.object;
      }

      if (!step.remove) return yield* readStorageForm(resource, current);

      const removed = yield* this.storage.remove(key, current);
      if (removed.ok) return yield* this.finishDelete(target, removed.object);
      if (step.update !== undefined)
        return yield* this.removeMarked(target, removed.current, options);
      current = requireDeletable(target, removed.current, options, false);
    }
  }

  /**
   * Retries removing an object that this request has already marked. Also succeeds if another
   * client removes it first.
   */
  private *removeMarked(
    target: Target,
    current: StoredObject | undefined,
    options: DeleteOptions,
  ): Task<StoredObject | Status> {
    while (current !== undefined) {
      const removed = yield* this.storage.remove(
        storageKey(target),
        requireDeletable(target, current, options, true),
      );
      if (removed.ok) return yield* this.finishDelete(target, removed.object);
      current = removed.current;
    }

    return success(detailsOf(target, undefined));
  }

  private *finishDelete(target: Target, removed: StoredObject): Task<StoredObject | Status> {
    yield* this.afterDelete(target, removed);
    return this.deletedAnswer(target, removed);
  }

  /**
   * A namespace is first marked as terminating. Its controller then empties it and removes its
   * finalizer.
   */
  *markNamespaceTerminating(
    request: ApiRequest,
    target: Target,
    options: DeleteOptions,
  ): Task<StoredObject> {
    yield* this.admission.validate(
      admissionRequest(request, target, 'DELETE', undefined, yield* this.get(target)),
      request,
    );

    return yield* this.mark(request, target, options, (namespace) => ({
      ...withMeta(namespace, {
        deletionTimestamp:
          namespace.metadata.deletionTimestamp ?? formatTime(this.host.clock.wallMs()),
      }),
      status: { ...(namespace['status'] as object | undefined), phase: 'Terminating' },
    }));
  }

  /** Marks a CRD as terminating. It is removed once its objects are gone. */
  *markDefinitionTerminating(
    request: ApiRequest,
    target: Target,
    options: DeleteOptions,
  ): Task<StoredObject> {
    yield* this.admission.validate(
      admissionRequest(request, target, 'DELETE', undefined, yield* this.get(target)),
      request,
    );

    const now = formatTime(this.host.clock.wallMs());
    return yield* this.mark(request, target, options, (definition) =>
      terminatingDefinition(definition, now),
    );
  }

  private *mark(
    request: ApiRequest,
    target: Target,
    options: DeleteOptions,
    finish: (object: StoredObject) => StoredObject,
  ): Task<StoredObject> {
    const check = (existing: StoredObject): StoredObject =>
      checkPreconditions(target, existing, options);

    return (yield* this.update(request, target, check, {
      prepare: 'none',
      skipAdmission: true,
      finish,
    })).object;
  }

  private deletedAnswer(target: Target, object: StoredObject): StoredObject | Status {
    const { group, resource } = target.resource.declaration;
    return returnsDeleted.has(group === '' ? resource : `${resource}.${group}`)
      ? fromStorageForm(target.resource, object)
      : success(detailsOf(target, object));
  }

  *afterDelete(target: Target, object: StoredObject): Task<void> {
    const task = this.hooks.get(target.resource.declaration.storagePrefix)?.afterDelete?.(object);
    if (task !== undefined) yield* task;
  }

  allowsCreateOnUpdate(target: Target): boolean {
    const { group, resource } = target.resource.declaration;
    return createOnUpdate.has(group === '' ? resource : `${resource}.${group}`);
  }
}

/** The names of the spec fields that defaulting added, for display. */
function filledFields(before: StoredObject, after: StoredObject): readonly string[] {
  if (before === after) return [];

  const was = ((before as { readonly spec?: unknown }).spec ?? {}) as Readonly<
    Record<string, unknown>
  >;
  const newSpec = ((after as { readonly spec?: unknown }).spec ?? {}) as Readonly<
    Record<string, unknown>
  >;

  return Object.keys(newSpec)
    .filter((key) => was[key] !== newSpec[key])
    .map((key) => `spec.${key}`);
}
