// Groups the modules needed for first paint into a few chunks: page-only ones, and those shared
// with figures. A figure must never load the page-only chunks.
import { normalizePath, type Rolldown } from 'vite';

type ModuleInfoOf = (id: string) => Rolldown.ModuleInfo | null;

/**
 * Whether the module is reachable from the entry through the kind of imports that `importersOf`
 * follows.
 */
function isReached(
  id: string,
  entry: string,
  infoOf: ModuleInfoOf,
  importersOf: (info: Rolldown.ModuleInfo) => readonly string[],
): boolean {
  const seen = new Set([id]);
  for (const each of seen) {
    if (normalizePath(each).endsWith(`/${entry}`)) return true;

    const info = infoOf(each);
    for (const importer of info === null ? [] : importersOf(info)) seen.add(importer);
  }

  return false;
}

const atOnce = ({ importers }: Rolldown.ModuleInfo) => importers;
const atAnyTime = (info: Rolldown.ModuleInfo) => [...info.importers, ...info.dynamicImporters];

const group = (name: string, isForFigures: boolean) => ({
  name(id: string, context: { getModuleInfo: ModuleInfoOf }): string | null {
    const infoOf = (each: string) => context.getModuleInfo(each);
    const isMember =
      isReached(id, 'index.html', infoOf, atOnce) &&
      isReached(id, 'figure.html', infoOf, atAnyTime) === isForFigures;

    return isMember ? name : null;
  },
  priority: Number(isForFigures),
});

export const firstChunks = [group('common', true), group('page', false)];
