// Plays a script of timed actions on a cluster and outputs the story of its last line, in both
// languages.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import * as v from 'valibot';
import { parse } from 'yaml';
import { actionSchemas } from '#actions/actions.ts';
import { LiveRun } from '#session/run/live-run.ts';
import { openCluster } from '#session/run/open-cluster.ts';
import { newRun } from '#session/run/opening.ts';
import type { Command } from '#actions/command.ts';
import type { PresetName } from '#actions/run.ts';
import { followersOf, leaderOf, type LeaderProgram } from '../../../model/leaders.ts';
import { busiestWorker } from '../workers.ts';
import type { Arrow, Story, StoryStep, Result } from '../story.ts';
import type { Offer } from '../../../model/offer.ts';
import { say } from './words.ts';
import type { Sentence } from '#text/text.ts';
import type { AnnotatedModel } from '../../../model/closeups/annotated.ts';
import { findDisagreements } from './disagreements.ts';
import { chaptersOf } from '../chapters.ts';
import { Outcomes } from '#session/playback/outcomes.ts';

/** The maximum virtual time that a story may take. */
const longestMs = 1_200_000;
const folder = 'src/scene/tell/story/testdata';

/**
 * Parses any action of `actions/kinds/`, written as YAML: `{do: reboot, machine: w1-k8s}`. The most
 * common ones have a short form: `cut m3-k8s`, `off w2-k8s`, `freeze m1-k8s/kube-scheduler`,
 * `traffic web.default 10`. Any command can be given as JSON. Anything else is a line for the
 * laptop's shell.
 */
export function parseAction(text: string): Command {
  if (text.startsWith('{"do":')) return JSON.parse(text) as Command;
  if (/^\{ ?do:/.test(text)) return v.parse(v.variant('do', actionSchemas), parse(text));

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
    default: {
      const file = /^(.*) < (\S+)$/.exec(text);
      if (file === null) return { do: 'run', machine: 'laptop', line: text };
      return {
        do: 'run',
        machine: 'laptop',
        line: file[1] as string,
        stdin: readFileSync(resolve(folder, file[2] as string), 'utf8'),
      };
    }
  }
}

/**
 * `{etcd}` is the machine with the current etcd leader, and `{-etcd}` is the first with an etcd
 * follower. `{worker}` is the one that "Power off a worker" would choose, and `{off}` is the first
 * machine that is powered off.
 */
export function fillIn(live: LiveRun, action: string): string {
  const records = () => [...live.scene.store.records()];
  const firstOff = () =>
    records()
      .filter((each) => each.table === 'machine')
      .find(({ on }) => !on);

  return action.replace(
    /\{(-?)(etcd|kube-[a-z-]+|worker|off)\}/g,
    (_, minus: string, program: string) => {
      if (program === 'worker') return busiestWorker(records()) ?? 'nobody';
      if (program === 'off') return firstOff()?.name ?? 'nobody';
      return (
        (minus === ''
          ? leaderOf(records(), program as LeaderProgram)
          : followersOf(records(), program as LeaderProgram)[0]) ?? 'nobody'
      );
    },
  );
}

/**
 * The first line specifies the cluster (`ha seed 3`, optionally followed by `equipped`), and the
 * rest are actions (`60s kubectl ...`); `#` starts a comment. Returns right after the last action.
 * `root` is that action's, or that of the one marked `60s!`. `advance` moves time between actions.
 */
export function playActions(
  script: string,
  advance = (live: LiveRun, toMs: number): void => void live.advance(toMs),
) {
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
  const shellLines: ShellLine[] = [];
  let isMarked = false;
  for (const line of actions) {
    const [, at = '', mark = '', action = ''] = /^([\d.]+)s([!?]?) (.*)$/.exec(line) ?? [];
    if (action === '') throw new Error(`Can't read this line: ${line}`);
    startMs = Number(at) * 1000;
    advance(live, startMs);

    const command = parseAction(fillIn(live, action));
    const { event } = live.perform(command);
    if (command.do === 'run') shellLines.push({ event, line, mayFail: mark === '?' });
    if (!isMarked) [root, rootMs] = [event, startMs];
    isMarked ||= mark === '!';
  }

  return { live, root, rootMs, startMs, shellLines };
}

/**
 * Plays a script of `playActions`, and narrates its `root`. Any other shell command must succeed,
 * unless it's marked `60s?`.
 */
export function playStory(script: string): string {
  const { live, root, rootMs, startMs, shellLines } = playActions(script);
  const { scene } = live;
  live.advance(startMs + longestMs, () => scene.story(root)?.isOver !== false);
  checkSetup(live, shellLines, root);

  const story = scene.story(root);
  if (story === undefined) return 'no story\n';

  const text = write(story, rootMs, live);
  const isBusy = live.linesDone < shellLines.length;
  if (story.end?.next !== undefined && !isBusy) takeOffer(live, story.end.next);
  return text;
}

interface ShellLine {
  readonly event: number;
  readonly line: string;
  readonly mayFail: boolean;
}

