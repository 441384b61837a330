// The commands that change a release: install, upgrade, rollback, uninstall and test.
import type { Dict } from '#lang/template/values.ts';
import { resourcePath } from '#client/base-client.ts';
import { refs } from '#client/resources.ts';
import type { Task } from '#kernel/task.ts';
import { flag } from '#client/pflag.ts';
import { overlay } from '../chart/values-file.ts';
import { outputFlag, type Command, type Helm } from '../command.ts';
import { explained, failureOf, HelmError } from '../errors.ts';
import {
  findCurrent,
  install,
  rollback,
  uninstall,
  upgrade,
  type DeployOptions,
} from '../release/actions.ts';
import type { Cluster } from '../release/cluster.ts';
import { Operation } from '../release/operation.ts';
import { allValues, givenValues, type Release } from '../release/release.ts';
import { findRevision, listRevisions } from '../release/storage.ts';
import { chartFlags, findChart, orderOf, readValues, valueFlags } from './inputs.ts';
import { describeRelease } from './inspect.ts';

const timeoutFlag = flag.duration('timeout', 'how long to wait for each step', { value: '5m0s' });
const operationFlags = [
  timeoutFlag,
  flag.string('wait', 'wait until the objects are ready, or gone', { bare: 'watcher' }),
  flag.bool('no-hooks', 'run no hooks'),
];
const changeFlags = [
  ...operationFlags,
  flag.bool('wait-for-jobs', 'with --wait, also wait until Jobs have completed'),
  flag.bool('force-conflicts', 'take over fields that somebody else has changed'),
];
const historyFlag = flag.int('history-max', 'how many revisions to keep; 0 keeps all', {
  value: '10',
});
const deployFlags = [
  ...changeFlags,
  ...chartFlags,
  ...valueFlags,
  outputFlag,
  flag.string('dry-run', 'client or server: only show what would be installed', {
    bare: 'client',
    value: 'none',
  }),
  flag.bool('rollback-on-failure', 'wait, and undo the operation if it fails'),
  flag.bool('atomic', '', { hidden: true, deprecated: 'use --rollback-on-failure instead' }),
  flag.bool('create-namespace', 'create the namespace if it is missing'),
  flag.bool('take-ownership', 'adopt objects that exist and do not belong to this release'),
  flag.bool('skip-crds', 'do not install the files of the crds folder'),
  flag.bool('hide-notes', "do not print the chart's notes"),
  flag.string('description', 'a description for the history'),
];

const dryRuns: Readonly<Record<string, DeployOptions['dryRun']>> = {
  '': 'none',
  none: 'none',
  false: 'none',
  client: 'client',
  true: 'client',
  server: 'server',
};

function optionsOf({ flags }: Helm): DeployOptions {
  const rollsBack = flags.bool('rollback-on-failure') || flags.bool('atomic');
  const dryRun = dryRuns[flags.string('dry-run')];
  if (dryRun === undefined)
    throw new HelmError(
      `invalid dry-run value ("${flags.string('dry-run')}"). Must be "none", "server", or "client"`,
    );
  return {
    dryRun,
    rollsBack,
    timeoutMs: flags.duration('timeout'),
    hasHooks: !flags.bool('no-hooks'),
    waits: rollsBack || !['', 'false', 'hookOnly'].includes(flags.string('wait')),
    waitsForJobs: flags.bool('wait-for-jobs'),
    forcesConflicts: flags.bool('force-conflicts'),
    takesOwnership: flags.bool('take-ownership'),
    createsNamespace: flags.bool('create-namespace'),
    installsCrds: !flags.bool('skip-crds'),
    description: flags.string('description'),
  };
}

function report(helm: Helm, release: Release): void {
  const { flags } = helm;
  const hasValues = flags.bool('debug');
  const hasManifest = hasValues || release.info.status !== 'deployed';
  helm.print(
    release,
    describeRelease(release, { hasValues, hasManifest, hasNotes: !flags.bool('hide-notes') }),
  );
}

/** Without `name`, it generates one from the chart's name and the time. */
function* runInstall(
  helm: Helm,
  name: string | undefined,
  reference: string,
  replaces: boolean,
): Task<void> {
  if ((name === undefined) !== helm.flags.bool('generate-name'))
    throw new HelmError(
      name === undefined
        ? 'must either provide a name or specify --generate-name'
        : 'cannot set --generate-name and also specify a name',
    );

  const chart = findChart(helm, reference);
  const generated = `${chart.metadata.name}-${Math.floor(helm.host.clock.wallMs() / 1000)}`;
  const order = orderOf(helm, name ?? generated, chart, yield* readValues(helm));
  report(helm, yield* install(yield* helm.connect(), order, optionsOf(helm), replaces));
}

/** An upgrade reuses the old values only if no new ones are given, unless a flag overrides that. */
function valuesForUpgrade({ flags }: Helm, current: Release, given: Dict): Dict {
  if (flags.bool('reset-values')) return given;

  const reuses =
    flags.bool('reuse-values') || flags.bool('reset-then-reuse-values') || given.size === 0;

  return reuses ? overlay(givenValues(current), given) : given;
}

