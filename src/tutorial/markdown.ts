// Reads the code blocks of a Markdown document.
import type { Code, Nodes } from 'mdast';
import remarkFrontmatter from 'remark-frontmatter';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import type { BlockSource } from './block.ts';

export interface MarkdownBlock extends BlockSource {
  /** The 1-based line number of the opening fence. */
  readonly line: number;
  readonly expectsFailure: boolean;
}

export const markdownParser = () =>
  unified().use(remarkParse).use(remarkFrontmatter, ['yaml', 'toml']);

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
  return {
    line: node.position?.start.line ?? 0,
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
  if (!('children' in tree)) return [];

  const children: readonly Nodes[] = tree.children;
  return children.flatMap((child, at) =>
    child.type === 'code'
      ? readBlock(child, children.slice(Math.max(0, at - 2), at))
      : findMarkdownBlocks(child),
  );
}
