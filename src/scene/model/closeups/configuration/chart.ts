// The close-up of a Helm chart: a few values, the template lines that use them, what those lines
// became, and the release's revisions.
//
// A template can transform any value on its way into a Secret, so there's no telling which ones end
// up there. A chart that may have a Secret therefore shows only what the map shows too: the values
// that become a workload's replica count or image. So does a chart with a copy of any Secret's value.
import type { Secret } from '#api/generated/core-v1.ts';
import { decodeBase64 } from '#lib/base64.ts';
import type { Snapshot } from '../../snapshot.ts';
import {
  chartOnDisk,
  isRelease,
  revisionsOf,
  type ChartSource,
  type ReleaseName,
} from './chart-source.ts';
import { truncate, type Truncated } from '../pod-tile.ts';

/** The default is the release with the newest revision, or else the chart that was last written. */
export interface ChartSubject {
  readonly name: 'chart';
  readonly release?: ReleaseName;
}

export interface ChartValue {
  /** `image.tag: 1.27` */
  readonly text: string;
  readonly isDefault: boolean;
  /** It differs from the previous revision's. In a first revision, from the default. */
  readonly isChanged: boolean;
  /** A line that prints the value. `rendered` is undefined unless exactly one line fits it. */
  readonly use:
    | { readonly file: string; readonly template: string; readonly rendered: string | undefined }
    | undefined;
}

export interface ChartModel {
  readonly name: 'chart';
  readonly chart: string;
  /** Undefined for a chart that isn't installed. */
  readonly release: string | undefined;
  readonly values: Truncated<ChartValue>;
  /** The latest ones, each with the values that the user gave. */
  readonly revisions: readonly {
    readonly number: number;
    readonly status: string;
    readonly given: Truncated<string>;
  }[];
}

const maxValues = 3;
const maxRevisions = 4;
const maxLength = 60;
const hidden = '••••';
const secretName = /pass|pwd|secret|token|key|credential|cert|auth/i;

const valuesOf = ({ defaults, given }: ChartSource) => new Map([...defaults, ...given]);
const mentionsSecret = (yaml: string): boolean => /Secret\b/.test(yaml);
const isWorkload = (yaml: string): boolean =>
  /^kind: (Deployment|StatefulSet|DaemonSet|Job|CronJob|Pod)$/m.test(yaml) && !mentionsSecret(yaml);
const pathsIn = (template: string): readonly string[] =>
  template.match(/(?<=\.Values\.)[\w.]+/g) ?? [];

const documentsOf = ({ chart, documents }: ChartSource, file: string) =>
  documents.filter((each) => each.includes(`# Source: ${chart}/${file}\n`));

/** Until a chart is rendered, we don't know what its helpers and subcharts produce. */
const mayHaveSecret = ({ templates, documents }: ChartSource): boolean =>
  documents.length === 0 || [...templates.values(), ...documents].some(mentionsSecret);

/** The values in the cluster's Secrets, plain and encoded, except a bootstrap token's `true` flags. */
const secretValuesIn = (snapshot: Snapshot): readonly string[] =>
  snapshot
    .list<Secret>('Secret', '')
    .filter((secret) => !isRelease(secret))
    .flatMap(({ data }) => Object.values(data ?? {}))
    .flatMap((encoded) => [encoded, decodeBase64(encoded)?.trim() ?? ''])
    .filter((value) => value !== '' && value !== 'true');

const containsAny = (source: ChartSource, secrets: readonly string[]): boolean =>
  [...valuesOf(source).values(), ...source.documents].some((text) =>
    secrets.some((secret) => text.includes(secret)),
  );

/** The first `field: {{ … }}` line that prints each value and is safe to show, by the value's path. */
function findUses(source: ChartSource, isGuarded: boolean) {
  const uses = new Map<string, { readonly file: string; readonly template: string }>();
  const pattern = isGuarded ? /^[ -]*(replicas|image): .*\{\{.*/gm : /^[ -]*\w+: .*\{\{.*/gm;

  for (const [file, text] of source.templates) {
    if (isGuarded && ![text, ...documentsOf(source, file)].every(isWorkload)) continue;

    for (const line of text.match(pattern) ?? []) {
      const paths = pathsIn(line);
      if (paths.some((path) => secretName.test(path))) continue;
      for (const path of paths)
        if (!uses.has(path)) uses.set(path, { file, template: line.trim() });
    }
  }

  return uses;
}

function describeValue(source: ChartSource, path: string, isGuarded: boolean): string {
  const isShown = isGuarded ? findUses(source, true).has(path) : !secretName.test(path);
  const value = isShown ? valuesOf(source).get(path) || '""' : hidden;
  return `${path}: ${value.length > maxLength ? `${value.slice(0, maxLength)}…` : value}`;
}

function findRendered(source: ChartSource, file: string, template: string, value: string) {
  const start = template.slice(0, template.indexOf('{{'));
  const lines = documentsOf(source, file)
    .flatMap((each) => each.split('\n').map((line) => line.trim()))
    .filter((line) => line.startsWith(start) && line.includes(value));

  return new Set(lines).size === 1 ? lines[0] : undefined;
}

/** The changed values come first, then the user's own, then the defaults that a template prints. */
function chooseValues(
  source: ChartSource,
  previous: ChartSource | undefined,
  isGuarded: boolean,
): Truncated<ChartValue> {
  const values = valuesOf(source);
  const before = previous === undefined ? source.defaults : valuesOf(previous);
  const uses = findUses(source, isGuarded);
  const changed = [...values.keys()].filter((path) => values.get(path) !== before.get(path));
  const used = [...uses.keys()].filter((path) => values.has(path));
  const paths = [...new Set([...changed, ...source.given.keys(), ...used])].slice(0, maxValues);

  const shown = paths.map((path): ChartValue => {
    const use = uses.get(path);
    return {
      text: describeValue(source, path, isGuarded),
      isDefault: !source.given.has(path),
      isChanged: changed.includes(path),
      use: use && {
        ...use,
        rendered: findRendered(source, use.file, use.template, values.get(path) ?? ''),
      },
    };
  });

  return { shown, more: values.size - shown.length };
}

export function chartModel(snapshot: Snapshot, { release }: ChartSubject): ChartModel | undefined {
  const revisions = revisionsOf(snapshot, release, maxRevisions);
  const source = revisions.at(-1) ?? (release === undefined ? chartOnDisk(snapshot) : undefined);
  if (source === undefined) return undefined;

  const secrets = secretValuesIn(snapshot);
  // One revision's Secret may hold a value that another revision lists too.
  const isGuarded = [source, ...revisions].some(
    (each) => mayHaveSecret(each) || containsAny(each, secrets),
  );

  return {
    name: 'chart',
    chart: source.chart,
    release: revisions.at(-1)?.release,
    values: chooseValues(source, revisions.at(-2), isGuarded),
    revisions: revisions.map((each) => {
      const { shown, more } = truncate([...each.given.keys()], 2);
      const given = { shown: shown.map((path) => describeValue(each, path, isGuarded)), more };
      return { number: each.number, status: each.status, given };
    }),
  };
}
