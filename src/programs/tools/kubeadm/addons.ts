// The objects that `kubeadm init` creates in a new cluster: roles, configuration, kube-proxy and
// CoreDNS.
import { encodeBase64 } from '#lib/base64.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { releaseOf } from '#images/releases.ts';
import {
  type AddonObject,
  type AddonOptions,
  system,
  account,
  clusterRole,
  bind,
  roleBinding,
  sa,
  group,
  hostPath,
  addonObject,
  rbacVersion,
} from './addon-object.ts';
import { nodeTokenGroup } from './bootstrap-tokens.ts';
import { clusterConfigurationText, kubeletConfigurationText } from './cluster-configuration.ts';
import type { ClusterPlan } from './cluster-plan.ts';

/**
 * The objects that other machines need to join: the configuration, and RBAC for bootstrap tokens.
 */
export function joinObjects(
  { plan }: AddonOptions,
  kubelet = kubeletConfigurationText(plan),
): readonly AddonObject[] {
  const signing = 'system:certificates.k8s.io:certificatesigningrequests';
  return [
    addonObject({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kubeadm-config', namespace: system },
      data: { ClusterConfiguration: clusterConfigurationText(plan) },
    }),
    addonObject({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kubelet-config', namespace: system },
      data: { kubelet },
    }),
    ...readableBy(
      'kubeadm:nodes-kubeadm-config',
      'configmaps',
      ['kubeadm-config'],
      [group(nodeTokenGroup), group('system:nodes')],
    ),
    ...readableBy(
      'kubeadm:kubelet-config',
      'configmaps',
      ['kubelet-config'],
      [group(nodeTokenGroup), group('system:nodes')],
    ),
    clusterRole('kubeadm:get-nodes', [{ apiGroups: [''], resources: ['nodes'], verbs: ['get'] }]),
    bind('kubeadm:get-nodes', 'kubeadm:get-nodes', group(nodeTokenGroup)),
    bind('kubeadm:kubelet-bootstrap', 'system:node-bootstrapper', group(nodeTokenGroup)),
    bind('kubeadm:node-autoapprove-bootstrap', `${signing}:nodeclient`, group(nodeTokenGroup)),
    bind(
      'kubeadm:node-autoapprove-certificate-rotation',
      `${signing}:selfnodeclient`,
      group('system:nodes'),
    ),
    addonObject({
      apiVersion: rbacVersion,
      kind: 'Role',
      metadata: { name: 'kubeadm:bootstrap-signer-clusterinfo', namespace: 'kube-public' },
      rules: [
        {
          apiGroups: [''],
          resources: ['configmaps'],
          resourceNames: ['cluster-info'],
          verbs: ['get'],
        },
      ],
    }),
    roleBinding('kube-public', 'kubeadm:bootstrap-signer-clusterinfo', [
      { apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name: 'system:anonymous' },
    ]),
  ];
}

/** A Role in kube-system that lets these subjects get these objects by name. */
export function readableBy(
  name: string,
  resource: 'configmaps' | 'secrets',
  names: readonly string[],
  subjects: readonly object[],
): readonly AddonObject[] {
  return [
    addonObject({
      apiVersion: rbacVersion,
      kind: 'Role',
      metadata: { name, namespace: system },
      rules: [{ apiGroups: [''], resources: [resource], resourceNames: names, verbs: ['get'] }],
    }),
    roleBinding(system, name, subjects),
  ];
}

export function kubeProxy(options: AddonOptions): readonly AddonObject[] {
  const config =
    'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nbindAddress: 0.0.0.0\nclientConnection:\n' +
    `  kubeconfig: /var/lib/kube-proxy/kubeconfig.conf\nclusterCIDR: ${options.plan.podCidr}\n` +
    `kind: KubeProxyConfiguration\nmode: "${options.proxyMode}"\n`;
  const kubeconfig = `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    server: https://${options.plan.endpoint}
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
`;

  return [
    account('kube-proxy'),
    bind('kubeadm:node-proxier', 'system:node-proxier', sa('kube-proxy')),
    addonObject({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'kube-proxy', namespace: system, labels: { app: 'kube-proxy' } },
      data: { 'config.conf': config, 'kubeconfig.conf': kubeconfig },
    }),
    addonObject({
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'kube-proxy', namespace: system, labels: { 'k8s-app': 'kube-proxy' } },
      spec: {
        selector: { matchLabels: { 'k8s-app': 'kube-proxy' } },
        updateStrategy: { type: 'RollingUpdate' },
        template: {
          metadata: { labels: { 'k8s-app': 'kube-proxy' } },
          spec: {
            priorityClassName: 'system-node-critical',
            containers: [
              {
                name: 'kube-proxy',
                image: `registry.k8s.io/kube-proxy:${options.plan.kubernetesVersion}`,
                imagePullPolicy: 'IfNotPresent',
                command: [
                  '/usr/local/bin/kube-proxy',
                  '--config=/var/lib/kube-proxy/config.conf',
                  '--hostname-override=$(NODE_NAME)',
                ],
                env: [
                  { name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
                ],
                securityContext: { privileged: true },
                volumeMounts: [
                  { name: 'kube-proxy', mountPath: '/var/lib/kube-proxy' },
                  { name: 'xtables-lock', mountPath: '/run/xtables.lock' },
                  { name: 'lib-modules', mountPath: '/lib/modules', readOnly: true },
                ],
              },
            ],
            hostNetwork: true,
            serviceAccountName: 'kube-proxy',
            volumes: [
              { name: 'kube-proxy', configMap: { name: 'kube-proxy' } },
              hostPath('xtables-lock', '/run/xtables.lock', 'FileOrCreate'),
              hostPath('lib-modules', '/lib/modules', ''),
            ],
            tolerations: [{ operator: 'Exists' }],
            nodeSelector: { 'kubernetes.io/os': 'linux' },
          },
        },
      },
    }),
  ];
}

