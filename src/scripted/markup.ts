// Finds the scripted scenes in a post's HTML or Markdown without a DOM.
import { visit, type Document } from 'yaml';
import { dedent } from '#tutorial/block.ts';
import type { SceneSource } from './parse-script.ts';
import { findUnknownAttribute, isSteps, sceneAttributes } from './syntax.ts';

export interface FoundScene extends SceneSource {
  /** The 1-based line of the element, and the number of lines above its steps. */
  readonly line: number;
  readonly linesBefore: number;
  /** The steps with their indentation. */
  readonly writtenSteps: string;
  /** The whole element. */
  readonly markup: string;
}

/** A fenced block that comes first is matched too, so that a scene quoted in it isn't. */
const elements =
  /^(`{3,}|~{3,})[^]*?^\1|<terrarium-scene\b((?:"[^"]*"|'[^']*'|[^>"'])*)>([^]*?)<\/terrarium-scene>/gm;
const blocks =
  /<script type=["']text\/(\w+)["']>([^]*?)<\/script>|^ *[`~]{3}(\w*).*(\n[^]*?)^ *[`~]{3}/gm;
const entities = {
  '&#123;': '{',
  '&quot;': '"',
  '&#39;': "'",
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
};

const countLines = (text: string): number => text.split('\n').length - 1;

function readAttributes(text: string): Record<string, string> {
  const pairs = [...text.matchAll(/([\w:@.-]+)(?:=(?:"([^"]*)"|'([^']*)'|(\S+)))?/g)];
  return Object.fromEntries(
    pairs.map(([, name, ...values]) => [
      name,
      values
        .join('')
        .replace(/&#?\w+;/g, (each) => entities[each as keyof typeof entities] ?? each),
    ]),
  );
}

/** The scenes that have steps, or an attribute that directs the picture. */
export function findScenes(post: string): readonly FoundScene[] {
  return [...post.matchAll(elements)].flatMap(({ 0: markup, 2: head, 3: body = '', index }) => {
    if (head === undefined) return [];

    const attributes = readAttributes(head);
    const line = countLines(post.slice(0, index)) + 1;
    const found = { steps: '', writtenSteps: '', linesBefore: 0 };
    const manifests = attributes['yaml'] ? [dedent(attributes['yaml'])] : [];

    for (const block of body.matchAll(blocks)) {
      const [language = '', text = ''] = [block[1] ?? block[3], block[2] ?? block[4]];
      if (isSteps(language, text)) {
        const above = head + body.slice(0, block.index) + (/^\s*/.exec(text)?.[0] ?? '');
        found.steps = dedent(text);
        found.writtenSteps = text;
        found.linesBefore = line - 1 + countLines(above);
      } else if (/^ya?ml$/.test(language)) manifests.push(dedent(text));
      else
        attributes['command'] = [attributes['command'] ?? [], text.replace(/^\$ /gm, '').trim()]
          .flat()
          .join('\n');
    }

    const isScripted = found.steps !== '' || sceneAttributes.some((name) => name in attributes);
    const manifest = manifests.length === 0 ? undefined : manifests.join('---\n');
    const unknownAttribute = findUnknownAttribute(Object.keys(attributes));
    return isScripted ? [{ ...found, attributes, unknownAttribute, manifest, line, markup }] : [];
  });
}

/** What would end a script element or a fenced block, or start a tag of Liquid or a shortcode of Hugo. */
const activeSigns = /<(?=\/(script|terrarium-scene)|!--)|\{(?=[{%])|`(?=``)|~(?=~~)/gi;

/** The document as YAML, with those signs written as escapes in double-quoted strings. */
export function inertYaml(document: Document): string {
  visit(document, {
    Scalar(_, scalar) {
      if (String(scalar.value).search(activeSigns) !== -1) scalar.type = 'QUOTE_DOUBLE';
    },
  });

  return document
    .toString({ lineWidth: 0 })
    .replace(activeSigns, (sign) => `\\x${sign.charCodeAt(0).toString(16)}`);
}

/** The element's opening tag. */
export const headPattern = /<terrarium-scene\b(?:"[^"]*"|'[^']*'|[^>"'])*>/;
