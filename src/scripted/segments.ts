// Divides a step that has `captions` into segments: the frames that one sentence is true of.
import type { Command } from '#actions/command.ts';
import { defineTexts, type Sentence } from '#actions/text.ts';
import { sameData } from '#scene/history/diff.ts';
import type { SceneRecord } from '#scene/history/records.ts';
import type { Call } from '#scene/causes/call.ts';
import type { Story, StoryStep } from '#scene/story/story.ts';
import { rankRecords } from '#scene/view/subject.ts';
import { serviceOfTarget } from '#wire/address.ts';
import type { Motion } from '#session/protocol.ts';
import type { Cluster } from './cluster.ts';
import { PodDetails, type Detail } from './pod-details.ts';
import { describeArrival, describeRequest } from './requests.ts';
import { frameMs, limits, type Segment } from './script.ts';
import {
  describeOpening,
  findRefusal,
  findSituation,
  revisionOf,
  type Situation,
} from './situations.ts';
import { factsOfRecords } from '#scene/facts/facts.ts';

const texts = defineTexts('figureSegment', {
  exec: 'The command runs inside a container.',
  restoring: 'The earlier version starts again, while the current pods keep running.',
  restored: 'The pods run the earlier version again.',
  serving:
    'With {{up}} of {{all, etcd member|etcd members}}, nothing can change, but visitors still get answers.',
  visitors: 'Visitors send {{rate, request|requests}} a second to {{name}}.',
  noVisitors: 'The visitors of {{name}} stop.',
});

/** Traffic has no story to take a sentence from. */
function describeTraffic(command: Command | undefined): Sentence | undefined {
  if (command?.do !== 'traffic') return undefined;

  const { target, ratePerSecond: rate } = command;
  const name = target.replace(/\.[a-z].*|:\d+$/, '');
  return rate === 0 ? texts.noVisitors({ name }) : texts.visitors({ name, rate });
}

/** These tell what follows from a command, which its first frames don't show yet. */
const laterBeats = new Set([
  'controllers',
  'scheduler',
  'kubelet',
  'ready',
  'restart',
  'completion',
  'result',
  'problem',
  'summary',
  'response',
]);
/** Visitors must have been answered for this many seconds before a caption says so. */
const servedSeconds = 3;

interface Seen {
  /** The situation's name. If that comes again with another sentence, it's `ready-2` and so on. */
  readonly key: string;
  readonly situation: Detail & Pick<Situation, 'isPassing'>;
  playedMs: number;
  /** How many segments it has had. The second one's key is `ready/2`. */
  visits: number;
}

/** How the step's command is doing. */
interface Progress {
  readonly hasFailed: boolean;
  /** What it has printed, while it's still running. */
  readonly output: string;
  /** Its calls, once it has ended. */
  readonly calls: readonly Call[];
}

export class StepSegments {
  current: Seen = { key: 'start', situation: { name: 'start' }, playedMs: 0, visits: 1 };
  /** The situation of which `current` is a detail, or else the same one. */
  general = this.current;
  /** That of the latest frame. It has no text until `describe`. */
  segment: Segment = { key: 'before', fallbacks: [], text: '' };
  private readonly seen = [this.current];
  private readonly before: readonly SceneRecord[];
  private readonly startMs: number;
  private readonly pods: PodDetails;
  private request: { readonly sent: Sentence; readonly ended: Sentence | undefined } | undefined;

  /** Create it just before the step's action. */
  constructor(
    private readonly cluster: Cluster,
    private readonly command: Command | undefined,
  ) {
    this.before = cluster.records();
    this.startMs = cluster.nowMs;
    this.pods = new PodDetails(cluster);
  }

  /** Call once for each frame. Returns whether that frame shows something new. */
  update(motion: Motion | undefined, progress: Progress): boolean {
    const { current: previous, general } = this;
    const records = this.cluster.records();
    const isFirst = previous.playedMs === 0;
    const isStarting = previous.key === 'start' && (isFirst || motion?.hop?.beat === 'fault');
    if (!isStarting) {
      const situation = this.situationIn(records, motion, progress);
      const detail = this.detailOf(situation, records, progress);
      this.general = this.register(situation);
      this.current = detail === undefined ? this.general : this.register(detail);
    }

    const { current } = this;
    current.playedMs += frameMs;
    if (current !== previous) current.visits++;
    else if (!isFirst && this.general === general) return false;

    const key = current.visits === 1 ? current.key : `${current.key}/${current.visits}`;
    this.segment = { key, fallbacks: [current.key, this.general.key], text: '' };
    return true;
  }

  private situationIn(
    records: readonly SceneRecord[],
    motion: Motion | undefined,
    { hasFailed }: Progress,
  ): Situation {
    const found = findSituation(this.before, records);
    if (hasFailed) return { name: 'failed' };
    if (found !== undefined) return found;

    const isOver = motion?.conclusion !== undefined || this.general.key !== 'start';
    return { name: isOver ? 'result' : 'start' };
  }

