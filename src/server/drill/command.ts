// `terrarium drill`: reads manifests, runs the drills in worker threads, and writes the reports
// (docs/drills.md).
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { addDigests, runDrills, type Plan, type Report } from '#drill/campaign.ts';
import { findCredentialsLeft } from '#drill/report/credentials.ts';
import { printHtml, printJunit } from '#drill/report/markup.ts';
import { rowOf } from '#drill/report/rows.ts';
import { hideInText } from '#drill/report/secrets.ts';
import { wordReport } from '#drill/report/worded.ts';
import { newRun } from '#session/opening.ts';
import { readAccepted } from './accepted.ts';
import { sayInEnglish as say } from './english.ts';
import { readFlags, usage } from './flags.ts';
import { BadInput, locateRefusal, readApplication, readInputs } from './read-application.ts';
import { printTable } from './table.ts';
import { startThread } from './threads.ts';

/**
 * Runs the command with the arguments after `drill`. `entry` is the module that its worker threads
 * run. Returns the exit code: 0 if no drill fails, 1 if one fails or the run is stopped, 2 for bad
 * input, and 3 for a bug in Terrarium.
 */
export async function drill(entry: URL, args: string[]): Promise<number> {
  try {
    const flags = readFlags(args);
    if (!flags.help) return await drillFiles(entry, flags);
    console.log(usage);
    return 0;
  } catch (error) {
    // A bug in Terrarium must not look like a failed drill.
    console.error(error instanceof BadInput ? error.message : error);
    return error instanceof BadInput ? 2 : 3;
  }
}

async function drillFiles(entry: URL, flags: ReturnType<typeof readFlags>): Promise<number> {
  if (flags.paths.length === 0) throw new BadInput(usage);

  const inputs = flags.paths.flatMap(readInputs);
  const preset =
    flags.preset ??
    (inputs.some(({ text }) => text.includes('topology.kubernetes.io/zone'))
      ? 'stretched'
      : 'default');
  const { subject, sources, notes } = readApplication(
    inputs,
    { ...newRun(preset, 1, flags.nodes), equipped: true },
    flags.namespace,
  );
  const stranger = Object.keys(flags.plan.assumptions.calls).find(
    (caller) => !subject.workloads.some((ref) => ref.endsWith(`/${caller}`)),
  );
  if (stranger !== undefined) throw new BadInput(`--calls: there is no workload ${stranger}`);

  const { acceptFile } = flags;
  const accepted = acceptFile === undefined ? [] : readAccepted(acceptFile, subject.workloads);
  // The table has no links, and only links need a replay.
  const hasLinks = Object.values(flags.reports).some((path) => path !== undefined);
  const report = await runInThreads(
    { ...flags.plan, subject, accepted },
    entry,
    flags.jobs,
    hasLinks,
  );
  const isStopped = report.results.some(({ isDone }) => !isDone);
  if (report.survey.refusal !== undefined)
    throw new BadInput(hideInText(locateRefusal(report.survey.refusal, inputs), subject.objects));

  const { page, reports } = flags;
  const worded = wordReport(report, {
    say,
    sources,
    page,
    notes: isStopped ? [...notes, 'The run was stopped, so this report is incomplete.'] : notes,
  });
  const out = Object.values(reports).includes('-') ? process.stderr : process.stdout;
  out.write(printTable(worded, out.isTTY && out.hasColors()));
  write(reports.json, () => `${JSON.stringify(worded, undefined, 2)}\n`);
  write(reports.junit, () => printJunit(worded));
  write(reports.html, () => printHtml(worded, say, { page, language: 'en' }));

  const isWritten = Object.values(reports).some((path) => path !== undefined);
  if (isWritten && findCredentialsLeft(report, worded).places.length > 0)
    process.stderr.write(
      'Warning: the reports may hold a password or key that they could not hide. Move it into a Secret before you pass them on.\n',
    );
  return worded.holds && !isStopped ? 0 : 1;
}

async function runInThreads(
  plan: Plan,
  entry: URL,
  jobs: number,
  hasLinks: boolean,
): Promise<Report> {
  const threads = Array.from({ length: jobs }, () => startThread(entry));
  const status = (text: string) =>
    process.stderr.isTTY && process.stderr.write(`\r\u001b[K${text}`);
  const told = new Set<number>();
  let latest: Report | undefined;
  let stop = (): void => undefined;
  // A run interrupted by CI or Ctrl-C still reports what it has found so far.
  const stopped = new Promise<Report>((resolve) => {
    stop = () => (latest === undefined ? process.exit(1) : resolve(latest));
  });
  process.once('SIGINT', stop).once('SIGTERM', stop);

  function showProgress(report: Report): void {
    latest = report;
    for (const [index, result] of report.results.entries()) {
      const row = told.has(index) ? undefined : rowOf(result, report);
      if (row === undefined) continue;
      told.add(index);
      status('');
      console.error(`[${told.size}/${report.results.length}] ${say(row.title)}: ${say(row.badge)}`);
    }

    status(
      `${report.results.filter(({ isDone }) => isDone).length} of ${report.results.length} drills have had all their seeds and repairs`,
    );
  }

  status('Starting the application…');
  try {
    const workers = threads.map(({ run }) => run);
    const finished = runDrills(plan, workers, showProgress).then((report) =>
      hasLinks ? addDigests(report, workers) : report,
    );

    return await Promise.race([finished, stopped]);
  } finally {
    process.off('SIGINT', stop).off('SIGTERM', stop);
    status('');
    await Promise.all(threads.map((thread) => thread.stop()));
  }
}

function write(path: string | undefined, print: () => string): void {
  if (path === undefined) return;
  if (path === '-') return void process.stdout.write(print());

  const text = print();
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  } catch (error) {
    throw new BadInput(`${path}: ${(error as Error).message}`);
  }
}
