// Turns a store's future state into a promise.
import type { StoreApi } from 'zustand/vanilla';

/** Resolves with the first state, the present one included, that satisfies `holds`. */
export function waitFor<State>(
  store: StoreApi<State>,
  holds: (state: State) => boolean,
): Promise<State> {
  if (holds(store.getState())) return Promise.resolve(store.getState());
  return new Promise((resolve) => {
    const stop = store.subscribe((state) => {
      if (!holds(state)) return;
      stop();
      resolve(state);
    });
  });
}
