// Renders a close-up as lines of text, so that a test can state everything that the reader sees.
// Sizes in pixels need a real browser, so e2e/close-ups.spec.ts checks those.
import { parseHTML } from 'linkedom';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect } from 'vitest';
import type { CloseUp } from '#scene/model/closeups/close-up.ts';
import type { PodTile } from '#scene/model/closeups/pod-tile.ts';
import { setUpTexts } from '../../../i18n/set-up.ts';
import CloseUpView from '../CloseUpView.tsx';
import type { CloseUpHost } from '../context.ts';

export type Model<Name> = Extract<CloseUp, { name: Name }>;

setUpTexts('en');

const blocks = /^(DIV|P|LI|TR|H3|SECTION|UL|OL|CAPTION|TABLE|THEAD|TBODY)$/;
const stateAttributes = /^(data-(?!closeup|pod$)|aria-(?!hidden|live)|disabled)/;

/** An element's states, color, and position in percent. A state that is false is left out. */
function marksOf(element: Element): string[] {
  const states = [...element.attributes]
    .filter(({ name, value }) => stateAttributes.test(name) && value !== 'false')
    .map(
      ({ name, value }) => name.replace(/^\w+-/, '') + (/^(true)?$/.test(value) ? '' : `=${value}`),
    );
  const colors =
    element.getAttribute('class')?.match(/(?<=_)(good|bad|accent|failure)(?=_)/g) ?? [];
  const places = [...(element.getAttribute('style') ?? '').matchAll(/(\w+):([\d.]+)%/g)];
  return [
    ...states,
    ...colors,
    ...places.map(([, name, value]) => `${name}=${Math.round(Number(value))}%`),
  ];
}

function textOf(node: Node): string {
  if (node.nodeType === node.TEXT_NODE) return node.textContent ?? '';

  const element = node as Element;
  if (element.tagName === 'WBR') return '';
  if (element.getAttribute('role') === 'img') return ` (${element.getAttribute('aria-label')}) `;

  const marks = marksOf(element);
  const inner = [...element.childNodes].map(textOf).join('');
  const edge = blocks.test(element.tagName) ? '\n' : ' ';
  return `${edge}${marks.length > 0 ? `[${marks.join(' ')}] ` : ''}${inner}${edge}`;
}

export function documentOf(model: CloseUp, host: CloseUpHost = {}) {
  const html = renderToStaticMarkup(<CloseUpView model={model} host={host} />);
  expect(html).not.toMatch(/NaN|undefined|Infinity|\{\{/);
  return parseHTML(html).document;
}

/** One line for each block. `[...]` has an element's marks, and `(...)` is an icon's label. */
export function outline(model: CloseUp, host: CloseUpHost = {}): string {
  const lines = textOf(documentOf(model, host).documentElement).split('\n');
  return lines
    .map((line) => line.replace(/ +/g, ' ').trim())
    .filter(Boolean)
    .join('\n');
}

export const tile = (name: string, fields: Partial<PodTile> = {}): PodTile => ({
  key: `shop/${name}`,
  name,
  state: 'ready',
  status: 'Running',
  node: 'w1',
  namespace: 'shop',
  owner: null,
  ...fields,
});

export const listOf = <T = never,>(...shown: T[]) => ({ shown, more: 0 });
