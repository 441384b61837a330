// A Vite plugin that derives each page's Open Graph tags from its title and description. An image
// needs an absolute URL, so there is one only if `TERRARIUM_URL` says where the page will be served.
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

const imageName = 'preview.png';

/** `siteUrl` is the folder that has `index.html`. */
export function withPreview(html: string, siteUrl = ''): string {
  const values = {
    type: 'website',
    site_name: 'Terrarium',
    title: /<title>([^<]*)/.exec(html)?.[1]?.replaceAll('"', '&quot;'),
    description: /name="description"\s+content="([^"]*)"/.exec(html)?.[1],
    image: siteUrl === '' ? undefined : new URL(imageName, siteUrl.replace(/\/?$/, '/')).href,
  };
  const tags = Object.entries(values)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `\n    <meta property="og:${name}" content="${value}" />`);

  if (values.image !== undefined)
    tags.push('\n    <meta name="twitter:card" content="summary_large_image" />');

  return html.replace('</title>', (end) => end + tags.join(''));
}

export const linkPreviews = (): Plugin => ({
  name: 'link-previews',
  // The articles in public/ don't pass through `transformIndexHtml`.
  writeBundle({ dir = 'dist' }) {
    const siteUrl = process.env['TERRARIUM_URL'];
    if (siteUrl) copyFileSync('docs/screenshots/failure.png', join(dir, imageName));

    for (const name of readdirSync(dir).filter((each) => each.endsWith('.html')))
      writeFileSync(join(dir, name), withPreview(readFileSync(join(dir, name), 'utf8'), siteUrl));
  },
});
