// kubectl's error types and how it prints them (k8s.io/kubectl/pkg/cmd/util CheckErr).
import { quote } from '#lang/go/go-text.ts';
import { isBug } from '#kernel/bugs.ts';
import { ApiError } from '#client/api-error.ts';
import type { Status } from '#api/meta/object.ts';
import type { Task } from '#kernel/task.ts';

/** Printed as `error: message`, unless the message has that prefix already. */
export class CommandError extends Error {
  readonly exitCode: number;
  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** The arguments are valid, but a file that they name is missing or malformed. */
export class InputError extends CommandError {}

/** A manifest couldn't be validated because the server didn't answer. It may well be valid. */
export class SchemaDownloadError extends CommandError {}

/** Printed without the `error: ` prefix, as kubectl does for nested aggregates. */
export class BareError extends InputError {}

/** cmdutil.UsageErrorf. */
export function usageError(command: string, message: string): CommandError {
  return new CommandError(`${message}\nSee '${command} -h' for help and examples`);
}

/** Exits with this code, without printing anything more. */
export class SilentExit extends Error {
  readonly exitCode: number;
  constructor(exitCode: number) {
    super('');
    this.exitCode = exitCode;
  }
}

/** An aggregate of several errors, printed one per line. */
export class ManyErrors extends Error {
  readonly errors: readonly unknown[];
  constructor(errors: readonly unknown[]) {
    super(errors.map(messageOf).join(', '));
    this.errors = errors;
  }
}

/** The kubeconfig is inconsistent. */
export class ConfigError extends Error {}

/** The server's discovery has no such type. `resource` is a resource name, or a kind with its version. */
export class NoResourceMatch extends CommandError {
  readonly resource: string;
  /** The `apiVersion` under which the server does have that kind, or ''. */
  readonly servedVersion: string;
  constructor(
    resource: string,
    message = `the server doesn't have a resource type "${resource}"`,
    servedVersion = '',
  ) {
    super(message);
    this.servedVersion = servedVersion;
    this.resource = resource;
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Throws the single error or an aggregate of several. Does nothing if there are none. */
export function throwAll(errors: readonly unknown[]): void {
  if (errors.length === 1) throw errors[0];
  if (errors.length > 1) throw new ManyErrors(errors);
}

/** Whether this is a network failure from any transport, i.e. it has a code like ECONNREFUSED. */
export function isNetworkError(error: unknown): error is Error & { readonly code: string } {
  return (
    error instanceof Error &&
    !(error instanceof ApiError) &&
    typeof (error as { code?: unknown }).code === 'string'
  );
}

/** Whether kubectl couldn't use its kubeconfig or connect, was denied, or got a server error. */
export function isAccessError(error: unknown): boolean {
  if (error instanceof ApiError) return [401, 403].includes(error.code) || error.code >= 500;
  return error instanceof ConfigError || isNetworkError(error);
}

/** The same error with a different message. */
export function withMessage(error: ApiError, message: string): ApiError {
  return new ApiError({ ...error.status, message } as Status);
}

/** `error when creating "STDIN": ...`, keeping the error's reason. */
export function addSource(verb: string, source: string, error: unknown): unknown {
  if (source === '' || isBug(error)) return error;
  if (error instanceof ApiError)
    return withMessage(error, `error when ${verb} "${source}": ${error.message}`);
  return new CommandError(`error when ${verb} "${source}": ${messageOf(error)}`);
}

function standardMessage(error: unknown): string | undefined {
  if (error instanceof ApiError) {
    if (error.status.reason === 'Unauthorized')
      return `error: You must be logged in to the server (${error.message})`;
    if (error.status.reason !== undefined && error.status.reason !== '')
      return `Error from server (${error.status.reason}): ${error.message}`;
    return `Error from server: ${error.message}`;
  }

  if (isNetworkError(error)) {
    const match = /^\w+ "([^"]*)": ([\s\S]*)$/.exec(error.message);
    const url = match?.[1] ?? '';
    const inner = match?.[2] ?? error.message;
    if (inner.includes('connection refused')) {
      const hostAndPort = url.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
      return `The connection to the server ${hostAndPort} was refused - did you specify the right host or port?`;
    }

    return `Unable to connect to the server: ${inner}`;
  }

  return undefined;
}

function messageForError(error: unknown): string {
  return standardMessage(error) ?? messageOf(error);
}

/** The text for standard error (without a final newline), and the exit code. */
export function explainError(error: unknown): { readonly text: string; readonly code: number } {
  if (error instanceof ManyErrors && error.errors.length === 1)
    return explainError(error.errors[0]);
  if (error instanceof SilentExit) return { text: '', code: error.exitCode };
  if (error instanceof ManyErrors)
    return { text: error.errors.map(messageForError).join('\n'), code: 1 };
  if (error instanceof ApiError && error.status.reason === 'Invalid')
    return { text: invalidText(error.status), code: 1 };
  if (error instanceof ConfigError)
    return { text: `Error in configuration: ${error.message}`, code: 1 };

  const standard = standardMessage(error);
  if (standard !== undefined) return { text: standard, code: 1 };

  const message = messageOf(error);
  const code = error instanceof CommandError ? error.exitCode : 1;
  return {
    text:
      message.startsWith('error: ') || message === '' || error instanceof BareError
        ? message
        : `error: ${message}`,
    code,
  };
}

function invalidText(status: Status): string {
  const details = status.details;
  let text = 'The request is invalid';
  if (details === undefined)
    return status.message === undefined || status.message === ''
      ? text
      : `${text}: ${status.message}`;

  const causes = [
    ...new Set(
      (details.causes ?? []).map((cause) => `${cause.field ?? ''}: ${cause.message ?? ''}`),
    ),
  ];
  if ((details.kind ?? '') !== '' || (details.name ?? '') !== '')
    text = `The ${details.kind ?? ''} ${quote(details.name ?? '')} is invalid`;
  else if ((status.message ?? '') !== '' && causes.length === 0) text += `: ${status.message}`;
  if (causes.length === 0) return text;
  if (causes.length === 1) return `${text}: ${causes[0]}`;
  return `${text}: \n${causes.map((cause) => `* ${cause}`).join('\n')}`;
}

/**
 * Returns the task's error, or null. A spawned task needs this, because an exception would end the
 * process.
 */
export function* catchError(task: Task<void>): Task<unknown> {
  try {
    yield* task;
    return null;
  } catch (error) {
    return error;
  }
}
