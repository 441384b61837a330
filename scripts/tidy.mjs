// Project rules that no linter checks: no floating tasks, and nothing asynchronous or
// engine-dependent in simulated code. page-rules.mjs has the rules for the page. A floating task is
// a generator that is never run: `host.clock.sleep(5)` without `yield*`.
import ts from 'typescript';
import { readdirSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { findDensityProblems } from './lint/density.mjs';
import { findPageProblems } from './lint/page-rules.mjs';

const config = ts.getParsedCommandLineOfConfigFile(
  'tsconfig.sim.json',
  {},
  {
    ...ts.sys,
    onUnRecoverableConfigFileDiagnostic: (d) => {
      throw new Error(String(d.messageText));
    },
  },
);
const program = ts.createProgram(config.fileNames, config.options);
const checker = program.getTypeChecker();
const problems = [];

function report(file, node, text) {
  const { line, character } = file.getLineAndCharacterOfPosition(node.getStart());
  problems.push(`${relative('.', file.fileName)}:${line + 1}:${character + 1} ${text}`);
}

function isTask(type) {
  if (type.isUnion()) return type.types.some(isTask);
  return type.symbol?.name === 'Generator';
}

/**
 * Whether this is `a < b ? -1 : 1` in a comparator. It never returns 0, so each engine orders ties
 * differently.
 */
function ignoresTies(node) {
  if (
    !ts.isConditionalExpression(node) ||
    ![node.whenTrue, node.whenFalse].every((side) => /^-?1$/.test(side.getText()))
  )
    return false;

  const method = ts.findAncestor(node, ts.isFunctionLike)?.parent.expression?.name?.text;
  return / [<>]=? /.test(node.condition.getText()) && (method === 'sort' || method === 'toSorted');
}

function visit(file, node) {
  if (ignoresTies(node))
    report(
      file,
      node,
      'the order of ties depends on the engine: use ascending() of api/meta/order.ts',
    );
  if (ts.isExpressionStatement(node)) {
    let expression = node.expression;
    if (ts.isVoidExpression(expression)) expression = expression.expression;
    if (
      !ts.isYieldExpression(expression) &&
      !ts.isBinaryExpression(expression) &&
      isTask(checker.getTypeAtLocation(expression))
    )
      report(file, node, 'floating task: a generator that nobody runs');
  }

  if (ts.isAwaitExpression(node)) report(file, node, 'await in a simulated module');
  if (node.modifiers?.some((each) => each.kind === ts.SyntaxKind.AsyncKeyword))
    report(file, node, 'async in a simulated module');
  if (ts.isPropertyAccessExpression(node) && /^(localeCompare|toLocale\w+)$/.test(node.name.text))
    report(file, node, `${node.name.text} depends on the engine`);
  if (
    ts.isIdentifier(node) &&
    node.text === 'Promise' &&
    !ts.isPropertyAccessExpression(node.parent)
  )
    report(file, node, 'Promise in a simulated module');
  ts.forEachChild(node, (child) => visit(file, child));
}

let files = 0;
for (const file of program.getSourceFiles()) {
  if (
    file.isDeclarationFile ||
    file.fileName.includes('node_modules') ||
    file.fileName.includes('/generated/')
  )
    continue;
  if (!file.fileName.includes('/src/')) continue;
  files++;
  visit(file, file);
  if (
    !readFileSync(file.fileName, 'utf8').trimStart().startsWith('//') &&
    !readFileSync(file.fileName, 'utf8').trimStart().startsWith('/*')
  )
    problems.push(
      `${relative('.', file.fileName)}:1:1 the first line tells a newcomer what the file is for`,
    );
}

for (const folder of ['src', 'scripts', 'bench', 'test', 'e2e', 'bin']) {
  for (const name of readdirSync(folder, { recursive: true })) {
    const path = `${folder}/${name.replaceAll('\\', '/')}`;
    // The files in generated/ and vendor/ are written by scripts.
    if (/\.(tsx?|mjs)$/.test(path) && !/\/(generated|vendor)\//.test(path))
      problems.push(...findDensityProblems(path, readFileSync(path, 'utf8')));
  }
}

const pageSources = readdirSync('src/ui', { recursive: true })
  .map((name) => `src/ui/${name.replaceAll('\\', '/')}`)
  .filter((path) => /(?<!\.test)\.tsx?$/.test(path) && !path.includes('/testing/'))
  .map((path) => [path, readFileSync(path, 'utf8')]);
problems.push(...findPageProblems(Object.fromEntries(pageSources)));
if (files === 0) problems.push('no files were looked at');
for (const problem of problems) console.log(problem);
console.log(`tidy: ${files} files, ${problems.length} problems`);
process.exit(problems.length === 0 ? 0 : 1);
