// Resolves the chart and values specified on the command line.
import { notSimulated } from '#lib/not-simulated.ts';
import { fromJson, type Dict, type Value } from '#lang/template/values.ts';
import { tryParseYaml } from '#lang/yaml/parse-yaml.ts';
import type { Task } from '#kernel/task.ts';
import { flag } from '#client/pflag.ts';
import { loadChart, readChartFiles, type Chart } from '../chart/chart.ts';
import { applyAssignments, setValue, typedValue } from '../chart/set-flag.ts';
import { resolveSubcharts } from '../chart/values.ts';
import { overlay, parseValues } from '../chart/values-file.ts';
import type { Helm } from '../command.ts';
import { HelmError } from '../errors.ts';
import { absolute, baseName } from '../files.ts';
import type { Order } from '../release/draft.ts';
import { fetchChart, urlOfRepository } from '../repository/repositories.ts';

export const chartFlags = [
  flag.string('version', 'the version of the chart, or a range; by default the latest'),
  flag.string('repo', 'the address of the repository that has the chart'),
];

export const valueFlags = [
  flag.strings('values', 'a YAML file of values', { short: 'f' }),
  flag.array('set', 'values such as a.b=1,c=text'),
  flag.array('set-string', 'like --set, but every value is a text'),
  flag.array('set-json', 'a value in JSON, such as a.b=[1,2]'),
  flag.array('set-file', 'a value that is the content of a file, such as a=script.sh'),
  flag.array('set-literal', 'one text, taken as it stands'),
  flag.bool('skip-schema-validation', 'do not check the values against values.schema.json'),
];

/** `reference` is a folder, an archive, `repository/name` or an oci:// address. */
export function findChart(helm: Helm, reference: string): Chart {
  const [repo, version] = [helm.flags.string('repo'), helm.flags.string('version')];
  if (repo !== '') return fetchChart(helm, repo, reference, version);
  if (reference.startsWith('oci://'))
    return fetchChart(helm, reference.replace(/\/[^/]*$/, ''), baseName(reference), version);
  if (/^https?:\/\//.test(reference))
    throw new HelmError(
      notSimulated('charts at an address', 'Bring the archive as a file, and name that.'),
    );

  const files = readChartFiles(helm.host.disk, absolute(helm.host, reference));
  if (files !== undefined) return loadChart(files);
  if (/^[./]/.test(reference)) throw new HelmError(`path "${reference}" not found`);

  const [repository = '', name] = reference.split('/');
  if (name === undefined)
    throw new HelmError(
      `non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`,
    );
  return fetchChart(helm, urlOfRepository(helm, repository), name, version);
}

/** Later sources override earlier ones, in Helm's flag order. */
export function* readValues(helm: Helm): Task<Dict> {
  const { flags, host } = helm;
  let values: Dict = new Map();
  for (const path of flags.list('values')) {
    let text = path === '-' ? '' : helm.readFile(path);
    if (path === '-')
      for (
        let chunk = yield* host.input.read();
        chunk !== undefined;
        chunk = yield* host.input.read()
      )
        text += chunk;
    values = overlay(values, parseValues(text, `failed to parse ${path}`));
  }

  const setOne = (name: string, line: string, read: (text: string) => Value): void => {
    const [key = '', text] = line.split(/=(.*)/s);
    if (text === undefined)
      throw new HelmError(`failed parsing --${name} data: key "${key}" has no value`);
    setValue(values, key, read(text), name);
  };

  for (const line of flags.list('set-json')) {
    if (line.trimStart().startsWith('{'))
      values = overlay(values, parseValues(line, 'failed parsing --set-json data'));
    else setOne('set-json', line, readJson);
  }

  for (const line of flags.list('set')) applyAssignments(values, line, 'set', typedValue);
  for (const line of flags.list('set-string')) applyAssignments(values, line, 'set-string', String);
  for (const line of flags.list('set-file'))
    applyAssignments(values, line, 'set-file', (path) => helm.readFile(path));
  for (const line of flags.list('set-literal')) setOne('set-literal', line, String);
  return values;
}

function readJson(text: string): Value {
  const { value, problem } = tryParseYaml(text);
  if (problem !== undefined) throw new HelmError(`failed parsing --set-json data ${text}`);
  return fromJson(value, 'float64');
}

export function orderOf({ flags }: Helm, name: string, chart: Chart, given: Dict): Order {
  return {
    name,
    given,
    chart: resolveSubcharts(chart, given),
    checksSchemas: !flags.bool('skip-schema-validation'),
  };
}
