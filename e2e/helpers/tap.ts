// A test taps faster than a person. The browser would take two taps in one place for a double tap,
// whose second half the page ignores.
import type { Locator, Page } from '@playwright/test';

/** Makes the next tap a gesture of its own. A canceled touch resets the browser's count of taps. */
export async function endGesture(page: Page, at = { x: 1, y: 1 }): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  const touchPoints = [at];
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints });
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchCancel', touchPoints: [] });
  await devtools.detach();
}

export async function tapOnce(target: Locator): Promise<void> {
  // A touch outside an open menu would close it.
  const isInMenu = await target.evaluate((element) => element.closest('[role="menu"]') !== null);
  const box = isInMenu ? await target.boundingBox() : null;
  const center = box === null ? undefined : { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  await endGesture(target.page(), center);
  await target.tap();
}
