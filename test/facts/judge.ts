// Plays a sequence, and compares the screen with the oracle at several moments after each input.
import type { Command } from '#actions/command.ts';
import { isReady } from '#api/core/pod-state.ts';
import { parseAction } from '#scene/tell/story/testing/play.ts';
import { say } from '#scene/tell/story/testing/words.ts';
import { Activity } from '#session/playback/activity.ts';
import { validateCommand } from '#session/run/commands.ts';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { shopRun } from '#session/run/opening.ts';
import { RecordedRun } from '#session/run/recorded-run.ts';
import { claims, partsOf, type Moment } from './claims.ts';
import { Oracle } from './oracle.ts';
import { readScreen, type Screen } from './screen.ts';
import type { Input } from './sequences.ts';

/** Seconds after an input. */
const moments = [2, 20, 45, 70, 380];
/** The load balancer has dropped a dead API server by then. */
const writeSeconds = 20;
const startSeconds = 30;
const requestsPerSecond = 5;

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

/** Each is named after the workload that caused it. The oracle knows no add-ons. */
const rowsOf = (entries: Screen['entries']) =>
  entries
    .flatMap(({ outcome }) => outcome.workloads ?? [])
    .filter(({ owner }) => !owner)
    .map((row) => ({ ...row, name: row.ref.split('/')[2] ?? '' }));

/** 1: every count, filled pod and claim agrees with the oracle. */
function* findFalseClaims(
  { sentences, filled, entries }: Screen,
  moment: Moment,
): Iterable<string> {
  const { oracle } = moment;
  for (const [surface, all] of Object.entries(sentences))
    for (const part of all.flatMap((each) => (each ? partsOf(each) : [])))
      if (claims[part.key]?.(part.params, moment) === false) yield `${surface}: ${say('en', part)}`;

  for (const { picture, names } of filled)
    for (const pod of oracle.pods.filter(({ metadata }) => !metadata.deletionTimestamp)) {
      // Apps draws a CronJob's runs instead of their pods.
      const isDrawn = picture === 'map' || !oracle.isOfCronJob(pod);
      if (names.includes(pod.metadata.name) !== (isDrawn && oracle.isRunning(pod) && isReady(pod)))
        yield `${picture} draws ${pod.metadata.name} wrongly`;
    }

  const hasUnserved = oracle.workloads.some(
    ({ metadata }) => !oracle.podsOf(metadata.name).some(oracle.isServing),
  );

  for (const { name, kind, state } of rowsOf(entries)) {
    const isServing = oracle.podsOf(name).some(oracle.isServing);
    // A caller of that workload may still be starting.
    if (
      !(kind === 'starting' && isServing && hasUnserved) &&
      ['recovered', 'emptied', 'short'].includes(kind) !== isServing
    )
      yield `the row of ${name}: ${say('en', state)}`;
  }

  for (const { failed, stops = [] } of entries.flatMap(({ costs = [] }) => costs))
    if (sum(stops.map(({ count }) => count)) !== failed) yield "a cost's places don't add up";

  // Each failed request has one owner. The oracle hears of the latest ones only when their second ends.
  const charged = sum(entries.flatMap(({ costs = [] }) => costs.map(({ failed }) => failed)));
  if (charged > sum(oracle.seconds.map(({ failed }) => failed)) + requestsPerSecond)
    yield `the costs add up to ${charged}`;
}

