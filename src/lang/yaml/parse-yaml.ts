// Parses YAML, with go-yaml's error messages and the position of every node (for editors).
import { decodeBase64 } from '#lib/base64.ts';
import { memoize } from '#lib/memoize.ts';
import { set } from '#lib/json.ts';
import { resolveScalar, tagOf, type Scalar } from './resolve.ts';
import { Scanner } from './scanner.ts';
import { YamlError, type ScalarStyle, type Token, type Mark } from './token.ts';

export type YamlNode =
  | {
      readonly kind: 'scalar';
      readonly start: Mark;
      readonly end: Mark;
      readonly text: string;
      readonly style: ScalarStyle;
      readonly tag: string;
    }
  | {
      readonly kind: 'sequence';
      readonly start: Mark;
      readonly end: Mark;
      readonly items: readonly YamlNode[];
      readonly flow: boolean;
    }
  | {
      readonly kind: 'mapping';
      readonly start: Mark;
      readonly end: Mark;
      readonly entries: readonly { readonly key: YamlNode; readonly value: YamlNode }[];
      readonly flow: boolean;
    };

export { YamlError } from './token.ts';

/**
 * Far less than go-yaml's 10,000, because a worker's stack is small, and all that reads an object is
 * recursive. The deepest CRDs have about 40 levels.
 */
const maxDepth = 200;
const tooDeep = `exceeded max depth of ${maxDepth}`;
const controlCharacter = /[\0-\x08\v\f\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]/;

/** An error for which go-yaml prints no line. An editor still needs its place. */
const unplaced = (problem: string, mark: Mark, prefix = 'yaml: '): YamlError =>
  new YamlError(problem, mark, false, prefix + problem);

class Parser {
  private readonly scanner: Scanner;
  private anchors = new Map<string, YamlNode>();
  private depth = 0;
  private hasAliases = false;

  constructor(text: string) {
    this.scanner = new Scanner(text);

    const index = text.search(controlCharacter);
    if (index < 0) return;

    const lines = text.slice(0, index).split('\n');
    const mark = { index, line: lines.length - 1, column: lines.at(-1)?.length ?? 0 };
    throw unplaced('control characters are not allowed', mark);
  }

  private fail(problem: string, token: Token): never {
    throw new YamlError(problem, token.start, false);
  }

  /** The documents of the stream. What follows the last of `limit` isn't read. */
  documents(limit = Infinity): YamlNode[] {
    this.scanner.next();

    const found: YamlNode[] = [];
    for (;;) {
      while (found.length < limit && this.scanner.peek().type === 'document-end')
        this.scanner.next();
      let token = this.scanner.peek();
      if (token.type === 'stream-end' || found.length === limit) return found;
      this.anchors = new Map();
      this.hasAliases = false;

      let explicit = false;
      while (token.type === 'directive') {
        this.scanner.next();
        token = this.scanner.peek();
        if (token.type !== 'directive' && token.type !== 'document-start')
          this.fail('did not find expected <document start>', token);
      }

      if (token.type === 'document-start') {
        this.scanner.next();
        explicit = true;
        token = this.scanner.peek();
      } else if (found.length > 0) this.fail('did not find expected <document start>', token);
      if (
        explicit &&
        (token.type === 'document-start' ||
          token.type === 'document-end' ||
          token.type === 'stream-end')
      )
        found.push(this.empty(token.start));
      else found.push(this.document());
    }
  }

  /** Checks alias expansion here, once for all consumers. */
  private document(): YamlNode {
    const root = this.node(true, false);
    if (this.hasAliases) rejectAliasBomb(root);
    return root;
  }

  private empty(mark: Mark): YamlNode {
    return { kind: 'scalar', start: mark, end: mark, text: '', style: 'plain', tag: '' };
  }

  private node(block: boolean, indentless: boolean): YamlNode {
    if (++this.depth > maxDepth) this.fail(tooDeep, this.scanner.peek());
    try {
      return this.nodeInside(block, indentless);
    } finally {
      this.depth--;
    }
  }

