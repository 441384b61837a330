// The commands that read releases: list, status, history and get.
import { ascending } from '#lib/order.ts';
import { formatTime, parseTime } from '#lib/time.ts';
import { compileRegex } from '#lang/regex/regex.ts';
import { toJson } from '#lang/template/values.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import { ignoring, isNotFound } from '#client/api-error.ts';
import { resourcePath } from '#client/base-client.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { flag, type FlagSpec } from '#client/pflag.ts';
import { hookDocuments, joinDocuments } from '../chart/manifests.ts';
import { columns, outputFlag, type Command, type Helm } from '../command.ts';
import { HelmError } from '../errors.ts';
import type { Cluster } from '../release/cluster.ts';
import { allValues, type Release } from '../release/release.ts';
import { findRevision, listRevisions } from '../release/storage.ts';
import { noteStandInRelease } from '../repository/repositories.ts';
import { formatLayout, timeLayouts } from '../time.ts';

const shownTime = (time: string | undefined, layout = timeLayouts.ansic): string =>
  formatLayout(layout, parseTime(time) ?? 0);
const hooksText = ({ hooks = [] }: Release): string => joinDocuments(hookDocuments(hooks));

interface Sections {
  readonly hasChart?: boolean;
  readonly resources?: string;
  readonly hasValues?: boolean;
  readonly hasManifest?: boolean;
  readonly hasNotes?: boolean;
}

export function describeRelease(release: Release, sections: Sections): string {
  const { name, namespace, version, info, chart, config = {}, manifest = '' } = release;
  const lines = [
    `NAME: ${name}`,
    `LAST DEPLOYED: ${shownTime(info.last_deployed)}`,
    `NAMESPACE: ${namespace}`,
    `STATUS: ${info.status}`,
    `REVISION: ${version}`,
  ];
  if (sections.hasChart)
    lines.push(
      `CHART: ${chart.metadata.name}`,
      `VERSION: ${chart.metadata.version}`,
      `APP_VERSION: ${chart.metadata.appVersion ?? ''}`,
    );
  lines.push(`DESCRIPTION: ${info.description}`);
  if (sections.resources) lines.push('RESOURCES:', sections.resources);

  const tests = release.hooks?.filter(({ events }) => events.includes('test')) ?? [];
  if (tests.length === 0) lines.push('TEST SUITE: None');
  for (const { name: test, last_run: run } of tests.filter((each) => each.last_run.phase !== '')) {
    lines.push(`TEST SUITE:     ${test}`, `Last Started:   ${shownTime(run.started_at)}`);
    lines.push(`Last Completed: ${shownTime(run.completed_at)}`, `Phase:          ${run.phase}`);
  }

  if (sections.hasValues)
    lines.push(
      'USER-SUPPLIED VALUES:',
      printYaml(config),
      'COMPUTED VALUES:',
      printYaml(toJson(allValues(release))),
    );
  if (sections.hasManifest) lines.push(`HOOKS:\n${hooksText(release)}MANIFEST:`, manifest);
  if (sections.hasNotes && info.notes) lines.push('NOTES:', info.notes.trim());
  return `${lines.join('\n')}\n`;
}

interface Table {
  readonly columnDefinitions?: readonly { readonly name: string; readonly priority?: number }[];
  readonly rows?: readonly { readonly cells: readonly unknown[] }[];
}

/** The objects of a release and their pods, as `kubectl get` shows them. */
function* describeResources(cluster: Cluster, release: Release): Task<string> {
  const tables = new Map<string, string[][]>();

  function* add(title: string, path: string, query = {}): Task<void> {
    const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
    const response = yield* ignoring(
      isNotFound,
      cluster.client.raw('GET', path, { headers, query }),
    );
    const { columnDefinitions = [], rows = [] } = (response?.body ?? {}) as Table;
    const shown = (cells: readonly unknown[]): string[] =>
      cells.filter((_, at) => !columnDefinitions[at]?.priority).map(String);
    const known = tables.get(title) ?? [
      shown(columnDefinitions.map(({ name }) => name.toUpperCase())),
    ];
    if (rows.length > 0) tables.set(title, [...known, ...rows.map(({ cells }) => shown(cells))]);
  }

  for (const { mapping, namespace, name, object } of yield* cluster.resourcesOf(release.manifest)) {
    yield* add(`${mapping.version}/${mapping.kind}`, resourcePath(mapping, namespace, name));

    const { spec } = object as {
      readonly spec?: {
        readonly selector?: { readonly matchLabels?: Readonly<Record<string, string>> };
      };
    };
    const labelSelector = Object.entries(spec?.selector?.matchLabels ?? {})
      .map((pair) => pair.join('='))
      .join(',');
    if (mapping.group === 'apps' && labelSelector !== '')
      yield* add('v1/Pod(related)', resourcePath(refs.pods, namespace), { labelSelector });
  }

  return [...tables]
    .map(([title, rows]) => `==> ${title}\n${columns(rows, '   ').replace(/ +$/gm, '')}\n`)
    .join('');
}

const summaryOf = ({ info, chart: { metadata } }: Release) => ({
  status: info.status,
  chart: `${metadata.name}-${metadata.version}`,
  app_version: metadata.appVersion ?? '',
});

const states = ['deployed', 'failed', 'pending', 'uninstalled', 'uninstalling'];

