// apt-get and apk inside a container. Every container has all applets, so a package of applets
// counts as installed. Other packages don't exist.
import { readOptions } from '#client/options.ts';
import type { ExitCode, Host } from '#kernel/host.ts';
import { installedPackagesFile } from '#images/families.ts';
import { simple } from './applet.ts';

export const present: ReadonlySet<string> = new Set(
  `apt-transport-https bash bash-completion bind-tools bind9-dnsutils busybox-extras ca-certificates coreutils curl dnsutils gawk grep iproute2 iputils iputils-ping net-tools
  gettext gettext-base gnupg gnupg2 gpg jq nano netcat netcat-openbsd netcat-traditional openssl procps sed tar telnet tree vim wget`.split(
    /\s+/,
  ),
);
const hint =
  'Terrarium has no package mirror. Containers hold curl, wget, dig, nc, ping and other small tools already.\n';

/** The options of apt-get and apt. */
export const aptOptions =
  'y|yes|assume-yes q|quiet o= no-install-recommends allow-change-held-packages allow-downgrades';

function recordInstalled({ disk }: Host, names: readonly string[]): void {
  if (disk.refusesWrite(installedPackagesFile) !== undefined) return;
  disk.write(
    installedPackagesFile,
    `${disk.readText(installedPackagesFile) ?? ''}${names.join('\n')}\n`,
  );
}

export function aptInContainer(host: Host, args: readonly string[]): ExitCode {
  const { output } = host;
  const [verb, ...names] = readOptions(args, aptOptions).operands;
  output.write('Reading package lists... Done\n');
  if (verb !== 'install') return 0;

  const missing = names.find((name) => !present.has(name));
  if (missing !== undefined) {
    output.error(`E: Unable to locate package ${missing}\n${hint}`);
    return 100;
  }

  recordInstalled(host, names);
  for (const name of names) output.write(`${name} is already the newest version.\n`);
  output.write('0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n');
  return 0;
}

export const apk = simple('apk', (host, args) => {
  const { user, output } = host;
  if (user.uid !== 0) {
    output.error('ERROR: Unable to lock database: Permission denied\n');
    return 99;
  }

  const [verb, ...names] = readOptions(
    args,
    'no-cache U|update|update-cache q|quiet no-progress t|virtual=',
  ).operands;
  const missing = verb === 'add' ? names.find((name) => !present.has(name)) : undefined;
  if (missing === undefined && verb === 'add') recordInstalled(host, names);
  if (missing === undefined) output.write(`OK: ${present.size} packages\n`);
  else output.error(`ERROR: unable to select packages:\n  ${missing} (no such package)\n${hint}`);
  return missing === undefined ? 0 : 1;
});
