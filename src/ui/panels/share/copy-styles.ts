// Copies the page's styles into the preview frame. The page downloads them itself: under a service
// worker, Firefox fails to load a <link> in a `srcdoc` frame.

/** A style sheet's text with absolute URLs. Rejects if it can't be downloaded. */
export async function fetchStyleSheet(href: string): Promise<string> {
  const response = await fetch(href);
  if (!response.ok) throw new Error(`${href}: HTTP ${response.status}`);
  // The build writes every reference to a file as `url(./name)`.
  return (await response.text()).replaceAll(/(?<=url\(["']?)\.\//g, () => new URL('.', href).href);
}

/** The link of a part that failed to load stays in the page, as Monaco's does offline. */
function hasRules({ sheet }: HTMLLinkElement): boolean {
  try {
    return (sheet?.cssRules.length ?? 0) > 0;
  } catch {
    return false;
  }
}

const textOf = (link: HTMLLinkElement): Promise<string> =>
  fetchStyleSheet(link.href).catch((error: unknown) => {
    if (hasRules(link)) throw error;
    return '';
  });

/**
 * Adds the style sheets that the preview is missing; the page gains more as its lazy parts load.
 * Rejects if one is unavailable, because the picture would be wrong without it.
 */
export async function copyStyles(preview: Document): Promise<void> {
  const copied = new Set(
    [...preview.querySelectorAll('style')].map(({ dataset }) => dataset['source']),
  );
  const missing = [...document.head.querySelectorAll('style, link[rel="stylesheet"]')].filter(
    (sheet) => !copied.has(sheet.outerHTML),
  );
  const copies = missing.map(async (sheet) => {
    const copy = preview.createElement('style');
    copy.dataset['source'] = sheet.outerHTML;
    copy.textContent = sheet instanceof HTMLLinkElement ? await textOf(sheet) : sheet.textContent;

    return copy;
  });
  preview.head.append(...(await Promise.all(copies)));
}
