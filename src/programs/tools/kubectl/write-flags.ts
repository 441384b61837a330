// The --validate and --dry-run flags, shared by all commands that write.
import { ApiError } from '#client/api-error.ts';
import type { Task } from '#kernel/task.ts';
import { CommandError, messageOf, SchemaDownloadError } from './errors.ts';
import { parseBool } from '#client/pflag.ts';
import { quote } from '#lang/go/go-text.ts';
import type { Kubectl } from './kubectl.ts';
import type { OpenApiIndex } from './discovery.ts';

/**
 * Checks the server's OpenAPI for whether the kind supports fieldValidation, as kubectl does before
 * relying on server-side validation.
 */
export function* verifySupport(k: Kubectl, apiVersion: string, source: string): Task<void> {
  const group = apiVersion.includes('/') ? `apis/${apiVersion}` : `api/${apiVersion}`;
  try {
    if (!k.openapiSeen.has(''))
      k.openapiSeen.set('', yield* k.call('GET', '/openapi/v3', { query: { timeout: '32s' } }));
    if (k.openapiSeen.has(group)) return;

    const root = k.openapiSeen.get('') as OpenApiIndex | undefined;
    const url = root?.paths?.[group]?.serverRelativeURL;
    if (url === undefined) return;
    k.openapiSeen.set(group, yield* k.call('GET', url, { query: { timeout: '32s' } }));
  } catch (error) {
    if (error instanceof ApiError) {
      // The server has no OpenAPI v3, so skip the check and let the request itself fail if it's
      // invalid.
      k.openapiSeen.set('', k.openapiSeen.get('') ?? {});
      return;
    }

    throw new SchemaDownloadError(
      `error validating "${source}": error validating data: failed to download openapi: ${messageOf(error)}; if you choose to ignore these errors, turn validation off with --validate=false`,
    );
  }
}

export function validationOf(k: Kubectl): 'strict' | 'warn' | 'ignore' {
  const text = k.flags.string('validate');
  if (text === 'true' || text === 'strict') return 'strict';
  if (text === 'warn') return 'warn';
  if (text === 'false' || text === 'ignore') return 'ignore';
  throw new CommandError(
    `invalid - validate option ${quote(text)}; must be one of: strict (or true), warn, ignore (or false)`,
  );
}

export function fieldValidation(mode: 'strict' | 'warn' | 'ignore'): string {
  if (mode === 'strict') return 'Strict';
  return mode === 'warn' ? 'Warn' : 'Ignore';
}

export function dryRunOf(k: Kubectl): 'none' | 'client' | 'server' {
  const text = k.flags.string('dry-run');
  if (text === 'client' || text === 'server' || text === 'none') return text;
  if (text === 'unchanged') {
    k.klog(
      'W',
      'helpers.go:719] --dry-run is deprecated and can be replaced with --dry-run=client.',
    );

    return 'client';
  }

  const flag = parseBool(text);
  if (flag !== undefined) {
    const instead = flag ? 'client' : 'none';
    k.klog(
      'W',
      `helpers.go:733] --dry-run=${text} is deprecated (boolean value) and can be replaced with --dry-run=${instead}.`,
    );

    return instead;
  }

  throw new CommandError(`Invalid dry-run value (${text}). Must be "none", "server", or "client".`);
}

/** The suffix ` (dry run)` or ` (server dry run)`. */
export function dryRunSuffix(mode: 'none' | 'client' | 'server'): string {
  if (mode === 'client') return ' (dry run)';
  return mode === 'server' ? ' (server dry run)' : '';
}
