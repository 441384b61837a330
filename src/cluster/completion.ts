// Tab completion on a machine, from the shell's state, the disk and the cluster's object names.
// Works before a shell has started.
import type { Machine, World } from '#kernel/world.ts';
import { parseYaml } from '#lang/yaml/parse-yaml.ts';
import { helmCompletionTree } from '#programs/tools/helm/main.ts';
import { completionTree } from '#programs/tools/kubectl/completion.ts';
import { applets } from '#programs/tools/shell/applet-table.ts';
import { builtins } from '#programs/tools/shell/builtins.ts';
import {
  type CompletionContext,
  completeLine,
  type ShellState,
} from '#programs/tools/shell/complete.ts';
import { completionTrees } from '#programs/tools/shell/completion-trees.ts';
import { startAliases } from '#programs/tools/shell/session.ts';
import type { Completer } from './completer.ts';
import { findInnerShell } from './inner-shell.ts';

/** Programs that come in their own packages. */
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

/** The shell that reads the typed line. */
interface Reader extends Pick<CompletionContext, 'shell' | 'disk' | 'commands'> {
  readonly machine: Machine;
}

function ownShell(world: World, name: string, process: string): Reader {
  const machine = world.machine(name);
  return {
    machine,
    shell: (world.view(name, process, 'state') as ShellState | undefined) ?? freshShell,
    disk: {
      read: (path) => machine.readFile(path),
      list: (folder) => machine.listFiles(folder),
      listFolders: () => [],
      attributes: () => ({}),
    },
    commands: [...builtins.keys(), ...applets.keys(), ...packages],
  };
}

/**
 * The shell whose prompt a terminal received last, through ssh, exec or attach. If several shells
 * have the same prompt, it's the one that wrote it most recently.
 */
function remoteShell(world: World, name: string, process: string): Reader | undefined {
  const latest = findInnerShell(world, name, process);
  if (latest === undefined) return undefined;

  const { state, disk, isOnMachine, hasTool } = latest.view;
  const tools = applets.keys().filter(hasTool);
  const commands = [...builtins.keys(), ...tools, ...(isOnMachine ? packages : [])];
  return { machine: latest.machine, shell: state, disk, commands };
}

export const completeOn: Completer = (world, name, process, line, cursor, names) => {
  const reader =
    world.view(name, process, 'busySinceMs') === undefined
      ? ownShell(world, name, process)
      : remoteShell(world, name, process);
  // If a command other than a shell is reading the input, there is nothing to complete.
  if (reader === undefined) return { from: cursor, options: [] };

  const { machine, shell, disk, commands } = reader;
  const config = readKubeconfig(disk.read(`${shell.home}/.kube/config`));
  const contexts = config?.contexts ?? [];
  return completeLine(
    {
      shell,
      disk,
      commands,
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
      machines: world.machines
        .filter((each) => each.name !== machine.name)
        .map((each) => each.name),
    },
    line,
    cursor,
  );
};

function readKubeconfig(text: unknown): Kubeconfig | undefined {
  if (typeof text !== 'string') return undefined;
  try {
    return parseYaml(text) as Kubeconfig;
  } catch {
    return undefined;
  }
}
