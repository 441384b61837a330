// Objects of any kind, as the commands pass them between files, patches and printers.
import type { ApiObject, Json } from '#api/meta/object.ts';
import type { JsonObject } from '#lib/json.ts';

type TypeMeta = Pick<ApiObject, 'apiVersion' | 'kind'>;

/**
 * The server omits apiVersion and kind in list items and in some responses. The object's own values
 * take precedence.
 */
export const withKindOf = <T extends object>(
  { apiVersion, kind }: TypeMeta,
  object: T,
): T & TypeMeta => ({ apiVersion, kind, ...object });

/** Every API object is JSON, but TypeScript can't infer that for an interface. */
export const asJson = (object: object): JsonObject => object as JsonObject;

/** An object after a patch or the user's edit. Only the server checks it. */
export const asObject = (value: Json): ApiObject => value as unknown as ApiObject;

/** The items of a List; undefined for any other value. */
export function itemsOfList(value: unknown): readonly object[] | undefined {
  const { kind, items } = (value ?? {}) as { readonly kind?: unknown; readonly items?: unknown };
  return typeof kind === 'string' && kind.endsWith('List') && Array.isArray(items)
    ? items
    : undefined;
}
