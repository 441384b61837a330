// The minikube commands that tutorials use on an already running cluster. It works through kubectl
// and ssh, and its machine is the first node.
import type { Service } from '#api/generated/core-v1.ts';
import { notSimulated } from '#lib/not-simulated.ts';
import { isConditionTrue } from '#api/meta/conditions.ts';
import { runAttached } from '#client/attached.ts';
import { readOptions } from '#client/options.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { addons } from './minikube-addons.ts';
import {
  addContext,
  describeCluster,
  kubectl,
  listNodes,
  report,
  run,
  ToolError,
} from './shared.ts';

/** The options of `minikube start` that only apply when it creates a cluster. */
const creationOptions = [
  'memory',
  'cpus',
  'disk-size',
  'kubernetes-version',
  'container-runtime',
  'network-plugin',
  'cni',
];

/** What to do instead of the commands that tutorials often use. */
const alternatives = new Map([
  ['dashboard', 'The map shows the same objects.'],
  ['stop', 'The cluster only runs while this page is open, so you can skip this step.'],
  ['delete', 'To start over, reset the cluster.'],
  ['docker-env', 'Any image name can be pulled here, and an unknown image runs as a stand-in.'],
  ['image', 'Any image name can be pulled here, and an unknown image runs as a stand-in.'],
]);

function* findMachine(
  host: Host,
): Task<{ readonly name: string; readonly ip: string; readonly isReady: boolean }> {
  const [node] = yield* listNodes(host);
  if (node === undefined) throw new ToolError('The cluster has no node.');

  const ip = node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';
  return {
    name: node.metadata.name,
    ip,
    isReady: isConditionTrue(node.status?.conditions, 'Ready'),
  };
}

/**
 * Sets up what courses expect afterward: a context named after the profile, and the cluster's
 * CA in ~/.minikube.
 */
function* start(host: Host, profile: string, nodes: number): Task<string> {
  const { name, ip } = yield* findMachine(host);
  const folder = `${host.env['HOME'] ?? '/root'}/.minikube`;
  for (const file of ['ca.crt', 'ca.key'])
    host.disk.write(
      `${folder}/${file}`,
      yield* run(host, `ssh ${ip} cat /etc/kubernetes/pki/${file}`),
    );

  yield* addContext(host, profile);
  return `* ${yield* describeCluster(host, nodes)} ${name} acts as minikube's machine.\n* Done! kubectl is configured to use "${profile}" cluster.`;
}

function* status(host: Host): Task<string> {
  const { isReady } = yield* findMachine(host);
  return `minikube\ntype: Control Plane\nhost: Running\nkubelet: ${isReady ? 'Running' : 'Stopped'}\napiserver: Running\nkubeconfig: Configured\n`;
}

const urlsOf = ({ spec }: Service, ip: string): string[] =>
  (spec?.ports ?? []).flatMap(({ nodePort }) => (nodePort ? `http://${ip}:${nodePort}` : []));

function* listServices(host: Host, namespace: string | undefined): Task<string> {
  const { ip } = yield* findMachine(host);
  const scope = namespace === undefined ? '-A' : `-n ${namespace}`;
  const { items } = JSON.parse(yield* kubectl(host, `get services ${scope} -o json`)) as {
    readonly items: readonly Service[];
  };
  const row = (space: string, name: string, urls: string) =>
    `${space.padEnd(15)} ${name.padEnd(26)} ${urls}`;
  const rows = items.map((each) =>
    row(
      each.metadata.namespace ?? '',
      each.metadata.name,
      urlsOf(each, ip).join(' ') || 'No node port',
    ),
  );

  return [row('NAMESPACE', 'NAME', 'URL'), ...rows].join('\n');
}

