// Decides which uploaded files are saved to the laptop, and unpacks zip files.
import type { HomeFile } from '#actions/command.ts';
import { isPrivateKey, isPrivateName } from '#actions/credentials.ts';
import { isChartArchive, isHomeName } from '#actions/home.ts';
import { textOfBytes } from '#api/meta/byte-text.ts';
import { isLoadError } from '../../design/load-error.ts';

export interface Incoming {
  /** Includes the folders that it was uploaded in. */
  readonly name: string;
  readonly size: number;
  readonly bytes: () => Promise<Uint8Array>;
}

export interface SkippedInput {
  readonly name: string;
  readonly why: 'private' | 'large' | 'binary' | 'unreadable';
}

/** Every file becomes part of the run, which is saved on each input. A large chart can be 8 MB. */
export const limits = {
  fileBytes: 8 * 2 ** 20,
  allBytes: 16 * 2 ** 20,
  files: 1000,
  zipBytes: 50 * 2 ** 20,
};

export class TooMuch extends Error {}

/** The laptop's own settings, such as `.kube/config`. */
const settings = /^\.([^/]+\/|bashrc$)/;
const unwanted = /(^|\/)(\.git|node_modules|__MACOSX|\.DS_Store)(\/|$)/;
/** Folders that are skipped without being read. */
export const isUnwanted = (name: string): boolean => unwanted.test(name);
/** A NUL, or a byte that isn't part of a valid character (api/meta/byte-text.ts). */
export const isBinary = (text: string): boolean => /\0|\p{Surrogate}/u.test(text);

class Intake {
  readonly files: HomeFile[] = [];
  readonly leftOut: SkippedInput[] = [];
  private count = 0;
  private bytes = 0;

  /**
   * Whether to read the file, based on its name and size. `isPacked`: it came in a folder or a zip
   * file.
   */
  admits(name: string, size: number, isPacked: boolean): boolean {
    if (isUnwanted(name)) return false;
    if (!isHomeName(name)) return this.leaveOut(name, 'unreadable');
    if (isPacked && (isPrivateName(name) || settings.test(name)))
      return this.leaveOut(name, 'private');
    if (size > limits.fileBytes) return this.leaveOut(name, 'large');
    this.bytes += size;
    if (++this.count > limits.files || this.bytes > limits.allBytes) throw new TooMuch();
    return true;
  }

  add(name: string, bytes: Uint8Array, isPacked: boolean): void {
    const text = textOfBytes(bytes);
    if (isPacked && isPrivateKey(text)) {
      this.leaveOut(name, 'private');
      return;
    }

    if (!isBinary(text) || isChartArchive(name)) {
      this.files.push({ name, text });
      return;
    }

    this.bytes -= bytes.length;
    this.leaveOut(name, 'binary');
  }

  leaveOut(name: string, why: SkippedInput['why']): false {
    this.leftOut.push({ name, why });
    return false;
  }

  async take({ name, size, bytes }: Incoming): Promise<void> {
    if (/^[^/]+\.zip$/i.test(name) && size <= limits.zipBytes) {
      const { unzip } = await import('./unzip.ts');
      const entries = await unzip(await bytes(), (inner, innerSize) =>
        this.admits(inner, innerSize, true),
      );
      for (const [inner, content] of entries) this.add(inner, content, true);
    } else if (this.admits(name, size, name.includes('/')))
      this.add(name, await bytes(), name.includes('/'));
  }
}

/** @throws TooMuch if the files together exceed the limits. */
export async function readIncoming(
  brought: readonly Incoming[],
): Promise<Pick<Intake, 'files' | 'leftOut'>> {
  const intake = new Intake();
  for (const file of brought) {
    try {
      await intake.take(file);
    } catch (error) {
      if (error instanceof TooMuch || isLoadError(error)) throw error;
      intake.leaveOut(file.name, 'unreadable');
    }
  }

  return { files: intake.files, leftOut: intake.leftOut };
}
