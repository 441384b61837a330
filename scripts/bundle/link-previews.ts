// A Vite plugin that derives each page's Open Graph tags from its title and description. There is
// no image, because that needs an absolute URL and the build doesn't know its host.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

function withPreview(html: string): string {
  const values = {
    type: 'website',
    site_name: 'Terrarium',
    title: /<title>([^<]*)/.exec(html)?.[1]?.replaceAll('"', '&quot;'),
    description: /name="description"\s+content="([^"]*)"/.exec(html)?.[1],
  };
  const tags = Object.entries(values)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `\n    <meta property="og:${name}" content="${value}" />`);

  return html.replace('</title>', (end) => end + tags.join(''));
}

export const linkPreviews = (): Plugin => ({
  name: 'link-previews',
  // The articles in public/ don't pass through `transformIndexHtml`.
  writeBundle({ dir = 'dist' }) {
    for (const name of readdirSync(dir).filter((each) => each.endsWith('.html')))
      writeFileSync(join(dir, name), withPreview(readFileSync(join(dir, name), 'utf8')));
  },
});
