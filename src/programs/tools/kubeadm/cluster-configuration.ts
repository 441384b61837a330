// The ClusterConfiguration that kubeadm stores in the ConfigMap kube-system/kubeadm-config, and the
// KubeletConfiguration it distributes to nodes.
import { definedFields, nonEmpty, omitEmpty } from '#lib/defined-fields.ts';
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { releaseOf } from '#images/releases.ts';
import { pkiFolder } from './certificates.ts';
import { firstAddress, type ClusterPlan, type ComponentExtras } from './cluster-plan.ts';

export const defaultServiceCidr = '10.96.0.0/12';

export function clusterConfigurationText(plan: ClusterPlan): string {
  return printYaml({
    apiVersion: 'kubeadm.k8s.io/v1beta4',
    kind: 'ClusterConfiguration',
    apiServer: definedFields({ ...plan.apiServer, certSANs: nonEmpty(plan.extraSans) }),
    caCertificateValidityPeriod: '87600h0m0s',
    certificateValidityPeriod: '8760h0m0s',
    certificatesDir: pkiFolder,
    clusterName: 'kubernetes',
    ...omitEmpty({ controlPlaneEndpoint: plan.endpoint }),
    controllerManager: plan.controllerManager ?? {},
    dns: {},
    encryptionAlgorithm: 'RSA-2048',
    etcd:
      plan.externalEtcd === undefined
        ? { local: { dataDir: '/var/lib/etcd' } }
        : {
            external: {
              caFile: `${pkiFolder}/etcd/ca.crt`,
              certFile: `${pkiFolder}/apiserver-etcd-client.crt`,
              endpoints: plan.externalEtcd,
              keyFile: `${pkiFolder}/apiserver-etcd-client.key`,
            },
          },
    imageRepository: 'registry.k8s.io',
    kubernetesVersion: plan.kubernetesVersion,
    networking: {
      dnsDomain: 'cluster.local',
      ...(plan.podCidr === '' ? {} : { podSubnet: plan.podCidr }),
      serviceSubnet: plan.serviceCidr,
    },
    proxy: {},
    scheduler: plan.scheduler ?? {},
  });
}

export interface ClusterConfiguration {
  readonly apiServer?: ComponentExtras & { readonly certSANs?: readonly string[] };
  readonly controllerManager?: ComponentExtras;
  readonly scheduler?: ComponentExtras;
  readonly controlPlaneEndpoint?: string;
  readonly etcd?: { readonly external?: { readonly endpoints?: readonly string[] } };
  readonly kubernetesVersion?: string;
  readonly networking?: { readonly podSubnet?: string; readonly serviceSubnet?: string };
}

/** Throws a plain Error for text that isn't YAML. */
export function readClusterConfiguration(text: string): ClusterPlan {
  const read = (parseYaml(text) ?? {}) as ClusterConfiguration;
  const external = read.etcd?.external?.endpoints;
  return makePlan({
    kubernetesVersion: read.kubernetesVersion ?? '',
    endpoint: read.controlPlaneEndpoint ?? '',
    podCidr: read.networking?.podSubnet ?? '',
    serviceCidr: read.networking?.serviceSubnet ?? defaultServiceCidr,
    extraSans: read.apiServer?.certSANs ?? [],
    ...extrasOf(read),
    ...(external === undefined ? {} : { externalEtcd: external }),
  });
}

export function extrasOf({
  apiServer = {},
  controllerManager,
  scheduler,
}: ClusterConfiguration): Pick<ClusterPlan, 'apiServer' | 'controllerManager' | 'scheduler'> {
  const { extraArgs, extraVolumes } = apiServer;
  return definedFields({
    apiServer: definedFields({ extraArgs, extraVolumes }),
    controllerManager,
    scheduler,
  });
}

export function makePlan(
  given: Omit<ClusterPlan, 'etcdImage' | 'firstServiceAddress' | 'dnsAddress'>,
): ClusterPlan {
  const firstServiceAddress = firstAddress(given.serviceCidr);
  return {
    ...given,
    etcdImage: releaseOf(given.kubernetesVersion).etcdImage,
    firstServiceAddress,
    dnsAddress: firstServiceAddress.replace(/\d+$/, (last) => String(Number(last) + 9)),
  };
}

export const kubeletConfigPath = '/var/lib/kubelet/config.yaml';

export function kubeletConfigurationText(
  plan: Pick<ClusterPlan, 'dnsAddress'>,
  maxPods = 110,
): string {
  return printYaml({
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    authentication: {
      anonymous: { enabled: false },
      webhook: { enabled: true },
      x509: { clientCAFile: `${pkiFolder}/ca.crt` },
    },
    authorization: { mode: 'Webhook' },
    cgroupDriver: 'systemd',
    clusterDNS: [plan.dnsAddress],
    clusterDomain: 'cluster.local',
    containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
    maxPods,
    rotateCertificates: true,
    staticPodPath: '/etc/kubernetes/manifests',
  });
}
