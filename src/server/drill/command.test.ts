// Tests that `terrarium drill` reads typical input, and reports the location of bad input.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { printFile } from '#drill/set-up.ts';
import { server } from '#drill/testing/pairs.ts';
import { newRun } from '#session/opening.ts';
import { drill } from './command.ts';
import { locateRefusal, readApplication, readInputs } from './read-application.ts';

const root = mkdtempSync(join(tmpdir(), 'drill-'));
afterAll(() => rmSync(root, { recursive: true }));
afterEach(() => void vi.restoreAllMocks());

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(root, 'app-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }

  return folder;
}

const web = printFile('', server('web')).text;

it.each([
  [
    { 'a.yaml': web.replace('replicas', 'replica') },
    [],
    /a\.yaml:7: unknown field "spec\.replica"/,
  ],
  [
    { 'a.yaml': web.replace('kind: Deployment', 'kind: Deploy') },
    [],
    /a\.yaml:2: no matches for kind "Deploy"/,
  ],
  [{ 'a.yaml': 'a: b\n c: d\n' }, [], /a\.yaml:2: /],
  [{ 'Chart.yaml': '' }, [], /this is a chart/],
  [{ 'kustomization.yaml': 'resources: [gone.yaml]' }, [], /gone\.yaml/],
  [{}, [], /no workload/],
  [{ 'a.yaml': web }, ['--only', 'drian'], /--only must be one of rollout/],
  [{ 'a.yaml': web }, ['--calls', 'wbe=db'], /no workload wbe/],
])('exits with 2 for %#', async (files, flags, message) => {
  const error = vi.spyOn(console, 'error').mockReturnValue();
  expect(await drill(new URL(import.meta.url), [folderWith(files), ...flags])).toBe(2);
  expect(error.mock.calls.join()).toMatch(message);
});

it('builds an overlay, and supplies its namespace and its Secret', () => {
  const container = { envFrom: [{ secretRef: { name: 'keys' } }] };
  const folder = folderWith({
    'base/web.yaml': printFile('', server('web', { container })).text,
    'base/kustomization.yaml': 'resources: [web.yaml]',
    'live/kustomization.yaml': 'namespace: shop\nresources: [../base]',
  });
  const { subject, notes } = readApplication(
    readInputs(join(folder, 'live')),
    newRun('default'),
    'default',
  );
  expect(subject.workloads).toEqual(['Deployment/shop/web']);
  expect(subject.objects.map(({ kind }) => kind)).toEqual([
    'Namespace',
    'Secret',
    'Service',
    'Deployment',
  ]);
  expect(notes).toEqual([expect.stringContaining('Secret keys')]);
});

it("finds the line of the API server's refusal", () => {
  const refusal = 'The Service "web" is invalid: spec.ports[0].port: Invalid value: 0\n';
  const line = web.split('\n').indexOf('  - port: 80') + 1;
  expect(locateRefusal(refusal, [{ name: 'a.yaml', text: web }])).toBe(
    `a.yaml:${line}: ${refusal.trim()}`,
  );
});
