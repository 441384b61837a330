// Builds the ApiErrors of a real server, with the same messages.
import { quote } from '#lang/go/go-text.ts';
import type { FieldError } from '#api/contract.ts';
import { definedFields, omitEmpty } from '#lib/defined-fields.ts';
import type { Status } from '#api/meta/object.ts';
import { ApiError, failureStatus } from '#client/api-error.ts';

export interface ResourceName {
  readonly group: string;
  readonly resource: string;
}

/** `deployments.apps`, `pods` */
const qualified = ({ group, resource }: ResourceName): string =>
  group === '' ? resource : `${resource}.${group}`;

export const failure = (...status: Parameters<typeof failureStatus>): ApiError =>
  new ApiError(failureStatus(...status));

const statusDetails = (
  { group, resource }: ResourceName,
  name?: string,
): NonNullable<Status['details']> => ({
  ...omitEmpty({ name, group }),
  kind: resource,
});

export const notFound = (of: ResourceName, name: string): ApiError =>
  failure(404, 'NotFound', `${qualified(of)} "${name}" not found`, statusDetails(of, name));
export const alreadyExists = (of: ResourceName, name: string, isGoing = false): ApiError =>
  failure(
    409,
    'AlreadyExists',
    `${isGoing ? 'object is being deleted: ' : ''}${qualified(of)} "${name}" already exists`,
    statusDetails(of, name),
  );
/** Generated names collided too many times. */
export const generateNameConflict = (of: ResourceName, name: string): ApiError =>
  failure(
    409,
    'AlreadyExists',
    `${qualified(of)} "${name}" already exists, the server was not able to generate a unique name for the object`,
    { ...statusDetails(of, name), retryAfterSeconds: 1 },
  );
export const conflict = (
  of: ResourceName,
  name: string,
  why = 'the object has been modified; please apply your changes to the latest version and try again',
): ApiError =>
  failure(
    409,
    'Conflict',
    `Operation cannot be fulfilled on ${qualified(of)} "${name}": ${why}`,
    statusDetails(of, name),
  );
export const forbidden = (of: ResourceName, name: string, why: string): ApiError => {
  const subject = name === '' ? qualified(of) : `${qualified(of)} "${name}"`;
  return failure(
    403,
    'Forbidden',
    qualified(of) === '' ? `forbidden: ${why}` : `${subject} is forbidden: ${why}`,
    statusDetails(of, name),
  );
};

export const forbiddenPath = (why: string): ApiError =>
  failure(403, 'Forbidden', `forbidden: ${why}`, {});
export const unauthorized = (): ApiError => failure(401, 'Unauthorized', 'Unauthorized');
/** The kubelet rejected the API server, not the user. */
export const refusedByKubelet = (code: 401 | 403, text: string): ApiError =>
  code === 401
    ? failure(401, 'Unauthorized', 'the server has asked for the client to provide credentials')
    : failure(403, 'Forbidden', text);
export const badRequest = (message: string): ApiError => failure(400, 'BadRequest', message);
/** The error for built-in kinds. Custom resources have a different message. */
export const methodNotSupported = (of: ResourceName, verb: string): ApiError =>
  failure(
    405,
    'MethodNotAllowed',
    `${verb} is not supported on resources of kind "${qualified(of)}"`,
    statusDetails(of),
  );
export const methodNotAllowed = (): ApiError =>
  failure(
    405,
    'MethodNotAllowed',
    'the server does not allow this method on the requested resource',
    {},
  );
export const definitionTerminating = (of: ResourceName, verb: string): ApiError =>
  failure(
    405,
    'MethodNotAllowed',
    `${verb} not allowed while custom resource definition is terminating`,
    statusDetails(of),
  );
export const resourceNotFound = (): ApiError =>
  failure(404, 'NotFound', 'the server could not find the requested resource', {});
export const tooLargeRequest = (message: string): ApiError =>
  failure(413, 'RequestEntityTooLarge', `Request entity too large: ${message}`);
export const notAcceptable = (accepted: string): ApiError =>
  failure(406, 'NotAcceptable', `only the following media types are accepted: ${accepted}`);
export const unsupportedMediaType = (accepted: string): ApiError =>
  failure(
    415,
    'UnsupportedMediaType',
    `the body of the request was in an unknown format - accepted media types include: ${accepted}`,
  );
