// The files and units that each kind of machine has before its first boot.
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { pauseImage } from '#images/catalog.ts';
import { sourcesPath, sourcesText, statusText } from '#images/package-repository.ts';
import { packageStatusPath } from '#images/releases.ts';
import { calicoObjects } from '#programs/tools/kubeadm/calico-addon.ts';
import {
  etcdMachineFiles,
  issueLeaf,
  kubeconfigFor,
  kubeconfigSpecs,
  kubeletIdentityFiles,
  localEndpoint,
  kubeletServing,
  kubernetesFolder,
  machineCertificateFiles,
  sharedFiles,
  signedKubeletServing,
  type Signer,
} from '#programs/tools/kubeadm/certificates.ts';
import {
  kubeletConfigPath,
  kubeletConfigurationText,
} from '#programs/tools/kubeadm/cluster-configuration.ts';
import { firstBootConfigPath, type FirstBootConfig } from '#programs/tools/kubeadm/first-boot.ts';
import { kubeconfigFile } from '#programs/tools/kubeadm/kubeconfig-file.ts';
import {
  controlPlaneTaint,
  kubeletFlagsPath,
  withRuntime,
  kubeletFlagsText,
} from '#programs/tools/kubeadm/kubelet-service.ts';
import {
  componentCommand,
  controlPlaneComponents,
  manifestFiles,
  manifestPath,
  manifestText,
  type ControlPlaneComponent,
} from '#programs/tools/kubeadm/manifests.ts';
import type { EdgeConfig } from '#programs/outside/traffic/edge.ts';
import { encodeCertificate, encodePrivateKey } from '#wire/security/tls-handshake.ts';
import { preloadedImages } from './image-files.ts';
import {
  etcdMachinesOf,
  controlPlaneMachines,
  nodesOf,
  type MachinePlan,
  type Topology,
} from './topology.ts';
import { type RuntimeFacts, runtimes } from '#wire/node/runtimes.ts';
import type { ClusterPlan } from '#programs/tools/kubeadm/cluster-plan.ts';
import { folderMarker } from '#wire/files/folder-marker.ts';

export interface Context {
  readonly topology: Topology;
  readonly plan: ClusterPlan;
  readonly signer: Signer;
  readonly serviceAccountKey: string;
  readonly hosts: string;
  readonly proxyMode: string;
}

/** The edge router spreads traffic across all machines that run workloads. */
export function edgeConfig(topology: Topology): EdgeConfig {
  const behind = topology.machines.filter(
    (machine) =>
      machine.role === 'worker' || (machine.role === 'master' && topology.controlPlaneSchedulable),
  );

  return {
    nodes: behind.map((machine) => machine.address),
    serviceCidr: topology.serviceCidr,
  };
}

export function adminConf({ plan, signer, topology }: Context): string {
  // Without kubeadm's objects no binding covers its admin group, so the administrator goes into
  // system:masters.
  const group =
    topology.addons && topology.cloud === undefined ? 'kubeadm:cluster-admins' : 'system:masters';
  const identity = issueLeaf(signer, 'ca', {
    commonName: 'kubernetes-admin',
    organizations: [group],
    usages: ['client auth'],
  });

  return kubeconfigFile({
    server: `https://${plan.endpoint}`,
    ca: signer.authorities.ca.certificate,
    user: 'kubernetes-admin',
    identity,
  });
}

const runtimeOf = ({ runtime = 'containerd' }: Topology): RuntimeFacts => runtimes[runtime];

export function runtimeUnits({ topology }: Context) {
  const { unit, daemon } = runtimeOf(topology);
  const adapter =
    topology.runtime === 'docker' ? [{ program: 'cri-dockerd', name: 'cri-docker' }] : [];

  return [{ program: 'containerd', name: unit, argv0: daemon }, ...adapter];
}

export function kubeletUnit({ topology }: Context, plan: MachinePlan) {
  const onControlPlane = plan.role === 'master';
  // A kubelet without an API server runs only static pods. kubeadm's guide runs external etcd this
  // way.
  const standalone = plan.role === 'etcd' || (onControlPlane && !topology.controlPlaneHasNodes);
  const args = ['--config=/var/lib/kubelet/config.yaml'];
  if (!standalone)
    args.push(
      '--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf',
      '--kubeconfig=/etc/kubernetes/kubelet.conf',
    );
  if (plan.zone !== undefined)
    args.push(
      `--node-labels=topology.kubernetes.io/region=region-1,topology.kubernetes.io/zone=${plan.zone}`,
    );

  const env: Record<string, string> = topology.instantRuntime
    ? { TERRARIUM_VOLUME_ROUND_MS: '0' }
    : {};

  return { program: 'kubelet', args, env };
}

