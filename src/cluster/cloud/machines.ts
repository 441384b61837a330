// How a managed cluster's machines differ from kubeadm's, and the hardware interface that the cloud
// uses to add and remove them.
import { printYaml } from '#lang/yaml/print-yaml.ts';
import type { SpawnOptions } from '#kernel/host.ts';
import type { MachineOptions, World } from '#kernel/world.ts';
import type { DataCenter } from '#programs/cloud/provider/cloud-api.ts';
import { firstInstances, type Provider } from '#programs/cloud/provider/providers.ts';
import { issueLeaf, type Signer } from '#programs/tools/kubeadm/certificates.ts';
import {
  kubeletConfigPath,
  kubeletConfigurationText,
} from '#programs/tools/kubeadm/cluster-configuration.ts';
import type { ClusterPlan } from '#programs/tools/kubeadm/cluster-plan.ts';
import { kubeconfigFile } from '#programs/tools/kubeadm/kubeconfig-file.ts';
import { componentCommand, controlPlaneComponents } from '#programs/tools/kubeadm/manifests.ts';
import { cloudApiAddress, maxInstances } from '#wire/cloud.ts';
import { etcdMachinesOf, type MachinePlan, type Topology } from '../topology.ts';
import { instancePlan } from './topology.ts';

interface Setup {
  readonly topology: Topology;
  readonly plan: ClusterPlan;
  readonly signer: Signer;
  readonly proxyMode: string;
}

export const addonOptionsPath = '/etc/kubernetes/addons.json';
/** The autoscaler may add this many nodes beyond a new cluster's initial size. */
const spareNodes = 3;

/** `world` isn't called until the cloud's API has started. */
export function createDataCenter(
  provider: Provider,
  size: number,
  world: () => World,
  optionsOf: (plan: MachinePlan) => MachineOptions,
): DataCenter {
  const group = {
    name: provider.group,
    size,
    min: size,
    max: Math.min(size + spareNodes, maxInstances),
  };

  return {
    state: {
      provider: provider.id,
      serial: size,
      group,
      instances: firstInstances(provider, size),
      loadBalancers: [],
      httpBalancers: [],
      healthy: [],
      disks: [],
      addons: [],
    },
    createMachine: (instance) =>
      world()
        .addMachine(optionsOf(instancePlan(provider, instance, 0)))
        .powerOn(),
    deleteMachine: (name) => world().removeMachine(name),
    hasPower: (name) => world().machine(name).on,
    moveFolder: (folder, from, to) => world().moveFolder(folder, from, to),
  };
}

