// A host may keep each release under `/v1.2.3/`. Such a page shares its origin with newer ones, and
// leaves their data alone (decision 461).

/** `/v1.2.3/` on a pinned page, else ''. */
export const pinnedFolder =
  /\/v\d+\.\d+\.\d+\/(?=[^/]*$)/.exec(globalThis.location?.pathname ?? '')?.[0] ?? '';
export const isPinned = pinnedFolder !== '';
