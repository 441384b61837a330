// Runs the benchmarks of api.ts through the API proxy: HTTPS and JSON against a real-time cluster,
// as with `npm run serve`.
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import type { KubeconfigDocument } from '#client/kubeconfig.ts';
import { serveCluster } from '#server/serve-cluster.ts';
import { configMap, configMapPath, pod, podCount, podPath, watcherCount } from './pods.ts';

const underWay = 32;
const lists = 5;
const rounds = 10;

export async function measureProxy(): Promise<Record<string, number>> {
  const served = await serveCluster({
    preset: 'default',
    port: 0,
    host: '127.0.0.1',
    speed: 1,
    seed: 1,
    onCrash: (error) => {
      throw error;
    },
  });
  const { server, ...identity } = readProxyConfig(served.kubeconfig);
  const agent = new Agent({ keepAlive: true, maxSockets: underWay, ...identity });
  const watchAgent = new Agent({ keepAlive: true, ...identity });

  const open = (
    method: string,
    path: string,
    body: object | undefined,
    type: string,
    via: Agent,
  ): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      const headers = {
        accept: 'application/json',
        ...(body === undefined ? {} : { 'content-type': type }),
      };
      const call = request(`${server}${path}`, { method, headers, agent: via }, (response) => {
        if ((response.statusCode as number) < 300) resolve(response);
        else reject(new Error(`${method} ${path}: ${response.statusCode}`));
      });
      call.on('error', reject).end(body === undefined ? undefined : JSON.stringify(body));
    });

  const whole = async (
    method: string,
    path: string,
    body?: object,
    type = 'application/json',
  ): Promise<string> => {
    const response = await open(method, path, body, type, agent);
    let text = '';
    response.setEncoding('utf8');
    for await (const part of response) text += part as string;
    return text;
  };

  const secondsOf = async (job: () => Promise<void>): Promise<number> => {
    const began = performance.now();
    await job();
    return (performance.now() - began) / 1000;
  };

  const each =
    (count: number, call: (number: number) => Promise<unknown>) => async (): Promise<void> => {
      let next = 0;
      await Promise.all(
        Array.from({ length: underWay }, async () => {
          while (next < count) await call(next++);
        }),
      );
    };

  try {
    const creates = await secondsOf(each(podCount, (n) => whole('POST', podPath, pod(n))));
    const gets = await secondsOf(each(podCount, (n) => whole('GET', `${podPath}/bench-${n}`)));
    const updates = await secondsOf(
      each(podCount, (n) =>
        whole(
          'PATCH',
          `${podPath}/bench-${n}`,
          { metadata: { labels: { round: '1' } } },
          'application/merge-patch+json',
        ),
      ),
    );
    const listing = await secondsOf(each(lists, () => whole('GET', podPath)));
    await whole('POST', configMapPath, configMap(1, 0));

    // Start the watchers before the rounds, because we don't want to measure opening a thousand TLS
    // connections.
    let seen = 0;
    const streams = await Promise.all(
      Array.from({ length: watcherCount }, () =>
        open(
          'GET',
          `${configMapPath}?watch=true&resourceVersion=0&fieldSelector=metadata.name%3Dbench-1`,
          undefined,
          '',
          watchAgent,
        ),
      ),
    );
    const counted = streams.map((stream) => countLines(stream, rounds + 1, () => (seen += 1)));
    const watching = await secondsOf(async () => {
      for (let round = 1; round <= rounds; round++)
        await whole('PUT', `${configMapPath}/bench-1`, configMap(1, round));
      await Promise.all(counted);
    });
    for (const stream of streams) stream.destroy();
    return {
      proxyCreatesPerSecond: podCount / creates,
      proxyGetsPerSecond: podCount / gets,
      proxyUpdatesPerSecond: podCount / updates,
      proxyList5000PodsMs: (listing / lists) * 1000,
      proxyWatchEventsPerSecond: (watcherCount * rounds) / watching,
    };
  } finally {
    agent.destroy();
    watchAgent.destroy();
    served.close();
  }
}

/** Reads the proxy's address, its CA and the client certificate from a kubeconfig. */
function readProxyConfig(path: string): {
  readonly server: string;
  readonly ca: Buffer;
  readonly cert: Buffer;
  readonly key: Buffer;
} {
  const { clusters, users } = parseYaml(readFileSync(path, 'utf8')) as KubeconfigDocument;
  const cluster = clusters?.[0]?.cluster ?? {};
  const user = users?.[0]?.user ?? {};
  const data = (text: unknown): Buffer => {
    if (typeof text !== 'string') throw new Error(`${path} lacks a certificate or key`);
    return Buffer.from(text, 'base64');
  };

  return {
    server: String(cluster['server']),
    ca: data(cluster['certificate-authority-data']),
    cert: data(user['client-certificate-data']),
    key: data(user['client-key-data']),
  };
}

/** Resolves once a stream has delivered this many lines. */
function countLines(stream: IncomingMessage, wanted: number, onLine: () => void): Promise<void> {
  return new Promise((resolve, reject) => {
    let lines = 0;
    stream.on('error', reject).on('end', () => reject(new Error('a watch ended early')));
    stream.on('data', (part: Buffer) => {
      for (const byte of part) {
        if (byte !== 10) continue;
        lines += 1;
        onLine();
        if (lines === wanted) resolve();
      }
    });
  });
}