/** Converts `base`, the machine as kubeadm would set it up, to the provider's version. */
export function cloudMachine(
  setup: Setup,
  provider: Provider,
  machine: MachinePlan,
  base: MachineOptions,
): MachineOptions {
  const { plan, signer, proxyMode } = setup;
  const files: Record<string, unknown> = {
    ...base.files,
    '/etc/resolv.conf': `nameserver ${cloudApiAddress}\n`,
  };

  /** Writes a kubeconfig for the user `system:<name>` and returns the flag that points to it. */
  const credentials = (name: string, ...organizations: string[]): string => {
    const user = `system:${name}`;
    const path = `/var/lib/${name}/kubeconfig`;
    const server =
      machine.role === 'master' ? `https://${machine.address}:6443` : `https://${plan.endpoint}`;
    const identity = issueLeaf(signer, 'ca', {
      commonName: user,
      organizations,
      usages: ['client auth'],
    });
    files[path] = kubeconfigFile({ server, ca: signer.authorities.ca.certificate, user, identity });
    return `--kubeconfig=${path}`;
  };

  const unit = (program: string, ...args: string[]): SpawnOptions => ({
    program,
    args: [credentials(program), ...args],
  });
  let units = [...(base.units ?? [])];
  if (machine.address === cloudApiAddress) {
    files[addonOptionsPath] = { plan, proxyMode };

    const addonManager = {
      program: 'addon-manager',
      args: [credentials('addon-manager', 'system:masters')],
    };
    units = [{ program: 'cloud-api' }, addonManager, unit('cloud-network')];
  } else if (machine.role === 'cloud')
    units = [{ program: 'cloud-load-balancer' }, unit('cloud-network')];
  else if (machine.role === 'master') {
    // There is no sshd. kube-proxy and the routes let the API server reach webhooks and aggregated
    // APIs.
    units = [
      ...controlPlaneUnits(setup, provider, machine),
      unit('kube-proxy'),
      unit('cloud-network'),
    ];
    units.push(
      unit('cloud-controller-manager', `--cloud-provider=${provider.id}`),
      unit('cluster-autoscaler'),
    );
    if (provider.id !== 'eks')
      units.push(unit('csi-controller', `--driver=${provider.diskDriver}`));
    if (provider.id === 'gke') units.push(unit('glbc'));
  } else if (machine.role === 'worker') {
    units = units.map((each) => (each.program === 'kubelet' ? cloudKubelet(provider, each) : each));
    files[kubeletConfigPath] =
      kubeletConfigurationText(provider, provider.maxPods) +
      printYaml({ kubeReserved: provider.reserved });
    files['/etc/os-release'] = `PRETTY_NAME="${provider.osImage}"\n`;
    files['/proc/sys/kernel/osrelease'] = `${provider.kernel}\n`;
    files['/etc/containerd/config.toml'] =
      `version = 3\nruntime_version = "${provider.containerd}"\n`;

    if (provider.id === 'gke') {
      units.push(unit('cloud-network', `--cni-plugin=${provider.cniPlugin}`));
      files['/etc/kubernetes/manifests/kube-proxy.yaml'] = staticKubeProxy(
        setup,
        credentials('kube-proxy'),
      );
    }
  }

  return { ...base, files, units };
}

function controlPlaneUnits(
  { topology, plan }: Setup,
  provider: Provider,
  machine: MachinePlan,
): readonly SpawnOptions[] {
  return controlPlaneComponents.map((program) => {
    const [, ...args] = componentCommand(program, plan, machine, {
      initialCluster: etcdMachinesOf(topology),
      state: 'new',
    });
    if (program === 'kube-controller-manager')
      args.push('--controllers=*,attachdetach,persistentvolume-expander');
    return {
      program,
      args,
      env: program === 'etcd' ? {} : { TERRARIUM_VERSION: provider.version },
    };
  });
}

/** The zone labels come from the cloud-controller-manager, not from the kubelet. */
function cloudKubelet(provider: Provider, { args = [], env }: SpawnOptions): SpawnOptions {
  const labels = Object.entries(provider.nodeLabels).map(([key, value]) => `${key}=${value}`);
  return {
    program: 'kubelet',
    args: [
      ...args.filter((arg) => !arg.startsWith('--node-labels')),
      '--cloud-provider=external',
      `--node-labels=${labels.join(',')}`,
    ],
    env: { ...env, TERRARIUM_VERSION: provider.version },
  };
}

function staticKubeProxy({ plan, proxyMode }: Setup, kubeconfigFlag: string): string {
  const folder = '/var/lib/kube-proxy';
  const container = {
    name: 'kube-proxy',
    image: `registry.k8s.io/kube-proxy:${plan.kubernetesVersion}`,
    command: [
      'kube-proxy',
      kubeconfigFlag,
      `--cluster-cidr=${plan.podCidr}`,
      `--proxy-mode=${proxyMode}`,
    ],
    resources: { requests: { cpu: '100m' } },
    securityContext: { privileged: true },
    volumeMounts: [{ name: 'kubeconfig', mountPath: folder }],
  };

  return printYaml({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: 'kube-proxy',
      namespace: 'kube-system',
      labels: { component: 'kube-proxy', tier: 'node' },
    },
    spec: {
      hostNetwork: true,
      priorityClassName: 'system-node-critical',
      containers: [container],
      volumes: [{ name: 'kubeconfig', hostPath: { path: folder } }],
    },
  });
}
