// A running cluster for tests, which apply files to it and read its picture, problems and stories.
import { addOns } from '#api/add-ons/add-ons.ts';
import { gatewayKinds, standInController } from '#api/add-ons/gateway.ts';
import type { OfferedAddOn } from '#api/add-ons/to-add.ts';
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { newRun, openingMs } from '#session/run/opening.ts';
import { answer } from '#session/queries/queries.ts';
import type { Story } from '../../../tell/story/story.ts';
import type { Apps, AppsQuestion } from '../../../answer-apps.ts';

const commandLimitMs = 150_000;
const storyLimitMs = 900_000;

const applyLine = (namespace: string): string =>
  namespace === 'default' ? 'kubectl apply -f -' : `kubectl apply -n ${namespace} -f -`;

export class Workbench {
  readonly live: LiveRun;

  constructor(run: Run = newRun('default')) {
    this.live = new LiveRun(openCluster, run);
    this.live.advance(openingMs(run.preset));
  }

  wait(seconds: number): void {
    this.live.advance(this.live.nowMs + seconds * 1000);
  }

  /**
   * Runs a line on the laptop to completion, regardless of its exit code. `root` is the root of its
   * story. Throws if it does not finish within 150 s.
   */
  attempt(line: string, stdin?: string): { root: number; exitCode: number; errors: string } {
    const { live } = this;
    const command: Command = { do: 'run', machine: 'laptop', line };
    const [linesBefore, endMs] = [live.linesDone, live.nowMs + commandLimitMs];
    live.terminals.take();

    const { event } = live.perform(stdin === undefined ? command : { ...command, stdin });
    while (live.linesDone === linesBefore && live.nowMs < endMs) this.wait(0.1);
    const outputs = live.terminals.take();
    const exitCode = outputs.findLast((output) => output.exitCode !== undefined)?.exitCode;
    if (exitCode === undefined) throw new Error(`no end within ${commandLimitMs} ms: ${line}`);

    const errors = outputs.flatMap(({ kind, text }) => (kind === 'stderr' ? text : [])).join('');
    return { root: event, exitCode, errors };
  }

  /** Runs a line that must succeed, and returns the root of its story. */
  run(line: string, stdin?: string): number {
    const { root, exitCode, errors } = this.attempt(line, stdin);
    if (exitCode !== 0) throw new Error(`exit code ${exitCode}: ${line}\n${errors}`);
    return root;
  }

  apply(text: string, namespace = 'default'): number {
    return this.run(applyLine(namespace), text);
  }

  /** Like `apply`, for a manifest that the API server may reject. */
  attemptApply(text: string, namespace = 'default'): number {
    return this.attempt(applyLine(namespace), text).root;
  }

  install(name: OfferedAddOn): void {
    const { manifest, kinds } =
      name === 'gateway' ? { manifest: standInController, kinds: gatewayKinds } : addOns[name];
    if (kinds !== undefined) this.run('kubectl apply -f - && sleep 2', kinds);
    this.apply(manifest);
  }

  /** Advances time until the story ends. Throws if that takes more than 15 minutes. */
  story(root: number): Story | undefined {
    const endMs = this.live.nowMs + storyLimitMs;
    while (this.live.scene.story(root)?.isOver === false) {
      if (this.live.nowMs >= endMs) throw new Error(`the story goes on after ${storyLimitMs} ms`);
      this.wait(1);
    }

    return this.live.scene.story(root);
  }

  apps(question: AppsQuestion = {}, atMs = Infinity): Apps {
    return answer(this.live, { query: 'apps', ...question }, atMs);
  }
}