function* runUpgrade(
  helm: Helm,
  cluster: Cluster,
  name: string,
  reference: string,
  history: readonly Release[],
): Task<void> {
  const { flags } = helm;
  const current = findCurrent(name, history);
  const found = findChart(helm, reference);
  const chart =
    flags.bool('reuse-values') && !flags.bool('reset-values')
      ? { ...found, values: allValues(current) }
      : found;
  const order = orderOf(
    helm,
    name,
    chart,
    valuesForUpgrade(helm, current, yield* readValues(helm)),
  );
  const release = yield* upgrade(
    cluster,
    order,
    history,
    optionsOf(helm),
    flags.int('history-max'),
  );
  if (helm.isTable) helm.line(`Release "${name}" has been upgraded. Happy Helming!`);
  report(helm, release);
}

function* runTest(helm: Helm, name: string): Task<void> {
  const cluster = yield* helm.connect();
  const operation = new Operation(cluster, yield* findRevision(cluster, name), optionsOf(helm));
  const failure = yield* failureOf(operation.runHooks('test'));
  yield* operation.record(operation.release.info.status);
  helm.write(describeRelease(operation.release, {}));
  for (const hook of helm.flags.bool('logs')
    ? operation.hooksOf('test').filter(({ kind }) => kind === 'Pod')
    : []) {
    const request = cluster.client.raw(
      'GET',
      resourcePath(refs.pods, cluster.namespace, hook.name, 'log'),
    );
    const { body = '' } = yield* explained(`unable to get pod logs for ${hook.name}`, request);
    helm.line(`\nPOD LOGS: ${hook.name}\n${String(body)}`);
  }

  if (failure !== undefined) throw failure;
}

export const deployCommands: readonly Command[] = [
  {
    use: 'install [NAME] CHART',
    about: 'install a chart as a new release',
    flags: [
      ...deployFlags,
      flag.bool('generate-name', 'make up a name', { short: 'g' }),
      flag.bool('replace', 'use the name of a release that failed or was uninstalled'),
    ],
    run: (helm, first: string, second?: string) =>
      explained(
        'INSTALLATION FAILED',
        runInstall(helm, second && first, second ?? first, helm.flags.bool('replace')),
      ),
  },
  {
    use: 'upgrade RELEASE CHART',
    about: 'give a release a new chart or new values',
    flags: [
      ...deployFlags,
      historyFlag,
      flag.bool('install', 'install the release if it does not exist', { short: 'i' }),
      flag.bool('reuse-values', 'keep all values of the last release, and add the new ones'),
      flag.bool('reset-values', 'forget the values that were given before'),
      flag.bool(
        'reset-then-reuse-values',
        "take the new chart's defaults, then the values given before, then the new ones",
      ),
    ],
    *run(helm, name: string, reference: string) {
      const cluster = yield* helm.connect();
      const history = yield* listRevisions(cluster, cluster.namespace, name);
      const isInstalled = (history.at(-1)?.info.status ?? 'uninstalled') !== 'uninstalled';
      if (isInstalled || !helm.flags.bool('install'))
        return yield* explained(
          'UPGRADE FAILED',
          runUpgrade(helm, cluster, name, reference, history),
        );
      if (helm.isTable) helm.line(`Release "${name}" does not exist. Installing it now.`);
      yield* runInstall(helm, name, reference, true);
    },
  },
  {
    use: 'rollback RELEASE [REVISION]',
    about: 'go back to an earlier revision',
    flags: [...changeFlags, historyFlag],
    *run(helm, name: string, revision = '0') {
      if (!/^\d+$/.test(revision))
        throw new HelmError(
          `could not convert revision to a number: strconv.Atoi: parsing "${revision}": invalid syntax`,
        );
      yield* rollback(
        yield* helm.connect(),
        name,
        Number(revision),
        optionsOf(helm),
        helm.flags.int('history-max'),
      );
      helm.line('Rollback was a success! Happy Helming!');
    },
  },
  {
    use: 'uninstall RELEASE...',
    aliases: ['delete', 'del', 'un'],
    about: 'delete the objects of a release, and its history',
    flags: [
      ...operationFlags,
      flag.bool('keep-history', 'keep the revisions'),
      flag.bool('ignore-not-found', 'succeed if there is no such release'),
    ],
    *run(helm, ...names) {
      const cluster = yield* helm.connect();
      for (const name of names) {
        const isSkipped =
          helm.flags.bool('ignore-not-found') &&
          (yield* listRevisions(cluster, cluster.namespace, name)).length === 0;
        const kept = isSkipped
          ? []
          : yield* uninstall(cluster, name, optionsOf(helm), helm.flags.bool('keep-history'));
        const lines = kept.map((each) => `[${each.mapping.kind}] ${each.name}\n`);
        if (kept.length > 0)
          helm.line(`These resources were kept due to the resource policy:\n${lines.join('')}`);
        helm.line(`release "${name}" uninstalled`);
      }
    },
  },
  {
    use: 'test RELEASE',
    about: 'run the tests of a release',
    flags: [timeoutFlag, flag.bool('logs', 'print the logs of the test pods')],
    run: runTest,
  },
];
