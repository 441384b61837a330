// What the user has typed and chosen in Share. It's saved on this device, apart from a draft's
// captions, which are in their cluster's record.
import type { Run } from '#actions/run.ts';
import { shopRun } from '#session/run/opening.ts';
import { stored } from '../../storage/registry.ts';
import type { RunOptions, ShareOptions } from '../../storage/share.ts';
import type { Page } from '../../store/page.ts';
import { historyKey } from '#actions/history-key.ts';

const maxRuns = 50;

export const newScriptId = (): string =>
  `script-${crypto.getRandomValues(new Uint32Array(1)).join()}`;

export function choose({ storage }: Page, changes: Partial<ShareOptions>): void {
  storage.update(stored.share, (options) => ({ ...options, ...changes }));
}

/** What was chosen for this run, or earlier in its history. */
export function choicesFor({ storage }: Page, run: Run): RunOptions {
  const { runs } = storage.read(stored.share);
  const exact = runs[historyKey(run)];
  if (exact !== undefined) return exact;

  // Every cluster begins like this, so what was chosen there isn't about this one.
  const common = run.start === 'shop' ? shopRun().inputs.length : 0;
  for (let count = run.inputs.length - 1; count > common; count--) {
    const earlier = runs[historyKey(run, count)];
    if (earlier === undefined) continue;

    // The user agreed to include a shorter run. An example that they only looked at gives way.
    const isEdited = (earlier.source ?? '') in storage.read(stored.figureScripts);
    return { ...earlier, source: isEdited ? earlier.source : undefined, includesRun: false };
  }

  return {};
}

export function chooseFor(page: Page, run: Run, changes: RunOptions): void {
  const key = historyKey(run);
  const { [key]: _replaced, ...others } = page.storage.read(stored.share).runs;
  const latest = Object.fromEntries(Object.entries(others).slice(1 - maxRuns));
  choose(page, { runs: { ...latest, [key]: { ...choicesFor(page, run), ...changes } } });
}

/** `before` is the text that was edited. If another tab has replaced that, both versions are kept. */
export function saveScript({ storage }: Page, id: string, markup: string, before: string): void {
  storage.update(stored.figureScripts, ({ [id]: found, ...others }) => {
    const ours = { ...others, [id]: { markup, editedAt: Date.now() } };
    const isTheirs = found !== undefined && found.markup !== before;
    return isTheirs ? stored.figureScripts.merge(ours, { [id]: found }) : ours;
  });
}

export function deleteScript({ storage }: Page, id: string): void {
  storage.update(stored.figureScripts, ({ [id]: _deleted, ...others }) => others);
}
