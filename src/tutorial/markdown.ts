// Reads the code blocks of a Markdown document.
import type { Code, Nodes } from 'mdast';
import remarkFrontmatter from 'remark-frontmatter';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import type { BlockSource } from './block.ts';

export interface MarkdownBlock extends BlockSource {
  /** The 1-based line number of the opening fence. */
  readonly line: number;
  /** The line number of the first line of `text`. */
  readonly textLine: number;
  readonly expectsFailure: boolean;
  /** Whether it's code inside raw HTML, which we don't parse. */
  readonly isHtml?: true;
}

export const markdownParser = () =>
  unified().use(remarkParse).use(remarkFrontmatter, ['yaml', 'toml']);

/**
 * Unindents the contents of MkDocs' admonitions (`!!! note`) and tabs (`=== "Linux"`), so that their
 * fences are read as code. Line numbers stay the same. Tabs are alternatives, so only the first of a
 * group is unindented.
 */
export function unwrapMkDocs(markdown: string): string {
  const container = /^( *)(!!!|\?\?\?\+?|===) +\S.*\n(?:(?:\1 {4}.*| *\r?)(?:\n|$))*/gm;
  let tabsEndAt = -1;

  return markdown.replace(container, (whole: string, _, marker: string, at: number) => {
    const isLaterTab = marker === '===' && at === tabsEndAt;
    if (marker === '===') tabsEndAt = at + whole.length;
    if (isLaterTab) return whole;

    const bodyAt = whole.indexOf('\n') + 1;
    return whole.slice(0, bodyAt) + unwrapMkDocs(whole.slice(bodyAt).replace(/^ {4}/gm, ''));
  });
}

function textOf(node: Nodes): string {
  if ('children' in node) return node.children.map(textOf).join('');
  return 'value' in node ? node.value : '';
}

function readBlock(node: Code, above: readonly Nodes[]): MarkdownBlock {
  const previous = above.at(-1);
  const hasComment = previous?.type === 'html' && /^\s*<!--\s*terrarium:/.test(previous.value);
  const intro = hasComment ? above.at(-2) : previous;
  const [, language, caption] =
    /^([\w-]*):?(.*)/.exec(`${node.lang ?? ''} ${node.meta ?? ''}`) ?? [];
  const marks = `${caption} ${hasComment ? previous.value : ''}`;
  const { start = { line: 0 }, end = start } = node.position ?? {};
  // An indented block has no fences.
  const isFenced = end.line - start.line >= node.value.split('\n').length;

  return {
    line: start.line,
    textLine: start.line + Number(isFenced),
    text: node.value,
    language,
    caption,
    intro: intro?.type === 'paragraph' || intro?.type === 'heading' ? textOf(intro) : undefined,
    isSkipped: /\bno-run\b/.test(marks),
    expectsFailure: /\bexpect-failure\b/.test(marks),
  };
}

/** All code blocks in document order, including those in lists and quotes. */
export function findMarkdownBlocks(tree: Nodes): MarkdownBlock[] {
  if (tree.type === 'html' && /<pre\b|```/.test(tree.value) && !tree.value.startsWith('<!--')) {
    const line = tree.position?.start.line ?? 0;
    const text = tree.value;
    return [{ line, textLine: line, text, isSkipped: true, isHtml: true, expectsFailure: false }];
  }

  if (!('children' in tree)) return [];

  const children: readonly Nodes[] = tree.children;
  return children.flatMap((child, at) =>
    child.type === 'code'
      ? readBlock(child, children.slice(Math.max(0, at - 2), at))
      : findMarkdownBlocks(child),
  );
}
