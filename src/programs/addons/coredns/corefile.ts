// Parses a Corefile: its server blocks, and the plugins that we simulate.
import { parseDuration } from '#lib/time.ts';
import { parseRewrite, type Rewrite } from './rewrite.ts';

/**
 * One zone of a server block. Zones and names are lowercase without a trailing dot, so the root is
 * ''.
 */
export interface ServerBlock {
  readonly zone: string;
  readonly port: number;
  readonly log: boolean;
  readonly rewrites: readonly Rewrite[];
  readonly hosts: Hosts | undefined;
  readonly kubernetes: Kubernetes | undefined;
  readonly detectsLoop: boolean;
  /** `to` holds addresses, or the path of a resolv.conf. */
  readonly forwards: readonly { readonly zone: string; readonly to: readonly string[] }[];
}

interface Hosts {
  readonly path: string;
  /** The lines of the plugin's block, as in a hosts file. */
  readonly inline: string;
  readonly zones: readonly string[];
  readonly fallsThrough: boolean;
}

export interface Kubernetes {
  /** E.g. cluster.local, in-addr.arpa. */
  readonly zones: readonly string[];
  readonly ttl: number;
  readonly pods: 'disabled' | 'insecure' | 'verified';
}

export interface Corefile {
  readonly servers: readonly ServerBlock[];
  /** The kubernetes plugin's kubeconfig, when CoreDNS runs outside a pod. */
  readonly kubeconfig: string | undefined;
  readonly healthPort: number | undefined;
  readonly readyPort: number | undefined;
  readonly metricsPort: number | undefined;
  readonly lameduckMs: number;
  /** Undefined without the reload plugin. */
  readonly reloadMs: number | undefined;
  /** Descriptions of the Corefile features that aren't simulated, such as "the plugin template". */
  readonly gaps: readonly string[];
}

/** Uses CoreDNS's error message. */
export class CorefileError extends Error {}

/** A line, with the lines of the block that it opens. */
interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: Directive[];
  /** `path:line` */
  readonly place: string;
}

const simulated =
  'cache debug errors forward health hosts kubernetes loadbalance log loop prometheus ready reload rewrite'.split(
    ' ',
  );
/** The remaining plugin names in CoreDNS's plugin.cfg. */
const unsimulated =
  `acl any auto autopath azure bind bufsize cancel chaos clouddns dns64 dnssec dnstap erratic etcd file geoip grpc header import
  k8s_external local metadata minimal multisocket nomad nsid on pprof quic root route53 secondary sign template timeouts tls trace transfer
  tsig view whoami`.split(/\s+/);

export const normalize = (name: string): string => name.toLowerCase().replace(/\.$/, '');
export const isInZone = (name: string, zone: string): boolean =>
  zone === '' || name === zone || name.endsWith(`.${zone}`);

