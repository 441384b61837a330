// Tests the live map from a first visit. What moves is recorded inside the page as it appears, so
// that no assertion depends on catching it in time.
import type { Page } from '@playwright/test';
import { expect, test } from './helpers/page.ts';

test.use({ storageState: { cookies: [], origins: [] } });

/** Starts to record the values of an attribute, in the order in which they first appear. */
async function record(page: Page, selector: string, attribute: string) {
  const seen = await page.evaluateHandle(
    ([query, name]) => {
      const values = new Set<string>();
      new MutationObserver(() => {
        for (const each of document.querySelectorAll(query))
          values.add(each.getAttribute(name) ?? '');
      }).observe(document.body, { childList: true, subtree: true, attributes: true });

      return values;
    },
    [selector, attribute] as const,
  );

  return () => seen.evaluate((values) => [...values]);
}

test('Apply plays its effects in order, and ends at the Service @everywhere @desktop-turn', async ({
  terrarium,
  page,
}) => {
  if (!terrarium.phone) await page.setViewportSize({ width: 1366, height: 650 });
  await terrarium.open();
  await terrarium.up(['w1-k8s']);

  const acting = await record(page, '[data-acting][data-program]', 'data-program');
  const inTray = await record(page, '[data-tray] [data-pod]', 'data-pod');
  const titles = await record(page, '[data-caption] p[title]', 'title');
  const tokens = await record(page, '[data-token]', 'data-token');
  // A double click applies once, and selects nothing.
  await page.locator('[data-choice="apply"]').dblclick();
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(3);
  await expect(page.locator('[data-inspector]')).toBeHidden();
  await expect(page.locator('[data-workload="default/hello"]')).toContainText(/^hello3\/3/);

  // A busy machine can drop the frames of a hop. slow-motion.test.ts checks that all are sent.
  const order = ['etcd', 'kube-controller-manager', 'kube-scheduler', 'kubelet'];
  const lit = (await acting()).filter((program) => order.includes(program));
  expect(lit.length).toBeGreaterThan(1);
  expect(lit).toEqual(order.filter((program) => lit.includes(program)));
  expect(await tokens()).not.toEqual([]);
  await expect(page.locator('[data-chapter-number]')).toHaveText([
    /API (server|서버)/,
    /etcd/,
    /controllers|컨트롤러/,
    /scheduler|스케줄러/,
    /kubelet/,
    /kube-proxy/,
  ]);

  const numbers = page.locator('[data-chapter-numbers] > *');
  await expect
    .poll(async () => new Set(await numbers.allTextContents()))
    .toEqual(new Set('123456'));

  // A phone has no height for the tray.
  expect(await inTray()).toHaveLength(terrarium.phone ? 0 : 3);
  expect((await titles()).join()).toMatch(/(controllers|컨트롤러).*(scheduler|스케줄러).*kubelet/);
  await expect(page.locator('[data-tray]')).toBeHidden();

  await expect(page.locator('[data-service="default/hello"] [data-endpoint]')).toHaveCount(3);
  await expect(page.locator('[data-workload][data-open]'), 'the first screen stays').toHaveCount(0);
  if (terrarium.phone) return;

  // The entry's heading is sticky, so a chapter that has scrolled below it is still in the viewport.
  await expect(page.locator('[data-suggestion="fail"]')).toBeVisible();
  expect(
    await page.locator('[data-tab-body="activity"] > *').evaluate((list) => list.scrollTop),
  ).toBe(0);
  await expect(page.locator('[data-chapter-number="6"]')).toBeInViewport({ ratio: 1 });

  await page.locator('[data-chapter-number="4"]').hover();
  await expect(numbers).toHaveText(['4']);
  await expect(page.locator('[data-arrow]')).toHaveCount(2);

  // The labels' column has no element at this height.
  const { x = 0, y = 0 } = (await page.locator('[data-choose-layer]').boundingBox()) ?? {};
  await page.mouse.click(x + 20, y - 20);
  await expect(page.locator('[data-arrow]')).toHaveCount(0);

  await page.locator('[data-log] li button').first().click();
  await expect(page.locator('[data-closeup]')).toBeVisible();
});

