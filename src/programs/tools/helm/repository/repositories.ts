// The repositories that a person has added. There is no internet, so our own charts answer at every
// address (decision 450).
import { notSimulated } from '#api/limits/not-simulated.ts';
import { tryParseYaml } from '#api/yaml/parse-yaml.ts';
import { printYaml } from '#api/yaml/print-yaml.ts';
import * as v from 'valibot';
import type { Chart } from '../chart/chart.ts';
import type { Helm } from '../command.ts';
import { HelmError } from '../errors.ts';
import { satisfies } from '../semver.ts';
import { ownCharts, standInChart } from './own-charts.ts';

const ownUrl = 'https://charts.terrarium.example';

const fileSchema = v.object({
  repositories: v.array(v.object({ name: v.string(), url: v.string() })),
});
type Repository = v.InferOutput<typeof fileSchema>['repositories'][number];

const pathOf = ({ host }: Helm): string =>
  `${host.env['HOME'] ?? '/root'}/.config/helm/repositories.yaml`;

/** Ours is there from the start. */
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

/** Tells the person whose charts they get, if the address is not ours. */
export function noteStandIn({ host }: Helm, url: string): void {
  if (url !== ownUrl)
    host.output.error(
      `${notSimulated(`the repository ${url}`, `Its own charts stand in: ${ownChartNames()}.`)}\n`,
    );
}

/**
 * The latest version in `range`. At other people's addresses, any name and any one version is
 * found.
 */
export function fetchChart(helm: Helm, url: string, name: string, range: string): Chart {
  const versions = ownCharts().filter(({ metadata }) => metadata.name === name);
  const found = versions.find(({ metadata }) => satisfies(metadata.version, range || '*'));
  if (found !== undefined) {
    noteStandIn(helm, url);
    return found;
  }
  const version = /^[~^=]?(v?\d+\.\d+\.\d+)$/.exec(range || '1.0.0')?.[1];
  const chart = `the chart ${`${name} ${range}`.trim()} of ${url}`;
  const advice = 'Bring the real chart as a folder or an archive.';
  if (url === ownUrl || version === undefined || !/^[a-z0-9][a-z0-9-]*$/.test(name))
    throw new HelmError(notSimulated(chart, `It has ${ownChartNames()}. ${advice}`));
  const [own] = versions;
  const instead =
    own === undefined
      ? 'A web server stands in, and does nothing of what that chart does.'
      : `Its own ${name} stands in.`;
  helm.host.output.error(`${notSimulated(chart, `${instead} ${advice}`)}\n`);
  return standInChart(name, version, own);
}
