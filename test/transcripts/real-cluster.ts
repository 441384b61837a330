// A real control plane for recordings: etcd, kube-apiserver, kube-controller-manager and
// kube-scheduler, running as local processes. Its three nodes have no kubelet. This file reports
// them as ready, and immediately reports every pod as running.
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  CoreV1Api,
  KubeConfig,
  type V1Node,
  type V1Pod,
  type V1PodStatus,
} from '@kubernetes/client-node';

export interface RealCluster {
  readonly kubeconfig: string;
  stop(): Promise<void>;
}

interface RealClusterOptions {
  /** The API server's feature gates to turn on. */
  readonly featureGates?: readonly string[];
  /** If false, only etcd and the API server run, and there are no nodes. */
  readonly hasControllers?: boolean;
}

function nodeOf(number: number): V1Node {
  const name = `node-${number}`;
  const capacity = { cpu: '1', memory: '3840Mi', pods: '110' };
  const ready = {
    type: 'Ready',
    status: 'True',
    reason: 'KubeletReady',
    lastHeartbeatTime: new Date(),
  };

  return {
    metadata: {
      name,
      labels: {
        'kubernetes.io/hostname': name,
        'kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
      },
    },
    status: {
      capacity,
      conditions: [ready],
      addresses: [{ type: 'InternalIP', address: `192.168.1.10${number}` }],
    },
  };
}

function runningStatus({ spec, status }: V1Pod, podIP: string): V1PodStatus {
  const now = new Date();
  const reached = [
    'PodReadyToStartContainers',
    'Initialized',
    'Ready',
    'ContainersReady',
    'PodScheduled',
  ];
  const running = {
    ready: true,
    started: true,
    restartCount: 0,
    imageID: '',
    state: { running: { startedAt: now } },
  };

  return {
    ...status,
    phase: 'Running',
    podIP,
    startTime: now,
    conditions: reached.map((type) => ({ type, status: 'True', lastTransitionTime: now })),
    containerStatuses: (spec?.containers ?? []).map(({ name, image = '' }) => ({
      name,
      image,
      ...running,
    })),
  };
}

async function playKubelets(api: CoreV1Api, signal: AbortSignal): Promise<void> {
  let started = 0;
  for (; !signal.aborted; await sleep(200)) {
    const { items } = await api.listPodForAllNamespaces({ fieldSelector: 'spec.nodeName!=' });
    const writes = items.map((pod) => {
      const { name = '', namespace = '', deletionTimestamp } = pod.metadata ?? {};
      if (deletionTimestamp !== undefined)
        return api.deleteNamespacedPod({ name, namespace, gracePeriodSeconds: 0 });
      if (pod.status?.phase !== 'Pending') return undefined;

      const status = runningStatus(pod, `172.16.0.${(started++ % 250) + 1}`);
      return api.replaceNamespacedPodStatus({ name, namespace, body: { ...pod, status } });
    });
    // A write that hit a conflict is retried in the next round.
    await Promise.allSettled(writes);
  }
}

async function retry(attempt: () => Promise<unknown>): Promise<void> {
  for (let left = 600; ; left--, await sleep(500))
    try {
      await attempt();
      return;
    } catch (error) {
      if (left === 0) throw error;
    }
}

/**
 * `programs` is the folder containing the binaries. The cluster listens on loopback, on `port` and
 * the next two ports.
 */
export async function startRealCluster(
  programs: string,
  port: number,
  { featureGates = [], hasControllers = true }: RealClusterOptions = {},
): Promise<RealCluster> {
  const cwd = mkdtempSync(join(tmpdir(), 'real-cluster-'));
  const address = '192.168.1.10';
  const certificates = `init phase certs all --kubernetes-version=v1.34.0 --apiserver-advertise-address=${address}`;
  execFileSync(join(programs, 'kubeadm'), [
    ...certificates.split(' '),
    '--apiserver-cert-extra-sans=127.0.0.1',
    `--cert-dir=${cwd}`,
  ]);

  const token = crypto.randomUUID();
  writeFileSync(join(cwd, 'tokens.csv'), `${token},kubernetes-admin,,system:masters\n`);

  const config = new KubeConfig();
  const cluster = {
    name: 'kubernetes',
    server: `https://127.0.0.1:${port}`,
    caFile: join(cwd, 'ca.crt'),
    skipTLSVerify: false,
  };
  config.loadFromClusterAndUser(cluster, { name: 'kubernetes-admin', token });

  const kubeconfig = join(cwd, 'kubeconfig');
  writeFileSync(kubeconfig, config.exportConfig());

  const etcd = `http://127.0.0.1:${port + 1}`;
  const client = '--kubeconfig=kubeconfig --secure-port=0 --leader-elect=false';
  const children: ChildProcess[] = [];
  const start = (name: string, flags: string) =>
    children.push(spawn(join(programs, name), flags.split(/\s+/), { cwd, stdio: 'ignore' }));
  const killAll = () => children.forEach((child) => child.kill('SIGKILL'));
  const stop = async () => {
    killAll();
    process.off('exit', killAll);
    rmSync(cwd, { recursive: true, maxRetries: 5 });
  };

  process.once('exit', killAll);
  start(
    'etcd',
    `--unsafe-no-fsync --listen-client-urls=${etcd} --advertise-client-urls=${etcd} --listen-peer-urls=http://127.0.0.1:${port + 2}`,
  );
  start(
    'kube-apiserver',
    `--etcd-servers=${etcd} --bind-address=127.0.0.1 --secure-port=${port} --advertise-address=${address} --allow-privileged
    --tls-cert-file=apiserver.crt --tls-private-key-file=apiserver.key --client-ca-file=ca.crt --token-auth-file=tokens.csv
    --authorization-mode=Node,RBAC --service-cluster-ip-range=10.96.0.0/12 --service-account-key-file=sa.pub
    --service-account-signing-key-file=sa.key --service-account-issuer=https://kubernetes.default.svc.cluster.local
    --feature-gates=${featureGates.map((gate) => `${gate}=true`).join()}`,
  );

  const api = config.makeApiClient(CoreV1Api);
  await retry(() => api.readNamespacedService({ name: 'kubernetes', namespace: 'default' }));
  if (!hasControllers) return { kubeconfig, stop };

  for (const number of [1, 2, 3]) await api.createNode({ body: nodeOf(number) });
  start('kube-scheduler', client);
  start(
    'kube-controller-manager',
    `${client} --root-ca-file=ca.crt --service-account-private-key-file=sa.key --cluster-signing-cert-file=ca.crt
    --cluster-signing-key-file=ca.key --node-monitor-grace-period=1h --kube-api-qps=200`,
  );
  await retry(() => api.readNamespacedServiceAccount({ name: 'default', namespace: 'default' }));
  await retry(() =>
    api.readNamespacedConfigMap({ name: 'kube-root-ca.crt', namespace: 'default' }),
  );

  const leaving = new AbortController();
  const kubelets = playKubelets(api, leaving.signal);
  return {
    kubeconfig,
    async stop() {
      leaving.abort();
      await kubelets;
      await stop();
    },
  };
}
