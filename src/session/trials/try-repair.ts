// Tries a problem's usual repair on a replay of the run, and reruns the diagnosis to see whether it
// helped. The user's own cluster isn't affected.
import type { ApiObject } from '#api/meta/object.ts';
import { printYaml } from '#lang/yaml/print-yaml.ts';
import type { Catalog } from '#scene/model/catalog.ts';
import { diagnose, type Diagnosis } from '#scene/judge/diagnosis/diagnose.ts';
import type { Edit, Problem } from '#scene/judge/diagnosis/problem.ts';
import { withValue } from '#scene/model/relations.ts';
import type { OpenWorld } from '../run/open-world.ts';
import type { RepairOutcome, RepairTrial } from '../protocol.ts';
import { Copy, runScript, type Work } from './trial.ts';

const commandLimitMs = 90_000;
/** It may take a while for a program to crash, or for a probe to kill it. */
const watchMs = 100_000;
const lookEveryMs = 5000;
/** Watching ends early once the cluster has been healthy for this many consecutive checks. */
const quietLooks = 3;

/** A stored object without its status and the server's metadata, ready to be sent again. */
function asManifest(object: ApiObject): ApiObject {
  const { name, namespace, labels, annotations } = object.metadata;
  const { status: _status, ...rest } = object as ApiObject & { readonly status?: unknown };
  return JSON.parse(
    JSON.stringify({ ...rest, metadata: { name, namespace, labels, annotations } }),
  );
}

/** The objects that the edits add or change, in their resulting state. */
export function editedObjects(catalog: Catalog, edits: readonly Edit[]) {
  const added = edits.flatMap((edit) => ('add' in edit ? edit.add : []));
  const changed = new Map<string, ApiObject>();
  for (const edit of edits) {
    const stored = catalog.find(edit.object)?.object;
    if ('add' in edit || stored === undefined) continue;

    const before = changed.get(edit.object) ?? asManifest(stored);
    changed.set(edit.object, withValue(before, edit.field, edit.value));
  }

  return { added, changed: [...changed.values()] };
}

const sendScript = (command: string, objects: readonly ApiObject[]): string =>
  `kubectl ${command} -f - <<'END_OF_REPAIR'\n${objects.map((each) => printYaml(each)).join('---\n')}END_OF_REPAIR\n`;

const diagnoseNow = (copy: Copy): Diagnosis => diagnose(copy.scene.applicationAt(copy.nowMs));

const refsOf = ({ object, affects }: Problem) => [object, ...affects];

/** The problem that these objects still have after a while, if any. */
function* watch(
  copy: Copy,
  problem: Problem,
  others: readonly Problem[],
): Work<Problem | undefined> {
  const isOther = ({ rule, object }: Problem) =>
    others.some((each) => each.rule === rule && each.object === object);
  let left: Problem | undefined;
  for (let [quiet, endMs] = [0, copy.nowMs + watchMs]; quiet < quietLooks && copy.nowMs < endMs;) {
    yield* copy.pass(copy.nowMs + lookEveryMs);

    const { problems, health } = diagnoseNow(copy);
    left = problems.find(
      (each) =>
        each.level !== 'note' &&
        !isOther(each) &&
        refsOf(each).some((ref) => refsOf(problem).includes(ref)),
    );
    quiet = health.state === 'well' ? quiet + 1 : 0;
  }

  return left;
}

/** Yields between slices of work. The result is plain data. */
export function* tryRepair(open: OpenWorld, trial: RepairTrial): Work<RepairOutcome> {
  const copy = new Copy(open, trial.run);
  yield* copy.pass(trial.untilMs);

  const { catalog } = copy.scene.applicationAt(copy.nowMs);
  const { problems } = diagnoseNow(copy);
  const problem = problems.find(
    ({ rule, object }) => rule === trial.rule && object === trial.object,
  );
  if (problem?.repair === undefined) return { verdict: 'gone' };

  const others = problems.filter((each) => each !== problem);
  const edits = problem.repair;
  const { added, changed } = editedObjects(catalog, edits);
  if (added.length > 0) yield* runScript(copy, sendScript('create', added), commandLimitMs);

  const stored = [...new Set(edits.map(({ object }) => object))].flatMap((ref) => {
    const entry = catalog.find(ref);
    return entry === undefined ? [] : asManifest(entry.object);
  });
  const own = catalog.find(problem.object);
  const isEdited = edits.some((edit) => edit.object === problem.object && !('add' in edit));
  const untouched = own === undefined || isEdited ? [] : [asManifest(own.object)];
  // An update may not be enough, so the second attempt recreates the objects: a pod or a claim
  // cannot be changed, a StatefulSet waits for its broken pod forever, and a container reads a
  // repaired ConfigMap only after its back-off expires.
  let left: Problem | undefined = problem;
  for (const command of ['replace', 'replace --force'] as const) {
    const objects = command === 'replace' ? changed : [...changed, ...untouched];
    const { exitCode } = yield* runScript(copy, sendScript(command, objects), commandLimitMs);
    if (exitCode !== 0) continue;
    left = yield* watch(copy, problem, others);
    if (left === undefined)
      return { verdict: 'helps', edits, stored, needsRecreation: command !== 'replace' };
  }

  return { verdict: 'fails', left: left.title };
}
