// kubectl cluster-info dump: the objects and logs of some namespaces, for debugging.
import type { ApiObject, ListMeta, ListOf } from '#api/meta/object.ts';
import type { Namespace, Pod } from '#api/generated/core-v1.ts';
import type { Task } from '#kernel/task.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { ApiError } from '#client/api-error.ts';
import { allNamespacesFlag, type Command } from '../command.ts';
import { CommandError } from '../errors.ts';
import { flag } from '#client/pflag.ts';
import { goJsonIndent } from '#lang/go/go-text.ts';
import type { Kubectl } from '../kubectl.ts';
import { absolute } from '../manifest-files.ts';

const namespaced = [
  ['/api/v1', 'events', 'Event'],
  ['/api/v1', 'replicationcontrollers', 'ReplicationController'],
  ['/api/v1', 'services', 'Service'],
  ['/apis/apps/v1', 'daemonsets', 'DaemonSet'],
  ['/apis/apps/v1', 'deployments', 'Deployment'],
  ['/apis/apps/v1', 'replicasets', 'ReplicaSet'],
  ['/api/v1', 'pods', 'Pod'],
] as const;

export const clusterDumpCommand: Command = {
  name: 'dump',
  use: 'cluster-info dump [flags] [options]',
  short: "Print the cluster's state and logs, for a bug report",
  long: 'Nodes, and of some namespaces the events, controllers, Services, pods and their logs. Without --namespaces: the current one and kube-system.',
  flags: [
    allNamespacesFlag,
    flag.strings('namespaces', 'Which namespaces, separated by commas.'),
    flag.string('output', 'How to print: json or yaml.', { short: 'o', value: 'json' }),
    flag.string('output-directory', 'Write files into this folder instead of printing.'),
  ],
  *run(k, flags) {
    const output = flags.string('output');
    if (output !== 'json' && output !== 'yaml')
      throw new CommandError(
        `unable to match a printer suitable for the output format ${JSON.stringify(output)}, allowed formats are: json,yaml`,
      );

    let count = 0;
    const write = (name: string, text: string): void => {
      const folder = flags.string('output-directory');
      if (folder === '' || folder === '-') k.out(text);
      else k.host.disk.write(`${absolute(k, folder)}/${name}`, text);
    };

    const writeList = (name: string, list: object): void =>
      write(
        `${name}.${output}`,
        output === 'yaml'
          ? (count++ > 0 ? '---\n' : '') + printYaml(list)
          : `${goJsonIndent(list, true)}\n`,
      );
    writeList('nodes', yield* listOf(k, '/api/v1/nodes', 'v1', 'Node'));
    for (const namespace of yield* chosenNamespaces(k)) {
      let pods: readonly Pod[] = [];
      for (const [root, resource, kind] of namespaced) {
        const list = yield* listOf(
          k,
          `${root}/namespaces/${namespace}/${resource}`,
          root.replace(/^\/apis?\//, ''),
          kind,
        );
        writeList(
          `${namespace}/${resource === 'replicationcontrollers' ? 'replication-controllers' : resource}`,
          list,
        );
        if (kind === 'Pod') pods = list.items as readonly Pod[];
      }

      for (const pod of pods) {
        let text = '';
        for (const container of [...(pod.spec.initContainers ?? []), ...pod.spec.containers])
          text += yield* logOf(k, pod, container.name);
        write(`${namespace}/${pod.metadata.name}/logs.txt`, text);
      }
    }

    const folder = flags.string('output-directory');
    if (folder !== '' && folder !== '-') k.line(`Cluster info dumped to ${folder}`);
  },
};

function* chosenNamespaces(k: Kubectl): Task<readonly string[]> {
  if (k.flags.bool('all-namespaces'))
    return ((yield* k.call('GET', '/api/v1/namespaces')) as ListOf<Namespace>).items.map(
      (each) => each.metadata.name,
    );

  const given = k.flags.list('namespaces');
  return given.length > 0 ? given : [...new Set(['kube-system', k.namespace])];
}

type Dumped = Omit<ListOf<ApiObject>, 'items'> & { readonly items: readonly object[] };

function* listOf(k: Kubectl, path: string, apiVersion: string, kind: string): Task<Dumped> {
  // List items have no kind.
  const list: {
    readonly metadata: ListMeta;
    readonly items: readonly Pick<ApiObject, 'metadata'>[];
  } = yield* k.call('GET', path);

  return {
    kind: `${kind}List`,
    apiVersion,
    ...list,
    items: list.items.map((item) => ({
      kind,
      apiVersion,
      ...item,
      metadata: { ...item.metadata, managedFields: undefined },
    })),
  };
}

function* logOf(k: Kubectl, pod: Pod, container: string): Task<string> {
  const where = `logs for container ${container} of pod ${pod.metadata.namespace}/${pod.metadata.name}`;
  let text = '';
  try {
    const log: unknown = yield* k.call(
      'GET',
      `/api/v1/namespaces/${pod.metadata.namespace}/pods/${pod.metadata.name}/log`,
      {
        query: { container },
      },
    );
    text = typeof log === 'string' ? log : '';
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    text = `Request log error: ${error.message}\n`;
  }

  return `==== START ${where} ====\n${text}==== END ${where} ====\n`;
}
