// Comparators that produce the same order in every engine, unlike localeCompare.

/** Strings compare by UTF-16 code units. */
export function ascending<T extends string | number | bigint>(a: T, b: T): -1 | 0 | 1 {
  if (a < b) return -1;
  return a > b ? 1 : 0;
}

/** A comparator that moves the items that pass the test to the front. */
export const first =
  <T>(test: (item: T) => boolean) =>
  (a: T, b: T): number =>
    Number(test(b)) - Number(test(a));
