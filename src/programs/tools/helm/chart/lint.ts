// The `helm lint` findings for one chart.
import { validateName } from '#api/meta/names.ts';
import type { Dict } from '#lang/template/values.ts';
import type { Host } from '#kernel/host.ts';
import { HelmError } from '../errors.ts';
import { baseName, type Files } from '../files.ts';
import { parseVersion } from '../semver.ts';
import { loadChart, readMetadata, type Metadata } from './chart.ts';
import { parseDraft, splitManifest } from './manifests.ts';
import { offlineCapabilities } from './offline.ts';
import { render } from './render.ts';
import { checkSchemas } from './schema.ts';
import { computeValues, resolveSubcharts } from './values.ts';

export type Finding = readonly [
  severity: 'INFO' | 'WARNING' | 'ERROR',
  path: string,
  message: string,
];

function* lintMetadata({ name, apiVersion, version, icon }: Metadata): Iterable<Finding> {
  if (name === '') yield ['ERROR', 'Chart.yaml', 'name is required'];
  if (apiVersion !== 'v1' && apiVersion !== 'v2') {
    const problem = apiVersion === undefined ? 'is required' : `'${apiVersion}' is not valid`;
    yield ['ERROR', 'Chart.yaml', `apiVersion ${problem}. The value must be either "v1" or "v2"`];
  }

  if (parseVersion(version) === undefined)
    yield [
      'ERROR',
      'Chart.yaml',
      version === '' ? 'version is required' : `version '${version}' is not a valid SemVer`,
    ];
  if (icon === undefined) yield ['INFO', 'Chart.yaml', 'icon is recommended'];
}

const nameRuleOf = (kind: string) => (kind.includes('Role') ? 'path-segment' : 'subdomain');

function* lintDocument(path: string, text: string): Iterable<Finding> {
  const draft = parseDraft(text, 'unable to parse YAML');
  if (draft === undefined) return;

  const [kind, name] = [String(draft.kind), String(draft.metadata?.name ?? '')];
  const [problem] = validateName(nameRuleOf(kind), name);
  if (problem !== undefined)
    yield [
      'WARNING',
      path,
      `object name does not conform to Kubernetes naming requirements: "${name}": metadata.name: Invalid value: "${name}": ${problem}`,
    ];
  if (
    ['Deployment', 'ReplicaSet', 'DaemonSet', 'StatefulSet'].includes(kind) &&
    !/matchLabels|matchExpressions/.test(text)
  )
    yield [
      'ERROR',
      path,
      `a ${kind} must contain matchLabels or matchExpressions, and "${name}" does not`,
    ];
}

/** Stop at the first error. */
export function lint(host: Host, files: Files, given: Dict, namespace: string): Finding[] {
  const findings: Finding[] = [];
  let path = 'Chart.yaml';
  try {
    findings.push(...lintMetadata(readMetadata(files)));
    if (!files.has('values.yaml')) findings.push(['INFO', 'values.yaml', 'file does not exist']);
    path = 'templates/';

    const chart = resolveSubcharts(loadChart(files), given);
    const values = computeValues(chart, given);
    checkSchemas(host, chart, values);

    const rendered = render(host, chart, values, {
      release: { name: 'test-release', namespace, revision: 1, isUpgrade: false },
      capabilities: offlineCapabilities,
      onRefusal: (message) =>
        host.output.error(
          `level=WARN msg="missing required value" message=${JSON.stringify(message)}\n`,
        ),
    });
    for (path of [...files.keys()].filter(
      (each) => /^templates\/.*\.ya?ml$/.test(each) && !baseName(each).startsWith('_'),
    ))
      for (const text of splitManifest(rendered.get(`${chart.metadata.name}/${path}`) ?? ''))
        findings.push(...lintDocument(path, text));
  } catch (error) {
    if (!(error instanceof HelmError)) throw error;
    findings.push(['ERROR', path, error.message]);
  }

  return findings;
}
