// What minikube, kind and k3d have in common here: none creates a cluster. Each adopts the one that's
// already running, through kubectl.
import type { Node } from '#api/generated/core-v1.ts';
import { FlagError } from '#client/scan-flags.ts';
import type { ExitCode, Host } from '#kernel/host.ts';
import type { Task } from '#kernel/task.ts';

export class ToolError extends Error {}

/** Returns the program's output. */
export function* run(host: Host, line: string, stdin = ''): Task<string> {
  const [program = '', ...args] = line.split(' ');
  const input = host.tasks.mailbox<string>();
  input.put(stdin);
  input.close();

  const printed = { stdout: '', stderr: '' };
  const child = host.spawnChild({
    program,
    args,
    input,
    onOutput: (stream, text) => (printed[stream] += text),
  });
  if ((yield* child.wait()).code !== 0) throw new ToolError(printed.stderr.trim());
  return printed.stdout;
}

export const kubectl = (host: Host, line: string, stdin?: string): Task<string> =>
  run(host, `kubectl ${line}`, stdin);

export function* listNodes(host: Host): Task<readonly Node[]> {
  const list = JSON.parse(yield* kubectl(host, 'get nodes -o json')) as { items: Node[] };
  return list.items;
}

/** Says that the cluster is simulated, and whether its size differs from the one that was asked for. */
export function* describeCluster(host: Host, wantedNodes: number): Task<string> {
  const { length } = yield* listNodes(host);
  const size = length === 1 ? '1 node' : `${length} nodes`;
  const difference = length === wantedNodes ? '' : ` instead of ${wantedNodes}`;

  return `This cluster is simulated by Terrarium. It was already running, and has ${size}${difference}.`;
}

/** Prints the command's result, or its error. */
export function* report(host: Host, command: Task<string>): Task<ExitCode> {
  try {
    const text = yield* command;
    if (text !== '') host.output.write(`${text}\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof ToolError || error instanceof FlagError)) throw error;
    host.output.error(`${error.message}\n`);
    return 1;
  }
}

/** Lists the ports that kind or k3d has published on localhost, each as `HOST=NODE`. */
export const publishedPortsPath = '/run/published-ports';
