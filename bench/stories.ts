// Measures how quickly a story responds, and the cost of recording effects while no story is open.
import type { Page } from '@playwright/test';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { newRun } from '#session/run/opening.ts';
import { Driver } from '#session/testing/drive.ts';
import { readShop, withPage } from './browser.ts';
import { open } from './page.ts';
import { heapUsed } from './rollout.ts';
import { cpuMsOf } from './way-back.ts';

const megabyte = 1024 ** 2;

/** Unlike `rollout` and `idle`, this includes the scene, which is where effects are recorded. */
export function measureRecording(): Record<string, number> {
  const codeBytes = heapUsed();
  const idle = new LiveRun(openCluster, newRun('ha'));
  idle.advance(180_000);

  const sceneIdleCpuMs = cpuMsOf(() => idle.advance(1_380_000));
  const sceneIdleMegabytes = (heapUsed() - codeBytes) / megabyte;

  const live = new LiveRun(openCluster, { ...newRun('default'), nodes: 20 });
  live.advance(120_000);

  const before = heapUsed();
  const line = 'kubectl create deployment web --image=nginx:1.27 --replicas=1000';
  const sceneRolloutCpuMs = cpuMsOf(() => {
    live.perform({ do: 'run', machine: 'laptop', line });
    live.advance(240_000);
  });
  const sceneRolloutMegabytes = (heapUsed() - before) / megabyte;
  const web = live.scene.applicationAt(live.nowMs).catalog.get('Deployment', 'default', 'web');
  if (web?.object.status?.readyReplicas !== 1000) throw new Error('the rollout did not finish');
  return { sceneRolloutCpuMs, sceneRolloutMegabytes, sceneIdleCpuMs, sceneIdleMegabytes };
}

/** The first visit's shop under 50 requests a second for 30 minutes, with the scene. */
export function measureTraffic(): Record<string, number> {
  // The bundle's own text is on the heap, and one character outside Latin-1 adds 28 MB to it.
  const codeBytes = heapUsed();
  const live = new LiveRun(openCluster, readShop());
  live.advance(120_000);
  live.perform({ do: 'traffic', name: 'web.shop', target: 'web.shop:80', ratePerSecond: 50 });

  const runForHalf = () => cpuMsOf(() => live.advance(live.nowMs + 15 * 60_000));
  const firstHalfCpuMs = runForHalf();
  const trafficHalfwayMegabytes = (heapUsed() - codeBytes) / megabyte;
  const trafficCpuMs = firstHalfCpuMs + runForHalf();
  const trafficMegabytes = (heapUsed() - codeBytes) / megabyte;

  // Using the run here also keeps it from being collected before the heap is measured.
  const web = live.scene.applicationAt(live.nowMs).catalog.get('Deployment', 'shop', 'web');
  if (!web?.object.status?.readyReplicas) throw new Error('the shop is not running');
  return { trafficCpuMs, trafficMegabytes, trafficHalfwayMegabytes };
}

/** Ten minutes into the first visit's run, without a spare world. */
function secondFaultMs(): number {
  const driver = new Driver(openCluster);
  driver.control({ control: 'start', run: readShop(), untilMs: 660_000, playing: false, speed: 1 });
  driver.command({ do: 'power', machine: 'w1-k8s', on: false }, true);
  for (let step = 0; step < 3; step++) driver.control({ control: 'next-step' });
  const began = performance.now();
  const { kind } = driver.command({ do: 'power', machine: 'w2-k8s', on: false }, true);
  if (kind !== 'accepted') throw new Error('the second fault was refused');
  return performance.now() - began;
}

/** The time from a click to the paint of the next step. Playwright's own polling is too coarse. */
const timeClick = (page: Page, selector: string): Promise<number> =>
  page
    .locator(selector)
    .last()
    .evaluate(async (button: HTMLElement) => {
      const step = () =>
        document.querySelector<HTMLElement>('[data-subtitle]')?.dataset['at'] ?? '0';
      const [before, began] = [step(), performance.now()];
      button.click();
      while (step() === before || document.querySelector('[data-closeup]') === null)
        await new Promise(requestAnimationFrame);
      return performance.now() - began;
    });

export async function measureStories(): Promise<Record<string, number>> {
  const inPage = await withPage(async (browser, url) => {
    const page = await open(browser, url, 1);
    await page.getByRole('button', { name: 'Terminal', exact: true }).click();
    await page.locator('#terminal-line').fill('kubectl taint node w2-k8s repair=yes:NoExecute');
    await page.keyboard.press('Enter');
    // Wait until everything has happened, so that no step waits for simulated time.
    await page.waitForTimeout(20_000);

    const explainMs = await timeClick(page, '[data-explain]');
    const times: number[] = [];
    while ((await page.locator('[data-story-end]').count()) === 0) {
      await page.waitForTimeout(1000);
      times.push(await timeClick(page, '[data-next]'));
    }

    times.sort((a, b) => a - b);
    return {
      explainMs,
      nextMedianMs: times[times.length >> 1] ?? 0,
      nextLongestMs: times.at(-1) ?? 0,
    };
  });

  return { ...inPage, secondFaultMs: secondFaultMs() };
}
