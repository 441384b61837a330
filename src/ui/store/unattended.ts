// Pauses the cluster while nobody is there: while the tab is hidden, or when nobody has touched it
// for long. Every simulated hour makes a later replay longer. (An embed has its own, finer rule.)
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { isJoined } from './api-proxy.ts';
import { runStore } from './run-store.ts';
import { session } from './session-client.ts';

const patienceMinutes = 20;

const pauseStore = createStore<{ readonly isUnattended: boolean }>(() => ({ isUnattended: false }));
export const useIsUnattended = (): boolean => useStore(pauseStore, (state) => state.isUnattended);

export function pauseWhenUnattended(): void {
  let quietMinutes = 0;
  const leave = (): void => {
    // Keep running if an external kubectl may be using the cluster.
    if (!runStore.getState().playing || isJoined()) return;
    pauseStore.setState({ isUnattended: true });
    session.control({ control: 'pause' });
  };
  const arrive = (): void => {
    quietMinutes = 0;
    if (!pauseStore.getState().isUnattended) return;
    pauseStore.setState({ isUnattended: false });
    session.control({ control: 'play' });
  };
  document.addEventListener('visibilitychange', () => (document.hidden ? leave() : arrive()));
  for (const type of ['pointermove', 'pointerdown', 'keydown', 'wheel'])
    addEventListener(type, arrive, { capture: true, passive: true });
  setInterval(() => {
    if (++quietMinutes >= patienceMinutes) leave();
  }, 60_000);
}