const corefile = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
`;

export function coredns(options: AddonOptions): readonly AddonObject[] {
  const labels = { 'k8s-app': 'kube-dns' };
  return [
    account('coredns'),
    clusterRole('system:coredns', [
      {
        apiGroups: [''],
        resources: ['endpoints', 'services', 'pods', 'namespaces'],
        verbs: ['list', 'watch'],
      },
      { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: ['list', 'watch'] },
    ]),
    bind('system:coredns', 'system:coredns', sa('coredns')),
    addonObject({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'coredns', namespace: system },
      data: { Corefile: corefile },
    }),
    addonObject({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: {
        name: 'kube-dns',
        namespace: system,
        labels: {
          'k8s-app': 'kube-dns',
          'kubernetes.io/cluster-service': 'true',
          'kubernetes.io/name': 'CoreDNS',
        },
        annotations: { 'prometheus.io/port': '9153', 'prometheus.io/scrape': 'true' },
      },
      spec: {
        clusterIP: options.plan.dnsAddress,
        selector: labels,
        ports: [
          { name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 },
          { name: 'dns-tcp', port: 53, protocol: 'TCP', targetPort: 53 },
          { name: 'metrics', port: 9153, protocol: 'TCP', targetPort: 9153 },
        ],
      },
    }),
    addonObject({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'coredns', namespace: system, labels },
      spec: {
        replicas: 2,
        strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            priorityClassName: 'system-cluster-critical',
            serviceAccountName: 'coredns',
            affinity: {
              podAntiAffinity: {
                preferredDuringSchedulingIgnoredDuringExecution: [
                  {
                    weight: 100,
                    podAffinityTerm: {
                      labelSelector: {
                        matchExpressions: [
                          { key: 'k8s-app', operator: 'In', values: ['kube-dns'] },
                        ],
                      },
                      topologyKey: 'kubernetes.io/hostname',
                    },
                  },
                ],
              },
            },
            tolerations: [
              { key: 'CriticalAddonsOnly', operator: 'Exists' },
              { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
            ],
            nodeSelector: { 'kubernetes.io/os': 'linux' },
            containers: [
              {
                name: 'coredns',
                image: releaseOf(options.plan.kubernetesVersion).corednsImage,
                imagePullPolicy: 'IfNotPresent',
                resources: {
                  limits: { memory: '170Mi' },
                  requests: { cpu: '100m', memory: '70Mi' },
                },
                args: ['-conf', '/etc/coredns/Corefile'],
                volumeMounts: [
                  { name: 'config-volume', mountPath: '/etc/coredns', readOnly: true },
                ],
                ports: [
                  { containerPort: 53, name: 'dns', protocol: 'UDP' },
                  { containerPort: 53, name: 'dns-tcp', protocol: 'TCP' },
                  { containerPort: 9153, name: 'metrics', protocol: 'TCP' },
                  { containerPort: 8080, name: 'liveness-probe', protocol: 'TCP' },
                  { containerPort: 8181, name: 'readiness-probe', protocol: 'TCP' },
                ],
                livenessProbe: {
                  httpGet: { path: '/health', port: 'liveness-probe', scheme: 'HTTP' },
                  initialDelaySeconds: 60,
                  timeoutSeconds: 5,
                  successThreshold: 1,
                  failureThreshold: 5,
                },
                readinessProbe: {
                  httpGet: { path: '/ready', port: 'readiness-probe', scheme: 'HTTP' },
                },
                securityContext: {
                  allowPrivilegeEscalation: false,
                  capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
                  readOnlyRootFilesystem: true,
                },
              },
            ],
            dnsPolicy: 'Default',
            volumes: [
              {
                name: 'config-volume',
                configMap: { name: 'coredns', items: [{ key: 'Corefile', path: 'Corefile' }] },
              },
            ],
          },
        },
      },
    }),
  ];
}

/** The binding for admin.conf's administrators. Every cluster has it, with or without add-ons. */
export const clusterAdmins: AddonObject = bind(
  'kubeadm:cluster-admins',
  'cluster-admin',
  group('kubeadm:cluster-admins'),
);

/** The cluster-info ConfigMap for joining machines: a kubeconfig without a user. */
export function clusterInfo(plan: ClusterPlan, authority: string): AddonObject {
  const kubeconfig = printYaml({
    apiVersion: 'v1',
    clusters: [
      {
        cluster: {
          'certificate-authority-data': encodeBase64(authority),
          server: `https://${plan.endpoint}`,
        },
        name: '',
      },
    ],
    contexts: null,
    'current-context': '',
    kind: 'Config',
    users: null,
  });

  return addonObject({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'cluster-info', namespace: 'kube-public' },
    data: { kubeconfig },
  });
}