/** 2: no two surfaces disagree, and none calls something well that is down. */
function* findDisagreements(
  { health, problems, entries, waits }: Screen,
  { oracle }: Moment,
): Iterable<string> {
  const down = oracle.pods.filter(
    (pod) => isReady(pod) && !pod.metadata.deletionTimestamp && !oracle.isRunning(pod),
  );
  const hasProblem = problems.some(({ level }) => level !== 'note');
  if (health.state === 'well' && (hasProblem || down.length > 0)) yield 'the health line is green';

  for (const { result, line, actions } of entries) {
    const label = result ? say('en', result.label) : '';
    const isAboutDown = down.some(
      ({ metadata, spec }) =>
        line.includes(metadata.labels?.['app'] ?? '') ||
        actions[0]?.params['machine'] === spec.nodeName,
    );
    // A badge in kubectl's words has no key of its own.
    if (isAboutDown && /^(Repaired|([1-9])\/\2 Ready)$/.test(label)) yield `a badge says ${label}`;

    // How a command itself ended stays true.
    const isOfPresent = !/title\.result/.test(result?.label.key ?? '');
    const isAllWell = health.line[0]?.key === 'health.well';
    if (isAllWell && isOfPresent && result?.tone === 'bad') yield `a badge still says ${label}`;

    const [, workload] = /deploy\/(\w+)/.exec(line) ?? [];
    const [, count] = /^(\d+)\/\d+ (Ready|serving)$/.exec(label) ?? [];
    if (
      workload &&
      count &&
      Number(count) !== oracle.podsOf(workload).filter(oracle.isServing).length
    )
      yield `the badge of ${workload} says ${label}`;

    const [, node, word] = /^(\w\d) (Ready|NotReady)$/.exec(label) ?? [];
    if (node && oracle.isNodeReady(`${node}-k8s`) !== (word === 'Ready'))
      yield `a badge says ${label}`;
  }

  const closeUp = entries.at(-1)?.outcome.closeUp?.first;
  if (closeUp?.name === 'clocks' && closeUp.toleration?.startedMs && !closeUp.toleration.endedMs)
    if (!waits.some(({ reason }) => reason === 'toleration'))
      yield 'the close-up counts down to an eviction, and the map doesn’t';
}

const names = ({ object, affects }: Screen['problems'][number], workload: string): boolean =>
  [object, ...affects].some((ref) => !ref.startsWith('Service/') && ref.endsWith(`/${workload}`));

