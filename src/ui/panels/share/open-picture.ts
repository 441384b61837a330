// Reopens the run that is embedded in a shared image.
import { say } from '../../i18n/say.ts';
import { startRun } from '../../clusters/boot.ts';
import { findRun } from '../../pictures/image/carried-run.ts';
import { readRun } from '../../clusters/read-run.ts';
import type { Page } from '../../store/page.ts';
import { panelsLabels } from '../../labels/panels.ts';

const maxBytes = 64 * 1024 * 1024;

/** A picture without a valid run leaves the cluster unchanged and shows the reason. */
export async function openPicture(page: Page, file: File): Promise<void> {
  const packed = findRun(new Uint8Array(await file.slice(0, maxBytes).arrayBuffer()));
  if (packed === undefined) return page.notices.showProblem(say(panelsLabels['share.noRun']()));

  const opening = await readRun(page, packed, false);
  if (opening !== undefined) startRun(page, opening.run, opening.options);
}
