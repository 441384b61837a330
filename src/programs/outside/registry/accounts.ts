// The users of a registry. There is no sign-up: a user's first `docker login` sets the password.
import type { Disk } from '#kernel/host.ts';

/**
 * Optional file of private prefixes, one per line: `docker.io/acme/ user:password`. It overrides
 * the logins.
 */
const privatePath = '/etc/registry/private';
/** Holds a file `SITE/USER` with each user's `user:password`. */
const accountFolder = '/etc/registry/accounts';
/** The same, for expired passwords. The `expire-passwords` action moves the files here. */
const expiredFolder = '/etc/registry/expired';

export const userOf = (credentials: string): string => credentials.split(':')[0] ?? '';

function privatePrefixes(
  disk: Disk,
): readonly { readonly prefix: string; readonly account: string }[] {
  const lines = (disk.readText(privatePath) ?? '').matchAll(/^ *(\S+) +(\S+)/gm);
  return [...lines].map(([, prefix = '', account = '']) => ({ prefix, account }));
}

/**
 * The only `user:password` that may use the repository `full` (`docker.io/acme/web`), if the
 * machine's file specifies one.
 */
export function findOwner(disk: Disk, full: string): string | undefined {
  return privatePrefixes(disk).find(({ prefix }) => full.startsWith(prefix))?.account;
}

const fileOf = (site: string, credentials: string): string =>
  `${site}/${encodeURIComponent(userOf(credentials))}`;

/** `credentials` is `user:password`. Any password is accepted for a user who is new to the site. */
export function isWrongPassword(disk: Disk, site: string, credentials: string): boolean {
  const owners = privatePrefixes(disk).filter(
    ({ prefix, account }) =>
      prefix.startsWith(`${site}/`) && userOf(account) === userOf(credentials),
  );
  if (owners.length > 0) return owners.every(({ account }) => account !== credentials);

  const present = disk.readText(`${accountFolder}/${fileOf(site, credentials)}`);
  return present === undefined
    ? disk.readText(`${expiredFolder}/${fileOf(site, credentials)}`) === credentials
    : present !== credentials;
}

export function rememberLogin(disk: Disk, site: string, credentials: string): void {
  disk.write(`${accountFolder}/${fileOf(site, credentials)}`, credentials);
}