  private nodeInside(block: boolean, indentless: boolean): YamlNode {
    let token = this.scanner.peek();
    if (token.type === 'alias') {
      this.scanner.next();

      const node = this.anchors.get(token.value);
      this.hasAliases = true;
      if (node === undefined)
        throw new YamlError(
          `unknown anchor '${token.value}' referenced`,
          { index: token.start.index, line: 0, column: 0 },
          false,
        );
      return node;
    }

    let anchor: string | undefined;
    let tag = '';
    const start = token.start;
    while (token.type === 'anchor' || token.type === 'tag') {
      if (token.type === 'anchor' ? anchor !== undefined : tag !== '') break;
      if (token.type === 'anchor') anchor = token.value;
      else tag = token.value;
      this.scanner.next();
      token = this.scanner.peek();
    }

    const node = this.content(
      token,
      block,
      indentless,
      tag,
      anchor !== undefined || tag !== '',
      start,
    );
    if (anchor !== undefined) this.anchors.set(anchor, node);
    return node;
  }

  private content(
    token: Token,
    block: boolean,
    indentless: boolean,
    tag: string,
    decorated: boolean,
    start: Mark,
  ): YamlNode {
    if (indentless && token.type === 'block-entry') return this.indentlessSequence();
    if (token.type === 'scalar') {
      this.scanner.next();
      return {
        kind: 'scalar',
        start: token.start,
        end: token.end,
        text: token.value,
        style: token.style ?? 'plain',
        tag,
      };
    }

    if (token.type === 'flow-sequence-start') return this.flowSequence();
    if (token.type === 'flow-mapping-start') return this.flowMapping();
    if (block && token.type === 'block-sequence-start') return this.blockSequence();
    if (block && token.type === 'block-mapping-start') return this.blockMapping();
    if (decorated) return { kind: 'scalar', start, end: start, text: '', style: 'plain', tag };
    this.fail('did not find expected node content', token);
  }

  private blockSequence(): YamlNode {
    const start = this.scanner.next().start;
    const items: YamlNode[] = [];
    for (;;) {
      const token = this.scanner.next();
      if (token.type === 'block-end')
        return { kind: 'sequence', start, end: token.start, items, flow: false };
      if (token.type !== 'block-entry') this.fail("did not find expected '-' indicator", token);

      const next = this.scanner.peek();
      items.push(
        next.type === 'block-entry' || next.type === 'block-end'
          ? this.empty(token.end)
          : this.node(true, false),
      );
    }
  }
  private indentlessSequence(): YamlNode {
    const start = this.scanner.peek().start;
    const items: YamlNode[] = [];
    for (;;) {
      const token = this.scanner.peek();
      if (token.type !== 'block-entry')
        return { kind: 'sequence', start, end: token.start, items, flow: false };
      this.scanner.next();

      const next = this.scanner.peek().type;
      items.push(
        next === 'block-entry' || next === 'key' || next === 'value' || next === 'block-end'
          ? this.empty(token.end)
          : this.node(true, false),
      );
    }
  }
  private blockMapping(): YamlNode {
    const start = this.scanner.next().start;
    const entries: { key: YamlNode; value: YamlNode }[] = [];
    for (;;) {
      let token = this.scanner.peek();
      if (token.type === 'block-end') {
        this.scanner.next();
        return { kind: 'mapping', start, end: token.start, entries, flow: false };
      }

      if (token.type !== 'key' && token.type !== 'value')
        this.fail('did not find expected key', token);

      let key = this.empty(token.start);
      if (token.type === 'key') {
        this.scanner.next();

        const next = this.scanner.peek().type;
        if (next !== 'key' && next !== 'value' && next !== 'block-end') key = this.node(true, true);
        token = this.scanner.peek();
      }

      let value = this.empty(token.start);
      if (token.type === 'value') {
        this.scanner.next();

        const next = this.scanner.peek().type;
        if (next !== 'key' && next !== 'value' && next !== 'block-end')
          value = this.node(true, true);
      }

      entries.push({ key, value });
    }
  }
  private flowSequence(): YamlNode {
    const start = this.scanner.next().start;
    const items: YamlNode[] = [];
    while (this.hasFlowEntry(']', items.length)) {
      const token = this.scanner.peek();
      if (token.type === 'key') {
        this.scanner.next();

        const pair = this.flowPair(token, 'flow-sequence-end');
        items.push({
          kind: 'mapping',
          start: token.start,
          end: pair.value.end,
          entries: [pair],
          flow: true,
        });
      } else items.push(this.node(false, false));
    }

    return { kind: 'sequence', start, end: this.scanner.next().end, items, flow: true };
  }

