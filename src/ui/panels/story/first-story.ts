// The guided minute of the first visit: one Deployment is applied and followed.
import { applyExample } from '../editor/examples.ts';
import { flyPods } from '../../pictures/fly-pods.ts';
import { showPicture } from '../../store/apps-store.ts';
import { runStore } from '../../store/run-store.ts';
import { scene } from '../../store/scene-store.ts';
import { retell } from '../../store/telling.ts';
import { revealCard, setCard } from '../../store/view-store.ts';

export async function showWhatApplyDoes(): Promise<void> {
  revealCard();
  flyPods(() => showPicture('machines'));
  // A second apply would change nothing, so the first one is told again.
  const earlier = runStore
    .getState()
    .moments.find(({ sentence }) => sentence.params['line'] === 'kubectl apply -f nginx.yaml');
  const exists = [...scene.store.getState().objects.values()].some(
    ({ kind, name }) => kind === 'Deployment' && name === 'nginx',
  );
  await (earlier !== undefined && exists ? retell(earlier.id) : applyExample('nginx'));
  setCard('play');
}
