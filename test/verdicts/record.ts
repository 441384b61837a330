// `npm run record:verdicts -- FOLDER [PORT]` records a real API server's verdicts on the pool of
// mutants, and prints how often ours agrees. FOLDER has etcd, kube-apiserver and kubeadm.
import { writeFileSync } from 'node:fs';
import { Agent, request, type RequestOptions } from 'node:https';
import { json } from 'node:stream/consumers';
import { KubeConfig } from '@kubernetes/client-node';
import {
  askForVerdicts,
  startOurServer,
  type Send,
  type Verdict,
} from '#chaos/fuzz/manifests/verdicts.ts';
import { startRealCluster } from '../transcripts/real-cluster.ts';
import { poolHash, recordingPath, rowOf, symbolOf, type Recording } from './recording.ts';

/** These are off in v1.34, and on in v1.36. */
const featureGates = [
  'StrictIPCIDRValidation',
  'ContainerRestartRules',
  'RelaxedServiceNameValidation',
  'EnvFiles',
  'ImageVolume',
  'HostnameOverride',
];
const answersPath = '.cache/verdicts.json';

async function connect(kubeconfig: string): Promise<Send> {
  const config = new KubeConfig();
  config.loadFromFile(kubeconfig);

  const options: RequestOptions = {};
  await config.applyToHTTPSOptions(options);

  const agent = new Agent({ keepAlive: true, ca: options.ca });
  return ({ method, path, query, headers, body }) =>
    new Promise((resolve, reject) => {
      const url = `${config.getCurrentCluster()?.server}${path}?${new URLSearchParams(query)}`;
      request(url, { method, agent, headers: { ...options.headers, ...headers } }, (response) =>
        json(response).then(
          (read) => resolve({ status: response.statusCode ?? 0, body: read }),
          reject,
        ),
      )
        // The real server hangs up when it panics.
        .on('error', ({ message }) => resolve({ status: 500, body: { message } }))
        .end(JSON.stringify(body));
    });
}

const [programs, port = '16443'] = process.argv.slice(2);
if (programs === undefined) throw new Error('usage: npm run record:verdicts -- FOLDER [PORT]');

const cluster = await startRealCluster(programs, Number(port), {
  featureGates,
  hasControllers: false,
});
const send = await connect(cluster.kubeconfig);
const { gitVersion } = (await send({ method: 'GET', path: '/version' })).body as {
  gitVersion: string;
};

const real = new Map<string, Verdict>();
const rows: Record<string, string> = {};
for await (const verdict of askForVerdicts(send)) {
  const row = rowOf(verdict);
  rows[row] = (rows[row] ?? '').padEnd(verdict.index) + symbolOf(verdict);
  real.set(verdict.id, verdict);
}

await cluster.stop();

const recording: Recording = { server: gitVersion, poolHash, rows };
writeFileSync(recordingPath, `${JSON.stringify(recording, undefined, 2)}\n`);

const answers = [];
for await (const { id, status, text } of askForVerdicts(startOurServer())) {
  const theirs = real.get(id);
  if (theirs !== undefined)
    answers.push({ id, status, text, realStatus: theirs.status, realText: theirs.text });
}

const alike = answers.filter(({ status, realStatus }) => status < 300 === realStatus < 300);
const rejected = alike.filter(({ status }) => status >= 300);
writeFileSync(answersPath, JSON.stringify(answers, undefined, 1));
console.log(`${answers.length} requests, whose answers are in ${answersPath}
same verdict: ${alike.length}
same status: ${alike.filter(({ status, realStatus }) => status === realStatus).length}
same message: ${rejected.filter(({ text, realText }) => text === realText).length} of ${rejected.length}`);
