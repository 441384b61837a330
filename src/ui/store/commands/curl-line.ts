// Builds the `curl` command with which the laptop reaches one of the cluster's sites.
import { shellWord } from '#lib/shell-word.ts';
import type { Site } from '#scene/model/sites.ts';

const hostOf = (address: string): string =>
  address.replace(/^\w+:\/\//, '').replace(/[:/?#].*$/, '');

/** The `curl` command for an address. `flags` come before any `--resolve` or `-H` that it needs. */
export function curlLine(
  address: string,
  sites: readonly Site[],
  flags: readonly string[] = [],
): string {
  const url = /^https?:\/\//.test(address) ? address : `http://${address}`;
  const host = hostOf(url);
  const via = sites.find((site) => hostOf(site.address) === host)?.via;
  const port = /^\w+:\/\/[^:/]+:(\d+)/.exec(url)?.[1] ?? (url.startsWith('https') ? '443' : '80');
  const line = (...words: readonly string[]): string =>
    ['curl', ...flags, ...words].map(shellWord).join(' ');

  // A tunnel stays with one pod, even after that is gone. So each request gets its own.
  const forward = sites.find((site) => site.address === `${host}:${port}`)?.forward;
  if (forward !== undefined)
    return `${forward} >/dev/null & sleep 0.3; ${line(url)}; kill $! 2>/dev/null`;
  if (via === undefined) return line(url);
  // `--resolve` takes only an IP address, and a cloud's load balancer may have only a name.
  if (!/^[\d.]+$/.test(via)) return line('-H', `Host: ${host}`, url.replace(host, via));

  // A controller redirects plain HTTP to port 443.
  const isRedirected =
    url.startsWith('http:') && sites.some((site) => site.address.startsWith(`https://${host}`));
  const ports = isRedirected ? [port, '443'] : [port];
  return line(...ports.flatMap((each) => ['--resolve', `${host}:${each}:${via}`]), url);
}
