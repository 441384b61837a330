// The actions of the play button and the playback keys.
import { runStore } from '../store/run-store.ts';
import { session } from '../store/session-client.ts';
import { storyStore } from '../store/story-store.ts';

export function togglePlay(): void {
  const { told } = storyStore.getState();
  // In a story, playing is going on from step to step.
  if (told !== undefined && !told.isAtEnd) {
    storyStore.setState((state) => ({ playsOn: !state.playsOn }));
    return;
  }
  const { playing } = runStore.getState();
  runStore.setState({ playing: !playing });
  session.control({ control: playing ? 'pause' : 'play' });
}

export function setSpeed(speed: number): void {
  session.control({ control: 'speed', speed });
}

export const speeds = [0.1, 0.5, 1, 5, 10, 50, 100, 500];
export function changeSpeed(direction: 1 | -1): void {
  const { speed } = runStore.getState();
  const next = direction === 1 ? speeds.find((one) => one > speed * 1.01) : speeds.findLast((one) => one < speed * 0.99);
  if (next === undefined) return;
  setSpeed(next);
}