/** Throws if a line other than the narrated one has failed, because the story would be misleading. */
export function checkSetup(live: LiveRun, lines: readonly ShellLine[], root: number): void {
  // The laptop's shell runs one line at a time, so the exit codes arrive in the script's order.
  const exitCodes = live.terminals.outputs.flatMap(({ exitCode, terminal = 1 }) =>
    terminal > 1 ? [] : (exitCode ?? []),
  );

  for (const [at, { event, line, mayFail }] of lines.entries()) {
    const exitCode = exitCodes[at] ?? 0;
    if (exitCode !== 0 && event !== root && !mayFail)
      throw new Error(`This setup line failed with exit code ${exitCode}: ${line}`);
  }
}

/** Performs a story's offer. A shell command must succeed as written. */
function takeOffer(live: LiveRun, { command, then = [] }: Offer): void {
  // The story may end when kubectl exits, before the shell has finished the command line.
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

/** The badge that an input's entry has at the end of the run, without regard to its cost. */
export function badgeOf({ scene, nowMs }: LiveRun, event: number): Result | undefined {
  const { root = event, bursts, blockers = [], end } = scene.story(event) ?? {};
  const told = { root, end, chapters: chaptersOf(bursts), wasBlocked: blockers.length > 0 };
  return new Outcomes(scene).badgeOf(told, scene.snapshot(nowMs));
}

function write(story: Story, startMs: number, live: LiveRun): string {
  const { scene } = live;
  const both = (sentence: Sentence | undefined) =>
    sentence === undefined ? [] : [say('en', sentence), say('ko', sentence)];
  const lines = story.line === '' ? both(story.title) : [`$ ${story.line}`];
  for (const step of story.steps) {
    const { atMs, beat, sentence, about, closeUp, arrows } = step;
    const model = closeUp && scene.closeUpOf(step);
    const picture = closeUp === undefined ? 'none' : (model?.name ?? '!empty');
    const body = [
      ...both(sentence),
      ...(step.settings ?? []).flatMap((each) => both(each.sentence)),
      ...both(about),
      ...(model?.name === 'annotated' ? annotatedText(model) : []),
      ...arrows.map((each) => `> ${arrowText(each)}`),
      `@ ${focusText(step)}`.trimEnd(),
    ];
    lines.push(
      '',
      `${clock(atMs - startMs)} ${beat}, close-up ${picture}`,
      ...body.map((line) => `  ${line}`),
    );
  }

  if (story.end === undefined) lines.push('', '(goes on)');
  else
    lines.push(
      '',
      `${clock((story.end.atMs ?? 0) - startMs)} summary`,
      ...both(story.end.sentence),
    );

  const { rows = [], problems = [] } = story.end?.summary ?? {};
  for (const { depth, actor, sentence } of rows)
    lines.push(`${'  '.repeat(depth)}- ${actor}: ${say('en', sentence)}`);
  lines.push(...problems.map((problem) => `[problem] ${say('en', problem)}`));
  lines.push(...(story.errors ?? []).map((error) => `!error ${error}`));
  lines.push(...findDisagreements(story, scene).map((each) => `!disagrees ${each}`));

  const badge = badgeOf(live, story.root);
  if (badge) lines.push(`[result] ${badge.tone}: ${say('en', badge.label)}`);
  if (story.hasFailed) lines.push('[failed]');

  if (story.end?.next !== undefined) lines.push(`[next] ${offerText(story.end.next)}`);
  if (story.remedy !== undefined) lines.push(`[remedy] ${offerText(story.remedy)}`);
  for (const { number, kind, actor, sentence } of chaptersOf(story.bursts))
    lines.push(`[chapter ${number}] ${kind}, ${actor}: ${say('en', sentence)}`);
  return lines.join('\n') + '\n';
}

const annotatedText = ({ lines, output }: AnnotatedModel): readonly string[] => [
  ...lines.map(
    ({ sign = '', text, note }) => `| ${sign}${text}${note ? `  # ${say('en', note)}` : ''}`,
  ),
  ...(output?.lines ?? []).map((line) => `${output?.label}| ${line}`.trimEnd()),
];

/** What the close-up is about, and what the map highlights. Event ids are left out. */
function focusText({ closeUp, highlighted, details = [] }: StoryStep): string {
  const isObject = ([key]: [string, unknown]) => /^(ref|pod|node|key|actor)$/.test(key);
  const fields = Object.entries(closeUp ?? {});
  const objectFirst = [...fields.filter(isObject), ...fields.filter((field) => !isObject(field))];

  const subject = objectFirst.flatMap(([key, value]) => {
    if (['name', 'event', 'arrival'].includes(key) || value === 0) return [];
    if (typeof value === 'string') return value;
    return typeof value === 'number' || value === true
      ? `${key}=${typeof value === 'number' ? Math.round(value) : value}`
      : [];
  });
  const more = details.length > 0 ? `${details.length} details` : '';
  return [subject.join(' '), highlighted.join(' '), more].filter(Boolean).join('; ');
}

const clock = (ms: number): string => `+${(ms / 1000).toFixed(3)}s`.padEnd(8);

function arrowText({ from, to, text, lost, isWatch }: Arrow): string {
  const arrow = isWatch === true ? '=watch=>' : '->';
  return `${from} ${arrow} ${to}: ${say('en', text)}${lost ? ' (lost)' : ''}`;
}

function offerText({ label, command }: Offer): string {
  const { do: what, ...rest } = command;
  return `${say('en', label)} / ${say('ko', label)}: ${command.do === 'run' ? command.line : `${what} ${JSON.stringify(rest)}`}`;
}
