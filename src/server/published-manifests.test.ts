// Applies every file in TERRARIUM_MANIFESTS to the `npm run serve` cluster with a real kubectl.
import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Deployment, DaemonSet } from '#api/generated/apps-v1.ts';
import { serveCluster } from './serve-cluster.ts';
import { triesPublished } from '#test/testing/applications.ts';
import { manifestsFolder } from '#test/testing/external-files.ts';
import { findRealKubectl } from '#test/transcripts/kubectl-program.ts';

const folder = manifestsFolder ?? '';
const binary = (triesPublished && findRealKubectl()) || '';
const canRun = binary !== '';
const files = canRun ? readdirSync(folder).filter((name) => name.endsWith('.yaml')) : ['none'];

const preparations: Readonly<Record<string, string>> = {
  'wordpress.yaml': 'create secret generic mysql-pass --from-literal=password=any',
  'sock-shop-network-policies.yaml': `apply -f ${folder}/sock-shop.yaml`,
};

function isReady({ kind, spec, status }: Deployment & DaemonSet): boolean {
  if (kind !== 'DaemonSet') return (status?.readyReplicas ?? 0) === spec.replicas;
  return (
    status !== undefined &&
    status.numberReady > 0 &&
    status.numberReady === status.desiredNumberScheduled
  );
}

describe.runIf(canRun)(
  'with a real kubectl (only in test:long, with kubectl and TERRARIUM_MANIFESTS)',
  () => {
    it.each(files)('%s comes up whole', async (file) => {
      const crashes: unknown[] = [];
      const onCrash = (error: unknown) => crashes.push(error);
      const served = await serveCluster({
        preset: 'default',
        equipped: true,
        host: '127.0.0.1',
        port: 0,
        speed: 1,
        seed: 1,
        onCrash,
      });
      onTestFinished(() => served.close());

      const flags = [`--kubeconfig=${served.kubeconfig}`, '--cache-dir=.cache/kubectl-discovery'];
      const kubectl = async (line: string): Promise<string> =>
        (await promisify(execFile)(binary, [...flags, ...line.split(' ')])).stdout;
      if (preparations[file] !== undefined) await kubectl(preparations[file]);
      expect(await kubectl(`apply -f ${folder}/${file}`)).toContain(' created');

      let waiting = [file];
      for (let minutes = 0; minutes < 8 && waiting.length > 0; minutes++) {
        await served.control.call('advance', { duration: '1m' });

        const { items } = JSON.parse(await kubectl('get deploy,sts,ds -A -o json')) as {
          items: (Deployment & DaemonSet)[];
        };
        waiting = items.filter((each) => !isReady(each)).map(({ metadata }) => metadata.name);
      }

      expect({ waiting, crashes }).toEqual({ waiting: [], crashes: [] });
      expect(
        (await kubectl('get pods -A --no-headers')).replace(/.* (Running|Completed) .*\n/g, ''),
      ).toBe('');
    });
  },
);
