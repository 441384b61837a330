// The base of the page's stores: a Zustand store that anybody may read and only its class may
// write.
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';

/** A subclass passes its first state to the constructor, and offers a method for each change. */
export class Store<State> {
  /** For `useStoreState`. Other code reads `state` and calls `subscribe`. */
  readonly readable: Omit<StoreApi<State>, 'setState'>;
  /** Merges a change into the state. With `true` as the second argument, it replaces the state. */
  protected readonly setState: StoreApi<State>['setState'];

  constructor(initial: State) {
    const { setState, ...readable } = createStore<State>(() => initial);
    this.readable = readable;
    this.setState = setState;
  }

  /** The state now. A component that must render again when it changes uses a hook instead. */
  get state(): State {
    return this.readable.getState();
  }

  /** Calls back after each change. Returns the function that ends the subscription. */
  subscribe(listener: (state: State, before: State) => void): () => void {
    return this.readable.subscribe(listener);
  }

  /** Resolves with the first state, the present one included, that satisfies `holds`. */
  waitFor(holds: (state: State) => boolean): Promise<State> {
    if (holds(this.state)) return Promise.resolve(this.state);
    return new Promise((resolve) => {
      const stop = this.subscribe((state) => {
        if (!holds(state)) return;
        stop();
        resolve(state);
      });
    });
  }
}

/** Selects from a store. The component renders again when the selected value is another one. */
export function useStoreState<State, T>(store: Store<State>, select: (state: State) => T): T {
  return useStore(store.readable, select);
}
