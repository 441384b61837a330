// Serves the files of the built page.
import type { RequestListener } from 'node:http';
import sirv from 'sirv';

export function pageServer(folder: string): RequestListener {
  // With `dev`, files are looked up on each request, so that a rebuilt page is served immediately.
  const serve = sirv(folder, {
    dev: true,
    etag: true,
    brotli: true,
    gzip: true,
    setHeaders(response, path) {
      response.setHeader('referrer-policy', 'no-referrer');
      // An asset's name contains a hash of its content.
      if (/\/assets\/[^/]+$/.test(path))
        response.setHeader('cache-control', 'public, max-age=31536000, immutable');
    },
  });

  return (incoming, outgoing) => {
    if (incoming.method !== 'GET' && incoming.method !== 'HEAD') {
      outgoing.writeHead(405, { 'content-type': 'text/plain' }).end('only the page is served here');
      return;
    }

    // Articles on other origins load it as a module, which needs CORS.
    if (incoming.url === '/embed.js') outgoing.setHeader('access-control-allow-origin', '*');
    // The page never requests ranges, and sirv throws on one that ends before it starts.
    delete incoming.headers.range;
    serve(
      incoming,
      outgoing,
      () => void outgoing.writeHead(404, { 'content-type': 'text/plain' }).end('not found'),
    );
  };
}
