// A running cluster into which tests apply files, and of which they read the picture, the problems
// and the stories.
import { readFileSync } from 'node:fs';
import { addOns, type AddOn } from '#api/add-ons/add-ons.ts';
import type { Command } from '#actions/command.ts';
import type { Run } from '#actions/run.ts';
import { LiveRun } from '#session/live-run.ts';
import { openCluster } from '#session/open-cluster.ts';
import { newRun, openingMs } from '#session/opening.ts';
import { answer } from '#session/queries.ts';
import type { Story } from '../../story/story.ts';
import { say } from '../../story/testing/words.ts';
import { sentenceOf } from '../../story/verdict.ts';
import type { Apps, AppsQuestion } from '../apps.ts';
import type { Problem } from '../problem.ts';

export const example = (name: string): string =>
  readFileSync(`src/ui/panels/editor/examples/${name}.yaml`, 'utf8');
export const wordsOf = (problem: Problem, language: 'en' | 'ko' = 'en'): string =>
  say(language, sentenceOf(problem));

export class Workbench {
  readonly live: LiveRun;

  constructor(run: Run = newRun('default')) {
    this.live = new LiveRun(openCluster, run);
    this.live.advance(openingMs(run.preset));
  }

  wait(seconds: number): void {
    this.live.advance(this.live.nowMs + seconds * 1000);
  }

  /** Runs a line on the laptop to its end. Returns the root of its story. */
  run(line: string, stdin?: string): number {
    const done = this.live.linesDone;
    const command: Command = { do: 'run', machine: 'laptop', line };
    const { event } = this.live.perform(stdin === undefined ? command : { ...command, stdin });
    for (let tries = 0; this.live.linesDone === done && tries < 1500; tries++) this.wait(0.1);
    return event;
  }

  apply(text: string, namespace = 'default'): number {
    return this.run(`kubectl apply -n ${namespace} -f -`.replace(' -n default', ''), text);
  }

  install(name: AddOn): void {
    const { manifest, kinds } = addOns[name];
    if (kinds !== undefined) this.run('kubectl apply -f - && sleep 2', kinds);
    this.apply(manifest);
  }

  /** Lets time pass until the story is over. */
  story(root: number): Story | undefined {
    for (let seconds = 0; this.live.scene.story(root)?.isOver === false && seconds < 900; seconds++)
      this.wait(1);
    return this.live.scene.story(root);
  }

  apps(question: AppsQuestion = {}, atMs = Infinity): Apps {
    return answer(this.live, { query: 'apps', ...question }, atMs);
  }
}
