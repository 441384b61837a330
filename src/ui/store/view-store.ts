// View state: selection, open panels, hover and highlights. Nothing here affects the cluster.
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import type { TrafficClass, Place } from './types.ts';

/**
 * Anything on the graph that can be chosen. `id` is a record's id, e.g. `machine:w1-k8s`,
 * `process:m-k8s/etcd`, `pod:<uid>`, `wire:...`.
 */
export type ThingId = string;
/** The tools. Files opens in the card's place, the others below the picture. */
export type Drawer = 'files' | 'terminal' | 'browser' | 'etcd' | 'time';
export type Dialog =
  | 'break'
  | 'class'
  | 'clusters'
  | 'drills'
  | 'help'
  | 'providers'
  | 'questions'
  | 'search';
export type PhoneTab = 'story' | 'files' | 'terminal' | 'break' | 'more';

export interface ViewState {
  readonly selected: ThingId | undefined;
  /** Machines chosen together, for a partition. */
  readonly chosenMachines: readonly string[];
  readonly menu: { readonly thing: ThingId; readonly x: number; readonly y: number } | undefined;
  readonly hover: { readonly thing: ThingId; readonly x: number; readonly y: number } | undefined;
  /**
   * A view of the reader's own: its middle in the graph's coordinates. undefined: the whole
   * cluster.
   */
  readonly camera: { readonly x: number; readonly y: number; readonly zoom: number } | undefined;
  /** A packet's way from place to place, drawn on the graph. */
  readonly way: readonly Place[];
  /** The card's content when there is no lesson or story. */
  readonly card: 'welcome' | 'play' | 'lessons';
  readonly cardFolded: boolean;
  /** Large type for a classroom: `?projector`, or the menu. */
  readonly isProjector: boolean;
  /** Open drawers, side by side: at most two besides Files, the newest last. */
  readonly drawers: readonly Drawer[];
  /** A line is being drawn across the picture, to cut it in two. */
  readonly drawingCut: boolean;
  readonly phoneTab: PhoneTab;
  readonly dialog: Dialog | undefined;
  /** Kinds of messages that are drawn. */
  readonly families: readonly TrafficClass[];
}

export const viewStore = createStore<ViewState>(() => ({
  selected: undefined,
  chosenMachines: [],
  menu: undefined,
  hover: undefined,

  camera: undefined,
  way: [],
  card: 'welcome',
  cardFolded: false,
  isProjector: new URLSearchParams(globalThis.location?.search).has('projector'),
  drawers: [],
  drawingCut: false,
  phoneTab: 'story',
  dialog: undefined,
  families: ['client', 'watch', 'etcd', 'raft', 'kubelet', 'data', 'image', 'control'],
}));

export function useView<T>(select: (state: ViewState) => T): T {
  return useStore(viewStore, select);
}

export function select(thing: ThingId | undefined): void {
  viewStore.setState({ selected: thing });
}

/** Also closes the menu. */
export function selectFromMenu(thing: ThingId | undefined): void {
  viewStore.setState({ selected: thing, menu: undefined });
}
export function setHover(hover: ViewState['hover']): void {
  viewStore.setState({ hover });
}
export function setCamera(camera: ViewState['camera']): void {
  viewStore.setState({ camera });
}
export function showWay(way: readonly Place[]): void {
  viewStore.setState({ way });
}
export function setDrawingCut(drawingCut: boolean): void {
  viewStore.setState({ drawingCut });
}
export function setProjector(isProjector: boolean): void {
  viewStore.setState({ isProjector });
}

export function setCard(card: ViewState['card']): void {
  viewStore.setState({ card });
}
/** Brings the card into view, whatever the size of the page. */
export function revealCard(): void {
  viewStore.setState({ cardFolded: false, phoneTab: 'story' });
}
export function toggleCard(): void {
  viewStore.setState(({ cardFolded }) => ({ cardFolded: !cardFolded }));
}
export function openPhoneTab(phoneTab: PhoneTab): void {
  viewStore.setState({ phoneTab });
}

const maxDrawers = 2;
/** Opens a drawer beside the one that is open, whatever the size of the page. */
export function openDrawer(drawer: Drawer): void {
  const { drawers } = viewStore.getState();
  const open = drawers.includes(drawer) ? drawers : [...drawers, drawer];
  const below = open.filter((each) => each !== 'files').slice(-maxDrawers);
  viewStore.setState({
    drawers: open.includes('files') ? ['files', ...below] : below,
    phoneTab: drawer === 'terminal' || drawer === 'files' ? drawer : 'more',
  });
}
export function openOnlyDrawer(drawer: Drawer): void {
  viewStore.setState({ drawers: [drawer] });
}
export function closeDrawer(drawer: Drawer): void {
  viewStore.setState(({ drawers }) => ({ drawers: drawers.filter((each) => each !== drawer) }));
}
export function openSearch(): void {
  viewStore.setState({ dialog: 'search' });
}
export function openDialog(dialog: Dialog): void {
  viewStore.setState({ dialog });
}
export function closeDialog(): void {
  viewStore.setState({ dialog: undefined });
}
export function openMenu(thing: ThingId, x: number, y: number): void {
  viewStore.setState({ menu: { thing, x, y } });
}
export function closeMenu(): void {
  viewStore.setState({ menu: undefined });
}
export function chooseMachines(chosenMachines: readonly string[]): void {
  viewStore.setState({ chosenMachines });
}
export function toggleChosen(machine: string): void {
  const chosen = viewStore.getState().chosenMachines;
  viewStore.setState({
    chosenMachines: chosen.includes(machine)
      ? chosen.filter((name) => name !== machine)
      : [...chosen, machine],
  });
}
export function parseThing(id: ThingId): {
  readonly table: string;
  readonly machine: string;
  readonly process: string;
  readonly rest: string;
} {
  const colon = id.indexOf(':');
  const table = id.slice(0, colon);
  const rest = id.slice(colon + 1);
  const slash = rest.indexOf('/');
  return {
    table,
    rest,
    machine: slash < 0 ? rest : rest.slice(0, slash),
    process: slash < 0 ? '' : rest.slice(slash + 1),
  };
}
