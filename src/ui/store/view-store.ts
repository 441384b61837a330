// View state: selection, open panels and highlights. Nothing here affects the cluster.
import type { Place } from './types.ts';
import { Store } from './store.ts';
import type { Address } from './address.ts';

/**
 * Anything on the graph that can be selected. `id` is a record's id, e.g. `machine:w1-k8s`,
 * `process:m-k8s/etcd`, `pod:<uid>`, `wire:...`.
 */
export type SelectableId = string;
/** The tools. `DesktopPage` decides where each one opens. */
export type Drawer = 'files' | 'terminal' | 'browser' | 'etcd' | 'time';
export type Dialog = 'break' | 'class' | 'clusters' | 'help' | 'new-cluster' | 'search';
export type PhoneTab = 'story' | 'files' | 'terminal' | 'break' | 'more';

export interface ViewState {
  readonly selected: SelectableId | undefined;
  /** The machines selected for a partition. */
  readonly chosenMachines: readonly string[];
  readonly menu:
    | { readonly elementId: SelectableId; readonly x: number; readonly y: number }
    | undefined;
  /** A packet's path, drawn on the graph. */
  readonly packetPath: readonly Place[];
  /** The card's content when there is no lesson or story. */
  readonly card: 'welcome' | 'play' | 'lessons';
  readonly cardFolded: boolean;
  /** Whether the user has asked for the list of problems, where the card isn't shown anyway. */
  readonly isProblemListOpen: boolean;
  /** Large text for a classroom, enabled by `?projector` or the menu. */
  readonly isProjector: boolean;
  /** Whether a teacher is recording a lesson. */
  readonly isRecording: boolean;
  /** The open tools: the terminal, and at most one other. */
  readonly drawers: readonly Drawer[];
  /** Which of them has the left column: that other tool, the card, or a story while it's open. */
  readonly front: 'tool' | 'card' | 'story';
  /** Whether the user is drawing a line across the picture to cut it in two. */
  readonly drawingCut: boolean;
  readonly phoneTab: PhoneTab;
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
  constructor({ address }: Dependencies) {
    super({
      selected: undefined,
      chosenMachines: [],
      menu: undefined,
      packetPath: [],
      card: 'welcome',
      cardFolded: false,
      isProblemListOpen: false,
      isProjector: address.isProjector,
      isRecording: false,
      drawers: [],
      front: 'tool',
      drawingCut: false,
      phoneTab: 'story',
      dialog: undefined,
    });
  }

  /** Shows an element in the inspector. Pass undefined to close it. */
  select(elementId: SelectableId | undefined): void {
    this.setState({ selected: elementId });
  }

  /** Also closes the menu. */
  selectFromMenu(elementId: SelectableId | undefined): void {
    this.setState({ selected: elementId, menu: undefined });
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

  setCard(card: ViewState['card']): void {
    this.setState({ card });
  }

  /** Unfolds the card, or turns a phone to it. An open tool stays in front. */
  revealCard(): void {
    this.setState({ cardFolded: false, phoneTab: 'story' });
  }

  /** Also puts the card in front of the inspector and the open tool. */
  showCard(): void {
    this.revealCard();
    this.setState({ selected: undefined, front: 'card' });
  }

  /** Puts the open story in front. Whatever had the column returns when the story closes. */
  showStory(): void {
    const { front } = this.state;
    this.setState({ selected: undefined, front: front === 'tool' ? 'story' : front });
  }

  /** Brings the card with the list of problems to the front. */
  showProblems(): void {
    this.showCard();
    this.setProblemListOpen(true);
  }

  setProblemListOpen(isProblemListOpen: boolean): void {
    this.setState({ isProblemListOpen });
  }

  toggleCard(): void {
    this.setState(({ cardFolded }) => ({ cardFolded: !cardFolded }));
  }

  openPhoneTab(phoneTab: PhoneTab): void {
    this.setState({ phoneTab });
  }

  /** Brings a tool into view, on any screen size. Only the terminal replaces nothing. */
  openDrawer(drawer: Drawer): void {
    const { drawers } = this.state;
    if (drawer === 'terminal') {
      const open = drawers.includes(drawer) ? drawers : [...drawers, drawer];
      this.setState({ drawers: open, phoneTab: drawer });
      return;
    }

    this.setState({
      drawers: [drawer, ...drawers.filter((each) => each === 'terminal')],
      front: 'tool',
      selected: undefined,
      isProblemListOpen: false,
      phoneTab: drawer === 'files' ? drawer : 'more',
    });
  }

  closeDrawer(drawer: Drawer): void {
    this.setState(({ drawers }) => ({ drawers: drawers.filter((each) => each !== drawer) }));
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
