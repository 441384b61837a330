// The `continue` token of a paginated list, and the error for one that has expired.
import { decodeBase64Url, encodeBase64Url } from '#lib/base64.ts';
import { ApiError } from '#client/api-error.ts';
import { badRequest, expired } from '../status.ts';
import type { ListOptions } from './list-options.ts';

/** The revision and key at which a continued or exact list starts; undefined for a current list. */
export function historicalStart({
  token,
  match,
  resourceVersion,
  limit,
}: ListOptions): { readonly revision: number; readonly after: string } | undefined {
  if (token !== '') return readToken(token);

  const exact = match === 'Exact' || (match === '' && limit > 0);
  return exact && resourceVersion !== '' && resourceVersion !== '0'
    ? { revision: Number(resourceVersion), after: '' }
    : undefined;
}

/** In a continue token, means that the rest of the list is read at the latest revision. */
export const anyRevision = -1;

/**
 * The error for a compacted continue token. It carries a new token for the same key at the latest
 * revision.
 */
export function tooOld({ after }: { readonly after: string }): ApiError {
  if (after === '') return expired('The resourceVersion for the provided list is too old.');

  const { status } = expired(
    'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.',
  );

  return new ApiError({ ...status, metadata: { continue: writeToken(anyRevision, after) } });
}

export const writeToken = (revision: number, after: string): string =>
  encodeBase64Url(JSON.stringify({ v: 'meta.k8s.io/v1', rv: revision, start: `${after}\0` }));

function readToken(token: string): { revision: number; after: string } {
  const bytes = decodeBase64Url(token);
  if (bytes === undefined) throw badToken(': illegal base64 data');

  let parsed: { readonly v?: unknown; readonly rv?: unknown; readonly start?: unknown };
  try {
    parsed = JSON.parse(bytes) as typeof parsed;
  } catch {
    throw badToken(': no JSON');
  }

  if (typeof parsed !== 'object' || parsed === null) throw badToken(': no JSON object');

  const { v, rv, start } = parsed;
  if (v !== 'meta.k8s.io/v1')
    throw badToken(
      `: server does not recognize this encoded version ${typeof v === 'string' ? v : ''}`,
    );
  if (!Number.isInteger(rv) || rv === 0)
    throw badToken(': incorrect encoded start resourceVersion (version meta.k8s.io/v1)');
  if (typeof start !== 'string' || start === '')
    throw badToken(': encoded start key empty (version meta.k8s.io/v1)');
  if (/(^|\/)(\.{1,2}(\/|$)|\/)/.test(start)) throw badToken(`: ${start}`);
  return { revision: Number(rv), after: start.replace(/\0$/, '') };
}

const badToken = (why: string): ApiError =>
  badRequest(`invalid continue token: continue key is not valid${why}`);
