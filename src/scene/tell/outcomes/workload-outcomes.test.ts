// What a workload's row predicts, on literals. test/facts checks that its predictions come true.
import { expect, it } from 'vitest';
import { crashing, ownedBy, withWeb } from '../../judge/diagnosis/testing/literal-cluster.ts';
import type { Workload } from '../../model/application.ts';
import { explainOutage } from './workload-outcomes.ts';

const web = (parts = {}) => withWeb(parts).controlPlane(3);
const bare = (parts = {}) => web({ kind: 'Pod', ...parts }).powerOff('w1');
const mirror = { metadata: ownedBy('Node', 'w1') };

it.each([
  [
    'no power and no quorum',
    web().powerOff('w1', 'm2', 'm3'),
    'untilControlPlane',
    'noControlPlane',
  ],
  ['no connection and no quorum', web().fault('w1', '*').powerOff('m2', 'm3'), 'down', undefined],
  ['a crash and no quorum', web({ app: crashing() }).powerOff('m2', 'm3'), 'down', undefined],
  ['no owner and a timer', bare().evicting('team/web'), 'goneSoon', 'noOwner'],
  ['no owner and no timer', bare(), 'down', 'noOwner'],
  ['its node as its owner', bare(mirror), 'down', undefined],
])('explains a pod with %s', (_, cluster, ...expected) => {
  const app = cluster.application();
  const { kind, reason } = explainOutage(app, app.workloads[0] as Workload);
  expect([kind, reason?.key.split('.').at(-1)]).toEqual(expected);
});
