// Tools that courses use on a machine but Terrarium lacks. A real machine has them or could install
// them, so we report them as not simulated.
import { notSimulated } from '#lib/not-simulated.ts';

const adviceByTools: Readonly<Record<string, string | undefined>> = {
  'cfssl cfssljson': 'Use openssl.',
  'ctr nerdctl runc': 'Use crictl.',
  'kubectx kubens': 'Use kubectl config.',
  'kubectl-convert':
    'Change the manifest by hand: kubectl explain lists the fields of each version.',
  kustomize: 'Use kubectl kustomize.',
  'yum dnf snap dpkg apt-key': 'Machines have apt-get.',
  'k3s microk8s eksctl kops vagrant': 'You already have a cluster.',
  'argocd flux istioctl kompose linkerd skaffold terraform': undefined,
  'brew go gradle java make mvn npm pip pip3 python': undefined,
  lsof: 'Use netstat or ss.',
  man: 'Try --help.',
  'tmux screen': 'Open another terminal.',
  yq: 'Use kubectl with -o json, and jq.',
  'arp brctl comm file hostnamectl k9s lsb_release lsblk lscpu nl nsenter paste pstree python3 rev tac tcpdump traceroute ufw useradd':
    undefined,
};

/** Undefined for a name that is probably a typo. */
export function explainAbsentTool(name: string): string | undefined {
  const row = Object.entries(adviceByTools).find(([tools]) => tools.split(' ').includes(name));
  return row && notSimulated(name, row[1]);
}
