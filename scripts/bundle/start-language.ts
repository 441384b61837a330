// A Vite plugin that fills in `START_LANGUAGE` in a page's head. That function sets the document's
// language, and requests its catalog together with the page's scripts rather than after them.
import type { Plugin } from 'vite';
import { languages } from '../../src/text/languages.ts';
import { opensMore } from '../../src/ui/i18n/plain-visit.ts';

/** `urls` has each language's parts. A plain visit needs only the first one. */
const functionFor = (urls: Readonly<Record<string, readonly string[]>>) => `(function (tag) {
          var urls = ${JSON.stringify(urls)};
          var code = String(tag).toLowerCase().split(/[^a-z]/)[0];
          var language = urls.hasOwnProperty(code) ? code : 'en';
          document.documentElement.lang = language;
          var count = ${opensMore}.test(location.search + location.hash) ? 2 : 1;
          urls[language].slice(0, count).forEach(function (href) {
            var link = { rel: 'preload', as: 'fetch', crossOrigin: '', href: href };
            document.head.append(Object.assign(document.createElement('link'), link));
          });
        })`;

export const startLanguage = (): Plugin => ({
  name: 'start-language',
  transformIndexHtml: {
    order: 'post',
    // The development server has no bundle, and preloads nothing.
    handler(html, { path, bundle = {} }) {
      const parts = path.endsWith('figure.html') ? ['figure'] : ['first', 'lazy'];
      const urls = languages.map((language) => [
        language,
        parts.flatMap((part) =>
          Object.keys(bundle).filter((name) => name.startsWith(`assets/${language}.${part}-`)),
        ),
      ]);

      return html.replace('START_LANGUAGE', functionFor(Object.fromEntries(urls)));
    },
  },
});
