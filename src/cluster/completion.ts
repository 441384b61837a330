// Tab completion on a machine, from the shell's state, the disk and the cluster's object names.
// Works before a shell has started.
import type { World } from '#kernel/world.ts';
import { parseYaml } from '#api/yaml/parse-yaml.ts';
import { helmCompletionTree } from '#programs/tools/helm/main.ts';
import { completionTree } from '#programs/tools/kubectl/completion.ts';
import { applets } from '#programs/tools/shell/applets.ts';
import { builtins } from '#programs/tools/shell/builtins.ts';
import {
  type ClusterNames,
  type Completion,
  completeLine,
  type ShellState,
} from '#programs/tools/shell/complete.ts';
import { completionTrees } from '#programs/tools/shell/completion-trees.ts';
import { startAliases } from '#programs/tools/shell/session.ts';
import type { Completer } from './completer.ts';

/** Programs that are packages of their own. */
const packages = [
  'kubectl',
  'kubeadm',
  'etcdctl',
  'etcdutl',
  'helm',
  'minikube',
  'vi',
  'vim',
  'nano',
];

const freshShell: ShellState = {
  cwd: '/root',
  home: '/root',
  aliases: startAliases,
  functions: [],
};

interface Kubeconfig {
  readonly 'current-context'?: string;
  readonly contexts?: readonly {
    readonly name?: string;
    readonly context?: { readonly namespace?: string };
  }[];
}

export const completeOn: Completer = (world, name, shell, line, cursor, names) => {
  const processes = world.machine(name).processes();
  const shellPid = processes.find((each) => each.name === shell)?.pid;
  const ssh = processes.find(
    ({ program, parentPid }) => program === 'ssh' && parentPid === shellPid,
  );
  const target = ssh && world.view(name, ssh.name, 'target');
  const remoteMachine = world.machines.find(
    (each) => typeof target === 'string' && target.startsWith(`${each.address}:`),
  );
  if (remoteMachine !== undefined)
    return completeIn(world, remoteMachine.name, 'bash', line, cursor, names);
  // A running command reads the input, so there is nothing to complete.
  if (world.view(name, shell, 'busySinceMs') !== undefined) return { from: cursor, options: [] };
  return completeIn(world, name, shell, line, cursor, names);
};

function completeIn(
  world: World,
  name: string,
  process: string,
  line: string,
  cursor: number,
  names: ClusterNames,
): Completion {
  const machine = world.machine(name);
  const state = world.view(name, process, 'state');
  const shell = (state as ShellState | undefined) ?? freshShell;
  const config = readKubeconfig(machine.readFile(`${shell.home}/.kube/config`));
  const contexts = config?.contexts ?? [];
  return completeLine(
    {
      shell,
      disk: {
        read: (path) => machine.readFile(path),
        list: (folder) => machine.listFiles(folder),
        listFolders: () => [],
        attributes: () => ({}),
      },
      commands: [...builtins.keys(), ...applets.keys(), ...packages],
      treeOf: (program) => {
        if (program === 'helm') return helmCompletionTree();
        return program === 'kubectl' ? completionTree() : completionTrees[program];
      },
      cluster: config === undefined ? undefined : names,
      namespace:
        contexts.find((each) => each.name === config?.['current-context'])?.context?.namespace ??
        'default',
      contexts: contexts.flatMap((each) => each.name ?? []),
      units: machine.units().map((unit) => unit.name),
      machines: world.machines.filter((each) => each.name !== name).map((each) => each.name),
    },
    line,
    cursor,
  );
}

function readKubeconfig(text: unknown): Kubeconfig | undefined {
  if (typeof text !== 'string') return undefined;
  try {
    return parseYaml(text) as Kubeconfig;
  } catch {
    return undefined;
  }
}
