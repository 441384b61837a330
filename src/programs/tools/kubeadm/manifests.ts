// The control plane's static pod manifests, which kubeadm writes to /etc/kubernetes/manifests.
import { definedFields } from '#lib/defined-fields.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import type { ClusterPlan, ComponentExtras, EtcdPlan, MachineIdentity } from './cluster-plan.ts';
import { pkiFolder as pki } from './certificates.ts';

export const manifestFolder = '/etc/kubernetes/manifests';
export const controlPlaneComponents = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
] as const;
export type ControlPlaneComponent = (typeof controlPlaneComponents)[number];

interface Component {
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly cpu: string;
  readonly memory?: string;
  readonly probes: {
    readonly host: string;
    readonly port: number;
    readonly scheme: 'HTTP' | 'HTTPS';
    readonly live: string;
    readonly ready?: string;
  };
  readonly ports?: readonly { readonly name: string; readonly containerPort: number }[];
  /** Host folders and files mounted at the same path. */
  readonly mounts: readonly string[];
  readonly extraVolumes?: ComponentExtras['extraVolumes'];
}

export const manifestPath = (component: ControlPlaneComponent): string =>
  `${manifestFolder}/${component}.yaml`;

/** One manifest's text. */
export function manifestText(
  component: ControlPlaneComponent,
  cluster: ClusterPlan,
  machine: MachineIdentity,
  etcdPlan: EtcdPlan,
): string {
  return printYaml(manifest(describe(component, cluster, machine, etcdPlan), machine));
}

/** The command line of one component, for its static pod or, without a kubelet, its unit. */
export function componentCommand(
  component: ControlPlaneComponent,
  cluster: ClusterPlan,
  machine: MachineIdentity,
  etcdPlan: EtcdPlan,
): readonly string[] {
  return describe(component, cluster, machine, etcdPlan).command;
}

/** Manifest text by path. */
export function manifestFiles(
  cluster: ClusterPlan,
  machine: MachineIdentity,
  etcdPlan: EtcdPlan,
): Record<string, string> {
  const components = controlPlaneComponents.filter(
    (component) => component !== 'etcd' || cluster.externalEtcd === undefined,
  );

  return Object.fromEntries(
    components.map((component) => [
      manifestPath(component),
      manifestText(component, cluster, machine, etcdPlan),
    ]),
  );
}

function describe(
  component: ControlPlaneComponent,
  cluster: ClusterPlan,
  machine: MachineIdentity,
  etcdPlan: EtcdPlan,
): Component {
  switch (component) {
    case 'etcd':
      return etcd(cluster, machine, etcdPlan);
    case 'kube-apiserver':
      return withExtras(apiserver(cluster, machine), cluster.apiServer);
    case 'kube-controller-manager':
      return withExtras(controllerManager(cluster), cluster.controllerManager);
    case 'kube-scheduler':
      return withExtras(scheduler(cluster), cluster.scheduler);
  }
}

function withExtras(
  component: Component,
  { extraArgs = [], extraVolumes }: ComponentExtras = {},
): Component {
  const own = component.command.filter(
    (word) => !extraArgs.some(({ name }) => word.startsWith(`--${name}=`)),
  );

  return {
    ...component,
    command: [...own, ...extraArgs.map(({ name, value = '' }) => `--${name}=${value}`)],
    extraVolumes,
  };
}

