// Drops local files or folders on the page, as a user would.
import type { Page } from '@playwright/test';

export async function drop(page: Page, ...files: string[]): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devtools.send('Input.dispatchDragEvent', {
      type,
      x: 800,
      y: 400,
      data: { items: [], files, dragOperationsMask: 1 },
    });
}
