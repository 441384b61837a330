// Draws an app that serves its visitors, and two to four inputs that may break or repair it.
import { menuEntries } from '#actions/actions.ts';
import type { Command } from '#actions/command.ts';
import { createRandom } from '#kernel/random.ts';
import type { Random } from '#kernel/host.ts';
import { parseAction } from '../../../tell/story/testing/play.ts';
import { say } from '../../../tell/story/testing/words.ts';

export interface Input {
  readonly name: string;
  /** Virtual milliseconds. */
  readonly atMs: number;
  readonly commands: readonly Command[];
}

export interface Sequence {
  /** The app's options, for a failure's message. */
  readonly summary: string;
  readonly manifest: string;
  readonly visitors: Command;
  readonly inputs: readonly Input[];
  readonly endMs: number;
}

/** An input without a time, and the input that undoes it. */
interface Choice {
  readonly name: string;
  readonly commands: readonly Command[];
  readonly repair?: Choice | undefined;
}

export interface Options {
  readonly target: 'site' | 'pages';
  readonly replicas: number;
  readonly siteProbe: 'none' | 'shallow' | 'deep';
  readonly isSlowToStart: boolean;
  readonly hasPageProbes: boolean;
}

export const firstInputMs = 100_000;

const pick = <const T>(random: Random, items: readonly T[]): T =>
  items[random.below(items.length)] as T;

const nginxConf = (body: string) => `server { listen 80; location / { ${body} } }`;
const goodConf = nginxConf('root /srv/www;');

const configMap = (name: string, data: object) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  data,
});

/** Each workload prefers its own worker, so that leaving out an input doesn't move the others' pods. */
function app(
  name: string,
  place: { readonly node: string; readonly port: number; readonly replicas: number },
  container: object,
  { annotations, volumes }: { annotations?: object; volumes?: readonly object[] } = {},
): readonly object[] {
  const { node, port, replicas } = place;
  const labels = { app: name };
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }];
  const preferred = [{ weight: 100, preference: { matchExpressions } }];
  const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: preferred } };
  const containers = [{ name: 'app', ports: [{ containerPort: port }], ...container }];
  const template = { metadata: { labels, annotations }, spec: { affinity, containers, volumes } };

  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: { replicas, selector: { matchLabels: labels }, template },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { selector: labels, ports: [{ port, targetPort: port }] },
    },
  ];
}

/** `site` is a stand-in that calls `pages`, an nginx with mounted files, and `cache`. */
function manifestOf({ replicas, siteProbe, isSlowToStart, hasPageProbes }: Options): string {
  const get = (path: string) => ({ httpGet: { path, port: 80 }, periodSeconds: 5 });
  const site = {
    image: 'example.com/site:1',
    envFrom: [{ configMapRef: { name: 'settings' } }],
    resources: { limits: { cpu: '500m' } },
    readinessProbe: siteProbe === 'none' ? undefined : get('/ready'),
  };
  const annotations = {
    'stand-in.terrarium/cpu-per-request': '80ms',
    'stand-in.terrarium/listens-after': isSlowToStart ? '15s' : undefined,
    'stand-in.terrarium/deep-checks': siteProbe === 'deep' ? '/ready' : undefined,
    'stand-in.terrarium/on-failed-call': siteProbe === 'deep' ? 'ignore' : undefined,
  };

  const isNotBusy = { exec: { command: ['test', '!', '-f', '/tmp/busy'] }, periodSeconds: 5 };
  const pages = {
    image: 'nginx:1.28',
    volumeMounts: [
      { name: 'page', mountPath: '/srv/www' },
      { name: 'conf', mountPath: '/etc/nginx/conf.d' },
    ],
    ...(hasPageProbes ? { readinessProbe: get('/'), livenessProbe: isNotBusy } : {}),
  };
  const volumes = ['page', 'conf'].map((name) => ({ name, configMap: { name } }));

  const items = [
    configMap('settings', { PAGES_URL: 'http://pages/', CACHE_ADDR: 'cache:6379' }),
    configMap('page', { 'index.html': 'hello' }),
    configMap('conf', { 'default.conf': goodConf }),
    ...app('site', { node: 'w1-k8s', port: 80, replicas }, site, { annotations }),
    ...app('pages', { node: 'w2-k8s', port: 80, replicas: 1 }, pages, { volumes }),
    ...app(
      'cache',
      { node: 'w3-k8s', port: 6379, replicas: 1 },
      { image: 'redis:7', readinessProbe: isNotBusy },
    ),
  ];

  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
}

function typed(name: string, repair?: string): Choice {
  return { name, commands: [parseAction(name)], repair: repair ? typed(repair) : undefined };
}

const patch = (object: string, change: object): string =>
  `kubectl patch ${object} --type=merge -p '${JSON.stringify(change)}'`;
export const setKey = (name: string, key: string, value: string | null): string =>
  patch(`configmap ${name}`, { data: { [key]: value } });

function drawFault(random: Random): Choice {
  const machine = pick(random, ['w1-k8s', 'w2-k8s', 'w3-k8s', 'm-k8s', 'docker.io']);
  const entries = menuEntries({ machine, on: true, etcd: undefined })
    .filter(({ isRepair }) => !isRepair)
    .filter(({ submenu }) => (submenu === 'registry') === (machine === 'docker.io'))
    .map(({ label, actions }) => ({ name: `${machine}: ${say('en', label)}`, commands: actions }));
  const program = pick(random, ['kubelet', 'kube-proxy', 'containerd']);
  const worker = pick(random, ['w1-k8s', 'w2-k8s', 'w3-k8s']);

  return pick(random, [
    pick(random, entries),
    pick(random, entries),
    typed(`off ${machine}`, `on ${machine}`),
    typed(`cut ${machine}`, 'heal'),
    typed(`freeze ${worker}/${program}`, `thaw ${worker}/${program}`),
  ]);
}

