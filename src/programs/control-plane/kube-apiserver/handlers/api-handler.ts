// The last stage: executes an allowed request on a resource, by verb and subresource.
import { ApiError } from '#client/api-error.ts';
import type { Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import type { HttpResponse } from '#wire/http/http.ts';
import type { StreamReply } from '#wire/http/http-server.ts';
import { formatTime } from '#lib/time.ts';
import { resetFieldsOf, trackUpdate } from '#api/meta/patch/managed-fields.ts';
import { specOf } from '../admission/plugin.ts';
import { patchSchemaOf } from '../kind-registry.ts';
import { type ApiRequest, sameValue, withMeta } from '../registry/request.ts';
import type { ResourceTable, ServedResource } from '../registry/resources.ts';
import type { RestStore } from '../registry/rest-store.ts';
import { invalidObject, type Target } from '../registry/target.ts';
import {
  badRequest,
  definitionTerminating,
  methodNotAllowed,
  methodNotSupported,
  resourceNotFound,
} from '../status.ts';
import type { StoredObject } from '../storage/watch-cache.ts';
import { decodeBody, decodeValue, readBody } from './decode.ts';
import { readDeleteOptions } from './delete-options.ts';
import { type ListWatch } from './list-watch.ts';
import { includeObjectOf, negotiate, noSuchPage, respond, shape } from './negotiate.ts';
import { readPatch, type Patch } from './patch.ts';
import { scaleOf, scaleTable, withScale, withScaleOwners } from './scale.ts';
import { withWriteOptions } from './write-options.ts';

const plainStatusUpdate = (next: StoredObject, existing: StoredObject): StoredObject => ({
  ...existing,
  ...(next['status'] === undefined ? {} : { status: next['status'] }),
  metadata: {
    ...existing.metadata,
    ...(next.metadata.managedFields === undefined
      ? {}
      : { managedFields: next.metadata.managedFields }),
  },
});

/**
 * `system:` users write these resources so often that their writes aren't tracked in managedFields.
 */
const untracked = new Set([
  'pods',
  'nodes',
  'leases',
  'events',
  'endpointslices',
  'endpoints',
  'ipaddresses',
  'resourceclaims',
]);

/** Hooks for kinds that need more than the generic registry. */
export interface KindHandlers {
  /** Handles the whole request, or returns undefined for the default handling. */
  answer(request: ApiRequest, target: Target): Task<HttpResponse | StreamReply> | undefined;
  /** Handles subresources other than status and scale. */
  subresource(request: ApiRequest, target: Target): Task<HttpResponse | StreamReply>;
  /** Handles multi-step deletion, or returns undefined for the default. */
  delete(request: ApiRequest, target: Target): Task<unknown> | undefined;
}

export class ApiHandler {
  private readonly host: Host;
  private readonly table: ResourceTable;
  private readonly store: RestStore;
  private readonly listWatch: ListWatch;
  private own: KindHandlers | undefined;

  constructor(parts: { host: Host; table: ResourceTable; store: RestStore; listWatch: ListWatch }) {
    this.host = parts.host;
    this.table = parts.table;
    this.store = parts.store;
    this.listWatch = parts.listWatch;
  }

  /** Set after construction, because the hooks depend on this handler. */
  add(own: KindHandlers): void {
    this.own = own;
  }

  *handle(given: ApiRequest): Task<HttpResponse | StreamReply> {
    const { info } = given;
    const resource = this.table.find(info.group, info.version, info.resource);
    if (resource === undefined) return noSuchPage;
    if (resource.declaration.custom?.deprecation !== undefined)
      given.warnings.push(resource.declaration.custom.deprecation);

    const request = withWriteOptions(given);
    const { declaration } = resource;
    const target: Target = {
      resource,
      namespace: declaration.namespaced ? info.namespace : '',
      name: info.name,
      subresource: info.subresource,
    };
    const own = this.own?.answer(request, target);
    if (own !== undefined) return yield* own;
    if (!declaration.namespaced && info.namespace !== '' && info.resource !== 'namespaces')
      throw resourceNotFound();
    // Only list and watch work across all namespaces.
    if (
      declaration.namespaced &&
      info.namespace === '' &&
      info.verb !== 'list' &&
      info.verb !== 'watch'
    ) {
      if (declaration.custom !== undefined || info.name !== '') return noSuchPage;
      throw methodNotAllowed();
    }

    if (info.subresource !== '') {
      if (!declaration.subresources.includes(info.subresource)) throw resourceNotFound();
      return yield* this.handleSubresource(request, target);
    }

    if (!declaration.verbs.includes(info.verb)) throw unsupportedVerb(request, declaration);
    // POST goes to a collection, and PUT and PATCH go to its members.
    if (
      info.verb === 'create'
        ? info.name !== ''
        : info.name === '' && (info.verb === 'update' || info.verb === 'patch')
    )
      throw methodNotAllowed();
    if (
      resource.terminating === true &&
      (info.verb === 'create' || info.verb === 'deletecollection')
    )
      throw definitionTerminating(declaration, info.verb);

    const form = negotiate(request.http.headers['accept']);
    const finish = (status: number, object: StoredObject): HttpResponse =>
      respond(
        status,
        shape(resource, object, form, includeObjectOf(request), this.host.clock.wallMs()),
        form,
        request.warnings,
      );

    switch (info.verb) {
      case 'get':
        return finish(200, yield* this.store.get(target, info.query.get('resourceVersion') ?? ''));
      case 'list':
        return yield* this.listWatch.list(request, resource);
      case 'watch':
        return yield* this.listWatch.watch(request, resource);
      case 'create': {
        const object = this.checkNameMatchesPath(decodeBody(request, resource), target, '');
        return finish(
          201,
          yield* this.store.create(
            request,
            target,
            this.track(request, resource, undefined, object),
          ),
        );
      }
      case 'update': {
        const object = this.checkNameMatchesPath(
          decodeBody(request, resource),
          target,
          target.name,
        );
        const { object: stored, created } = yield* this.store.update(
          request,
          target,
          (existing) => this.track(request, resource, existing, object),
          {
            prepare: 'main',
            createWhenMissing: this.store.allowsCreateOnUpdate(target)
              ? () => this.track(request, resource, undefined, withoutVersion(object))
              : undefined,
          },
        );

        return finish(created ? 201 : 200, stored);
      }
      case 'patch': {
        const patch = readPatch(request, resource, this.host.clock.wallMs());
        const { object: stored, created } = yield* this.store.update(
          request,
          target,
          (existing) => {
            const changed = this.checkNameMatchesPath(patch.change(existing), target, target.name);
            return patch.isApply ? changed : this.track(request, resource, existing, changed);
          },
          {
            prepare: 'main',
            createWhenMissing:
              patch.create === undefined
                ? undefined
                : () =>
                    this.checkNameMatchesPath(
                      (patch.create as () => StoredObject)(),
                      target,
                      target.name,
                    ),
          },
        );

        return finish(created ? 201 : 200, stored);
      }
      case 'delete': {
        const answer = yield* this.delete(request, target);
        return respond(
          200,
          shape(
            resource,
            answer as StoredObject,
            form,
            includeObjectOf(request),
            this.host.clock.wallMs(),
          ),
          form,
          request.warnings,
        );
      }
      case 'deletecollection':
        return yield* this.deleteCollection(request, resource, target);
      default:
        throw methodNotAllowed();
    }
  }

  private *delete(request: ApiRequest, target: Target): Task<unknown> {
    const own = this.own?.delete(request, target);
    return own === undefined
      ? yield* this.store.delete(request, target, readDeleteOptions(request))
      : yield* own;
  }

  private *deleteCollection(
    request: ApiRequest,
    resource: ServedResource,
    target: Target,
  ): Task<HttpResponse> {
    const { objects, answer } = yield* this.listWatch.collect(request, resource);
    for (const object of objects) {
      try {
        yield* this.delete(request, {
          ...target,
          namespace: object.metadata.namespace ?? '',
          name: object.metadata.name,
        });
      } catch (error) {
        if (!(error instanceof ApiError) || error.code !== 404) throw error;
      }
    }

    return answer;
  }

  // ---------------------------------------------------------------- subresources

  private *handleSubresource(
    request: ApiRequest,
    target: Target,
  ): Task<HttpResponse | StreamReply> {
    switch (request.info.subresource) {
      case 'status':
        return yield* this.part(request, target, 'status', plainStatusUpdate);
      case 'scale':
        return yield* this.scale(request, target);
      default:
        if (this.own === undefined) throw resourceNotFound();
        return yield* this.own.subresource(request, target);
    }
  }

  /** Reads or writes one part of an object and leaves the rest unchanged. */
  *part(
    request: ApiRequest,
    target: Target,
    prepare: 'status' | 'none',
    merge: (next: StoredObject, existing: StoredObject) => StoredObject,
  ): Task<HttpResponse> {
    const { resource } = target;
    const { verb } = request.info;
    const form = negotiate(request.http.headers['accept']);
    if (verb === 'get')
      return respond(
        200,
        shape(
          resource,
          yield* this.store.get(target),
          form,
          includeObjectOf(request),
          this.host.clock.wallMs(),
        ),
        form,
        request.warnings,
      );
    if (verb !== 'update' && verb !== 'patch') throw unsupportedVerb(request, resource.declaration);

    const own = resource.declaration.prepareForStatusUpdate;
    const change = this.changeOf(request, target);
    const { object } = yield* this.store.update(
      request,
      target,
      (existing) => {
        const given = change.change(existing);
        const merged =
          prepare === 'status' && own !== undefined
            ? (own(given, existing) as StoredObject)
            : merge(given, existing);
        const placed = withMeta(merged, { resourceVersion: given.metadata.resourceVersion });
        // An apply has already updated managedFields.
        if (change.isApply)
          return withMeta(placed, { managedFields: given.metadata.managedFields });
        return this.track(request, resource, existing, placed);
      },
      { prepare: 'none' },
    );

    return respond(
      200,
      shape(resource, object, form, includeObjectOf(request), this.host.clock.wallMs()),
      form,
      request.warnings,
    );
  }

  private changeOf(request: ApiRequest, target: Target): Patch {
    if (request.info.verb === 'patch')
      return readPatch(request, target.resource, this.host.clock.wallMs());

    const given = this.checkNameMatchesPath(
      decodeBody(request, target.resource),
      target,
      target.name,
    );

    return { isApply: false, change: () => given };
  }

  private *scale(request: ApiRequest, target: Target): Task<HttpResponse> {
    const { verb } = request.info;
    const form = negotiate(request.http.headers['accept']);
    const paths = target.resource.declaration.custom?.scale;
    const scaleResource = this.table.findKind('autoscaling', 'v1', 'Scale') ?? target.resource;
    if (verb === 'get') {
      const shown = {
        ...target.resource,
        declaration: { ...target.resource.declaration, ...scaleTable },
      };
      const scale = scaleOf(yield* this.store.get(target), paths);
      return respond(
        200,
        shape(shown, scale, form, includeObjectOf(request), this.host.clock.wallMs()),
        form,
        request.warnings,
      );
    }

    if (verb !== 'update' && verb !== 'patch') throw methodNotAllowed();

    const asScale = {
      kind: 'Scale',
      groupVersion: 'autoscaling/v1',
      definition: 'autoscaling.v1.Scale',
    };
    const scaleKind: ServedResource = {
      ...scaleResource,
      groupVersion: 'autoscaling/v1',
      declaration: {
        ...plainDeclaration(target.resource.declaration),
        kind: 'Scale',
        version: 'v1',
        definition: 'io.k8s.api.autoscaling.v1.Scale',
      },
    };
    const patch =
      verb === 'patch' ? readPatch(request, scaleKind, this.host.clock.wallMs()) : undefined;
    const given =
      patch === undefined
        ? decodeValue(request, target.resource, readBody(request, asScale.kind), asScale)
        : undefined;
    const { object } = yield* this.store.update(
      request,
      target,
      (existing) => {
        const scaled = this.checkNameMatchesPath(
          patch?.change(scaleOf(existing, paths, patch.isApply)) ?? (given as StoredObject),
          target,
          target.name,
        );
        const next = withScale(existing, scaled, paths);
        const replicas = Number(specOf(scaleOf(next, paths))['replicas'] ?? 0);
        // Custom resources are validated as a whole.
        if (paths === undefined && !(replicas >= 0))
          throw invalidObject(
            {
              ...target.resource,
              declaration: { ...target.resource.declaration, group: 'autoscaling', kind: 'Scale' },
            },
            target.name,
            [
              {
                type: 'Invalid',
                field: 'spec.replicas',
                value: replicas,
                detail: 'must be greater than or equal to 0',
              },
            ],
          );
        if (patch?.isApply === true) return withScaleOwners(next, scaled, paths);
        return this.track(request, target.resource, existing, next);
      },
      { prepare: 'main' },
    );

    return respond(200, scaleOf(object, paths), form, request.warnings);
  }

  // ---------------------------------------------------------------- checks

  /**
   * The object's name and namespace must match the path. A cluster-scoped object's namespace is
   * cleared.
   */
  private checkNameMatchesPath(object: StoredObject, target: Target, name: string): StoredObject {
    const { metadata } = object;
    const said = metadata.namespace ?? '';
    const namespace = target.resource.declaration.namespaced ? target.namespace : '';
    if (name !== '' && !metadata.name)
      throw badRequest(
        `the name of the object (${name} based on URL) was undeterminable: name must be provided`,
      );
    if (name !== '' && metadata.name !== name)
      throw badRequest(
        `the name of the object (${metadata.name}) does not match the name on the URL (${name})`,
      );
    if (said !== '' && namespace !== '' && said !== namespace)
      throw badRequest(
        'the namespace of the provided object does not match the namespace sent on the request',
      );
    if (said === namespace) return object;
    if (namespace !== '') return withMeta(object, { namespace });

    const { namespace: _, ...clusterScoped } = metadata;
    return { ...object, metadata: clusterScoped };
  }

  /** Records in managedFields which fields this writer set. */
  private track(
    request: ApiRequest,
    resource: ServedResource,
    existing: StoredObject | undefined,
    next: StoredObject,
  ): StoredObject {
    const { declaration } = resource;
    const { subresource } = request.info;
    if (untracked.has(declaration.resource) && request.user.name.startsWith('system:'))
      return keepManaged(existing, next);

    const managers = next.metadata.managedFields;
    // A single empty entry resets managedFields. Tracking stays off until the next apply.
    const isReset =
      existing !== undefined &&
      managers?.length === 1 &&
      Object.keys(managers[0] as object).length === 0;
    const isUnmanaged =
      existing !== undefined &&
      !untracked.has(declaration.resource) &&
      (managers ?? existing.metadata.managedFields ?? []).length === 0;
    if (isReset || isUnmanaged) return withMeta(next, { managedFields: undefined });

    // A field that the client omitted and the server defaulted belongs to the client.
    const whole = subresource === '' ? (declaration.defaults(next) as StoredObject) : next;
    // A no-op update leaves managedFields unchanged.
    if (existing !== undefined && sameContent(whole, existing))
      return next.metadata.resourceVersion === undefined
        ? withMeta(existing, { resourceVersion: undefined })
        : existing;

    const given = managers ?? existing?.metadata.managedFields;
    const carried =
      given === undefined || managers !== undefined
        ? whole
        : withMeta(whole, { managedFields: given });
    const reset = resetFieldsOf(declaration, subresource);
    const tracked = trackUpdate(existing, carried, patchSchemaOf(declaration), {
      manager: request.fieldManager,
      subresource,
      time: formatTime(this.host.clock.wallMs()),
      ...(reset === undefined ? {} : { reset }),
    });

    return withMeta(next, { managedFields: tracked.metadata.managedFields });
  }
}

const unsupportedVerb = (
  { info }: ApiRequest,
  declaration: ServedResource['declaration'],
): ApiError =>
  declaration.custom === undefined
    ? methodNotAllowed()
    : methodNotSupported(declaration, info.verb);

function sameContent(next: StoredObject, existing: StoredObject): boolean {
  const { managedFields: said, resourceVersion: version, ...mine } = next.metadata;
  const { managedFields: owned, resourceVersion: known, ...theirs } = existing.metadata;
  return (
    (version === undefined || version === '' || version === known) &&
    (said === undefined || sameValue(said, owned)) &&
    sameValue({ ...next, metadata: mine }, { ...existing, metadata: theirs })
  );
}

function keepManaged(existing: StoredObject | undefined, next: StoredObject): StoredObject {
  const managedFields = existing?.metadata.managedFields;
  if (managedFields === undefined || next.metadata.managedFields !== undefined) return next;
  return withMeta(next, { managedFields });
}

/** Drops `custom`, because a custom resource's Scale is a built-in kind. */
const plainDeclaration = ({
  custom: _,
  ...declaration
}: ServedResource['declaration']): ServedResource['declaration'] => declaration;

const withoutVersion = (object: StoredObject): StoredObject => {
  const { resourceVersion: _version, ...metadata } = object.metadata;
  return { ...object, metadata };
};
