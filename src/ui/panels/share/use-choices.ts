// Reads and changes Share's saved options from a component.
import type { Run } from '#actions/run.ts';
import { stored } from '../../storage/registry.ts';
import type { RunOptions, ShareOptions } from '../../storage/share.ts';
import { usePage } from '../../store/hooks/use-page.ts';
import { useStored } from '../../store/hooks/use-stored.ts';
import { choicesFor, choose, chooseFor } from './share-choices.ts';

export function useOptions() {
  const page = usePage();
  return [
    useStored(stored.share),
    (changes: Partial<ShareOptions>) => choose(page, changes),
  ] as const;
}

/** The options that belong to the cluster with this run. */
export function useRunOptions(run: Run) {
  const page = usePage();
  useStored(stored.share);
  return [choicesFor(page, run), (changes: RunOptions) => chooseFor(page, run, changes)] as const;
}

export const useScripts = () => useStored(stored.figureScripts);
