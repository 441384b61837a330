// Generates random commands and faults for the demo shop from a seed. The last input's story is
// compared with the difference between two runs: one with that input, and one without.
import type { Event, Pod } from '#api/generated/core-v1.ts';
import type { ApiObject } from '#api/meta/object.ts';
import { createRandom } from '#kernel/random.ts';
import { newRun } from '#session/run/opening.ts';
import { Workbench } from '../../../draw/apps/testing/workbench.ts';
import type { Story } from '../story.ts';
import { Witness } from './false-claims.ts';
import { parseAction } from './play.ts';
import { shop } from '#api/add-ons/shop.ts';

/** APP, NODE and COUNT are also chosen at random. */
const commands = [
  'kubectl scale deployment APP --replicas=COUNT',
  'kubectl rollout restart deployment APP',
  'kubectl set env deployment/APP LEVEL=COUNT',
  'kubectl set image deployment/APP APP=nginx:1.99',
  'kubectl set resources deployment/APP --requests=cpu=COUNT',
  'kubectl delete pods -l app=APP --wait=false',
  'kubectl get pods -o name | head -COUNT | xargs kubectl delete --wait=false',
  'kubectl label $(kubectl get pods -l app=APP -o name | head -1) app=debug --overwrite',
  'kubectl delete deployment APP',
  'kubectl delete deployment APP --cascade=orphan',
  'kubectl delete service APP',
  'kubectl delete namespace shop --wait=false',
  'kubectl set selector service APP app=nothing',
  'kubectl taint node NODE repair=yes:NoExecute',
  'kubectl drain NODE --ignore-daemonsets --force --timeout=20s',
  'kubectl create pdb APP --selector=app=APP --min-available=COUNT',
  'kubectl create quota small --hard=pods=COUNT',
  'kubectl create job once --image=busybox -- sleep COUNT',
  'kubectl run crash --image=busybox -- sh -c "sleep 1; exit COUNT"',
  'kubectl run stranger --image=nginx --as=jane',
  'kubectl create deployment extra --image=nginx --replicas=COUNT && kubectl expose deployment extra --port=80',
  ...['config', 'init', 'job', 'liveness', 'netpol', 'pv', 'statefulset'].map(
    (name) => `kubectl apply -f - < ${name}.yaml`,
  ),
];
const faults = ['off NODE', 'off NODE', 'cut NODE', 'freeze NODE/kubelet', 'off MASTER'];

function drawInputs(seed: number, masters: readonly string[]): readonly string[] {
  const random = createRandom(seed, 'inputs');
  const pick = (items: readonly string[]) => items[random.below(items.length)] ?? '';
  // No machine is targeted twice, because that would be rejected.
  const first = random.below(3);
  const drawn = Array.from({ length: 1 + random.below(3) }, (_, at) =>
    pick(at > 0 && random.next() < 0.4 ? faults : commands)
      .replaceAll('APP', pick(['web', 'catalog', 'cart']))
      .replaceAll('NODE', `w${1 + ((first + at) % 3)}-k8s`)
      .replaceAll('MASTER', masters[(first + at) % masters.length] ?? '')
      .replaceAll('COUNT', String(1 + random.below(4))),
  );

  return [...new Set(drawn)];
}

/** A cluster with the shop and its visitors. kubectl uses the shop's namespace. */
export function openShop(preset: 'default' | 'ha', seed: number): Workbench {
  const bench = new Workbench(newRun(preset, seed));
  bench.apply(shop);
  bench.run('kubectl config set-context --current --namespace=shop');
  bench.wait(10);
  bench.live.perform(parseAction('traffic web.shop:80 2'));
  bench.wait(5);
  return bench;
}

const restartsOf = (object: ApiObject | null | undefined) =>
  ((object as Pod | undefined)?.status?.containerStatuses ?? []).reduce(
    (sum, each) => sum + each.restartCount,
    0,
  );

/**
 * Changes such as `delete Pod/shop/web-1`, read from etcd's history rather than from any effect.
 */
function changesOf({ live }: Workbench, fromMs: number, toMs: number): ReadonlySet<string> {
  const { keys } = live.scene;
  const changes = new Set<string>();
  for (const key of keys.keysUnder('/registry/')) {
    if (
      !/\/shop(\/|$)/.test(key) ||
      /\/(events|endpoints|endpointslices|controllerrevisions)\//.test(key)
    )
      continue;

    let before: ApiObject | null = null;
    for (const { atMs, value } of keys.versions(key)) {
      const after = value as ApiObject | null;
      const { kind, metadata } = (after ?? before) as ApiObject;
      const note = (action: string) =>
        changes.add(`${action} ${kind}/${metadata.namespace ?? ''}/${metadata.name}`);
      const [wasLive, isLive] = [before, after].map(
        (each) => each !== null && each.metadata.deletionTimestamp === undefined,
      );

      if (atMs >= fromMs && atMs <= toMs) {
        if (wasLive !== isLive) note(isLive ? 'create' : 'delete');
        if (restartsOf(after) > restartsOf(before)) note('restart');
      }

      before = after;
    }
  }

  return changes;
}

