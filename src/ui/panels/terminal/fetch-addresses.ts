// Fetches the addresses of a typed line from the real internet. The files become a part of that
// line's input, so a replay needs no network.
import { t } from 'i18next';
import type { Download } from '#actions/command.ts';
import { ByteTextDecoder } from '#api/meta/byte-text.ts';
import { addressesIn, sourceOf } from './addresses.ts';
import { ownManifestFor } from './release-files.ts';
import type { Page } from '../../store/page.ts';

/** Asks the person whether the page may fetch from this host. */
export type Ask = (host: string) => Promise<boolean>;

const maxMegabytes = 2;
const patienceMs = 20_000;

/** The hosts that the person has allowed. They are forgotten with the page. */
class AllowedHosts {
  readonly names = new Set<string>();
}

class FetchProblem extends Error {}

async function get(url: URL): Promise<string> {
  const { host } = url;
  // A redirect could lead to a host that nobody has allowed.
  const options = {
    credentials: 'omit',
    redirect: 'error',
    referrerPolicy: 'no-referrer',
    signal: AbortSignal.timeout(patienceMs),
  } as const;
  const response = await fetch(url, options);
  if (!response.ok)
    throw new FetchProblem(t('fetch.status', { ns: 'desk', host, status: response.status }));
  const reader = response.body?.getReader();
  const decoder = new ByteTextDecoder();
  let text = '';
  for (let bytes = 0; ;) {
    const piece = (await reader?.read())?.value;
    if (piece === undefined) return text + decoder.decode(new Uint8Array(), true);
    bytes += piece.length;
    if (bytes > maxMegabytes * 2 ** 20) {
      reader?.cancel().catch(() => undefined);
      throw new FetchProblem(t('fetch.tooLarge', { ns: 'desk', host, megabytes: maxMegabytes }));
    }
    text += decoder.decode(piece);
  }
}

/**
 * An address that is not fetched is left to the simulation, where the command fails as on a machine
 * without internet.
 */
export async function fetchAddresses(
  page: Page,
  line: string,
  machine: string,
  ask: Ask,
): Promise<readonly Download[]> {
  const allowedHosts = page.part(AllowedHosts).names;
  const downloads: Download[] = [];
  for (const url of page.can.fetchFromInternet ? addressesIn(line) : []) {
    const own = await ownManifestFor(url);
    if (own !== undefined) {
      page.notices.showNews(t('fetch.standsIn', { ns: 'desk' }));
      downloads.push({ url, text: own });
      continue;
    }
    const source = sourceOf(url);
    if (
      source === undefined ||
      (await page.session.query({ query: 'knows-host', machine, name: new URL(url).hostname })) !==
        false
    )
      continue;
    if (!allowedHosts.has(source.host) && !(await ask(source.host))) continue;
    allowedHosts.add(source.host);
    page.notices.showNews(t('fetch.started', { ns: 'desk', host: source.host }));
    try {
      downloads.push({ url, text: await get(source) });
    } catch (error) {
      page.notices.showProblem(
        error instanceof FetchProblem
          ? error.message
          : t('fetch.failed', { ns: 'desk', host: source.host }),
      );
    }
  }
  return downloads;
}