test('a pod that stays Pending stands in the tray with its reason', async ({ terrarium, page }) => {
  await terrarium.open();
  await terrarium.up(['w1-k8s']);
  await terrarium.type(
    `kubectl run big --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`,
  );

  const tray = page.locator('[data-tray]');
  await expect(tray.locator('[data-pod="default/big"]')).toBeVisible();
  await expect(tray).toContainText("didn't match Pod's node affinity/selector");

  await terrarium.type('kubectl label node w1-k8s disk=ssd');
  await expect(terrarium.pods('ready', 'default/big', 'w1-k8s')).toBeVisible();
  await expect(tray).toBeHidden();
});

test('a phone keeps the chapter in view, with or without room for a caption line', async ({
  terrarium,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await terrarium.open();
  await terrarium.up(['w1-k8s']);

  // A fault's outcome fills Activity, so a line in its usual place would be below the edge.
  const inView = await page.evaluateHandle(() => {
    const sentences = new Set<string>();
    const look = () => {
      requestAnimationFrame(look);

      const line = document.querySelector('[data-chapter-number][aria-current="true"] > button');
      const { x = 0, bottom = 0 } = line?.getBoundingClientRect() ?? {};
      if (line?.contains(document.elementFromPoint(x + 20, bottom - 4)))
        sentences.add(line.textContent);
    };

    look();
    return sentences;
  });
  await page.locator('[data-choice="worker"]').click();
  await expect.poll(() => inView.evaluate((all) => [...all].join())).toContain('loses power');

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('[data-replay]')).toBeHidden();
  await expect(page.locator('[data-caption]')).toContainText(/loses power|NotReady|Services/);
  await expect(page.locator('[data-pod-look="down"]').first()).toContainText('down');

  // A reload has no story to go on with, so the caption tells the state.
  await page.locator('[data-power="m1-k8s"]').click();
  await page.locator('[data-power="m2-k8s"]').click();
  await expect(terrarium.machine('m2-k8s')).toHaveAttribute('data-state', 'off');
  await terrarium.reload();
  await expect(page.locator('[data-caption]')).toContainText(/quorum|fail|change the cluster/);
});

test('without typing: scale, give a bad version, see why it fails, and roll back @everywhere @phone-turn', async ({
  terrarium,
  page,
}) => {
  const press = (selector: string) => page.locator(selector)[terrarium.phone ? 'tap' : 'click']();
  await terrarium.open();
  await terrarium.up(['w1-k8s']);
  await press('[data-choice="apply"]');
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(3);

  await press('[data-workload="default/hello"]');
  await press('[data-row-action="more"] >> nth=-1');
  await press('[data-row-action="more"] >> nth=-1');
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(5);

  await press('[data-row-action="new-version"]');
  await page.locator('[data-row-question] input').fill('nginx:1.99; reboot');
  await expect(page.locator('[data-row-question] [type="submit"]')).toBeDisabled();
  await press('[data-suggested="nginx:broken"]');
  await press('[data-row-question] [type="submit"]');
  await expect(page.locator('[data-fact="container"]').first()).toContainText('nginx:broken');

  // A phone has this in the row's menu.
  if (terrarium.phone) await press('[data-row-action="menu"]');
  await press(
    terrarium.phone ? '[role="menuitem"]:has-text("롤백")' : '[data-row-action="roll-back"]',
  );
  await expect(terrarium.pods('failing', 'default/hello-')).toHaveCount(0);
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(5);
});

test("a row's buttons are found by hovering and from a pod, and stay under the pointer", async ({
  terrarium,
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 800 });
  await terrarium.open();
  await terrarium.up(['w1-k8s']);
  await terrarium.apply();
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(3);

  const more = page.locator('[data-row-action="more"]').last();
  await page.locator('[data-workload="default/hello"]').hover();
  await expect(more).toBeVisible();

  await terrarium.pods('ready', 'default/hello-').first().click();
  await page.locator('[data-inspector]').getByRole('button', { name: 'Scale' }).click();
  await expect(page.locator('[data-row-action="new-version"]')).toBeVisible();
  await more.hover();

  const place = await more.boundingBox();
  for (const count of [4, 5, 6]) {
    await page.mouse.down();
    await page.mouse.up();
    await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(count);
    expect(await more.boundingBox()).toEqual(place);
  }
});

