// Cluster add-ons: ingress controllers, networks, load balancers, metrics.
import type { KnownImage } from './known-image.ts';

const flannel = (repository: string): KnownImage => ({
  repository,
  megabytes: 30,
  program: 'flanneld',
  programs: ['flanneld', 'install-conf'],
  commandOnly: true,
});

export const addons: readonly KnownImage[] = [
  {
    repository: 'registry.k8s.io/metrics-server/metrics-server',
    megabytes: 19,
    program: 'metrics-server',
  },
  {
    repository: 'registry.k8s.io/ingress-nginx/controller',
    megabytes: 110,
    user: 101,
    program: 'nginx-ingress-controller',
    programs: ['nginx-ingress-controller', 'wait-shutdown'],
    wrapped: true,
  },
  ...['registry.k8s.io/ingress-nginx', 'docker.io/jettech', 'ghcr.io/jkroepke'].map(
    (owner): KnownImage => ({
      repository: `${owner}/kube-webhook-certgen`,
      megabytes: 22,
      user: 65532,
      program: 'kube-webhook-certgen',
      programs: ['kube-webhook-certgen'],
    }),
  ),
  ...['controller', 'speaker'].map((name): KnownImage => ({
    repository: `quay.io/metallb/${name}`,
    megabytes: 30,
    program: `metallb-${name}`,
    programs: [`metallb-${name}`],
    aliases: [name],
  })),
  {
    repository: 'registry.k8s.io/dra-example-driver/dra-example-driver',
    megabytes: 58,
    program: 'dra-example-kubeletplugin',
    programs: ['dra-example-kubeletplugin'],
    commandOnly: true,
  },
  flannel('ghcr.io/flannel-io/flannel'),
  flannel('docker.io/flannel/flannel'),
  {
    repository: 'docker.io/rancher/local-path-provisioner',
    megabytes: 18,
    program: 'local-path-provisioner',
  },
];