  private detailOf(
    situation: Situation,
    records: readonly SceneRecord[],
    { output, calls }: Progress,
  ): Detail | undefined {
    if (calls[0] !== undefined)
      this.request ??= {
        sent: describeRequest(calls[0], records),
        ended: describeArrival(calls, records),
      };

    const { name, detail } = situation;
    const arrival = this.request?.ended;
    if (arrival !== undefined && ['start', 'result', 'failed'].includes(name))
      return { name: 'request', sentence: arrival };
    if (name === 'failed') return undefined;
    if (name === 'surge' && this.isRollback(records))
      return { name: 'restoring', sentence: texts.restoring() };
    if (name === 'updated' && this.isRollback(records))
      return { name: 'restored', sentence: texts.restored() };
    if (name === 'minority') return this.ofVisitors(records);

    // When a machine comes back, all of its containers restart, which isn't about any one pod.
    const isAboutMachine = this.command?.do === 'power' || this.command?.do === 'reboot';
    return (
      findRefusal(output, records) ?? detail ?? (isAboutMachine ? undefined : this.pods.find(name))
    );
  }

  /** Whether the step's pods are of a revision that was stored before it. */
  private isRollback(records: readonly SceneRecord[]): boolean {
    const old = new Set(this.before.map(({ id }) => id));
    return records
      .filter((each) => each.table === 'pod')
      .filter(({ id }) => !old.has(id))
      .every((pod) =>
        this.before.some(
          (each) => each.table === 'object' && each.name.endsWith(`${revisionOf(pod)}`),
        ),
      );
  }

  private ofVisitors(records: readonly SceneRecord[]): Detail | undefined {
    const { isBackgroundDemo } = rankRecords(records);
    const visitors = records
      .filter((each) => each.table === 'traffic')
      .filter(
        ({ ratePerSecond, target }) =>
          ratePerSecond > 0 && !isBackgroundDemo(serviceOfTarget(target)),
      )
      .map(({ seconds }) => seconds.filter(({ atMs }) => atMs > this.startMs));
    const areServed = visitors.every(
      (seconds) =>
        seconds.filter(({ ok }) => ok > 0).length >= servedSeconds &&
        seconds.every(({ failed }) => failed === 0),
    );
    if (visitors.length === 0 || !areServed) return undefined;

    const { together, size } = factsOfRecords(records).etcd;
    return { name: 'serving', sentence: texts.serving({ up: together.length, all: size }) };
  }

  private register(situation: Seen['situation']): Seen {
    const { name, sentence } = situation;
    const namesakes = this.seen.filter((each) => each.situation.name === name);
    const known = namesakes.find((each) => sameData(each.situation.sentence, sentence));
    if (known !== undefined) return known;

    const key = namesakes.length === 0 ? name : `${name}-${namesakes.length + 1}`;
    const seen = { key, situation, playedMs: 0, visits: 0 };
    this.seen.push(seen);
    return seen;
  }

  /** Undefined unless a sentence is known to be about the action itself. */
  private describeStart(story: Story | undefined, say: (sentence: Sentence) => string) {
    const { command, request } = this;
    if (command?.do !== 'run') return describeTraffic(command) ?? story?.steps[0]?.sentence;
    if (request !== undefined) return request.sent;
    // The story of a command that fails begins with whichever request came first.
    if (this.general.key === 'failed' || story === undefined) return undefined;
    if (/^(kubectl|k) (-\S+ \S+ )?exec /.test(story.line)) return texts.exec();

    // How the tool reads its arguments, and what it looks up first, has no picture.
    const [tool = ''] = story.line.split(' ');
    const isDrawn = ({ beat, sentence }: StoryStep) =>
      !sentence.key.startsWith('explain.api-read') &&
      (beat !== 'command' || !say(sentence).startsWith(tool));

    return [story.steps, story.unfolded ?? []]
      .map((steps) => steps.find(isDrawn))
      .find((first) => first !== undefined && !laterBeats.has(first.beat))?.sentence;
  }

  /** Call once the step is over. The result adds our own sentence to a segment. `show` names what is drawn. */
  describe(show: readonly string[], say: (sentence: Sentence) => string) {
    const story = this.cluster.stepStory();
    const sentences = new Map([
      ...this.seen.map(
        ({ key, situation }) => [key, situation.sentence ?? story?.end?.sentence] as const,
      ),
      ['before', describeOpening(this.before, show)],
      ['start', this.describeStart(story, say)],
    ]);

    return (segment: Segment): Segment => {
      const sentence = sentences.get(segment.fallbacks[0] ?? segment.key);
      return { ...segment, text: sentence ? say(sentence).slice(0, limits.captionLength) : '' };
    };
  }
}
