// Creates the mutants that the API server accepts, lets them run, and asks for everything that the
// page would show about them. Any JavaScript exception is a failure.
import type { ApiObject } from '#api/meta/object.ts';
import { takeBugs } from '#kernel/bugs.ts';
import { hashText } from '#kernel/hash.ts';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { subjectOf } from '#scene/model/closeups/subject-of.ts';
import { layerNames, noFocus } from '#scene/draw/map/focus.ts';
import { lastingPrograms } from '#scene/model/infrastructure.ts';
import { newRun } from '#session/run/opening.ts';
import { layOutApps } from '#ui/pictures/apps/layout.ts';
import type { Typesetting } from '#ui/pictures/apps/shapes.ts';
import { chooseFit } from '#ui/pictures/map/layout/fit.ts';
import { layoutMap } from '#ui/pictures/map/layout/layout.ts';
import { rowsOf } from '#ui/pictures/map/content/rows.ts';
import { content } from '#ui/pictures/map/testing/literals.ts';
import { cakeDefinition, inSlot, mutate, namespaceOf, type Original } from './pool.ts';
import { askForVerdicts, startOurServer } from './verdicts.ts';

export type Mutant = Pick<Original, 'id' | 'object' | 'companions'>;

const mutantsPerCluster = 40;
/** Some mutants ask for 70,000 replicas. */
const podsPerMutant = 6;
/** A cluster that takes more kernel steps has a program that spins. */
const maxSteps = 5_000_000;
const room = { width: 1000, height: 700 };
const typesetting: Typesetting = { say: ({ key }) => key, measure: (text) => text.length * 8 };

/**
 * Returns the accepted mutants, in groups that share a cluster. Of those that would be stored as the
 * same object, only the first is kept.
 */
export async function findAccepted(isPicked: (id: string) => boolean): Promise<Mutant[][]> {
  const byStored = new Map<string, Mutant>();
  const verdicts = askForVerdicts(startOurServer(), (id) => id.startsWith('POST') && isPicked(id));
  for await (const { id, original, index, status, text } of verdicts) {
    const mutation = original.mutations[index];
    if (status >= 300 || byStored.has(text) || mutation === undefined) continue;

    byStored.set(text, { ...original, id, object: mutate(original.object, mutation) as ApiObject });
  }

  // Mutants of the same original would compete for a node, or for a name.
  const mixed = [...byStored.values()].sort((a, b) => hashText(a.id) - hashText(b.id));
  return Array.from({ length: Math.ceil(mixed.length / mutantsPerCluster) }, (_, at) =>
    mixed.slice(at * mutantsPerCluster, (at + 1) * mutantsPerCluster),
  );
}

/** A cluster with the labels, classes, devices and neighbors that the originals ask for. */
function startCluster(): Workbench {
  const workerPlans = ['a', 'b'].map((name) => ({ name, cores: 32, memoryBytes: 2 ** 36 }));
  const bench = new Workbench({
    ...newRun('default'),
    equipped: true,
    shape: { masters: 1, workers: 2, workerPlans },
  });

  bench.install('ingress');
  bench.install('metrics');
  bench.apply(JSON.stringify(cakeDefinition));
  bench.apply(
    JSON.stringify({
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'slow' },
      provisioner: 'rancher.io/local-path',
      volumeBindingMode: 'WaitForFirstConsumer',
    }),
  );
  bench.run(
    'kubectl create priorityclass high --value=10 && kubectl create namespace shop && sleep 1',
  );
  for (const { name } of workerPlans)
    bench.run(`kubectl label node ${name} disk=ssd zone=${name} &&
      kubectl patch node ${name} --subresource=status -p '{"status": {"capacity": {"nvidia.com/gpu": "99"}}}' &&
      kubectl run -n shop ${name} -l app=web --image=nginx:1.27 --overrides='{"spec": {"nodeName": "${name}"}}'`);

  return bench;
}

const componentsOf = ({ live }: Workbench): string[] =>
  live.world.machines.flatMap((machine) =>
    machine
      .processes()
      .flatMap(({ name, pid }) =>
        lastingPrograms.has(name) ? `${name} on ${machine.name} (pid ${pid})` : [],
      ),
  );

/** One cluster that has run its mutants for two minutes. */
export class MutantCluster {
  readonly bench = startCluster();
  /** What went wrong, each with a stack trace if there is one. */
  readonly failures: string[] = [];
  /** The mutants that couldn't be created beside the others, with kubectl's error. */
  readonly rejected = new Map<Mutant, string>();
  private readonly roots = new Map<Mutant, number>();

