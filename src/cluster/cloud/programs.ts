// The programs that only managed clusters run. The page loads them with the tools.
import type { Program } from '../../kernel/host.ts';
import { cniCalico } from '../../programs/calico/cni-calico.ts';
import { cloudControllerManager } from '../../programs/cloud-controller-manager/main.ts';
import { cloudClis } from '../../programs/cloud/cli.ts';
import { cloudLoadBalancer } from '../../programs/cloud/cloud-load-balancer.ts';
import { cloudNetwork } from '../../programs/cloud/cloud-network.ts';
import { providers } from '../../programs/cloud/providers.ts';
import { clusterAutoscaler } from '../../programs/cluster-autoscaler/main.ts';
import { csiController } from '../../programs/csi-controller/main.ts';
import { csiRegistrar } from '../../programs/csi-controller/registrar.ts';
import { defaultBackend } from '../../programs/glbc/default-backend.ts';
import { glbc } from '../../programs/glbc/main.ts';
import { addonManager } from './addon-manager.ts';

export const cloudPrograms: readonly Program[] = [
  addonManager,
  cloudControllerManager,
  cloudLoadBalancer,
  cloudNetwork,
  clusterAutoscaler,
  csiController,
  csiRegistrar,
  defaultBackend,
  glbc,
  ...cloudClis,
  // All CNI plugins here do the same: they take an address from the node's pod CIDR.
  ...Object.values(providers).map(({ cniPlugin }) => ({ ...cniCalico, name: `cni-${cniPlugin}` })),
];
