// A release in the JSON form that Helm stores, so that the real Helm and ours can read each other's
// releases.
import { fromJson, isDict, toJson, type Dict } from '#lang/template/values.ts';
import type { Chart, Metadata } from '../chart/chart.ts';
import { plainFiles } from '../chart/objects.ts';
import { computeValues } from '../chart/values.ts';
import { toBase64, type Files } from '../files.ts';

export type Status =
  | 'deployed'
  | 'superseded'
  | 'failed'
  | 'uninstalling'
  | 'uninstalled'
  | `pending-${'install' | 'upgrade' | 'rollback'}`;

export interface Hook {
  readonly name: string;
  readonly kind: string;
  readonly path: string;
  readonly manifest: string;
  readonly events: readonly string[];
  readonly weight?: number;
  readonly delete_policies?: readonly string[];
  readonly last_run: {
    readonly started_at?: string;
    readonly completed_at?: string;
    readonly phase: '' | 'Succeeded' | 'Failed';
  };
}

interface StoredFile {
  readonly name: string;
  /** In base64. */
  readonly data: string;
}

/** One revision. */
export interface Release {
  readonly name: string;
  readonly namespace: string;
  readonly version: number;
  readonly info: {
    readonly first_deployed: string;
    readonly last_deployed: string;
    readonly deleted?: string;
    readonly status: Status;
    readonly description: string;
    readonly notes?: string;
  };
  /** The chart, without its subcharts. */
  readonly chart: {
    readonly metadata: Metadata;
    readonly templates: readonly StoredFile[];
    readonly values: unknown;
    readonly files: readonly StoredFile[];
  };
  /** The user's own values, if there are any. */
  readonly config?: unknown;
  readonly manifest?: string;
  readonly hooks?: readonly Hook[];
  readonly apply_method?: string;
}

export function storedChart(chart: Chart): Release['chart'] {
  const stored = (files: Files): StoredFile[] =>
    [...files].map(([name, text]) => ({ name, data: toBase64(text) }));
  const templates = new Map([...chart.files].filter(([path]) => path.startsWith('templates/')));
  return {
    metadata: chart.metadata,
    templates: stored(templates),
    values: toJson(chart.values),
    files: stored(plainFiles(chart)),
  };
}

function valuesOf(json: unknown): Dict {
  const values = fromJson(json, 'float64');
  return isDict(values) ? values : new Map();
}

export const givenValues = (release: Release): Dict => valuesOf(release.config);

export function allValues(release: Release): Dict {
  const { metadata, values } = release.chart;
  return computeValues(
    { metadata, values: valuesOf(values), files: new Map(), subcharts: [] },
    givenValues(release),
  );
}

export const withStatus = (
  release: Release,
  status: Status,
  description = release.info.description,
): Release => ({
  ...release,
  info: { ...release.info, status, description },
});
