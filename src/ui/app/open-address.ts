// Starts the scene that the address names: a lesson, a ready story, a manifest, a command, or a
// plain run.
import i18next from 'i18next';
import { disasters } from '#scene/story/disasters.ts';
import { openLessonAt } from '../panels/class/open-lesson.ts';
import { loadLibrary } from '../panels/lesson/lesson-store.ts';
import { showWhatApplyDoes } from '../panels/story/first-story.ts';
import { applyYaml, runAndTell } from '../store/actions.ts';
import { address, namesScene } from '../store/address.ts';
import { startRun } from '../store/boot.ts';
import { playDisaster } from '../store/disaster.ts';
import { files, pathOf } from '../store/files-store.ts';
import { goToStep } from '../store/go-to-step.ts';
import { keeper } from '../store/kept/this-tab.ts';
import { setCard } from '../store/view-store.ts';
import type { Opening } from '../store/read-run.ts';

/**
 * Resolves when the scene's first step is shown. `opening` is the cluster for scenes that do not
 * bring their own.
 * @throws an error in the reader's language if the story or lesson does not exist. Nothing has been
 *   started then.
 */
export async function openAddress({ run, options }: Opening): Promise<void> {
  const { story, lesson, yaml, command, step } = address;
  if (lesson !== undefined) {
    const known = Object.keys((await loadLibrary()).lessons);
    if (!known.includes(lesson)) throw unknown(lesson, known);
    return openLessonAt(lesson, step);
  }
  setCard('play');
  if (story !== undefined && story !== 'apply') {
    const disaster = disasters.find(({ id }) => id === story);
    if (disaster === undefined) throw unknown(story, ['apply', ...disasters.map(({ id }) => id)]);
    await playDisaster(disaster);
    return goToStep(step);
  }
  startRun(run, options);
  if (namesScene) keeper.expectScripted(1);
  if (story === 'apply') await showWhatApplyDoes();
  else if (yaml !== undefined) {
    await applyYaml(yaml);
    files.open(pathOf('my.yaml'), yaml);
  } else if (command !== undefined) await runAndTell(command);
  else return;
  await goToStep(step);
}

function unknown(name: string, known: readonly string[]): Error {
  return new Error(
    i18next.t('embed.unknown', { name: name.slice(0, 60), known: known.join(', ') }),
  );
}