test('Skip skips even if slow motion begins while it is pressed, and Details stays open', async ({
  terrarium,
  page,
}) => {
  await terrarium.open();
  await terrarium.up(['w1-k8s']);
  await terrarium.press('page:time.pause');
  await page.locator('[data-power="w1-k8s"]').press('Enter');
  await page.locator('[data-pod^="shop/web-"][data-node="w3-k8s"]').click();

  await page.locator('[data-skip-countdown]').hover();
  await page.mouse.down();
  await page.locator('[data-play-pause]').dispatchEvent('click');
  await expect(page.locator('[data-replay]')).toBeVisible();
  await expect(page.locator('[data-skip-countdown]')).toBeVisible();
  await page.mouse.up();
  await expect(page.locator('[data-countdown="toleration"]')).toHaveCount(1);

  await terrarium.skipCountdown();
  await expect(page.locator('[data-pod^="shop/web-"]:not([data-node="w1-k8s"])')).toHaveCount(3);
  await expect(page.locator('[data-inspector]')).toBeVisible();
});

test('only a click picks the row and the layer, and many rows scroll', async ({
  terrarium,
  page,
}) => {
  const map = page.locator('#cluster');
  await page.setViewportSize({ width: 1280, height: 720 });
  await terrarium.open();
  await terrarium.up(['w1-k8s']);
  await terrarium.type(
    'for n in $(seq 14); do kubectl create deployment app$n --image=nginx; done',
  );
  await expect(terrarium.pods('ready', 'default/app')).toHaveCount(14);
  await expect(page.locator('[data-control-plane]')).toHaveAttribute('aria-expanded', 'false');
  await expect(page.locator('[data-namespace="shop"]')).toHaveAttribute('aria-expanded', 'false');
  await expect(page.locator('[data-hidden-rows]').first()).toBeVisible();

  await terrarium.type('kubectl expose deployment app2 --port=80');
  await expect(page.locator('[data-service="default/app2"] [data-endpoint]')).toHaveCount(1);
  await terrarium.type('kubectl set resources deployment app14 --requests=cpu=64');
  await expect(terrarium.pods('pending', 'default/app14-')).toHaveText('1 Pending');

  await expect(page.locator('[data-health]')).toContainText('app14 doesn’t fit');
  await expect(map).toHaveAttribute('data-layer', 'status');
  await expect(page.locator('[data-workload][data-open]')).toHaveCount(0);

  await page.locator('[data-health]').click();
  await page.locator('[data-further] summary').first().click();
  await page.locator('[data-show-on-map]:visible').first().click();
  await expect(map).toHaveAttribute('data-layer', 'resources');
  await expect(map.getByText('needs 64').first()).toBeInViewport();

  await page.locator('[data-choose-layer]').click();
  await page.getByRole('menuitemcheckbox', { name: 'Labels' }).click();
  await page.locator('[data-power="m2-k8s"]').click();
  await expect(page.locator('[data-row="etcd"]')).toContainText('2 of 3');
  await expect(map, 'a chosen layer stays').toHaveAttribute('data-layer', 'labels');
});

test('a worker that is powered off by keyboard fails requests, and its countdowns can be skipped', async ({
  terrarium,
  page,
}) => {
  await terrarium.open();
  await terrarium.up(['w1-k8s']);

  await expect(page.locator('[data-namespace="shop"]')).toContainText('a demo');

  const failures = await record(page, '[data-failure]', 'data-failure');
  const stubs = page.locator('[data-service="shop/web"] [data-endpoint]');
  await terrarium.press('page:time.pause');
  await page.locator('[data-power="w1-k8s"]').press('Enter');
  await expect(page.locator('[data-countdown]')).toHaveText(/^NotReady in.*eviction 5:00 later$/);
  await expect(page.locator('[data-caption]')).toContainText('w1 is off');
  await expect(page.locator('#cluster').getByText('off, not noticed')).toBeVisible();
  await expect(page.getByRole('button', { name: /^Skip/ })).toHaveText(['Skip']);
  await expect(page.locator('[data-tab="files"]')).toHaveAttribute('aria-pressed', 'true');
  await page.locator('[data-why-wait]').press('Enter');
  await expect(page.locator('[data-tab-body="closeup"] [data-closeup="clocks"]')).toBeVisible();
  await expect(page.locator('[data-edge="part:w1-k8s/kubelet hub"]')).toHaveAttribute(
    'data-connection',
    'broken',
  );
  await expect(stubs, "the control plane hasn't noticed yet").toHaveCount(3);
  await expect(page.locator('[data-workload="shop/web"]')).toContainText('2/3');
  await expect(page.locator('[data-pod^="shop/web"][data-pod-look="down"]')).toContainText('down');

  await terrarium.press('page:time.play');
  await expect.poll(failures).toContain('unreachable');
  await page.locator('[data-skip-countdown]').press('Enter');
  await expect(stubs).toHaveCount(2);
  await expect(page.locator('[data-service="shop/cart"]')).toHaveAttribute('data-empty', 'true');
  await expect(page.locator('[data-countdown="toleration"]')).toHaveCount(1);
  await expect(page.locator('[data-caption] [data-skip-countdown]')).toBeFocused();
  await expect.poll(failures).toContain('no-endpoints');
});

