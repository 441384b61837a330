// The block parser, which classifies each code block in a tutorial. It's used for both Markdown and
// HTML.
import { withPlainSpaces } from '#actions/pasted/characters.ts';
import { findCommands, manifestArguments } from './commands.ts';

/** A code block as the author wrote it. */
export interface BlockSource {
  readonly text: string;
  readonly language?: string | undefined;
  /** The block's title, or the rest of its fence's info string. */
  readonly caption?: string | undefined;
  /** The paragraph right above the block. */
  readonly intro?: string | undefined;
  /** Whether the author has opted this block out. */
  readonly isSkipped?: boolean | undefined;
}

/** What a block's button does: Run, Apply, Save or Edit. */
export type Block =
  | { readonly kind: 'shell'; readonly commands: readonly string[] }
  | { readonly kind: 'manifest'; readonly text: string }
  | {
      readonly kind: 'file';
      readonly name: string;
      readonly text: string;
      /** Whether the reader has changed the text. */
      readonly isEdited?: boolean;
    }
  | {
      readonly kind: 'edit';
      readonly name: string;
      /** The part of the file that changes. */
      readonly text: string;
      /** False if the prose says to take something out, which a merge never does. */
      readonly mayMerge: boolean;
    };

const shellLanguage = /^(sh|bash|zsh|shell|shellscript)$/;
const outputLanguage = /^(output|log|diff|mermaid)$/;
export const windowsLanguage = /^(powershell|pwsh|ps1|cmd|bat)$/;
/** Without variables, pipes, escapes or continuations, a line means the same in every shell. */
const portableLine = /^\s*(#.*|(kubectl|helm|minikube|kind|k3d|docker|curl|cd) [^$`^|%\\]*)?$/;
/** A command after which the reader is meant to type or paste the file's contents. */
const opensFile = /^(?:sudo )?(?:vim? |nano |code |cat *> *)(?:\.\/)?([\w./~-]+)$/;
/** Authors and automatic highlighters also label commands with these languages. */
const looseLanguage =
  /^(|text|txt|plain(text)?|none|fallback|console|terminal|\w+-?session|ya?ml)$/;
const fileName =
  /(?<![\w./:~-])[\w./~-]*(?:\w\.(?:ya?ml|json|conf|properties|env|txt|html|toml|ini|sh)|Dockerfile)(?![\w/-]|\.\w)/g;
const helmTemplate = /\{\{[^}]*\.(Values|Release|Chart)\./;
const announcesOutput =
  /\b(output|response|prints|should see|to view)\b[^.]*[.:]?\s*$|(출력|결과)[^.]*[.:]?\s*$/i;
/** A paragraph that ends by labeling the next block as output, unlike "Run this to see the output:". */
const labelsOutput =
  /(^|[.\n]\s*)(((the|your) )?((expected|example|sample) )?(output|result|response)s?( (is|(should|will) (be|look)|looks)\b[\w ]*)?|you (should|will) see( something like| the following)?( this| output)?|((예상|실행) ?)?(출력|결과)( ?(결과|예시))?)\s*:?\s*$/i;
const asksToWrite = /\b(create|save)\b|생성|작성|저장/i;
const asksToEdit =
  /\b(edit|update|change|modify|add|append|set|replace|remove|delete)\b|수정|변경|추가|편집|바꾸|바꿔/i;
const asksToRemove = /\b(replace|remove|delete|instead)\b|삭제|제거|대신/i;
const asksToLook =
  /\b(look at|examine|inspect|review|notice|open|see|contains?|generated)\b|살펴|확인/i;
const announcesPart = /\b(excerpt|relevant|(key|important) (part|line|section)s?)\b|일부|발췌/i;
const printsYaml = /(-o|--output)[ =]?(yaml|json)\b|\bhelm (template|get|show) |kustomize /;

/** The configuration of a tool, such as kind. It resembles a manifest, but no cluster accepts it. */
export const isToolConfig = (text: string): boolean =>
  /^apiVersion: *["']?(kind\.x-k8s\.io|k3d\.io|eksctl\.io|skaffold|(kubeadm|audit|\w+\.config)\.k8s\.io)\//m.test(
    text,
  );

/** Removes the common indentation, and leading and trailing blank lines. */
export function dedent(text: string): string {
  let indent = text.length;
  for (const [spaces] of text.matchAll(/^ *(?=\S)/gm)) indent = Math.min(indent, spaces.length);
  const lines = text.split('\n').map((line) => line.slice(indent));
  return `${lines
    .join('\n')
    .replace(/^\s*\n/, '')
    .trimEnd()}\n`;
}

function normalize(text: string): string {
  // Control characters would reach the terminal as keystrokes that the reader can't see.
  const visible = withPlainSpaces(text).replace(/[^\P{Cc}\n\t]/gu, '');
  const lines = dedent(visible).trimEnd().split('\n');
  const isNumbered = lines.length > 1 && lines.every((line, at) => parseInt(line) === at + 1);
  const code = dedent(isNumbered ? visible.replace(/^ *\d+[.:|\t]?/gm, '') : visible);
  // A space after the opening fence or `<pre>` indents only the first line.
  return code.replace(/^ +(?=apiVersion:.*\nkind:)/, '');
}

function onlyFileIn(text = ''): string | undefined {
  const names = new Set(text.slice(-500).match(fileName));
  return names.size === 1 ? [...names][0]?.replace(/^\.\//, '') : undefined;
}

/** Whether the text contains complete objects that kubectl could apply. */
export function isManifest(text: string): boolean {
  if (text.startsWith('{'))
    return ['apiVersion', 'kind', 'metadata'].every((key) => text.includes(`"${key}"`));

  const isWorkload = /^kind: *(Pod|Deployment|(Replica|Stateful|Daemon)Set|(Cron)?Job) *$/m.test(
    text,
  );
  if (isWorkload && !text.includes('containers')) return false;

  const keys = [/^apiVersion:/m, /^kind:/m, /^(metadata|items):/m, /\b(name|generateName)"?:/];
  return keys.every((key) => key.test(text));
}

export const documentsOf = (yaml: string): string[] =>
  yaml.split(/^---.*/m).flatMap((document) => document.trim() || []);

/** The kind and name of a YAML document's object, such as `ConfigMap color`. */
export function objectIn(document: string): string | undefined {
  const kind = /^kind: *(\w+)/m.exec(document)?.[1];
  const name = /^metadata:(?:\n( +)(?:.*\n+\1)*?| *\{ *)name: *["']?([\w.-]+)/m.exec(document)?.[2];
  return kind && name && `${kind} ${name}`;
}

const objectsIn = (yaml: string): string => documentsOf(yaml).map(objectIn).join();

/** Whether the text is an excerpt, or an object as the API server prints it. */
function isIllustration(text: string): boolean {
  const ellipsis = /(^ *(- |# *)?|: )[[(]?(\.{3,}|…)[\])]?,? *$/m;
  const printed =
    /^ +"?resourceVersion"?: "\d|^ {2}(uid: "?\w{8}-|creationTimestamp: "?\d|managedFields:)|^# Source: \S+\/templates\//m;

  return ellipsis.test(text) || printed.test(text);
}

/** Whether the block is a YAML fragment that the prose tells the reader to put into some file. */
export function isEdit({ text, intro = '', isSkipped }: BlockSource): boolean {
  const code = normalize(text);
  const prose = intro.slice(-500);
  const isWhole = (isManifest(code) && !isIllustration(code)) || isToolConfig(code);

  return (
    !isSkipped &&
    !isWhole &&
    /^ *(- )?[\w./-]+:( |$)/m.test(code) &&
    asksToEdit.test(prose) &&
    !/\bcreate\b|\bnew file\b|생성|작성/i.test(prose) &&
    !announcesOutput.test(prose)
  );
}

const editOf = (name: string, { text, intro = '' }: BlockSource): Block => ({
  kind: 'edit',
  name,
  text: normalize(text),
  mayMerge: !asksToRemove.test(intro),
});

const isPortable = (text: string): boolean =>
  text.split('\n').every((line) => portableLine.test(line));

/** Undefined for a block that gets no button, such as sample output or a YAML fragment. */
export function parseBlock(source: BlockSource): Block | undefined {
  const language = source.language?.toLowerCase() ?? '';
  if (source.isSkipped === true || outputLanguage.test(language)) return undefined;

  // A transcript's prompts still mark its commands.
  if (
    labelsOutput.test(source.intro?.slice(-500) ?? '') &&
    !/^\s*\$ /m.test(source.text) &&
    !source.caption?.trim()
  )
    return undefined;

  const isWindows = windowsLanguage.test(language);
  let text = normalize(source.text);
  // Join continued lines, and drop the `.exe` of a program's name.
  if (isWindows) text = text.replace(/ [`^]\n */g, ' ').replace(/^(\w+)\.exe /gm, '$1 ');
  if (isWindows && !isPortable(text)) return undefined;

  const comment = /^(?:#!.*\n)?(?:---\n)?(?:#|\/\/) *(?:[\w ]+: *)?(\S+) *\n/.exec(text)?.[1];
  const title = onlyFileIn(source.caption) ?? onlyFileIn(comment);
  if (title?.endsWith('.sh') === true) return { kind: 'file', name: title, text };

  return parseAsShell(source, text, language) ?? parseAsFile(source, text, title);
}

/** Commands to type, or a script that the prose gives a name. */
function parseAsShell(source: BlockSource, text: string, language: string): Block | undefined {
  // Some authors pick any language whose colors they like.
  const isShell =
    shellLanguage.test(language) || (isPortable(text) && !looseLanguage.test(language));
  const startsAsYaml = /^(\s*#.*\n)*\s*(---|apiVersion:|kind:)/.test(text);
  if (startsAsYaml || !(isShell || looseLanguage.test(language))) return undefined;

  const script = text.startsWith('#!') ? onlyFileIn(source.intro) : undefined;
  if (script !== undefined) return { kind: 'file', name: script, text };

  const commands = findCommands(text, isShell);
  // Printed variables look like assignments.
  const isPrinted =
    !isShell && commands.every((command) => /^\w+=(?!"?(\$\(|`)[a-z])\S*$/.test(command));

  return commands.length > 0 && !isPrinted ? { kind: 'shell', commands } : undefined;
}

/** A file, an edit to one, or a manifest without a name. `title` is the block's own file name. */
function parseAsFile(
  source: BlockSource,
  text: string,
  title: string | undefined,
): Block | undefined {
  const intro = source.intro?.slice(-500) ?? '';
  const name = onlyFileIn(intro);
  const edited = title ?? name;
  if (edited !== undefined && isEdit(source)) return editOf(edited, source);

  if (isIllustration(text) || announcesPart.test(intro)) return undefined;
  if (title !== undefined) return { kind: 'file', name: title, text };
  if (announcesOutput.test(intro)) return undefined;

  // Save only whole files. A fragment's intro also names a file, but saving the fragment would
  // overwrite it.
  const isWhole = isManifest(text) || asksToWrite.test(intro);
  if (name !== undefined && isWhole) return { kind: 'file', name, text };

  const canApply = isManifest(text) && !helmTemplate.test(text) && !isToolConfig(text);
  return canApply ? { kind: 'manifest', text } : undefined;
}

/**
 * The name to save a file under. A caption often gives the path in the author's repository, while
 * the commands use the bare name.
 */
function localName(path: string, commands: readonly string[]): string {
  const name = path.replace(/.*\//, '');
  const words = commands.flatMap((command) => command.replaceAll(' ./', ' ').split(/[\s=]+/));
  if (words.includes(path) || /^[~/]/.test(path)) return path;
  return words.includes(name) ? name : path;
}

/** The name that the next command gives to an unnamed script or manifest, if we can be sure of it. */
function nameFromNextBlock(
  block: Block,
  text: string,
  next: readonly string[],
  above: readonly (Block | undefined)[],
): string | undefined {
  if (text.startsWith('#!')) return /chmod \S+ (?:\.\/)?([\w./-]+)/.exec(next[0] ?? '')?.[1];
  if (block.kind !== 'manifest') return undefined;

  // A new version of a file has the same objects as the previous one.
  const applied = next.flatMap(manifestArguments);
  const previous = above.findLast(
    (each) =>
      each?.kind === 'file' &&
      applied.includes(each.name) &&
      objectsIn(each.text) === objectsIn(text),
  );
  if (previous?.kind === 'file') return previous.name;

  // Otherwise, the file must be one that the page hasn't mentioned yet.
  const paths = manifestArguments(next[0] ?? '');
  const name = onlyFileIn(paths.map((path) => path.replace(/^https?:.*\//, '')).join(' '));
  return name === undefined || mentions(above, name) ? undefined : name;
}

const commandsOf = (block: Block | undefined) => (block?.kind === 'shell' ? block.commands : []);

export const allCommands = (blocks: readonly (Block | undefined)[]): string[] =>
  blocks.flatMap(commandsOf);

/** The images that the page's sample output shows as missing from their registry. */
export const findMissingImages = (sources: readonly BlockSource[]): string[] =>
  sources.flatMap(
    ({ text }) =>
      text.match(
        /(?<=Failed to pull image ")[\w./-]+:[\w.-]+(?=".*(not ?found|manifest unknown))/gi,
      ) ?? [],
  );

const mentions = (blocks: readonly (Block | undefined)[], name: string): boolean =>
  blocks.some((block) =>
    (block?.kind === 'file' ? block.name : commandsOf(block).join()).includes(name),
  );

/**
 * Whether a block that isn't a manifest can be a whole new file, such as Helm values. Files outside
 * the working directory usually exist already, and so do those that an excerpt comes from.
 */
const isNewFile = (name: string, source: BlockSource, above: readonly (Block | undefined)[]) =>
  !source.isSkipped &&
  !isIllustration(source.text) &&
  !/^( |spec:|metadata:|containers:)/.test(source.text) &&
  !/^[~/]/.test(name) &&
  !mentions(above, name);

/** Whether a file or a manifest only shows what an earlier command has printed or generated. */
function isOnlyShown(block: Block, source: BlockSource, above: readonly (Block | undefined)[]) {
  const { intro = '' } = source;
  if (block.kind !== 'file' && block.kind !== 'manifest') return false;
  if (asksToWrite.test(intro) || asksToEdit.test(intro) || /\bapply\b|적용/i.test(intro))
    return false;

  const previous = commandsOf(above.at(-1)).at(-1) ?? '';
  const isPrinted = printsYaml.test(previous) && !/[>|]/.test(previous);
  if (isPrinted && !source.caption?.trim() && /^$|result|similar|like|sample/i.test(intro))
    return true;
  if (block.kind === 'manifest' || !asksToLook.test(intro)) return false;

  const [root = ''] = block.name.split('/');
  const generates = (command: string) =>
    command.includes(root) && /\bhelm (create|pull)|\bgit clone| > /.test(command);

  return helmTemplate.test(block.text) || allCommands(above).some(generates);
}

/** Parses the blocks of one page, and works out which of them are versions of which file. */
export function parseBlocks(sources: readonly BlockSource[]): (Block | undefined)[] {
  const blocks = sources.map(parseBlock);
  const commands = allCommands(blocks);

  for (const [at, source] of sources.entries()) {
    const block = blocks[at];
    const text = normalize(source.text);
    const before = commandsOf(blocks[at - 1]);
    const next = commandsOf(blocks[at + 1]);
    const opened = opensFile.exec(before.at(-1) ?? '')?.[1];
    const withoutEditor: Block | undefined =
      before.length > 1 ? { kind: 'shell', commands: before.slice(0, -1) } : undefined;

    // After `vi NAME`, a block is the whole file, unless it's a part to change in an existing one.
    const isContents =
      opened !== undefined &&
      (block === undefined || block.kind === 'edit'
        ? isNewFile(opened, source, [...blocks.slice(0, at - 1), withoutEditor])
        : block.kind !== 'shell' || text.startsWith('#!'));

    if (isContents) {
      // Saving the file replaces the editor.
      blocks[at - 1] = withoutEditor;
      blocks[at] = { kind: 'file', name: opened, text };
    } else if (block === undefined) {
      // An edit that doesn't name its file is for the one that the next block applies.
      const name = onlyFileIn(next.flatMap(manifestArguments).join(' '));
      if (name !== undefined && opened === undefined && isEdit(source))
        blocks[at] = editOf(name, source);
    } else if (isOnlyShown(block, source, blocks.slice(0, at))) {
      blocks[at] = undefined;
    } else if ('name' in block) {
      blocks[at] = { ...block, name: localName(block.name, commands) };
    } else {
      const name = nameFromNextBlock(block, text, next, blocks.slice(0, at));
      if (name !== undefined) blocks[at] = { kind: 'file', name, text };
    }
  }

  return blocks;
}

/**
 * Candidate contents for a missing file, nearest first: blocks with its name, or else manifests.
 */
export function candidatesFor(
  wanted: { readonly name: string; readonly isManifest: boolean },
  above: readonly (Block | undefined)[],
): string[] {
  const blocks = above
    .filter((block) => block?.kind === 'file' || block?.kind === 'manifest')
    .reverse();
  const named = blocks.filter((block) => block.kind === 'file' && block.name === wanted.name);
  const manifests = blocks.filter(({ text }) => wanted.isManifest && isManifest(text));
  return (named.length > 0 ? named : manifests).map(({ text }) => text);
}
