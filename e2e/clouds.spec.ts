// A managed cluster in the page, and the choice of a node's software.
import { expect, onlyOn, test } from './page.ts';

onlyOn('desktop-en');

const service = `{apiVersion: v1, kind: Service, metadata: {name: web},
  spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}}`;
const policy = '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}';

test('a cloud hides its masters, builds a load balancer, and says that it ignores policies', async ({ terrarium }) => {
  const { page } = terrarium;
  await terrarium.open('?preset=aks');
  await page.locator('[data-choice="play"]').click();
  await terrarium.up([]);
  await expect(terrarium.thing('process:master-1/etcd')).toHaveCount(0);
  await page
    .getByRole('button', { name: /Look inside/ })
    .first()
    .click();
  await expect(terrarium.thing('process:master-1/etcd')).toBeVisible();

  await terrarium.applyText(service);
  expect((await terrarium.readStory()).at(-1)).toBe('The cloud has built a load balancer for it, at 203.0.113.10.');
  await expect(page.getByText('kubectl apply -f my.yaml').first()).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-object="Service/web"]')).toContainText('LoadBalancer 203.0.113.10');
  await terrarium.machine('cloud-lb').click();
  await expect(page.locator('[data-inspector]')).toContainText('public addresses of Services and Ingresses stop answering');
  await expect(page.locator('[data-inspector]').getByRole('row', { name: /:10256\/healthz passes/ })).toHaveCount(3);

  await terrarium.type(`echo '${policy}' | kubectl apply -f -`);
  await expect(page.locator('[data-object="NetworkPolicy/deny"]')).toContainText('not enforced');
});

test("the menu starts a cluster with another mode of kube-proxy, and its nodes have that mode's rules", async ({ terrarium }) => {
  const { page } = terrarium;
  await terrarium.open();
  await page.locator('[data-choice="play"]').click();
  await terrarium.up();
  await page.getByRole('banner').getByRole('button', { name: /more/i }).click();
  await page.getByRole('menuitem', { name: terrarium.t('software.proxyMode') }).click();
  await page.getByText(terrarium.t('software.ipvs')).click();
  await terrarium.type('ssh w1-k8s ipvsadm -Ln');
  await expect(terrarium.terminal).toContainText('10.96.0.1:443 rr');
});
