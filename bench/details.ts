// Measures how soon Details has its picture after a click, on a node with about 110 pods.
import type { Page } from '@playwright/test';
import { encodeLink } from '#session/encode-link.ts';
import { newRun } from '#session/opening.ts';
import { withPage } from './browser.ts';

export const selections = {
  nodeMs: 'machine:w1-k8s',
  kubeletMs: 'process:w1-k8s/kubelet',
  runtimeMs: 'process:w1-k8s/containerd',
  apiServerMs: 'process:m-k8s/kube-apiserver',
  podMs: 'pod:',
};

async function openMs(page: Page, id: string): Promise<number> {
  const tookMs = await page
    .locator(`[data-thing^="${id}"]`)
    .first()
    .evaluate(async (element: HTMLElement) => {
      const began = performance.now();
      element.click();
      while (document.querySelector('[data-inspector] [data-closeup]') === null)
        await new Promise(requestAnimationFrame);
      return performance.now() - began;
    });

  await page.locator('[data-close-details]').click();
  return tookMs;
}

export const measureDetails = (): Promise<Record<string, number>> =>
  withPage(async (browser, url) => {
    const line =
      'kubectl cordon w2-k8s w3-k8s; kubectl create deployment web --image=nginx --replicas=106';
    const inputs = [{ atMs: 60_000, command: { do: 'run', machine: 'laptop', line } as const }];
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
    page.setDefaultTimeout(300_000);
    await page.goto(
      `${url}#run=${encodeLink({ run: { ...newRun('default'), inputs }, momentMs: 120_000 })}`,
    );
    await page.locator('[data-workload="default/web"]').waitFor();

    // The first round loads the code.
    const figures: Record<string, number> = {};
    for (let round = 0; round < 2; round++)
      for (const [name, id] of Object.entries(selections)) figures[name] = await openMs(page, id);

    return figures;
  });
