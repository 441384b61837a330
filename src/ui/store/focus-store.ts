// What the map has open, and its layer. The user's clicks set it, and so do inputs and problems.
import type { ChosenFocus } from '#scene/map/choose-focus.ts';
import { controlPlaneId, isRowId, noFocus, type Focus, type LayerName } from '#scene/map/focus.ts';
import type { ElementId } from '#scene/story/story.ts';
import { Store } from './store.ts';

export interface FocusState {
  readonly focus: Focus;
  /** The part of the subject that the user opened. */
  readonly clicked: readonly ElementId[];
  readonly isLayerChosen: boolean;
  /** The rows that the latest input changed. Slow motion may not have shown them yet. */
  readonly changedRows: readonly ElementId[];
}

const initial: FocusState = { focus: noFocus, clicked: [], isLayerChosen: false, changedRows: [] };

const without = (ids: readonly ElementId[], others: readonly ElementId[]) =>
  ids.filter((id) => !others.includes(id));

/** `page.focus`. Components read it with `useFocus`. */
export class FocusStore extends Store<FocusState> {
  private ignoresNextInput = false;

  constructor() {
    super(initial);
  }

  reset(): void {
    this.setState(initial);
  }

  /** Opens rows, namespaces or the control plane. Nothing else closes, so that nothing above them moves. */
  open(...ids: readonly ElementId[]): void {
    const { focus, clicked } = this.state;
    this.setState({
      focus: {
        ...focus,
        subject: [...without(focus.subject, ids), ...ids],
        folded: without(focus.folded, ids),
      },
      clicked: [...without(clicked, ids), ...ids],
    });
  }

  fold(...ids: readonly ElementId[]): void {
    const { focus, clicked } = this.state;
    // A row is closed unless it's the subject, so only the rest has to be remembered.
    const folded = [...without(focus.folded, ids), ...ids.filter((id) => !isRowId(id))];
    this.setState({
      focus: { ...focus, subject: without(focus.subject, ids), folded },
      clicked: without(clicked, ids),
    });
  }

  /** A chosen layer stays. Going back to Status lets inputs and problems pick one again. */
  chooseLayer(layer: LayerName): void {
    this.setState({ focus: { ...this.state.focus, layer }, isLayerChosen: layer !== 'status' });
  }

  /** Shows what a lesson's step or a figure's author has chosen. The reader can still change it. */
  direct(focus: Focus): void {
    this.setState({ ...initial, focus, clicked: focus.subject, isLayerChosen: true });
  }

  /** For the first screen's offers, whose results need the picture as it is. */
  ignoreNextInput(): void {
    this.ignoresNextInput = true;
  }

  /** Whether to follow an input that has just arrived. */
  takesInput(): boolean {
    const takes = !this.ignoresNextInput;
    this.ignoresNextInput = false;
    return takes;
  }

  /** The open rows stay unless the input changed another workload. */
  followInput({ subject, rows, layer }: ChosenFocus): void {
    const { focus, clicked } = this.state;
    if (subject.includes(controlPlaneId)) return this.show(subject, clicked, layer);

    const isElsewhere = without(rows, focus.subject).length > 0;
    const kept = isElsewhere ? clicked.filter((id) => !isRowId(id)) : focus.subject;
    this.show(subject, kept, layer);
    this.setState({ changedRows: rows });
  }

  /** What the user has opened stays open. With `isAskedFor`, even a chosen layer gives way. */
  followProblem({ subject, layer }: ChosenFocus, isAskedFor: boolean): void {
    if (subject.length === 0 && layer === 'status') return;

    if (isAskedFor) this.setState({ isLayerChosen: false });
    this.show(subject, this.state.clicked, layer);
  }

  private show(opened: readonly ElementId[], kept: readonly ElementId[], picked: LayerName): void {
    const { focus, clicked, isLayerChosen } = this.state;
    const subject = [...kept, ...without(opened, kept)];
    const layer = isLayerChosen ? focus.layer : picked;
    if (layer === focus.layer && subject.join() === focus.subject.join()) return;

    this.setState({
      focus: { ...focus, subject, folded: without(focus.folded, opened), layer },
      clicked: clicked.filter((id) => subject.includes(id)),
    });
  }
}
