import { expect, it, vi } from 'vitest';
import type { ChosenFocus } from '#scene/draw/map/choose-focus.ts';
import { controlPlaneId, namespaceId, noFocus, rowId } from '#scene/draw/map/focus.ts';
import type { Motion, ShownStory } from '#session/protocol.ts';
import { findOnMap } from '../commands/show-on-map.ts';
import { fakePage } from '../testing/fake-page.ts';

const web = rowId('Deployment', 'default', 'web');
const db = rowId('Deployment', 'default', 'db');
const scaling: ChosenFocus = { subject: [web], rows: [web], layer: 'status', isFinal: true };
const exposing: ChosenFocus = { ...scaling, layer: 'network' };
const fault: ChosenFocus = { ...scaling, subject: [controlPlaneId], rows: [] };

/** A page whose inputs have these foci. An input's event is its index. */
function setUp(inputs: ChosenFocus[], address = '') {
  const { page } = fakePage(address);
  vi.spyOn(page.session, 'query').mockImplementation(async (query) =>
    query.query === 'focus' ? inputs[query.of as number] : undefined,
  );

  const play = (root: number) => {
    page.story.showMotion({ root } as Motion);
    return page.session.flush();
  };

  const step = (root: number, ...highlighted: string[]) => {
    const story = { root, steps: [{ highlighted }] };
    page.story.showStep({ story, isAtEnd: false } as unknown as ShownStory);
    return page.session.flush();
  };

  return { page, focus: page.focus, play, step };
}

it('an input changes neither the row nor the layer, until its offer is taken', async () => {
  const { page, focus, play } = setUp([exposing]);
  await play(0);
  expect(focus.state.focus).toBe(noFocus);

  focus.open(db, namespaceId('shop'));
  (await findOnMap(page, 0))?.show();
  expect(focus.state.focus).toMatchObject({
    subject: [namespaceId('shop'), web],
    layer: 'network',
  });
});

it('offers the revisions of a rollout, and nothing for a fault', async () => {
  const { page } = setUp([{ ...scaling, change: 'rollout' }, fault]);
  expect((await findOnMap(page, 0))?.label.text).toMatchObject({ en: 'Show the revisions' });
  expect(await findOnMap(page, 1)).toBeUndefined();
});

it("makes room for a file's rows once all of them are written", async () => {
  const inputs = [{ ...scaling, isFinal: false }];
  const { focus, play } = setUp(inputs);
  await play(0);
  expect(focus.state.changedRows).toEqual([]);

  inputs[0] = { ...scaling, rows: [web, db] };
  await play(0);
  expect(focus.state.changedRows).toEqual([web, db]);
});

it('a step sets the view, and closing the story restores it', async () => {
  const { page, focus, step } = setUp([exposing]);
  focus.open(db);
  focus.chooseLayer('labels');
  await step(0);
  expect(focus.state.focus).toMatchObject({ subject: [web], layer: 'network' });

  page.story.clearStory();
  expect(focus.state.focus).toMatchObject({ subject: [db], layer: 'labels' });
});

it('an answer that comes after the story has closed changes nothing', async () => {
  const { page, focus, step } = setUp([exposing]);
  const answered = step(0);
  page.story.clearStory();
  await answered;
  expect(focus.state.focus).toBe(noFocus);
});

it.each([
  ['that closed rows can show', scaling, ''],
  ['in an embed', exposing, '?embed=v1'],
])('a step %s only unfolds the control plane', async (_name, input, address) => {
  const { focus, step } = setUp([input], address);
  await step(0, 'part:w1/kubelet');
  expect(focus.state.needsControlPlane).toBe(false);

  await step(0, 'part:m1/kube-scheduler');
  expect(focus.state.needsControlPlane).toBe(true);
  expect(focus.state.focus).toBe(noFocus);
});

it('keeps the control plane open after a fault, until a healthy cluster gets a workload', async () => {
  const { focus, play } = setUp([fault, scaling, { ...scaling, change: 'creation' }]);
  for (const [root, isNeeded] of [true, true, false].entries()) {
    await play(root);
    expect(focus.state.needsControlPlane).toBe(isNeeded);
  }
});
