// Generates mutants with Stryker, samples them, and applies one to its source.
import { Instrumenter, type InstrumentResult } from '@stryker-mutator/instrumenter';
import { createRandom } from '#kernel/random.ts';
import { filesBelow } from '#test/testing/files.ts';

/** Lines and columns are zero-based. */
export type Mutant = InstrumentResult['mutants'][number];

const controlPlane = 'src/programs/control-plane';
const apiServer = `${controlPlane}/kube-apiserver`;
/** The controllers that test/transcripts/controllers compares with the real ones. */
const recordedControllers = [
  'cronjob',
  'daemonset',
  'deployment',
  'disruption',
  'garbage-collector',
  'job',
  'persistentvolume-binder',
  'podautoscaler',
  'replicaset',
  'statefulset',
  'taint-eviction',
];

/** The folders that are mutated. */
export const areas: ReadonlyMap<string, readonly string[]> = new Map([
  ['stories', ['src/scene/tell/story', 'src/scene/judge/effects', 'src/scene/judge/attribution']],
  ['close-ups', ['src/scene/model/closeups', 'src/ui/pictures/closeups']],
  ['diagnosis', ['src/scene/judge/diagnosis']],
  ['facts', ['src/scene/model/facts']],
  ['tutor', ['src/lesson/tutor']],
  [
    'security',
    [
      `${apiServer}/stages`,
      `${apiServer}/rbac`,
      `${apiServer}/admission`,
      `${controlPlane}/kube-controller-manager/certificates`,
    ],
  ],
  ['raft', ['src/raft']],
  ['controllers', [`${controlPlane}/kube-controller-manager`]],
  [
    'recorded-controllers',
    recordedControllers.map((name) => `${controlPlane}/kube-controller-manager/${name}`),
  ],
  ['node-lifecycle', [`${controlPlane}/kube-controller-manager/node-lifecycle`]],
  ['scheduler', [`${controlPlane}/kube-scheduler`]],
  ['kubelet', ['src/programs/node/kubelet']],
  ['kube-proxy', ['src/programs/node/kube-proxy']],
  ['map', ['src/scene/draw/map', 'src/ui/pictures/map']],
]);

export const sourcesOf = (folders: readonly string[]): string[] =>
  folders
    .flatMap((folder) => filesBelow(folder).map((name) => `${folder}/${name}`))
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && !file.includes('/testing/'))
    .sort();

type Logger = ConstructorParameters<typeof Instrumenter>[0];
const silentLogger = new Proxy({} as Logger, { get: () => () => false });

/** Returns the mutants, and a version of each file that counts which of them are reached. */
export const instrument = (
  files: readonly { readonly name: string; readonly content: string }[],
): Promise<InstrumentResult> =>
  new Instrumenter(silentLogger).instrument(
    files.map((file) => ({ ...file, mutate: true })),
    { plugins: null, legacyDecorators: false, excludedMutations: [], ignorers: [] },
  );

/**
 * The mutants in the code that a test runs. `test` is `FILE > SUITE > NAME`, or only `FILE` for
 * code that runs outside its tests, such as a module's constants.
 */
export interface Reach {
  readonly test: string;
  readonly mutantIds: readonly string[];
}

export const fileOfTest = (test: string): string => test.split(' > ')[0] as string;

/**
 * The tests that can notice a mutant. A constant is computed only once, so for a mutant outside any
 * test, that's every test that runs code of the same file.
 */
export function testsReaching(
  mutant: Mutant,
  all: readonly Mutant[],
  reaches: readonly Reach[],
): string[] {
  const testsOf = (ids: ReadonlySet<string>) =>
    reaches.filter(({ mutantIds }) => mutantIds.some((id) => ids.has(id))).map(({ test }) => test);
  const direct = testsOf(new Set([mutant.id]));
  if (direct.every((test) => test !== fileOfTest(test))) return direct;

  const siblings = all.filter(({ fileName }) => fileName === mutant.fileName);
  return testsOf(new Set(siblings.map(({ id }) => id)));
}

/** Samples uniformly without replacement. A larger count extends the same sample. */
export function drawSample<T>(items: readonly T[], count: number, seed: number): T[] {
  const random = createRandom(seed, 'mutants');
  const left = [...items];
  const sample: T[] = [];
  while (sample.length < count && left.length > 0)
    sample.push(...left.splice(random.below(left.length), 1));
  return sample;
}

export function applyMutant(
  source: string,
  { location, mutatorName, replacement }: Mutant,
): string {
  const lines = source.split('\n');
  const offsetOf = ({ line, column }: Mutant['location']['start']) =>
    lines.slice(0, line).reduce((sum, { length }) => sum + length + 1, column);
  // The new operator may have a different precedence, and `a && b ?? c` doesn't even parse.
  const text = mutatorName === 'LogicalOperator' ? `(${replacement})` : replacement;
  return source.slice(0, offsetOf(location.start)) + text + source.slice(offsetOf(location.end));
}
