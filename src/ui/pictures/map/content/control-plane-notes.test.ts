// Tests what the map says about a control plane in each state.
import { expect, it } from 'vitest';
import { formatText } from '#text/formats.ts';
import { cluster, type LiteralCluster } from '#scene/judge/diagnosis/testing/literal-cluster.ts';
import { SceneStore } from '../../../store/mirror/scene-store.ts';
import type { Heading } from '../layout/plan.ts';
import { controlPlaneNote } from './control-plane-notes.ts';

const ha = () => cluster().controlPlane(3);
const noQuorum = () => ha().powerOff('m2', 'm3');
const noScheduler = () => ha().process('m1/kube-scheduler', { state: 'frozen' });
const folded = ['api', 'etcd', 'loops'] as const;

/** A failure's note ends in "!". */
function noteOf(literal: LiteralCluster, rows: readonly Heading['row'][], options = {}) {
  const scene = new SceneStore();
  scene.restart([...literal.application().infrastructure.records]);

  const usual = { isQuiz: false, showInternals: true };
  const [note, isBad] = controlPlaneNote(scene.state, rows, { ...usual, ...options }) ?? [];
  return note && formatText(note.text, note.params, 'en') + (isBad ? '!' : '');
}

it.each([
  ['one master', cluster().controlPlane(), ['1 of 1 serving', '1 member', 'active']],
  ['a lost follower', ha().powerOff('m3'), ['2 of 3 serving', '2 of 3, quorum 2', 'active on m1']],
  ['a lost leader', ha().powerOff('m1'), ['2 of 3 serving', '2 of 3, no leader!', 'none active!']],
  ['no quorum', noQuorum(), ['no etcd quorum!', '1 of 3, no quorum!', "can't write!"]],
  ['a frozen scheduler', noScheduler(), ['3 of 3 serving', '3 of 3, quorum 2', '1 of 2 active!']],
])('%s', (_, literal, expected) => {
  expect(folded.map((row) => noteOf(literal, [row]))).toEqual(expected);
});

it('tells the failure, and what it counts, while the control plane is folded', () => {
  expect(noteOf(noScheduler(), folded)).toBe('1 of 2 loops active!');
});

it("doesn't give away the quorum during a question", () => {
  expect(noteOf(ha(), ['etcd'], { isQuiz: true })).toBe('3 of 3 serving');
});

it("says nothing about a real cluster's etcd", () => {
  expect(noteOf(ha(), ['etcd'], { showInternals: false })).toBeUndefined();
});
