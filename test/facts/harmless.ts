// Adds one input during another input's outage, and reads what its entry says. The added input is
// harmless if the run without it loses as many requests, and recovers at the same time.
import { createRandom } from '#kernel/random.ts';
import { Workbench } from '#scene/draw/apps/testing/workbench.ts';
import { fillIn, parseAction } from '#scene/tell/story/testing/play.ts';
import { say } from '#scene/tell/story/testing/words.ts';
import { Activity } from '#session/playback/activity.ts';
import { Outcomes } from '#session/playback/outcomes.ts';
import { answer } from '#session/queries/queries.ts';
import { newRun } from '#session/run/opening.ts';
import { pick } from './sequences.ts';

/** An added input shifts every later random choice, such as which pod gets a request. */
const tolerance = { failedShare: 0.05, failedAtLeast: 5, recoverySeconds: 3 };

const repairSecond = 70;
const endSecond = 115;

const app = [
  'kubectl create deploy db --image=redis:7 --port=6379',
  'kubectl expose deploy db',
  'kubectl create deploy web --image=example.com/web:1 --port=80 --replicas=2',
  'kubectl set env deploy web DB_HOST=db',
  'kubectl expose deploy web',
].join(' && ');

const selecting = (name: string) =>
  `kubectl patch service db -p '{"spec":{"selector":{"app":"${name}"}}}'`;

/** Each with its repair. `{db}` is the database's node, and `{spare}` another worker. */
const outages: readonly (readonly [string, string])[] = [
  ['off {db}', 'on {db}'],
  ['kubectl scale deploy db --replicas=0', 'kubectl scale deploy db --replicas=1'],
  ['cut {db}', 'heal'],
  [selecting('nothing'), selecting('db')],
  [
    'kubectl set image deploy db redis=redis:nope && kubectl delete replicaset -l app=db',
    'kubectl set image deploy db redis=redis:7',
  ],
  ['kubectl delete service db', 'kubectl expose deploy db'],
  ['kubectl set env deploy web DB_HOST=db:6380', 'kubectl set env deploy web DB_HOST=db'],
];

const additions = [
  'kubectl label node {spare} team=a',
  'kubectl label node {db} team=a',
  'kubectl label deploy web team=a',
  'kubectl label deploy db team=a',
  'kubectl label pods -l app=web team=a',
  'kubectl annotate service web owner=a',
  'kubectl cordon {spare}',
  'kubectl cordon {db}',
  'kubectl taint node {spare} team=a:NoSchedule',
  'kubectl create configmap notes --from-literal=a=b',
  'kubectl create deploy other --image=nginx',
];
/** These leave a cluster with three control plane nodes working. */
const lostMasters = ['off {-etcd}', 'off {etcd}', 'cut {-etcd}'];

/** A sentence that says that a part of the app is in trouble, in whatever words. */
const troubleOfApp =
  /\b(web|db)\b[^.]*\b(no (Ready|serving|ready) (pods|endpoints)|0 of \d|0\/\d)|\b(web|db): (Was down|Down)/;

interface Addition {
  readonly action: string;
  readonly second: number;
}

/** The entries are read this many seconds after the addition, and just before the repair. */
const looksAfter = ({ second }: Addition) => [second + 3, second + 20, repairSecond - 1];

type Sentence = Parameters<typeof say>[1];
const english = (all: readonly (Sentence | undefined)[]) =>
  all.flatMap((each) => (each ? say('en', each) : []));

