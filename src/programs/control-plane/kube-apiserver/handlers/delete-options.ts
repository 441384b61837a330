// Reads DeleteOptions from the body or, for old clients, from the query.
import { decodeObject } from '#api/meta/decode.ts';
import { definedFields, nonEmpty } from '#lib/defined-fields.ts';
import type { ApiRequest, DeleteOptions } from '../registry/request.ts';
import { badRequest } from '../status.ts';
import { readBody } from './decode.ts';

const kind = 'DeleteOptions';

/** Throws 400 if the body is not valid DeleteOptions. */
export function readDeleteOptions(request: ApiRequest): DeleteOptions {
  const body = request.http.body === undefined ? {} : fromBody(readBody(request, kind));
  if (Object.keys(body).some((field) => field !== 'kind' && field !== 'apiVersion')) return body;

  const { query } = request.info;
  const grace = query.get('gracePeriodSeconds');
  const policy = query.get('propagationPolicy');
  const dryRun = query.all('dryRun').filter((value) => value !== '');
  return definedFields({
    gracePeriodSeconds: grace === undefined ? undefined : Number(grace),
    propagationPolicy:
      policy === undefined
        ? undefined
        : (policy as NonNullable<DeleteOptions['propagationPolicy']>),
    orphanDependents:
      query.get('orphanDependents') === undefined ? undefined : query.bool('orphanDependents'),
    dryRun: nonEmpty(dryRun),
  });
}

function fromBody(value: unknown): DeleteOptions {
  const givenKind = (value as { readonly kind?: unknown } | null)?.kind ?? kind;
  if (givenKind !== kind) throw badRequest('decoded object cannot be converted to DeleteOptions');

  const { object, error } = decodeObject<DeleteOptions>(value, 'meta.v1.DeleteOptions');
  if (error !== undefined) throw badRequest(error);
  return object;
}
