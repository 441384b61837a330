// A Vite plugin that gives the built page its Content-Security-Policy. It is a <meta> tag, because
// we can't set headers on a static host.
import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

function policyFor(html: string): string {
  const hashes = [...html.matchAll(/<script>(.*?)<\/script>/gs)].map(
    ([, code = '']) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`,
  );

  return [
    "default-src 'self'",
    // An SVG export subsets its fonts with WebAssembly. This doesn't allow `eval`.
    `script-src 'self' 'wasm-unsafe-eval' ${hashes.join(' ')}`,
    // Monaco and React Flow use inline styles.
    "style-src 'self' 'unsafe-inline'",
    // Share renders the picture through an SVG with embedded fonts. A tutorial shows images from
    // the hosts that its reader has approved.
    "img-src 'self' data: blob: https:",
    "font-src 'self' data:",
    "media-src 'self' blob:",
    // For `kubectl apply -f https://...`, and for the API proxy in browsers where 'self' excludes
    // WebSockets.
    "connect-src 'self' https: ws://127.0.0.1:* ws://localhost:*",
    "object-src 'none'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

export const contentPolicy = (): Plugin => ({
  name: 'content-policy',
  // The development server injects scripts of its own.
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html) =>
      html.replace(
        '<title>',
        `<meta http-equiv="Content-Security-Policy" content="${policyFor(html)}" />\n    <title>`,
      ),
  },
});
