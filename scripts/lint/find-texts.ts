// Finds the typed texts in the sources (src/actions/text.ts), without running them.
import { readFileSync } from 'node:fs';
import ts from 'typescript';
import type { Text } from '#actions/text.ts';
import { filesBelow } from '#test/testing/files.ts';

export interface DeclaredText extends Text {
  readonly key: string;
  readonly file: string;
}

/** Evaluates a literal that contains only strings and objects. Throws for anything else. */
function valueOf(node: ts.Node | undefined, file: string): unknown {
  if (node !== undefined && ts.isStringLiteralLike(node)) return node.text;
  if (node === undefined || !ts.isObjectLiteralExpression(node))
    throw new Error(`${file}: write keys and texts as literals, so that they can be counted`);

  const entries = node.properties.map((property) => [
    property.name !== undefined && 'text' in property.name ? property.name.text : '',
    valueOf(ts.isPropertyAssignment(property) ? property.initializer : undefined, file),
  ]);

  return Object.fromEntries(entries);
}

/** The texts that one source declares with `defineText` or `defineTexts`. */
export function textsIn(file: string, source: string): DeclaredText[] {
  const found: DeclaredText[] = [];
  const visit = (node: ts.Node): void => {
    ts.forEachChild(node, visit);
    if (!ts.isCallExpression(node) || !ts.isIdentifier(node.expression)) return;

    const called = node.expression.text;
    if (called !== 'defineText' && called !== 'defineTexts') return;

    const [key, value] = node.arguments.map((argument) => valueOf(argument, file));
    if (called === 'defineText') found.push({ ...(value as Text), key: String(key), file });
    else
      for (const [name, text] of Object.entries(value as Record<string, Text>))
        found.push({ ...text, key: `${key}.${name}`, file });
  };

  if (source.includes('defineText'))
    visit(ts.createSourceFile(file, source, ts.ScriptTarget.Latest));
  return found;
}

export function findTexts(): DeclaredText[] {
  return filesBelow('src')
    .map((name) => `src/${name}`)
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && file !== 'src/actions/text.ts')
    .flatMap((file) => textsIn(file, readFileSync(file, 'utf8')));
}

export const withoutKorean = (texts: readonly DeclaredText[]): DeclaredText[] =>
  texts.filter(({ ko }) => ko === undefined);
