// aws, az and gcloud: the commands that list and delete instances and resize the node group. The
// syntax is the provider's, but the output is ours.
import { notSimulated } from '#lib/not-simulated.ts';
import { attempt } from '#client/cloud-controller.ts';
import { readOptions, usageExitCode, type Options } from '#client/options.ts';
import { FlagError } from '#client/scan-flags.ts';
import { drawTable } from '#client/table.ts';
import type { Program } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';
import { CloudClient, CloudError, type CloudState } from '#wire/cloud.ts';
import { ebsAddon } from './cloud-api.ts';
import type { ProviderId } from './providers.ts';

interface Call {
  readonly cloud: CloudClient;
  readonly state: CloudState;
  readonly options: Options;
}
/**
 * The options in `usage` are those that the command supports. An option followed by a word takes a
 * value.
 */
type Command = readonly [words: string, usage: string, run: (call: Call) => Task<string>];

function* listInstances({ state }: Call): Task<string> {
  const rows = state.instances.map((each) => [
    each.name,
    each.id,
    each.zone,
    each.address,
    each.state,
  ]);

  return drawTable(['NAME', 'ID', 'ZONE', 'ADDRESS', 'STATE'], rows);
}

function* listDisks({ state }: Call): Task<string> {
  return drawTable(
    ['NAME', 'ZONE', 'GIB', 'ATTACHED TO'],
    state.disks.map((each) => [each.name, each.zone, `${each.sizeGiB}`, each.instance]),
  );
}

function* deleteInstance({ cloud, state, options }: Call): Task<string> {
  const [id = '', second] = [...(options.lists.get('instance-ids') ?? []), ...options.operands];
  if (second !== undefined)
    throw new CloudError(notSimulated('the deletion of several instances at once'));

  const name = state.instances.find((each) => each.id === id)?.name;
  if (name === undefined) throw new CloudError(`no instance has the ID "${id}"`);
  yield* cloud.call('DeleteInstance', { name, shrink: false });
  return `Deleted ${name}. ${state.group.name} will replace it.`;
}

/**
 * Takes the provider's names for size, minimum and maximum. AWS has them inside --scaling-config.
 */
const updateGroup = (...names: readonly [string, string, string]) =>
  function* ({ cloud, options }: Call): Task<string> {
    const pairs =
      options.values
        .get('scaling-config')
        ?.split(',')
        .map((pair) => pair.split('=')) ?? [];
    const unknown = pairs.find(([key = '']) => !names.includes(key));
    if (unknown !== undefined)
      throw new CloudError(`--scaling-config takes ${names.join(', ')}, not "${unknown[0]}"`);

    const [size, min, max] = names.map((name) => {
      const text = options.values.get(name) ?? pairs.find(([key]) => key === name)?.[1];
      if (text !== undefined && !/^\d+$/.test(text))
        throw new CloudError(`${name} must be a whole number, not "${text}"`);
      return text === undefined ? undefined : Number(text);
    });
    if ((size ?? min ?? max) === undefined)
      throw new CloudError(`give at least one of ${names.join(', ')}`);

    const { group } = yield* cloud.call('UpdateNodeGroup', { size, min, max });
    return `${group.name}: size ${group.size}, minimum ${group.min}, maximum ${group.max}`;
  };

function* createAddon({ cloud, options }: Call): Task<string> {
  const name = options.values.get('addon-name');
  if (name === undefined) throw new CloudError('--addon-name is required');
  yield* cloud.call('CreateAddon', { name });
  return `Creating add-on ${name}.`;
}

/**
 * `place` lists the options that select the cluster. There is only one cluster, so they have no
 * effect.
 */
function cli(
  name: string,
  provider: ProviderId,
  place: string,
  commands: readonly Command[],
): Program {
  return {
    name,
    *main(host, args) {
      const command = commands.find(([words]) => ` ${args.join(' ')} `.includes(` ${words} `));
      if (command === undefined || args.includes('--help')) {
        host.output.error(
          `Terrarium simulates these commands:\n${commands.map(([words, usage]) => `  ${name} ${words} ${usage}\n`).join('')}`,
        );

        return 2;
      }

      const [words, usage] = command;
      const own = [...usage.matchAll(/--([\w-]+)( \w)?/g)].map(
        ([, option, value]) => `${option}${value === undefined ? '' : '='}`,
      );
      let options: Options;
      try {
        const all = readOptions(args, [...own, place].join(' '));
        options = { ...all, operands: all.operands.slice(words.split(' ').length) };
      } catch (error) {
        if (!(error instanceof FlagError)) throw error;
        host.output.error(`${name}: ${error.message}\n`);
        return usageExitCode;
      }

      const cloud = new CloudClient(host);

      function* run([, , action]: Command): Task<void> {
        const state = yield* cloud.call('Describe', {});
        if (state.provider !== provider)
          throw new CloudError(`this cluster runs on ${state.provider.toUpperCase()}`);
        host.output.write(`${(yield* action({ cloud, state, options })).trimEnd()}\n`);
      }

      const problem = yield* attempt(run(command));
      if (problem === undefined) return 0;

      const hint = problem.startsWith('dial')
        ? ` (only the ${provider.toUpperCase()} cluster has this cloud)`
        : '';
      host.output.error(`${name}: ${problem}${hint}\n`);
      return 1;
    },
  };
}

const updateAks = updateGroup('node-count', 'min-count', 'max-count');
const updateGke = updateGroup('num-nodes', 'min-nodes', 'max-nodes');

export const cloudClis: readonly Program[] = [
  cli('aws', 'eks', 'region= profile= cluster-name= nodegroup-name=', [
    ['ec2 describe-instances', '', listInstances],
    ['ec2 describe-volumes', '', listDisks],
    ['ec2 terminate-instances', '--instance-ids ID', deleteInstance],
    [
      'eks update-nodegroup-config',
      '--scaling-config minSize=N,maxSize=N,desiredSize=N',
      updateGroup('desiredSize', 'minSize', 'maxSize'),
    ],
    ['eks create-addon', `--addon-name ${ebsAddon}`, createAddon],
  ]),
  cli('az', 'aks', 'g|resource-group= n|name= nodepool-name= subscription=', [
    ['vmss list-instances', '', listInstances],
    ['disk list', '', listDisks],
    ['vmss delete-instances', '--instance-ids ID', deleteInstance],
    ['aks scale', '--node-count N', updateAks],
    ['aks update', '--update-cluster-autoscaler --min-count N --max-count N', updateAks],
  ]),
  cli('gcloud', 'gke', 'zone= region= location= project= node-pool= q|quiet', [
    ['compute instances list', '', listInstances],
    ['compute disks list', '', listDisks],
    ['compute instances delete', 'NAME', deleteInstance],
    ['container clusters resize', 'demo --num-nodes N', updateGke],
    [
      'container clusters update',
      'demo --enable-autoscaling --min-nodes N --max-nodes N',
      updateGke,
    ],
  ]),
];
