// Creates and opens links to solved incidents.
import { definedFields } from '#lib/defined-fields.ts';
import type { Attempt } from '#lesson/attempt.ts';
import { readReplay, writeReplay } from '#lesson/replay-text.ts';
import { encodeLink } from '#session/links/encode-link.ts';
import { decodeLink } from '#session/links/link.ts';
import { say } from '../../../i18n/say.ts';
import { openReview } from '../lesson-player.ts';
import { incidentsOf, type Library } from '../../../store/lesson/lesson-library.ts';
import type { Page } from '../../../store/page.ts';
import { lessonLabels } from '../labels.ts';

/** The text after `#replay=`, with the current run up to the recovery. */
export async function packReplay(
  page: Page,
  id: string,
  { milestones = [], usedShowMe = false }: Attempt,
): Promise<string> {
  const run = await page.session.readRun();
  const momentMs = milestones.at(-1)?.atMs ?? 0;
  const landmark = await page.session.query({ query: 'landmark', atMs: momentMs });
  const inputs = run.inputs.filter(({ atMs }) => atMs <= momentMs);
  const packed = encodeLink({ run: { ...run, inputs }, momentMs, ...definedFields({ landmark }) });
  return writeReplay({ id, usedShowMe, packed, milestones });
}

export function openReplay(page: Page, library: Library, text: string): void {
  const solved = readReplay(text);
  const lesson = incidentsOf(library).find(({ id }) => id === solved?.id);
  const linked = solved && decodeLink(solved.packed).value;
  if (solved === undefined || lesson === undefined || linked?.momentMs === undefined)
    return page.notices.showProblem(say(lessonLabels['link.damagedReplay']()));

  const { milestones, usedShowMe } = solved;
  const { run, momentMs, release, landmark = {} } = linked;
  openReview(
    page,
    lesson,
    { milestones, usedShowMe, isShared: true },
    { run, atMs: momentMs, landmark },
  );
  page.notices.awaitLink({
    hash: `#replay=${text}`,
    release,
    hasDigest: landmark.digest !== undefined,
  });
}
