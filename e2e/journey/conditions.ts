// The conditions that real visitors have. docs/accessibility.md says how close each imitation is.
import { AxeBuilder } from '@axe-core/playwright';
import type { BrowserContextOptions, Page } from '@playwright/test';
import { expect } from '../helpers/page.ts';
import type { Input, Visitor } from './visitor.ts';

export interface Condition {
  readonly name: string;
  readonly input?: Input;
  readonly size?: readonly [width: number, height: number];
  /** What an on-screen keyboard leaves of the window. */
  readonly typingHeight?: number;
  readonly options?: BrowserContextOptions;
  /** Loads everything at 1.6 Mbit/s, so a panel can be asked for before its code has arrived. */
  readonly isSlow?: boolean;
  /** Also waits for the announcements that take turns. */
  readonly listens?: boolean;
  readonly beforeLoad?: (page: Page) => Promise<unknown>;
  readonly afterLoad?: (visitor: Visitor) => Promise<unknown>;
  readonly afterStage?: (visitor: Visitor, stage: string) => Promise<unknown>;
}

/** Runs in the page. Like a browser's translation, it replaces each text node, also later ones. */
function translate(): void {
  const replaceIn = (node: Node): void => {
    if (!(node instanceof Text)) return [...node.childNodes].forEach(replaceIn);

    const parent = node.parentElement;
    if (parent?.translate !== true || parent.closest('font, script, style, option') !== null)
      return;
    if (node.data.trim() !== '')
      node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }));
  };

  replaceIn(document.body);
  new MutationObserver((mutations) => {
    for (const { addedNodes } of mutations) addedNodes.forEach(replaceIn);
  }).observe(document.body, { childList: true, subtree: true });
}

/** Runs in the page. Like a phone's keyboard, it shrinks only the visual viewport. */
export function imitateKeyboard(typingHeight: number): void {
  let isOpen = false;
  Object.defineProperty(visualViewport, 'height', {
    get: () => (isOpen ? typingHeight : innerHeight),
  });

  const update = () => {
    const wasOpen = isOpen;
    isOpen = document.activeElement?.matches(':read-write') === true;
    if (isOpen !== wasOpen) visualViewport?.dispatchEvent(new Event('resize'));
  };

  for (const type of ['focusin', 'focusout']) addEventListener(type, () => setTimeout(update, 50));
}

/** Runs in the page. */
function denyStorage(): void {
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
    Object.defineProperty(window, name, {
      get() {
        throw new DOMException('denied', 'SecurityError');
      },
    });
}

async function tabPastMonaco(visitor: Visitor): Promise<void> {
  await visitor.tabsTo('[data-editor]');
  await expect(visitor.find('[data-editor="monaco"]')).toBeVisible({ timeout: 90_000 });
  for (const end of ['[data-play-pause]', '[data-more]', '[data-play-pause]'])
    await visitor.tabsTo(end);

  await expect(visitor.find('[data-file-name]')).toHaveAttribute('data-marked', 'false');
}

async function expectOnlyProseTranslated({ page }: Visitor): Promise<void> {
  await expect(page.locator('button font').first()).toBeAttached();
  await expect(
    page.locator(':is(code, pre, [data-pod], [data-file-name], .monaco-editor) font'),
  ).toHaveCount(0);
}

/** The notice stays open through Apply and Step through, whose buttons it must not cover. */
async function closeStorageNotice(visitor: Visitor, stage: string): Promise<void> {
  const notice = '[data-kept="unsaved"]';
  if (['arrive', 'edit', 'apply', 'step through'].includes(stage)) return;

  if (stage === 'service') {
    await visitor.sees('[data-more]');
    await visitor.presses(`${notice} button[aria-label]`);
  }

  await expect(visitor.find(notice)).toBeHidden();
  // The notice about a lesson's progress would say the same again.
  expect(await visitor.page.getByText('storage may be full').count()).toBe(0);
}

async function expectWcag({ page }: Visitor): Promise<void> {
  const violations = async () => {
    // axe would wait forever for the Browser's page, whose sandbox runs no scripts.
    const axe = new AxeBuilder({ page }).setLegacyMode().options({ iframes: false });
    const found = await axe
      .withTags(['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'])
      .analyze();

    return found.violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
  };

  // The map's small targets are a known gap. A line of the log is only small while it's half scrolled away.
  const isExempt = (found: string) =>
    /^target-size: .*(data-(system-pods|namespace|thing)=|<time>)/.test(found);
  await expect.poll(async () => (await violations()).filter((each) => !isExempt(each))).toEqual([]);
  await expect(page.locator('[role="application"] [role="application"]')).toHaveCount(0);
  expect(await page.locator('body').ariaSnapshot(), 'an unnamed image').not.toMatch(/- img$/m);
}

async function expectOutlines(visitor: Visitor, stage: string): Promise<void> {
  if (stage !== 'lost worker') return;

  await expect(visitor.find('[data-machine]')).not.toHaveCSS('box-shadow', 'none');
  await expect(visitor.find('[data-tab][aria-pressed="true"]')).toHaveCSS('outline-style', 'solid');
  await expect(visitor.find('[data-outage]')).toHaveCSS('forced-color-adjust', 'none');
}

async function goOffline({ page }: Visitor): Promise<void> {
  await page.waitForFunction(() => performance.getEntriesByName('prefetch-end').length > 0);
  await page.context().setOffline(true);
}

export const conditions: readonly Condition[] = [
  { name: 'by keyboard', input: 'keyboard', afterLoad: tabPastMonaco },
  {
    name: 'translated @long',
    afterLoad: ({ page }) => page.evaluate(translate),
    afterStage: expectOnlyProseTranslated,
  },
  {
    name: 'on a small phone',
    input: 'touch',
    size: [360, 640],
    typingHeight: 330,
    options: { locale: 'ko-KR' },
  },
  { name: 'on a phone on its side @long', input: 'touch', size: [844, 390] },
  { name: 'at 200% @long', size: [683, 325] },
  {
    name: 'without storage @long',
    input: 'touch',
    size: [360, 640],
    typingHeight: 330,
    beforeLoad: (page) => page.addInitScript(denyStorage),
    afterStage: closeStorageNotice,
  },
  {
    name: 'in forced colors @long',
    options: { colorScheme: 'dark' },
    beforeLoad: (page) => page.emulateMedia({ forcedColors: 'active' }),
    afterStage: expectOutlines,
  },
  { name: 'with a screen reader @long', input: 'keyboard', listens: true, afterStage: expectWcag },
  { name: 'offline @long', afterLoad: goOffline },
  { name: 'on a slow connection @long', isSlow: true },
];
