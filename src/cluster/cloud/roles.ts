// RBAC for the provider's components.
import {
  account,
  bind,
  clusterRole,
  type AddonObject,
} from '#programs/tools/kubeadm/addon-object.ts';

const read = 'get list watch';
const may = (verbs: string, group: string, resources: string) => ({
  apiGroups: [group],
  resources: resources.split(' '),
  verbs: verbs.split(' '),
});
const everyController = [
  may('get create update', 'coordination.k8s.io', 'leases'),
  may('create patch', '', 'events'),
];

const rules = {
  'cloud-network': [may(read, '', 'nodes')],
  'cloud-controller-manager': [
    ...everyController,
    may(`${read} patch delete`, '', 'nodes'),
    may(`${read} patch`, '', 'services services/status'),
  ],
  'cluster-autoscaler': [
    ...everyController,
    may(`${read} patch`, '', 'nodes'),
    may(read, '', 'pods namespaces persistentvolumes persistentvolumeclaims'),
    may(read, 'policy', 'poddisruptionbudgets'),
    may(read, 'storage.k8s.io', 'storageclasses'),
    may('create', '', 'pods/eviction'),
    { ...may('create patch', '', 'configmaps'), resourceNames: ['cluster-autoscaler-status'] },
  ],
  'csi-controller': [
    ...everyController,
    may(`${read} create patch delete`, '', 'persistentvolumes'),
    may(read, '', 'persistentvolumeclaims'),
    may('patch', '', 'persistentvolumeclaims/status'),
    may(read, 'storage.k8s.io', 'storageclasses'),
    may(`${read} patch`, 'storage.k8s.io', 'volumeattachments volumeattachments/status'),
  ],
  glbc: [
    ...everyController,
    may(read, '', 'services pods secrets'),
    may(read, 'discovery.k8s.io', 'endpointslices'),
    may(`${read} patch`, 'networking.k8s.io', 'ingresses ingresses/status'),
  ],
  'metrics-server': [
    may(read, '', 'pods nodes nodes/metrics'),
    { ...may(read, '', 'configmaps'), resourceNames: ['extension-apiserver-authentication'] },
    may('create', 'authentication.k8s.io', 'tokenreviews'),
    may('create', 'authorization.k8s.io', 'subjectaccessreviews'),
  ],
};

/** One ClusterRole `system:<component>` for each component, bound to the user of the same name. */
export function componentRoles(): readonly AddonObject[] {
  return Object.entries(rules).flatMap(([component, own]) => {
    const name = `system:${component}`;
    return [
      clusterRole(name, own),
      bind(name, name, { apiGroup: 'rbac.authorization.k8s.io', kind: 'User', name }),
    ];
  });
}

/** A service account in kube-system, for a component that runs as a pod. */
export function accountFor(name: string, component: keyof typeof rules): readonly AddonObject[] {
  return [
    account(name),
    bind(name, `system:${component}`, { kind: 'ServiceAccount', name, namespace: 'kube-system' }),
  ];
}
