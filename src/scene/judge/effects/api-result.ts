// A bounded copy of what the API server returned for one of the user's reads.
import type { ApiObject } from '#api/meta/object.ts';
import type { Request } from '../../record/request.ts';

export interface ApiResult {
  readonly type: 'result';
  readonly request: Request;
  readonly count: number;
  /** The first few objects. A table contains only their metadata. */
  readonly objects: readonly ApiObject[];
  /** Empty unless the client asked for a table. `values` has one cell for each of `objects`. */
  readonly columns: readonly {
    readonly name: string;
    readonly isWide: boolean;
    readonly values: readonly string[];
  }[];
}

/** An object, a list or a table. */
interface Body extends Partial<ApiObject> {
  readonly items?: readonly ApiObject[];
  readonly columnDefinitions?: readonly { readonly name: string; readonly priority?: number }[];
  readonly rows?: readonly { readonly cells: readonly unknown[]; readonly object?: ApiObject }[];
}

const maxObjects = 30;

/** Undefined if the body isn't an API object, as with a log or a watch. */
export function readResult(request: Request, body: unknown): ApiResult | undefined {
  const { kind, apiVersion = '', metadata, items, rows, columnDefinitions } = (body ?? {}) as Body;
  if (request.resource === '' || kind === undefined || metadata === undefined) return undefined;

  const result = { type: 'result', request, columns: [] } as const;
  if (kind === 'Table') {
    const first = (rows ?? []).slice(0, maxObjects);
    const columns = (columnDefinitions ?? []).map(({ name, priority = 0 }, at) => ({
      name,
      isWide: priority > 0,
      values: first.map(({ cells }) => String(cells[at] ?? '')),
    }));
    const objects = first.flatMap(({ object }) => object ?? []);
    return { ...result, count: rows?.length ?? 0, objects, columns };
  }

  if (request.verb !== 'list' || items === undefined)
    return { ...result, count: 1, objects: [body as ApiObject] };

  // List items omit their type.
  const type = { apiVersion, kind: kind.replace(/List$/, '') };
  const objects = items.slice(0, maxObjects).map((item) => ({ ...item, ...type }));
  return { ...result, count: items.length, objects };
}
