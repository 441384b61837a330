// The objects of Calico's manifest.
import { calicoVersion } from '#images/catalog.ts';
import {
  type AddonObject,
  type AddonOptions,
  system,
  account,
  clusterRole,
  bind,
  sa,
  hostPath,
  addonObject,
} from './addon-object.ts';

/** Calico's manifest: applied by an administrator after `kubeadm init`. */
export function calicoObjects(options: AddonOptions): readonly AddonObject[] {
  const nodeName = { name: 'NODENAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } };
  return [
    account('calico-node'),
    clusterRole('calico-node', [
      {
        apiGroups: [''],
        resources: ['pods', 'nodes', 'namespaces', 'serviceaccounts', 'services', 'endpoints'],
        verbs: ['get', 'list', 'watch'],
      },
      { apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'], verbs: ['list', 'watch'] },
      {
        apiGroups: ['networking.k8s.io'],
        resources: ['networkpolicies'],
        verbs: ['list', 'watch'],
      },
      { apiGroups: [''], resources: ['nodes/status', 'pods/status'], verbs: ['patch', 'update'] },
    ]),
    bind('calico-node', 'calico-node', sa('calico-node')),
    addonObject({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'calico-config', namespace: system },
      data: { calico_backend: 'bird', veth_mtu: '0' },
    }),
    addonObject({
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'calico-node', namespace: system, labels: { 'k8s-app': 'calico-node' } },
      spec: {
        selector: { matchLabels: { 'k8s-app': 'calico-node' } },
        updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
        template: {
          metadata: { labels: { 'k8s-app': 'calico-node' } },
          spec: {
            nodeSelector: { 'kubernetes.io/os': 'linux' },
            hostNetwork: true,
            tolerations: [
              { effect: 'NoSchedule', operator: 'Exists' },
              { key: 'CriticalAddonsOnly', operator: 'Exists' },
              { effect: 'NoExecute', operator: 'Exists' },
            ],
            serviceAccountName: 'calico-node',
            terminationGracePeriodSeconds: 0,
            priorityClassName: 'system-node-critical',
            initContainers: [
              {
                name: 'install-cni',
                image: `quay.io/calico/cni:${calicoVersion}`,
                imagePullPolicy: 'IfNotPresent',
                command: ['/opt/cni/bin/install'],
                env: [nodeName, { name: 'CNI_CONF_NAME', value: '10-calico.conflist' }],
                volumeMounts: [
                  { mountPath: '/host/opt/cni/bin', name: 'cni-bin-dir' },
                  { mountPath: '/host/etc/cni/net.d', name: 'cni-net-dir' },
                ],
                securityContext: { privileged: true },
              },
            ],
            containers: [
              {
                name: 'calico-node',
                image: `quay.io/calico/node:${calicoVersion}`,
                imagePullPolicy: 'IfNotPresent',
                env: [
                  nodeName,
                  { name: 'CALICO_IPV4POOL_CIDR', value: options.plan.podCidr },
                  { name: 'KUBERNETES_ENDPOINT', value: options.plan.endpoint },
                  ...(options.plan.podRouter === undefined
                    ? []
                    : [{ name: 'POD_ROUTER', value: options.plan.podRouter }]),
                ],
                securityContext: { privileged: true },
                resources: { requests: { cpu: '250m' } },
                livenessProbe: {
                  httpGet: { host: 'localhost', path: '/liveness', port: 9099 },
                  periodSeconds: 10,
                  initialDelaySeconds: 10,
                  failureThreshold: 6,
                  timeoutSeconds: 10,
                },
                readinessProbe: {
                  httpGet: { host: 'localhost', path: '/readiness', port: 9099 },
                  periodSeconds: 10,
                  timeoutSeconds: 10,
                },
                volumeMounts: [
                  { mountPath: '/host/etc/cni/net.d', name: 'cni-net-dir' },
                  { mountPath: '/var/run/calico', name: 'var-run-calico' },
                  { mountPath: '/var/lib/calico', name: 'var-lib-calico' },
                ],
              },
            ],
            volumes: [
              hostPath('var-run-calico', '/var/run/calico'),
              hostPath('var-lib-calico', '/var/lib/calico'),
              hostPath('cni-bin-dir', '/opt/cni/bin'),
              hostPath('cni-net-dir', '/etc/cni/net.d'),
            ],
          },
        },
      },
    }),
  ];
}
