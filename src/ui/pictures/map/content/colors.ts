// Each workload has one color, in its row and wherever else it appears. These are names for `colored`.
import type { PodRecord } from '#scene/record/records.ts';
import type { Page } from '../../../store/page.ts';
import { isSystem } from '../../../store/mirror/system-pods.ts';
import type { Row } from './rows.ts';

export function colorOfWorkload(page: Page, workload: Pick<Row, 'namespace' | 'name'>): string {
  const { namespace, name } = workload;
  return isSystem(workload) ? 'owner-system' : page.scene.workloadColor(namespace, name);
}

/** A pod without an owner is a workload of its own. */
export function colorOf(page: Page, row: Row, pod?: PodRecord): string {
  if (row.kind === 'workload') return colorOfWorkload(page, row);
  return row.kind === 'unowned' && pod !== undefined ? colorOfWorkload(page, pod) : 'cold';
}

/** On the Versions layer, pods have the same color if they run the same images. */
export const colorOfImages = ({ scene }: Page, { containers }: PodRecord): string =>
  scene.versionColor(containers.map(({ image }) => image).join());
