// Times the main features once, through the page, an embed, the package and the CLI: with 5
// Deployments, and with ten times as many. No figure should grow more than twelvefold.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from '@playwright/test';
import type { startCluster as StartCluster } from '#server/library/index.ts';
import { encodeLink } from '#session/links/encode-link.ts';
import { newRun } from '#session/run/opening.ts';
import { pointAt, withPage } from './browser.ts';
import { builtPackage } from './cluster-start.ts';
import { clickToFrameMs } from './map.ts';
import { type } from './undo-in-page.ts';

type Figures = Record<string, number>;

const deployment = (name: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: 2
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: web, image: nginx}]}
`;

async function time(work: () => unknown): Promise<number> {
  const began = performance.now();
  await work();
  return performance.now() - began;
}

async function inPage(browser: Browser, url: string, text: string): Promise<Figures> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
  const [line, file] = ['kubectl apply -f apps.yaml', { name: 'apps.yaml', text }];
  const inputs = [{ atMs: 60_000, command: { do: 'run', machine: 'laptop', line, file } }] as const;
  const link = encodeLink({ run: { ...newRun('default'), inputs }, momentMs: 90_000 });
  const visit = (address: string, shown: string) =>
    time(async () => {
      await page.goto(url + address);
      await page.locator(shown).first().waitFor();
    });

  const show = async (name: string, drawn: string) => {
    await pointAt(page, `[data-picture="${name}"]`);
    return clickToFrameMs(page, `[data-picture="${name}"]`, `[data-view="${name}"] ${drawn}`);
  };

  page.setDefaultTimeout(120_000);

  const figures = {
    pageLink: await visit(`#run=${link}`, '[data-entry]'),
    pageApps: await show('apps', '[data-object]'),
    pageTimeline: await show('timeline', '[data-lane]'),
    pageTerminal: await clickToFrameMs(page, '[data-tab="terminal"]', '#terminal-line'),
    pageCommand: await time(() => type(page, 'kubectl get pods', 'Running')),
    pageUndo: await time(async () => {
      await page.locator('[data-undo]').click();
      await type(page, 'kubectl get nodes', 'control-plane');
    }),
    embedYaml: await visit(`?embed=v1&start=now#yaml=${encodeURIComponent(text)}`, '[data-next]'),
  };

  await page.close();
  return figures;
}

async function inPackage(text: string): Promise<Figures> {
  const { startCluster } = (await import(pathToFileURL(builtPackage('index.js')).href)) as {
    readonly startCluster: typeof StartCluster;
  };
  const cluster = await startCluster();
  const figures = {
    packageApply: await time(() => cluster.apply(text)),
    packageAdvance: await time(() => cluster.advance('5m')),
    packageCommand: await time(() => cluster.run('kubectl get pods -o yaml')),
    packageSnapshot: await time(async () => {
      const copy = await startCluster({ from: await cluster.snapshot() });
      await copy.stop();
    }),
  };

  await cluster.stop();
  return figures;
}

async function inCli(names: readonly string[]): Promise<Figures> {
  const folder = mkdtempSync(join(tmpdir(), 'terrarium-bench-'));
  const path = join(folder, 'tutorial.md');
  const block = (name: string) => `~~~sh\nkubectl create deployment ${name} --image=nginx\n~~~\n`;
  const args = [builtPackage('terrarium.js'), 'check', path];
  writeFileSync(path, names.map(block).join('\n'));

  const cliCheck = await time(() => execFileSync(process.execPath, args));
  rmSync(folder, { recursive: true });
  return { cliCheck };
}

export async function measureFeatures(): Promise<Figures> {
  const all: Figures = {};
  for (const count of [5, 50]) {
    const names = Array.from({ length: count }, (_, at) => `app-${at}`);
    const text = names.map(deployment).join('---\n');
    const figures = {
      ...(await withPage((browser, url) => inPage(browser, url, text))),
      ...(await inPackage(text)),
      ...(await inCli(names)),
    };

    for (const [name, ms] of Object.entries(figures)) all[`${name}${count}Ms`] = ms;
  }

  return all;
}
