// The translations that this thread has loaded. They only affect how a sentence is worded, never
// the simulation. Whoever shows a language adds its catalog first (decision 31).
import type { Template } from './text.ts';

/** Translations by the key of their text. */
export type Catalog = Readonly<Record<string, Template>>;

const catalogs = new Map<string, Catalog>();

/** A language's catalog may arrive in several parts. */
export function addCatalog(language: string, part: Catalog): void {
  catalogs.set(language, Object.assign(Object.create(null), catalogs.get(language), part));
}

/** All parts that were added, or undefined if there are none. English has no catalog. */
export const catalogOf = (language: string): Catalog | undefined => catalogs.get(language);
