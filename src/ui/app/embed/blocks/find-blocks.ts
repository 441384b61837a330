// Reads the code blocks of a rendered page, regardless of which highlighter marked them up.
import type { BlockSource } from '#tutorial/block.ts';

export interface PageBlock extends BlockSource {
  /** The outermost element of the block, including its title and copy button. */
  readonly wrapper: Element;
}

const gutters =
  '.ln, .lnt, .lineno, .linenos, .gutter, .line-numbers-rows, .hljs-ln-numbers, .linenumber';
const wrapperClass = /highlight|code-?(block|sample|toolbar)|language-|sourceCode|expressive-code/i;
const captions = 'figcaption, [class*="title" i], [class*="filename" i], a[download]';

function textOf(node: Node): string {
  if (node instanceof Text) return node.data;
  if (!(node instanceof HTMLElement) || node.matches(`${gutters}, button, style`)) return '';
  if (node.matches('br')) return '\n';

  const text = [...node.childNodes].map(textOf).join('');
  // Chroma's line numbers have no class when it writes inline styles.
  if (/^\s*\d+\s*$/.test(text) && node.matches('[style*="user-select"]')) return '';

  const isLine = node.matches('div, tr') && node.nextSibling?.nodeValue?.startsWith('\n') !== true;
  return isLine && !text.endsWith('\n') ? `${text}\n` : text;
}

/** A table of line numbers adds a `pre` for its gutter, and sometimes one around everything. */
function codeElements(root: Element): HTMLElement[] {
  return [...root.querySelectorAll('pre')].filter(
    (pre) => pre.querySelector('pre') === null && /[^\d\s]/.test(pre.textContent),
  );
}

/** The code element and its ancestors, up to the highlighter's outermost element. */
function layersOf(pre: Element, root: Element): Element[] {
  const layers = [pre.querySelector('code') ?? pre, pre];
  let count = layers.length;
  for (let outer = pre.parentElement; outer && outer !== root; outer = outer.parentElement) {
    if (outer.querySelector('p') !== null || codeElements(outer).length > 1) break;
    layers.push(outer);
    if (wrapperClass.test(outer.className) || outer.matches('pre, figure')) count = layers.length;
  }

  return layers.slice(0, count);
}

function languageOf(layer: Element): string | undefined {
  const named = /\b(?:lang(?:uage)?-|highlight-(?:source-)?|sourceCode )([\w-]+)/.exec(
    layer.className,
  );

  return layer.getAttribute('data-lang') ?? layer.getAttribute('data-language') ?? named?.[1];
}

function hasOptOutComment(wrapper: Element): boolean {
  let node = wrapper.previousSibling;
  while (node instanceof Text && node.data.trim() === '') node = node.previousSibling;
  return node instanceof Comment && /terrarium:.*\bno-run\b/.test(node.data);
}

function readBlock(pre: Element, root: Element): PageBlock {
  const layers = layersOf(pre, root);
  const wrapper = layers.at(-1) ?? pre;
  const above = wrapper.previousElementSibling;
  const title = [...wrapper.querySelectorAll(captions)].find((each) => !pre.contains(each));
  const titles = layers.flatMap((layer) =>
    ['title', 'data-title', 'data-filename'].map((name) => layer.getAttribute(name)),
  );

  return {
    wrapper,
    text: textOf(pre),
    language: layers.map(languageOf).find(Boolean),
    caption: [...titles, title?.textContent].join(' '),
    intro: above?.matches('p, h2, h3, h4, h5') === true ? above.textContent : undefined,
    isSkipped: layers[0]?.closest('.no-run') !== null || hasOptOutComment(wrapper),
  };
}

export function findPageBlocks(root: Element): PageBlock[] {
  return codeElements(root).map((pre) => readBlock(pre, root));
}