function etcd(cluster: ClusterPlan, machine: MachineIdentity, plan: EtcdPlan): Component {
  const url = (port: number) => `https://${machine.address}:${port}`;
  const members = plan.initialCluster.map((each) => `${each.name}=https://${each.address}:2380`);
  return {
    name: 'etcd',
    image: cluster.etcdImage,
    cpu: '100m',
    memory: '100Mi',
    mounts: ['/var/lib/etcd', `${pki}/etcd`],
    probes: { host: '127.0.0.1', port: 2381, scheme: 'HTTP', live: '/livez', ready: '/readyz' },
    command: [
      'etcd',
      `--advertise-client-urls=${url(2379)}`,
      `--cert-file=${pki}/etcd/server.crt`,
      '--client-cert-auth=true',
      '--data-dir=/var/lib/etcd',
      `--initial-advertise-peer-urls=${url(2380)}`,
      `--initial-cluster=${members.join(',')}`,
      `--initial-cluster-state=${plan.state}`,
      `--key-file=${pki}/etcd/server.key`,
      `--listen-client-urls=https://127.0.0.1:2379,${url(2379)}`,
      '--listen-metrics-urls=http://127.0.0.1:2381',
      `--listen-peer-urls=${url(2380)}`,
      `--name=${machine.name}`,
      `--peer-cert-file=${pki}/etcd/peer.crt`,
      '--peer-client-cert-auth=true',
      `--peer-key-file=${pki}/etcd/peer.key`,
      `--peer-trusted-ca-file=${pki}/etcd/ca.crt`,
      ...(cluster.podRouter === undefined ? [] : [`--quota-backend-bytes=${8 * 1024 ** 3}`]),
      '--snapshot-count=10000',
      `--trusted-ca-file=${pki}/etcd/ca.crt`,
    ],
  };
}

function apiserver(cluster: ClusterPlan, machine: MachineIdentity): Component {
  return {
    name: 'kube-apiserver',
    image: `registry.k8s.io/kube-apiserver:${cluster.kubernetesVersion}`,
    cpu: '250m',
    mounts: [pki],
    ports: [{ name: 'probe-port', containerPort: 6443 }],
    probes: {
      host: machine.address,
      port: 6443,
      scheme: 'HTTPS',
      live: '/livez',
      ready: '/readyz',
    },
    command: [
      'kube-apiserver',
      `--advertise-address=${machine.address}`,
      '--allow-privileged=true',
      '--authorization-mode=Node,RBAC',
      `--client-ca-file=${pki}/ca.crt`,
      '--enable-admission-plugins=NodeRestriction',
      '--enable-bootstrap-token-auth=true',
      `--etcd-cafile=${pki}/etcd/ca.crt`,
      `--etcd-certfile=${pki}/apiserver-etcd-client.crt`,
      `--etcd-keyfile=${pki}/apiserver-etcd-client.key`,
      `--etcd-servers=${(cluster.externalEtcd ?? ['https://127.0.0.1:2379']).join(',')}`,
      `--kubelet-client-certificate=${pki}/apiserver-kubelet-client.crt`,
      `--kubelet-client-key=${pki}/apiserver-kubelet-client.key`,
      '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
      `--proxy-client-cert-file=${pki}/front-proxy-client.crt`,
      `--proxy-client-key-file=${pki}/front-proxy-client.key`,
      '--requestheader-allowed-names=front-proxy-client',
      `--requestheader-client-ca-file=${pki}/front-proxy-ca.crt`,
      '--requestheader-extra-headers-prefix=X-Remote-Extra-',
      '--requestheader-group-headers=X-Remote-Group',
      '--requestheader-username-headers=X-Remote-User',
      '--secure-port=6443',
      '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
      `--service-account-key-file=${pki}/sa.pub`,
      `--service-account-signing-key-file=${pki}/sa.key`,
      `--service-cluster-ip-range=${cluster.serviceCidr}`,
      `--tls-cert-file=${pki}/apiserver.crt`,
      `--tls-private-key-file=${pki}/apiserver.key`,
    ],
  };
}

function controllerManager(cluster: ClusterPlan): Component {
  const conf = '/etc/kubernetes/controller-manager.conf';
  return {
    name: 'kube-controller-manager',
    image: `registry.k8s.io/kube-controller-manager:${cluster.kubernetesVersion}`,
    cpu: '200m',
    mounts: [pki, conf],
    probes: { host: '127.0.0.1', port: 10257, scheme: 'HTTPS', live: '/healthz' },
    command: [
      'kube-controller-manager',
      '--allocate-node-cidrs=true',
      `--authentication-kubeconfig=${conf}`,
      `--authorization-kubeconfig=${conf}`,
      '--bind-address=127.0.0.1',
      `--client-ca-file=${pki}/ca.crt`,
      `--cluster-cidr=${cluster.podCidr}`,
      ...(cluster.podRouter === undefined ? [] : ['--kube-api-burst=1000', '--kube-api-qps=1000']),
      '--cluster-name=kubernetes',
      `--cluster-signing-cert-file=${pki}/ca.crt`,
      `--cluster-signing-key-file=${pki}/ca.key`,
      '--controllers=*,bootstrapsigner,tokencleaner',
      `--kubeconfig=${conf}`,
      '--leader-elect=true',
      `--requestheader-client-ca-file=${pki}/front-proxy-ca.crt`,
      `--root-ca-file=${pki}/ca.crt`,
      `--service-account-private-key-file=${pki}/sa.key`,
      `--service-cluster-ip-range=${cluster.serviceCidr}`,
      '--use-service-account-credentials=true',
    ],
  };
}

