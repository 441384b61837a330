// Finds the typed texts in the sources (src/text/text.ts), without running them.
import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { englishOf, keyOfText, type Declaration, type Template } from '#text/text.ts';
import { fieldTexts } from '#scene/tell/story/reference/fields.ts';
import { filesBelow } from '#test/testing/files.ts';

export interface DeclaredText {
  readonly key: string;
  readonly en: Template;
  readonly extraParams: readonly string[];
  readonly file: string;
}

/** Evaluates a literal that contains only strings, arrays and objects. Throws for anything else. */
function valueOf(node: ts.Node | undefined, file: string): unknown {
  if (node !== undefined && ts.isStringLiteralLike(node)) return node.text;
  if (node !== undefined && ts.isArrayLiteralExpression(node))
    return node.elements.map((element) => valueOf(element, file));
  if (node === undefined || !ts.isObjectLiteralExpression(node))
    throw new Error(`${file}: write keys and texts as literals, so that they can be counted`);

  const entries = node.properties.map((property) => [
    property.name !== undefined && 'text' in property.name ? property.name.text : '',
    valueOf(ts.isPropertyAssignment(property) ? property.initializer : undefined, file),
  ]);

  return Object.fromEntries(entries);
}

function declaredText(key: string, value: unknown, file: string): DeclaredText {
  const declared = value as Declaration;
  const extraParams = typeof declared === 'object' && 'en' in declared ? declared.extraParams : [];
  if (extraParams === undefined)
    throw new Error(`${file}: write ${key} as an English string, and translate it in locales/`);

  return { key, en: englishOf(declared), extraParams, file };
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
    if (called === 'defineText') found.push(declaredText(String(key), value, file));
    else
      for (const [name, text] of Object.entries(value as object))
        found.push(declaredText(keyOfText(String(key), name), text, file));
  };

  if (source.includes('defineText'))
    visit(ts.createSourceFile(file, source, ts.ScriptTarget.Latest));
  return found;
}

/** Every text that can be translated: the declared ones, and the descriptions of API fields. */
export function findTexts(): DeclaredText[] {
  const declared = filesBelow('src')
    .map((name) => `src/${name}`)
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && file !== 'src/text/text.ts')
    .flatMap((file) => textsIn(file, readFileSync(file, 'utf8')));
  const file = 'src/api/meta/own-descriptions.ts';

  return [...declared, ...fieldTexts().map((text) => ({ ...text, extraParams: [], file }))];
}
