// The labels that a lesson may quote by their key, as in `[ui:menu.powerOff]{label}`. Shared lessons
// quote them too, so a control keeps its key when its component is rewritten.
import { findSentence, type Sentence, type Texts } from '#text/text.ts';
import { deskLabels } from '../../../labels/desk.ts';
import { uiLabels } from '../../../labels/ui.ts';
import { pageLabels } from '../../../labels/page.ts';
import { appsLabels } from '../../../labels/apps.ts';
import { pictureLabels } from '../../../pictures/labels.ts';
import { clustersLabels } from '../../../labels/clusters.ts';
import { etcdLabels } from '../../../labels/etcd.ts';
import { aboutLabels } from '../../../labels/about.ts';
import { panelsLabels } from '../../../labels/panels.ts';
import { practiceLabels } from '../../learn/labels.ts';
import { providersLabels } from '../../new-cluster/labels.ts';
import { terminalLabels } from '../../terminal/labels.ts';
import { lessonLabels } from '../labels.ts';

const labelsByPrefix = new Map<string, Texts>([
  ['about', aboutLabels],
  ['apps', appsLabels],
  ['clusters', clustersLabels],
  ['desk', deskLabels],
  ['etcd', etcdLabels],
  ['lesson', lessonLabels],
  ['page', pageLabels],
  ['panels', panelsLabels],
  ['picture', pictureLabels],
  ['practice', practiceLabels],
  ['providers', providersLabels],
  ['terminal', terminalLabels],
  ['ui', uiLabels],
]);

/** A key without a prefix is in `ui:`. Undefined if there is no such label. */
export function findLabel(key: string, params?: Sentence['params']): Sentence | undefined {
  const [prefix = '', name = ''] = key.includes(':') ? key.split(':') : ['ui', key];
  return findSentence(labelsByPrefix.get(prefix) ?? {}, name, params);
}