test("a small laptop has all of the shop's rows in a layer, and a request starts among the visitors", async ({
  terrarium,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  // No frame is laid out for more than the pane, not even the first.
  await page.addInitScript(() => {
    const look = () => {
      requestAnimationFrame(look);
      for (const machine of document.querySelectorAll('#cluster [data-machine]'))
        if (machine.getBoundingClientRect().right > innerWidth) throw new Error('oversized map');
    };

    look();
  });
  await terrarium.open();
  await terrarium.up(['w1-k8s']);

  for (const name of ['Network', 'Resources']) {
    await page.locator('[data-choose-layer]').click();
    await page.getByRole('menuitemcheckbox', { name }).click();
    await expect(page.locator('#cluster')).toHaveAttribute('data-layer', name.toLowerCase());
    await expect(terrarium.pods('ready', 'shop/cart')).toBeInViewport({ ratio: 1 });
  }

  await terrarium.panel('browser');
  await terrarium.press('desk:browser.follow');
  await expect(page.locator('[data-app-client]')).toHaveText('curl');
  await expect(terrarium.machine('laptop')).toHaveText('kubectl');
});

test('nothing moves through a rollout, three failures and their repair', async ({
  terrarium,
  page,
}) => {
  await terrarium.open();
  await terrarium.up(['w1-k8s']);
  await terrarium.type('kubectl create deployment hello --image=nginx --replicas=3');
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(3);

  const moved = await page.evaluateHandle(() => {
    const map = document.querySelector('#cluster') as Element;
    const placeOf = (element: Element) => {
      const [own, origin] = [element.getBoundingClientRect(), map.getBoundingClientRect()];
      return [own.x - origin.x, own.y - origin.y].map(Math.round).join();
    };

    const watched = [...map.querySelectorAll('[data-role], [data-workload]')];
    const places = watched.map(placeOf);
    const names = new Set<string>();
    new MutationObserver(() => {
      for (const [at, each] of watched.entries())
        if (placeOf(each) !== places[at])
          names.add(`${each.textContent} from ${places[at]} to ${placeOf(each)}`);
    }).observe(map, { childList: true, subtree: true });

    return names;
  });

  await terrarium.speed(10);
  await terrarium.type('kubectl scale deployment hello --replicas=9');
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(9);
  await terrarium.type('kubectl set image deployment/hello nginx=nginx:1.99');
  await expect(page.locator('#cluster').getByText('ImagePull').first()).toBeVisible();

  const toggle = (machine: string) => page.locator(`[data-power="${machine}-k8s"]`).click();
  await toggle('w2');
  await page.locator('[data-countdown="toleration"]').first().waitFor();
  for (const machine of ['m1', 'm2']) await toggle(machine);
  await expect(page.locator('[data-row="etcd"]')).toContainText('no quorum');
  for (const machine of ['m1', 'm2', 'w2']) await toggle(machine);
  await expect(page.locator('[data-workload="shop/web"]')).toContainText('3/3');

  expect(await moved.evaluate((names) => [...names])).toEqual([]);
});

test('an impatient user loses no key, and the map ends in the true state @long', async ({
  terrarium,
  page,
}) => {
  await terrarium.open();
  await terrarium.up(['w1-k8s']);
  await terrarium.type('kubectl create deployment rush --image=nginx');
  await expect(terrarium.terminal).toContainText('deployment.apps/rush created');
  for (let replicas = 1; replicas <= 20; replicas++)
    await page.keyboard.type(`kubectl scale deployment rush --replicas=${(replicas % 4) + 2}\n`);
  await expect(terrarium.terminal.getByText('deployment.apps/rush scaled')).toHaveCount(20);

  await terrarium.type('kubectl create deployment regret --image=nginx');
  await expect(terrarium.terminal).toContainText('deployment.apps/regret created');
  await page.locator('[data-undo]').click();
  await expect(terrarium.terminal).not.toContainText('regret');
  for (const master of ['m2-k8s', 'm3-k8s']) await page.locator(`[data-power="${master}"]`).click();
  await page.setViewportSize({ width: 1280, height: 720 });

  // Headless tabs are always visible, so this only tells the page that it isn't.
  for (const hidden of [true, false]) {
    await page.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange'));
    }, hidden);
    await expect(page.locator('[data-paused]')).toHaveAttribute('data-paused', String(hidden));
  }

  await expect(page.locator('[data-row="etcd"]')).toContainText('1 of 3, no quorum');
  await expect(page.locator('[data-workload="default/rush"]')).toContainText('/2');
  await expect(page.locator('[data-workload="default/regret"]')).toHaveCount(0);
});

