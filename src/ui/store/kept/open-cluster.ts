// Brings a saved cluster back: its last picture and its files at once, then its replay. After a
// crash the person chooses how.
import { t } from 'i18next';
import { forgetAddress } from '../address.ts';
import { showApps, showPicture } from '../apps-store.ts';
import { playRun } from '../boot.ts';
import { showNews, showProblem } from '../notices.ts';
import { clearPresentation } from '../presentation.ts';
import { restartRun } from '../run-store.ts';
import { scene } from '../scene-store.ts';
import { session } from '../session-client.ts';
import { restartTerminals } from '../terminal-store.ts';
import { setCard } from '../view-store.ts';
import { offerCopy } from './copy-offer.ts';
import type { Purpose } from './keeper.ts';
import type { Place, Target } from './saved-cluster.ts';
import { shelf } from './shelf.ts';
import { sceneOf } from './snapshot.ts';
import { keeper } from './this-tab.ts';

/** The replay of a run of this length takes some seconds. */
const longRunMs = 20 * 60_000;

/** False if the cluster is gone or cannot be read. The shown one then stays. */
export async function openCluster(target: Target, purpose: Purpose = 'own'): Promise<boolean> {
  const snapshot = typeof target === 'string' ? await shelf.readSnapshot(target) : undefined;
  const opened = await keeper.open(target, purpose);
  if (opened === 'overtaken') return true;
  if (typeof opened === 'string') {
    showProblem(t(`clusters:${opened}`));
    return false;
  }
  const { place, isElsewhere, isSuspect } = opened;
  forgetAddress();
  setCard('play');
  if (isElsewhere === true) showNews(t('clusters:elsewhere'));
  if (snapshot?.picture !== undefined && !new URLSearchParams(location.search).has('view'))
    showPicture(snapshot.picture);
  session.lendFiles(snapshot?.files);
  const drawn = sceneOf(snapshot);
  if (drawn !== undefined) {
    clearPresentation();
    restartTerminals([]);
    restartRun(place.run, [], place.atMs, true);
    scene.restart(drawn.records);
    showApps(drawn.apps);
  }
  if (isSuspect === true) session.stop({ why: 'unfinished', message: '' });
  else play(place);
  if (isSuspect !== true && place.atMs > longRunMs) void offerCopy('long');
  return true;
}

export function goBack(): void {
  const { wayBack } = keeper.store.getState();
  if (wayBack !== undefined) void openCluster(wayBack);
}

function play({ run, atMs, landmark }: Place, playing = landmark?.story === undefined): void {
  playRun(run, { untilMs: atMs, playing, landmark });
}

/**
 * Plays the cluster that stopped again, and pauses: at its last moment, or just before its last
 * input.
 */
export function recover(to: 'end' | 'before-last-input'): void {
  const { place } = keeper;
  if (place === undefined) return;
  const last = to === 'end' ? undefined : place.run.inputs.at(-1);
  const run =
    last === undefined ? place.run : { ...place.run, inputs: place.run.inputs.slice(0, -1) };
  const again = { run, atMs: Math.min(place.atMs, last?.atMs ?? Infinity) };
  keeper.retry(again);
  play(again, false);
}
