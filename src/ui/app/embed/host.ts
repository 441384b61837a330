// The embedded page's end of the postMessage interface. Only the parent window can send commands.
import { say } from '../../i18n/say.ts';
import { lessonStore } from '../../panels/lesson/lesson-store.ts';
import { runAndTell } from '../../store/actions.ts';
import { goToStep } from '../../store/go-to-step.ts';
import { runStore } from '../../store/run-store.ts';
import { settingsStore } from '../../store/settings.ts';
import { storyStore } from '../../store/story-store.ts';
import { nextStep, pauseAt, previousStep, settledStory } from '../../store/telling.ts';
import { embedStore, isPlaying, restartScene, setPlaying, startScene } from './embed-store.ts';
import { parseCommand, type SceneCommand, type SceneEvent } from '../../store/embed-messages.ts';

/**
 * Any site may embed the page and hear its events: an embed reads nothing from the reader's
 * storage.
 */
function post(event: SceneEvent): void {
  parent.postMessage({ terrarium: 1, ...event }, '*');
}

function currentState(): Extract<SceneEvent, { event: 'state' }> {
  const started = embedStore.getState().phase === 'running';
  const { lesson, stepIndex } = lessonStore.getState();
  const step =
    lesson === undefined ? (storyStore.getState().told?.story.steps.length ?? 0) : stepIndex + 1;
  return {
    event: 'state',
    started,
    playing: started && isPlaying(),
    step,
    atMs: runStore.getState().nowMs,
  };
}

/** The last step of the current story or lesson, or its end. */
function currentProgress(): Extract<SceneEvent, { event: 'step' | 'done' }> | undefined {
  const { lesson, phase, stepIndex } = lessonStore.getState();
  if (lesson !== undefined) {
    const text = lesson.prose[settingsStore.getState().language]?.title ?? '';
    if (phase === 'finished') return { event: 'done', text };
    return phase === 'running'
      ? { event: 'step', step: stepIndex + 1, text, atMs: runStore.getState().nowMs }
      : undefined;
  }
  const { told } = storyStore.getState();
  const last = told?.story.steps.at(-1);
  if (told === undefined || last === undefined) return undefined;
  if (told.isAtEnd)
    return { event: 'done', text: say(told.story.end?.sentence ?? told.story.title) };
  return {
    event: 'step',
    step: told.story.steps.length,
    text: say(last.sentence),
    atMs: last.atMs,
  };
}

async function execute(message: SceneCommand): Promise<void> {
  if (message.command === 'state') return post({ ...currentState(), requested: true });
  await startScene();
  const { problem } = embedStore.getState();
  if (problem !== undefined) throw new Error(problem);
  const told = await settledStory();
  if (told === undefined && ['next', 'back', 'goto'].includes(message.command))
    throw new Error(`${message.command}: no story is open`);
  switch (message.command) {
    case 'play':
    case 'pause':
      return setPlaying(message.command === 'play');
    case 'next':
      return nextStep();
    case 'back':
      return previousStep();
    case 'goto':
      return goToStep(message.step);
    case 'seek':
      return pauseAt(message.atMs);
    case 'restart':
      return restartScene();
    case 'run':
      if ((await runAndTell(message.line)) === undefined)
        throw new Error('run: the cluster refused the line');
  }
}

async function receive(data: unknown): Promise<void> {
  const message = parseCommand(data);
  if (message === undefined) return;
  await execute(message);
  if (message.command !== 'state') await settledStory();
}

/** Posts the event whenever anything but its time has changed. */
function postChanges(read: () => SceneEvent | undefined): void {
  let posted = '';
  const update = (): void => {
    const event = read();
    const key = JSON.stringify({ ...event, atMs: 0 });
    if (event !== undefined && key !== posted) post(event);
    posted = key;
  };
  for (const store of [runStore, storyStore, lessonStore, embedStore]) store.subscribe(update);
}

export function connectToHost(): void {
  if (parent === window) return;
  // One command at a time, so that two `next` in a row advance two steps.
  let queue = Promise.resolve();
  addEventListener('message', ({ source, data }) => {
    if (source !== parent) return;
    queue = queue
      .then(() => receive(data))
      .catch((error: Error) => post({ event: 'error', message: error.message }));
  });
  postChanges(currentProgress);
  postChanges(currentState);
  postChanges(() => {
    const message = embedStore.getState().problem ?? runStore.getState().crash?.message;
    return message === undefined ? undefined : { event: 'error', message };
  });
  post({ event: 'ready' });
}
