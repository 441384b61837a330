// The demo shop's page (`api/add-ons/shop.ts`). Each part of it needs the answer of one Service.
import type { CallsResult } from './calls.ts';

export const isShopFront = (image: string): boolean => image.startsWith('example.com/shop/web:');

const products = [
  { name: 'Fern', price: 12, height: 36 },
  { name: 'Moss', price: 6, height: 20 },
  { name: 'Ivy', price: 9, height: 28 },
];

// The Browser's sanitizer allows no SVG, so the plants are borders.
const style = `
body { margin: 6px 12px; color: #1b2420; font: 13px/1.3 system-ui, sans-serif }
h1 { margin: 0 0 5px; font-size: 15px }
main { display: flex; flex-wrap: wrap; gap: 8px }
section { flex: 1 1 64px; display: grid; place-content: center; justify-items: center; min-height: 74px; padding: 4px 8px; border-radius: 10px; background: #e7efeb }
.wide { flex: 2 1 150px; justify-items: start; overflow-wrap: anywhere }
.missing { outline: 1.5px dashed; outline-offset: -1.5px; background: #fbe6df; color: #a02f16 }
.plant { display: flex; align-items: end; height: 38px }
.plant i { width: 14px; border: solid #17754a; border-width: 3px 3px 0 0; border-radius: 0 100% 0 0 }
.plant i + i { transform: scaleX(-1) }
.pot { width: 24px; height: 15px; margin-bottom: 3px; border-radius: 2px 2px 6px 6px; background: #8b6a55 }`;

const productOf = ({ name, price, height }: (typeof products)[number]): string =>
  `<section><span class="plant">${`<i style="height: ${height}px"></i>`.repeat(2)}</span><span class="pot"></span><b>${name} · $${price}</b></section>`;

const escapeHtml = (text: string): string =>
  text.replace(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** The HTML for one visit. A part whose call failed is drawn as missing, with the reason. */
export function shopPage(results: CallsResult['results']): string {
  const part = (service: string, content: string) => {
    const [, failure = `web found no Service named ${service}`] =
      [...results].find(([called]) => called.startsWith(`${service}.`)) ?? [];
    if (failure === '') return content;

    return `<section class="wide missing"><b>No ${service} right now</b>${escapeHtml(failure)}</section>`;
  };

  const catalog = part('catalog', products.map(productOf).join(''));
  const cart = part(
    'cart',
    '<section class="wide"><b>Your cart</b>1 fern and 1 moss · $18</section>',
  );

  return `<!doctype html>
<html lang="en"><head><title>Moss &amp; Fern</title><style>${style}</style></head>
<body><h1>Moss &amp; Fern</h1><main>${catalog}${cart}</main></body></html>
`;
}