test('a typed command ends the replay before it prints, and the log stays @long', async ({
  terrarium,
  page,
}) => {
  await terrarium.open();
  await terrarium.up(['w1-k8s']);
  await terrarium.type('kubectl create deployment five --image=nginx --replicas=5');

  // A pause holds the replay, which would otherwise end by itself.
  await page.locator('[data-replay]').waitFor();
  await terrarium.press('page:time.pause');
  await expect(page.locator('[data-replay]')).toContainText('Slow motion');
  await expect(page.locator('[data-skip-motion]')).toHaveText('Go live');
  await expect(page.locator('[data-caption] p').first()).toHaveText(/\w+ \w+ .*\.$/);

  // This notes what the caption says when the output is painted, without a round trip.
  const isBehindAtOutput = await page.evaluateHandle(() => {
    const seen: boolean[] = [];
    new MutationObserver(() => {
      if (document.querySelector('[role="log"]')?.textContent?.includes('UP-TO-DATE'))
        requestAnimationFrame(() => seen.push(document.querySelector('[data-replay]') !== null));
    }).observe(document.body, { childList: true, subtree: true, characterData: true });

    return seen;
  });
  await terrarium.press('page:time.play');
  await terrarium.type('kubectl get deployment five');
  await expect.poll(() => isBehindAtOutput.evaluate((seen) => seen[0])).toBe(false);
  await expect(page.locator('[data-log]')).toContainText('The scheduler');
});

test('a failure in the caption gives way to the recovery that follows it @long', async ({
  terrarium,
  page,
}) => {
  // Beside a lesson's card, the caption tells how the latest change ended.
  await terrarium.open('?lesson=worker-dies');
  await terrarium.up(['w1-k8s']);

  const captions = await record(page, '[data-caption] p[title]', 'title');
  const failsAtFirst = `"test \\$(date +%s) -gt $(($(date +%s) + 100)) && sleep 9999"`;
  await terrarium.type(`kubectl run late --image=busybox -- sh -c ${failsAtFirst}`);
  await expect.poll(captions).toContain('The kubelet waits 10 seconds before retrying late.');

  // Only now, or the pod could recover before the caption has told its failure.
  await terrarium.speed(10);
  await expect(page.locator('[data-caption] p')).toHaveText('Pod default/late is ready now.');
});

test('with reduced motion, components light up and nothing travels @long', async ({
  terrarium,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await terrarium.open();
  await terrarium.up(['w1-k8s']);

  const acting = await record(page, '[data-acting][data-program]', 'data-program');
  const dots = await record(page, '[data-dot]', 'data-dot');
  await page.locator('[data-choice="apply"]').click();
  await expect(terrarium.pods('ready', 'default/hello-')).toHaveCount(3);
  expect(await acting()).not.toEqual([]);
  expect(await dots()).toEqual([]);
});

test('a failing row among 25 is counted while it is out of view @long', async ({
  terrarium,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await terrarium.open('?preset=default');
  await terrarium.up();
  await terrarium.type(
    'for n in $(seq 10 34); do kubectl create deployment app$n --image=nginx$([ $n = 30 ] && echo :nope); done',
  );

  const marker = page.locator('[data-hidden-rows="below"][data-failing="true"]');
  await expect(marker).toContainText(', 1 not ready', { timeout: 120_000 });
  await expect(page.locator('[data-workload="default/app10"]')).toBeInViewport();
});
