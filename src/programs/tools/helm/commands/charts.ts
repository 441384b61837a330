// The commands that work on a chart without a cluster: create, template, lint, show, package and
// dependency.
import { printYaml } from '#lang/yaml/print-yaml.ts';
import type { Task } from '#kernel/task.ts';
import { flag } from '#client/pflag.ts';
import { archiveName, loadChart, pack, readChartFiles, type Chart } from '../chart/chart.ts';
import { lint } from '../chart/lint.ts';
import {
  crdDocuments,
  hookDocuments,
  isNotes,
  joinDocuments,
  sortManifests,
  type Document,
} from '../chart/manifests.ts';
import { offlineCapabilities } from '../chart/offline.ts';
import { resolveSubcharts } from '../chart/values.ts';
import type { Command, Helm } from '../command.ts';
import { HelmError } from '../errors.ts';
import { absolute, baseName, globMatcher, writeFiles, type Files } from '../files.ts';
import { checkReleaseName, renderOrder } from '../release/draft.ts';
import { fetchChart, urlOfRepository } from '../repository/repositories.ts';
import { starterFiles } from '../repository/starter.ts';
import { satisfies } from '../semver.ts';
import { chartFlags, findChart, orderOf, readValues, valueFlags } from './inputs.ts';

function runCreate(helm: Helm, path: string): void {
  const name = baseName(absolute(helm.host, path));
  helm.line(`Creating ${path}`);
  if (!/^[\w.-]+$/.test(name))
    throw new HelmError('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"');

  const files = starterFiles(name);
  for (const file of [...files.keys()].map((each) => absolute(helm.host, `${path}/${each}`)))
    if (helm.host.disk.exists(file))
      helm.host.output.error(`WARNING: File "${file}" already exists. Overwriting.\n`);
  writeFiles(helm.host, path, files);
}

function sortOrShow(helm: Helm, rendered: Files): ReturnType<typeof sortManifests> {
  try {
    return sortManifests(rendered);
  } catch (error) {
    if (!(error instanceof HelmError)) throw error;
    if (!helm.flags.bool('debug'))
      throw new HelmError(`${error.message}\n\nUse --debug flag to render out invalid YAML`);
    helm.write(
      joinDocuments(
        [...rendered]
          .map(([path, text]) => ({ path, text }))
          .filter(({ path, text }) => !isNotes(path) && text.trim() !== ''),
      ),
    );
    throw error;
  }
}

function* runTemplate(helm: Helm, first: string, second?: string): Task<void> {
  const { flags } = helm;
  const name = second === undefined ? 'release-name' : first;
  checkReleaseName(name);

  const order = orderOf(helm, name, findChart(helm, second ?? first), yield* readValues(helm));
  const rendered = yield* renderOrder(helm.host, order, {
    release: { name, namespace: helm.namespace, revision: 1, isUpgrade: flags.bool('is-upgrade') },
    capabilities: {
      kubeVersion:
        flags.string('kube-version').replace(/^(?=\d)/, 'v') || offlineCapabilities.kubeVersion,
      apiVersions: [...offlineCapabilities.apiVersions, ...flags.list('api-versions')],
    },
  });
  const sorted = sortOrShow(helm, rendered);
  const documents = [
    ...(flags.bool('include-crds') ? crdDocuments(order.chart) : []),
    ...sorted.documents,
  ];
  const hooks = hookDocuments(
    sorted.hooks.filter(
      ({ events }) =>
        !flags.bool('no-hooks') && !(flags.bool('skip-tests') && events.includes('test')),
    ),
  );
  const shown = flags.list('show-only').map((glob) => {
    const matches = globMatcher(`*/${glob}`);
    const found: Document[] = [...documents, ...hooks].filter(({ path }) => matches(path));
    if (found.length === 0) throw new HelmError(`could not find template ${glob} in chart`);
    return joinDocuments(found.map(({ path, text }) => ({ path, text: text.trimEnd() })));
  });
  helm.write(
    shown.length > 0
      ? shown.join('')
      : `${joinDocuments(documents).trim()}\n${joinDocuments(hooks)}`,
  );
}

function* runLint(helm: Helm, ...given: string[]): Task<void> {
  const paths = given.length > 0 ? given : ['.'];
  const values = yield* readValues(helm);
  let failures = 0;
  for (const path of paths) {
    helm.line(`==> Linting ${path}`);

    const findings = lint(
      helm.host,
      readChartFiles(helm.host.disk, absolute(helm.host, path)) ?? new Map(),
      values,
      helm.namespace,
    );
    helm.line(
      findings.map(([severity, file, message]) => `[${severity}] ${file}: ${message}\n`).join(''),
    );
    failures += Number(
      findings.some(
        ([severity]) =>
          severity === 'ERROR' || (severity === 'WARNING' && helm.flags.bool('strict')),
      ),
    );
  }

  const summary = `${paths.length} chart(s) linted, ${failures} chart(s) failed`;
  if (failures > 0) throw new HelmError(summary);
  helm.line(summary);
}

const parts = {
  chart: ({ metadata }: Chart) => printYaml(metadata),
  values: ({ files }: Chart) => files.get('values.yaml'),
  readme: ({ files }: Chart) => files.get('README.md'),
};

