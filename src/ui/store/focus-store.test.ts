import { describe, expect, it } from 'vitest';
import type { ChosenFocus } from '#scene/map/choose-focus.ts';
import { controlPlaneId, namespaceId, rowId, type LayerName } from '#scene/map/focus.ts';
import { FocusStore } from './focus-store.ts';

const [web, db] = ['web', 'db'].map((name) => rowId('Deployment', 'default', name)) as [
  string,
  string,
];
const system = namespaceId('kube-system');

const about = (row: string, layer: LayerName = 'status'): ChosenFocus => ({
  subject: [row],
  rows: [row],
  layer,
  isFinal: true,
});
const fault: ChosenFocus = { ...about(controlPlaneId), rows: [] };
const noWorkload: ChosenFocus = { subject: [], rows: [], layer: 'status', isFinal: true };
const both: ChosenFocus = { ...noWorkload, rows: [web, db] };

type Step = (store: FocusStore) => void;
const click =
  (id: string): Step =>
  (store) =>
    store.open(id);
const choose =
  (layer: LayerName): Step =>
  (store) =>
    store.chooseLayer(layer);
const input =
  (chosen: ChosenFocus): Step =>
  (store) =>
    store.followInput(chosen);
const problem =
  (chosen: ChosenFocus, isAskedFor = false): Step =>
  (store) =>
    store.followProblem(chosen, isAskedFor);

describe('who sets the focus', () => {
  it.each<[string, Step[], string[], LayerName]>([
    [
      'an input opens its row and picks the layer',
      [input(about(web, 'network'))],
      [web],
      'network',
    ],
    [
      'a clicked row stays for its own inputs',
      [click(web), click(db), input(about(web))],
      [web, db],
      'status',
    ],
    ['an input to another workload closes it', [click(web), input(about(db))], [db], 'status'],
    ['so does one to several', [click(web), input(both)], [], 'status'],
    ['but not one to none', [click(web), input(noWorkload)], [web], 'status'],
    ['an open namespace stays', [click(system), input(about(db))], [system, db], 'status'],
    ['a chosen layer stays', [choose('labels'), input(about(web, 'network'))], [web], 'labels'],
    [
      'until Status is chosen',
      [choose('labels'), choose('status'), input(about(web, 'network'))],
      [web],
      'network',
    ],
    [
      'a fault closes what an input opened',
      [input(about(web)), input(fault)],
      [controlPlaneId],
      'status',
    ],
    ['the next input folds the control plane', [input(fault), input(about(web))], [web], 'status'],
    [
      'a problem leaves a clicked row open',
      [click(web), problem(about(db, 'storage'))],
      [web, db],
      'storage',
    ],
    [
      'a clicked problem overrides the layer',
      [choose('labels'), problem(about(db, 'storage'), true)],
      [db],
      'storage',
    ],
    [
      'a problem without a row changes nothing',
      [input(about(web, 'network')), problem(noWorkload)],
      [web],
      'network',
    ],
  ])('%s', (_name, steps, subject, layer) => {
    const store = new FocusStore();
    for (const step of steps) step(store);
    expect(store.state.focus).toMatchObject({ subject, layer });
  });

  it('opens a folded control plane for a fault', () => {
    const store = new FocusStore();
    store.fold(controlPlaneId);
    store.followInput(fault);
    expect(store.state.focus).toMatchObject({ subject: [controlPlaneId], folded: [] });
  });
});
