// Tells the session whether slow motion would show the user anything.
import { stored } from '../../storage/registry.ts';
import type { Stores } from './stores.ts';

export const wantsSlowMotion = (page: Stores): boolean =>
  page.storage.read(stored.slowMotion) !== 'off';

/** Only the map has tokens. An external client and the lesson recorder need the present. */
function isSlowMotionUseful({ apps, apiProxy, view }: Stores): boolean {
  if (apiProxy.isPresent() || view.state.isRecording) return false;

  const { picture, closeUp } = view.state;
  return picture === 'machines' && (closeUp ?? apps.state.held) === undefined;
}

/** A lesson that points at a component, or at kubectl and a master, is about the way that a change takes. */
function isAboutComponents({ lesson, scene, story }: Stores): boolean {
  const lit = [...(story.state.highlighted ?? [])];
  const roles = lit.map((id) => scene.state.machines.get(id.replace('machine:', ''))?.role);
  const isWay = roles.includes('client') && roles.includes('master');

  return lesson.state.phase !== 'list' && (isWay || lit.some((id) => id.startsWith('part:')));
}

/** Tells the session whether to play each change slowly, and in how much detail. */
export function sendSlowMotion(page: Stores, isWanted = wantsSlowMotion(page)): void {
  page.session.control({
    control: 'motion',
    isSlow: isWanted && isSlowMotionUseful(page),
    isDetailed: isAboutComponents(page),
  });
}

/** Calls `sendSlowMotion` whenever its answer changes. */
export function followSlowMotion(page: Stores): void {
  const read = () => `${isSlowMotionUseful(page)} ${isAboutComponents(page)}`;
  let sent = read();
  const update = () => {
    if (read() === sent) return;
    sent = read();
    sendSlowMotion(page);
  };

  for (const store of [page.apps, page.apiProxy, page.view, page.story]) store.subscribe(update);
}
