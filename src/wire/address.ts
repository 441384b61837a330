// Parses the addresses that the network's events carry as text.

export interface Address {
  /** An IPv4 address or a host name. */
  readonly host: string;
  readonly port: number | undefined;
}

/** Accepts `host` or `host:port`. */
export function parseAddress(text: string): Address {
  const [, host = text, port] = /^(.*):(\d+)$/.exec(text) ?? [];
  return { host, port: port === undefined ? undefined : Number(port) };
}

/** `namespace/name`, from the name of a kube-proxy rule: `namespace/name`, or that and `:port`. */
export const serviceOfRule = (rule: string): string => rule.replace(/:[^:]*$/, '');

/** The Service in a visitors' target such as `web.shop:80`. Meaningless for an IP address. */
export function serviceOfTarget(target: string) {
  const [name = '', namespace = 'default'] = parseAddress(target).host.split('.');
  return { name, namespace };
}