export function masterUnits(context: Context, plan: MachinePlan) {
  const { topology } = context;
  if (topology.hardWay === true)
    return controlPlaneUnits(
      context,
      plan,
      context.plan.externalEtcd === undefined
        ? controlPlaneComponents
        : controlPlaneComponents.filter((each) => each !== 'etcd'),
    );

  const units = [...runtimeUnits(context), kubeletUnit(context, plan)];
  if (plan.slot !== 0) return units;

  const masters = topology.controlPlaneHasNodes
    ? controlPlaneMachines(topology).map((each) => each.name)
    : [];

  return [
    ...units,
    {
      program: 'first-boot',
      args: [
        `--masters=${masters.join(',')}`,
        `--nodes=${nodesOf(topology).length}`,
        ...(topology.controlPlaneSchedulable ? ['--taint=false'] : []),
      ],
      restart: false,
    },
  ];
}

const corefilePath = '/etc/coredns/Corefile';
const corefile =
  '.:53 {\n  errors\n  kubernetes cluster.local in-addr.arpa ip6.arpa {\n' +
  '    kubeconfig /etc/kubernetes/admin.conf\n    pods insecure\n    ttl 30\n  }\n  forward . /etc/resolv.conf\n}\n';
export const proxyKubeconfigPath = '/var/lib/kube-proxy/kubeconfig.conf';

/**
 * In a cluster without add-on pods (a managed cluster), units on the machines provide routes,
 * Service rules and DNS.
 */
const hasNetworkUnits = (topology: Topology): boolean =>
  !topology.addons && topology.hardWay !== true && topology.bare !== true;

export function networkUnits(topology: Topology, plan: MachinePlan) {
  if (!hasNetworkUnits(topology)) return [];

  const { podRouter, podCidr } = topology;
  const env: Record<string, string> =
    podRouter === undefined ? {} : { POD_ROUTER: podRouter, CALICO_IPV4POOL_CIDR: podCidr };

  return [
    {
      program: 'kube-proxy',
      args: [
        `--kubeconfig=${proxyKubeconfigPath}`,
        `--hostname-override=${plan.name}`,
        `--cluster-cidr=${topology.podCidr}`,
      ],
    },
    { program: 'calico-node', args: [`--kubeconfig=${proxyKubeconfigPath}`], env },
    ...(plan.role === 'master' ? [{ program: 'coredns', args: ['-conf', corefilePath] }] : []),
  ];
}

/**
 * A machine with packages installed and nothing configured; control plane nodes also have the
 * network add-on's manifest.
 */
export function bareFiles(
  { topology, plan, proxyMode }: Context,
  machine: MachinePlan,
): Record<string, unknown> {
  const manifest =
    machine.role === 'master'
      ? {
          '/root/calico.yaml': calicoObjects({ plan, proxyMode })
            .map(({ object }) => `---\n${printYaml(object)}`)
            .join(''),
        }
      : {};

  return { ...runtimeFiles(topology), ...manifest, ...preloadedImages(machine, topology) };
}

/**
 * The files of a node's packages: their source and folders, their versions if they are old, and the
 * NFS server's unit, which is not enabled.
 */
export function packagedFiles({ version }: Topology): Record<string, unknown> {
  return {
    [sourcesPath]: sourcesText(),
    [`/etc/kubernetes/manifests/${folderMarker}`]: '',
    [`/etc/modules-load.d/${folderMarker}`]: '',
    [`/etc/sysctl.d/${folderMarker}`]: '',
    '/usr/lib/systemd/system/nfs-server.service': nfsUnit,
    ...(version === undefined ? {} : { [packageStatusPath]: statusText(version) }),
  };
}

const nfsUnit =
  '[Unit]\nDescription=NFS server\n\n[Service]\nExecStart=/usr/bin/nfsd\n\n[Install]\nWantedBy=multi-user.target\n';

function runtimeFiles(topology: Topology): Record<string, unknown> {
  return {
    [runtimeOf(topology).configPath]:
      `${topology.instantRuntime ? 'instant = true\n' : ''}sandbox_image = "${pauseImage}"\n`,
  };
}

/**
 * The control plane's processes when there are no kubelets. The machine's init keeps them running.
 */
