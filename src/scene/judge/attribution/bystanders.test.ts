// Tests that a bystander changes nothing: a harmless input owns no failure and no reaction, and the
// other inputs keep theirs. `BYSTANDERS=250` tries one in every story script and experiment.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { seedsFrom } from '#test/testing/seeds.ts';
import { experiments, scriptOf } from '../../draw/timeline/testing/experiments.ts';
import type { Effect } from '../effects/effect.ts';
import { playActions } from '../../tell/story/testing/play.ts';

const policy = (name: string, podSelector: object): string => {
  const type = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy' };
  const object = { ...type, metadata: { name }, spec: { podSelector } };
  return `echo '${JSON.stringify(object)}' | kubectl apply -f -`;
};

const bystanders = {
  label: 'kubectl label services --all bystander=yes',
  configMap: 'kubectl create configmap bystander',
  policy: policy('bystander', { matchLabels: { bystander: 'yes' } }),
  repair: '{do: fsync, machine: laptop, ms: 1}',
};

/** What the cluster did, as opposed to the user's own requests. "Meanwhile" blames nobody. */
function kindOf({ actor, data, earlierInput }: Effect): string | undefined {
  if (actor === 'user' || earlierInput !== undefined) return undefined;
  if (data.type === 'traffic') return data.isProven ? 'outage' : undefined;
  if (data.type !== 'write')
    return /^(etcd|lease|lb|kubelet|scheduler)\./.test(data.type) ? data.type : undefined;

  // A Service's labels are copied to its EndpointSlices.
  return data.object.kind === 'EndpointSlice' ? undefined : `${data.action} ${data.object.kind}`;
}

/** For each kind of effect, the lines of the inputs that own one. */
function findOwners(lines: readonly string[], untilMs: number): Map<string, Set<string>> {
  const { live } = playActions(lines.join('\n'));
  live.advance(untilMs);

  const { scene } = live;
  const lost = scene.applicationAt(untilMs).observed.lostRequests(untilMs);
  const owners = new Map<string, Set<string>>();
  for (const [input, line] of lines.slice(1).entries()) {
    const root = live.rootOf(input, 0) ?? -1;
    const kinds = (scene.effects.get(root)?.effects ?? []).flatMap((each) => kindOf(each) ?? []);
    if (lost.some(({ culprit }) => culprit === root)) kinds.push('lost request');
    for (const kind of kinds) owners.set(kind, (owners.get(kind) ?? new Set<string>()).add(line));
  }

  return owners;
}

/** The bystander follows the script's last action, while its consequences unfold. */
function check(script: string, bystander: string, afterSeconds: number, forSeconds = 65): void {
  const lines = script.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  const lastSeconds = parseFloat(lines.at(-1) ?? '');
  const added = `${lastSeconds + afterSeconds}s? ${bystander}`;
  const untilMs = (lastSeconds + forSeconds) * 1000;

  const alone = findOwners(lines, untilMs);
  const watched = findOwners([...lines, added], untilMs);
  for (const [kind, owners] of watched) {
    expect.soft([...owners], kind).not.toContain(added);
    if (alone.has(kind)) expect.soft(owners, kind).toEqual(alone.get(kind));
  }
}

const site = `default seed 1
60s kubectl create deployment web --image=nginx --replicas=2
62s kubectl expose deployment web --port=80
66s traffic web.default 2`;

it.each([
  [
    'ha seed 1\n60s {do: skew, machine: m1-k8s, ms: 31622400000}',
    '{do: fsync, machine: m3-k8s, ms: 1}',
    5,
  ],
  [
    'ha seed 1\n60s {do: fsync, machine: {etcd}, ms: 8000}',
    '{do: skew, machine: {-etcd}, ms: 1000}',
    1.1,
  ],
  [
    `${site}\n70s kubectl scale deployment web --replicas=0`,
    'kubectl annotate service web a=b',
    10,
  ],
  [`${site}\n70s ${policy('deny', {})}`, bystanders.policy, 10],
])('case %#: a bystander of %j', (script, bystander, afterSeconds) =>
  check(script, bystander, afterSeconds, 35),
);

const folder = 'src/scene/tell/story/testdata';
const scripts = [
  ...readdirSync(folder)
    .filter((name) => name.endsWith('.txt'))
    .map(
      (name) => [name, readFileSync(`${folder}/${name}`, 'utf8').split('----\n')[0] ?? ''] as const,
    ),
  ...experiments.map((each) => [each.name, scriptOf(each)] as const),
];

// The stride is a prime above the number of scripts, so that the seeds reach every one.
for (const seed of seedsFrom('BYSTANDERS', 8)) {
  const [name, script] = scripts[(seed * 1009) % scripts.length] ?? ['', ''];
  const [kind, bystander] = Object.entries(bystanders)[seed % 4] ?? ['', ''];
  it(`${name} with a harmless ${kind}`, () => check(script, bystander, 1.5));
}
