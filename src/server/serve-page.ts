// Serves the cluster of a browser tab. The page is served on a separate port and connects to the
// proxy; kubectl connects over HTTPS.
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AccessRules } from './proxy/access-rules.ts';
import { kubeconfigText, makeIdentity } from './identity/proxy-identity.ts';
import { guardRequests, guardUpgrades } from './proxy/guard.ts';
import { startApiProxy } from './proxy/api-proxy.ts';
import { ExternalRequests } from './proxy/external-requests.ts';
import { PageInlet } from './page-inlet.ts';
import { joinParameter } from '#session/page-protocol.ts';
import { pageServer } from './static-page.ts';
import { listen, listenAsUsual, usualPorts } from './usual-port.ts';

export interface PageOptions {
  readonly host: string;
  /** The HTTPS port for API clients. */
  readonly port: number;
  readonly pagePort: number | 'usual';
  /** The built page. */
  readonly folder: string;
  readonly allowedHosts?: readonly string[];
  readonly onJoin?: () => void;
}

export interface ServedPage {
  readonly kubeconfig: string;
  readonly url: string;
  /** The URL to open in a browser. It includes the token that lets the page join. */
  readonly pageUrl: string;
  close(): void;
}

export async function serveWithPage(options: PageOptions): Promise<ServedPage> {
  const token = randomBytes(24).toString('base64url');
  const identity = makeIdentity([
    'localhost',
    '127.0.0.1',
    '::1',
    options.host,
    ...(options.allowedHosts ?? []),
  ]);
  const folder = mkdtempSync(join(tmpdir(), 'terrarium-'));
  const kubeconfig = join(folder, 'kubeconfig');
  let url = '';
  const inlet = new PageInlet(token, () => ({ kubeconfig, url }));
  // Start above any request id that an earlier proxy used for this run.
  const requests = new ExternalRequests(inlet, Date.now() * 1000);
  inlet.onAnswer = (id, answer) => requests.take(id, answer);
  inlet.onGone = (why) => requests.failAll(why);
  inlet.onJoin = () => options.onJoin?.();

  const rules = new AccessRules([options.host, ...(options.allowedHosts ?? [])]);
  const serveFile = pageServer(options.folder);
  const page = createServer(
    guardRequests((incoming, outgoing) => {
      const foreign = rules.refuse(incoming);
      if (foreign !== undefined)
        outgoing.writeHead(403, { 'content-type': 'text/plain' }).end(foreign);
      else serveFile(incoming, outgoing);
    }),
  );
  const upgrade = guardUpgrades((incoming, socket, head) => {
    if (rules.refuse(incoming) !== undefined || !inlet.take(incoming, socket, head))
      socket.end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\ncontent-length: 0\r\n\r\n');
  });
  page.on('upgrade', upgrade);

  const opened = await startApiProxy(requests, {
    host: options.host,
    https: options.port,
    http: undefined,
    identity,
    ...(options.allowedHosts === undefined ? {} : { allowedHosts: options.allowedHosts }),
  });
  const listening =
    options.pagePort === 'usual'
      ? listenAsUsual(page, usualPorts.page, options.host)
      : listen(page, options.pagePort, options.host);
  const pagePort = await listening.catch((error: unknown) => {
    opened.close();
    throw error;
  });
  const shown = options.host.includes(':') ? `[${options.host}]` : options.host;
  url = `https://${shown}:${opened.https ?? 0}`;
  writeFileSync(kubeconfig, kubeconfigText({ https: url }, identity), { mode: 0o600 });
  return {
    kubeconfig,
    url,
    pageUrl: `http://${shown}:${pagePort}/?${joinParameter}=${token}`,
    close: () => {
      inlet.close();
      opened.close();
      page.close();
      page.closeAllConnections();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
