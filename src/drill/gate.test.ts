// Tests the drills as a CI gate: no false passes, one row per problem, accepted findings, and no
// passwords in reports.
import { expect, it } from 'vitest';
import { sayInEnglish as say } from '#server/drill/english.ts';
import { decodeLink, type LinkedRun } from '#session/link.ts';
import { addDigests, holds, type Report } from './campaign.ts';
import { rowsOf } from './report/rows.ts';
import { findCredentialsLeft } from './report/credentials.ts';
import { wordReport } from './report/worded.ts';
import { printFile } from './set-up.ts';
import { drillHere } from './testing/drill-here.ts';
import { database, object, server } from './testing/pairs.ts';
import { findLandmark } from '#session/landmark.ts';
import { LiveRun } from '#session/live-run.ts';
import { openCluster } from '#session/open-cluster.ts';
import { JobExecutor } from './trial.ts';

const summarize = (report: Report) =>
  rowsOf(report).map(({ verdict, sentence }) => `${verdict}: ${say(sentence)}`);

it('drains one node after another, so slow pods without a budget fail', async () => {
  const slow = server('web', { told: { 'listens-after': '90s' } });
  expect(summarize(await drillHere(slow, { only: ['drain'], triesRepairs: false }))).toEqual([
    expect.stringMatching(
      /^fails: Without a PodDisruptionBudget, the next node was drained before the replacement web pod/,
    ),
  ]);
});

it('names the webhook that refuses the moved pods', async () => {
  const webhook = {
    name: 'gate.example.com',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: { service: { namespace: 'default', name: 'gone' } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
  };
  const { spec: _spec, ...configuration } = {
    ...object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'gate', {}),
    spec: undefined,
    webhooks: [webhook],
  };
  // These take long enough to apply that web's pods are created before the webhook exists.
  const others = Array.from({ length: 40 }, (_, at) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: `c${at}` },
  }));
  const objects = [...server('web'), ...others, configuration];
  const report = await drillHere(objects, { only: ['drain'], triesRepairs: false });
  expect(report.survey.troubles).toEqual([]);
  expect(summarize(report)).toEqual([expect.stringMatching(/^fails: .*gate\.example\.com/)]);
});

it('does not judge a drill that sent no request', async () => {
  const report = await drillHere(server('worker').slice(0, 1), { only: ['crash'] });
  expect(rowsOf(report).map(({ verdict }) => verdict)).toEqual(['not-judged']);
});

it('sends no visitors to a port for metrics, and blames no disk of its own choice', async () => {
  const ports = [{ name: 'metrics', port: 9090 }];
  const metrics = object('v1', 'Service', 'a-metrics', { selector: { app: 'db' }, ports });
  const report = await drillHere([metrics, ...database(1)], {
    only: ['drain'],
    triesRepairs: false,
  });
  expect(report.survey.visited).toEqual(['db.default']);
  expect(report.results[0]?.shown?.findings).toMatchObject([{ name: 'one-pod', lasts: false }]);
});

it('follows a surge pod to the workload that it preempts', async () => {
  const pod = { nodeSelector: { 'kubernetes.io/hostname': 'w1-k8s' } };
  const parts = { spec: { replicas: 1 }, container: { resources: { requests: { cpu: '1500m' } } } };
  const objects = [
    {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name: 'high' },
      value: 9,
    },
    ...server('api', { ...parts, pod: { ...pod, priorityClassName: 'high' } }),
    ...server('web', { ...parts, pod }),
  ];
  const report = await drillHere(objects, { only: ['rollout'], triesRepairs: false });
  expect(summarize(report).join()).toMatch(/fails: A higher-priority api pod .* preempted web/);
});

it('lists a problem once, names its template, hides passwords, and lets it be accepted', async () => {
  const env = [
    { name: 'DB_PASSWORD', value: 'hunter2-a' },
    { name: 'DB_URL', value: 'postgres://me:hunter2-b@db.example.com/shop' },
  ];
  const data = { 'app.ini': 'password = hunter2-c\n', API_TOKEN: 'hunter2-d' };
  const objects = [
    ...server('web', { spec: { strategy: { type: 'Recreate' } }, container: { env } }),
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web' }, data },
  ];
  const text = `---\n# Source: shop/templates/web.yaml\n${printFile('', objects).text}`;
  const only = ['rollout', 'image'] as const;
  const trials = new JobExecutor(openCluster);
  const report = await addDigests(await drillHere(text, { only }), [
    async (job) => trials.answer(job),
  ]);
  const sources = [{ name: 'stdin', text }];
  const worded = wordReport(report, { say, sources, page: 'http://localhost/', notes: [] });
  const { results } = worded;
  expect(results).toMatchObject([
    {
      facts: expect.arrayContaining(['These drills have the same cause: image web.']),
      repair: { proof: expect.stringContaining('shop/templates/web.yaml') },
    },
  ]);

  const place = decodeLink(results[0]?.link?.split('#run=')[1] ?? '').value as LinkedRun;
  const { run, momentMs = 0, landmark = {} } = place;
  const live = new LiveRun(openCluster, run);
  live.advance(momentMs);
  expect(landmark.digest).toBeDefined();
  expect(findLandmark(live, momentMs, landmark).differs).toBe(false);

  const linked = JSON.stringify(place);
  expect(linked).toContain('postgres://me:hidden@db.example.com');
  expect(linked + JSON.stringify(results)).not.toContain('hunter2');
  expect(findCredentialsLeft(report, worded).places).toEqual([]);

  expect(holds(report)).toBe(false);

  const accepted = ['recreate Deployment/default/web'];
  expect(holds(await drillHere(text, { only: ['image'], accepted }))).toBe(true);
});

it('finds a key in the links of a report that its name does not give away', async () => {
  const env = [{ name: 'UPLOADER', value: `AKIA${'A'.repeat(16)}` }];
  const plan = { only: ['crash'], triesRepairs: false } as const;
  const report = await drillHere(server('web', { container: { env } }), plan);
  const worded = wordReport(report, { say, sources: [], page: 'http://localhost/', notes: [] });
  expect(findCredentialsLeft(report, worded).places).toHaveLength(1);
});