  /**
   * Skips the comma after an entry, and returns whether another entry follows before the closing
   * bracket.
   */
  private hasFlowEntry(bracket: ']' | '}', entriesRead: number): boolean {
    const end = bracket === ']' ? 'flow-sequence-end' : 'flow-mapping-end';
    const token = this.scanner.peek();
    if (token.type === end) return false;
    if (entriesRead === 0) return true;
    if (token.type !== 'flow-entry') this.fail(`did not find expected ',' or '${bracket}'`, token);
    this.scanner.next();
    return this.scanner.peek().type !== end;
  }

  /** After a KEY token: the key's node, and the value if there is one. */
  private flowPair(
    token: Token,
    end: 'flow-sequence-end' | 'flow-mapping-end',
  ): { key: YamlNode; value: YamlNode } {
    let next = this.scanner.peek().type;
    const key =
      next === 'value' || next === 'flow-entry' || next === end
        ? this.empty(token.start)
        : this.node(false, false);
    let value = this.empty(key.end);
    if (this.scanner.peek().type === 'value') {
      this.scanner.next();
      next = this.scanner.peek().type;
      if (next !== 'flow-entry' && next !== end) value = this.node(false, false);
    }

    return { key, value };
  }
  private flowMapping(): YamlNode {
    const start = this.scanner.next().start;
    const entries: { key: YamlNode; value: YamlNode }[] = [];
    while (this.hasFlowEntry('}', entries.length)) {
      const token = this.scanner.peek();
      if (token.type === 'key') {
        this.scanner.next();
        entries.push(this.flowPair(token, 'flow-mapping-end'));
      } else if (token.type === 'value') {
        entries.push(this.flowPair(token, 'flow-mapping-end'));
      } else {
        const key = this.node(false, false);
        entries.push({ key, value: this.empty(key.end) });
      }
    }

    return { kind: 'mapping', start, end: this.scanner.next().end, entries, flow: true };
  }
}

export type YamlValue =
  | null
  | boolean
  | number
  | string
  | YamlValue[]
  | { [key: string]: YamlValue };

/** Converts a node to JSON like sigs.k8s.io/yaml. A later key wins, even if `<<` brings it. */
export function toValue(node: YamlNode): YamlValue {
  if (node.kind === 'scalar') return toScalar(node);
  if (node.kind === 'sequence') return node.items.map(toValue);

  const value: { [key: string]: YamlValue } = {};
  for (const entry of node.entries) {
    if (entry.key.kind === 'scalar' && entry.key.style === 'plain' && entry.key.text === '<<') {
      const merged =
        entry.value.kind === 'sequence' ? [...entry.value.items].reverse() : [entry.value];

      for (const each of merged) {
        const other = toValue(each);
        if (other === null || typeof other !== 'object' || Array.isArray(other))
          throw unplaced(
            'map merge requires map or sequence of maps as the value',
            entry.key.start,
          );
        for (const [key, inner] of Object.entries(other)) set(value, key, inner);
      }

      continue;
    }

    set(value, keyText(entry.key), toValue(entry.value));
  }

  return value;
}

/** The size and depth of a node with all its aliases expanded. */
interface Extent {
  readonly size: number;
  readonly depth: number;
}
const scalarExtent: Extent = { size: 1, depth: 1 };

/**
 * Rejects alias bombs: documents whose nodes mostly come from aliases (as in go-yaml), or that
 * aliases make too deep for recursion.
 */
function rejectAliasBomb(root: YamlNode): void {
  const extents = new Map<YamlNode, Extent>();
  // An anchor precedes its aliases, so an alias is always cached already. The recursion is only as
  // deep as the text.
  const extentOf = (node: YamlNode): Extent => {
    const known = extents.get(node);
    if (known !== undefined) return known;

    let extent = scalarExtent;
    if (node.kind !== 'scalar') {
      let size = 1;
      let depth = 0;
      for (const part of node.kind === 'sequence'
        ? node.items
        : node.entries.flatMap(({ key, value }) => [key, value])) {
        const inner = extentOf(part);
        size += inner.size;
        depth = Math.max(depth, inner.depth);
      }

      extent = { size, depth: depth + 1 };
    }

    extents.set(node, extent);
    return extent;
  };

  const { size, depth } = extentOf(root);
  // go-yaml reports no line number here.
  const nowhere: Mark = { index: root.start.index, line: 0, column: 0 };
  const share = 1 - extents.size / size;
  const allowed = allowedAliasShare(size);
  if (size - extents.size > 1000 && share > allowed)
    throw new YamlError('document contains excessive aliasing', nowhere, false);
  if (depth > maxDepth) throw new YamlError(tooDeep, nowhere, false);
}

