// Plays a script (what is done to a cluster, and when) and writes down the story of its last line,
// in both languages.
import { readFileSync } from 'node:fs';
import { LiveRun } from '#session/live-run.ts';
import { openCluster } from '#session/open-cluster.ts';
import { newRun } from '#session/opening.ts';
import type { Command } from '#actions/command.ts';
import type { PresetName } from '#actions/run.ts';
import { followersOf, leaderOf, type LeaderProgram } from '../leaders.ts';
import type { Letter, Offer, Story } from '../story.ts';
import { say } from './words.ts';
import { beatTitle } from '../beats.ts';

/** Virtual time that a story may take. */
const longestMs = 1_200_000;
const folder = 'src/scene/story/testdata';

/**
 * `cut m3-k8s`, `off w2-k8s`, `freeze m1-k8s/kube-scheduler`, `traffic web.default 10`; anything
 * else is a line for the laptop's shell.
 */
export function parseAction(text: string): Command {
  const [verb, what = '', more = ''] = text.split(' ');
  const [machine = '', process = ''] = what.split('/');
  switch (verb) {
    case 'off':
    case 'on':
      return { do: 'power', machine, on: verb === 'on' };
    case 'cut':
      return {
        do: 'fault',
        name: `cut ${what}`,
        rule: { kind: 'cut', from: what.split(','), to: more === '' ? ['*'] : more.split(',') },
      };
    case 'heal':
      return { do: 'heal-all' };
    case 'freeze':
    case 'kill':
    case 'thaw':
      return { do: verb, machine, process };
    case 'traffic':
      return { do: 'traffic', name: 'client', target: what, ratePerSecond: Number(more) };
    case 'fill':
      return { do: 'fill-disk', machine, folder: more, full: true };
    case 'big-file':
      return { do: 'big-file', machine, exists: true };
    case 'limit':
      return { do: 'limit-pulls', machine, on: true };
    case 'skew':
      return { do: 'skew', machine, ms: Number(more) * 86_400_000 };
    default: {
      const file = /^(.*) < (\S+)$/.exec(text);
      if (file === null) return { do: 'run', machine: 'laptop', line: text };
      return {
        do: 'run',
        machine: 'laptop',
        line: file[1] as string,
        stdin: readFileSync(`${folder}/${file[2] as string}`, 'utf8'),
      };
    }
  }
}

/** `{etcd}` is the machine whose etcd leads now, `{-etcd}` the first whose etcd follows. */
export function fillIn(live: LiveRun, action: string): string {
  return action.replace(/\{(-?)([a-z-]+)\}/g, (_, minus: string, program: string) => {
    const records = () => live.scene.store.records();
    return (
      (minus === ''
        ? leaderOf(records(), program as LeaderProgram)
        : followersOf(records(), program as LeaderProgram)[0]) ?? 'nobody'
    );
  });
}

/**
 * The first line says the cluster (`ha seed 3`, perhaps followed by `equipped`), the others what is
 * done (`60s kubectl ...`); `#` begins a remark. Told is the last line, or the one marked `60s!`.
 */
export function playStory(script: string): string {
  const [cluster = '', ...actions] = script
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'));
  const [preset = '', , seed = '1', more] = cluster.split(' ');
  const live = new LiveRun(openCluster, {
    ...newRun(preset as PresetName, Number(seed)),
    equipped: more === 'equipped',
  });
  let root = 0;
  let rootMs = 0;
  let startMs = 0;
  let isMarked = false;
  for (const line of actions) {
    const [, at = '', mark = '', action = ''] = /^([\d.]+)s(!?) (.*)$/.exec(line) ?? [];
    startMs = Number(at) * 1000;
    live.advance(startMs);
    const { event } = live.perform(parseAction(fillIn(live, action)));
    if (!isMarked) [root, rootMs] = [event, startMs];
    isMarked ||= mark !== '';
  }
  const { scene } = live;
  let told = scene.story(root)?.steps.length ?? 0;
  const isNews = () => (scene.story(root)?.steps.length ?? 0) > told;
  while (live.nowMs < startMs + longestMs && scene.story(root)?.isOver !== true) {
    live.advance(startMs + longestMs, () => isNews() || scene.story(root)?.isOver === true);
    const steps = scene.story(root)?.steps ?? [];
    // Like the player, expect each new step to be about the current moment.
    for (const step of steps.slice(told))
      if (step.atMs !== live.nowMs)
        throw new Error(
          `told at ${live.nowMs} what happened at ${step.atMs}: ${step.sentence.key}`,
        );
    told = steps.length;
  }
  const story = scene.story(root);
  if (story?.end?.next !== undefined) takeOffer(live, story.end.next);
  return story === undefined ? 'no story\n' : write(story, rootMs);
}

/** Performs a story's offer. A shell line must succeed as written. */
function takeOffer(live: LiveRun, { command, then = [] }: Offer): void {
  // The story may end with its kubectl, before the shell has ended the line.
  live.advance(live.nowMs);
  const codes: number[] = [];
  live.world.onTrace((event) => {
    live.scene.see(event);
    if (event.data.type === 'shell.done')
      codes.push((event.data as unknown as { readonly exitCode: number }).exitCode);
  });
  for (const each of [command, ...then]) live.perform(each);
  live.advance(live.nowMs + 5000);
  if (command.do === 'run' && codes[0] !== 0)
    throw new Error(`offered, and fails with ${String(codes[0])}: ${command.line}`);
}

function write(story: Story, startMs: number): string {
  const lines = [say('en', story.title), say('ko', story.title)];
  if (story.line !== '') lines.push(`$ ${story.line}`);
  for (const beat of story.beats) {
    const title = beatTitle(beat);
    lines.push('', `## ${say('en', title)} / ${say('ko', title)}`);
    for (const step of story.steps.filter((each) => each.beat === beat)) {
      const { atMs, sentence, letters } = step;
      const highlighted = [
        ...step.highlighted,
        ...(step.closeUp === undefined ? [] : [`[${step.closeUp.name}]`]),
      ];
      lines.push(
        `${clock(atMs - startMs)}  ${say('en', sentence)}`,
        `          ${say('ko', sentence)}`,
      );
      lines.push(
        `          * ${highlighted.join('  ')}`,
        ...letters.map((each) => `          > ${letterText(each)}`),
      );
    }
  }
  if (story.end !== undefined)
    lines.push('', '## ...', say('en', story.end.sentence), say('ko', story.end.sentence));
  else lines.push('', story.isOver ? '(over)' : '(goes on)');
  if (story.hasFailed) lines.push('[failed]');
  for (const { object, state } of (story.rows?.length ?? 0) > 1 ? (story.rows ?? []) : [])
    lines.push(`[${state}] ${object}`);
  if (story.end?.next !== undefined) lines.push(`[next] ${offerText(story.end.next)}`);
  if (story.remedy !== undefined) lines.push(`[remedy] ${offerText(story.remedy)}`);
  return lines.join('\n') + '\n';
}

const clock = (ms: number): string => `+${(ms / 1000).toFixed(3)}s`.padEnd(8);

function letterText({ from, to, text, lost, isWatch }: Letter): string {
  const arrow = isWatch === true ? '=watch=>' : '->';
  return `${from} ${arrow} ${to}: ${say('en', text)} / ${say('ko', text)}${lost ? ' (lost)' : ''}`;
}

function offerText({ label, command }: Offer): string {
  const { do: what, ...rest } = command;
  return `${say('en', label)} / ${say('ko', label)}: ${command.do === 'run' ? command.line : `${what} ${JSON.stringify(rest)}`}`;
}
