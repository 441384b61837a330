// The base class for the page's stores: a Zustand store that any code can read but only its own
// class can write.
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';

/** A subclass passes its initial state to the constructor, and exposes a method for each change. */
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

  /** The current state. A component that must re-render on changes uses a hook instead. */
  get state(): State {
    return this.readable.getState();
  }

  /** Calls the listener after each change. Returns an unsubscribe function. */
  subscribe(listener: (state: State, before: State) => void): () => void {
    return this.readable.subscribe(listener);
  }

  /** Resolves with the first state, including the current one, that satisfies `holds`. */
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

/** Selects from a store. The component re-renders when the selected value changes. */
export function useStoreState<State, T>(store: Store<State>, select: (state: State) => T): T {
  return useStore(store.readable, select);
}
