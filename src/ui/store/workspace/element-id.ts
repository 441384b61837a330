// The ids of what can be selected in a picture.

/**
 * Anything on the graph that can be selected. `id` is a record's id, e.g. `machine:w1-k8s`,
 * `process:m-k8s/etcd`, `pod:<uid>`, `wire:...`. A dot is `message:<event>` or `call:<event>`.
 */
export type SelectableId = string;

/** Splits `table:rest`, and `rest` into `machine/process`. `process` is empty without a slash. */
export function parseElementId(id: SelectableId): {
  readonly table: string;
  readonly machine: string;
  readonly process: string;
  readonly rest: string;
} {
  const colon = id.indexOf(':');
  const table = id.slice(0, colon);
  const rest = id.slice(colon + 1);
  const slash = rest.indexOf('/');
  return {
    table,
    rest,
    machine: slash < 0 ? rest : rest.slice(0, slash),
    process: slash < 0 ? '' : rest.slice(slash + 1),
  };
}
