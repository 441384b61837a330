// kubeadm init: sets up this machine as the first control plane node of a new cluster, phase by
// phase.
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { packageVersion, parseVersion } from '#images/releases.ts';
import type { ExitCode } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { clusterAdmins, clusterInfo, coredns, joinObjects, kubeProxy } from '../addons.ts';
import { generateToken, isToken } from '../bootstrap-tokens.ts';
import { kubernetesFolder, pkiFolder } from '../certificates.ts';
import {
  defaultServiceCidr,
  extrasOf,
  kubeletConfigurationText,
  makePlan,
} from '../cluster-configuration.ts';
import type { ClusterPlan } from '../cluster-plan.ts';
import { Failure, type Context } from '../context.ts';
import type { KubeadmEvent } from '../events.ts';
import { controlPlaneTaint, startKubelet } from '../kubelet-service.ts';
import { controlPlaneComponents, manifestPath } from '../manifests.ts';
import {
  fileAvailable,
  dirAvailable,
  forwardsPackets,
  portFree,
  preflight,
  runtimeRuns,
  twoCores,
  type Check,
} from '../preflight.ts';
import { createObjects, markControlPlane, waitForControlPlane } from '../set-up.ts';
import { uploadCertificates } from '../shared-certificates.ts';
import { filePhases, type Phase } from './init-files.ts';
import { createToken, joinCommand } from './token.ts';

const dayMs = 86_400_000;

export const controlPlaneChecks = [
  twoCores,
  ...[6443, 10259, 10257, 10250].map(portFree),
  ...controlPlaneComponents
    .filter((each) => each !== 'etcd')
    .map((each) => fileAvailable(manifestPath(each))),
  fileAvailable(manifestPath('etcd')),
  runtimeRuns,
  forwardsPackets,
  ...[2379, 2380].map(portFree),
  dirAvailable('/var/lib/etcd'),
];

function planOf(context: Context): ClusterPlan {
  const { flags, machine } = context;
  const given = flags.get('control-plane-endpoint');
  const endpoint = given?.includes(':') ? given : `${given ?? machine.address}:6443`;
  const podCidr = flags.get('pod-network-cidr') ?? '';
  for (const [key, cidr] of Object.entries({
    podSubnet: podCidr,
    serviceSubnet: flags.get('service-cidr') ?? defaultServiceCidr,
  }))
    if (cidr !== '' && !/^\d+\.\d+\.\d+\.\d+\/\d+$/.test(cidr))
      throw new Failure(`networking.${key}: Invalid value: "${cidr}": couldn't parse subnet`);
  const kubernetesVersion = flags.get('kubernetes-version') ?? context.version;
  const asked = parseVersion(kubernetesVersion);
  const own = parseVersion(context.version);
  if (asked === undefined || own === undefined)
    throw new Failure(`could not parse "${kubernetesVersion}" as version`);
  if (asked[1] < own[1] - 1)
    throw new Failure(
      `this version of kubeadm only supports deploying clusters with the control plane version >= ${own[0]}.${own[1] - 1}.0. Current version: ${kubernetesVersion}`,
    );
  return makePlan({
    kubernetesVersion: `v${asked.join('.')}`,
    endpoint,
    podCidr,
    serviceCidr: flags.get('service-cidr') ?? defaultServiceCidr,
    extraSans: flags.list('apiserver-cert-extra-sans'),
    ...extrasOf(context.file.cluster),
  });
}

/** A kubelet may be older than the API server, never newer. */
const kubeletNotNewer = (plan: ClusterPlan): Check => ({
  name: 'KubeletVersion',
  problem: ({ host }) => {
    const kubelet = parseVersion(packageVersion(host.disk, 'kubelet'));
    const server = parseVersion(plan.kubernetesVersion);
    if (kubelet === undefined || server === undefined || kubelet[1] <= server[1]) return undefined;
    return `the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster. Kubelet version: "${kubelet.join('.')}" Control plane version: "${server.join('.')}"`;
  },
});

export function* init(context: Context): Task<ExitCode> {
  const plan = planOf(context);
  const phases = phasesOf(context, plan);
  const skipped = context.flags.list('skip-phases');
  for (const name of skipped)
    if (!phases.some((phase) => belongsTo(phase, name)))
      throw new Failure(`invalid phase name: ${name}`);
  context.print(`[init] Using Kubernetes version: ${plan.kubernetesVersion}`);
  for (const phase of phases)
    if (!skipped.some((name) => belongsTo(phase, name))) yield* phase.run();
  context.host.trace.emit<KubeadmEvent>({ type: 'kubeadm.done' });
  return 0;
}

/** `kubeadm init phase certs apiserver` */
export function* initPhase(context: Context): Task<ExitCode> {
  const phases = phasesOf(context, planOf(context));
  const name = context.args.join('/');
  const chosen = phases.filter(
    (phase) =>
      phase.name === name || (name.endsWith('/all') && belongsTo(phase, name.slice(0, -4))),
  );

  if (chosen.length === 0) {
    const names = phases.map((phase) => `\n  ${phase.name.replace('/', ' ')}`).join('');
    throw new Failure(`choose one of these phases, or "all" for the parts of one:${names}`);
  }

  for (const phase of chosen) yield* phase.run();
  return 0;
}

const belongsTo = (phase: Phase, name: string): boolean =>
  phase.name === name || phase.name.startsWith(`${name}/`);

