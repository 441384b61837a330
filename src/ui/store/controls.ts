// The actions of the play button and Undo, and of their keys.
import { t } from 'i18next';
import { say } from '../i18n/say.ts';
import { showNews } from './notices.ts';
import { runStore, notePace } from './run-store.ts';
import { session } from './session-client.ts';
import { storyStore, setPlaysOn } from './story-store.ts';

export function togglePlay(): void {
  const { told } = storyStore.getState();
  // In a story, playing is going on from step to step.
  if (told !== undefined && !told.isAtEnd) {
    setPlaysOn(!storyStore.getState().playsOn);
    return;
  }
  const { playing } = runStore.getState();
  notePace({ playing: !playing });
  session.control({ control: playing ? 'pause' : 'play' });
}

/** Takes back the last action, and says which one that was. */
export function undo(): void {
  const { inputs, moments } = runStore.getState();
  if (inputs === 0) return;
  const actions = moments.filter(({ lane }) => lane === 'input' || lane === 'fault');
  // Some inputs leave no mark, such as a key pressed in the terminal. Then the last mark may belong
  // to another one.
  const last = actions.length === inputs ? actions.at(-1) : undefined;
  showNews(
    last === undefined
      ? t('page:time.undone')
      : t('page:time.undoneWhat', { what: say(last.sentence) }),
  );
  session.control({ control: 'undo' });
}

export function setSpeed(speed: number): void {
  session.control({ control: 'speed', speed });
}

export const speeds = [0.1, 0.5, 1, 5, 10, 50, 100, 500];
export function changeSpeed(direction: 1 | -1): void {
  const { speed } = runStore.getState();
  const next =
    direction === 1
      ? speeds.find((one) => one > speed * 1.01)
      : speeds.findLast((one) => one < speed * 0.99);
  if (next === undefined) return;
  setSpeed(next);
}
