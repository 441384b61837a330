// Tests nodes that run low on memory, disk or CPU, and how the page reports it.
import { expect, test } from './helpers/page.ts';

test('the menu exhausts memory and disk, and the page says why pods were evicted or wait @long', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  const item = (name: string) => page.getByRole('menuitem', { name }).first();
  // A state that doesn't fit beside the machine's name moves to its badge.
  const stateOf = (name: string) =>
    page
      .locator(`[data-machine="${name}"], [data-badge="${name}"]`)
      .filter({ hasText: 'pressure' });
  await terrarium.open();
  await terrarium.speed(10);

  await terrarium.machine('w2-k8s').click({ button: 'right' });
  await item('uses up its memory').click();
  await expect(stateOf('w2-k8s')).toContainText('memory pressure');
  await terrarium.pods('failing', 'default/greedy-1').click();
  await page.locator('[data-opens="why"]').click();
  await expect(page.locator('[data-reason]')).toContainText('The kubelet on w2 evicted this pod');
  await expect(page.getByText(/^Evicted The node was low on resource: memory/)).toBeVisible();

  await terrarium.type(
    'kubectl create deployment big --image=nginx --replicas=0; kubectl set resources deployment big --requests=cpu=64',
  );
  await terrarium.type('kubectl scale deployment big --replicas=30');
  await page.locator('[data-workload="default/big"]').click();
  // The open row has a card for one pod, and counts the others.
  await page.locator('[data-pod]:not([data-covered])', { hasText: '+29' }).click();
  await expect(page.locator('[data-inspector]')).toContainText('requests 64 CPU');

  await terrarium.machine('w1-k8s').click({ button: 'right' });
  await item('Disk').click();
  await item('Nearly fill it').click();
  await expect(stateOf('w1-k8s')).toContainText('disk pressure');
  await terrarium.explain();
  expect(await terrarium.readStory()).toContain('The kubelet on w1 reports DiskPressure.');
});
