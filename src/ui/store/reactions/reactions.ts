// Connects the stores to each other. A store never subscribes to another one itself.
import { followActivity } from './follow-activity.ts';
import { followApps } from './follow-apps.ts';
import { followLesson } from './follow-lesson.ts';
import { followWork } from './follow-work.ts';
import { reportToWorkspace } from './report-to-workspace.ts';
import type { Stores } from './stores.ts';
import { followFiles } from './follow-files.ts';

/** Call once, when all stores exist. */
export function connectStores(page: Stores): void {
  followApps(page);
  followFiles(page);
  followWork(page);
  reportToWorkspace(page);
  followLesson(page);
  if (page.can.showActivity) followActivity(page);
}