const actions: Readonly<Record<string, string>> = {
  'did.create': 'create',
  'did.delete': 'delete',

  'explain.evictions.did': 'delete',
  'explain.container-life.didRestart': 'restart',
};

const claimsOf = (story: Story | undefined): readonly string[] =>
  (story?.end?.summary?.rows ?? []).flatMap(({ sentence: { key }, objects }) =>
    Object.hasOwn(actions, key)
      ? objects.filter((ref) => /\/shop(\/|$)/.test(ref)).map((ref) => `${actions[key]} ${ref}`)
      : [],
  );

/**
 * The number of rejections that Kubernetes itself has reported since `fromMs`: as FailedCreate
 * events of controllers, or as errors in the terminal.
 */
function countRejections({ live }: Workbench, fromMs: number): number {
  const { keys } = live.scene;
  const events = [...keys.keysUnder('/registry/events/shop/')].filter((key) =>
    keys.versions(key).some(({ atMs, value }) => {
      const { reason, message = '' } = (value ?? {}) as Partial<Event>;
      return atMs >= fromMs && reason === 'FailedCreate' && !message.includes('being terminated');
    }),
  );
  const errors = live.terminals.outputs.filter(
    ({ kind, text }) =>
      kind === 'stderr' &&
      /Error from server|is forbidden|is invalid|already exists|Cannot evict/.test(text),
  );

  return events.length + errors.length;
}

const hasOutage = ({ live }: Workbench, fromMs: number) =>
  live.scene.moments.all.some(
    ({ lane, level, atMs }) => lane === 'traffic' && level === 'bad' && atMs >= fromMs,
  );

/** What the story of this seed's last input omits, invents, or attributes to the wrong input. */
export function findGaps(seed: number): readonly string[] {
  const masters = seed % 5 === 0 ? ['m1-k8s', 'm2-k8s', 'm3-k8s'] : ['m-k8s'];
  const inputs = drawInputs(seed, masters);
  const play = (lines: readonly string[]) => {
    const bench = openShop(masters.length > 1 ? 'ha' : 'default', seed);
    const witness = new Witness(bench, masters);
    const performed = lines.map((line) => {
      bench.wait(25);

      const [verb, machine = ''] = line.split(' ');
      if (verb === 'off' || verb === 'cut')
        witness.faults.push({ machine, isOff: verb === 'off', atMs: bench.live.nowMs });
      return bench.live.perform(parseAction(line));
    });

    return { bench, witness, performed };
  };

  const { bench, witness, performed } = play(inputs);
  const { event = 0, atMs: fromMs = 0 } = performed.at(-1) ?? {};
  const story = bench.story(event);
  if (story?.end?.atMs === undefined) return [`no story: ${inputs.join('; ')}`];

  // A story that ends too early misses what happens shortly afterward.
  const toMs = story.end.atMs + 10_000;
  const control = play(inputs.slice(0, -1)).bench;
  for (const { live } of [bench, control]) live.advance(toMs);
  const happened = changesOf(bench, fromMs, toMs);
  const anyway = changesOf(control, fromMs, toMs);
  const claims = claimsOf(story);
  const gaps = [...witness.findFalse(story)];
  if (
    hasOutage(bench, fromMs) &&
    !hasOutage(control, 0) &&
    !story.steps.some(({ beat }) => beat === 'traffic')
  )
    gaps.push('no step tells of the failed requests');

  const tellsRejection = (told: Story | undefined) =>
    told?.steps.some(({ id }) => /^(rejection|failed-lookup|blocked-eviction)/.test(id)) === true;
  const [rejected = 0, rejectedAnyway = 0] = [bench, control].map((each) =>
    countRejections(each, fromMs),
  );
  // An earlier command that is still retrying reports its own rejections.
  if (
    rejected > rejectedAnyway &&
    !performed.some((each) => tellsRejection(bench.story(each.event)))
  )
    gaps.push('no step tells of the rejection');

  // With two faults, which pod an earlier one replaces can depend on the later one.
  const earlier = performed.slice(0, -1).flatMap((each) => claimsOf(bench.story(each.event)));
  const isOverlapping = anyway.size > 0;
  for (const change of happened)
    if (
      !anyway.has(change) &&
      !claims.includes(change) &&
      !(isOverlapping && earlier.includes(change))
    )
      gaps.push(`left out: ${change}`);
  for (const claim of claims) {
    if (!happened.has(claim)) gaps.push(`never happened: ${claim}`);
    else if (earlier.includes(claim) && anyway.has(claim)) gaps.push(`claimed twice: ${claim}`);
  }

  if (claims.length > 0 && [...happened].every((change) => anyway.has(change)))
    gaps.push('all of it would have happened anyway');
  return gaps.map((gap) => `${gap} (${inputs.join('; ')})`);
}
