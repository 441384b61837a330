// Infers a program's ports from flags such as `--port=8080`, `-listen :9090`,
// `--web.listen-address=0.0.0.0:9091`, and the variable PORT.
import type { Host } from '#kernel/host.ts';

export interface ListenAddress {
  readonly port: number;
  /** Absent for all addresses. */
  readonly ip?: string;
}

/** The address to listen on if `name` means the loopback interface; otherwise undefined. */
export function loopbackOf(name: string): string | undefined {
  if (/^(localhost|\[?::1\]?)$/.test(name)) return '127.0.0.1';
  return /^127\.[\d.]+$/.test(name) ? name : undefined;
}

/** A flag that names another machine (`--redis-address=redis:6379`) is no place to listen. */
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