function shower(
  word: string,
  about: string,
  ...readers: ((chart: Chart) => string | undefined)[]
): Command {
  return {
    use: `${word} CHART`,
    about,
    flags: chartFlags,
    run(helm, reference: string) {
      const chart = findChart(helm, reference);
      helm.write(
        readers
          .flatMap((read) => read(chart) ?? [])
          .map((text) => `${text}\n`)
          .join('---\n'),
      );
    },
  };
}

function localChart({ host }: Helm, path: string): Chart {
  const files = readChartFiles(host.disk, absolute(host, path));
  if (files === undefined) throw new HelmError(`stat ${path}: no such file or directory`);
  return loadChart(files);
}

function runPackage(helm: Helm, path: string): void {
  const chart = localChart(helm, path);
  // This fails if a dependency is missing.
  resolveSubcharts(chart, new Map());

  const target = absolute(
    helm.host,
    `${helm.flags.string('destination')}/${archiveName(chart.metadata)}`,
  );
  helm.host.disk.write(target, pack(chart));
  helm.line(`Successfully packaged chart and saved it to: ${target}`);
}

function updateDependencies(helm: Helm, path = '.'): void {
  const { metadata, files } = localChart(helm, path);
  // A dependency without a repository is maintained manually in the charts folder.
  const wanted = metadata.dependencies?.filter(({ repository }) => repository !== '') ?? [];
  const fetched = wanted.map(({ name, version = '', repository }) => {
    if (repository.startsWith('file://'))
      return localChart(
        helm,
        repository.replace(/^file:\/\/(?=\/)/, '').replace('file:/', () => path),
      );
    return fetchChart(
      helm,
      repository.replace(/^(?:@|alias:)(.*)/, (_, alias: string) => urlOfRepository(helm, alias)),
      name,
      version,
    );
  });
  helm.line(`Saving ${fetched.length} charts`);
  for (const { name, repository } of wanted)
    if (!repository.startsWith('file://')) helm.line(`Downloading ${name} from repo ${repository}`);
  helm.line('Deleting outdated charts');

  const isOutdated = (file: string): boolean =>
    wanted.some(({ name }) => file.replace(/-v?\d[^/]*\.tgz$/, '') === `charts/${name}`);
  for (const file of [...files.keys()].filter(isOutdated))
    helm.host.disk.remove(absolute(helm.host, `${path}/${file}`));
  writeFiles(
    helm.host,
    `${path}/charts`,
    new Map(fetched.map((chart) => [archiveName(chart.metadata), pack(chart)])),
  );
}

function listDependencies(helm: Helm, path = '.'): void {
  const { metadata, subcharts, files } = localChart(helm, path);
  if (metadata.dependencies === undefined)
    return helm.line(`WARNING: no dependencies at ${path}/charts`);

  const rows = metadata.dependencies.map(({ name, version = '', repository }) => {
    const found = subcharts.find((each) => each.metadata.name === name)?.metadata;
    if (found === undefined) return { name, version, repository, status: 'missing' };

    const form = files.has(`charts/${archiveName(found)}`) ? 'ok' : 'unpacked';
    return {
      name,
      version,
      repository,
      status: satisfies(found.version, version || '*') ? form : 'wrong version',
    };
  });
  helm.printTable(['name', 'version', 'repository', 'status'], rows);
  helm.line('');
}

export const chartCommands: readonly Command[] = [
  { use: 'create NAME', about: 'write a new chart into a folder', run: runCreate },
  {
    use: 'template [NAME] CHART',
    about: 'print the objects that a chart would install',
    flags: [
      ...chartFlags,
      ...valueFlags,
      flag.array('show-only', 'only the objects of this template', { short: 's' }),
      flag.bool('include-crds', 'also the files of the crds folder'),
      flag.bool('no-hooks', 'without hooks'),
      flag.bool('skip-tests', 'without tests'),
      flag.bool('is-upgrade', 'set .Release.IsUpgrade'),
      flag.string('kube-version', 'the version in .Capabilities.KubeVersion'),
      flag.strings('api-versions', 'more names for .Capabilities.APIVersions', { short: 'a' }),
    ],
    run: runTemplate,
  },
  {
    use: 'lint [PATH...]',
    about: 'look for mistakes in a chart',
    flags: [...valueFlags, flag.bool('strict', 'fail on warnings too')],
    run: runLint,
  },
  {
    use: 'show',
    aliases: ['inspect'],
    about: 'print a part of a chart',
    commands: [
      shower('chart', 'its name, versions and description', parts.chart),
      shower('values', 'its default values', parts.values),
      shower('readme', 'its README', parts.readme),
      shower('all', 'all of these', ...Object.values(parts)),
    ],
  },
  {
    use: 'package CHART_PATH',
    about: 'pack a chart into an archive',
    flags: [flag.string('destination', 'the folder for the archive', { short: 'd', value: '.' })],
    run: runPackage,
  },
  {
    use: 'dependency',
    aliases: ['dep', 'dependencies'],
    about: 'manage the subcharts that Chart.yaml lists',
    commands: [
      {
        use: 'update [CHART]',
        aliases: ['up', 'build'],
        about: 'fetch them into the charts folder',
        run: updateDependencies,
      },
      {
        use: 'list [CHART]',
        aliases: ['ls'],
        about: 'say which of them are there',
        run: listDependencies,
      },
    ],
  },
];
