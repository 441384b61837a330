// `npm run test:long`: runs the parts in long-plan.ts, then prints each command's result and
// duration.
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { folders, taskFolders } from '#lesson/testing/folders.ts';
import { fullScale, planLongRun } from './long-plan.ts';

function fail(message: string): never {
  console.error(message);
  console.error('usage: npm run test:long -- [PART...] [--date YYYY-MM-DD] [--scale N] [--list]');
  process.exit(2);
}

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        date: { type: 'string', default: new Date().toISOString().slice(0, 10) },
        scale: { type: 'string', default: '1' },
        list: { type: 'boolean', default: false },
      },
    });
  } catch (error) {
    return fail((error as Error).message);
  }
}

function run(command: string): string {
  console.log(`\n$ ${command}`);

  const beganMs = performance.now();
  const { status } = spawnSync(command, { shell: true, stdio: 'inherit' });
  if (status !== 0) process.exitCode = 1;

  const seconds = Math.round((performance.now() - beganMs) / 1000);
  return `${status === 0 ? 'passed' : 'FAILED'} in ${seconds} s: ${command}`;
}

const { values, positionals } = readArguments();
const day = Date.parse(`${values.date}T00:00:00Z`) / 86_400_000;
if (!(day >= 0)) fail(`--date must look like 2026-12-28, not ${values.date}`);

const scale = Number(values.scale);
if (!Number.isInteger(scale) || scale < 1 || scale > fullScale)
  fail(`--scale must be a whole number from 1 to ${fullScale}`);

const plan = new Map(
  Object.entries(
    planLongRun({ day, scale, lessons: [...folders.keys()], tasks: [...taskFolders.keys()] }),
  ),
);
const parts = [...plan.keys()];
const commands = (positionals.length > 0 ? positionals : parts).flatMap(
  (part) => plan.get(part) ?? fail(`unknown part ${part}; choose from ${parts.join(', ')}`),
);
console.log(`To repeat this run, pass --date ${values.date} --scale ${scale}`);
console.log((values.list ? commands : commands.map(run)).join('\n'));
