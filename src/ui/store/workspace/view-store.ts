// View state: selection, open panels and highlights. Nothing here affects the cluster.
import type { SelectedCall } from '#scene/overview/model.ts';
import type { Place } from '../types.ts';
import { Store } from '../store.ts';
import type { Address } from '../start/address.ts';
import { allTabs, bringForward, sendBack, type Tab } from './tabs.ts';

/**
 * Anything on the graph that can be selected. `id` is a record's id, e.g. `machine:w1-k8s`,
 * `process:m-k8s/etcd`, `pod:<uid>`, `wire:...`. A dot is `message:<event>` or `call:<event>`.
 */
export type SelectableId = string;
export type Dialog =
  | 'break'
  | 'class'
  | 'clusters'
  | 'help'
  | 'new-cluster'
  | 'search'
  | 'share'
  | 'share-link';

export interface ViewState {
  readonly selected: SelectableId | undefined;
  /** The call that was selected last, which has no record. */
  readonly call?: SelectedCall;
  /** The machines selected for a partition. */
  readonly chosenMachines: readonly string[];
  readonly menu:
    | { readonly elementId: SelectableId; readonly x: number; readonly y: number }
    | undefined;
  /** A packet's path, drawn on the graph. */
  readonly packetPath: readonly Place[];
  /** `lessons` while the course is open. */
  readonly card: 'play' | 'lessons';
  /** Every tab, the most recently shown first. See `tabs.ts`. */
  readonly recent: readonly Tab[];
  /** The tab whose pane lies over the picture. */
  readonly enlarged: Tab | undefined;
  /** Whether the latest fault has the Close-up tab. */
  readonly hasCloseUp: boolean;
  /** Whether the user has hidden the left column. */
  readonly isCollapsed: boolean;
  /** Whether the window is too low for the open lesson to have its terminal below its picture. */
  readonly isCramped: boolean;
  /** Large text for a classroom, enabled by `?projector` or the menu. */
  readonly isProjector: boolean;
  /** Whether a teacher is recording a lesson. */
  readonly isRecording: boolean;
  /** Whether the user is drawing a line across the picture to cut it in two. */
  readonly drawingCut: boolean;
  readonly dialog: Dialog | undefined;
}

/** Splits `table:rest`, and `rest` into `machine/process`. `process` is empty without a slash. */
export function parseElementId(id: SelectableId): {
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

interface Dependencies {
  readonly address: Address;
}

/** `page.view`: what is selected and open. Components read it with `useView`. */
export class ViewStore extends Store<ViewState> {
  private isCloseUpDismissed = false;

  constructor({ address }: Dependencies) {
    super({
      selected: undefined,
      chosenMachines: [],
      menu: undefined,
      packetPath: [],
      card: 'play',
      recent: allTabs,
      enlarged: undefined,
      isCollapsed: false,
      hasCloseUp: false,
      isCramped: false,
      isProjector: address.isProjector,
      isRecording: false,
      drawingCut: false,
      dialog: undefined,
    });
  }

  /** Shows an element in Details. Pass undefined to close it. */
  select(elementId: SelectableId | undefined): void {
    this.setState({ selected: elementId });
    if (elementId !== undefined) this.showTab('details');
  }

  selectCall(call: SelectedCall): void {
    this.setState({ call });
    this.select(`call:${call.call.event}`);
  }

  /** Also closes the menu. */
  selectFromMenu(elementId: SelectableId | undefined): void {
    this.closeMenu();
    this.select(elementId);
  }

  /** Draws a packet's path. Pass an empty list to clear it. */
  showPacketPath(packetPath: readonly Place[]): void {
    this.setState({ packetPath });
  }

  setDrawingCut(drawingCut: boolean): void {
    this.setState({ drawingCut });
  }

  setRecording(isRecording: boolean): void {
    this.setState({ isRecording });
  }

  setProjector(isProjector: boolean): void {
    this.setState({ isProjector });
  }

  setCramped(isCramped: boolean): void {
    this.setState({ isCramped });
  }

  setCard(card: ViewState['card']): void {
    this.setState({ card });
  }

  /** Brings a tab to the front of its pane. */
  showTab(tab: Tab): void {
    this.setState(({ recent }) => ({ recent: bringForward(recent, tab), isCollapsed: false }));
  }

  /** Adds the Close-up tab. It comes forward if it may, unless the user has dismissed it on this visit. */
  openCloseUp(mayComeForward: boolean): void {
    this.setState({ hasCloseUp: true });
    if (mayComeForward && !this.isCloseUpDismissed) this.showTab('closeup');
  }

  closeCloseUp(): void {
    this.setState(({ recent }) => ({ hasCloseUp: false, recent: sendBack(recent, 'closeup') }));
  }

  /** Keeps the Close-up tab behind the others for the rest of the visit. */
  dismissCloseUp(): void {
    this.isCloseUpDismissed = true;
    this.setState(({ recent }) => ({ recent: sendBack(recent, 'closeup') }));
  }

  /** Lays a tab's pane over the picture. Pass undefined to show the picture again. */
  enlarge(enlarged: Tab | undefined): void {
    this.setState({ enlarged });
  }

  /** Returns to the tabs of a first visit. */
  resetTabs(): void {
    this.setState({
      recent: allTabs,
      enlarged: undefined,
      selected: undefined,
      isCollapsed: false,
    });
  }

  toggleColumn(): void {
    this.setState(({ isCollapsed }) => ({ isCollapsed: !isCollapsed, enlarged: undefined }));
  }

  openSearch(): void {
    this.setState({ dialog: 'search' });
  }

  openDialog(dialog: Dialog): void {
    this.setState({ dialog });
  }

  closeDialog(): void {
    this.setState({ dialog: undefined });
  }

  /** Opens an element's menu at a point in the window, in CSS pixels. */
  openMenu(elementId: SelectableId, x: number, y: number): void {
    this.setState({ menu: { elementId, x, y } });
  }

  closeMenu(): void {
    this.setState({ menu: undefined });
  }

  chooseMachines(chosenMachines: readonly string[]): void {
    this.setState({ chosenMachines });
  }

  /** Toggles whether a machine is selected for a partition. */
  toggleChosen(machine: string): void {
    const chosen = this.state.chosenMachines;
    this.setState({
      chosenMachines: chosen.includes(machine)
        ? chosen.filter((name) => name !== machine)
        : [...chosen, machine],
    });
  }
}
