// Plays one of `experiments.ts`, and compares its stories with the expectations and with kubectl.
import type { Command } from '#actions/command.ts';
import { newRun, shopRun } from '#session/run/opening.ts';
import { Workbench } from '../../../draw/apps/testing/workbench.ts';
import { hasEnded, printedBy } from '../../../judge/effects/printed.ts';
import type { Story } from '../story.ts';
import { findDisagreements } from './disagreements.ts';
import { followUps, type Experiment } from './experiments.ts';
import { fillIn, parseAction, badgeOf } from './play.ts';
import { say } from './words.ts';

function openShop({ hasOneMaster }: Experiment['fault']): Workbench {
  const bench = new Workbench(hasOneMaster ? newRun('default') : shopRun());
  for (const action of hasOneMaster
    ? ['kubectl apply -f - < demo-shop.yaml', 'traffic web.shop:80 5']
    : []) {
    bench.live.perform(parseAction(action));
    bench.wait(20);
  }

  bench.wait(10);
  return bench;
}

const needsRepair = ({ expected }: Experiment): boolean => /^(waits|falls short)/.test(expected);

const textOf = (story: Story | undefined): string =>
  (story?.steps ?? []).map(({ sentence }) => say('en', sentence)).join('\n');

/** A second terminal asks, because the first one may still be waiting for a deletion. */
function readinessByKubectl(bench: Workbench, { followUp }: Experiment): string {
  const line = `kubectl get deployment ${followUp === 'apply' ? 'hello' : 'web -n shop'}`;
  bench.live.terminals.take();
  bench.live.perform({ do: 'run', machine: 'laptop', terminal: 2, line });
  bench.wait(5);

  const printed = bench.live.terminals
    .take()
    .map(({ text }) => text)
    .join('');

  return `${/ (\d+\/\d+) /.exec(printed)?.[1]} Ready`;
}

function* checkFollowUp(story: Story, bench: Workbench, experiment: Experiment): Iterable<string> {
  const { expected, fault, followUp } = experiment;
  const [verb, stage] = expected.split(' at ');
  const { end, hasFailed } = story;
  const result = badgeOf(bench.live, story.root);

  // Whether the load balancer first tries a dead server depends only on whose turn it is.
  const blockers = (story.blockers ?? []).filter(({ work }) => work !== 'dial');
  const blocker = verb === 'fails' ? blockers.at(-1) : blockers[0];
  if (blocker?.stage !== stage) yield `is blocked at ${blocker?.stage}`;
  if (stage !== undefined && !fault.name.test(textOf(story))) yield "doesn't name the fault";
  if ((result?.tone === 'waiting') !== (verb === 'waits')) yield `its result is ${result?.tone}`;
  if (hasFailed !== (verb === 'fails')) yield `hasFailed is ${hasFailed}`;
  if (followUp === 'worker' || end === undefined) return;

  const exitCode = bench.live.terminals.take().findLast((each) => each.exitCode)?.exitCode ?? 0;
  if (hasFailed !== (exitCode !== 0)) yield `kubectl exits with ${exitCode}`;

  const offersRepair = /^(power|heal|thaw)$/.test(end.next?.command.do ?? '');
  if (!offersRepair && (verb === 'fails' || needsRepair(experiment))) yield 'offers no repair';

  const told = /\d+\/\d+ Ready/.exec(say('en', end.sentence))?.[0];
  if (told && told !== readinessByKubectl(bench, experiment)) yield `kubectl doesn't say ${told}`;
}

/** Whether the command succeeds depends on kubectl's retries, but both stories must say what it did. */
function* checkEarlyRepair(
  { root }: Story,
  repair: string,
  wasHanging: boolean,
  bench: Workbench,
  experiment: Experiment,
): Iterable<string> {
  const hasFailed = bench.live.terminals.take().some(({ exitCode }) => exitCode);
  const result = badgeOf(bench.live, root);
  const isRead = experiment.followUp === 'get';

  const label = result && say('en', result.label);
  const success = isRead ? 'Answered' : readinessByKubectl(bench, experiment);
  if (label !== (hasFailed ? 'Failed' : success) || result?.tone === 'waiting')
    yield `ends as ${label}, ${result?.tone}`;

  if (/waiting for an answer/.test(repair) !== wasHanging) yield `wasHanging is ${wasHanging}`;
  if (/fails anyway/.test(repair) !== (wasHanging && hasFailed)) yield `hasFailed is ${hasFailed}`;

  const rest = isRead ? /gets its answer/ : /stores its change.*Ready/s;
  if (wasHanging && !hasFailed && !rest.test(repair)) yield "the repair doesn't tell the rest";

  // No standby has taken over this soon, so a thawed leader does the work itself.
  const isThaw = experiment.fault.actions.some((action) => action.startsWith('freeze'));
  if ((isThaw || needsRepair(experiment)) && !/Ready/.test(repair))
    yield "the repair doesn't tell the work that waited";
}