function readDirectives(text: string, path: string): readonly Directive[] {
  const lines = text.split('\n').map((line) => line.replace(/#.*$/, '').trim());
  const parseError = (line: number, problem: string) =>
    new CorefileError(`${path}:${line} - Error during parsing: ${problem}`);
  const top: Directive[] = [];
  const open: Directive[] = [];
  for (const [index, line] of lines.entries()) {
    if (line === '') continue;
    if (line === '}') {
      if (open.pop() === undefined)
        throw parseError(index + 1, "Unexpected '}' because no matching opening brace");
      continue;
    }

    const words = line.split(/\s+/);
    const opensBlock = words.at(-1) === '{';
    const [name = '', ...args] = opensBlock ? words.slice(0, -1) : words;
    if (open.length === 1 && !simulated.includes(name) && !unsimulated.includes(name))
      throw parseError(index + 1, `Unknown directive '${name}'`);

    const directive = { name, args, block: [], place: `${path}:${index + 1}` };
    (open.at(-1)?.block ?? top).push(directive);
    if (opensBlock) open.push(directive);
  }

  const lastLine = lines.findLastIndex((line) => line !== '');
  if (open.length > 1) throw parseError(lastLine + 1, 'Unexpected EOF');

  const lastWord = lines[lastLine]?.split(/\s+/).at(-1);
  // After a plugin's block, its closing brace is treated as the server's.
  if (open.length > 0 && lastWord !== '}')
    throw new CorefileError(
      `${path}:${lastLine + 1} - Syntax error: Unexpected token '${lastWord}', expecting '}'`,
    );
  return top;
}

const find = (directives: readonly Directive[] | undefined, name: string): Directive | undefined =>
  directives?.find((each) => each.name === name);
const optionOf = (plugin: Directive | undefined, name: string): string | undefined =>
  find(plugin?.block, name)?.args[0];

/** Throws CorefileError. */
export function parseCorefile(text: string, path: string): Corefile {
  const top = readDirectives(text, path);
  const blocks = top.filter(({ name }) => name !== 'import');
  const plugins = blocks.flatMap(({ block }) => block);
  const gaps = new Set(
    [...top, ...plugins]
      .filter(({ name }) => unsimulated.includes(name))
      .map(({ name }) => `the plugin ${name}`),
  );
  for (const plugin of plugins) checkPlugin(plugin, gaps);
  const servers: ServerBlock[] = [];
  for (const { name, args, block } of blocks)
    for (const key of [name, ...args]) {
      const server = readServer(key, block, gaps);
      if (servers.some(({ zone, port }) => zone === server.zone && port === server.port))
        throw new CorefileError(
          `cannot serve dns://${server.zone}.:${server.port} - it is already defined`,
        );
      servers.push(server);
    }

  const portOf = (name: string, fallback: number): number | undefined => {
    const plugin = find(plugins, name);
    return plugin && Number(plugin.args[0]?.replace(/^.*:/, '') ?? fallback);
  };

  const reload = find(plugins, 'reload');
  return {
    servers,
    kubeconfig: optionOf(find(plugins, 'kubernetes'), 'kubeconfig'),
    healthPort: portOf('health', 8080),
    readyPort: portOf('ready', 8181),
    metricsPort: portOf('prometheus', 9153),
    lameduckMs: parseDuration(optionOf(find(plugins, 'health'), 'lameduck') ?? '') ?? 0,
    reloadMs: reload && Math.max(2000, parseDuration(reload.args[0] ?? '') ?? 30_000),
    gaps: [...gaps],
  };
}

/**
 * For each plugin, the properties that we read or that would have no effect here, followed by its
 * other properties.
 */
const properties = new Map([
  [
    'kubernetes',
    [
      'pods ttl kubeconfig fallthrough',
      'endpoint endpoint_pod_names ignore labels multicluster namespace_labels namespaces noendpoints startup_timeout tls apiserver_qps apiserver_burst apiserver_max_inflight',
    ],
  ],
  [
    'forward',
    [
      'max_concurrent force_tcp prefer_udp expire health_check max_fails',
      'except failfast_all_unhealthy_upstreams failover max_connect_attempts max_idle_conns next policy tls tls_servername',
    ],
  ],
]);

function checkPlugin({ name, args, block, place }: Directive, gaps: Set<string>): void {
  const fail = (problem: string) => new CorefileError(`plugin/${name}: ${problem}`);
  if (name === 'forward') {
    if (args.length < 2)
      throw fail(
        `${place} - Error during parsing: Wrong argument count or unexpected line ending after '${args[0] ?? name}'`,
      );

    const wrong = args.slice(1).find((to) => !/^(\/|(\w+:\/\/)?(\d+\.|\[|[\da-f]*:))/.test(to));
    if (wrong !== undefined) throw fail(`not an IP address or file: "${wrong}"`);
  }

  const [known, others] = properties.get(name)?.map((names) => names.split(' ')) ?? [];
  for (const { name: property, args: values, place: at } of known === undefined ? [] : block) {
    if (others?.includes(property)) gaps.add(`the property ${property} of ${name}`);
    else if (!known?.includes(property))
      throw fail(`${at} - Error during parsing: unknown property '${property}'`);
    if (property === 'pods' && !/^(disabled|verified|insecure)$/.test(values.join(' ')))
      throw fail(
        `wrong value for pods: ${values.join(' ')},  must be one of: disabled, verified, insecure`,
      );
  }
}

/** `key` is `.:53`, `example.org` or `dns://example.org:1053`. */
function readServer(key: string, block: readonly Directive[], gaps: Set<string>): ServerBlock {
  const [name = '', port = '53'] = key.replace(/^dns:\/\/|,$/g, '').split(':');
  const zone = normalize(name);
  const zonesOf = (names: readonly string[]): readonly string[] =>
    names.length === 0 ? [zone] : names.map(normalize);
  const all = (plugin: string): readonly Directive[] =>
    block.filter((each) => each.name === plugin);
  const [hosts, kubernetes] = [find(block, 'hosts'), find(block, 'kubernetes')];
  const rewrites = all('rewrite').flatMap(({ args, block: lines }) => {
    const words = [...args, ...lines.flatMap((line) => [line.name, ...line.args])];
    const rewrite = parseRewrite(words);
    if (rewrite === undefined) gaps.add(`the rule "rewrite ${words.join(' ')}"`);
    else if ('problem' in rewrite) throw new CorefileError(`plugin/rewrite: ${rewrite.problem}`);
    return rewrite ?? [];
  });

  return {
    zone,
    port: Number(port),
    log: all('log').length > 0,
    rewrites,
    hosts: hosts && {
      path: hosts.args[0] ?? '/etc/hosts',
      inline: hosts.block.map((line) => [line.name, ...line.args].join(' ')).join('\n'),
      zones: zonesOf(hosts.args.slice(1)),
      fallsThrough: find(hosts.block, 'fallthrough') !== undefined,
    },
    kubernetes: kubernetes && {
      zones: zonesOf(kubernetes.args),
      ttl: Number(optionOf(kubernetes, 'ttl') ?? 5),
      pods: (optionOf(kubernetes, 'pods') ?? 'disabled') as Kubernetes['pods'],
    },
    detectsLoop: all('loop').length > 0,
    forwards: all('forward').map(({ args: [from = '.', ...to] }) => ({
      zone: normalize(from),
      to,
    })),
  };
}
