// Tests the requests that a change sends, and the manifests that are rejected before any request.
import { afterEach, expect, test, vi } from 'vitest';
import { apply, deletePod, kubectlLine } from './changes.ts';
import { dryRun } from './write.ts';

afterEach(() => void vi.unstubAllGlobals());

test('a deletion asks for its dry run in the body, and names the uid', async () => {
  const bodies: unknown[] = [];
  vi.stubGlobal('fetch', async (_url: string, { method, body }: RequestInit) => {
    if (method === 'DELETE') bodies.push(JSON.parse(body as string));
    return Response.json({});
  });

  const result = await dryRun('', deletePod({ kind: 'Pod', namespace: 'a', name: 'b' }, 'u'));
  expect(bodies).toEqual([{ preconditions: { uid: 'u' }, dryRun: ['All'] }]);
  await result.commit(() => undefined);
  expect(bodies[1]).toEqual({ preconditions: { uid: 'u' } });
});

test.each([
  ['# nothing', /no objects/],
  ['a: [', /line 1/],
  ['{apiVersion: v1, kind: Secret, metadata: {name: a}}', /cannot apply "Secret"/],
  ['{apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: a}}', /only as v1/],
  ['{apiVersion: v1, kind: Pod, metadata: {name: ".."}}', /invalid name/],
  ['{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: a/secrets}}', /invalid name/],
])('refuses %s', async (yaml, message) => {
  await expect(async () => dryRun('', apply(yaml, 'default'))).rejects.toThrow(message);
});

test('reads scalars as kubectl does', () => {
  const { writes } = apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: a}, x: [0644, 2026-01-01, 12:30, yes, ., e1]}',
    'default',
  );
  expect(writes).toMatchObject([{ body: { x: [420, '2026-01-01', '12:30', true, '.', 'e1'] } }]);
});

test('quotes the kubectl line for a shell', () => {
  expect(kubectlLine(['cordon', "--context=it's $(x)"])).toBe(
    "kubectl cordon '--context=it'\\''s $(x)'",
  );
});
