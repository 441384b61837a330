// `npm run bench`: takes a few minutes to measure what users wait for most often. It prints each
// result as it arrives and writes bench/latest.json. Results depend on the machine, which is
// printed first. Each measurement runs in its own process, so that it can't warm up another or fill
// its heap. `npm run bench -- --only idle,rollout` selects measurements by a prefix of their name
// or of a result's name. `--all` runs all of them, which takes hours.
import { spawn } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { cpus, loadavg, totalmem } from 'node:os';
import { measurements, type Measurement } from './measurements.ts';

type Figures = Record<string, number>;

const latest = 'bench/latest.json';
/** A timeout for each measurement, so that one that hangs doesn't block the others. */
const limitMs = 90 * 60_000;
const marker = 'figures ';

const args = process.argv.slice(2);
const valueOf = (flag: string): string | undefined =>
  args.includes(flag) ? args[args.indexOf(flag) + 1] : undefined;

const child = valueOf('--measure');
if (child !== undefined) {
  const measurement = measurements.find((each) => each.name === child) as Measurement;
  console.log(marker + JSON.stringify(await measurement.measure()));
  process.exit(0);
}

const only = (args.includes('--only') ? (valueOf('--only') ?? '').split(',') : args).filter(
  (each) => each !== '',
);

function isChosen({ name, figures, isUsual = false }: Measurement): boolean {
  if (args.includes('--all')) return true;
  if (only.length === 0) return isUsual;
  return only.some((word) => [name, ...figures].some((each) => each.startsWith(word)));
}

const chosen = measurements.filter(isChosen);
const usage = [
  'usage: npm run bench -- [--only NAME,... | --all]',
  ...measurements.map(({ name, what }) => `  ${name.padEnd(18)} ${what}`),
].join('\n');

if (args.includes('--help')) {
  console.log(usage);
  process.exit(0);
}

if (chosen.length === 0) {
  console.error(`there is no measurement ${JSON.stringify(only.join(','))}\n${usage}`);
  process.exit(2);
}

function describeMachine(): string {
  return `${cpus()[0]?.model ?? 'unknown'} x${cpus().length}, ${Math.round(totalmem() / 1024 ** 3)} GiB, Node ${process.version}`;
}

function rounded(value: number): number {
  return value >= 100 ? Math.round(value) : Math.round(value * 100) / 100;
}

/** Runs one measurement in a fresh process. Throws when it reports no figures. */
function measure(name: string): Promise<Figures> {
  return new Promise((resolve, reject) => {
    const process_ = spawn(
      process.execPath,
      ['--expose-gc', '--max-old-space-size=12288', process.argv[1] as string, '--measure', name],
      {
        stdio: ['ignore', 'pipe', 'inherit'],
      },
    );
    const timer = setTimeout(() => process_.kill('SIGKILL'), limitMs);
    let text = '';
    process_.stdout.setEncoding('utf8').on('data', (part: string) => (text += part));
    process_.on('error', reject);
    process_.on('close', (code, signal) => {
      clearTimeout(timer);

      const line = text.split('\n').find((each) => each.startsWith(marker));
      if (line === undefined)
        reject(
          new Error(
            signal === null
              ? `the measurement ended with code ${code}`
              : `the measurement was ended by ${signal}`,
          ),
        );
      else resolve(JSON.parse(line.slice(marker.length)) as Figures);
    });
  });
}

/** Use the run with the least noise. */
async function best({ name, figures: [first], runs = 1 }: Measurement): Promise<Figures> {
  const found: Figures[] = [];
  for (let run = 0; run < runs; run++) found.push(await measure(name));
  const timeOf = (figures: Figures): number => figures[first as string] as number;
  found.sort((a, b) => timeOf(a) - timeOf(b));
  if (runs > 1)
    console.log(
      `  ${`${first} of all runs`.padEnd(34)} ${found.map((each) => rounded(timeOf(each))).join(', ')}`,
    );
  return found[0] as Figures;
}

const machine = describeMachine();
console.log(machine);
if ((loadavg()[0] as number) > cpus().length / 2)
  console.log(
    `(the machine is busy: a load of ${(loadavg()[0] as number).toFixed(1)}; wall times will be worse than they are)`,
  );

const figures: Figures = {};
let failed = 0;
for (const [at, measurement] of chosen.entries()) {
  console.log(`[${at + 1}/${chosen.length}] ${measurement.what}`);

  const began = performance.now();
  try {
    const found = await best(measurement);
    for (const [figure, value] of Object.entries(found)) {
      figures[figure] = rounded(value);
      console.log(`  ${figure.padEnd(34)} ${figures[figure]}`);
    }

    console.log(`  (${((performance.now() - began) / 1000).toFixed(0)} s)`);
  } catch (error) {
    failed += 1;
    console.log(`  NOT MEASURED: ${(error as Error).message}`);
  }
}

// A partial run keeps the other figures, if they come from this machine.
let before: Figures = {};
if (existsSync(latest)) {
  try {
    const old = JSON.parse(readFileSync(latest, 'utf8')) as {
      readonly machine: string;
      readonly figures: Figures;
    };
    if (old.machine === machine && chosen.length < measurements.length) before = old.figures;
  } catch {
    // An interrupted run may have left a partial file.
  }
}

writeFileSync(
  latest,
  JSON.stringify({ machine, figures: { ...before, ...figures } }, null, 2) + '\n',
);
console.log(
  `written to ${latest}${failed === 0 ? '' : `; ${failed} of ${chosen.length} not measured`}`,
);
process.exitCode = failed === 0 ? 0 : 1;
