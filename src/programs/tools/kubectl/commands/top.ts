// kubectl top: resource usage from metrics-server.
import type { Node } from '#api/generated/core-v1.ts';
import type { ApiObject, ListOf } from '#api/meta/object.ts';
import { ascending } from '#lib/order.ts';
import type { Task } from '#kernel/task.ts';
import { milliValue, wholeValue, type ResourceList } from '#api/meta/quantity.ts';
import { formatDuration, parseTime } from '#lib/time.ts';
import { allNamespacesFlag, fieldSelectorFlag, selectorFlag, type Command } from '../command.ts';
import { CommandError } from '../errors.ts';
import { flag, type ParsedFlags } from '#client/pflag.ts';
import type { Kubectl, Query } from '../kubectl.ts';
import { TabWriter, tableOptions } from '../printers/tab-writer.ts';

/** A new pod may lack metrics for this long. */
const metricsDelayMs = 120_000;
const metricsPath = '/apis/metrics.k8s.io/v1beta1';

interface Used {
  readonly usage?: ResourceList;
}
type NodeMetrics = ApiObject & Used;
type PodMetrics = ApiObject & {
  readonly containers: readonly (Used & { readonly name: string })[];
};

/** Fetches one object or a list, as a list. */
function* fetchItems<T extends ApiObject>(
  k: Kubectl,
  path: string,
  query: Query,
): Task<readonly T[]> {
  const answer: T | ListOf<T> = yield* k.call('GET', path, { query });
  return 'items' in answer ? answer.items : [answer];
}

function* metrics<T extends ApiObject>(k: Kubectl, path: string, query: Query): Task<readonly T[]> {
  const known =
    (yield* k.discovery.resources()).some((each) => each.group === 'metrics.k8s.io') ||
    (yield* k.discovery.resources(true)).some((each) => each.group === 'metrics.k8s.io');
  if (!known) throw new CommandError('Metrics API not available');
  return yield* fetchItems<T>(k, `${metricsPath}/${path}`, query);
}

type Resource = 'cpu' | 'memory';

const amount = (name: Resource, containers: readonly Used[]): number =>
  containers.reduce(
    (sum: number, each) =>
      sum + (name === 'cpu' ? milliValue(each.usage?.['cpu']) : wholeValue(each.usage?.['memory'])),
    0,
  );
const cells = (containers: readonly Used[]): string =>
  `${amount('cpu', containers)}m\t${Math.floor(amount('memory', containers) / 1048576)}Mi\t`;
const byName = (a = '', b = ''): number => ascending(a, b);

const topFlags = [
  flag.bool('no-headers', 'Leave out the header line.'),
  flag.bool('use-protocol-buffers', 'Request the metrics as protobuf.', { value: 'true' }),
];

/** Throws kubectl's errors for invalid arguments. */
function readTop(
  flags: ParsedFlags,
  use: string,
  selectors: readonly string[],
): { readonly name: string | undefined; readonly sort: Resource | undefined } {
  if (flags.args.length > 1)
    throw new CommandError(
      `${use.slice('top '.length)}\nSee 'kubectl ${use.split(' ').slice(0, 2).join(' ')} -h' for help and examples`,
    );

  const sort = flags.string('sort-by');
  if (sort !== '' && sort !== 'cpu' && sort !== 'memory')
    throw new CommandError('--sort-by accepts only cpu or memory');

  const [name] = flags.args;
  if (name !== undefined && selectors.some((each) => flags.string(each) !== ''))
    throw new CommandError(
      `only one of NAME or ${selectors.length === 1 ? '--selector' : 'selector'} can be provided`,
    );
  return { name, sort: sort === '' ? undefined : sort };
}

/** Explains an empty result: a pod that is old enough should have metrics. */
function* explainNoMetrics(k: Kubectl, path: string, query: Query): Task<boolean> {
  const pods = yield* fetchItems(k, path, query);
  if (pods.length === 0) return false;
  for (const { metadata } of pods) {
    const ageMs = k.host.clock.wallMs() - (parseTime(metadata.creationTimestamp) ?? 0);
    if (ageMs > metricsDelayMs)
      throw new CommandError(
        `Metrics not available for pod ${metadata.namespace}/${metadata.name}, age: ${formatDuration(ageMs)}`,
      );
  }

  return true;
}

const topPods: Command = {
  name: 'pod',
  aliases: ['pods', 'po'],
  use: 'top pod [NAME | -l label] [options]',
  short: 'Show the CPU and memory that pods use',
  long:
    'Display what pods use of CPU and memory.\n\n' +
    ' Figures come some time after a pod was created: the metrics server has to look twice.',
  examples:
    '  # Of all pods in the namespace\n  kubectl top pod\n\n  # Of one pod, each container by itself\n' +
    '  kubectl top pod POD_NAME --containers\n\n  # Of the pods with a label, the hungriest first\n' +
    '  kubectl top pod -l name=myLabel --sort-by=memory',
  flags: [
    allNamespacesFlag,
    selectorFlag,
    fieldSelectorFlag,
    flag.bool('containers', 'One line for each container.'),
    flag.string('sort-by', 'Sort by cpu or by memory.'),
    flag.bool('sum', 'Add a line with the totals.'),
    ...topFlags,
  ],
  *run(k, flags) {
    const all = flags.bool('all-namespaces');
    const { name, sort } = readTop(flags, 'top pod [NAME | -l label]', [
      'selector',
      'field-selector',
    ]);
    const where = `${all ? '' : `namespaces/${k.namespace}/`}pods${name === undefined ? '' : `/${name}`}`;
    const query = {
      labelSelector: flags.string('selector') || undefined,
      fieldSelector: flags.string('field-selector') || undefined,
    };
    const items = yield* metrics<PodMetrics>(k, where, query);
    if (items.length === 0) {
      if (yield* explainNoMetrics(k, `/api/v1/${where}`, query))
        throw new CommandError('metrics not available yet');
      k.err(all ? 'No resources found\n' : `No resources found in ${k.namespace} namespace.\n`);
      return;
    }

    k.out(
      podTable(items, {
        all,
        containers: flags.bool('containers'),
        headers: !flags.bool('no-headers'),
        sum: flags.bool('sum'),
        sort,
      }),
    );
  },
};