export function keyText(node: YamlNode): string {
  if (node.kind !== 'scalar') throw new YamlError('invalid map key', node.start, false);

  const value = toScalar(node);
  return value === null ? 'null' : String(value);
}

function toScalar(node: YamlNode & { readonly kind: 'scalar' }): Scalar {
  const { text, start } = node;
  const tag = node.tag && node.tag.replace(/^!<tag:yaml\.org,2002:(\w+)>$/, '!!$1');
  if (tag === '!!binary') {
    const decoded = decodeBase64(text.replace(/[\r\n]/g, ''));
    if (decoded === undefined) throw unplaced('!!binary value contains invalid base64 data', start);
    return decoded;
  }

  if (tag === '' ? node.style !== 'plain' : !/^!!(int|float|bool|null)$/.test(tag)) return text;

  const value = resolveScalar(text);
  if (typeof value === 'number' && !Number.isFinite(value)) {
    const name = String(value).replace('Infinity', value > 0 ? '+Inf' : 'Inf');
    throw unplaced(`unsupported value: ${name}`, start, 'json: ');
  }

  if (tag === '' || tag === tagOf(value) || (tag === '!!float' && typeof value === 'number'))
    return value;
  throw unplaced(`cannot decode ${tagOf(value)} \`${text}\` as a ${tag}`, start);
}

/**
 * Parses every document into a tree with positions. An alias is the same node object as its anchor.
 * Throws YamlError.
 */
export function parseYamlNodes(text: string): YamlNode[] {
  return new Parser(text).documents();
}

/** The first document. As in go-yaml, whatever follows it is ignored. Throws YamlError. */
export const parseFirstNode = (text: string): YamlNode | undefined =>
  new Parser(text).documents(1)[0];

/** The first document as a value (null when there is none). Throws YamlError. */
export function parseYaml(text: string): YamlValue {
  const first = new Parser(text).documents()[0];
  return first === undefined ? null : toValue(first);
}

/** Returns {value, problem}, for callers that show problems instead of throwing. */
export function tryParseYaml(text: string): {
  readonly value: YamlValue;
  readonly problem?: YamlError;
} {
  try {
    return { value: parseYaml(text) };
  } catch (error) {
    if (error instanceof YamlError) return { value: null, problem: error };
    throw error;
  }
}

/**
 * Splits a stream at its `---` lines, as kubectl's decoder does. Comment-only parts are kept for
 * the caller to skip. `line` is zero-based.
 */
export function splitDocuments(text: string): { readonly text: string; readonly line: number }[] {
  const parts: { text: string; line: number }[] = [];
  let current: string[] = [];
  let startLine = 0;
  const lines = text.split('\n');
  lines.forEach((line, number) => {
    const rest = line.startsWith('---') ? line.slice(3).trim() : undefined;
    if (rest !== undefined && (rest === '' || rest.startsWith('#'))) {
      if (current.length > 0) parts.push({ text: current.join('\n') + '\n', line: startLine });
      current = [];
      startLine = number + 1;
    } else current.push(line);
  });

  const last = current.join('\n');
  if (last !== '') parts.push({ text: last, line: startLine });
  return parts;
}

/**
 * Like `parseYaml`, for a file that is the same on many machines. Callers share the result and must
 * not mutate it.
 */
export const parseSharedYaml = memoize((text: string) => parseYaml(text), 64);

/**
 * The fraction of a document's nodes that may come from aliases. It decreases as the document
 * grows.
 */
function allowedAliasShare(size: number): number {
  if (size <= 400_000) return 0.99;
  if (size >= 4_000_000) return 0.1;
  return 0.99 - (0.89 * (size - 400_000)) / 3_600_000;
}
