// The plugins that render Markdown as GitHub does, and the rules that make its HTML safe.
import type { Options } from 'react-markdown';
import rehypeRaw from 'rehype-raw';
import rehypeSanitize, { defaultSchema, type Options as Schema } from 'rehype-sanitize';
import rehypeSlug from 'rehype-slug';
import remarkFrontmatter from 'remark-frontmatter';
import remarkGfm from 'remark-gfm';
import { remarkAlert } from 'remark-github-blockquote-alert';

/** The sanitizer puts this before every id, so that a document can't shadow the page's own names. */
export const idPrefix = 'user-content-';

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

export const githubMarkdown: Options = {
  remarkPlugins: [remarkFrontmatter, remarkGfm, remarkAlert],
  // The sanitizer must come last.
  rehypePlugins: [rehypeRaw, rehypeSlug, [rehypeSanitize, schema]],
};