/** An error that upstream does not wrap in a Status: 500 without a reason. */
export const plainError = (message: string): ApiError => failure(500, '', message);
export const internalError = (message: string): ApiError =>
  failure(500, 'InternalError', `Internal error occurred: ${message}`, { causes: [{ message }] });
/** An error that has no Kubernetes reason, e.g. an error from etcd. */
export const unknownError = (message: string, code = 500): ApiError => failure(code, '', message);
export const timeout = (message: string, retryAfterSeconds = 0): ApiError =>
  failure(
    504,
    'Timeout',
    `Timeout: ${message}`,
    retryAfterSeconds === 0 ? {} : { retryAfterSeconds },
  );
export const serverTimeout = (
  of: ResourceName,
  operation: string,
  retryAfterSeconds = 2,
): ApiError =>
  failure(
    500,
    'ServerTimeout',
    `The ${operation} operation against ${qualified(of)} could not be completed at this time, please try again.`,
    { ...statusDetails(of), name: operation, retryAfterSeconds },
  );
export const serviceUnavailable = (message: string): ApiError =>
  failure(503, 'ServiceUnavailable', message);
export const tooManyRequests = (
  message: string,
  retryAfterSeconds: number,
  causes?: NonNullable<Status['details']>['causes'],
): ApiError =>
  failure(
    429,
    'TooManyRequests',
    message,
    definedFields({ causes, retryAfterSeconds: retryAfterSeconds || undefined }),
  );
export const expired = (message: string): ApiError => failure(410, 'Expired', message);
export const resourceVersionTooLarge = (wanted: number, current: number): ApiError =>
  failure(504, 'Timeout', `Timeout: Too large resource version: ${wanted}, current: ${current}`, {
    causes: [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }],
    retryAfterSeconds: 1,
  });
export const namespaceTerminating = (
  of: ResourceName,
  name: string,
  namespace: string,
): ApiError => {
  const base = forbidden(
    of,
    name,
    `unable to create new content in namespace ${namespace} because it is being terminated`,
  ).status;

  return new ApiError({
    ...base,
    details: {
      ...base.details,
      causes: [
        {
          reason: 'NamespaceTerminating',
          message: `namespace ${namespace} is being terminated`,
          field: 'metadata.namespace',
        },
      ],
    },
  });
};

const reasons: Readonly<Record<FieldError['type'], string>> = {
  Required: 'FieldValueRequired',
  Invalid: 'FieldValueInvalid',
  NotSupported: 'FieldValueNotSupported',
  Duplicate: 'FieldValueDuplicate',
  Forbidden: 'FieldValueForbidden',
  TooLong: 'FieldValueTooLong',
  TooMany: 'FieldValueTooMany',
  NotFound: 'FieldValueNotFound',
  InternalError: 'InternalError',
  TypeInvalid: 'FieldValueTypeInvalid',
};

/**
 * `Deployment.apps "web" is invalid: [...]`. `format` prints one problem with its field, and
 * `formatBody` prints it without.
 */
export function invalid(
  group: string,
  kind: string,
  name: string,
  errors: readonly FieldError[],
  format: (error: FieldError) => string,
): ApiError {
  // Remove duplicates, like apimachinery's ToAggregate.
  const texts: string[] = [];
  for (const error of errors) {
    const text = format(error);
    if (!texts.includes(text)) texts.push(text);
  }

  const list = texts.length === 1 ? texts[0] : `[${texts.join(', ')}]`;
  const causes = errors.map((error) => {
    const text = format(error);
    const prefix = `${error.field}: `;
    return {
      reason: reasons[error.type],
      message: text.startsWith(prefix) ? text.slice(prefix.length) : text,
      field: error.field,
    };
  });

  return failure(
    422,
    'Invalid',
    `${group === '' ? kind : `${kind}.${group}`} ${quote(name)} is invalid: ${list}`,
    {
      ...definedFields({
        name: name || undefined,
        group: group || undefined,
        kind: kind || undefined,
      }),
      causes,
    },
  );
}

export const success = (details?: Status['details']): Status => ({
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Success',
  ...(details === undefined ? {} : { details }),
});
