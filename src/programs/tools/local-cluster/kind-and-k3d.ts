// The kind and k3d commands that labs start with. Creating a cluster adds its context.
import { notSimulated } from '#lib/not-simulated.ts';
import { parseYaml, YamlError } from '#lang/yaml/parse-yaml.ts';
import { readOptions } from '#client/options.ts';
import type { Host, Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import {
  addContext,
  describeCluster,
  kubectl,
  listNodes,
  publishedPortsPath,
  report,
  ToolError,
} from './shared.ts';

type Tool = 'kind' | 'k3d';

interface WantedCluster {
  readonly name: string;
  readonly nodes: number;
  /** As `HOST=NODE`. */
  readonly ports: readonly string[];
  /** The settings that can't be applied to a running cluster. */
  readonly ignored: readonly string[];
}

/** The part of kind's configuration file that we read. */
interface KindConfig {
  readonly name?: string;
  readonly nodes?: readonly {
    readonly extraPortMappings?: readonly { hostPort?: number; containerPort?: number }[];
  }[];
}

const anyImage = 'Any image name can be pulled here, and an unknown image runs as a stand-in.';

/** What to do instead of the verbs that labs often use. */
const alternatives = new Map([
  ['load', anyImage],
  ['import', anyImage],
  ['delete', 'To start over, reset the cluster.'],
]);

/** The names of the tool's clusters, which are those of its contexts. */
function* listClusters(host: Host, tool: Tool): Task<string[]> {
  const contexts = (yield* kubectl(host, 'config get-contexts -o name')).split('\n');
  return contexts.flatMap((name) =>
    name.startsWith(`${tool}-`) ? name.slice(tool.length + 1) : [],
  );
}

function* adopt(host: Host, tool: Tool, wanted: WantedCluster): Task<string> {
  const [other] = (yield* listClusters(host, tool)).filter((name) => name !== wanted.name);
  if (other !== undefined)
    throw new ToolError(notSimulated('a second cluster', `You can keep using "${other}".`));

  const context = `${tool}-${wanted.name}`;
  yield* addContext(host, context);
  host.disk.write(publishedPortsPath, wanted.ports.join('\n'));

  if (wanted.ignored.length > 0)
    host.output.error(
      `${notSimulated(wanted.ignored.join(', '), 'The cluster keeps its own settings.')}\n`,
    );
  return `${yield* describeCluster(host, wanted.nodes)}\nSet kubectl context to "${context}"`;
}

function* readText(host: Host, path: string): Task<string> {
  if (path === '-') {
    let text = '';
    for (
      let chunk = yield* host.input.read();
      chunk !== undefined;
      chunk = yield* host.input.read()
    )
      text += chunk;
    return text;
  }

  const text = host.disk.readText(
    path.startsWith('/') ? path : `${host.env['PWD'] ?? '/root'}/${path}`,
  );
  if (text !== undefined) return text;
  throw new ToolError(
    `ERROR: failed to create cluster: error reading file: open ${path}: no such file or directory`,
  );
}

function parseConfig(text: string): KindConfig {
  try {
    const config = parseYaml(text) as KindConfig | null;
    const isValid = (list: unknown) => Array.isArray(list ?? []);
    if (
      isValid(config?.nodes) &&
      (config?.nodes ?? []).every((node) => node && isValid(node.extraPortMappings))
    )
      return config ?? {};
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
  }

  throw new ToolError('ERROR: failed to create cluster: unable to decode config');
}

function* readKindCluster(host: Host, args: readonly string[]): Task<WantedCluster> {
  const { values } = readOptions(args, 'n|name= config= image= wait= retain q|quiet');
  const path = values.get('config');
  const config = path === undefined ? {} : parseConfig(yield* readText(host, path));
  const { nodes = [{}] } = config;

  const settings = new Set([config, ...nodes].flatMap((each) => Object.keys(each)));
  const understood = ['kind', 'apiVersion', 'name', 'nodes', 'role', 'extraPortMappings'];
  const ignored = [...settings]
    .filter((key) => !understood.includes(key))
    .map((key) => `kind's ${key}`);

  return {
    name: values.get('n') ?? config.name ?? 'kind',
    nodes: nodes.length,
    ports: nodes
      .flatMap(({ extraPortMappings }) => extraPortMappings ?? [])
      .map((mapping) => `${mapping?.hostPort}=${mapping?.containerPort}`),
    ignored: values.has('image') ? ["kind's --image", ...ignored] : ignored,
  };
}

function readK3dCluster(args: readonly string[]): WantedCluster {
  const { values, lists, operands } = readOptions(
    args,
    's|servers= a|agents= p|port= image|i= k3s-arg= api-port= wait? timeout=',
  );

  return {
    name: operands[0] ?? 'k3s-default',
    nodes: Number(values.get('s') ?? 1) + Number(values.get('a') ?? 0),
    ports: (lists.get('p') ?? []).flatMap(
      (mapping) => /(\d+):(\d+)(?:[/@]|$)/.exec(mapping)?.slice(1).join('=') ?? [],
    ),
    ignored: ['image', 'k3s-arg']
      .filter((name) => values.has(name))
      .map((name) => `k3d's --${name}`),
  };
}

function* answerKind(host: Host, [verb, noun = '', ...args]: readonly string[]): Task<string> {
  const command = `${verb ?? ''} ${noun}`.trim();
  switch (command) {
    case 'create cluster':
      return yield* adopt(host, 'kind', yield* readKindCluster(host, args));
    case 'get clusters':
      return (yield* listClusters(host, 'kind')).join('\n') || 'No kind clusters found.';
    case 'get nodes':
      return (yield* listNodes(host)).map(({ metadata }) => metadata.name).join('\n');
    case 'version':
    case '--version':
      return 'kind (simulated by Terrarium)';
    default: {
      const instead = alternatives.get(verb ?? '');
      throw new ToolError(
        notSimulated(
          `kind ${command}`.trim(),
          instead ?? 'It knows create cluster, get clusters and get nodes.',
        ),
      );
    }
  }
}

function* answerK3d(host: Host, [noun, verb = '', ...args]: readonly string[]): Task<string> {
  const command = `${noun ?? ''} ${verb}`.trim();
  switch (command) {
    case 'cluster create':
      return yield* adopt(host, 'k3d', readK3dCluster(args));
    case 'cluster list':
      return ['NAME', ...(yield* listClusters(host, 'k3d'))].join('\n');
    case 'version':
    case '--version':
      return 'k3d (simulated by Terrarium)';
    default: {
      const instead = alternatives.get(verb);
      throw new ToolError(
        notSimulated(
          `k3d ${command}`.trim(),
          instead ?? 'It knows cluster create and cluster list.',
        ),
      );
    }
  }
}

export const kind: Program = {
  name: 'kind',
  main: (host, args) => report(host, answerKind(host, args)),
};

export const k3d: Program = {
  name: 'k3d',
  main: (host, args) => report(host, answerK3d(host, args)),
};
