// An error response from the API server, thrown with the server's Status.
import { definedFields } from '#lib/defined-fields.ts';
import type { Status } from '#api/meta/object.ts';
import { NetworkError } from '#kernel/network/network-error.ts';
import { PlainError } from '#kernel/plain-error.ts';
import type { Task } from '#kernel/task.ts';

export class ApiError extends PlainError {
  readonly status: Status;
  readonly code: number;

  constructor(status: Status) {
    super(status.message ?? status.reason ?? 'unknown error');
    this.name = 'ApiError';
    this.status = status;
    this.code = status.code ?? 500;
  }

  get reason(): string {
    return this.status.reason ?? '';
  }
}

/** The body of an error response. An empty `reason` is left out. */
export function failureStatus(
  code: number,
  reason: string,
  message: string,
  details?: Status['details'],
): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    ...definedFields({ reason: reason || undefined, details }),
    code,
  };
}

const hasReason = (error: unknown, reason: string, code?: number): boolean =>
  error instanceof ApiError &&
  (error.reason === reason || (error.reason === '' && error.code === code));

export const isApiError = (error: unknown): error is ApiError => error instanceof ApiError;
export const isNotFound = (error: unknown): boolean => hasReason(error, 'NotFound', 404);
export const isAlreadyExists = (error: unknown): boolean => hasReason(error, 'AlreadyExists');
export const isConflict = (error: unknown): boolean => hasReason(error, 'Conflict', 409);
export const isUnauthorized = (error: unknown): boolean => hasReason(error, 'Unauthorized', 401);
export const isInvalid = (error: unknown): boolean => hasReason(error, 'Invalid', 422);
export const isTooManyRequests = (error: unknown): boolean =>
  hasReason(error, 'TooManyRequests', 429);
/** The requested resource version was compacted, or the continue token is too old. */
export const isExpired = (error: unknown): boolean =>
  hasReason(error, 'Expired', 410) || hasReason(error, 'Gone', 410);
/** The namespace is being deleted and doesn't accept new objects. */
export const isNamespaceTerminating = (error: unknown): boolean =>
  error instanceof ApiError &&
  error.code === 403 &&
  (error.status.details?.causes ?? []).some((cause) => cause.reason === 'NamespaceTerminating');

/**
 * Whether a request failed in an expected way: with an error response or a network error. Any other
 * error is a bug.
 */
export const isRequestError = (error: unknown): error is ApiError | NetworkError =>
  error instanceof ApiError || error instanceof NetworkError;

/**
 * Runs a request, and returns undefined if it fails in the expected way: `yield*
 * ignoring(isNotFound, client.delete(...))`.
 */
export function* ignoring<T>(
  isExpected: (error: unknown) => boolean,
  request: Task<T>,
): Task<T | undefined> {
  try {
    return yield* request;
  } catch (error) {
    if (isExpected(error)) return undefined;
    throw error;
  }
}
