// Draws two to five overlapping inputs for the first visit's cluster: failure buttons and menus,
// everyday kubectl, broken manifests, and their repairs in any order.
import { menuEntries } from '#actions/actions.ts';
import type { Random } from '#kernel/host.ts';
import { createRandom } from '#kernel/random.ts';

export interface Input {
  /** In the format of a story's script (`scene/tell/story/testing/play.ts`). */
  readonly action: string;
  /** Until the next input. */
  readonly seconds: number;
  /** How many inputs are waiting for their repair, once this one is performed. */
  readonly causes?: number;
}

/** An action and, if it breaks something, the action that repairs it. */
type Choice = readonly [action: string, repair?: string];

export const pick = <const T>(random: Random, items: readonly T[]): T =>
  items[random.below(items.length)] as T;

function drawFault(random: Random): Choice {
  const worker = pick(random, ['w1-k8s', 'w2-k8s', 'w3-k8s']);
  const master = pick(random, ['m1-k8s', 'm2-k8s', 'm3-k8s']);
  const machine = pick(random, [worker, worker, master]);
  const neighbor = worker === 'w1-k8s' ? 'w2-k8s' : 'w1-k8s';
  const process = pick(random, [
    `${worker}/${pick(random, ['kubelet', 'kubelet', 'containerd', 'kube-proxy'])}`,
    `${master}/${pick(random, ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'])}`,
  ]);
  const menu = menuEntries({ machine, on: true, etcd: undefined })
    .filter(({ isRepair, submenu }) => !isRepair && submenu !== 'registry')
    .map(({ actions }) => JSON.stringify(actions[0]));
  const power = (name: string): Choice => [`off ${name}`, `on ${name}`];

  return pick<Choice>(random, [
    power(worker),
    power(worker),
    power(master),
    ['off m2-k8s + off m3-k8s', 'on m2-k8s'],
    power(pick(random, ['load-balancer', 'docker.io'])),
    [`cut ${machine}`, `{do: heal, name: cut ${machine}}`],
    [`cut ${worker} ${neighbor}`, 'heal'],
    [`freeze ${process}`, `thaw ${process}`],
    [pick(random, [`kill ${process}`, `{do: reboot, machine: ${machine}}`])],
    [pick(random, menu)],
  ]);
}

function drawCommand(random: Random): Choice {
  const name = pick(random, ['web', 'catalog', 'cart']);
  const worker = pick(random, ['w1-k8s', 'w2-k8s', 'w3-k8s']);
  const shop = 'kubectl -n shop';
  const scale = (replicas: number) => `${shop} scale deploy/${name} --replicas=${replicas}`;
  const image = (value: string) => `${shop} set image deploy/${name} ${name}=${value}`;

  return pick<Choice>(random, [
    [scale(0), scale(2)],
    [scale(4)],
    [image('ngnix'), `${shop} rollout undo deploy/${name}`],
    [image('nginx:1.27'), `${shop} rollout undo deploy/${name}`],
    [`${shop} rollout restart deploy/${name}`],
    [`${shop} delete pod -l app=${name} --wait=false`],
    [`${shop} set selector svc ${name} app=none`, `${shop} set selector svc ${name} app=${name}`],
    [`${shop} delete svc catalog`, `${shop} expose deploy catalog --port=80`],
    [`kubectl drain ${worker} --ignore-daemonsets --timeout=20s`, `kubectl uncordon ${worker}`],
  ]);
}

function drawManifest(random: Random, name: string): Choice {
  const kind = pick(random, ['Deployment', 'Deployment', 'StatefulSet']);
  const replicas = pick(random, [1, 2, 3]);
  const apply = ({ container = {}, pod = {} }) => {
    const labels = { app: name };
    const containers = [{ name: 'app', image: 'nginx', ...container }];
    const template = { metadata: { labels }, spec: { containers, ...pod } };
    const spec = { replicas, selector: { matchLabels: labels }, template };
    const object = { apiVersion: 'apps/v1', kind, metadata: { name }, spec };
    return `echo '${JSON.stringify(object)}' | kubectl apply -f -`;
  };

  const mistake = pick(random, [
    undefined,
    undefined,
    { container: { command: ['sh', '-c', 'exit 1'] } },
    { container: { image: 'nginx:1.99' } },
    { container: { readinessProbe: { httpGet: { port: 81 }, periodSeconds: 2 } } },
    { container: { envFrom: [{ secretRef: { name: 'keys' } }] } },
    { pod: { nodeSelector: { disk: 'big' } } },
  ]);

  return mistake === undefined ? [apply({})] : [apply(mistake), apply({})];
}

/** The same seed gives the same inputs. `overlaps` says whether two causes are ever active together. */
export function drawSequence(seed: number): { inputs: readonly Input[]; overlaps: boolean } {
  const random = createRandom(seed, 'facts');
  const inputs: Input[] = [];
  const repairs: string[] = [];
  let overlaps = false;

  for (let at = 0, count = 2 + random.below(4); at < count; at++) {
    const isRepair = at > 1 && repairs.length > 0 && random.below(2) === 0;
    const kinds = at === 1 ? [drawFault] : [drawFault, drawCommand, drawManifest];
    const [action = '', repair] = isRepair
      ? repairs.splice(random.below(repairs.length), 1)
      : pick(random, kinds)(random, `app${at}`);

    if (repair !== undefined && !repairs.includes(repair)) repairs.push(repair);
    overlaps ||= repairs.length > 1;

    // One wait in eight at the end is long enough for an eviction.
    const lastSeconds = random.below(8) === 0 ? 380 : 70;
    inputs.push({
      action,
      causes: repairs.length,
      seconds: at === count - 1 ? lastSeconds : pick(random, [4, 20, 20, 70]),
    });
  }

  return { inputs, overlaps };
}
