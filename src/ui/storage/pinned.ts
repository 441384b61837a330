// A host may serve each release under `/v1.2.3/`. Such a page shares its origin with newer ones,
// and doesn't touch their data (decision 13).

/** `/v1.2.3/` for the path of a pinned page, or else ''. */
export const pinnedFolderOf = (pathname: string): string =>
  /\/v\d+\.\d+\.\d+\/(?=[^/]*$)/.exec(pathname)?.[0] ?? '';
