// What a verdict predicts for a workload, on literals. test/facts checks that its predictions come true.
import { expect, it } from 'vitest';
import { crashing, ownedBy, withWeb } from '../diagnosis/testing/literal-cluster.ts';
import type { Workload } from '../../model/application.ts';
import { findOutage } from './workload-outage.ts';

const web = (parts = {}) => withWeb(parts).controlPlane(3);
const bare = (parts = {}) => web({ kind: 'Pod', ...parts }).powerOff('w1');
const mirror = { metadata: ownedBy('Node', 'w1') };

it.each([
  ['no power and no quorum', web().powerOff('w1', 'm2', 'm3'), 'untilControlPlane'],
  ['no connection and no quorum', web().fault('w1', '*').powerOff('m2', 'm3'), 'down'],
  ['a crash and no quorum', web({ app: crashing() }).powerOff('m2', 'm3'), 'down'],
  ['no owner and a timer', bare().evicting('team/web'), 'goneSoon'],
  ['no owner and no timer', bare(), 'down'],
  ['its node as its owner', bare(mirror), 'down'],
])('explains a pod with %s', (_, cluster, expected) => {
  const app = cluster.application();
  expect(findOutage(app, app.workloads[0] as Workload).kind).toBe(expected);
});
