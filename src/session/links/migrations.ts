// Converts links from the forms that the page no longer writes.

/** Older links have the position of a camera, which the map no longer has. */
export function migrateLink(link: unknown): unknown {
  if (typeof link !== 'object' || link === null || !('camera' in link)) return link;

  const { camera: _camera, ...rest } = link;
  return rest;
}