function* runList(helm: Helm): Task<void> {
  const { flags } = helm;
  const filter = compileRegex(flags.string('filter'));
  if ('problem' in filter) throw new HelmError(`error parsing regexp: ${filter.problem}`);

  const cluster = yield* helm.connect();
  const revisions = yield* listRevisions(
    cluster,
    flags.bool('all-namespaces') ? '' : cluster.namespace,
  );
  const wanted = states.filter((state) => flags.bool(state));
  const releases = [
    ...new Map(revisions.map((each) => [`${each.namespace}/${each.name}`, each])).values(),
  ]
    .filter(
      ({ name, info }) =>
        filter.test(name) &&
        (wanted.length === 0 || wanted.some((state) => info.status.startsWith(state))),
    )
    .sort((a, b) => ascending(a.name, b.name));
  const names = releases.map(({ name }) => name);
  if (flags.bool('short')) return helm.print(names, names.map((name) => `${name}\n`).join(''));
  for (const release of releases) noteStandInRelease(helm, release);
  const rows = releases.map((each) => {
    const updated = shownTime(each.info.last_deployed, timeLayouts.string);
    return {
      name: each.name,
      namespace: each.namespace,
      revision: String(each.version),
      updated,
      ...summaryOf(each),
    };
  });
  helm.printTable(
    ['name', 'namespace', 'revision', 'updated', 'status', 'chart', 'app_version'],
    rows,
  );
}

function* runHistory(helm: Helm, name: string): Task<void> {
  const cluster = yield* helm.connect();
  const history = yield* listRevisions(cluster, cluster.namespace, name);
  if (history.length === 0) throw new HelmError('release: not found');

  const rows = history.slice(-helm.flags.int('max')).map((each) => {
    const { last_deployed: updated, description } = each.info;
    const row = { revision: each.version, updated, description, ...summaryOf(each) };
    return helm.isTable
      ? { ...row, updated: shownTime(updated), description: description.replace(/\n.*/s, '...') }
      : row;
  });
  helm.printTable(['revision', 'updated', 'status', 'chart', 'app_version', 'description'], rows);
}

function printMetadata(
  helm: Helm,
  { name, namespace, version: revision, info, chart: { metadata } }: Release,
): void {
  const { name: chart, version, appVersion = '' } = metadata;
  const deployedAt = formatTime(parseTime(info.last_deployed) ?? 0);
  const fields = {
    name,
    chart,
    version,
    appVersion,
    namespace,
    revision,
    status: info.status,
    deployedAt,
  };
  const lines = Object.entries(fields).map(
    ([key, value]) => `${key.replace(/[A-Z]/, '_$&').toUpperCase()}: ${value}\n`,
  );
  helm.print(fields, lines.join(''));
}

function printValues(helm: Helm, release: Release): void {
  const isAll = helm.flags.bool('all');
  const values = isAll ? toJson(allValues(release)) : (release.config ?? null);
  helm.print(values, `${isAll ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n${printYaml(values)}`);
}

const revisionFlag = flag.int('revision', 'an earlier revision');

function getter(
  word: string,
  about: string,
  print: (helm: Helm, release: Release) => void,
  flags: readonly FlagSpec[] = [],
): Command {
  return {
    use: `${word} RELEASE_NAME`,
    about,
    flags: [revisionFlag, ...flags],
    *run(helm, name: string) {
      print(helm, yield* findRevision(yield* helm.connect(), name, helm.flags.int('revision')));
    },
  };
}

export const inspectCommands: readonly Command[] = [
  {
    use: 'list',
    aliases: ['ls'],
    about: 'list the releases',
    flags: [
      outputFlag,
      flag.bool('all-namespaces', 'of all namespaces', { short: 'A' }),
      flag.bool('short', 'only the names', { short: 'q' }),
      flag.string('filter', 'only names that match this regular expression', { short: 'f' }),
      ...states.map((state) => flag.bool(state, `only releases that are ${state}`)),
      // Helm 4 always lists every state and has dropped this flag, but most courses still use it.
      flag.bool('all', '', { short: 'a', hidden: true }),
    ],
    run: runList,
  },
  {
    use: 'status RELEASE_NAME',
    about: 'show the state of a release and of its objects',
    flags: [revisionFlag, outputFlag],
    *run(helm, name: string) {
      const cluster = yield* helm.connect();
      const release = yield* findRevision(cluster, name, helm.flags.int('revision'));
      const resources = yield* describeResources(cluster, release);
      noteStandInRelease(helm, release);
      helm.print(
        { ...release, chart: undefined },
        describeRelease(release, { resources, hasNotes: true }),
      );
    },
  },
  {
    use: 'history RELEASE_NAME',
    aliases: ['hist'],
    about: 'list the revisions of a release',
    flags: [outputFlag, flag.int('max', 'how many of the latest', { value: '256' })],
    run: runHistory,
  },
  {
    use: 'get',
    about: 'show what is stored of a release',
    commands: [
      getter('values', 'the values that were given', printValues, [
        outputFlag,
        flag.bool('all', 'with the defaults', { short: 'a' }),
      ]),
      getter('manifest', 'the objects as they were rendered', (helm, { manifest = '' }) =>
        helm.line(manifest),
      ),
      getter('hooks', 'the hooks', (helm, release) => helm.write(hooksText(release))),
      getter('notes', "the chart's notes", (helm, { info }) =>
        helm.write(info.notes ? `NOTES:\n${info.notes}\n` : ''),
      ),
      getter('metadata', 'the chart, its versions and the state', printMetadata, [outputFlag]),
      getter('all', 'all of these', (helm, release) =>
        helm.write(
          describeRelease(release, {
            hasChart: true,
            hasValues: true,
            hasManifest: true,
            hasNotes: true,
          }),
        ),
      ),
    ],
  },
];
