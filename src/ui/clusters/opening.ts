// Chooses the page's initial run: the one in a link, or a new one with the preset from the URL.
import { maxPageNodes, newRun } from '#session/run/opening.ts';
import { presetNames } from '#actions/run.ts';
import type { RunToOpen } from './read-run.ts';
import type { Page } from '../store/page.ts';

/**
 * Parses the run in a `#run=` fragment with `readRun`, which is loaded on demand. Undefined for any
 * other fragment or an invalid link.
 */
export async function linkedRun(
  page: Page,
  hash: string,
  isFirst: boolean,
): Promise<RunToOpen | undefined> {
  if (!hash.startsWith('#run=')) return undefined;

  const { readRun } = await import('./read-run.ts');
  return readRun(page, hash, isFirst);
}

/**
 * The run from the link in the URL. Without a valid link, a new run with the URL's preset, seed and
 * nodes.
 */
export async function openingRun(page: Page): Promise<RunToOpen> {
  const linked = await linkedRun(page, page.address.hash, true);
  if (linked !== undefined) return linked;

  const query = new URLSearchParams(page.address.search);
  const preset = presetNames.find((name) => name === query.get('preset')) ?? 'default';
  const seed = Number(query.get('seed') ?? 1);
  const nodes = Number(query.get('nodes') ?? 0);
  return {
    run: newRun(
      preset,
      Number.isSafeInteger(seed) && seed >= 0 ? seed : 1,
      nodes >= 1 ? Math.min(Math.floor(nodes), maxPageNodes) : undefined,
    ),
    options: {},
  };
}
