// The embedded page's end of the postMessage interface. Only the parent window can send commands.
import { say } from '../../i18n/say.ts';
import { goToStep } from '../../store/commands/go-to-step.ts';
import {
  nextStep,
  pauseAt,
  previousStep,
  settledStory,
} from '../../store/commands/story-navigation.ts';
import { EmbedStore } from './embed-store.ts';
import {
  parseCommand,
  type SceneCommand,
  type SceneEvent,
} from '../../store/address/embed-messages.ts';
import { proseOf } from '../../store/lesson/lesson-library.ts';
import type { Page } from '../../store/page.ts';

/**
 * Any site may embed the page and receive its events, because an embed reads nothing from the
 * reader's storage.
 */
export function post(event: SceneEvent): void {
  parent.postMessage({ terrarium: 1, ...event }, '*');
}

function currentState(page: Page): Extract<SceneEvent, { event: 'state' }> {
  const embed = page.part(EmbedStore);
  const started = embed.state.phase === 'running';
  const { lesson, stepIndex } = page.lesson.state;
  const step =
    lesson === undefined ? (page.story.state.openStory?.story.steps.length ?? 0) : stepIndex + 1;

  return {
    event: 'state',
    started,
    playing: started && embed.isPlaying(),
    step,
    atMs: page.run.state.nowMs,
  };
}

/** The last step of the current story or lesson, or its end. */
function currentProgress(page: Page): Extract<SceneEvent, { event: 'step' | 'done' }> | undefined {
  const { lesson, phase, stepIndex } = page.lesson.state;
  if (lesson !== undefined) {
    const text = proseOf(lesson, page.settings.state.language).title;
    if (phase === 'finished') return { event: 'done', text };
    return phase === 'running'
      ? { event: 'step', step: stepIndex + 1, text, atMs: page.run.state.nowMs }
      : undefined;
  }

  const { openStory } = page.story.state;
  const last = openStory?.story.steps.at(-1);
  if (openStory === undefined || last === undefined) return undefined;
  if (openStory.isAtEnd)
    return { event: 'done', text: say(openStory.story.end?.sentence ?? openStory.story.title) };
  return {
    event: 'step',
    step: openStory.story.steps.length,
    text: say(last.sentence),
    atMs: last.atMs,
  };
}

async function execute(page: Page, message: SceneCommand): Promise<void> {
  const embed = page.part(EmbedStore);
  if (message.command === 'state') return post({ ...currentState(page), requested: true });
  if (message.command === 'theme') return page.settings.setTheme(message.theme);
  await embed.startScene();

  const { problem } = embed.state;
  if (problem !== undefined) throw new Error(problem);

  const told = await settledStory(page);
  if (told === undefined && ['next', 'back', 'goto'].includes(message.command))
    throw new Error(`${message.command}: no story is open`);
  switch (message.command) {
    case 'play':
    case 'pause':
      return embed.setPlaying(message.command === 'play');
    case 'next':
      return nextStep(page);
    case 'back':
      return previousStep(page);
    case 'goto':
      return goToStep(page, message.step);
    case 'seek':
      return pauseAt(page, message.atMs);
    case 'restart':
      return embed.restartScene();
    case 'run':
      return embed.run(message.line);
  }
}

/** A `state` command waits this long for the commands before it, one of which may never end. */
const maxStateWaitMs = 8000;

/** Runs the article's commands one at a time, so that two `next` commands advance two steps. */
export function listenToHost(run: (command: SceneCommand) => Promise<void>): void {
  let queue = Promise.resolve();
  addEventListener('message', ({ source, data }) => {
    if (source !== parent) return;

    const patience = new Promise((resolve) => {
      if (data?.command === 'state') setTimeout(resolve, maxStateWaitMs);
    });
    const done = Promise.race([queue, patience])
      .then(() => parseCommand(data))
      .then((command) => command && run(command))
      .catch((error: Error) => post({ event: 'error', message: error.message }));
    queue = queue.then(() => done);
  });
}

async function receive(page: Page, message: SceneCommand): Promise<void> {
  await execute(page, message);
  if (message.command !== 'state' && message.command !== 'theme') await settledStory(page);
}

/** Posts the event whenever anything other than its time changes. */
function postChanges(page: Page, read: () => SceneEvent | undefined): void {
  const embed = page.part(EmbedStore);
  let posted = '';
  const update = (): void => {
    const event = read();
    const key = JSON.stringify({ ...event, atMs: 0 });
    if (event !== undefined && key !== posted) post(event);
    posted = key;
  };

  for (const store of [page.run, page.story, page.lesson, embed]) store.subscribe(update);
}

export function connectToHost(page: Page): void {
  const embed = page.part(EmbedStore);
  if (parent === window) return;

  listenToHost((message) => receive(page, message));
  postChanges(page, () => currentProgress(page));
  postChanges(page, () => currentState(page));
  postChanges(page, () => {
    const message = embed.state.problem ?? page.run.state.crash?.message;
    return message === undefined ? undefined : { event: 'error', message };
  });
  post({ event: 'ready' });
}