/** Doesn't open a browser, so it prints the URLs with or without `--url`. */
function* service(host: Host, args: readonly string[]): Task<string> {
  const {
    values,
    operands: [name],
  } = readOptions(args, 'n|namespace= url');
  if (name === undefined) throw new ToolError('You must specify a service name');
  if (name === 'list') return yield* listServices(host, values.get('n'));

  const namespace = values.get('n') ?? 'default';
  const found = yield* kubectl(host, `get service ${name} -n ${namespace} -o json`);
  const urls = urlsOf(JSON.parse(found) as Service, (yield* findMachine(host)).ip);
  if (urls.length === 0) throw new ToolError(`service ${namespace}/${name} has no node port`);
  return urls.join('\n');
}

function* listAddons(host: Host): Task<string> {
  const lines = ['ADDON NAME           STATUS'];
  for (const [name, { sign }] of addons) {
    const found = yield* kubectl(host, `get ${sign} --ignore-not-found -o name`);
    lines.push(`${name.padEnd(20)} ${found === '' ? 'disabled' : 'enabled'}`);
  }

  return lines.join('\n');
}

function* changeAddons(host: Host, args: readonly string[]): Task<string> {
  const [verb = '', name = ''] = readOptions(args, '').operands;
  if (verb === 'list') return yield* listAddons(host);

  const addon = addons.get(name);
  if (addon === undefined || (verb !== 'enable' && verb !== 'disable'))
    throw new ToolError(
      notSimulated(
        `minikube addons ${args.join(' ')}`,
        `It can enable and disable ${[...addons.keys()].join(', ')}.`,
      ),
    );

  const machine = yield* findMachine(host);
  if (verb === 'enable' && addon.kinds !== undefined)
    yield* kubectl(host, 'apply -f -', addon.kinds);
  yield* kubectl(
    host,
    verb === 'enable' ? 'apply -f -' : 'delete -f - --ignore-not-found',
    addon.manifest(machine.name, machine.ip),
  );

  return `* The '${name}' addon is ${verb}d`;
}

/** The laptop is on the nodes' network, so a LoadBalancer Service only lacks its address. */
function* tunnel(host: Host): Task<string> {
  yield* changeAddons(host, ['enable', 'metallb']);
  return '* Terrarium needs no tunnel. It enabled the metallb addon, which gives each LoadBalancer Service an external IP.';
}

function* answer(host: Host, command: string, args: readonly string[]): Task<string> {
  if (command === 'service') return yield* service(host, args);
  if (command === 'addons') return yield* changeAddons(host, args);
  if (command === 'tunnel') return yield* tunnel(host);
  if (!['ip', 'status', 'start', 'version'].includes(command))
    throw new ToolError(
      notSimulated(
        `minikube ${command}`.trim(),
        alternatives.get(command) ??
          'It knows start, status, ip, service, tunnel, ssh, kubectl, addons and version.',
      ),
    );

  const startOptions = `p|profile= n|nodes= driver|vm-driver= vm? addons= ${creationOptions.join('= ')}=`;
  const { values, lists } = readOptions(args, command === 'start' ? startOptions : '');
  for (const name of creationOptions)
    if (values.has(name)) host.output.error(`! --${name} has no effect on Terrarium's cluster.\n`);
  for (const addon of lists.get('addons')?.flatMap((names) => names.split(',')) ?? [])
    host.output.write(`${yield* changeAddons(host, ['enable', addon])}\n`);
  if (command === 'version') return 'minikube version: v1.38.1\ncommit: terrarium';
  if (command === 'status') return yield* status(host);
  if (command === 'ip') return (yield* findMachine(host)).ip;
  return yield* start(host, values.get('p') ?? 'minikube', Number(values.get('n') ?? 1));
}

export const minikube: Program = {
  name: 'minikube',
  *main(host, [command = '', ...args]) {
    const passed = args[0] === '--' ? args.slice(1) : args;
    if (command === 'kubectl')
      return yield* runAttached(host, { program: 'kubectl', args: passed });
    if (command !== 'ssh') return yield* report(host, answer(host, command, args));

    // If there's no node, the error ends the process with its message.
    const { ip } = yield* findMachine(host);
    return yield* runAttached(host, { program: 'ssh', args: [ip, ...passed] });
  },
};
