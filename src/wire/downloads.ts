// Files from the real internet. No simulated program can fetch one. The page does, before it runs
// the line that names the address, and leaves the file on the machine for curl, wget and kubectl to
// find (decision 442).
import type { Disk } from '#kernel/host.ts';
import { findInHosts } from './dns-resolver.ts';

export const downloadPath = (url: string): string =>
  `/var/cache/terrarium/${url.replaceAll('%', '%25').replaceAll('/', '%2F')}`;

/** Whether a machine with this hosts file takes the name for a part of the simulation. */
export const isSimulatedName = (hostsFile: unknown, name: string): boolean =>
  typeof hostsFile === 'string' && findInHosts(hostsFile, name).length > 0;

/**
 * The file that the page has fetched from this address; undefined if it has not, or if the name
 * belongs to the simulation.
 */
export function readDownload(disk: Disk, url: string): string | undefined {
  const text = disk.readText(downloadPath(url));
  return text === undefined || isSimulatedName(disk.read('/etc/hosts'), url.split('/')[2] ?? '')
    ? undefined
    : text;
}