/** The phases in order. Each reads what it needs from disk, so it can also run on its own. */
function phasesOf(context: Context, plan: ClusterPlan): readonly Phase[] {
  const { flags, file, machine, host } = context;
  const token = flags.get('token') ?? generateToken(host.random);
  if (!isToken(token))
    throw new Failure(
      `bootstrapTokens.token: Invalid value: "${token}": the bootstrap token is invalid`,
    );

  const options = { plan, proxyMode: file.proxyMode };
  const kubelet = printYaml({
    ...(parseYaml(kubeletConfigurationText(plan)) as object),
    ...file.kubelet,
  });
  const { taints: ownTaints, kubeletExtraArgs = [] } = file.init.nodeRegistration ?? {};
  const taints = ownTaints?.map(
    ({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`,
  ) ?? [controlPlaneTaint];
  let certificateKey: string | undefined;
  const upload = (part: string, isOwn: (name: string) => boolean): Phase => ({
    name: `upload-config/${part}`,
    *run() {
      context.phase('upload-config');
      context.print(
        `[upload-config] Storing the configuration used in ConfigMap "${part}-config" in the "kube-system" Namespace`,
      );
      yield* createObjects(
        context,
        context.api(),
        joinObjects(options, kubelet).filter(({ object }) => isOwn(object.metadata.name)),
      );
    },
  });
  const addon = (name: string, objectsOf: typeof coredns): Phase => ({
    name: `addon/${name.toLowerCase()}`,
    *run() {
      context.phase('addon');
      yield* createObjects(context, context.api(), objectsOf(options));
      context.print(`[addons] Applied essential addon: ${name}`);
    },
  });

  return [
    {
      name: 'preflight',
      *run() {
        preflight(context, [...controlPlaneChecks, kubeletNotNewer(plan)]);
      },
    },
    ...filePhases(context, plan),
    {
      name: 'kubelet-start',
      run: () =>
        startKubelet(
          context,
          kubelet,
          taints,
          kubeletExtraArgs.map(({ name, value = '' }) => `--${name}=${value}`),
        ),
    },
    { name: 'wait-control-plane', run: () => awaitControlPlane(context) },
    upload('kubeadm', (name) => !name.endsWith('kubelet-config')),
    upload('kubelet', (name) => name.endsWith('kubelet-config')),
    {
      name: 'upload-certs',
      *run() {
        if (!flags.bool('upload-certs'))
          return context.print('[upload-certs] Skipping phase. Please see --upload-certs');
        certificateKey = flags.get('certificate-key') ?? host.random.hex(64);
        yield* uploadCertificates(context, context.api(), certificateKey);
      },
    },
    {
      name: 'mark-control-plane',
      *run() {
        context.print(
          `[mark-control-plane] Marking the node ${machine.name} as control-plane by adding the labels and the taints [${taints.join(' ')}]`,
        );
        yield* markControlPlane(context, context.api(), machine.name, ownTaints === undefined);
      },
    },
    { name: 'bootstrap-token', run: () => publishToken(context, plan, token) },
    addon('kube-proxy', kubeProxy),
    addon('CoreDNS', coredns),
    {
      name: 'show-join-command',
      *run() {
        printNextSteps(context, plan, token, certificateKey);
      },
    },
  ];
}

function* awaitControlPlane(context: Context): Task<void> {
  context.print(
    '[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory "/etc/kubernetes/manifests"',
  );

  const superAdmin = context.api(`${kubernetesFolder}/super-admin.conf`);
  yield* waitForControlPlane(context, superAdmin, 240_000);
  context.print('[control-plane-check] kube-apiserver is healthy');
  yield* createObjects(context, superAdmin, [clusterAdmins]);
}

function* publishToken(context: Context, plan: ClusterPlan, token: string): Task<void> {
  const api = context.api();
  context.phase('bootstrap-token');
  context.print(`[bootstrap-token] Using token: ${token}`);
  yield* createToken(
    context,
    api,
    token,
    context.flags.durationMs('token-ttl', dayMs),
    "The default bootstrap token generated by 'kubeadm init'.",
  );
  yield* createObjects(context, api, [
    clusterInfo(plan, context.host.disk.readText(`${pkiFolder}/ca.crt`) ?? ''),
  ]);
}

/** Only a cluster with a controlPlaneEndpoint can have more control plane nodes. */
function describeMasterJoin(
  context: Context,
  plan: ClusterPlan,
  token: string,
  certificateKey: string | undefined,
): string {
  if (context.flags.get('control-plane-endpoint') === undefined) return '';

  const command = joinCommand(context, plan.endpoint, token, certificateKey);
  return certificateKey === undefined
    ? `To add a control-plane node, copy the authorities and the service account keys to it, and run there as root:\n\n  ${command} --control-plane\n\n`
    : `To add a control-plane node, run there as root. Keep the key secret; it works for two hours:\n\n  ${command}\n\n`;
}

function printNextSteps(
  context: Context,
  plan: ClusterPlan,
  token: string,
  certificateKey: string | undefined,
): void {
  context.print(`
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need a kubeconfig:

  mkdir -p $HOME/.kube
  cp /etc/kubernetes/admin.conf $HOME/.kube/config

Nodes stay NotReady until a pod network is there:
  kubectl apply -f [podnetwork].yaml

${describeMasterJoin(context, plan, token, certificateKey)}Then you can join any number of worker nodes by running the following on each as root:

${joinCommand(context, plan.endpoint, token)}`);
}
