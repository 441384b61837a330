// Builds elements without HTML strings or inline styles, so that a strict CSP allows them.
import { ignoreRepeatedGestures } from '../../../design/one-action.ts';

export type Child = Node | string | false | undefined;

export const present = (children: readonly Child[]): (Node | string)[] =>
  children.filter((child) => child !== false && child !== undefined);

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  attributes: Readonly<Record<string, string>> = {},
  ...children: Child[]
): HTMLElementTagNameMap[Tag] {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...present(children));
  return made;
}

export function button(label: string, onClick: () => void, kind = 'plain'): HTMLButtonElement {
  const made = element('button', { type: 'button', class: kind }, label);
  made.addEventListener('click', onClick);
  return made;
}

/** An element whose content and styles are isolated from the page. */
export function shadowHost(tag: string, styles: CSSStyleSheet, content: Node): HTMLElement {
  const host = document.createElement(tag);
  const root = host.attachShadow({ mode: 'open' });
  root.adoptedStyleSheets = [styles];
  root.append(content);
  ignoreRepeatedGestures(root);
  // The page can't tell that a field has focus, so `/` would open its search.
  for (const type of ['keydown', 'keypress', 'keyup'])
    root.addEventListener(type, (event) => {
      if (!(event.target instanceof HTMLButtonElement)) event.stopPropagation();
    });
  return host;
}
