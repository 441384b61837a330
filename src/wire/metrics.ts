// Counters, histograms, and the Prometheus text format (0.0.4) for /metrics.
import { ascending } from '#lib/order.ts';
import type { Host } from '#kernel/host.ts';
import type { HttpResponse } from './http/http.ts';

/** A counter with labels. Each key is the label values joined by newlines. */
export class Counter {
  readonly counts = new Map<string, number>();

  add(key: string, times = 1): void {
    this.counts.set(key, (this.counts.get(key) ?? 0) + times);
  }

  samples(labels: readonly string[]): readonly Sample[] {
    return [...this.counts]
      .sort(byKey)
      .map(([key, value]) => ({ labels: labelled(labels, key), value }));
  }
}

/** The number of observations in each bucket, and their total sum. */
interface Measured {
  readonly counts: number[];
  sum: number;
}

/** A histogram with labels. Keys are as in Counter. */
export class Histogram {
  private readonly boundOf: (bucket: number) => number;
  readonly measured = new Map<string, Measured>();

  /** `boundOf(i)` is the upper bound of bucket i, for any i starting at 0. */
  constructor(boundOf: (bucket: number) => number) {
    this.boundOf = boundOf;
  }

  observe(value: number, key = ''): void {
    let found = this.measured.get(key);
    if (found === undefined) this.measured.set(key, (found = { counts: [], sum: 0 }));

    let at = 0;
    while (value > this.boundOf(at)) at++;
    found.counts[at] = (found.counts[at] ?? 0) + 1;
    found.sum += value;
  }

  /** Adds another histogram's measurements under this key. */
  merge({ counts, sum }: Measured, key: string): void {
    const found = this.measured.get(key) ?? { counts: [], sum: 0 };
    this.measured.set(key, found);
    counts.forEach((count, at) => (found.counts[at] = (found.counts[at] ?? 0) + count));
    found.sum += sum;
  }

  /** Samples with `buckets` finite bounds, plus +Inf. */
  samples(buckets: number, labels: readonly string[] = []): readonly Sample[] {
    const bounds = Array.from({ length: buckets }, (_, at) => this.boundOf(at));
    return [...this.measured].sort(byKey).map(([key, { counts, sum }]) => ({
      labels: labelled(labels, key),
      value: countUpTo(Infinity, counts),
      buckets: { bounds, counts, sum },
    }));
  }
}

export function countUpTo(bucket: number, counts: readonly number[]): number {
  return counts.reduce((total, count, at) => (at <= bucket ? total + count : total), 0);
}

/** The API server's latency buckets in seconds, for its own requests and for etcd's. */
export const latencyBounds = [
  0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45,
  60,
];

/** Bounds that double from bucket to bucket. */
export const doubling =
  (first: number) =>
  (bucket: number): number =>
    first * 2 ** bucket;

type Labels = Readonly<Record<string, string>>;
const none: Labels = {};

export interface Sample {
  readonly labels?: Labels;
  readonly value: number;
  /** The sample's timestamp. Default: now. */
  readonly atMs?: number;
  /** For a histogram. `value` is then the number of observations. */
  readonly buckets?: {
    readonly bounds: readonly number[];
    readonly counts: readonly number[];
    readonly sum: number;
  };
}

/** A metric family; omitted if it has no samples. */
export interface Family {
  readonly name: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  readonly help: string;
  readonly samples: readonly Sample[];
}

export function family(
  type: Family['type'],
  name: string,
  help: string,
  samples: readonly Sample[] | number,
): Family {
  return {
    name,
    type,
    help,
    samples: typeof samples === 'number' ? [{ value: samples }] : samples,
  };
}

export function metricsText(families: readonly Family[]): string {
  const nonEmpty = families
    .filter(({ samples }) => samples.length > 0)
    .sort((a, b) => ascending(a.name, b.name));

  return nonEmpty
    .map(
      ({ name, type, help, samples }) =>
        `# HELP ${name} ${escaped(help)}\n# TYPE ${name} ${type}\n${samplesText(name, samples)}`,
    )
    .join('');
}

export function metricsAnswer(families: readonly Family[]): HttpResponse {
  return {
    status: 200,
    headers: { 'content-type': 'text/plain; version=0.0.4; charset=utf-8' },
    body: metricsText(families),
  };
}

/** The standard process_* metrics. `startedMs` is wall clock time. */
export function processFamilies(
  { usage }: Pick<Host, 'usage'>,
  startedMs: number,
): readonly Family[] {
  return [
    family(
      'counter',
      'process_cpu_seconds_total',
      'CPU time that the process has used, in seconds.',
      usage.cpuMs / 1000,
    ),
    family(
      'gauge',
      'process_resident_memory_bytes',
      'Memory that the process holds, in bytes.',
      usage.memoryBytes,
    ),
    family(
      'gauge',
      'process_start_time_seconds',
      'When the process started, in seconds since 1970.',
      startedMs / 1000,
    ),
  ];
}

const byKey = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  ascending(a, b);

function labelled(names: readonly string[], key: string): Readonly<Record<string, string>> {
  const values = key.split('\n');
  return Object.fromEntries(names.map((name, at) => [name, values[at] ?? '']));
}

function samplesText(name: string, samples: readonly Sample[]): string {
  let text = '';
  for (const { labels = none, value, atMs, buckets } of samples) {
    const pairs = Object.entries(labels)
      .map(([label, each]) => `${label}="${escaped(each).replaceAll('"', '\\"')}"`)
      .join(',');
    const braced = pairs === '' ? '' : `{${pairs}}`;
    if (buckets === undefined) {
      text += `${name}${braced} ${numberText(value)}${atMs === undefined ? '' : ` ${Math.round(atMs)}`}\n`;
      continue;
    }

    const bucket = `${name}_bucket{${pairs === '' ? '' : `${pairs},`}le="`;
    let below = 0;
    buckets.bounds.forEach(
      (bound, at) => (text += `${bucket}${bound}"} ${(below += buckets.counts[at] ?? 0)}\n`),
    );
    text += `${bucket}+Inf"} ${value}\n${name}_sum${braced} ${numberText(buckets.sum)}\n${name}_count${braced} ${value}\n`;
  }

  return text;
}

const escaped = (text: string): string => text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');

/** Formats a value, hiding the rounding errors in sums of times. */
const numberText = (value: number): string => {
  if (value === Infinity) return '+Inf';
  if (value === -Infinity) return '-Inf';
  return String(Number.isInteger(value) ? value : Number(value.toPrecision(12)));
};
