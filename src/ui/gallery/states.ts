// What the gallery can show. A picture is the result of real commands, so it can't go out of date.
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import type { CloseUp } from '#scene/model/closeups/close-up.ts';
import { controlPlaneId, layerNames, rowId, type Focus } from '#scene/draw/map/focus.ts';
import type { DiagramName } from '#scene/draw/overview/model.ts';
import { newRun } from '#session/run/opening.ts';
import type { FigureName } from '../figures/figure-names.ts';

export interface PictureState {
  /** Defaults to the first visit's cluster. */
  readonly run?: Run;
  /** Each is followed by `restMs` of virtual time. */
  readonly commands: readonly Command[];
  readonly restMs?: number;
  readonly focus?: Partial<Focus>;
}

const sh = (line: string): Command => ({ do: 'run', machine: 'laptop', line });
const off = (machine: string): Command => ({ do: 'power', machine, on: false });

const deploy = (names: string, flags = '--image=nginx', type = 'ClusterIP') =>
  sh(
    `for n in ${names}; do kubectl create deployment $n ${flags}; kubectl expose deployment $n --port=80 --type=${type}; done`,
  );

const hello = sh('kubectl create deployment hello --image=nginx --replicas=3');
const badImage = sh('kubectl set image deployment/hello nginx=nginx:1.99');
const library = [
  deploy('front', '--image=nginx --replicas=3', 'NodePort'),
  deploy('billing', '--image=ngnix'),
  deploy('accounts loans search reservations queue database mailer'),
];

export const pictureStates: Readonly<Record<string, PictureState>> = {
  first: { commands: [] },
  applied: { commands: [hello] },
  pending: {
    commands: [sh('kubectl cordon w1-k8s w2-k8s w3-k8s'), hello, deploy('notifications')],
  },
  'bad-image': { commands: [hello, badImage] },
  revisions: {
    commands: [hello, badImage],
    focus: { subject: [rowId('Deployment', 'default', 'hello')] },
  },
  'worker-off': {
    commands: [hello, sh('kubectl scale deployment hello --replicas=6'), off('w2-k8s')],
    restMs: 70_000,
  },
  'quorum-lost': { commands: [hello, off('m1-k8s'), off('m2-k8s')] },
  'folded-failure': {
    commands: [off('m1-k8s'), off('m2-k8s')],
    focus: { folded: [controlPlaneId] },
  },
  'nine-workloads': { commands: library },
  scrolling: { commands: [...library, deploy('a b c d e f g h')] },
  'one-master': { run: newRun('default'), commands: [deploy('web')] },
  'ten-workers': {
    run: newRun('default', 1, 10),
    commands: [deploy('web', '--image=nginx --replicas=100')],
  },
  ...Object.fromEntries(
    layerNames.map((layer) => [`layer-${layer}`, { commands: [hello], focus: { layer } }]),
  ),
};

/** The close-ups that no figure has recorded, each with a command whose story shows it. */
export const closeUpCommands = {
  annotated: sh('kubectl get pods -n shop'),
  change: sh('kubectl scale deployment web -n shop --replicas=2'),
  backups: sh(
    `ssh m1-k8s 'cd /etc/kubernetes/pki/etcd; etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /root/backup.db'`,
  ),
  chart: sh('helm create site && helm install blog ./site --set replicaCount=2'),
  identity: sh('kubectl auth whoami'),
  images: sh('echo FROM nginx > Dockerfile && docker build -t ann/site:1 .'),
  match: off('w2-k8s'),
  summary: hello,
} satisfies Record<
  Exclude<CloseUp['name'], FigureName | 'quorum' | 'shutdown' | 'overview'>,
  Command
>;

/** The diagrams of Details, each with the start of the id that has it in the state `applied`. */
export const diagramSelections = {
  kubelet: 'process:w1-k8s/kubelet',
  runtime: 'process:w1-k8s/containerd',
  proxy: 'process:w1-k8s/kube-proxy',
  'pod-network': 'process:w1-k8s/calico-node',
  process: 'process:w1-k8s/sshd',
  'api-server': 'process:m1-k8s/kube-apiserver',
  scheduler: 'process:m',
  controllers: 'process:m',
  dns: 'pod:',
  pod: 'pod:',
  balancer: 'machine:load-balancer',
  kubectl: 'machine:laptop',
  registry: 'machine:docker.io',
  node: 'machine:w1-k8s',
  workload: 'object:apps/deployments/default/hello',
  relations: 'object:/namespaces//shop',
  connection: 'wire:w1-k8s/kubelet>load-balancer',
} satisfies Record<Exclude<DiagramName, 'message' | 'machine'>, string>;
