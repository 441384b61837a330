// Infers a program's ports from its pod, the PORT variable, and flags such as `--port=8080`,
// `-listen :9090` and `--web.listen-address=0.0.0.0:9091`.
import type { Host } from '#kernel/host.ts';
import type { AppPort } from './http-app.ts';
import type { ImageFacts } from './image-facts.ts';

export interface ListenAddress {
  readonly port: number;
  /** If absent, it listens on all addresses. */
  readonly ip?: string;
}

/** The address to listen on if `name` means the loopback interface; otherwise undefined. */
export function loopbackOf(name: string): string | undefined {
  if (/^(localhost|\[?::1\]?)$/.test(name)) return '127.0.0.1';
  return /^127\.[\d.]+$/.test(name) ? name : undefined;
}

/** A flag that refers to another machine (`--redis-address=redis:6379`) isn't a listen address. */
export function findAddressesInFlags(
  args: readonly string[],
  env: Host['env'] = {},
): readonly ListenAddress[] {
  const found = new Map<number, ListenAddress>();
  const add = (port: number, ip?: string): void => {
    if (port > 0 && port < 65536) found.set(port, ip === undefined ? { port } : { port, ip });
  };

  args.forEach((arg, at) => {
    const match = /^--?([\w.-]*(?:port|addr|address|listen|bind)[\w.-]*)(?:=(.*))?$/i.exec(arg);
    if (
      match === null ||
      /^-p(?!ort)|server|url|upstream|backend|advertise/i.test(match[1] as string)
    )
      return;

    const [, name = '', port] =
      /^(?:\w+:\/\/)?(?:\[?(.*?)\]?:)?(\d{2,5})$/.exec(match[2] ?? args[at + 1] ?? '') ?? [];
    if (['', '0.0.0.0', '::', '*'].includes(name)) add(Number(port));
    else if (name === 'localhost') add(Number(port), '127.0.0.1');
    else if (/^[\d.]+$/.test(name)) add(Number(port), name);
  });
  add(Number(env['PORT']));
  return [...found.values()];
}

export const findPortsInFlags = (
  args: readonly string[],
  env: Host['env'] = {},
): readonly number[] => findAddressesInFlags(args, env).map(({ port }) => port);

/**
 * Infers an unknown program's ports from its pod, its image and its flags. If none of them
 * specifies a serving port, it accepts connections on any port.
 */
export function inferPorts(
  { expected, exposedPorts = [] }: ImageFacts,
  args: readonly string[],
  env: Host['env'],
): readonly AppPort[] {
  const ports = new Map<AppPort['port'], AppPort>();
  const flagged = findAddressesInFlags(args, env);
  for (const each of expected?.ports ?? []) ports.set(each.port, each);
  for (const each of flagged)
    ports.set(each.port, { ...each, ...(ports.get(each.port) ?? { isOptional: true }) });
  const exposed = ports.size === 0 ? exposedPorts : [];
  for (const port of [...exposed, ...(expected?.servicePorts ?? [])])
    if (!ports.has(port)) ports.set(port, { port, isOptional: true });
  if (expected?.anyPort !== undefined && flagged.length + exposedPorts.length === 0) {
    const ip = expected.anyPort === 'all' ? '' : '127.0.0.1';
    ports.set('*', { port: '*', ip, isOptional: true });
  }

  return [...ports.values()];
}