export function controlPlaneUnits(
  { topology, plan }: Context,
  machine: MachinePlan,
  components: readonly ControlPlaneComponent[],
) {
  return components.map((component) => {
    const [, ...args] = componentCommand(component, plan, machine, {
      initialCluster: etcdMachinesOf(topology),
      state: 'new',
    });

    return {
      program: component,
      args: component === 'etcd' ? [...args, ...(topology.etcdArgs ?? [])] : args,
    };
  });
}

export function nodeFiles(
  { topology, plan, signer }: Context,
  machine: MachinePlan,
): Record<string, unknown> {
  const serving =
    topology.equipped === true
      ? signedKubeletServing(signer, machine)
      : kubeletServing(signer.random, machine, signer.wallMs);
  const isNode =
    machine.role === 'worker' || (machine.role === 'master' && topology.controlPlaneHasNodes);
  const files: Record<string, unknown> = {
    [kubeletConfigPath]: withRuntime(
      kubeletConfigurationText(topology, topology.maxPods),
      runtimeOf(topology),
    ),
    '/var/lib/kubelet/pki/kubelet.crt': encodeCertificate(serving.certificate),
    '/var/lib/kubelet/pki/kubelet.key': encodePrivateKey(serving.privateKey),
    '/etc/kubernetes/pki/ca.crt': encodeCertificate(signer.authorities.ca.certificate),
    ...runtimeFiles(topology),
    [kubeletFlagsPath]: kubeletFlagsText(
      machine.role === 'master' && isNode && !topology.controlPlaneSchedulable
        ? [controlPlaneTaint]
        : [],
    ),
  };
  const endpoint = machine.role === 'master' ? localEndpoint(machine) : plan.endpoint;
  if (isNode) Object.assign(files, kubeletIdentityFiles(signer, endpoint, machine));
  if (isNode && !topology.addons)
    files['/etc/cni/net.d/10-bridge.conflist'] = JSON.stringify({
      name: 'bridge',
      cniVersion: '1.0.0',
      plugins: [{ type: 'calico', ipam: { type: 'host-local' }, podCidrFromNode: true }],
    });
  if (hasNetworkUnits(topology))
    files[proxyKubeconfigPath] = unitKubeconfig({ plan, signer }, 'system:kube-proxy');
  return { ...files, ...preloadedImages(machine, topology) };
}

/** A kubeconfig with a client certificate, for a program that runs as a unit instead of a pod. */
export function unitKubeconfig(
  { plan, signer }: Pick<Context, 'plan' | 'signer'>,
  user: string,
): string {
  const identity = issueLeaf(signer, 'ca', {
    commonName: user,
    organizations: [],
    usages: ['client auth'],
  });

  return kubeconfigFile({
    server: `https://${plan.endpoint}`,
    ca: signer.authorities.ca.certificate,
    user,
    identity,
  });
}

export function controlPlaneFiles(context: Context, machine: MachinePlan): Record<string, unknown> {
  const { topology, plan, signer } = context;
  // Only the first control plane machine has super-admin.conf.
  const kubeconfigs = kubeconfigSpecs
    .filter((spec) => machine.slot === 0 || spec.file !== 'super-admin.conf')
    .map(
      (spec) =>
        [`${kubernetesFolder}/${spec.file}`, kubeconfigFor(signer, plan, machine, spec)] as const,
    );
  const files: Record<string, unknown> = {
    ...sharedFiles(signer.authorities, context.serviceAccountKey),
    ...machineCertificateFiles(signer, plan, machine),
    ...manifestFiles(plan, machine, { initialCluster: etcdMachinesOf(topology), state: 'new' }),
    ...Object.fromEntries(kubeconfigs),
  };
  if (hasNetworkUnits(topology)) files[corefilePath] = corefile;
  files['/etc/kubernetes/admin.conf'] = adminConf(context);
  files['/root/.kube/config'] = adminConf(context);
  if (topology.tokens.length > 0)
    files['/etc/kubernetes/pki/tokens.csv'] = topology.tokens.join('\n') + '\n';
  if (machine.slot === 0)
    files[firstBootConfigPath] = {
      addons: topology.addons,
      storage: topology.equipped === true,
      plan,
      proxyMode: context.proxyMode,
    } satisfies FirstBootConfig;
  return files;
}

export function etcdFiles(
  { topology, plan, signer }: Context,
  machine: MachinePlan,
): Record<string, unknown> {
  return {
    ...etcdMachineFiles(signer, plan, machine),
    [manifestPath('etcd')]: manifestText('etcd', plan, machine, {
      initialCluster: etcdMachinesOf(topology),
      state: 'new',
    }),
  };
}
