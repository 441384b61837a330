// The programs that a cluster starts by itself. All others are in tools.ts.
import '../api/cel/provide.ts';
import type { Program } from '../kernel/host.ts';
import { typha } from '../programs/calico/typha.ts';
import { calicoNode } from '../programs/calico/calico-node.ts';
import { cniCalico } from '../programs/calico/cni-calico.ts';
import { calicoInstall, calicoInstallCni } from '../programs/calico/install-cni.ts';
import { containerd } from '../programs/containerd/main.ts';
import { coredns } from '../programs/coredns/main.ts';
import { etcd } from '../programs/etcd/main.ts';
import { genericServer } from '../programs/images/generic-server.ts';
import { nginx } from '../programs/images/nginx.ts';
import { pause } from '../programs/images/pause.ts';
import { kubeApiserver } from '../programs/kube-apiserver/main.ts';
import { kubeControllerManager } from '../programs/kube-controller-manager/main.ts';
import { kubeProxy } from '../programs/kube-proxy/main.ts';
import { kubeScheduler } from '../programs/kube-scheduler/main.ts';
import { firstBoot } from '../programs/kubeadm/first-boot.ts';
import { kubelet } from '../programs/kubelet/main.ts';
import { loadBalancer } from '../programs/load-balancer/main.ts';
import { registry } from '../programs/registry/main.ts';
import { sshd } from '../programs/shell/sshd.ts';
import { criDockerd } from '../programs/containerd/docker.ts';

export const programs: readonly Program[] = [
  calicoInstall,
  calicoInstallCni,
  calicoNode,
  typha,
  cniCalico,
  containerd,
  coredns,
  criDockerd,
  etcd,
  firstBoot,
  genericServer,
  kubeApiserver,
  kubeControllerManager,
  kubeProxy,
  kubeScheduler,
  kubelet,
  loadBalancer,
  nginx,
  pause,
  registry,
  sshd,
];
