// What the map has open, and its layer. In free play, only the user's clicks change them.
import type { ChosenFocus } from '#scene/draw/map/choose-focus.ts';
import { isRowId, noFocus, type Focus, type LayerName } from '#scene/draw/map/focus.ts';
import { parseRef } from '#scene/model/catalog.ts';
import type { ElementId } from '#scene/tell/story/story.ts';
import { Store } from '../base/store.ts';

export interface FocusState {
  readonly focus: Focus;
  /** A fault or a step was about the control plane, so it folds only for what the user opens. */
  readonly needsControlPlane: boolean;
  /** The rows that the latest input changed. Slow motion may not have shown them yet. */
  readonly changedRows: readonly ElementId[];
  /** The namespaces of the latest input that changed a row. The others fold first. */
  readonly touchedNamespaces: readonly string[];
  /** The pointer is on a row's buttons, so the map neither folds nor scrolls by itself. */
  readonly isHeldStill: boolean;
}

const initial: FocusState = {
  focus: noFocus,
  needsControlPlane: false,
  changedRows: [],
  touchedNamespaces: [],
  isHeldStill: false,
};

const without = (ids: readonly ElementId[], others: readonly ElementId[]) =>
  ids.filter((id) => !others.includes(id));

/** `page.focus`. Components read it with `useFocus`. */
export class FocusStore extends Store<FocusState> {
  /** What `restore` returns to. */
  private saved: Focus | undefined;

  constructor() {
    super(initial);
  }

  reset(): void {
    this.direct(noFocus);
  }

  /** Opens rows, namespaces or the control plane. Nothing else closes, so that nothing above them moves. */
  open(...ids: readonly ElementId[]): void {
    const { focus } = this.state;
    this.setState({
      needsControlPlane: false,
      focus: {
        ...focus,
        subject: [...without(focus.subject, ids), ...ids],
        folded: without(focus.folded, ids),
      },
    });
  }

  fold(...ids: readonly ElementId[]): void {
    const { focus } = this.state;
    // A row is closed unless it's the subject, so only the rest has to be remembered.
    const folded = [...without(focus.folded, ids), ...ids.filter((id) => !isRowId(id))];
    this.setState({ focus: { ...focus, subject: without(focus.subject, ids), folded } });
  }

  chooseLayer(layer: LayerName): void {
    this.setState({ focus: { ...this.state.focus, layer }, needsControlPlane: false });
  }

  /** Shows what a lesson's step or a figure's author has chosen. The reader can still change it. */
  direct(focus: Focus): void {
    this.saved = undefined;
    this.setState({ ...initial, focus });
  }

  /** Shows what an input or a problem is about, in place of the open rows and the layer. */
  show({ subject: opened, layer }: Pick<ChosenFocus, 'subject' | 'layer'>): void {
    const { focus } = this.state;
    const kept = without(focus.subject, opened).filter((id) => !isRowId(id));
    const folded = without(focus.folded, opened);
    this.setState({ focus: { ...focus, subject: [...kept, ...opened], folded, layer } });
  }

  /** Like `show`, until `restore` is called. */
  showForNow(chosen: ChosenFocus): void {
    this.saved ??= this.state.focus;
    this.show(chosen);
  }

  /** Brings back the open rows and the layer. What the user has folded or unfolded since stays so. */
  restore(): void {
    const { saved } = this;
    this.saved = undefined;
    if (saved) this.show({ subject: saved.subject.filter(isRowId), layer: saved.layer });
  }

  setNeedsControlPlane(needsControlPlane: boolean): void {
    this.setState({ needsControlPlane });
  }

  holdStill(isHeldStill: boolean): void {
    if (isHeldStill !== this.state.isHeldStill) this.setState({ isHeldStill });
  }

  setChangedRows(changedRows: readonly ElementId[]): void {
    if (changedRows.join() === this.state.changedRows.join()) return;

    const touched = [...new Set(changedRows.map((id) => parseRef(id).namespace))];
    this.setState({ changedRows, ...(touched.length > 0 && { touchedNamespaces: touched }) });
  }
}
