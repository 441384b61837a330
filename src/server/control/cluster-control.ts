// The control API for tests: skip time, run a command, change nodes and pods, inject faults, take a
// snapshot. Each operation is `POST /terrarium/v1/<name>` (docs/testing.md).
import * as v from 'valibot';
import { exitCode, worker } from '#actions/fields.ts';
import type { Pod } from '#api/generated/core-v1.ts';
import { definedFields } from '#lib/defined-fields.ts';
import { quantityProblem, wholeValue } from '#api/meta/quantity.ts';
import { containerPath, type ContainerRecord } from '#programs/node/containerd/records.ts';
import { parseImageName } from '#wire/images/image-name.ts';
import { formatDuration, parseDuration } from '#lib/time.ts';
import { encodeLink } from '#session/links/encode-link.ts';
import { decodeLink } from '#session/links/link.ts';
import type { Command } from '#actions/command.ts';
import { RefusedCommand, type RecordedRun } from '#session/run/recorded-run.ts';
import { behaviorPolicy, findBehaviorProblem } from './behavior-policy.ts';
import { FailingWrites, writeFailures, writeVerbs } from './failing-writes.ts';
import type { RunResult } from '../library/index.ts';
import type { Pump } from '../pump.ts';

/** The request is invalid. The cluster keeps running. */
export class ControlError extends Error {}

const durationHint = 'expected a duration from 0s to 168h, such as "90s" or "5m"';
const durationMs = v.pipe(
  v.string(durationHint),
  v.transform((text) => parseDuration(text) ?? -1),
  v.check((ms) => ms >= 0 && ms <= 7 * 86_400_000, durationHint),
);
const line = v.pipe(
  v.string(),
  v.regex(/^[^\p{Cc}]+$/u, 'expected one line without control characters'),
);
/** The name is inserted into a command line. */
const objectName = v.pipe(
  v.string(),
  v.regex(/^[a-z0-9][a-z0-9.-]*$/, 'expected a name of lower case letters, digits, "-" and "."'),
);
const quantity = v.pipe(
  v.union([v.string(), v.number()]),
  v.check((value) => quantityProblem(value) === undefined, 'expected a quantity, such as "16Gi"'),
);
const labels = v.record(v.string(), v.string());
const nodeFields = {
  name: v.optional(worker.name),
  cpu: v.optional(worker.cores),
  memory: v.optional(
    v.pipe(
      quantity,
      v.transform<string | number, number>(wholeValue),
      v.minValue(2 ** 29, 'expected at least 512Mi'),
    ),
  ),
  resources: v.optional(
    v.record(
      v.pipe(
        v.string(),
        v.includes('/', 'expected an extended resource, such as "nvidia.com/gpu"'),
      ),
      quantity,
    ),
    {},
  ),
  labels: v.optional(labels, {}),
  taints: v.optional(
    v.array(v.strictObject({ key: v.string(), value: v.optional(v.string()), effect: v.string() })),
    [],
  ),
};
const containerFields = {
  pod: objectName,
  namespace: v.optional(objectName, 'default'),
  container: v.optional(v.string()),
  exitCode,
};
/** Once the clock has reached the present, `advance` waits in real time, for at most this long. */
const maxRealWaitMs = 60_000;

type Body<Fields extends v.ObjectEntries> = v.InferOutput<v.StrictObjectSchema<Fields, undefined>>;

function operation<Fields extends v.ObjectEntries>(
  fields: Fields,
  act: (body: Body<Fields>) => unknown,
) {
  return (body: unknown): unknown => {
    const parsed = v.safeParse(v.strictObject(fields), body);
    if (!parsed.success)
      throw new ControlError(
        `${v.getDotPath(parsed.issues[0]) ?? 'body'}: ${parsed.issues[0].message}`,
      );
    return act(parsed.output);
  };
}

