// The scene that the page's address names. The whole page and an embed read the same parameters
// (docs/embedding.md).
export interface Address {
  /** `apply`, or the id of a ready disaster. */
  readonly story: string | undefined;
  readonly lesson: string | undefined;
  /**
   * A manifest to apply. It travels in the fragment, so that no server sees it or limits its
   * length.
   */
  readonly yaml: string | undefined;
  /** A shell line to run on the simulated laptop. */
  readonly command: string | undefined;
  /** The step to open at, counted from 1. */
  readonly step: number;
}

function parseAddress({ search, hash }: Location): Address {
  const query = new URLSearchParams(search);
  const step = Number(query.get('step'));
  return {
    story: query.get('story') ?? undefined,
    lesson: query.get('lesson') ?? undefined,
    yaml: new URLSearchParams(hash.slice(1)).get('yaml') ?? undefined,
    command: query.get('command') ?? undefined,
    step: Number.isSafeInteger(step) && step > 0 ? step : 1,
  };
}

export const address = parseAddress(location);
export const namesScene = [address.story, address.lesson, address.yaml, address.command].some(
  (part) => part !== undefined,
);

const clusterParameters = ['preset', 'seed', 'nodes', 'story', 'lesson', 'command', 'step'];

/**
 * Whether the address brings a cluster of its own. Any other address opens the one that was worked
 * on.
 */
export const namesCluster =
  namesScene ||
  /^#(run|lesson|task|lesson-files|replay)=/.test(location.hash) ||
  clusterParameters.some((name) => new URLSearchParams(location.search).has(name));

/** Takes the cluster out of the address, and leaves the language and the like. */
export function forgetAddress(): void {
  const url = new URL(location.href);
  for (const name of clusterParameters) url.searchParams.delete(name);
  if (url.hash.startsWith('#run=') || parseAddress(location).yaml !== undefined) url.hash = '';
  history.replaceState(history.state, '', url);
}

/** This page without parameters: the base of every link that it hands out. */
export const pageUrl = location.origin + location.pathname;

/** The parts that a teacher's link can hide with `?hide=a,b`. `design/base.css` hides them. */
export const hideable = ['solutions', 'hints', 'course', 'disasters'] as const;