/** Each problem that is about a workload, with each pod of that workload that fails by itself. */
const findFailures = ({ problems }: Screen, oracle: Oracle) =>
  problems
    .filter(({ object, level }) => level === 'broken' && /^(Deployment|StatefulSet)\//.test(object))
    .flatMap(({ object, rule }) => {
      const workload = object.split('/')[2] ?? '';
      return oracle.podsOf(workload).flatMap((pod) => {
        const failure = oracle.failureOf(pod);
        return failure ? { rule, workload, failure, uid: pod.metadata.uid } : [];
      });
    });

/** A write also waits for those that are queued before it. */
const fsyncsPerWrite = 4;

/** Whether a write from the laptop succeeds within a second, and the time that slowed disks need. */
function tryWrite(run: RecordedRun): boolean {
  const args = ['-c', 'kubectl create configmap probe'];
  const shell = run.world.spawn('laptop', {
    program: 'bash',
    args,
    env: { HOME: '/root' },
    privileged: true,
  });

  const fsyncMs = Math.max(
    0,
    ...run.run.inputs.map(({ command }) => (command.do === 'fsync' ? command.ms : 0)),
  );
  run.advance(run.nowMs + 1000 + fsyncsPerWrite * fsyncMs);
  return shell.exit?.code === 0;
}

class Judge {
  /** Each starts with the number of the property that it violates. */
  readonly violations = new Set<string>();
  private readonly live = new LiveRun(openCluster, shopRun());
  private readonly oracle = new Oracle(this.live.world);
  private readonly activity = new Activity(this.live);
  /** For how many seconds each workload has had no serving pod. */
  private readonly downSeconds = new Map<string, number>();
  /** The same over the whole run. */
  private readonly totalDownSeconds = new Map<string, number>();
  /** Whether a problem said, before the latest input, that Service catalog is missing. */
  private missedService = false;
  /** Those from before the latest input, if that wasn't a command. */
  private failures: ReturnType<typeof findFailures> = [];

  constructor() {
    // A world has only one listener.
    const { scene } = this.live;
    const see = scene.see.bind(scene);
    scene.see = (event) => {
      this.oracle.see(event);
      see(event);
    };

    this.live.advance(62_000);
  }

  play({ action, seconds }: Input, triesWrite: boolean): Screen {
    const { live, oracle } = this;
    const commands = action.split(' + ').map(parseAction);
    if (commands[0]?.do === 'run') [this.failures, this.missedService] = [[], false];
    for (const command of commands) this.perform(command);

    const sinceMs = live.nowMs + 1000;
    for (let second = 1; ; second++) {
      this.passSecond();
      if (!moments.includes(second) && second < seconds) continue;

      const screen = readScreen(live, this.activity);
      const moment = { oracle, sinceMs, nowMs: live.nowMs };
      this.report(1, findFalseClaims(screen, moment));
      this.report(1, this.checkDowntime(screen));
      if (triesWrite && second === writeSeconds) this.report(1, this.checkWrite(screen));
      this.report(2, findDisagreements(screen, moment));
      this.report(3, this.findVanished(screen));
      if (second > startSeconds) this.report(4, this.findUnexplained(screen));
      if (second < seconds) continue;

      this.failures = findFailures(screen, oracle);
      this.missedService = screen.problems.some(({ rule }) => rule === 'lookup-fails');
      return screen;
    }
  }

  /** The page doesn't offer what the world would refuse, such as freezing a program that is off. */
  private perform(command: Command): void {
    if (validateCommand(this.live.world, command) === undefined) this.live.perform(command);
  }

  private passSecond(): void {
    const { live, oracle, downSeconds, totalDownSeconds } = this;
    live.advance(live.nowMs + 1000);

    for (const {
      metadata: { name },
      spec,
    } of oracle.workloads) {
      const isDown = spec.replicas !== 0 && !oracle.podsOf(name).some(oracle.isServing);
      downSeconds.set(name, isDown ? (downSeconds.get(name) ?? 0) + 1 : 0);
      totalDownSeconds.set(name, (totalDownSeconds.get(name) ?? 0) + Number(isDown));
    }
  }

  /** The oracle looks once a second, and a row rounds up. */
  private *checkDowntime({ entries }: Screen): Iterable<string> {
    for (const { name, kind, state } of rowsOf(entries)) {
      if (kind !== 'recovered') continue;

      const [minutes = 0, seconds = 0] = String(state.params['time']).split(':').map(Number);
      if (minutes * 60 + seconds > (this.totalDownSeconds.get(name) ?? 0) + 1)
        yield `the row of ${name}: ${say('en', state)}`;
    }
  }

  private *checkWrite({ health: { changes }, isElecting }: Screen): Iterable<string> {
    if (changes === 'unknown' || isElecting) return;

    const copy = new RecordedRun(openCluster, this.live.run);
    copy.advance(this.live.nowMs);
    if (tryWrite(copy) !== (changes === 'work')) yield `changes are said to ${changes}`;
  }

  /** 3: a fault elsewhere removes no problem whose pod is still failing in the same way. */
  private *findVanished({ problems }: Screen): Iterable<string> {
    const { oracle } = this;
    for (const { rule, workload, uid, failure } of this.failures) {
      const pod = oracle.podsOf(workload).find(({ metadata }) => metadata.uid === uid);
      const isListed = problems.some((each) => each.rule === rule && names(each, workload));
      if (pod && oracle.failureOf(pod) === failure && !isListed)
        yield `${rule} of ${workload} is gone`;
    }

    const isStillCalled =
      !oracle.hasService('catalog') && oracle.podsOf('web').some(oracle.isServing);
    if (
      this.missedService &&
      isStillCalled &&
      !problems.some(({ rule }) => rule === 'lookup-fails')
    )
      yield "the deleted Service's problem is gone";
  }

  /** 4: a workload that has lacked serving pods for over a minute has a problem that names it. */
  private *findUnexplained({ problems }: Screen): Iterable<string> {
    for (const [workload, seconds] of this.downSeconds)
      if (seconds > 60 && !problems.some((each) => names(each, workload)))
        yield `no problem names ${workload}`;
  }

  private report(property: number, found: Iterable<string>): void {
    for (const text of found)
      this.violations.add(`${property} at ${this.live.nowMs / 1000} s: ${text}`);
  }
}

/** Returns the violations, and the screen at the end of each input's wait. */
export function judge(inputs: readonly Input[]) {
  const run = new Judge();
  // A write needs a replay, so it's tried only once: where faults first overlap.
  const written = inputs.findIndex(({ seconds }, at) => at > 0 && seconds >= writeSeconds);
  const screens = inputs.map((input, at) => run.play(input, at === written));

  return { violations: [...run.violations], screens };
}
