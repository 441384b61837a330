// Keeps the laptop's files in step with the page: supplies the author's files when a command first
// uses them, and saves each new version. It asks before it replaces anything that it didn't write.
import type { HomeFile } from '#actions/command.ts';
import { documentsOf, objectIn } from './block.ts';
import { commandLine, manifestArguments } from './commands.ts';
import type { Cluster, Doubt, Reader } from './context.ts';
import { homeName, inputPaths, kustomizationInputs } from './files.ts';

/** A real laptop has these, and labs reload them after a change that we may not have run. */
const shellProfile = /^\.(bashrc|zshrc|(bash_|z)?profile)$/;

/** The YAML library is large, and only some pages need it. */
const loadYamlEdits = () => import('./yaml-edits.ts');

const linesOf = (text: string): string[] => text.match(/(?<=^\s*)[^\s#].*/gm) ?? [];

/** Why replacing the existing text would probably damage the file. */
async function findDamage({ name, text }: HomeFile, existing: string): Promise<Doubt | undefined> {
  const [before, after] = [linesOf(existing), linesOf(text)];
  if (after.length < before.length && after.every((line) => before.includes(line)))
    return 'excerpt';
  // A Helm template doesn't have to be YAML.
  if (!/\.(ya?ml|json)$/.test(name) || /(^|\/)templates\//.test(name)) return undefined;

  const { isValidYaml } = await loadYamlEdits();
  return isValidYaml(existing) && !isValidYaml(text) ? 'invalid' : undefined;
}

function isUnrelated(text: string, existing: string): boolean {
  const objectsIn = (yaml: string) => documentsOf(yaml).flatMap((each) => objectIn(each) ?? []);
  const [before, after] = [objectsIn(existing), objectsIn(text)];
  return before.length > 0 && !before.some((each) => after.includes(each));
}

export class PageFiles {
  private readonly cluster: Cluster;
  /** The author's text that was last written to each file. */
  private readonly written = new Map<string, string>();
  /** For each file, the manifests that the Apply button has sent since it was written. */
  private readonly appliedSince = new Map<string, readonly string[]>();
  /** The files that came from the author's `folder`, as opposed to a block. */
  private readonly supplied = new Set<string>();
  private folder: string | undefined;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  /**
   * Chapters reuse names such as `pod.yaml`, so one chapter's files must not stand in for another's.
   * Returns the files to remove, which excludes those that the reader has changed.
   */
  async changeFolder(folder: string | undefined): Promise<string[]> {
    const previous = this.folder ?? folder;
    this.folder = folder;
    if (folder === previous) return [];

    const present = await this.read();
    const stale = [...this.supplied].filter((name) =>
      [undefined, this.written.get(name)].includes(present.get(name)),
    );
    for (const name of stale) this.written.delete(name);
    this.supplied.clear();

    return stale;
  }

  /** Returns false if the reader chooses to keep the existing file. */
  async save(file: HomeFile, isEdited: boolean, reader: Reader): Promise<boolean> {
    // The author's own copy counts too, because the block would hide it from later commands.
    const existing = await this.load(file.name, false, reader);
    if (existing && existing !== file.text) {
      const hasEdits = existing !== this.written.get(file.name);
      let doubt = (await findDamage(file, existing)) ?? (hasEdits ? 'edited' : undefined);
      if (this.supplied.has(file.name) && isUnrelated(file.text, existing)) doubt ??= 'unrelated';
      if (doubt !== undefined && !(await reader.confirmReplace(file.name, doubt))) return false;
    }

    await this.write([file]);
    if (isEdited) this.written.delete(file.name);
    return true;
  }

  /** Finds the file that the prose means, which may say `values.yaml` for `demo/values.yaml`. */
  async locate(name: string, reader: Reader): Promise<string> {
    if ((await this.load(name, false, reader)) !== undefined) return name;

    const [only, ...others] = [...(await this.read()).keys()].filter((each) =>
      each.endsWith(`/${name}`),
    );

    return only !== undefined && others.length === 0 ? only : name;
  }

  /** Returns false, and changes nothing, if the file is missing or the fragment is ambiguous. */
  async merge({ name, text: fragment }: HomeFile): Promise<boolean> {
    const existing = (await this.read()).get(name);
    if (existing === undefined || !/\.ya?ml$/.test(name)) return false;

    const text = (await loadYamlEdits()).mergeFragment(existing, fragment);
    if (text === undefined) return false;

    const hasEdits = existing !== this.written.get(name);
    await this.write([{ name, text }]);
    if (hasEdits) this.written.delete(name);
    return true;
  }

  async noteApplied(manifest: string): Promise<void> {
    for (const name of (await this.read()).keys())
      this.appliedSince.set(name, [...(this.appliedSince.get(name) ?? []), manifest]);
  }

  /** Prepares the files that the command reads. */
  async supply(command: string, directory: string, reader: Reader): Promise<void> {
    const manifests = manifestArguments(command);
    const applies = / (apply|replace) /.test(commandLine(command));
    const kustomizes = / -k\b| kustomize /.test(commandLine(command));

    for (const path of inputPaths(command)) {
      const name = homeName(path, directory);
      if (name === undefined) continue;

      const isManifest =
        /\.(ya?ml|json)$/.test(name) && manifests.some((each) => path.endsWith(each));
      const text = await this.load(name, isManifest, reader);
      if (text === undefined) {
        if (kustomizes) await this.loadKustomization(name, reader);
      } else if (isManifest && applies) await this.offerUpdate({ name, text }, reader);
    }
  }

  /** The texts of the files and folders that the command names. */
  async readInputs(command: string, directory: string): Promise<readonly string[]> {
    const names = inputPaths(command).flatMap((path) => homeName(path, directory) ?? []);
    return [...(await this.read())]
      .filter(([file]) => names.some((name) => name === '' || `${file}/`.startsWith(`${name}/`)))
      .map(([, text]) => text);
  }

  /** Fetches the author's file or folder if it's missing. Returns a file's text. */
  private async load(name: string, isManifest: boolean, reader: Reader) {
    const present = await this.read();
    // A file that was written before and is missing now has been deleted on purpose.
    const isNew = (each: string) => !present.has(each) && !this.written.has(each);
    if (!isNew(name)) return present.get(name);

    if (shellProfile.test(name)) {
      await this.write([{ name, text: '' }]);
      return '';
    }

    const found = await reader.findFiles(name, isManifest);
    const added = found.filter((file) => isNew(file.name));
    await this.write(added);
    for (const file of added) this.supplied.add(file.name);

    return found.find((file) => file.name === name)?.text;
  }

  /** An overlay refers to files outside its folder, and a web server can't list a folder. */
  private async loadKustomization(first: string, reader: Reader): Promise<void> {
    const folders = new Set([first]);
    for (const folder of folders) {
      const text = await this.load(
        `${folder}/kustomization.yaml`.replace(/^\//, ''),
        false,
        reader,
      );

      for (const path of kustomizationInputs(text ?? '')) {
        const name = homeName(path, `~/${folder}`);
        if (name !== undefined && (await this.load(name, false, reader)) === undefined)
          folders.add(name);
      }
    }
  }

  /** Applying an outdated file would undo a later block, which is rarely what the author meant. */
  private async offerUpdate({ name, text }: HomeFile, reader: Reader): Promise<void> {
    const applied = (this.appliedSince.get(name) ?? []).flatMap(documentsOf);
    this.appliedSince.delete(name);

    const documents = documentsOf(text);
    const updated = documents.map((document) => {
      const object = objectIn(document);
      return (object && applied.findLast((each) => objectIn(each) === object)) ?? document;
    });
    if (updated.every((document, at) => document === documents[at])) return;

    if (await reader.confirmReplace(name, 'outdated'))
      await this.write([{ name, text: `${updated.join('\n---\n')}\n` }]);
  }

  /** The text of each file, by its name in the home folder. */
  private async read(): Promise<Map<string, string>> {
    const files = new Map<string, string>();
    for (const [path, text] of Object.entries((await this.cluster.query({ query: 'files' })) ?? {}))
      files.set(homeName(path, '~') ?? path, text);
    return files;
  }

  private async write(files: readonly HomeFile[]): Promise<void> {
    if (files.length === 0) return;

    await this.cluster.send({ do: 'save', machine: 'laptop', files });
    for (const { name, text } of files) {
      this.written.set(name, text);
      this.appliedSince.delete(name);
      this.supplied.delete(name);
    }
  }
}
