// How the cloud providers differ.
import { defineTexts } from '#text/text.ts';

export const providersLabels = defineTexts('providers:', {
  close: 'Close',
  asOf: "Collected on December 22, 2026, from the vendors' documentation and public listings. Source dates are in parentheses.",
  start: 'Start this cluster',
  compare: 'Compare clouds and installers',
  back: 'Back',
  clouds: 'Clouds',
  platforms: 'Other platforms',
  installers: 'Installers',

  'row.masters': 'Who runs the control plane and etcd',
  'row.price': 'Price of the control plane',
  'row.sla': 'Availability SLA',
  'row.network': 'Pod network',
  'row.storage': 'Default storage class',
  'row.upgrades': 'Upgrades',
  'row.support': 'Version 1.36 is supported until',

  'eks.masters': 'AWS',
  'eks.price': '$0.10 an hour, $0.60 in extended support (2026-10)',
  'eks.sla': '99.95% (2026-04)',
  'eks.network': 'Amazon VPC CNI (2026-09)',
  'eks.storage': 'None since 1.30 (2024-12)',
  'eks.upgrades': 'Manual; automatic when support ends (2025-10)',
  'eks.support': 'August 2, 2027 (2026-08)',

  'aks.masters': 'Microsoft',
  'aks.price': 'Free, $0.10 or $0.60 an hour, by tier (2026)',
  'aks.sla': '99.95% with zones, 99.9% without, none if free (2026-07)',
  'aks.network': 'Azure CNI Overlay (2026-08)',
  'aks.storage': 'default (2026-08)',
  'aks.upgrades': 'Manual, except on AKS Automatic (2026-08)',
  'aks.support': 'June 2027 (2026-08)',

  'gke.masters': 'Google',
  'gke.price': '$0.10 an hour, with a $74.40 monthly credit (2026-04)',
  'gke.sla': '99.95% regional, 99.5% zonal (2026-04)',
  'gke.network': 'VPC alias addresses; Cilium is optional (2026-10)',
  'gke.storage': 'standard-rwo (2026)',
  'gke.upgrades': 'Automatic, by release channel (2026)',
  'gke.support': 'August 9, 2027 (2026-08)',

  OpenShift:
    'Control plane nodes are visible, unless the control plane is hosted (ROSA). The runtime is CRI-O. Latest: 4.22 (2026-06).',
  'IBM Cloud':
    'IBM runs three control plane replicas. You upgrade one minor version at a time (2026-07).',
  'VMware VKS':
    'Formerly Tanzu. Control plane nodes are visible. The pod network is Antrea. Version 1.35.5 (2026-05).',
  kubeadm: 'The official installer. It ships with every Kubernetes release.',
  kOps: 'Builds clusters in a cloud. v1.36.2 (2026-08)',
  Kubespray: 'Installs with Ansible. v2.31.0 (2026-04)',
  RKE2: "Rancher's distribution. v1.35.7 (2026-08)",
  k3s: 'One small binary. v1.36.2 (2026-06)',
  minikube: 'A cluster on your laptop. v1.38.1 (2026-02)',
  kind: 'Each node is a container. v0.32.0 (2026-06)',
  Typhoon: 'Runs on Fedora CoreOS only. v1.36.1 (2026-06)',
  Tectonic: 'Discontinued and merged into OpenShift (2019-02).',
});
