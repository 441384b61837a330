// Decides which uploaded files are saved to the laptop, and unpacks zip files.
import type { HomeFile } from '#actions/command.ts';
import { isPrivateKey, isPrivateName } from '#actions/credentials.ts';
import { textOfFile } from '#actions/file-text.ts';
import { isChartArchive, isHomeName } from '#actions/home.ts';
import { isBinary } from '#lib/byte-text.ts';

export interface Incoming {
  /** Includes the folders that it was uploaded in. */
  readonly name: string;
  readonly size: number;
  readonly bytes: () => Promise<Uint8Array>;
}

export interface SkippedInput {
  readonly name: string;
  readonly why: 'private' | 'large' | 'binary' | 'encoding' | 'unreadable';
}

/** Every file becomes part of the run, which is saved on each input. A large chart can be 8 MB. */
export const limits = {
  fileBytes: 8 * 2 ** 20,
  allBytes: 16 * 2 ** 20,
  files: 1000,
  zipBytes: 50 * 2 ** 20,
};

/** Called before a file is read, though not before each. */
type Progress = (done: number, count: number) => void;

export class TooMuch extends Error {}

/** The laptop's own settings, such as `.kube/config`. */
const settings = /^\.([^/]+\/|bashrc$)/;
const unwanted = /(^|\/)(\.git|__MACOSX|\.DS_Store)(\/|$)/;
/** Folders that are skipped without being read or mentioned. */
export const isUnwanted = (name: string): boolean => unwanted.test(name);

/** `env` or `vendor` may also hold the user's own manifests, so those need a package manager's file. */
const dependencyFolders = [
  /^((?:[^/]+\/)*?(?:node_modules|bower_components|\.?venv|site-packages|__pycache__|\.terraform|\.tox|\.gradle))\//,
  /^(.+\/[^/]+)\/pyvenv\.cfg$/,
  /^((?:.+\/)?vendor)\/(?:modules\.txt|autoload\.php)$/,
];

/** The folder of installed packages that this file gives away, if any. */
export const dependencyFolderOf = (name: string): string | undefined =>
  dependencyFolders.map((pattern) => pattern.exec(name)?.[1]).find(Boolean);

/** Reading a file is mostly waiting, so this many are read at once. */
const batchSize = 100;

class Intake {
  readonly files: HomeFile[] = [];
  readonly leftOut: SkippedInput[] = [];
  /** The skipped files that may contain passwords. */
  readonly withheld: HomeFile[] = [];
  /** The skipped folders of installed packages. */
  readonly dependencies: string[] = [];
  private count = 0;
  private bytes = 0;

  /** The files to read, based on their names and sizes. `isZipped`: they're in a zip file. */
  admit(all: readonly Incoming[], isZipped: boolean): readonly Incoming[] {
    const wanted = all.filter(({ name }) => !isUnwanted(name));
    const found = [...new Set(wanted.flatMap(({ name }) => dependencyFolderOf(name) ?? []))];
    const isIn = (name: string, folders: readonly string[]) =>
      folders.some((folder) => name.startsWith(`${folder}/`));
    const outermost = found.filter((folder) => !isIn(folder, found));
    this.dependencies.push(...outermost);

    return wanted.filter(({ name, size }) => {
      if (isIn(name, outermost)) return false;
      if (!isHomeName(name)) return this.leaveOut(name, 'unreadable');
      if ((isZipped || name.includes('/')) && settings.test(name))
        return this.leaveOut(name, 'private');
      if (size > limits.fileBytes) return this.leaveOut(name, 'large');
      this.bytes += size;
      if (++this.count > limits.files || this.bytes > limits.allBytes) throw new TooMuch();
      return true;
    });
  }

  /** `isPacked`: it came in a folder or a zip file, so the user may not know that it's there. */
  add(name: string, bytes: Uint8Array, isPacked: boolean): void {
    const text = textOfFile(bytes);
    if (isPacked && (isPrivateName(name) || isPrivateKey(text))) {
      this.withheld.push({ name, text });
      this.leaveOut(name, 'private');
    } else if (!isBinary(text) || isChartArchive(name)) this.files.push({ name, text });
    else this.leaveOut(name, /\.(ya?ml|json|tpl)$/i.test(name) ? 'encoding' : 'binary');
  }

  leaveOut(name: string, why: SkippedInput['why']): false {
    this.leftOut.push({ name, why });
    return false;
  }

  async unpack({ name, bytes }: Incoming, onProgress: Progress | undefined): Promise<void> {
    const { listZip } = await import('./unzip.ts');
    try {
      const entries = this.admit(await listZip(await bytes()), true);
      // One damaged entry rejects the whole zip file, so nothing is added until all are read.
      const contents = new Map<string, Uint8Array>();
      for (const [done, entry] of entries.entries()) {
        if (done % batchSize === 0) onProgress?.(done, entries.length);
        contents.set(entry.name, await entry.bytes());
      }

      for (const [inner, content] of contents) this.add(inner, content, true);
    } catch (error) {
      if (error instanceof TooMuch) throw error;
      this.leaveOut(name, 'unreadable');
    }
  }

  async read(batch: readonly Incoming[]): Promise<void> {
    const contents = await Promise.all(batch.map(({ bytes }) => bytes().catch(() => undefined)));
    for (const [at, { name }] of batch.entries()) {
      const bytes = contents[at];
      if (bytes === undefined) this.leaveOut(name, 'unreadable');
      else this.add(name, bytes, name.includes('/'));
    }
  }
}

export type Received = Pick<Intake, 'files' | 'leftOut' | 'withheld' | 'dependencies'>;

const isZip = ({ name, size }: Incoming): boolean =>
  /^[^/]+\.zip$/i.test(name) && size <= limits.zipBytes;

/** @throws TooMuch if the files together exceed the limits. */
export async function readIncoming(
  brought: readonly Incoming[],
  onProgress?: Progress,
): Promise<Received> {
  const intake = new Intake();
  const loose = intake.admit(
    brought.filter((file) => !isZip(file)),
    false,
  );

  for (let done = 0; done < loose.length; done += batchSize) {
    onProgress?.(done, loose.length);
    await intake.read(loose.slice(done, done + batchSize));
  }

  for (const zip of brought.filter(isZip)) await intake.unpack(zip, onProgress);

  const { files, leftOut, withheld, dependencies } = intake;
  return { files, leftOut, withheld, dependencies };
}
