// The programs that only a user starts: kubectl, the shell and less common images. The page loads this file lazily (decision 70), so code
// that boots a cluster must not import it.
import type { Program } from '../kernel/host.ts';
import { clientLoop } from '../programs/images/client-loop.ts';
import { etcdutl } from '../programs/etcd/etcdutl.ts';
import { etcdctl } from '../programs/etcdctl/main.ts';
import { agnhost, agnhost2 } from '../programs/images/agnhost/agnhost.ts';
import { cniFlannel } from '../programs/flannel/cni-flannel.ts';
import { docker } from '../programs/docker/main.ts';
import { flannelPrograms } from '../programs/flannel/flanneld.ts';
import { imagePrograms } from '../programs/images/image-programs.ts';
import { imageServer } from '../programs/images/image-server.ts';
import { hpaExample } from '../programs/images/hpa-example.ts';
import { httpd } from '../programs/images/httpd.ts';
import { standIn } from '../programs/images/stand-in.ts';
import { updateDemo } from '../programs/images/update-demo.ts';
import { certgen } from '../programs/ingress-nginx/certgen.ts';
import { ingressController } from '../programs/ingress-nginx/controller.ts';
import { kubeadm } from '../programs/kubeadm/main.ts';
import { kubectl } from '../programs/kubectl/main.ts';
import { localPathProvisioner } from '../programs/local-path-provisioner/main.ts';
import { controller as metallbController } from '../programs/metallb/controller.ts';
import { speaker as metallbSpeaker } from '../programs/metallb/speaker.ts';
import { metricsServer } from '../programs/metrics-server/main.ts';
import { sampleApiserver } from '../programs/sample-apiserver/main.ts';
import { shellPrograms } from '../programs/shell/main.ts';
import { traffic } from '../programs/traffic/main.ts';
import { checkerClient } from './checker-client.ts';
import { provideCompleter } from './completer.ts';
import { completeOn } from './completion.ts';
import { memberReplacer } from './member-replacer.ts';
import { cloudPrograms } from './cloud/programs.ts';
import { traefik } from '../programs/traefik/main.ts';
import { draExampleDriver } from '../programs/dra-example-driver/main.ts';

provideCompleter(completeOn);

const tools: ReadonlyMap<string, Program> = new Map(
  [
    agnhost,
    agnhost2,
    certgen,
    checkerClient,
    clientLoop,
    cniFlannel,
    docker,
    draExampleDriver,
    etcdctl,
    etcdutl,
    hpaExample,
    httpd,
    imageServer,
    kubeadm,
    kubectl,
    localPathProvisioner,
    memberReplacer,
    metallbController,
    metallbSpeaker,
    metricsServer,
    sampleApiserver,
    standIn,
    traefik,
    traffic,
    updateDemo,
    ...cloudPrograms,
    ...flannelPrograms,
    ...imagePrograms,
    ...ingressController,
    ...shellPrograms,
  ].map((program) => [program.name, program]),
);

export function findTool(name: string): Program | undefined {
  return tools.get(name);
}
