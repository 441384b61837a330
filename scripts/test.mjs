// `node scripts/test.mjs SUITE...` runs test suites against the existing build. A failure doesn't
// stop later suites, and is reprinted in the summary.
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';

const vitest = 'npx vitest run --reporter=default --reporter=json --outputFile="$REPORT"';
const playwright = 'PLAYWRIGHT_JSON_OUTPUT_FILE="$REPORT" npx playwright test --reporter list,json';
const suites = {
  unit: `${vitest} --project unit`,
  smoke: `${playwright} --project desktop-en --grep @smoke`,
  cluster: `SAMPLE_TESTS=1 ${vitest} --project child-processes --project cluster`,
  browser: `${playwright} --grep-invert "desktop-en.*@smoke"`,
};

function run(command, variables) {
  const env = { ...process.env, ...variables };
  if (spawnSync(command, { shell: true, stdio: 'inherit', env }).status !== 0) process.exitCode = 1;
}

const names = process.argv.slice(2);
if (names.length === 0 || !names.every((name) => Object.hasOwn(suites, name))) {
  console.error(`usage: node scripts/test.mjs ${Object.keys(suites).join('|')}...`);
  console.error('For a single file, use `npx vitest run FILE` or `npx playwright test FILE`.');
  process.exit(2);
}

for (const name of names) {
  const report = `.cache/reports/${name}.json`;
  rmSync(report, { force: true });
  run(suites[name], { REPORT: report });
}

run(`node scripts/testing/summary.mjs ${names.join(' ')}`);
