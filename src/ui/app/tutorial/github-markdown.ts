// The plugins that render Markdown as GitHub does, and the rules that make its HTML safe.
import rehypeRaw from 'rehype-raw';
import rehypeSanitize, { defaultSchema, type Options as Schema } from 'rehype-sanitize';
import rehypeSlug from 'rehype-slug';
import remarkFrontmatter from 'remark-frontmatter';
import remarkGfm from 'remark-gfm';
import { remarkAlert } from 'remark-github-blockquote-alert';
import remarkParse from 'remark-parse';
import remarkRehype from 'remark-rehype';
import { unified } from 'unified';
import { idPrefix } from './source.ts';

const alertClass: [string, RegExp] = ['className', /^markdown-alert/];

/** The default schema is GitHub's. */
const schema: Schema = {
  ...defaultSchema,
  clobberPrefix: idPrefix,
  // A `source` would load an image without the reader's consent.
  tagNames: defaultSchema.tagNames?.filter((name) => name !== 'source'),
  strip: ['script', 'style'],
  attributes: { ...defaultSchema.attributes, div: [alertClass], p: [alertClass] },
};

export const githubMarkdown = unified()
  .use(remarkParse)
  .use([remarkFrontmatter, remarkGfm, remarkAlert])
  .use(remarkRehype, { allowDangerousHtml: true })
  .use([rehypeRaw, rehypeSlug])
  // The sanitizer must come last.
  .use(rehypeSanitize, schema);
