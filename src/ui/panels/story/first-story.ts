// The guided tour for a first visit, which applies one Deployment and opens its story.
import { applyExample } from '../editor/examples.ts';
import { flyPods } from '../../pictures/fly-pods.ts';
import { retell } from '../../store/commands/story-navigation.ts';
import type { Page } from '../../store/page.ts';

export async function showWhatApplyDoes(page: Page): Promise<void> {
  flyPods(() => page.view.report({ type: 'pictureChosen', picture: 'machines' }));

  // A second apply would change nothing, so reopen the first one's story.
  const earlier = page.run.state.moments.find(
    ({ sentence }) => sentence.params['line'] === 'kubectl apply -f nginx.yaml',
  );
  const exists = [...page.scene.state.objects.values()].some(
    ({ kind, name }) => kind === 'Deployment' && name === 'nginx',
  );
  await (earlier !== undefined && exists ? retell(page, earlier.id) : applyExample(page, 'nginx'));
  page.view.report({ type: 'clusterOpened' });
}
