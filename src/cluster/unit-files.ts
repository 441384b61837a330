// The systemd files for a machine's units. The kubelet's files follow the layout of the kubelet and
// kubeadm packages.
import type { SpawnOptions } from '#kernel/host.ts';
import type { MachineOptions } from '#kernel/world.ts';
import { kubeletFlagsPath } from '#programs/tools/kubeadm/kubelet-service.ts';

const folder = '/usr/lib/systemd/system';

const serviceText = (name: string, command: readonly string[]): string => `[Unit]
Description=${name}

[Service]
ExecStart=/usr/bin/${command.join(' ')}
Restart=always
RestartSec=1

[Install]
WantedBy=multi-user.target
`;

function kubeletFiles({ args = [] }: SpawnOptions): Record<string, string> {
  const kubeconfig = args.filter((arg) => arg.includes('kubeconfig='));
  const config = args.filter((arg) => arg.startsWith('--config='));
  const extra = args.filter((arg) => !kubeconfig.includes(arg) && !config.includes(arg));
  return {
    [`${folder}/kubelet.service`]: serviceText('kubelet: The Kubernetes Node Agent', ['kubelet']),
    [`${folder}/kubelet.service.d/10-kubeadm.conf`]: `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=${kubeconfig.join(' ')}"
Environment="KUBELET_CONFIG_ARGS=${config.join(' ')}"
# kubeadm init and kubeadm join write KUBELET_KUBEADM_ARGS into this file.
EnvironmentFile=-${kubeletFlagsPath}
# Your own flags go into KUBELET_EXTRA_ARGS in this file.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`,
    '/etc/default/kubelet': `KUBELET_EXTRA_ARGS=${extra.join(' ')}\n`,
  };
}

/** Adds a file for each long-running unit. From then on, the files determine what init starts. */
export function withUnitFiles(machine: MachineOptions): MachineOptions {
  const files = { ...machine.files };
  for (const unit of machine.units ?? []) {
    const { program, name = program, argv0 = program, args = [] } = unit;
    if (program === 'kubelet') Object.assign(files, kubeletFiles(unit));
    else if (unit.restart !== false)
      files[`${folder}/${name}.service`] = serviceText(name, [argv0, ...args]);
  }

  return { ...machine, files };
}
