// Arrow key navigation in the graph. Focus moves to the nearest element in that direction, and the
// whole graph is a single tab stop.
import type { Page } from '../store/page.ts';
import { landPods } from './fly-pods.ts';

const directions: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

export function moveAmongElements(
  page: Page,
  event: React.KeyboardEvent,
  wrapper: HTMLElement | null,
): void {
  if (wrapper === null || event.altKey || event.ctrlKey || event.metaKey) return;

  const focused =
    document.activeElement instanceof HTMLElement &&
    document.activeElement.dataset['thing'] !== undefined
      ? document.activeElement
      : undefined;

  if (event.code === 'Escape' && focused !== undefined) {
    // The key also reaches shortcuts.ts, which closes the inspector or the story.
    wrapper.tabIndex = 0;
    wrapper.focus();
    return;
  }

  if (
    (event.code === 'ContextMenu' ||
      (event.shiftKey && event.code === 'F10') ||
      event.code === 'KeyM') &&
    focused !== undefined
  ) {
    event.preventDefault();

    const rect = focused.getBoundingClientRect();
    page.view.openMenu(focused.dataset['thing'] ?? '', rect.left + rect.width / 2, rect.bottom);
    return;
  }

  // During a story, left and right mean Back and Next.
  if (
    page.story.state.openStory !== undefined &&
    (event.code === 'ArrowLeft' || event.code === 'ArrowRight')
  )
    return;

  // Enter moves into the picture. On a control inside it, Enter belongs to that control.
  const direction = directions[event.code];
  if (direction === undefined && !(event.code === 'Enter' && event.target === wrapper)) return;
  event.preventDefault();
  event.stopPropagation();

  const items = [...wrapper.querySelectorAll<HTMLElement>('button[data-thing]')];
  if (focused === undefined || direction === undefined) {
    (items.find((item) => item.dataset['thing'] === page.view.state.selected) ?? items[0])?.focus();
    return;
  }

  landPods();

  const [dx, dy] = direction;
  const from = middle(focused);
  let best: HTMLElement | undefined;
  let least = Infinity;
  for (const item of items) {
    if (item === focused) continue;

    const to = middle(item);
    const ahead = (to.x - from.x) * dx + (to.y - from.y) * dy;
    const aside = Math.abs((to.x - from.x) * dy) + Math.abs((to.y - from.y) * dx);
    if (ahead < 4) continue;

    const cost = ahead + aside * 2.2;
    if (cost < least) {
      least = cost;
      best = item;
    }
  }

  best?.focus();
}

function middle(element: HTMLElement): { readonly x: number; readonly y: number } {
  const rect = element.getBoundingClientRect();
  return { x: rect.left + rect.width / 2, y: rect.top + rect.height / 2 };
}