interface PodTable {
  readonly all: boolean;
  readonly containers: boolean;
  readonly headers: boolean;
  readonly sum: boolean;
  readonly sort: Resource | undefined;
}

function podTable(
  items: readonly PodMetrics[],
  { all, containers, headers, sum, sort }: PodTable,
): string {
  const writer = new TabWriter(tableOptions);
  if (headers)
    writer.write(
      `${all ? 'NAMESPACE\t' : ''}${containers ? 'POD\t' : ''}NAME\tCPU(cores)\tMEMORY(bytes)\t\n`,
    );

  const sorted = [...items].sort((a, b) =>
    sort !== undefined
      ? amount(sort, b.containers) - amount(sort, a.containers)
      : (all ? byName(a.metadata.namespace, b.metadata.namespace) : 0) ||
        byName(a.metadata.name, b.metadata.name),
  );

  for (const { metadata, containers: used } of sorted) {
    const lead = all ? `${metadata.namespace}\t` : '';
    if (!containers) writer.write(`${lead}${metadata.name}\t${cells(used)}\n`);
    else
      for (const each of [...used].sort((a, b) =>
        sort !== undefined ? amount(sort, [b]) - amount(sort, [a]) : byName(a.name, b.name),
      ))
        writer.write(`${lead}${metadata.name}\t${each.name}\t${cells([each])}\n`);
  }

  if (sum) {
    // Without headers the real kubectl omits the columns before the name.
    const before = '\t'.repeat(headers ? Number(all) + Number(containers) : 0);
    writer.write(
      `${before}\t________\t________\t\n${before}\t${cells(items.flatMap((each) => each.containers))}\n`,
    );
  }

  return writer.flush();
}

const topNodes: Command = {
  name: 'node',
  aliases: ['nodes', 'no'],
  use: 'top node [NAME | -l label] [options]',
  short: 'Show the CPU and memory that nodes use',
  long: 'Display what nodes use of CPU and memory.',
  examples: '  # Of all nodes\n  kubectl top node\n\n  # Of one\n  kubectl top node NODE_NAME',
  flags: [
    selectorFlag,
    flag.bool('show-capacity', 'Give percentages of the whole node, not of what pods may have.'),
    flag.string('sort-by', 'Sort by cpu or by memory.'),
    ...topFlags,
  ],
  *run(k, flags) {
    const { name, sort } = readTop(flags, 'top node [NAME | -l label]', ['selector']);
    const where = `nodes${name === undefined ? '' : `/${name}`}`;
    const query = { labelSelector: flags.string('selector') || undefined };
    const items = yield* metrics<NodeMetrics>(k, where, query);
    if (items.length === 0) throw new CommandError('metrics not available yet');

    const nodes = yield* fetchItems<Node>(k, `/api/v1/${where}`, query);
    const room = new Map<string, ResourceList>(
      nodes.map((node) => [
        node.metadata.name,
        node.status?.[flags.bool('show-capacity') ? 'capacity' : 'allocatable'] ?? {},
      ]),
    );
    const writer = new TabWriter(tableOptions);
    if (!flags.bool('no-headers'))
      writer.write('NAME\tCPU(cores)\tCPU(%)\tMEMORY(bytes)\tMEMORY(%)\t\n');
    for (const item of [...items].sort((a, b) =>
      sort !== undefined
        ? amount(sort, [b]) - amount(sort, [a])
        : byName(a.metadata.name, b.metadata.name),
    )) {
      const { cpu, memory } = room.get(item.metadata.name) ?? {};
      const percent = (used: number, total: number): string =>
        `${total === 0 ? 0 : Math.floor((used * 100) / total)}%\t`;
      const [cpuCell = '', memoryCell = ''] = cells([item]).split('\t');
      const cpuShare = cpu === undefined ? '' : percent(amount('cpu', [item]), milliValue(cpu));
      const memoryShare =
        memory === undefined ? '' : percent(amount('memory', [item]), wholeValue(memory));
      writer.write(`${item.metadata.name}\t${cpuCell}\t${cpuShare}${memoryCell}\t${memoryShare}\n`);
      room.delete(item.metadata.name);
    }

    for (const node of room.keys()) writer.write(`${node}\t${'<unknown>\t'.repeat(4)}\n`);
    k.out(writer.flush());
  },
};

export const topCommand: Command = {
  name: 'top',
  use: 'top [flags] [options]',
  short: 'Show CPU and memory usage',
  commands: [topNodes, topPods],
};
