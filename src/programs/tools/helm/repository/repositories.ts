// The repositories that a user has added. There is no internet, so our own charts are served at
// every URL.
import { notSimulated } from '#lib/not-simulated.ts';
import { tryParseYaml } from '#lang/yaml/parse-yaml.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import * as v from 'valibot';
import type { Chart } from '../chart/chart.ts';
import type { Helm } from '../command.ts';
import { HelmError } from '../errors.ts';
import type { Release } from '../release/release.ts';
import { satisfies } from '../semver.ts';
import { ownCharts, standInChart, standsInFor } from './own-charts.ts';

const ownUrl = 'https://charts.terrarium.example';

const fileSchema = v.object({
  repositories: v.array(v.object({ name: v.string(), url: v.string() })),
});
type Repository = v.InferOutput<typeof fileSchema>['repositories'][number];

const pathOf = ({ host }: Helm): string =>
  `${host.env['HOME'] ?? '/root'}/.config/helm/repositories.yaml`;

/** Our repository is preconfigured. */
export function readRepositories(helm: Helm): readonly Repository[] {
  const text = helm.host.disk.readText(pathOf(helm));
  if (text === undefined) return [{ name: 'terrarium', url: ownUrl }];

  const { success, output } = v.safeParse(fileSchema, tryParseYaml(text).value);
  if (!success) throw new HelmError(`failed loading file: ${pathOf(helm)}`);
  return output.repositories;
}

export function writeRepositories(helm: Helm, repositories: readonly Repository[]): void {
  helm.host.disk.write(pathOf(helm), printYaml({ repositories }));
}

export function urlOfRepository(helm: Helm, name: string): string {
  const found = readRepositories(helm).find((each) => each.name === name);
  if (found === undefined) throw new HelmError(`repo ${name} not found`);
  return found.url;
}

const ownChartNames = (): string =>
  [...new Set(ownCharts().map(({ metadata }) => metadata.name))].join(', ');

/** Tells the user whose charts they are getting, if the URL isn't ours. */
export function noteStandIn({ host }: Helm, url: string): void {
  if (url !== ownUrl)
    host.output.error(
      `${notSimulated(`the repository ${url}`, `Its own charts stand in: ${ownChartNames()}.`)}\n`,
    );
}

/**
 * The latest version in `range`. For third-party URLs, our chart of that name stands in for any one
 * version. Throws HelmError for any other chart.
 */
export function fetchChart(helm: Helm, url: string, name: string, range: string): Chart {
  const versions = ownCharts().filter(({ metadata }) => metadata.name === name);
  const found = versions.find(({ metadata }) => satisfies(metadata.version, range || '*'));
  if (found !== undefined && url === ownUrl) return found;

  const own = found ?? versions[0];
  const version = found?.metadata.version ?? /^[~^=]?(v?\d+\.\d+\.\d+)$/.exec(range)?.[1];
  const chart = `the chart ${`${name} ${range}`.trim()} of ${url}`;
  const advice =
    'Download the real one with helm pull on your own computer, and drop the archive here.';
  if (own === undefined || url === ownUrl || version === undefined)
    throw new HelmError(notSimulated(chart, `It has only ${ownChartNames()}. ${advice}`));
  helm.host.output.error(`${notSimulated(chart, `Its own ${name} stands in. ${advice}`)}\n`);
  return standInChart(own, version, `${name} of ${url}`);
}

/** Prints a note if a release runs a chart of ours in place of a published one. */
export function noteStandInRelease({ host }: Helm, { name, chart }: Release): void {
  const published = chart.metadata.annotations?.[standsInFor];
  if (published !== undefined)
    host.output.error(
      `${notSimulated(`the chart ${published}`, `Its own stands in for it in the release ${name}.`)}\n`,
    );
}
