// Renders untrusted Markdown. Its HTML is dropped and its images become links, so it loads nothing.
import { memo, type ReactNode } from 'react';
import Markdown, { type Components } from 'react-markdown';
import remarkFrontmatter from 'remark-frontmatter';
import remarkGfm from 'remark-gfm';
import { findMarkdownBlocks, markdownParser } from '#tutorial/markdown.ts';
import { say } from '../../i18n/say.ts';
import { isMarkdown, type Tutorial } from './source.ts';
import { texts } from './texts.ts';
import type { TutorialStore } from './tutorial-store.ts';

interface Props {
  readonly tutorial: Tutorial;
  readonly store: TutorialStore;
}

function Link({
  href,
  tutorial,
  store,
  children,
}: Props & { readonly href: string | undefined; readonly children: ReactNode }) {
  const base = tutorial.url ?? new URL(`file:///${tutorial.name}`);
  if (!href || href.startsWith('#') || !URL.canParse(href, base)) return children;

  const url = new URL(href, base);
  // Another chapter opens in place, so that it shares the cluster.
  if (url.host === base.host && isMarkdown(url.pathname)) {
    const open = () =>
      tutorial.url === undefined
        ? store.openChapter(decodeURIComponent(url.pathname.slice(1)))
        : store.openUrl(url.href).catch(reportError);

    return (
      <button type="button" onClick={open}>
        {children}
      </button>
    );
  }

  if (!/^https?:$/.test(url.protocol)) return children;
  return (
    <a href={url.href} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}

export const Article = memo(function Article(props: Props) {
  const { markdown } = props.tutorial;
  const blocks = findMarkdownBlocks(markdownParser().parse(markdown));
  const components: Components = {
    a: ({ href, children }) => (
      <Link {...props} href={href}>
        {children}
      </Link>
    ),
    img: ({ src, alt }) => (
      <Link {...props} href={src}>
        {say(texts.image({ name: alt || src || '' }))}
      </Link>
    ),
    pre({ node, children }) {
      const block = blocks.find(({ line }) => line === node?.position?.start.line);
      return (
        <pre
          data-title={block?.caption}
          className={block?.isSkipped ? 'no-run' : undefined}
          tabIndex={0}
        >
          {children}
        </pre>
      );
    },
  };

  return (
    <article>
      <Markdown remarkPlugins={[remarkFrontmatter, remarkGfm]} components={components} skipHtml>
        {markdown}
      </Markdown>
    </article>
  );
});
