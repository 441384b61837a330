// Changes to the teacher's table. It keeps every report, also those of the same name.
import type { Classroom, Report } from '../../storage/classroom.ts';
import { stored } from '../../storage/registry.ts';
import type { Page } from '../../store/page.ts';
import { findReports } from './report.ts';
import { Store } from '../../store/base/store.ts';

const withReports = (classroom: Classroom, reports: readonly Report[]): Classroom =>
  stored.classroom.merge(classroom, { ...classroom, reports });

/** Adds the reports in a text that the table doesn't have yet. Returns how many can't be read. */
export function collectReports({ storage }: Page, text: string): number {
  const { reports, damaged } = findReports(text);
  if (reports.length > 0) storage.update(stored.classroom, (now) => withReports(now, reports));
  return damaged;
}

const maxFileBytes = 4 * 1024 * 1024;

/** Adds the reports in these files, and says how many files or links can't be read. */
export async function collectFiles(page: Page, files: readonly File[]): Promise<void> {
  const texts = await Promise.all(files.map((file) => file.slice(0, maxFileBytes).text()));
  const unread = texts.map((text) => (text.includes('#report=') ? collectReports(page, text) : 1));
  page.part(UnreadFiles).show(unread.reduce((sum, each) => sum + each, 0));
}

/** How many of the files that were chosen or dropped last had no readable report. */
export class UnreadFiles extends Store<{ readonly count: number }> {
  constructor() {
    super({ count: 0 });
  }

  show(count: number): void {
    this.setState({ count });
  }
}

export function clearTable({ storage }: Page): void {
  storage.update(stored.classroom, (now) => ({
    ...stored.classroom.merge(now, { ...now, cleared: now.reports }),
    reports: [],
  }));
}

export function undoClearing({ storage }: Page): void {
  storage.update(stored.classroom, (now) => ({ ...withReports(now, now.cleared), cleared: [] }));
}
