// A visitor who has only real keys, taps or clicks, and the checks of what they can see.
import type { Locator, Page } from '@playwright/test';
import { expect } from '../helpers/page.ts';
import { tapOnce } from '../helpers/tap.ts';

export type Input = 'mouse' | 'keyboard' | 'touch';

const maxTabStops = 120;

/** Runs in the page. Returns what hides an element's middle or one of its edges, if anything. */
function findCover(element: Element): string | undefined {
  const { left, top, width, height } = element.getBoundingClientRect();
  if (width < 4 || height < 4) return 'it has no size';

  for (const [across, down] of [
    [0.5, 0.5],
    [0.5, 0.2],
    [0.5, 0.8],
    [0.2, 0.5],
    [0.8, 0.5],
  ] as const) {
    const [x, y] = [left + across * width, top + down * height];
    if (y > (visualViewport?.height ?? innerHeight)) return 'it is below the visible area';

    const hit = document.elementsFromPoint(x, y).find((each) => !each.closest('[data-dots]'));
    if (hit === undefined) return 'it is outside the window';
    if (!element.contains(hit)) return hit.outerHTML.slice(0, 200);
  }

  return undefined;
}

/** Runs in the page. */
function keyTowards([element]: Element[]): string | undefined {
  const focused = document.activeElement ?? document.body;
  if (element === undefined || element.contains(focused)) return undefined;

  const isAhead = focused.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING;
  return isAhead ? 'Tab' : 'Shift+Tab';
}

export class Visitor {
  readonly page: Page;
  readonly input: Input;

  constructor(page: Page, input: Input) {
    this.page = page;
    this.input = input;
  }

  find(selector: string): Locator {
    return this.page.locator(`:is(${selector}):not([inert] *):visible`).first();
  }

  /** Without scrolling. */
  async sees(selector: string): Promise<void> {
    await expect(this.find(selector)).toBeVisible();
    await expect
      .poll(() => this.find(selector).evaluate(findCover), `${selector} is in view`)
      .toBeUndefined();
  }

  /** In a pane that may have to be scrolled. */
  async reaches(selector: string): Promise<void> {
    await expect(async () => {
      await this.find(selector).scrollIntoViewIfNeeded();
      expect(await this.find(selector).evaluate(findCover), selector).toBeUndefined();
    }).toPass({ timeout: 60_000 });
  }

  async tabsTo(selector: string): Promise<void> {
    const target = this.find(selector);
    await expect(target).toBeVisible();

    for (let stops = 0; stops < maxTabStops; stops++) {
      const key = await target.evaluateAll(keyTowards);
      if (key === undefined) return;
      await this.page.keyboard.press(key);
    }

    throw new Error(`Tab never reaches ${selector}`);
  }

  /** Puts the cursor into a field. */
  async enters(selector: string): Promise<void> {
    if (this.input === 'keyboard') await this.tabsTo(selector);
    else if (this.input === 'touch') await tapOnce(this.find(selector));
    else await this.find(selector).click();
  }

  async presses(selector: string): Promise<void> {
    await expect(this.find(selector)).toBeEnabled({ timeout: 90_000 });
    await this.enters(selector);
    if (this.input !== 'keyboard') return;

    await this.sees(selector);
    await this.page.keyboard.press('Enter');
  }

  async opens(tab: string): Promise<void> {
    const button = `[data-tab="${tab}"]`;
    if ((await this.find(button).getAttribute('aria-pressed')) !== 'true')
      await this.presses(button);
  }

  async hasFocusIn(selector: string): Promise<void> {
    await expect(this.find(`:is(${selector}):focus-within`), 'the focus').toBeVisible();
  }

  /** Checks that a screen reader has got, or gets, an element's current words, apart from its counters. */
  async hears(selector: string): Promise<void> {
    const isSpoken = (element: Element) => {
      const gist = (text: string) => text.replaceAll(/[\d.,:]+/g, '');
      return (Reflect.get(window, 'spoken') as string[]).some((text) =>
        gist(text).includes(gist(element.textContent)),
      );
    };

    await expect
      .poll(() => this.find(selector).evaluate(isSpoken), `${selector} is announced`)
      .toBe(true);
  }
}

/** Runs in the page, before it loads. Collects the announcements in `window.spoken`. */
export function listen(): void {
  const spoken: string[] = [];
  Object.assign(window, { spoken });
  new MutationObserver((mutations) => {
    for (const { target, addedNodes } of mutations)
      if (addedNodes.length > 0 && target instanceof Element && target.matches('[data-announcer]'))
        spoken.push(target.textContent);
  }).observe(document, { childList: true, subtree: true });
}
