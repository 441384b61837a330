// A request with the data that the server's stages add to it.
import { memoize } from '#lib/memoize.ts';
import type { HttpRequest } from '#wire/http/http.ts';
import type { RequestInfo } from '../request-info.ts';
import type { User } from '../stages/user.ts';
import type { StoredObject } from '../storage/watch-cache.ts';

export interface ApiRequest {
  readonly http: HttpRequest;
  readonly info: RequestInfo;
  readonly user: User;
  readonly dryRun: boolean;
  /** The manager for managedFields: the fieldManager parameter, or else the user agent's prefix. */
  readonly fieldManager: string;
  readonly fieldValidation: 'Strict' | 'Warn' | 'Ignore';
  /** Messages for Warning headers. */
  readonly warnings: string[];
  /** Audit annotations added by the stages. */
  readonly annotations: Map<string, string>;
}

export function createApiRequest(http: HttpRequest, info: RequestInfo, user: User): ApiRequest {
  const validation = info.query.get('fieldValidation');
  return {
    http,
    info,
    user,
    dryRun: info.query.all('dryRun').includes('All'),
    fieldManager:
      info.query.get('fieldManager') || nameOfAgent(http.headers['user-agent'] ?? '') || 'unknown',
    fieldValidation: validation === 'Strict' || validation === 'Ignore' ? validation : 'Warn',
    warnings: [],
    annotations: new Map(),
  };
}

/** The user agent up to its first slash, limited to 128 printable characters. */
const nameOfAgent = memoize((agent: string): string =>
  [...(agent.split('/')[0] as string).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '')].slice(0, 128).join(''),
);

export interface DeleteOptions {
  readonly gracePeriodSeconds?: number;
  readonly orphanDependents?: boolean;
  readonly propagationPolicy?: 'Orphan' | 'Background' | 'Foreground';
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
  readonly dryRun?: readonly string[];
}

/** Whether two JSON values are equal. Shared parts are compared by identity. */
export function sameValue(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  if (Array.isArray(a) && Array.isArray(b)) {
    if (a.length !== b.length) return false;
    for (let i = 0; i < a.length; i++) if (!sameValue(a[i], b[i])) return false;
    return true;
  }

  const x = a as Record<string, unknown>;
  const y = b as Record<string, unknown>;
  let count = 0;
  for (const key in x) {
    if (x[key] === undefined) continue;
    count++;
    if (!sameValue(x[key], y[key])) return false;
  }

  for (const key in y) if (y[key] !== undefined) count--;
  return count === 0;
}

export const withMeta = (object: StoredObject, metadata: object): StoredObject => ({
  ...object,
  metadata: { ...object.metadata, ...metadata },
});
