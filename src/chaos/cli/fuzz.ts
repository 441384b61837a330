// `npm run fuzz -- --seed 1 --count 20000` sends random and mutated requests to the API server,
// then tries the other kinds of hostile input (recordings, YAML, stored settings, full disks,
// links, ports). `--only N` replays just the Nth request of a seed, which works if it doesn't
// depend on earlier ones. The last line shows the totals; the exit code is 1 if anything failed.
import { parseArgs } from 'node:util';
import { fuzz } from '../fuzz/fuzz.ts';
import { tryKinds } from '../fuzz/try-kinds.ts';

function fail(message: string): never {
  console.error(message);
  console.error('usage: npm run fuzz -- [--seed N] [--count N] [--only N] [--budget-ms N]');
  process.exit(2);
}

function readOptions() {
  try {
    return parseArgs({
      options: {
        seed: { type: 'string', default: '1' },
        count: { type: 'string', default: '20000' },
        only: { type: 'string' },
        'budget-ms': { type: 'string', default: '100' },
      },
    }).values;
  } catch (error) {
    return fail((error as Error).message);
  }
}

function whole(name: string, text: string): number {
  const value = Number(text);
  return Number.isInteger(value) && value >= 0 && text.trim() !== ''
    ? value
    : fail(`--${name} must be a whole number, not ${JSON.stringify(text)}`);
}

const given = readOptions();
const seed = whole('seed', given.seed);
const began = performance.now();
const cpuMs = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
};

const result = fuzz({
  seed,
  count: whole('count', given.count),
  budgetMs: whole('budget-ms', given['budget-ms']),
  cpuMs,
  ...(given.only === undefined ? {} : { only: whole('only', given.only) }),
  onProblem: ({ number, what, detail, request }) => {
    console.log(`${number}: ${what}: ${detail}`);

    const text = JSON.stringify(request);
    console.log(`  ${text.length > 1500 ? `${text.slice(0, 1500)}...` : text}`);
  },
});
const statuses = [...result.statuses]
  .sort(([a], [b]) => a - b)
  .map(([status, count]) => `${status}: ${count}`);
console.log(
  `answers ${statuses.join(', ')}; ${result.checked} stored objects validated again; slowest ${Math.round(result.slowestMs)} ms of CPU; ${((performance.now() - began) / 1000).toFixed(0)} s`,
);

let problems = result.problems.length;
if (given.only === undefined) {
  const tried = await tryKinds({
    seed,
    count: result.count,
    budgetMs: 10_000,
    cpuMs,
    onProblem: (kind, number, problem, input) => {
      problems++;
      console.log(`${kind} ${number}: ${problem}\n  ${input}`);
    },
  });
  console.log([...tried].map(([kind, count]) => `${kind}: ${count}`).join(', '));
}

console.log(`seed ${seed}: ${result.count} requests, ${problems} problems`);
process.exit(problems > 0 ? 1 : 0);
