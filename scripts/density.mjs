// The limits on density that tidy.mjs applies to all hand-written code: file length, line length, and chains of conditional spreads.
import ts from 'typescript';

const maxLines = 400;
const maxColumns = 140;

/** The only exception to the line length: a regular expression alone on its line. Such a literal cannot be broken. */
const loneRegex = /^\s*\/(?![/*])(?:\\.|\[(?:\\.|[^\]\\])*\]|[^/\\[])+\/[a-z]*[,;]?$/;

/** `...(test ? a : b)` or `...(test && a)`. */
function isConditionalSpread(node) {
  if (!ts.isSpreadAssignment(node) && !ts.isSpreadElement(node)) return false;
  const value = ts.isParenthesizedExpression(node.expression) ? node.expression.expression : node.expression;
  return ts.isConditionalExpression(value) || value.operatorToken?.kind === ts.SyntaxKind.AmpersandAmpersandToken;
}

/** Returns one `path:line message` for each violation in a file's text. */
export function findDensityProblems(path, text) {
  const problems = [];
  const lines = text.trimEnd().split('\n');
  if (lines.length > maxLines) problems.push(`${path}:1 ${lines.length} lines, at most ${maxLines}: give one of its nouns its own file`);
  for (const [index, line] of lines.entries())
    if (line.length > maxColumns && !loneRegex.test(line))
      problems.push(`${path}:${index + 1} ${line.length} columns, at most ${maxColumns}`);
  if (!text.includes('...(')) return problems;

  const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest);
  function visit(node) {
    const second = (node.properties ?? node.elements ?? node.arguments)?.filter(isConditionalSpread)[1];
    if (second !== undefined) {
      const { line } = file.getLineAndCharacterOfPosition(second.getStart(file));
      problems.push(`${path}:${line + 1} a second conditional spread: use definedFields, omitEmpty, or if statements`);
    }
    ts.forEachChild(node, visit);
  }
  visit(file);
  return problems;
}
