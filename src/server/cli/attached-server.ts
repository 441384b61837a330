// Serves the attached page and the real cluster's API, both below a secret path.
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { Socket } from 'node:net';
import { createProxyServer } from 'httpxy';
import { AccessRules } from '../proxy/access-rules.ts';
import { guardRequests, guardUpgrades } from '../proxy/guard.ts';
import { pageServer } from '../static-page.ts';
import type { ProxyAddress } from './kubectl-proxy.ts';

/** `html` is the page, whose other files are in `folder`. The page is served at `prefix`. */
export function attachedServer(
  html: string,
  folder: string,
  proxy: ProxyAddress,
): { readonly server: Server; readonly prefix: string } {
  // The other users of this computer can reach any local port.
  const prefix = `/${randomBytes(16).toString('hex')}/`;
  const rules = new AccessRules([]);
  const serveFile = pageServer(folder);
  const forwarder = createProxyServer({ target: proxy.target });

  /** The rest of the URL after the prefix. Undefined for a request that isn't the page's own. */
  function pathOf(incoming: IncomingMessage): string | undefined {
    const url = incoming.url ?? '';
    const given = Buffer.from(url).subarray(0, prefix.length);
    const isOwn = given.length === prefix.length && timingSafeEqual(given, Buffer.from(prefix));
    return isOwn && rules.refuse(incoming) === undefined ? url.slice(prefix.length) : undefined;
  }

  /** Whether the request is for the API. If so, it gets the URL that kubectl expects. */
  function aimAtCluster(incoming: IncomingMessage, path: string | undefined): boolean {
    if (path?.startsWith('cluster/') !== true) return false;
    incoming.url = proxy.prefix + path.slice('cluster'.length);
    return true;
  }

  const server = createServer(
    guardRequests(async (incoming, outgoing) => {
      const path = pathOf(incoming);
      if (aimAtCluster(incoming, path)) return forwarder.web(incoming, outgoing);

      if (path !== undefined && /^(index\.html)?(\?|$)/.test(path))
        outgoing.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(html);
      else if (path !== undefined && /^(assets\/[\w.-]+|favicon\.svg)$/.test(path))
        serveFile(Object.assign(incoming, { url: `/${path}` }), outgoing);
      else outgoing.writeHead(404, { 'content-type': 'text/plain' }).end('not found');
    }),
  );
  server.on(
    'upgrade',
    guardUpgrades((incoming, socket, head) => {
      if (aimAtCluster(incoming, pathOf(incoming)))
        forwarder.ws(incoming, socket as Socket, {}, head).catch(() => socket.destroy());
      else socket.end('HTTP/1.1 404 Not Found\r\nconnection: close\r\ncontent-length: 0\r\n\r\n');
    }),
  );

  return { server, prefix };
}