function play(seed: number, lookSeconds: readonly number[], addition?: Addition) {
  const bench = new Workbench(newRun(seed % 3 === 0 ? 'ha' : 'default', seed));
  const { live } = bench;
  const [activity, outcomes] = [new Activity(live), new Outcomes(live.scene)];
  bench.run(app);
  bench.wait(25);
  live.perform(parseAction('traffic web.default:80 4'));
  bench.wait(5);

  const pods = live.scene.snapshot(live.nowMs).records('pod');
  const db = pods.find(({ labels }) => labels['app'] === 'db')?.node ?? '';
  const spare = db === 'w1-k8s' ? 'w2-k8s' : 'w1-k8s';
  const perform = (action: string) =>
    live.perform(parseAction(fillIn(live, action.replace('{db}', db).replace('{spare}', spare))));

  const read = (root: number) => {
    const now = live.scene.snapshot(live.nowMs);
    const entry = activity.all.find((each) => each.root === root);
    if (entry === undefined) throw new Error(`no entry at ${live.nowMs} ms`);

    const { sentence, workloads = [] } = outcomes.describe(entry, now) ?? {};
    const badge = outcomes.badgesOf(activity.all, now)[root];
    const { problems } = answer(live, { query: 'apps' }, Infinity);
    return {
      failed: (entry.costs ?? []).reduce(
        (sum, each) => sum + (each.isMeanwhile ? 0 : each.failed),
        0,
      ),
      listsMaster: problems.some(
        ({ level, outages = [] }) =>
          level !== 'note' &&
          outages.some(({ machines }) => machines.some((each) => /^m\d/.test(each))),
      ),
      badge: badge && { tone: badge.tone, label: say('en', badge.label) },
      said: [
        ...english([sentence]),
        ...workloads.map(({ name, state }) => `${name}: ${say('en', state)}`),
      ],
      problems: english(problems.flatMap((each) => [each.headline, each.sentence])),
    };
  };

  const [outage = '', repair = ''] = outages[seed % outages.length] ?? [];
  const startMs = live.nowMs;
  let { event: root } = perform(outage);
  const looks = new Map<number, ReturnType<typeof read>>();
  for (let second = 1; second <= endSecond; second++) {
    live.advance(startMs + second * 1000);
    activity.takeChanges();
    if (second === addition?.second) root = perform(addition.action).event;
    if (second === repairSecond) perform(repair);
    if (lookSeconds.includes(second)) looks.set(second, read(root));
  }

  const failures = Array.from({ length: endSecond }, (_, second) => {
    const fromMs = startMs + second * 1000;
    return live.scene.visits.all[0]?.counts.between({ fromMs, toMs: fromMs + 1000 }).failed ?? 0;
  });

  return {
    outage,
    looks,
    cost: read(root).failed,
    failed: failures.reduce((sum, count) => sum + count, 0),
    recoverySecond: failures.findLastIndex((count) => count > 0),
  };
}

type Played = ReturnType<typeof play>;

function isHarmless(without: Played, added: Played): boolean {
  const slack = Math.max(tolerance.failedAtLeast, tolerance.failedShare * without.failed);
  return (
    without.failed > 0 &&
    Math.abs(added.failed - without.failed) <= slack &&
    Math.abs(added.recoverySecond - without.recoverySecond) <= tolerance.recoverySeconds
  );
}

function* findBlame(without: Played, added: Played): Iterable<string> {
  if (added.cost > 0) yield `cost: ${added.cost} requests`;

  for (const [second, { badge, said, failed, listsMaster }] of added.looks) {
    // A lost master may well be red for its own Node, and is amber while Problems lists it.
    const isOwnAmber = listsMaster && failed === 0;
    const isRed = badge?.tone === 'bad' || (badge?.tone === 'costly' && !isOwnAmber);
    if (isRed && !/^m\d NotReady$/.test(badge.label)) yield `badge: ${badge.label}`;

    const { said: ofOutage = [], problems = [] } = without.looks.get(second) ?? {};
    const foreign = [...ofOutage, ...problems].flatMap((text) => text.split(/(?<=\.) /));
    for (const text of said)
      if (troubleOfApp.test(text) || foreign.some((each) => text.includes(each)))
        yield `sentence: ${text}`;
  }
}

/** One outage, with several additions that share the run without any. */
export function tryAdditions(seed: number, count: number) {
  const random = createRandom(seed, 'harmless');
  const choices = seed % 3 === 0 ? [...additions, ...lostMasters, ...lostMasters] : additions;
  const actions = new Set<string>();
  while (actions.size < count) actions.add(pick(random, choices));

  const drawn = [...actions].map((action) => ({ action, second: pick(random, [6, 15, 30, 45]) }));
  const without = play(seed, drawn.flatMap(looksAfter));

  return drawn.map((addition) => {
    const added = play(seed, looksAfter(addition), addition);
    return {
      name: `${without.outage}, and ${addition.second} s later ${addition.action}`,
      isHarmless: isHarmless(without, added),
      blame: [...new Set(findBlame(without, added))],
    };
  });
}
