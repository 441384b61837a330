import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { withPreview } from './link-previews.ts';

it.each(['index.html', 'public/article.html'])(
  '%s gets a title, a description and an image',
  (path) => {
    const html = readFileSync(path, 'utf8');
    for (const site of ['https://example.org/terrarium', 'https://example.org/terrarium/'])
      expect(withPreview(html, site)).toContain(
        '"og:image" content="https://example.org/terrarium/preview.png"',
      );
    expect(withPreview(html)).toMatch(/"og:title" content="[^"]*Kubernetes[^]*"og:description"/);
    expect(withPreview(html)).not.toContain('og:image');
  },
);
