// Divides a step that has `captions` into moments: the frames that one sentence is true of.
import type { Command } from '#actions/command.ts';
import { defineTexts, type Sentence } from '#actions/text.ts';
import { sameData } from '#scene/history/diff.ts';
import type { SceneRecord } from '#scene/history/records.ts';
import type { Story } from '#scene/story/story.ts';
import type { Motion } from '#session/protocol.ts';
import { frameMs, type Moment } from './script.ts';
import {
  describeOpening,
  findRefusal,
  findSituation,
  type Situation,
} from '#scene/map/situations.ts';

const texts = defineTexts('figureMoment', {
  attempt: {
    en: '{{tool}} tries to change the cluster.',
    ko: '{{tool}} 명령으로 클러스터를 바꾸려고 해요.',
  },
  visitors: {
    en: 'Visitors send {{rate, request|requests}} a second to {{name}}.',
    ko: '방문자가 {{name}}에 초당 {{rate}}건의 요청을 보내요.',
  },
  noVisitors: { en: 'The visitors of {{name}} stop.', ko: '{{name}}의 방문자가 멈춰요.' },
});

/** Traffic has no story to take a sentence from. */
function describeTraffic(command: Command | undefined): Sentence | undefined {
  if (command?.do !== 'traffic') return undefined;

  const { target, ratePerSecond: rate } = command;
  const name = target.replace(/\.[a-z].*|:\d+$/, '');
  return rate === 0 ? texts.noVisitors({ name }) : texts.visitors({ name, rate });
}

interface Seen {
  /** The situation's name. If that comes again with another sentence, it's `ready-2` and so on. */
  readonly key: string;
  readonly situation: Situation;
  playedMs: number;
}

/** How the step's command is doing. */
interface Progress {
  readonly hasFailed: boolean;
  /** What it has printed, while it's still running. */
  readonly output: string;
}

export class StepMoments {
  current: Seen = { key: 'start', situation: { name: 'start' }, playedMs: 0 };
  /** The moment of which `current` is a detail, or else the same one. */
  general = this.current;
  private readonly seen = [this.current];
  /** Those that have been `current`, in that order. */
  private readonly played = new Set(this.seen);

  /** `before` are the records from just before the step's action. */
  constructor(
    private readonly before: readonly SceneRecord[],
    private readonly command: Command | undefined,
  ) {}

  /** Call once for each frame. Returns whether that frame begins a moment. */
  update(records: readonly SceneRecord[], motion: Motion | undefined, progress: Progress): boolean {
    const { current: previous, general } = this;
    const isFirst = previous.playedMs === 0;
    const isStarting = previous.key === 'start' && (isFirst || motion?.hop?.beat === 'fault');
    if (!isStarting) {
      const situation = this.situationIn(records, motion, progress);
      const detail = findRefusal(progress.output, records) ?? situation.detail;
      this.general = this.momentOf(situation);
      this.current = detail === undefined ? this.general : this.momentOf(detail);
    }

    this.played.add(this.current);
    this.current.playedMs += frameMs;
    return isFirst || this.current !== previous || this.general !== general;
  }

  /** The keys that a caption can have. */
  get keys(): readonly string[] {
    return ['before', ...this.seen.map(({ key }) => key)];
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

  private momentOf(situation: Situation): Seen {
    const { name, sentence } = situation;
    const namesakes = this.seen.filter((each) => each.situation.name === name);
    const known = namesakes.find((each) => sameData(each.situation.sentence, sentence));
    if (known !== undefined) return known;

    const key = namesakes.length === 0 ? name : `${name}-${namesakes.length + 1}`;
    const moment = { key, situation, playedMs: 0 };
    this.seen.push(moment);
    return moment;
  }

  /** Every moment with our own sentence for it, once the step is over. `show` names what it draws. */
  finish(
    line: number,
    show: readonly string[],
    story: Story | undefined,
    say: (sentence: Sentence) => string,
  ): readonly Moment[] {
    const { steps = [], end } = story ?? {};
    // The story of a command that fails begins with whichever request came first.
    const [tool = ''] = story?.line.split(' ') ?? [];
    // How the tool reads its arguments has no picture.
    const first = steps.find(
      ({ beat, sentence }) => beat !== 'command' || !say(sentence).startsWith(tool),
    );
    const start = this.current.key === 'failed' ? texts.attempt({ tool }) : first?.sentence;
    const sentenceOf = ({ key, situation }: Seen) =>
      situation.sentence ??
      (key === 'start' ? (describeTraffic(this.command) ?? start) : end?.sentence);

    const all = [
      { key: 'before', sentence: describeOpening(this.before, show) },
      ...[...this.played].map((each) => ({ key: each.key, sentence: sentenceOf(each) })),
    ];

    return all.map(({ key, sentence }) => ({ line, key, text: sentence ? say(sentence) : '' }));
  }
}
