// Finds out by experiment why requests fail: a sequence is replayed without each of its inputs, and if
// exactly one omission removes the failures, that input is the cause.
import type { Sentence } from '#text/text.ts';
import { parseAction } from '#scene/tell/story/testing/play.ts';
import { answer } from '#session/queries/queries.ts';
import { validateCommand } from '#session/run/commands.ts';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { shopRun } from '#session/run/opening.ts';
import { partsOf } from './claims.ts';
import { Oracle } from './oracle.ts';
import type { Input } from './sequences.ts';

const firstInputSeconds = 62;
const comparedSeconds = 10;
/** Seconds after an input: before a lost node is noticed, and after. */
const moments = [19, 69];

/** Performs the inputs but one, and calls `visit` after each second until that returns true. */
function replay(
  inputs: readonly Input[],
  omitted: Input | undefined,
  visit: (now: { live: LiveRun; input: Input; second: number; failing: number }) => boolean,
): void {
  const live = new LiveRun(openCluster, shopRun());
  const oracle = new Oracle(live.world);
  const see = live.scene.see.bind(live.scene);
  live.scene.see = (event) => {
    oracle.see(event);
    see(event);
  };

  live.advance(firstInputSeconds * 1000);
  for (const input of inputs) {
    for (const command of input === omitted ? [] : input.action.split(' + ').map(parseAction))
      if (validateCommand(live.world, command) === undefined) live.perform(command);

    for (let second = 1; second <= Math.min(input.seconds, 70); second++) {
      live.advance(live.nowMs + 1000);

      const failing = oracle.seconds.slice(-comparedSeconds).filter(({ failed }) => failed > 0);
      if (visit({ live, input, second, failing: failing.length })) return;
    }
  }
}

/** The first moment at which requests have failed for ten seconds while two causes are active. */
function findOutage(inputs: readonly Input[]) {
  let found: { atMs: number; input: Input; line: readonly Sentence[] } | undefined;
  const last = inputs.findLastIndex(({ causes = 0, seconds }) => causes > 1 && seconds >= 20);
  if (last < 0) return undefined;

  replay(inputs.slice(0, last + 1), undefined, ({ live, input, second, failing }) => {
    // With one dead pod out of three, a second may pass without a failure.
    if ((input.causes ?? 0) < 2 || !moments.includes(second) || failing < 8) return false;

    const { line } = answer(live, { query: 'apps' }, Infinity).health;
    found = { atMs: live.nowMs, input, line };
    return true;
  });

  return found;
}

/** The health line, and the one input without which nothing fails. Undefined if the sequence has no such moment. */
export function findOnlyCause(inputs: readonly Input[]) {
  const outage = findOutage(inputs);
  if (outage === undefined) return undefined;

  const earlier = inputs.slice(0, inputs.indexOf(outage.input) + 1);
  const [cause, ...others] = earlier.filter((omitted) => {
    let isCured = false;
    replay(earlier, omitted, ({ live, failing }) => {
      isCured = failing === 0;
      return live.nowMs >= outage.atMs;
    });

    return isCured;
  });

  return cause && others.length === 0 ? { ...outage, cause: cause.action } : undefined;
}

/** The texts that can name each kind of command's mistake. */
const mistakes = [
  [/--replicas=0/, /^(problem\.no-endpoints|place\.service)/],
  [/=ngnix/, /^problem\.image-not-pulled/],
  [/=nginx:/, /^problem\.(never-ready|probe|crash-loop|wrong-target-port)/],
  [/set selector/, /^problem\.selector-finds-nothing/],
  [/delete svc/, /^problem\.(lookup-fails|unresolvable-call|unknown-host)/],
  [/drain/, /^problem\.no-node-fits/],
] as const;

/** Whether the line names the machine of a fault, or a command's object together with its mistake. */
export function namesCause(line: readonly Sentence[], action: string): boolean {
  const parts = line.flatMap(partsOf);
  const mentions = ({ params }: Sentence, name: string) =>
    Object.values(params).some((value) =>
      String(value)
        .split(/, |-k8s/)
        .includes(name),
    );

  if (!action.startsWith('kubectl')) {
    const machines = action.match(/\b[mw]\d\b|load-balancer|docker\.io/g) ?? [];
    return parts.some((part) => machines.some((machine) => mentions(part, machine)));
  }

  const [name] = /\b(web|catalog|cart)\b/.exec(action) ?? [];
  const [, key] = mistakes.find(([pattern]) => pattern.test(action)) ?? [];
  return parts.some((part) => key?.test(part.key) && (name === undefined || mentions(part, name)));
}
