// Offers to continue from a saved cluster's latest objects and files when its replay is slow,
// differs or fails.
import { database } from '../storage/database.ts';
import type { CopyOffer } from '../store/base/notice-store.ts';
import type { Page } from '../store/page.ts';

/** Does nothing unless the displayed cluster came from a record. */
export async function offerCopy(page: Page, why: CopyOffer['why']): Promise<void> {
  const id = page.saver.sourceRecord;
  if (id === undefined) return;

  const copy = (await database.readSnapshot(id))?.copy;
  if (id === page.saver.sourceRecord && (copy !== undefined || why === 'differs'))
    page.notices.offerCopy({ why, copy });
}
