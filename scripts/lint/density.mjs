// The rule that tidy.mjs applies to all handwritten code: a literal may contain at most one
// conditional spread.
import ts from 'typescript';

/** `...(test ? a : b)` or `...(test && a)`. */
function isConditionalSpread(node) {
  if (!ts.isSpreadAssignment(node) && !ts.isSpreadElement(node)) return false;

  const value = ts.isParenthesizedExpression(node.expression)
    ? node.expression.expression
    : node.expression;

  return (
    ts.isConditionalExpression(value) ||
    value.operatorToken?.kind === ts.SyntaxKind.AmpersandAmpersandToken
  );
}

/** Returns one `path:line message` for each violation in a parsed file. */
export function findDensityProblems(path, file) {
  const problems = [];

  function visit(node) {
    const second = (node.properties ?? node.elements ?? node.arguments)?.filter(
      isConditionalSpread,
    )[1];

    if (second !== undefined) {
      const { line } = file.getLineAndCharacterOfPosition(second.getStart(file));
      problems.push(
        `${path}:${line + 1} a second conditional spread: use definedFields, omitEmpty, or if statements`,
      );
    }

    ts.forEachChild(node, visit);
  }

  visit(file);
  return problems;
}
