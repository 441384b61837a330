// The built page, file by file.
import type { RequestListener } from 'node:http';
import sirv from 'sirv';

export function pageServer(folder: string): RequestListener {
  // `dev`: files are looked up at each request, so that a page that is built again is served as it
  // is now.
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
    // No page asks for ranges, and sirv throws at one that ends before it begins.
    delete incoming.headers.range;
    serve(
      incoming,
      outgoing,
      () => void outgoing.writeHead(404, { 'content-type': 'text/plain' }).end('not found'),
    );
  };
}
