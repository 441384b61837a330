// Three end-to-end flows: a cluster starts and manifests are
// applied, a worker fails under traffic, and control plane nodes fail.
import { ownManifest } from '#test/testing/applications.ts';
import { expect, test } from './helpers/page.ts';

test('one master: it is up, and a worker dies under traffic', async ({ terrarium }) => {
  const { page } = terrarium;
  await test.step('the control plane is up', async () => {
    await terrarium.open();
    await expect(terrarium.machine('m-k8s')).toBeVisible();
    await terrarium.up();
    for (const [part, look] of [
      ['kube-apiserver', /ready/],
      ['etcd', /leads/],
      ['kube-scheduler', /leads/],
      ['kube-controller-manager', /leads/],
    ] as const)
      await expect(page.locator(`[data-component="m-k8s/${part}"]`)).toHaveAttribute(
        'data-look',
        look,
      );
    await expect(terrarium.pods('ready', 'coredns')).toHaveCount(0);
    if (terrarium.phone) return;
    await terrarium.toggleSystemPods();
    await expect(terrarium.element('process:w1-k8s/kubelet')).toHaveAttribute('data-look', 'ready');
    await expect(terrarium.pods('ready', 'coredns')).toHaveCount(2);
    await terrarium.toggleSystemPods();
  });
  await test.step('a Service with six pods', async () => {
    await terrarium.applyExample('service');
    await terrarium.leaveStory();
    await terrarium.speed(100);
    await expect(terrarium.pods('ready', 'default/')).toHaveCount(6, { timeout: 60_000 });
    await expect(terrarium.pods('ready', 'default/', 'm-k8s')).toHaveCount(0);
  });
  await test.step('a worker loses its power: replacements elsewhere, traffic recovers, and back', async () => {
    await terrarium.panel('browser');

    const outcome = page.locator('[data-traffic-outcome]').first();
    await expect(outcome).toHaveAttribute('data-traffic-outcome', 'answered', { timeout: 60_000 });
    await terrarium.actAndGoOn('machine:w2-k8s', 'menu.powerOff');
    await expect(terrarium.machine('w2-k8s')).toHaveAttribute('data-state', 'off');
    await terrarium.speed(500);
    await terrarium.picture();
    await expect(
      terrarium
        .pods('ready', 'default/', 'w1-k8s')
        .or(terrarium.pods('ready', 'default/', 'w3-k8s')),
    ).toHaveCount(6, {
      timeout: 90_000,
    });
    await terrarium.panel('browser');
    await expect(outcome).toHaveAttribute('data-traffic-outcome', 'answered', { timeout: 60_000 });
    await terrarium.actAndGoOn('machine:w2-k8s', 'menu.powerOn');
    await expect(terrarium.machine('w2-k8s')).toHaveAttribute('data-state', 'ready', {
      timeout: 60_000,
    });
  });
  await test.step('axe', () => terrarium.expectAccessible());
});

test('a shop of twelve workloads is accepted whole, becomes available, and is drawn whole', async ({
  terrarium,
}) => {
  await terrarium.open();
  await terrarium.type(
    'for name in one two three four; do kubectl create deployment $name --image=nginx; done',
  );
  await terrarium.applyText(ownManifest('ticket-shop'));
  await terrarium.leaveStory();
  await terrarium.type(
    'clear; kubectl wait --for=condition=Available deployment --all --timeout=600s',
  );
  await expect(terrarium.terminal).toContainText(/(deployment.apps\/\S+ condition met\s*){16}/, {
    timeout: 90_000,
  });
  await expect(terrarium.output('stderr')).toHaveCount(0);
  await terrarium.view('apps');
  await expect(terrarium.page.locator('#cluster [data-object^="Deployment/"]')).toHaveCount(16);
  await expect(terrarium.page.locator('[data-outside]')).toHaveCount(0);
});

const masters = ['m1-k8s', 'm2-k8s', 'm3-k8s'];
test('three masters: the one that leads dies, then a second, then all; traffic by name never stops', async ({
  terrarium,
}) => {
  const { page } = terrarium;
  await terrarium.open('?preset=ha');
  await terrarium.up([...masters, 'w1-k8s', 'w2-k8s', 'w3-k8s']);
  await terrarium.speed(100);
  await terrarium.applyExample('service');
  await terrarium.leaveStory();
  await expect(terrarium.pods('ready', 'default/')).toHaveCount(6, { timeout: 60_000 });
  await terrarium.panel('browser');

  const outcome = page.locator('[data-traffic-outcome]').first();
  await expect(outcome).toHaveAttribute('data-traffic-outcome', 'answered', { timeout: 60_000 });

  await terrarium.picture();

  const leader = page.locator('[data-thing*="/etcd"][data-look="leads"]');
  await expect(leader).toHaveCount(1);

  const first =
    /process:(m\d-k8s)/.exec((await leader.getAttribute('data-thing')) ?? '')?.[1] ?? '';
  const [second = '', third = ''] = masters.filter((name) => name !== first);
  await test.step('the master that leads dies: another leads, an apply completes', async () => {
    await terrarium.actAndGoOn(`machine:${first}`, 'menu.powerOff');
    await expect(leader).toHaveCount(1, { timeout: 60_000 });
    await expect(leader).not.toHaveAttribute('data-thing', new RegExp(first));
    await terrarium.type('kubectl create deployment meanwhile --image=nginx --replicas=1');
    await terrarium.picture();
    await expect(terrarium.pods('ready', 'default/meanwhile-')).toHaveCount(1, { timeout: 60_000 });
  });
  await test.step('with two off writes are refused, with all off nothing is asked; pods serve on', async () => {
    await terrarium.actAndGoOn(`machine:${second}`, 'menu.powerOff');
    await terrarium.type('kubectl create deployment refused --image=nginx --request-timeout=10s');
    await expect(terrarium.output('stderr').last()).toContainText(
      /^(error|Error from server|Unable to connect)/,
      { timeout: 90_000 },
    );
    await terrarium.actAndGoOn(`machine:${third}`, 'menu.powerOff');
    await terrarium.speed(500);

    const minute = (text: string | null): string => /\d+:\d+/.exec(text ?? '')?.[0] ?? '';
    const before = minute(await terrarium.clock.textContent());
    await expect
      .poll(async () => minute(await terrarium.clock.textContent()), { timeout: 60_000 })
      .not.toBe(before);
    await expect(terrarium.pods('ready', 'default/')).toHaveCount(7);
    await terrarium.panel('browser');
    await expect(outcome).toHaveAttribute('data-traffic-outcome', 'answered');
  });
  await test.step('power heals', async () => {
    await terrarium.speed(100);
    for (const name of masters) await terrarium.actAndGoOn(`machine:${name}`, 'menu.powerOn');
    for (const name of masters)
      await expect(terrarium.machine(name)).toHaveAttribute('data-state', 'ready', {
        timeout: 60_000,
      });
    // The nodes still show their last known state, and the load balancer needs a few health checks
    // before it uses a control plane node again.
    await terrarium.type('until kubectl create deployment healed --image=nginx; do sleep 5; done');
    await terrarium.picture();
    await expect(terrarium.pods('ready', 'default/healed-')).toHaveCount(1, { timeout: 60_000 });
    await terrarium.panel('browser');
    await expect(outcome).toHaveAttribute('data-traffic-outcome', 'answered');
    await terrarium.press('traffic.stop');
    await expect(outcome).toHaveCount(0);
  });
});
