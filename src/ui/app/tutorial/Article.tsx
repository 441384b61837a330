// Renders untrusted Markdown. Its HTML is sanitized, and an image loads only from an approved host.
import { memo, useEffect, useState, type ComponentProps, type MouseEvent } from 'react';
import { Fragment, jsx, jsxs } from 'react/jsx-runtime';
import { toJsxRuntime, type Components } from 'hast-util-to-jsx-runtime';
import { say } from '../../i18n/say.ts';
import { sourceOf } from '../../panels/terminal/addresses.ts';
import { useStoreState } from '../../store/base/store.ts';
import { parseInWorker, type ParseOutcome } from './parse-in-worker.ts';
import { decodeUrlPart, idPrefix, isMarkdown, type Tutorial } from './source.ts';
import { limits } from './article-limits.ts';
import { texts } from './texts.ts';
import type { TutorialStore } from './tutorial-store.ts';

interface Props {
  readonly tutorial: Tutorial;
  readonly store: TutorialStore;
}

function resolve(href: string | undefined, tutorial: Tutorial): URL | undefined {
  const base = tutorial.url ?? new URL(`file:///${tutorial.name}`);
  return href && URL.canParse(href, base) ? new URL(href, base) : undefined;
}

/** Scrolls without navigating, because the page's own fragment may hold the tutorial. */
function jumpToAnchor(event: MouseEvent<HTMLAnchorElement>): void {
  event.preventDefault();

  const name = decodeUrlPart(event.currentTarget.hash.slice(1));
  const target =
    document.getElementById(idPrefix + name) ??
    document.getElementById(idPrefix + name.toLowerCase());
  target?.scrollIntoView();
}

function Link({ tutorial, store, anchor }: Props & { readonly anchor: ComponentProps<'a'> }) {
  const { href, id, children } = anchor;
  if (href?.startsWith('#'))
    return (
      <a id={id} href={href} onClick={jumpToAnchor}>
        {children}
      </a>
    );

  const url = resolve(href, tutorial);
  const isOnSameHost = url?.host === (tutorial.url?.host ?? '');
  // Another chapter opens in place, so that it shares the cluster.
  if (url !== undefined && isOnSameHost && isMarkdown(url.pathname)) {
    const open = () =>
      tutorial.url === undefined
        ? store.openChapter(decodeUrlPart(url.pathname.slice(1)))
        : store.openUrl(url.href).catch(reportError);

    return (
      <button type="button" onClick={open}>
        {children}
      </button>
    );
  }

  // `<a name="x">` is only a target for other links.
  if (url === undefined || !/^https?:$/.test(url.protocol))
    return <span id={id ?? (anchor as { name?: string }).name}>{children}</span>;
  return (
    <a href={url.href} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
}

function Image({ tutorial, store, image }: Props & { readonly image: ComponentProps<'img'> }) {
  const { src, alt = '', width, height } = image;
  const allowedOrigins = useStoreState(store, (state) => state.allowedOrigins);
  const label = say(texts.image({ name: alt || src || '' }));

  const named = resolve(src, tutorial);
  const url = named?.origin === location.origin ? named : named && sourceOf(named.href);
  if (url === undefined) return label;
  if (allowedOrigins.includes(url.origin))
    return (
      <img src={url.href} alt={alt} width={width} height={height} referrerPolicy="no-referrer" />
    );

  const allow = (event: MouseEvent) => {
    // The image may be inside a link.
    event.preventDefault();
    event.stopPropagation();
    store.allow(url.origin);
  };

  return (
    <button type="button" data-blocked-image onClick={allow}>
      {label} · {say(texts.loadImages({ host: url.host }))}
    </button>
  );
}

export const Article = memo(function Article(props: Props) {
  const { markdown } = props.tutorial;
  const [parsed, setParsed] = useState<ParseOutcome>();
  useEffect(() => parseInWorker(markdown, setParsed), [markdown]);
  if (parsed === undefined) return <p aria-busy>{say(texts.reading())}</p>;
  if (parsed === 'too-complex') return <p role="alert">{say(texts.notRendered(limits))}</p>;
  if (parsed === 'no-worker') return <p role="alert">{say(texts.noParser())}</p>;

  const { tree, blocks } = parsed;
  const components: Partial<Components> = {
    a: (anchor) => <Link {...props} anchor={anchor} />,
    img: (image) => <Image {...props} image={image} />,
    pre({ node, children }) {
      const block = blocks.find(({ line }) => line === node?.position?.start.line);
      return (
        <pre
          data-title={block?.caption}
          className={block?.isSkipped && !block.isHtml ? 'no-run' : undefined}
          tabIndex={0}
        >
          {children}
        </pre>
      );
    },
  };

  return (
    <article>{toJsxRuntime(tree, { Fragment, jsx, jsxs, components, passNode: true })}</article>
  );
});