export class ClusterControl {
  readonly failingWrites = new FailingWrites();
  private readonly run: RecordedRun;
  private readonly pump: Pump;
  private readonly operations: ReadonlyMap<string, (body: unknown) => unknown>;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(
    run: RecordedRun,
    pump: Pump,
    { staysInThePast }: { readonly staysInThePast: boolean },
  ) {
    this.run = run;
    this.pump = pump;

    const names = () => run.world.machines.map(({ name }) => name);
    const machine = v.lazy(() =>
      v.picklist(
        names(),
        ({ received }) => `there is no machine ${received}; there are ${names().join(', ')}`,
      ),
    );
    const machines = v.pipe(v.array(machine), v.nonEmpty());
    const operations = {
      advance: operation({ duration: durationMs }, async ({ duration }) => {
        const agoMs = Date.now() - run.world.epochMs - run.nowMs;
        if (staysInThePast && duration > agoMs + maxRealWaitMs)
          throw new ControlError(
            `the clock is only ${formatDuration(Math.round(agoMs / 1000) * 1000)} in the past; start it earlier`,
          );
        await pump.skip(duration);
        return { now: new Date(run.world.epochMs + run.nowMs).toISOString() };
      }),
      run: operation(
        { line, machine: v.optional(machine, 'laptop'), timeout: v.optional(durationMs, '10m') },
        ({ timeout, ...rest }) => this.runLine({ do: 'run', ...rest }, timeout),
      ),
      apply: operation({ yaml: v.string() }, ({ yaml }) => this.apply(yaml)),
      kill: operation({ machine, process: v.optional(v.string()) }, (body) =>
        this.kill(body.machine, body.process),
      ),
      cut: operation(
        { from: machines, to: v.optional(machines) },
        ({ from, to = names().filter((name) => !from.includes(name)) }) =>
          this.perform({
            do: 'fault',
            name: `cut-${run.world.faults.size + 1}`,
            rule: { kind: 'cut', from, to },
          }),
      ),
      'missing-image': operation(
        {
          image: v.pipe(
            v.string(),
            v.check(
              (image) => !('problem' in parseImageName(image)),
              'expected the name of an image',
            ),
          ),
        },
        ({ image }) => this.perform({ do: 'missing-image', image }),
      ),
      'add-node': operation(nodeFields, (body) => this.addNode(body)),
      'remove-node': operation({ name: machine }, ({ name }) => this.removeNode(name)),
      behave: operation(
        {
          image: v.optional(v.string()),
          labels: v.optional(labels),
          behaviour: v.record(v.string(), v.union([v.string(), v.number()])),
        },
        async ({ behaviour, ...pods }) => {
          const problem = findBehaviorProblem(behaviour);
          if (problem !== undefined) throw new ControlError(problem);
          await this.apply(
            JSON.stringify({
              apiVersion: 'v1',
              kind: 'List',
              items: behaviorPolicy(pods, behaviour),
            }),
          );
        },
      ),
      'end-container': operation(containerFields, (body) => this.endContainer(body)),
      'fail-next-write': operation(
        {
          kind: v.string(),
          failure: v.picklist(writeFailures),
          verb: v.optional(v.picklist(writeVerbs)),
          name: v.optional(v.string()),
          times: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1)), 1),
        },
        async ({ kind, ...order }) =>
          this.failingWrites.add({ ...order, ...(await this.findResource(kind)) }),
      ),
      heal: operation({}, () => this.heal()),
      snapshot: operation({}, () => this.snapshot()),
      link: operation(
        { page: v.optional(v.pipe(v.string(), v.url()), 'http://localhost:5173/') },
        ({ page }) => this.link(page),
      ),
    };
    this.operations = new Map(Object.entries(operations));
  }

  /**
   * Runs one operation after all earlier ones. Resolves with its JSON result; rejects with
   * `ControlError` if the request is invalid.
   */
  call(name: string, body: unknown): Promise<unknown> {
    const result = this.queue.then(() => {
      const act = this.operations.get(name);
      if (act === undefined)
        throw new ControlError(
          `there is no operation "${name}"; there are ${[...this.operations.keys()].join(', ')}`,
        );
      return act(body);
    });
    this.queue = result.catch(() => undefined);
    return result;
  }

  private perform(command: Command): void {
    try {
      this.run.perform(command);
    } catch (error) {
      throw error instanceof RefusedCommand
        ? new ControlError(`the cluster refused it: ${error.message}`)
        : error;
    }

    this.pump.wake();
  }

  /** Types a command into a machine's shell and skips time until the prompt returns. */
  private async runLine(
    command: Extract<Command, { do: 'run' }>,
    timeoutMs: number,
  ): Promise<RunResult> {
    const { world, terminals } = this.run;
    let hasPrompt = false;
    terminals.take();
    world.onTrace((event) => {
      if (
        event.machine !== command.machine ||
        (event.data.type !== 'shell.done' && event.data.type !== 'shell.more')
      )
        return;
      terminals.see(event);
      hasPrompt = true;
    });

    try {
      this.perform(command);
      await this.pump.skip(timeoutMs, () => hasPrompt);

      const outputs = terminals.take().filter(({ machine }) => machine === command.machine);
      const text = (kind: string) =>
        outputs.map((output) => (output.kind === kind ? output.text : '')).join('');
      const exitCode = outputs.find(({ kind }) => kind === 'exit')?.exitCode;
      if (exitCode !== undefined)
        return { stdout: text('stdout'), stderr: text('stderr'), exitCode };

      const reason = hasPrompt
        ? 'is incomplete'
        : `did not finish within ${formatDuration(timeoutMs)} of simulated time`;
      hasPrompt = false;
      this.perform({ do: 'interrupt', machine: command.machine });
      await this.pump.skip(5000, () => hasPrompt);
      throw new ControlError(`${JSON.stringify(command.line)} ${reason}`);
    } finally {
      world.onTrace(undefined as never);
    }
  }

  /** Runs kubectl, with `-f` if there is a manifest. Rejects with its message if it fails. */
  private async kubectl(args: string, manifest?: string): Promise<RunResult> {
    const file = manifest === undefined ? undefined : { name: 'manifest.yaml', text: manifest };
    const line = `kubectl ${args}${file === undefined ? '' : ` -f /root/${file.name}`}`;
    const result = await this.runLine(
      { do: 'run', machine: 'laptop', line, ...definedFields({ file }) },
      600_000,
    );
    if (result.exitCode !== 0) throw new ControlError(result.stderr.trim());
    return result;
  }

  private async apply(manifest: string): Promise<RunResult> {
    const result = await this.kubectl('apply', manifest);
    // Give new CRDs and admission rules time to take effect.
    await this.pump.skip(200);
    return result;
  }

  /** Create the Node before its machine, so that no pod sees it without its taints. */
  private async addNode({
    name: wanted,
    cpu,
    memory,
    resources,
    labels,
    taints,
  }: Body<typeof nodeFields>) {
    const { world } = this.run;
    if (world.spareName === undefined)
      throw new ControlError(
        'a managed cluster grows by its node group, and any other up to 100 workers',
      );

    const name = wanted ?? world.spareName;
    if (world.machines.some((each) => each.name === name))
      throw new ControlError(`there is already a machine "${name}"`);

    const node = {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, labels },
      spec: { taints },
      status: { capacity: resources },
    };
    await this.kubectl('create', JSON.stringify(node));
    this.perform({ do: 'add-worker', name, ...definedFields({ cores: cpu, memoryBytes: memory }) });
    await this.kubectl(`wait node/${name} --for=condition=Ready --timeout=5m`);
    return { name };
  }

  private async removeNode(name: string): Promise<void> {
    if (!this.run.world.isRemovable(name))
      throw new ControlError(`${name} is no worker, or a cloud manages it`);
    this.perform({ do: 'remove-worker', machine: name });
    await this.kubectl(`delete node ${name} --ignore-not-found --wait=false`);
  }

  private async endContainer({
    pod,
    namespace,
    container,
    exitCode: code,
  }: Body<typeof containerFields>): Promise<void> {
    const { spec, status } = JSON.parse(
      (await this.kubectl(`get pod ${pod} -n ${namespace} -o json`)).stdout,
    ) as Pod;
    const name = container ?? spec.containers[0]?.name;
    const statuses = [
      ...(status?.initContainerStatuses ?? []),
      ...(status?.containerStatuses ?? []),
    ];
    const id = statuses.find((each) => each.name === name)?.containerID?.replace(/^.*\//, '') ?? '';
    const machine = this.run.world.machines.find((each) => each.name === spec.nodeName);
    const record = machine?.readFile(containerPath(id)) as ContainerRecord | undefined;
    const process = machine
      ?.processes()
      .find(({ pid }) => record?.state === 'CONTAINER_RUNNING' && pid === record.process?.pid);
    if (machine === undefined || process === undefined)
      throw new ControlError(`the pod ${pod} has no running container "${name}"`);
    this.perform({ do: 'exit', machine: machine.name, process: process.name, code });
  }

  /** Accepts `Deployment`, `deployments` and `deployments.apps`. */
  private async findResource(
    wanted: string,
  ): Promise<{ readonly group: string; readonly resource: string }> {
    const { stdout } = await this.kubectl('api-resources --no-headers');
    const found = [
      ...stdout.matchAll(/^(\S+) .*?(?:(\S+)\/)?\S+ +(?:true|false) +(\S+)$/gm),
    ].flatMap(([, resource = '', group = '', kind]) =>
      [kind, resource, `${resource}.${group}`].includes(wanted) ? { group, resource } : [],
    );
    if (found[0] === undefined) throw new ControlError(`the cluster has no kind "${wanted}"`);
    if (found.length > 1)
      throw new ControlError(
        `"${wanted}" is ambiguous; use ${found.map(({ group, resource }) => `"${resource}.${group}"`).join(' or ')}`,
      );
    return found[0];
  }

  private kill(machine: string, program: string | undefined): void {
    if (program === undefined) return this.perform({ do: 'power', machine, on: false });

    const running = this.run.world
      .machine(machine)
      .processes()
      .map(({ name }) => name);
    if (!running.includes(program))
      throw new ControlError(
        `${machine} runs no process "${program}"; it runs ${running.join(', ') || 'nothing'}`,
      );
    this.perform({ do: 'kill', machine, process: program });
  }

  private heal(): void {
    this.failingWrites.clear();
    this.perform({ do: 'heal-all' });
    for (const { name, on } of this.run.world.machines)
      if (!on) this.perform({ do: 'power', machine: name, on: true });
  }

  private snapshot() {
    if (!this.run.recording)
      throw new ControlError('this run is not recorded: start it with --record');
    return { run: this.run.run, momentMs: this.run.nowMs };
  }

  private link(page: string): { readonly link: string } {
    const packed = encodeLink(this.snapshot());
    const [problem] = decodeLink(packed).problems;
    if (problem !== undefined) throw new ControlError(problem.message);
    return { link: `${page}#run=${packed}` };
  }
}
