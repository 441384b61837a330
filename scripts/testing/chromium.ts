// Finds the Chromium that Playwright drives. When run as Playwright's global setup, installs one if
// none is found.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { join } from 'node:path';

const windowsFolders = ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].flatMap(
  (name) => process.env[name] ?? [],
);
const usual = [
  // Playwright's own download is this kind too. It has no windows, so it needs less CPU.
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
  '/usr/bin/microsoft-edge',
  ...['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'].flatMap(
    (path) => windowsFolders.map((folder) => join(folder, path)),
  ),
];

/** Chromium renders its own toolbar as web pages, at about 1.5 s of CPU for each test's window. */
const toolbarFeatures = [
  'InitialWebUI',
  'PreloadTopChromeWebUI',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxFullPopup',
  'WebUIOmniboxPopup',
  'WebUIReloadButton',
  'WebUIToolbar',
];
/**
 * Only the last `--disable-features` takes effect, so ours repeats the list from Playwright 1.65.
 */
const playwrightFeatures = [
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
];
export const withoutToolbar = `--disable-features=${[...playwrightFeatures, ...toolbarFeatures].join()}`;

/** Undefined means Playwright's own download. */
export function findChromium(): string | undefined {
  return process.env['CHROMIUM_PATH'] || usual.find((path) => existsSync(path));
}

/** Tries Debian's package, then Playwright's download. */
export default function installChromium(): void {
  if (findChromium() !== undefined || existsSync(chromium.executablePath())) return;

  console.log(
    'The browser tests found no Chrome, Edge or Chromium, so they will install Chromium now.',
  );
  console.log(
    'To use another browser instead, press Ctrl+C, and set CHROMIUM_PATH to its program.',
  );

  const apt = `${process.getuid?.() === 0 ? '' : 'sudo -n '}apt-get -o DPkg::Lock::Timeout=300`;
  const packages = 'chromium chromium-headless-shell fonts-noto-cjk';
  if (existsSync('/usr/bin/apt-get'))
    spawnSync(`${apt} update; ${apt} install -y --no-install-recommends ${packages}`, {
      shell: true,
      stdio: 'inherit',
    });
  if (findChromium() === undefined)
    execFileSync(
      process.execPath,
      ['node_modules/@playwright/test/cli.js', 'install', '--with-deps', 'chromium'],
      { stdio: 'inherit' },
    );
}
