// The commands for repositories: repo, search and pull.
import { notSimulated } from '#lib/not-simulated.ts';
import { ascending } from '#lib/order.ts';
import { flag } from '#client/pflag.ts';
import { archiveName, pack } from '../chart/chart.ts';
import { columns, outputFlag, type Command, type Helm } from '../command.ts';
import { HelmError } from '../errors.ts';
import { absolute, writeFiles } from '../files.ts';
import { ownCharts } from '../repository/own-charts.ts';
import { noteStandIn, readRepositories, writeRepositories } from '../repository/repositories.ts';
import { chartFlags, findChart } from './inputs.ts';

function addRepository(helm: Helm, name: string, url: string): void {
  const known = readRepositories(helm);
  const namesake = helm.flags.bool('force-update')
    ? undefined
    : known.find((each) => each.name === name);
  if (name.includes('/'))
    throw new HelmError(
      `repository name (${name}) contains '/', please specify a different name without '/'`,
    );
  if (!/^https?:\/\/./.test(url))
    throw new HelmError(`could not find protocol handler for: ${/^(\w+):/.exec(url)?.[1] ?? ''}`);
  if (namesake?.url === url)
    return helm.line(`"${name}" already exists with the same configuration, skipping`);
  if (namesake !== undefined)
    throw new HelmError(
      `repository name (${name}) already exists, please specify a different name`,
    );
  writeRepositories(helm, [...known.filter((each) => each.name !== name), { name, url }]);
  helm.line(`"${name}" has been added to your repositories`);
  noteStandIn(helm, url);
}

function removeRepositories(helm: Helm, ...names: string[]): void {
  for (const name of names) {
    const known = readRepositories(helm);
    if (!known.some((each) => each.name === name))
      throw new HelmError(`no repo named "${name}" found`);
    writeRepositories(
      helm,
      known.filter((each) => each.name !== name),
    );
    helm.line(`"${name}" has been removed from your repositories`);
  }
}

function updateRepositories(helm: Helm, ...names: string[]): void {
  const chosen = readRepositories(helm).filter(
    ({ name }) => names.length === 0 || names.includes(name),
  );
  if (chosen.length === 0)
    throw new HelmError('no repositories found. You must add one before updating');
  helm.line('Hang tight while we grab the latest from your chart repositories...');
  for (const { name } of chosen)
    helm.line(`...Successfully got an update from the "${name}" chart repository`);
  helm.line('Update Complete. ⎈Happy Helming!⎈');
}

function search(helm: Helm, ...words: string[]): void {
  const all = ownCharts().map(({ metadata }) => metadata);
  const charts = helm.flags.bool('versions')
    ? all
    : all.filter(({ name }, at) => all[at - 1]?.name !== name);
  const rows = readRepositories(helm)
    .flatMap((repository) =>
      charts.map(({ name, version, appVersion = '', description = '' }) => ({
        name: `${repository.name}/${name}`,
        version,
        app_version: appVersion,
        description,
      })),
    )
    .filter(({ name, description }) =>
      `${name} ${description}`.toLowerCase().includes(words.join(' ').toLowerCase()),
    )
    .sort((a, b) => ascending(a.name, b.name));
  const table = columns([
    ['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'],
    ...rows.map((row) => Object.values(row)),
  ]);
  helm.print(rows, rows.length === 0 ? 'No results found\n' : table);
}

function pull(helm: Helm, reference: string): void {
  const { host, flags } = helm;
  const chart = findChart(helm, reference);
  const destination = flags.string('destination');
  if (!flags.bool('untar'))
    return writeFiles(host, destination, new Map([[archiveName(chart.metadata), pack(chart)]]));

  const folder = `${flags.string('untardir') || destination}/${chart.metadata.name}`;
  if (host.disk.exists(absolute(host, folder)))
    throw new HelmError(
      `failed to untar: a file or directory with the name ${folder} already exists`,
    );
  writeFiles(host, folder, chart.files);
}

export const repositoryCommands: readonly Command[] = [
  {
    use: 'repo',
    about: 'manage the repositories that charts come from',
    commands: [
      {
        use: 'add NAME URL',
        about: 'add one',
        flags: [flag.bool('force-update', 'replace one of that name')],
        run: addRepository,
      },
      {
        use: 'list',
        aliases: ['ls'],
        about: 'list them',
        flags: [outputFlag],
        run: (helm) => helm.printTable(['name', 'url'], readRepositories(helm)),
      },
      {
        use: 'update [REPO...]',
        aliases: ['up'],
        about: 'read their lists of charts again',
        run: updateRepositories,
      },
      { use: 'remove REPO...', aliases: ['rm'], about: 'remove some', run: removeRepositories },
    ],
  },
  {
    use: 'search',
    about: 'look for charts',
    commands: [
      {
        use: 'repo [KEYWORD...]',
        about: 'in your repositories',
        flags: [outputFlag, flag.bool('versions', 'list every version', { short: 'l' })],
        run: search,
      },
      {
        use: 'hub [KEYWORD...]',
        about: 'not simulated',
        run() {
          throw new HelmError(notSimulated('Artifact Hub', 'Use helm search repo.'));
        },
      },
    ],
  },
  {
    use: 'pull CHART',
    aliases: ['fetch'],
    about: 'fetch a chart from a repository',
    flags: [
      ...chartFlags,
      flag.bool('untar', 'unpack it'),
      flag.string('untardir', 'the folder to unpack it in'),
      flag.string('destination', 'the folder to put it in', { short: 'd', value: '.' }),
    ],
    run: pull,
  },
];