function scheduler(cluster: ClusterPlan): Component {
  const conf = '/etc/kubernetes/scheduler.conf';
  return {
    name: 'kube-scheduler',
    image: `registry.k8s.io/kube-scheduler:${cluster.kubernetesVersion}`,
    cpu: '100m',
    mounts: [conf],
    probes: { host: '127.0.0.1', port: 10259, scheme: 'HTTPS', live: '/livez', ready: '/readyz' },
    command: [
      'kube-scheduler',
      `--authentication-kubeconfig=${conf}`,
      `--authorization-kubeconfig=${conf}`,
      '--bind-address=127.0.0.1',
      `--kubeconfig=${conf}`,
      '--leader-elect=true',
    ],
  };
}

function manifest(component: Component, machine: MachineIdentity): object {
  const { probes, mounts, extraVolumes = [] } = component;
  const volumes = [
    ...mounts.map((path) => ({
      name: volumeName(path),
      hostPath: path,
      mountPath: path,
      readOnly: path !== '/var/lib/etcd',
      pathType: path.endsWith('.conf') ? 'FileOrCreate' : 'DirectoryOrCreate',
    })),
    ...extraVolumes,
  ];
  const probe = (path: string, more: object) => ({
    httpGet: { host: probes.host, path, port: probes.port, scheme: probes.scheme },
    timeoutSeconds: 15,
    ...more,
  });
  const annotation = advertiseAnnotation(component, machine);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...(annotation === undefined ? {} : { annotations: annotation }),
      labels: { component: component.name, tier: 'control-plane' },
      name: component.name,
      namespace: 'kube-system',
    },
    spec: {
      containers: [
        {
          command: component.command,
          image: component.image,
          imagePullPolicy: 'IfNotPresent',
          livenessProbe: probe(probes.live, {
            failureThreshold: 8,
            initialDelaySeconds: 10,
            periodSeconds: 10,
          }),
          name: component.name,
          ...definedFields({
            ports: component.ports?.map((port) => ({ ...port, protocol: 'TCP' })),
            readinessProbe:
              probes.ready === undefined
                ? undefined
                : probe(probes.ready, { failureThreshold: 3, periodSeconds: 1 }),
          }),
          resources: {
            requests: {
              cpu: component.cpu,
              ...(component.memory === undefined ? {} : { memory: component.memory }),
            },
          },
          startupProbe: probe(probes.live, {
            failureThreshold: 24,
            initialDelaySeconds: 10,
            periodSeconds: 10,
          }),
          volumeMounts: volumes.map(({ mountPath, name, readOnly }) =>
            definedFields({ mountPath, name, readOnly }),
          ),
        },
      ],
      hostNetwork: true,
      priority: 2000001000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: volumes.map(({ hostPath, pathType, name }) => ({
        hostPath: definedFields({ path: hostPath, type: pathType }),
        name,
      })),
    },
    status: {},
  };
}

function volumeName(path: string): string {
  if (path === '/var/lib/etcd') return 'etcd-data';
  if (path === `${pki}/etcd`) return 'etcd-certs';
  return path === pki ? 'k8s-certs' : 'kubeconfig';
}

/** kubeadm finds etcd members and API servers through these annotations on their mirror pods. */
function advertiseAnnotation(component: Component, machine: MachineIdentity) {
  if (component.name === 'etcd')
    return {
      'kubeadm.kubernetes.io/etcd.advertise-client-urls': `https://${machine.address}:2379`,
    };
  if (component.name === 'kube-apiserver')
    return {
      'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint': `${machine.address}:6443`,
    };
  return undefined;
}
