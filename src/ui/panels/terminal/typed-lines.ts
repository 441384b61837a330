// The half-typed line of each terminal. It survives closing the panel and reloading.
import type { Page } from '../../store/page.ts';
import { Store } from '../../store/base/store.ts';
import type { TerminalId } from '../../store/mirror/terminal-store.ts';
import { lineOf, type Line } from './line-editor.ts';
import { stored } from '../../storage/registry.ts';
import { mapValues } from '../../storage/kind.ts';

/** `page.part(TypedLines)`. */
export class TypedLines extends Store<Readonly<Record<TerminalId, Line>>> {
  private readonly page: Page;
  /** The terminal whose input had focus when the current React commit removed it. */
  private moving: TerminalId | undefined;

  constructor(page: Page) {
    super(mapValues(page.storage.read(stored.typedLines), (text) => lineOf(text)));
    this.page = page;
  }

  set(id: TerminalId, line: Line): void {
    this.setState({ [id]: line });
    this.page.storage.update(stored.typedLines, (texts) => ({ ...texts, [id]: line.text }));
  }

  /**
   * Keeps focus in a terminal that the layout moves to another pane, which replaces its input.
   * Otherwise the next keys would be lost, or act as shortcuts. Call it from a layout effect, and
   * return its result as the cleanup.
   */
  carryFocus(id: TerminalId, input: HTMLElement | null): () => void {
    if (this.moving === id) input?.focus({ preventScroll: true });
    return () => {
      if (document.activeElement !== input) return;
      this.moving = id;
      // A terminal that was closed instead must not take focus when it reopens.
      queueMicrotask(() => (this.moving = undefined));
    };
  }
}