  constructor(mutants: readonly Mutant[]) {
    const { bench } = this;
    const components = componentsOf(bench);
    for (const name of mutants.map((_, slot) => namespaceOf(slot)))
      bench.run(
        `kubectl create namespace ${name} && kubectl create quota cap -n ${name} --hard=count/pods=${podsPerMutant}`,
      );
    bench.wait(10);

    for (const [slot, mutant] of mutants.entries())
      this.check(mutant.id, () => this.create(slot, mutant));
    if (!this.letRun()) return;

    for (const [slot, mutant] of mutants.entries())
      this.check(mutant.id, () => this.inspect(slot, mutant));
    this.check('Apps and Problems', () => this.drawApps());
    this.check('the map', () => this.drawMap());
    this.drawCloseUps();

    const left = componentsOf(bench);
    for (const name of components) if (!left.includes(name)) this.failures.push(`${name} exited`);
  }

  private check(what: string, work: () => unknown): void {
    const errors = [...takeBugs()];
    try {
      work();
    } catch (error) {
      errors.push(error as Error);
    }

    const stacks = new Set([...errors, ...takeBugs()].map(({ stack }) => stack));
    for (const stack of stacks) this.failures.push(`${what}: ${stack}`);
  }

  /** Returns false if the two minutes don't pass. */
  private letRun(): boolean {
    const { live } = this.bench;
    const untilMs = live.nowMs + 120_000;
    this.check('running', () => live.advance(untilMs, () => live.world.steps > maxSteps));
    if (live.nowMs < untilMs) this.failures.push(`time stands still at ${live.nowMs} ms`);
    return live.nowMs >= untilMs;
  }

  private kubectl(words: string, slot: number, object: ApiObject) {
    // The API server names a LimitRange itself, so one is accepted without any metadata.
    const namespace = object.metadata?.namespace === undefined ? `-n ${namespaceOf(slot)}` : '';
    return this.bench.attempt(
      `kubectl ${words} ${namespace} -f -`,
      JSON.stringify(inSlot(slot, object)),
    );
  }

  private create(slot: number, mutant: Mutant): void {
    const { root, exitCode, errors } = this.kubectl('create', slot, mutant.object);
    if (exitCode !== 0) this.rejected.set(mutant, errors);
    this.roots.set(mutant, root);

    const companions = JSON.stringify(mutant.companions).replaceAll(
      'MUTANT',
      mutant.object.metadata?.name ?? '',
    );
    for (const companion of JSON.parse(companions)) this.kubectl('create', slot, companion);
  }

  private inspect(slot: number, mutant: Mutant): void {
    const { scene, nowMs } = this.bench.live;
    const root = this.roots.get(mutant) ?? 0;
    const { steps = [], errors = [] } = scene.story(root) ?? {};
    this.failures.push(...errors.map((error) => `${mutant.id}: ${error}`));

    scene.focusOf(root, nowMs);
    for (const { closeUp, closeUpMs, atMs } of steps)
      if (closeUp !== undefined) scene.closeUp(closeUp, Math.min(closeUpMs ?? atMs, nowMs));

    this.kubectl('describe', slot, mutant.object);
    this.kubectl('get -o wide', slot, mutant.object);
    this.bench.attempt(`kubectl describe pods -n ${namespaceOf(slot)}`);
  }

  private drawApps(): void {
    const { spaces } = this.bench.apps();
    const isOpen = Object.fromEntries(spaces.map(({ name }) => [name, true]));
    layOutApps(typesetting, spaces, { room, detail: 'full', isOpen });
  }

  private drawMap(): void {
    const records = this.bench.live.scene.store.shownRecords();
    const machines = records.filter((each) => each.table === 'machine');
    const rows = rowsOf(
      records.filter((each) => each.table === 'pod'),
      records.filter((each) => each.table === 'object'),
    );

    for (const layer of layerNames) {
      const focus = { ...noFocus, layer, subject: rows.map(({ elementId }) => elementId) };
      const shown = content(machines, rows, {
        focus,
        details: this.bench.apps({ map: focus }).map,
      });
      layoutMap(shown, room, chooseFit(shown, room));
    }
  }

  private drawCloseUps(): void {
    const { scene, nowMs } = this.bench.live;
    for (const record of scene.store.shownRecords()) {
      const subject = subjectOf(record);
      if (subject !== undefined) this.check(record.id, () => scene.closeUp(subject, nowMs));
    }
  }
}
