// The flags of `terrarium drill`.
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { presetNames } from '#actions/run.ts';
import { standInAnnotations } from '#api/core/stand-in-annotations.ts';
import { parseDuration } from '#api/meta/time.ts';
import { usualAssumptions, type Assumptions } from '#drill/assumptions.ts';
import { drillNames } from '#drill/drill.ts';
import { BadInput } from './read-application.ts';

/** The `--help` text. */
export const usage = `terrarium drill PATH...    files, folders, Kustomize folders, or - for standard input

  --only NAMES            drills to run: ${drillNames.join(', ')}
  --max-lost N            lost requests to allow per drill, not counting unavoidable ones (0)
  --accept FILE           known findings to accept, one per line, copied from the report
  --seeds N               number of runs for drills with random outcomes (3)
  --no-repairs            do not try repairs
  --preset NAME           the cluster (default; stretched if the manifests name zones)
  --nodes N               number of workers (3)
  -n, --namespace NAME    namespace for objects that don't set one (default)
  --jobs N                threads (one per core, at most 8)

Assumptions about your apps:
  --listens-after 5s  --stops-after-sigterm 0s  --cpu-per-request 1ms  --on-failed-call fail|ignore
  --calls web=api,db      Services that a workload calls, or web=none; repeatable
  --rate N                requests per second to each entry point (10)

Reports (- is standard output):
  --json FILE  --junit FILE  --html FILE
  --page URL              base URL for replay links (http://localhost:5173/, as \`terrarium page\` serves it)

Exits with 0 if no drill fails, 1 if one does or the run is stopped, and 2 for bad input.`;

const text = { type: 'string' } as const;
const options = {
  only: text,
  accept: text,
  'max-lost': text,
  seeds: text,
  'no-repairs': { type: 'boolean' },
  preset: text,
  nodes: text,
  namespace: { type: 'string', short: 'n', default: 'default' },
  jobs: text,
  'listens-after': text,
  'stops-after-sigterm': text,
  'cpu-per-request': text,
  'on-failed-call': text,
  calls: { type: 'string', multiple: true },
  rate: text,
  json: text,
  junit: text,
  html: text,
  page: { type: 'string', default: 'http://localhost:5173/' },
  help: { type: 'boolean', short: 'h' },
} as const;

/** The presets that can run an application. */
const presets = presetNames.filter((name) => name !== 'bare' && name !== 'conformance');

function refuse(flag: string, expects: string, given: string): never {
  throw new BadInput(`--${flag} must be ${expects}, not ${JSON.stringify(given)}`);
}

function choose<T extends string>(flag: string, names: readonly T[], given: string): T {
  return names.find((name) => name === given) ?? refuse(flag, `one of ${names.join(', ')}`, given);
}

function readCall(given: string): readonly [string, string] {
  const [, caller = '', callees = ''] = /^([^=]+)=(.+)$/.exec(given) ?? [];
  return standInAnnotations.calls.read(callees) === undefined
    ? refuse('calls', 'like web=api,db:5432', given)
    : [caller, callees];
}

function parse(args: string[]) {
  try {
    return parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    throw new BadInput(
      `${(error as Error).message.replace(/\. To specify.*/, '')}. See terrarium drill --help`,
    );
  }
}

/**
 * Parses the arguments and fills in the defaults. Throws `BadInput` for an invalid flag or value.
 */
export function readFlags(args: string[]) {
  const { values, positionals: paths } = parse(args);
  const count = (
    flag: 'max-lost' | 'seeds' | 'nodes' | 'jobs' | 'rate',
    least: number,
    most: number,
  ): number | undefined => {
    const given = values[flag];
    if (given === undefined) return undefined;
    return /^\d+$/.test(given) && Number(given) >= least && Number(given) <= most
      ? Number(given)
      : refuse(flag, `from ${least} to ${most}`, given);
  };

  const durationMs = (
    flag: 'listens-after' | 'stops-after-sigterm' | 'cpu-per-request',
  ): number | undefined => {
    const given = values[flag];
    if (given === undefined) return undefined;

    const read = parseDuration(given) ?? -1;
    return read >= 0 && read <= 600_000
      ? read
      : refuse(flag, 'a duration such as 5s, of at most 10m', given);
  };

  const assumptions: Assumptions = {
    ratePerSecond: count('rate', 2, 200) ?? usualAssumptions.ratePerSecond,
    listensAfterMs: durationMs('listens-after') ?? usualAssumptions.listensAfterMs,
    stopsAfterMs: durationMs('stops-after-sigterm') ?? usualAssumptions.stopsAfterMs,
    cpuPerRequestMs: durationMs('cpu-per-request') ?? usualAssumptions.cpuPerRequestMs,
    onFailedCall: choose(
      'on-failed-call',
      ['fail', 'ignore'],
      values['on-failed-call'] ?? usualAssumptions.onFailedCall,
    ),
    calls: Object.fromEntries((values.calls ?? []).map(readCall)),
  };
  if (!/^https?:\/\/[^#\s]+$/.test(values.page))
    refuse('page', 'an address such as https://example.org/terrarium/', values.page);
  return {
    paths,
    acceptFile: values.accept,
    help: values.help === true,
    preset: values.preset === undefined ? undefined : choose('preset', presets, values.preset),
    nodes: count('nodes', 1, 100),
    namespace: values.namespace,
    jobs: count('jobs', 1, 64) ?? Math.min(8, availableParallelism()),
    page: values.page,
    reports: { json: values.json, junit: values.junit, html: values.html },
    plan: {
      assumptions,
      only: values.only?.split(',').map((name) => choose('only', drillNames, name)) ?? drillNames,
      seeds: count('seeds', 1, 100) ?? 3,
      maxLost: count('max-lost', 0, 1e9) ?? 0,
      triesRepairs: values['no-repairs'] !== true,
    },
  };
}
