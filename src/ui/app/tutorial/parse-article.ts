// Turns untrusted Markdown into a sanitized tree that the page can afford to show. Some texts take
// minutes to parse, so call this only in a worker (`parse-in-worker.ts`).
import type { Element, Nodes, Root } from 'hast';
import { findMissingImages, parseBlocks } from '#tutorial/block.ts';
import { clusterSizeFor } from '#tutorial/cluster-size.ts';
import {
  findMarkdownBlocks,
  markdownParser,
  unwrapMkDocs,
  type MarkdownBlock,
} from '#tutorial/markdown.ts';
import { githubMarkdown } from './github-markdown.ts';
import { limits } from './article-limits.ts';

export interface ParsedArticle {
  readonly tree: Root;
  readonly blocks: readonly MarkdownBlock[];
}

function elementsIn(node: Nodes, depth = 0): Element[] {
  if (depth > limits.depth) throw new Error('nested too deeply');

  const inner =
    'children' in node ? node.children.flatMap((child) => elementsIn(child, depth + 1)) : [];

  return node.type === 'element' ? [node, ...inner] : inner;
}

const textOf = (node: Nodes): string =>
  'children' in node
    ? node.children.map(textOf).join('')
    : ((node as { value?: string }).value ?? '');

/** @throws if the article exceeds a limit. */
export function parseArticle(text: string): ParsedArticle {
  const markdown = unwrapMkDocs(text);
  const blocks = findMarkdownBlocks(markdownParser().parse(markdown));
  const tree = githubMarkdown.runSync(githubMarkdown.parse(markdown), markdown);

  const elements = elementsIn(tree);
  const code = elements.filter(({ tagName }) => tagName === 'pre');
  if (elements.length > limits.elements || code.length > limits.codeBlocks)
    throw new Error('too large');

  // The page searches the rendered text with regular expressions. Try that here first.
  const beganMs = performance.now();
  const sources = [...blocks, ...code.map((pre) => ({ text: textOf(pre) }))];
  parseBlocks(sources);
  findMissingImages(sources);
  clusterSizeFor(textOf(tree));
  if (performance.now() - beganMs > limits.searchMs) throw new Error('too slow to search');

  return { tree, blocks };
}