function drawEdit(random: Random, { target }: Options): Choice {
  const name = pick(random, [target, target, 'pages', 'cache']);
  const port = name === 'cache' ? 6379 : 80;
  const undo = `kubectl rollout undo deploy/${name}`;
  const scale = (replicas: number) => `kubectl scale deploy/${name} --replicas=${replicas}`;
  const dns = (replicas: number) =>
    `kubectl -n kube-system scale deploy/coredns --replicas=${replicas}`;
  const select = (value: string) => `kubectl set selector service ${name} app=${value}`;
  const aim = (targetPort: number) =>
    patch(`service ${name}`, { spec: { ports: [{ port, targetPort }] } });
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name },
    spec: { podSelector: { matchLabels: { app: name } } },
  };

  return pick(random, [
    typed(scale(0), scale(2)),
    typed(scale(3)),
    typed(dns(0), dns(2)),
    typed(select('none'), select(name)),
    typed(aim(81), aim(port)),
    typed(`kubectl set image deploy/${name} app=nginx:1.99`, undo),
    typed(`kubectl set image deploy/${name} app=memcached:1.6`, undo),
    typed(`kubectl set env deploy/${name} COLOR=blue`),
    typed(`kubectl rollout restart deploy/${name}`),
    typed(`kubectl delete pod -l app=${name} --wait=false`),
    typed(`kubectl delete service ${name}`),
    typed(`kubectl label pods -l app=${name} tier=one --overwrite`),
    typed(`kubectl drain ${pick(random, ['w1-k8s', 'w2-k8s'])} --ignore-daemonsets`),
    typed(
      `echo '${JSON.stringify(policy)}' | kubectl apply -f -`,
      `kubectl delete networkpolicy ${name}`,
    ),
    typed(`traffic ${target}.default:80 14`, `traffic ${target}.default:80 3`),
  ]);
}

function drawConfiguration(random: Random): Choice {
  const conf = (text: string) => setKey('conf', 'default.conf', text);
  const cache = (address: string) => setKey('settings', 'CACHE_ADDR', address);
  const restart = (name: string) => ` && kubectl delete pod -l app=${name} --wait=false`;

  return pick(random, [
    typed(setKey('page', 'index.html', null), setKey('page', 'index.html', 'hello')),
    typed(setKey('page', 'index.html', 'welcome')),
    typed(setKey('page', 'about.html', 'about')),
    typed(conf(nginxConf('return 500;')), conf(goodConf)),
    typed(conf(nginxConf('return 500;')) + restart('pages'), conf(goodConf) + restart('pages')),
    typed(conf('sever {}') + restart('pages'), conf(goodConf) + restart('pages')),
    typed(cache('cache:6380'), cache('cache:6379')),
    typed(cache('cache:6380') + restart('site'), cache('cache:6379') + restart('site')),
    typed(setKey('settings', 'COLOR', 'red')),
  ]);
}

function drawExec(random: Random): Choice {
  const exec = (name: string, line: string) => `kubectl exec deploy/${name} -- ${line}`;
  const name = pick(random, ['pages', 'cache']);

  return pick(random, [
    typed(exec('cache', 'touch /tmp/busy'), exec('cache', 'rm /tmp/busy')),
    typed(exec(name, 'touch /tmp/busy')),
    typed(exec('cache', "sh -c 'touch /tmp/note /tmp/busy'"), exec('cache', 'rm /tmp/busy')),
    typed(exec(name, 'touch /tmp/note')),
    typed(exec(name, 'ls /tmp')),
    typed(exec(name, 'kill 1')),
    typed(exec('pages', 'nginx -s reload')),
  ]);
}

function drawChoice(random: Random, options: Options, needsRepair: boolean): Choice {
  const draw = pick(random, [drawFault, drawEdit, drawEdit, drawConfiguration, drawExec]);
  const choice = draw(random, options);
  return needsRepair && choice.repair === undefined ? drawChoice(random, options, true) : choice;
}

export function sequenceOf(options: Options, inputs: readonly Input[]): Sequence {
  return {
    summary: JSON.stringify(options),
    manifest: manifestOf(options),
    visitors: parseAction(`traffic ${options.target}.default:80 3`),
    inputs,
    // A mounted ConfigMap takes up to 90 s to reach its pod.
    endMs: (inputs.at(-1)?.atMs ?? firstInputMs) + 100_000,
  };
}

/** The same seed gives the same sequence. */
export function drawSequence(seed: number): Sequence {
  const random = createRandom(seed, 'sequence');
  const options: Options = {
    target: pick(random, ['site', 'site', 'site', 'pages']),
    replicas: pick(random, [1, 2]),
    siteProbe: pick(random, ['none', 'shallow', 'deep']),
    isSlowToStart: random.below(3) === 0,
    hasPageProbes: random.below(3) > 0,
  };

  const inputs: Input[] = [];
  const repairs: Choice[] = [];
  let atMs = firstInputMs;
  for (let left = 2 + random.below(3); left > 0; left--) {
    const repair = random.below(5) < 2 ? repairs.pop() : undefined;
    // Most inputs are harmless, so this prefers those that may need a repair.
    const choice =
      repair ?? drawChoice(random, options, inputs.length === 1 || random.below(2) === 0);
    if (choice.repair !== undefined) repairs.push(choice.repair);

    inputs.push({ name: choice.name, commands: choice.commands, atMs });
    // Some inputs follow before the previous one has had its effect.
    atMs += pick(random, [4000, 12_000, 25_000, 40_000]);
  }

  return sequenceOf(options, inputs);
}
