// React's JSX runtime, adapted to a browser's translation. The build uses it for all of `ui/`.
//
// A translator replaces text nodes with elements of its own. React then updates nodes that are gone,
// and crashes when it removes one. Only an element's sole text is safe, because React sets that
// through `textContent`. So once the page is translated, any other text gets an element of its own.
import type { ElementType, Key, ReactElement } from 'react';
import * as react from 'react/jsx-runtime';

export { Fragment } from 'react/jsx-runtime';

type Props = Readonly<Record<string, unknown>>;

const codeTags: ReadonlySet<unknown> = new Set(['code', 'pre', 'kbd', 'samp']);
/** These can't contain a `span`. */
const textOnlyTags: ReadonlySet<unknown> = new Set([
  'option',
  'text',
  'textarea',
  'title',
  'style',
]);
const wrappedComponents = new WeakMap<object, ElementType>();

let wrapsText = false;

/** What was rendered before this call must be mounted again. */
export function setWrapsText(isOn: boolean): void {
  wrapsText = isOn;
}

const isText = (node: unknown): node is string | number =>
  typeof node === 'string' || typeof node === 'number';

/** No style sheet may match it, and a space must not become an item of a grid. */
function spanOf(text: string, key?: Key): ReactElement | null {
  const style = { all: 'unset', display: text.trim() === '' ? 'contents' : 'inline' };
  return text === '' ? null : react.jsx('span', { style, children: text }, key);
}

/** Adjacent texts share a span. Every other child keeps its index, and so its state. */
function wrapText(node: unknown): unknown {
  if (isText(node)) return spanOf(String(node));
  if (!Array.isArray(node)) return node;

  return node.map((child, at) => {
    if (!isText(child)) return wrapText(child);
    if (isText(node[at - 1])) return null;

    let text = '';
    for (let next = at; isText(node[next]); next++) text += node[next];
    return spanOf(text, `text ${at}`);
  });
}

/** A component may return bare text. A proxy keeps its name and its static members. */
function wrapComponent(type: ElementType): ElementType {
  if (typeof type !== 'function') return type;

  const wrapped =
    wrappedComponents.get(type) ??
    new Proxy(type, { apply: (render, self, args) => wrapText(Reflect.apply(render, self, args)) });
  wrappedComponents.set(type, wrapped);
  return wrapped;
}

const adapt = (create: typeof react.jsx) => (type: ElementType, given: Props, key?: Key) => {
  const props: Props = codeTags.has(type) ? { translate: 'no', ...given } : given;
  if (!wrapsText || textOnlyTags.has(type)) return create(type, props, key);

  // A fragment, whose type is a symbol, has no element that could hold a sole text.
  const { children } = props;
  const isExposed = Array.isArray(children) || typeof type === 'symbol';
  return create(
    wrapComponent(type),
    isExposed ? { ...props, children: wrapText(children) } : props,
    key,
  );
};

export const jsx = adapt(react.jsx);
export const jsxs = adapt(react.jsxs);
export const jsxDEV = (type: ElementType, props: Props, key: Key | undefined, isStatic: boolean) =>
  (isStatic ? jsxs : jsx)(type, props, key);