/** Returns the stories, and one line for each thing that is wrong with them. */
export function runExperiment(experiment: Experiment) {
  const { fault, followUp, seconds, repairSeconds } = experiment;
  const bench = openShop(fault);
  const { live } = bench;
  const { scene } = live;
  const perform = (command: Command) => live.perform(command).event;
  const wrong: string[] = [];

  /** A story about a lost worker goes on until the eviction, which most experiments don't need. */
  function storyWithin(root: number, limitSeconds: number): Story | undefined {
    for (let n = 0; n < limitSeconds && scene.story(root)?.isOver === false; n++) bench.wait(1);

    return scene.story(root);
  }

  const pod = scene
    .applicationAt(live.nowMs)
    .catalog.list('Pod')
    .find(({ name, object }) => name.startsWith('web-') && object.spec.nodeName === 'w2-k8s');
  const commands = fault.actions.map((action) => parseAction(fillIn(live, action)));
  const [faultRoot = 0] = commands.map(perform);
  bench.wait(seconds);
  live.terminals.take();

  const root = followUp
    ? perform(parseAction(followUps[followUp].replace('POD', pod?.name ?? '')))
    : 0;
  if (repairSeconds !== undefined) bench.wait(repairSeconds);

  const limitSeconds = followUp === 'worker' ? 90 : 600;
  const next = repairSeconds === undefined ? storyWithin(root, limitSeconds) : undefined;
  if (next !== undefined) wrong.push(...checkFollowUp(next, bench, experiment));
  if (followUp !== undefined && scene.story(root) === undefined) wrong.push('has no story');

  const { effects = [] } = scene.effects.get(root) ?? {};
  const wasHanging =
    repairSeconds !== undefined && !hasEnded(effects) && printedBy(effects, 'stdout') === '';

  if (wasHanging && scene.story(root)?.remedy === undefined) wrong.push('hangs without a remedy');

  const { remedy } = scene.story(faultRoot) ?? {};
  const [repairRoot = 0] = (remedy ? [remedy.command, ...(remedy.then ?? [])] : []).map(perform);
  const repair = storyWithin(repairRoot, 100);
  const later = scene.story(root);
  const stories = { fault: scene.story(faultRoot), followUp: next ?? later, repair };
  if (stories.fault?.remedy !== undefined) wrong.push('still offers the repair');

  if (later !== undefined && repairSeconds !== undefined)
    wrong.push(...checkEarlyRepair(later, textOf(repair), wasHanging, bench, experiment));
  else if (needsRepair(experiment)) {
    const result = badgeOf(live, root);
    const label = result && say('en', result.label);
    const status = followUp === 'worker' ? 'w3 NotReady' : readinessByKubectl(bench, experiment);
    const rest =
      followUp === 'worker' ? /marks .*w3 NotReady/ : /waiting for this repair.*(Ready|removes)/s;
    if (label !== status || result?.tone === 'waiting') wrong.push(`ends as ${label}`);
    if (!rest.test(textOf(repair))) wrong.push("the repair doesn't tell the rest");
  }

  if (followUp === undefined && seconds > 5) {
    const lesson = (seconds > 300 && fault.lateLesson) || fault.lesson;
    const recovery = (seconds > 300 && fault.lateRecovery) || fault.recovery;
    if (!lesson.test(textOf(stories.fault))) wrong.push(`the fault's story lacks ${lesson}`);
    if (recovery && !recovery.test(textOf(repair)))
      wrong.push(`the repair's story lacks ${recovery}`);
  }

  for (const story of Object.values(stories))
    if (story !== undefined)
      wrong.push(...(story.errors ?? []), ...findDisagreements(story, scene));

  return { stories, wrong };
}
