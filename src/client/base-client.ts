// Turns the verbs of an ApiClient into requests by path. A subclass decides how to send them.
import type { ApiObject, ListOf, Status } from '#api/meta/object.ts';
import type { Task } from '#kernel/task.ts';
import type { HttpResponse } from '#wire/http/http.ts';
import type {
  ApiClient,
  ApiStream,
  PatchType,
  RawResponse,
  RequestOptions,
  ResourceRef,
} from './contract.ts';

/** `/api/v1`, `/apis/apps/v1` */
function groupPath(ref: Pick<ResourceRef, 'group' | 'version'>): string {
  return ref.group === '' ? `/api/${ref.version}` : `/apis/${ref.group}/${ref.version}`;
}

export function resourcePath(
  ref: ResourceRef,
  namespace: string,
  name?: string,
  subresource?: string,
): string {
  let path = groupPath(ref);
  if (namespace !== '') path += `/namespaces/${namespace}`;
  path += `/${ref.resource}`;
  if (name !== undefined) path += `/${name}`;
  if (subresource !== undefined && subresource !== '') path += `/${subresource}`;
  return path;
}

export abstract class BaseClient implements ApiClient {
  /** Sends one request. Throws ApiError for status >= 400. */
  abstract request(
    method: string,
    path: string,
    body: unknown,
    options: RequestOptions | undefined,
  ): Task<HttpResponse>;

  abstract stream(
    method: string,
    path: string,
    options?: RequestOptions & { readonly body?: unknown },
  ): Task<ApiStream>;

  *get<T extends ApiObject>(
    ref: ResourceRef,
    namespace: string,
    name: string,
    options?: RequestOptions,
  ): Task<T> {
    return (yield* this.request('GET', resourcePath(ref, namespace, name), undefined, options))
      .body as T;
  }

  *list<T extends ApiObject>(
    ref: ResourceRef,
    namespace: string,
    options?: RequestOptions,
  ): Task<ListOf<T>> {
    return (yield* this.request('GET', resourcePath(ref, namespace), undefined, options))
      .body as ListOf<T>;
  }

  *create<T extends ApiObject>(
    ref: ResourceRef,
    namespace: string,
    object: T,
    options?: RequestOptions,
  ): Task<T> {
    return (yield* this.request('POST', resourcePath(ref, namespace), object, options)).body as T;
  }

  *update<T extends ApiObject>(
    ref: ResourceRef,
    namespace: string,
    object: T,
    options?: RequestOptions,
  ): Task<T> {
    return (yield* this.request(
      'PUT',
      resourcePath(ref, namespace, object.metadata.name),
      object,
      options,
    )).body as T;
  }

  *updateStatus<T extends ApiObject>(
    ref: ResourceRef,
    namespace: string,
    object: T,
    options?: RequestOptions,
  ): Task<T> {
    return (yield* this.request(
      'PUT',
      resourcePath(ref, namespace, object.metadata.name, 'status'),
      object,
      options,
    )).body as T;
  }

  *patch<T extends ApiObject>(
    ref: ResourceRef,
    namespace: string,
    name: string,
    type: PatchType,
    patch: unknown,
    options?: RequestOptions & { readonly subresource?: string },
  ): Task<T> {
    const path = resourcePath(ref, namespace, name, options?.subresource);
    return (yield* this.request('PATCH', path, patch, {
      ...options,
      headers: { ...options?.headers, 'content-type': type },
    })).body as T;
  }

  *delete(
    ref: ResourceRef,
    namespace: string,
    name: string,
    deleteOptions?: object,
    options?: RequestOptions,
  ): Task<ApiObject | Status> {
    return (yield* this.request(
      'DELETE',
      resourcePath(ref, namespace, name),
      deleteOptions,
      options,
    )).body as ApiObject | Status;
  }

  *subresource<T>(
    method: 'GET' | 'POST' | 'PUT',
    ref: ResourceRef,
    namespace: string,
    name: string,
    subresource: string,
    body?: unknown,
    options?: RequestOptions,
  ): Task<T> {
    return (yield* this.request(
      method,
      resourcePath(ref, namespace, name, subresource),
      body,
      options,
    )).body as T;
  }

  *raw(
    method: string,
    path: string,
    options?: RequestOptions & { readonly body?: unknown },
  ): Task<RawResponse> {
    const response = yield* this.request(method, path, options?.body, options);

    return { status: response.status, headers: response.headers, body: response.body };
  }
}
